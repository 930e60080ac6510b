package check

// This file groups the counterexamples of a check by their cause.

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"mc/explorer"
	"mc/internal/base/collect"
	"mc/internal/check/diagnose"
	"mc/internal/check/registry"
	"mc/internal/check/releases"
	"mc/internal/check/widen"
	"mc/internal/report"
	"mc/model"
	"mc/traces"
)

// violation is a diagnosed counterexample from any search of a check.
type violation struct {
	report.Property
	budgets  []explorer.BudgetUse
	scenario string        // the known scenario that found it, if any
	command  func() string // repeats its search
}

// violations returns the counterexamples of a report, including those of its widening.
func (q request) violations(r *report.Report) (all []violation) {
	for _, p := range r.Outcome.Properties {
		if p.Verdict != model.Violated || p.Trace == nil {
			continue
		}
		v := violation{Property: p, budgets: r.Outcome.Budgets, command: func() string { return q.commands.Raised(nil, p.Name) }}
		if p.Wider != nil {
			v.command = func() string { return p.Wider.Command }
		}
		all = append(all, v)
	}
	if told, ok := r.Widened.(*widen.Told); ok {
		for i := range told.Tried {
			if t := &told.Tried[i]; t.Found() {
				v := q.scenarioViolation(r.Outcome, t)
				all = append(slices.DeleteFunc(all, func(other violation) bool { return other.Trace == v.Trace }), v)
			}
		}
	}
	return all
}

func (q request) scenarioViolation(first *report.Outcome, t *widen.Tried) violation {
	return violation{t.Outcome.Properties[0], t.Outcome.Budgets, t.Name, func() string { return q.commands.Scenario(first, t) }}
}

// causes groups violations by the constants that their fixes change, and orders the groups.
// The group of the counterexample lead, if there is one, comes first.
func (q request) causes(all []violation, lead *traces.File) (causes []report.Cause) {
	all = q.sorted(all)
	if i := slices.IndexFunc(all, func(v violation) bool { return v.Trace == lead }); i > 0 {
		all = slices.Concat(all[i:i+1], all[:i], all[i+1:])
	}
	index := map[string]int{}
	for _, v := range all {
		i, seen := index[v.group()]
		if !seen {
			i, index[v.group()] = len(causes), len(causes)
			causes = append(causes, q.cause(v))
			causes[i].Settings = q.settingsOf(v)
		}
		c := &causes[i]
		c.Impact = q.Entry.Impacts().Worst(c.Impact, v.Impact)
		c.Properties = collect.AppendNew(c.Properties, v.Name)
	}
	return causes
}

// group identifies a cause. Several values of one constant fix the same behavior.
// Nothing suggests that the unexplained counterexamples of different scenarios share a cause.
func (v violation) group() string {
	if v.Diagnosis == nil {
		return v.scenario
	}
	names := []string{v.Diagnosis.Version}
	for _, k := range v.Diagnosis.Keys {
		names = append(names, k.Name)
	}
	return strings.Join(names, " ")
}

// kindOrder lists the kinds of causes in the order in which to report them.
var kindOrder = []diagnose.Kind{diagnose.Released, diagnose.Version, diagnose.Unreleased, diagnose.Finding, diagnose.Setting}

// sorted puts data loss first, and within one severity the bugs with a confirmed fix in the next versions.
// Among the counterexamples of one bug, it prefers those from the bug's own scenario.
func (q request) sorted(all []violation) []violation {
	keys := map[*traces.File][]int{}
	for _, v := range all {
		kind, partial, distance, foreign := len(kindOrder), 0, 0, 1
		if d := v.Diagnosis; d != nil {
			kind, distance = slices.Index(kindOrder, diagnose.Kind(d.Kind)), q.versionsUntil(d.Keys)
			partial = min(d.RemainingLength, 1)
		}
		if len(v.Known) > 0 && slices.Contains(v.Known[0].Specs, v.scenario) {
			foreign = 0
		}
		keys[v.Trace] = []int{q.severity(v.Impact), kind, partial, distance, foreign, v.States()}
	}
	return slices.SortedStableFunc(slices.Values(all), func(a, b violation) int { return slices.Compare(keys[a.Trace], keys[b.Trace]) })
}

// severity ranks an impact. Every kind of data loss has rank 0.
func (q request) severity(impact string) int {
	if q.Entry.Profile(nil).IsLoss(impact) {
		return 0
	}
	return 1 + q.Entry.Impacts().Rank(impact)
}

