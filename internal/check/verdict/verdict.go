package verdict

// This file has the rules that decide each verdict.

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/base/collect"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
)

// A Question has the facts about a check that affect its verdicts.
type Question struct {
	Written      []string          // the constants that the user has set
	SupersededBy map[string]string // the main part of a guarantee, for each part that needs no verdict once that has failed
}

// Excludes reports whether the user has set one of some bounds, which mc must then keep.
func (q Question) Excludes(bounds map[string]int) bool {
	return slices.ContainsFunc(q.Written, func(name string) bool { return bounds[name] > 0 })
}

// Of returns the outcome of a question, with the counts of its last search. It changes no entry of the ledger.
// The first of these rules that applies decides a property:
//
//  1. A trace decides it, unless that trace needs more than a bound that the user has set.
//  2. A doubt leaves it inconclusive.
//  3. It has the verdict of a theorem, or else of the last search that has checked it.
//     Such a pass is vacuous if the property is untestable.
func Of(q Question, ledger Ledger) *report.Outcome {
	out, last := new(report.Outcome), new(report.Outcome)
	var doubts []Doubt
	for _, entry := range ledger {
		switch e := entry.(type) {
		case Doubt:
			doubts = append(doubts, e)
			continue
		case Search:
			last = e.Outcome
		}
		entry.applyTo(out, q)
	}
	isSuperseded := func(name string) bool { return out.HasTrace(q.SupersededBy[name]) }
	out.Properties = slices.DeleteFunc(slices.Clone(out.Properties), func(p report.Property) bool {
		isListedBySearch := last.HasTrace(q.SupersededBy[p.Name]) && last.Result(p.Name) != nil
		return isSuperseded(p.Name) && !isListedBySearch
	})
	for _, d := range doubts {
		d.applyTo(out, q)
	}
	out.Omitted = slices.DeleteFunc(out.Omitted, func(m judge.Omission) bool {
		qualifiesPass := m.Kind == judge.SmallBounds || m.Kind == judge.SuspectedViolation
		return qualifiesPass && (out.HasTrace(m.Property) || isSuperseded(m.Property))
	})
	if !slices.Equal(verdictsOf(out), verdictsOf(last)) {
		out.Verdict = model.OverallVerdict(verdictsOf(out), out.Exhaustive || out.Cited)
	}
	return out
}

// A later search replaces each result that it has, except that only a trace replaces a trace.
func (s Search) applyTo(out *report.Outcome, _ Question) {
	earlier := *out
	*out = *s.Outcome
	out.Properties, out.First = earlier.Properties, cmp.Or(earlier.First, s.First)
	out.Omitted = collect.AppendNew(earlier.Omitted, s.Omitted...)
	if earlier.Properties == nil { // The parts of one TLA+ property can share a name.
		out.Properties = slices.Clone(s.Properties)
		return
	}
	for _, p := range s.Properties {
		if own := out.Result(p.Name); own == nil {
			out.Properties = append(out.Properties, p)
		} else if own.Trace == nil || p.Trace != nil {
			*own = p
		}
	}
}

func (t Trace) applyTo(out *report.Outcome, q Question) {
	switch own := out.Result(t.Name); {
	case q.Excludes(t.Needs):
		text := fmt.Sprintf("the bounds hide a violation of %s: set %s", t.Name, Assignments(t.Needs))
		Omissions{{Kind: judge.SmallBounds, Scope: judge.UnlessStrict, Property: t.Name, Text: text}}.applyTo(out, q)
	case own == nil:
		out.Properties = append(out.Properties, t.Property)
	case own.Trace == nil:
		*own = t.Property
	}
}

func (Theorem) applyTo(out *report.Outcome, _ Question) {
	for i := range out.Properties {
		if p := &out.Properties[i]; p.Trace == nil {
			p.Verdict = model.Holds
		}
	}
	out.Cited, out.Cut = true, explorer.Cut{}
}

func (s SmallerPass) applyTo(out *report.Outcome, _ Question) {
	if p := openResult(out, s.Property); p != nil {
		p.Verdict = model.HoldsWithinBounds
	}
}

func (u Untestable) applyTo(out *report.Outcome, _ Question) {
	if p := out.Result(u.Property); p != nil && p.Verdict == model.Holds {
		p.Verdict, p.Witness = model.Vacuous, cmp.Or(u.Witness, p.Witness)
	}
}

func (d Doubt) applyTo(out *report.Outcome, _ Question) {
	p := openResult(out, d.Property)
	if p == nil {
		return
	}
	p.Verdict, p.Witness = model.Inconclusive, cmp.Or(d.Remedy, p.Witness)
	out.Exhaustive = out.Exhaustive && d.Remedy != ""
	if d.Limits != nil {
		out.Cut.Reasons = d.Limits
	}
}

func (w Waiver) applyTo(out *report.Outcome, _ Question) {
	if p := openResult(out, w.Property); p != nil && p.Waived == "" {
		p.Waived, p.Unasked = w.Reason, true
	}
}

func (l Limits) applyTo(out *report.Outcome, _ Question) {
	out.Cut, out.Exhaustive = explorer.Cut{Reasons: l}, false
}

func (list Omissions) applyTo(out *report.Outcome, _ Question) {
	out.Omitted = collect.AppendNew(out.Omitted, list...)
}

func (l Log) applyTo(out *report.Outcome, _ Question) { out.Searches = slices.Concat(out.Searches, l) }

// Join returns the outcome of a question whose parts have their own ledgers. It adds their
// states to the counts of the first part, and puts the results in the given order.
func Join(parts []*report.Outcome, order []string) *report.Outcome {
	out := Of(Question{}, Ledger{Search{parts[0]}})
	for _, other := range parts[1:] {
		out.Properties, out.Omitted = append(out.Properties, other.Properties...), append(out.Omitted, other.Omitted...)
		out.Exhaustive = out.Exhaustive && len(other.Omitted.Gaps(judge.Options{})) == 0
		out.States.Distinct, out.States.Generated = out.States.Distinct+other.States.Distinct, out.States.Generated+other.States.Generated
		out.Graph = cmp.Or(out.Graph, other.Graph)
		if len(other.Cut.Reasons) > 0 {
			out.Cut.Reasons, out.Exhaustive = other.Cut.Reasons, false
		}
	}
	slices.SortStableFunc(out.Properties, func(a, b report.Property) int { return slices.Index(order, a.Name) - slices.Index(order, b.Name) })
	out.Verdict = model.OverallVerdict(verdictsOf(out), out.Exhaustive)
	return out
}

// openResult returns the result of a property if it has no trace, and otherwise nil.
func openResult(out *report.Outcome, property string) *report.Property {
	if p := out.Result(property); p != nil && p.Trace == nil {
		return p
	}
	return nil
}

func verdictsOf(out *report.Outcome) (verdicts []model.Verdict) {
	for _, p := range out.Properties {
		verdicts = append(verdicts, p.Verdict)
	}
	return verdicts
}

// Assignments formats some bounds, such as "a=1, b=2".
func Assignments(bounds map[string]int) string {
	var list []string
	for _, name := range slices.Sorted(maps.Keys(bounds)) {
		list = append(list, fmt.Sprintf("%s=%d", name, bounds[name]))
	}
	return strings.Join(list, ", ")
}
