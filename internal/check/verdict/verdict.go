package verdict

// This file has the rules that decide each verdict.

import (
	"fmt"
	"maps"
	"slices"
	"strings"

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

// Of returns the outcome of a question. The ledger must have a search.
func Of(q Question, ledger Ledger) *report.Outcome {
	var e evidence
	for _, entry := range ledger {
		entry.addTo(&e)
	}
	last := e.searches[len(e.searches)-1]
	out := new(*last.Outcome)
	out.Properties, out.Omitted = slices.Clone(out.Properties), slices.Clone(out.Omitted)
	for _, t := range e.traces {
		if q.Excludes(t.Needs) {
			e.omissions = append(e.omissions, hiddenViolation(t))
		} else if p := out.Result(t.Name); p != nil && p.Trace == nil {
			*p = t.Property
		}
	}
	isDecided := func(name string) bool { return out.HasTrace(name) || out.HasTrace(q.SupersededBy[name]) }
	out.Properties = slices.DeleteFunc(slices.Clone(out.Properties), func(p report.Property) bool { return p.Trace == nil && isDecided(p.Name) })
	for _, d := range e.doubts {
		if p := out.Result(d.Property); p != nil && p.Trace == nil {
			p.Verdict = model.Inconclusive
			out.Cut.Reasons, out.Exhaustive = d.Limits, false
		}
	}
	for _, m := range e.omissions {
		if !isDecided(m.Property) {
			out.Omitted = collect.AppendNew(out.Omitted, m)
		}
	}
	if !slices.Equal(verdictsOf(out), verdictsOf(last.Outcome)) {
		out.Verdict = model.Overall(verdictsOf(out), out.Exhaustive)
	}
	return out
}

// Excludes reports whether the user has set one of some bounds, which mc must then keep.
func (q Question) Excludes(bounds map[string]int) bool {
	return slices.ContainsFunc(q.Written, func(name string) bool { return bounds[name] > 0 })
}

func verdictsOf(out *report.Outcome) (verdicts []model.Verdict) {
	for _, p := range out.Properties {
		verdicts = append(verdicts, p.Verdict)
	}
	return verdicts
}

// hiddenViolation returns the omission of a trace that the user's bounds exclude.
func hiddenViolation(t Trace) judge.Omission {
	return judge.Omission{Kind: judge.SmallBounds, Scope: judge.UnlessStrict, Property: t.Name,
		Text: fmt.Sprintf("the bounds hide a violation of %s: set %s", t.Name, Assignments(t.Needs))}
}

// Assignments formats some bounds, such as "a=1, b=2".
func Assignments(bounds map[string]int) string {
	var list []string
	for _, name := range slices.Sorted(maps.Keys(bounds)) {
		list = append(list, fmt.Sprintf("%s=%d", name, bounds[name]))
	}
	return strings.Join(list, ", ")
}