// versionsUntil counts the later protocol versions that precede the first with all of a fix.
func (q request) versionsUntil(fix []report.Key) int {
	variants := q.Entry.Variants()
	name, _ := registry.Present(q.Entry, q.Job.Set)
	later := variants.Later(name)
	for i, v := range later {
		if !slices.ContainsFunc(fix, func(k report.Key) bool { value, _ := variants.Cell(v.Name, k.Name); return value != k.Value }) {
			return i
		}
	}
	return len(later)
}

// cause describes a group by its first violation.
func (q request) cause(v violation) report.Cause {
	c := report.Cause{Kind: "unknown", Summary: "No known fix removes the counterexample to " + v.Name, Impact: v.Impact,
		Faults: q.faults(v), Command: v.command(), Trace: v.Trace}
	d := v.Diagnosis
	if d == nil {
		if v.Trace.Loop != nil { // mc tries only the likely fixes of a cycle.
			c.Summary = "mc has not identified the fix for the counterexample to " + v.Name
		}
		if q.diagnosisStopped() {
			c.Summary = "A limit stopped the search for the cause of the counterexample to " + v.Name
		}
		return c
	}
	c.Kind, c.Ticket, c.Version, c.Keys, c.Partial = d.Kind, d.Ticket, d.Version, d.Keys, d.RemainingLength > 0
	c.Summary = "The protocol violates " + v.Name
	values, err := registry.Values(q.Entry, v.Trace.Constants)
	if err != nil || len(d.Keys) == 0 {
		return c
	}
	constants, _ := q.Entry.Constants(v.Trace.Constants) // Values has accepted them.
	hasTicket := func(k report.Key) bool {
		return slices.ContainsFunc(constants, func(c model.Constant) bool {
			return c.Name == k.Name && slices.Contains(strings.Split(c.Ref, ", "), d.Ticket)
		})
	}
	vocab, k := q.Entry.Words(), d.Keys[max(0, slices.IndexFunc(d.Keys, hasTicket))]
	finding, _ := vocab.FindingFixedBy(k.Name + "=" + k.Value)
	c.Summary = cmp.Or(finding.Summary, vocab.Cause(k.Name, k.Value), vocab.Does(k.Name, values[k.Name]),
		"the model runs with "+vocab.Setting(k.Name, values[k.Name]))
	c.Summary = strings.ToUpper(c.Summary[:1]) + c.Summary[1:]
	if d.Kind == string(diagnose.Released) {
		fix := map[string]string{}
		for _, k := range d.Keys {
			fix[k.Name] = k.Value
		}
		c.FixedIn = releases.FixedIn(q.Entry, v.Trace, fix)
	}
	return c
}

// settingsOf returns the sizes and settings that a counterexample needs and the request lacks.
func (q request) settingsOf(v violation) []report.Key {
	var names []string
	for _, k := range changedConstants(q, v.Trace.Constants) {
		isBound := slices.ContainsFunc(v.budgets, func(b explorer.BudgetUse) bool { return b.Constant == k.Name })
		if !isBound {
			names = append(names, k.Name)
		}
	}
	return q.otherSettings(v.Trace, names)
}

// otherSettings returns those of the named constants whose values in the request would prevent a counterexample.
func (q request) otherSettings(f *traces.File, names []string) (needed []report.Key) {
	own, _ := registry.Values(q.Entry, q.Job.Set) // Both sets have been searched.
	values, _ := registry.Values(q.Entry, f.Constants)
	set := maps.Clone(f.Constants)
	for _, name := range names {
		restored := maps.Clone(set)
		if delete(restored, name); q.Job.Set[name] != "" {
			restored[name] = own[name]
		}
		if releases.Transfer(q.Entry, f, restored) != nil {
			set = restored
		} else {
			needed = append(needed, report.Key{Name: name, Value: values[name]})
		}
	}
	return needed
}

// faults returns the lowest fault bounds under which the steps of a counterexample are possible.
func (q request) faults(v violation) map[string]int {
	needed, f := map[string]int{}, v.Trace
	values, err := registry.Values(q.Entry, f.Constants)
	session, wrong := q.Entry.Begin(f.Constants, f.Without)
	if err != nil || wrong != nil {
		return needed
	}
	steps, err := session.Course(f)
	if err != nil {
		return needed
	}
	possible := func(bound string, n int) bool {
		set := collect.Merged(f.Constants, map[string]string{bound: strconv.Itoa(n)})
		session, err := q.Entry.Begin(set, f.Without)
		return err == nil && session.Follow(steps) == nil
	}
	for _, b := range v.budgets {
		limit, _ := strconv.Atoi(values[b.Constant])
		for n := 0; n < limit && !q.Entry.Profile(nil).IsSize(b.Constant) && !possible(b.Constant, n); n++ {
			needed[b.Constant] = n + 1
		}
	}
	return needed
}
