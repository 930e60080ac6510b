package explorer

// This file completes the result of every search.

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/mem"
	"mc/model"
	"mc/model/transition"
	"mc/model/transition/conclude"
)

// StoppedAtFirst is the PropertyResult.Witness of a property that is inconclusive because
// Options.StopAtFirst ended the search at the violation of another property.
const StoppedAtFirst = conclude.StoppedAtFirst

// conclude adds the verdicts and the counts of steps to r, in which the engine has described
// its states. The counterexamples must be complete. An engine without levels has no byDepth.
func (s *search) conclude(r *Result[transition.State], byDepth []atDepth) *Result[transition.State] {
	s.record.States, s.record.Excluded, s.record.StoppedAtFirst = r.States.Distinct, s.total.Outside > 0, s.stoppedAtFirst()
	s.record.Drawn = s.m.Source != nil && s.m.Source.Draws
	s.concludeAudit(r)
	r.Complete, r.Exhaustive, r.Restriction = s.record.Complete, s.record.Exhaustive(), s.record.Restriction
	r.Cut, r.Cut.Constraint = s.cut, s.total.Outside
	r.States.Generated, r.Deadlocks, r.OutDegree = s.total.Generated, s.total.Deadlocks, outDegree(&s.total)
	r.Forgets, r.Budgets, r.Coverage = s.countedAs(), s.budgets(), s.coverage(byDepth)
	for i := range s.m.Rules {
		rule := &s.m.Rules[i]
		r.Actions = append(r.Actions, ActionCount{rule.Name, s.total.Fired[i], uint64(s.total.Created[i]), rule.Absent})
	}
	var verdicts []model.Verdict
	for i, d := range s.decisions {
		if s.superseded(d) {
			continue
		}
		p := d.result(s.record)
		p.Breaks = s.breaks(i)
		r.Properties, verdicts = append(r.Properties, p), append(verdicts, p.Verdict)
	}
	r.Verdict = s.record.Overall(verdicts)
	if violated := s.violated(); len(violated) > 0 {
		r.FirstViolated = violated[0].Property.Name
	}
	r.Memory, r.Graph = s.opt.limit, s.graphUse
	r.PeakMemory, r.Elapsed = mem.PeakRSS(), time.Since(s.started)
	return r
}

// result returns the verdict on the property.
func (d *decision) result(record conclude.Record) PropertyResult[transition.State] {
	p := d.Property
	r := PropertyResult[transition.State]{Name: p.Name, Kind: p.Kind, Witness: d.witness, Path: d.path}
	untested := p.Premise != nil && !d.Premise.Load()
	switch {
	case d.fates != nil:
		d.addLiveness(&r, record, untested && record.Exhaustive())
	case d.Length > 0 && p.Kind.IsGoal():
		r.Verdict = model.Reached
	case d.Length > 0:
		r.Verdict = model.Violated
	default:
		r.Verdict, r.Witness = record.Verdict(conclude.Property{Kind: p.Kind, Untested: untested})
	}
	if !r.Verdict.HasTrace() {
		r.Waived = d.Waiver()
	}
	return r
}

// severity orders the verdicts of the instances of a liveness property, the worst last.
// The property is vacuous only if all of its instances are.
var severity = []model.Verdict{model.Vacuous, model.Holds, model.HoldsWithinBounds, model.Inconclusive, model.Violated}

// addLiveness sets the verdict of a liveness property, which is that of its worst instance.
func (d *decision) addLiveness(r *PropertyResult[transition.State], record conclude.Record, untested bool) {
	if d.Property.Kind != model.TemporalFormula { // The fairness of a specification has no name.
		r.Fairness = d.fates[0].fairness.Name
	}
	worst := -1
	for _, f := range d.fates {
		verdict, witness := f.verdict(record, untested)
		r.StoppedBy = cmp.Or(r.StoppedBy, f.stoppedBy)
		if f.part && witness != "" && witness != StoppedAtFirst {
			witness = "for " + f.p.Name + ", " + witness
		}
		if rank := slices.Index(severity, verdict); rank > worst || rank == worst && shorter(f.broken, r.Run) {
			worst, r.Verdict, r.Witness, r.Run, r.Excuse = rank, verdict, witness, f.broken, f.excused
		}
	}
	r.SkippedFairness = r.Verdict != model.Violated && r.Verdict != model.Inconclusive && slices.ContainsFunc(d.fates, func(f *fate) bool { return f.skipped })
}

// shorter reports whether a counterexample is shorter than another one. Either may be nil.
func shorter(r, than *RunResult[transition.State]) bool {
	if r == nil || than == nil {
		return false
	}
	a, b := r.Lasso, than.Lasso
	return a.Loop < b.Loop || a.Loop == b.Loop && len(a.Steps) < len(b.Steps)
}

// verdict returns the verdict on one instance of a liveness property, and its reason.
func (f *fate) verdict(record conclude.Record, untested bool) (model.Verdict, string) {
	p := conclude.Property{Kind: f.p.Kind, Undecided: f.open, Untested: untested}
	switch {
	case f.broken != nil:
		return model.Violated, f.witness
	case f.excused != nil:
		p.Bounded = f.excuse
	case f.noFair && f.unsound != "":
		p.Vacuous = "no explored behavior satisfies the fairness assumption; " + f.unsound
	case f.noFair:
		p.Vacuous = "no behavior satisfies the fairness assumption"
	case f.unsound != "":
		p.Bounded = f.unsound
	case f.vacuous:
		p.Vacuous = "its triggering condition never occurs"
	}
	return record.Verdict(p)
}

// breaks returns the number of states or steps that decide property i, if they were counted.
func (s *search) breaks(i int) *ViolationCount {
	b := &ViolationCount{Orbits: s.opt.Symmetry, Of: s.record.States}
	switch subject := s.decisions[i].Property.Kind.Subject(); {
	case !s.opt.Continue || subject == model.OfInfiniteTraces:
		return nil
	case subject == model.OfSuccessors:
		b.Found, b.Of = s.total.Deadlocks, s.total.Expanded
		return b
	case subject == model.OfSteps:
		b.Steps, b.Of = true, 0
		for _, n := range s.total.Fired {
			b.Of += n
		}
	}
	b.Found, b.Astray = s.total.Breaks[i], s.total.Astray[i]
	return b
}

// countedAs completes the sentence "states are counted", or returns "".
func (s *search) countedAs() string {
	var clauses []string
	if s.m.Forgets != nil {
		clauses = append(clauses, s.m.Forgets.Doc)
	}
	if s.m.Key != nil {
		clauses = append(clauses, "by their view, which can hide reachable states")
	}
	return strings.Join(clauses, " and ")
}

// budgets returns how often each bound blocked a step.
func (s *search) budgets() (list []BudgetUse) {
	for i, b := range s.m.Budgets {
		use := BudgetUse{Budget: b, Stopped: s.total.Stopped[i]}
		var with model.Budgets
		for _, j := range s.total.Joints() {
			if j.By.Has(i) {
				use.Jointly += j.States
				with |= j.By
			}
		}
		for k, other := range s.m.Budgets {
			if k != i && with.Has(k) {
				use.With = append(use.With, other.Constant)
			}
		}
		list = append(list, use)
	}
	return list
}

func outDegree(t *expand.Tally) OutDegree {
	if t.Expanded == 0 {
		return OutDegree{}
	}
	return OutDegree{Min: t.MinOut, Max: t.MaxOut, Mean: float64(t.SumOut) / float64(t.Expanded)}
}
