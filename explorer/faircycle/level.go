package faircycle

// This file searches one level of reduction.

import (
	"cmp"
	"context"
	"errors"
	"runtime"
	"slices"
	"sync/atomic"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/model"
	"mc/model/transition"
)

// A level is a model whose states stand for all states of the checked model.
type level struct {
	name        string
	outer       *transition.System // nil for the ordinary search
	isSymmetric bool
	reading     transition.ReadSet
}

var ordinaryLevel = level{name: "ordinary search"}

// abstraction returns nil if the level has the states of the model itself.
func (l level) abstraction() *transition.Abstraction {
	if l.outer == nil {
		return nil
	}
	return l.outer.AbstractedBy()
}

// levelsOf returns the levels that preserve some properties, the smallest first.
func levelsOf(m *transition.System, properties []*property, o explorer.Options) (levels []level) {
	var reading transition.ReadSet
	catchesUp := true
	for _, p := range properties {
		reading.Add(p.reading)
		catchesUp = catchesUp && p.isAlwaysFair(m, m.Cycles().CatchUp)
	}
	exact := level{name: "exact model", outer: new(*m), isSymmetric: m.Canonical != nil && !reading.Asymmetric, reading: reading}
	exact.outer.SetAbstraction(nil)
	for _, abstract := range m.CycleModels(reading, catchesUp) {
		l := exact
		if l.name, l.outer = "reduced model", abstract; abstract.AbstractedBy().IsCoarse() {
			l.name = "coarse model"
		}
		levels = append(levels, l)
	}
	if o.Sums { // A certificate records only whether its states are abstract.
		return levels
	}
	return append(levels, exact)
}

// The invariants of a level have these names.
func (l level) fairName(p *property) string    { return invariantName(p.Name, l.name) }
func (l level) blockedName(p *property) string { return invariantName(p.Name, l.name, "blocked") }
func (l level) inexactName(p *property) string { return invariantName(p.Name, l.name, "inexact") }

// isSavedAs reports whether a saved run that lists some invariants is the search of this level for a property.
func (l level) isSavedAs(p *property, saved []string) bool {
	if l.outer == nil {
		return slices.Contains(saved, p.Name)
	}
	return slices.Contains(saved, l.fairName(p))
}

// exception returns a test for the states in which the level may not preserve a property, or nil.
func (l level) exception(p *property) func(transition.Ptr) bool {
	if a := l.abstraction(); a != nil && a.Exception != nil {
		return a.Exception(p.reading)
	}
	return nil
}

var errInexact = errors.New("the model may not preserve the property in this state")

// invariants returns the invariants that stand for a property. The first one supersedes the others.
func (l level) invariants(ctx context.Context, m *transition.System, p *property, fail func(error)) []transition.Property {
	e := newExaminer(ctx, m, l.abstraction(), p, l.isSymmetric, fail)
	list := []transition.Property{e.invariant(l.fairName(p), fairStall), e.invariant(l.blockedName(p), blockedStall)}
	list[0].Premise = p.Premise
	if isException := l.exception(p); isException != nil {
		list = append(list, transition.Property{Name: l.inexactName(p), Kind: model.Always, State: func(s transition.Ptr) error {
			if isException(s) {
				return errInexact
			}
			return nil
		}})
	}
	return list
}

// searchLevel decides the open properties that a level can decide.
func (c *check) searchLevel(ctx context.Context, l level) error {
	if l.outer == nil {
		return c.searchOrdinary(ctx)
	}
	r, failure, err := c.searchInvariants(ctx, l)
	if err != nil && failure != nil { // After a failed audit, the invariants no longer confirm an earlier violation.
		c.recordFailure(failure)
		c.open = c.withoutCounterexample()
		return nil
	}
	if err != nil {
		return err
	}
	if failure != nil {
		r.Cut.Reasons, r.Exhaustive = nil, false // The audit has interrupted the search.
	} else if r.Exhaustive {
		failure = c.audit(l, r)
	}
	c.recordFailure(failure)
	var open []*property
	for _, p := range c.open {
		result, err := c.conclude(ctx, l, p, r)
		if err != nil {
			return errors.Join(err, r.Kept.Release())
		}
		// A limit that stops one level would stop the next one at no greater depth.
		isUndecided := result.Verdict == model.Inconclusive && len(r.Cut.Reasons) == 0
		if c.decided[p.Name] = result; isUndecided {
			open = append(open, p)
		}
	}
	if failure != nil { // The passes of earlier levels rest on the same assumption.
		open = c.withoutCounterexample()
	}
	if a := l.abstraction(); a != nil {
		r.Forgets = a.Doc
	}
	r.Graph = &explorer.GraphUse{Edges: max(r.States.Generated, 1) - 1, Elapsed: r.Elapsed}
	c.open, c.last = open, Result{Result: r, IsCoarse: l.abstraction().IsCoarse()}
	if open != nil || failure != nil {
		return discard(r)
	}
	return nil
}

func (c *check) withoutCounterexample() (list []*property) {
	for _, p := range c.all {
		if c.decided[p.Name].Run == nil {
			list = append(list, p)
		}
	}
	return list
}

// discard frees the run directory for the next level.
func discard(r *searchResult) error {
	err := r.Kept.Release()
	if r.Checkpoint != "" && err == nil {
		_, err = explorer.Discard(r.Checkpoint)
	}
	r.Kept, r.Checkpoint = nil, ""
	return err
}

// searchInvariants searches the model of a level. A failed audit of a searched state interrupts the search.
// So does an overdrawn limit on work, because no limit on states bounds the inner searches.
func (c *check) searchInvariants(ctx context.Context, l level) (r *searchResult, failure, err error) {
	work := budget.WorkOf(ctx)
	ctx, interrupt := context.WithCancel(ctx)
	defer interrupt()
	var hasFailed, lacksWork atomic.Bool
	fail := func(err error) {
		if !hasFailed.Swap(true) {
			failure = err
			interrupt()
		}
	}
	failCycles := func(err error) { fail(&cyclesError{err}) }

	outer, o := new(*l.outer), c.optionsFor(l)
	outer.Properties, outer.Claims = nil, nil
	outer.OnFailedAudit(fail)
	outer.SetAuditWorkers(cmp.Or(o.Workers, runtime.GOMAXPROCS(0)))
	o.Revision += "\nfairness " + o.Fairness // The invariants depend on it, so a run with another assumption is recomputed.
	o.Check, o.Fairness, o.Symmetry, o.StopAtFirst, o.SupersededBy = nil, "", l.isSymmetric, false, map[string]string{}
	for _, p := range c.open {
		for i, invariant := range l.invariants(ctx, c.m, p, failCycles) {
			// The search notices the interrupt after a varying number of states, so it must find nothing in those.
			test := invariant.State
			invariant.State = func(s transition.Ptr) error {
				if hasFailed.Load() {
					return nil
				}
				err := test(s)
				if work.IsOverdrawn() { // The inner search may have ended early.
					lacksWork.Store(true)
					interrupt()
				}
				return err
			}
			outer.Properties, o.Check = append(outer.Properties, invariant), append(o.Check, invariant.Name)
			if i > 0 {
				o.SupersededBy[invariant.Name] = l.fairName(p)
			}
		}
	}
	if l.abstraction() == nil {
		auditEveryStep(outer, c.m.Cycles(), failCycles)
	}
	o.Progress = withoutViolation(o.Progress)
	r, err = explorer.CheckSystem(ctx, outer, o)
	if err == nil && lacksWork.Load() {
		r.Complete, r.Exhaustive = false, false
		r.Cut.Reasons = []explorer.Reason{{Kind: explorer.MaxStates, Limit: r.States.Distinct}}
		work.AddCut()
	}
	return r, failure, err
}

// withoutViolation hides the violations of a search from its progress function, because they may be spurious.
func withoutViolation(show func(explorer.Progress)) func(explorer.Progress) {
	if show == nil {
		return nil
	}
	return func(p explorer.Progress) {
		p.Violated = ""
		show(p)
	}
}

// searchOrdinary decides the open properties on the whole state graph.
func (c *check) searchOrdinary(ctx context.Context) error {
	o := c.optionsFor(ordinaryLevel)
	o.Check = nil
	for _, p := range c.open {
		o.Check = append(o.Check, p.Name)
	}
	r, err := explorer.CheckSystem(ctx, c.m, o)
	if err != nil {
		return err
	}
	for _, result := range r.Properties {
		c.decided[result.Name] = result
	}
	c.open, c.last = nil, Result{Result: r}
	return nil
}

// resultOf returns the result of an invariant. That of a superseded one is empty.
func resultOf(r *searchResult, invariant string) propertyResult {
	if i := slices.IndexFunc(r.Properties, func(p propertyResult) bool { return p.Name == invariant }); i >= 0 {
		return r.Properties[i]
	}
	return propertyResult{}
}
