package faircycle

// This file draws the verdict on a property from the search of a level.
// Every counterexample is one of the model itself, which the ordinary liveness search has confirmed.

import (
	"context"
	"errors"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/model"
	"mc/model/transition"
	"mc/model/transition/conclude"
	"mc/model/transition/restrict"
)

// These limits apply to the searches of the model itself that follow a suspected violation.
const (
	confirmingStates = 2_000_000
	shorteningStates = 50_000
)

// conclude returns the verdict of a level on a property. It is inconclusive if the level cannot tell.
func (c *check) conclude(ctx context.Context, l level, p *property, r *searchResult) (result propertyResult, err error) {
	c.stoppedBy = nil
	defer func() { result.StoppedBy = c.stoppedBy }()
	fair, blocked := resultOf(r, l.fairName(p)), resultOf(r, l.blockedName(p))
	result = propertyResult{Name: p.Name, Kind: p.Kind, Fairness: p.fairness.Name}
	record := conclude.Record{States: r.States.Distinct, Complete: r.Exhaustive}
	found := conclude.Property{Kind: p.Kind, Untested: fair.Verdict == model.Vacuous}
	switch {
	case fair.Path != nil:
		if result.Run, err = c.counterexample(ctx, l, p, fair.Path); result.Run != nil || err != nil {
			result.Verdict = model.Violated // The recorded trace supplies the witness.
			return result, err
		}
		c.suspected = append(c.suspected, p.Name)
		found.Undecided = "a reduced model suggests a violation, which no search has confirmed"
	case !r.Exhaustive:
	case resultOf(r, l.inexactName(p)).Path != nil:
		found.Undecided = errInexact.Error()
	case blocked.Path != nil:
		if result.Excuse, err = c.excuse(ctx, l, p, blocked.Path); result.Excuse != nil {
			found.Bounded = c.describe(result.Excuse)
		} else {
			found.Undecided = "a reduced model suggests that a bound blocks progress, which no search has confirmed"
		}
	}
	isDecided := r.Exhaustive && found.Undecided == "" && err == nil
	if isDecided && l.erasesPremise(p) {
		err = c.testPremise(ctx, l, p, &found)
	}
	result.Verdict, result.Witness = record.Verdict(found)
	return result, err
}

// erasesPremise reports whether a level erases a detail that the premise of a property may read.
// A level keeps only the details that can differ on a fair cycle, but the premise concerns every state.
func (l level) erasesPremise(p *property) bool {
	a := l.abstraction()
	return a != nil && p.Premise != nil && p.reading.Details&^a.Kept != 0
}

var errPremise = errors.New("the premise is true")

// testPremise corrects a level's finding on the premise of a property with a search of the model itself.
func (c *check) testPremise(ctx context.Context, l level, p *property, found *conclude.Property) error {
	o := explorer.Options{MaxStates: confirmingStates, Symmetry: l.isSymmetric}
	if found.Untested { // The search is unlikely to end early, and a vacuous property does not pass.
		o.MaxStates = shorteningStates
	}
	r, err := c.searchModel(ctx, new(*c.m), o, transition.Property{Name: p.Name, Kind: model.Always, State: func(s transition.Ptr) error {
		if p.Premise(s) {
			return errPremise
		}
		return nil
	}})
	switch {
	case err != nil:
		return err
	case r.Properties[0].Path != nil:
		found.Untested = false
	case r.Exhaustive:
		found.Untested = true
	case !found.Untested:
		found.Undecided = "the premise is true in a reduced model, which no search has confirmed"
	}
	return nil
}

// counterexample returns a counterexample that resembles a path of a level, or nil.
func (c *check) counterexample(ctx context.Context, l level, p *property, suspect *transition.Path) (*explorer.RunResult[transition.State], error) {
	path, err := c.realPath(ctx, l, p, suspect, fairStall)
	if path == nil {
		return nil, err
	}
	if steps := len(path.Steps); l.abstraction() != nil && steps > 1 {
		o := explorer.Options{MaxDepth: steps - 1, MaxStates: shorteningStates, Symmetry: l.isSymmetric}
		shorter, err := c.findStall(ctx, new(*c.m), p, fairStall, o)
		if err != nil {
			return nil, err
		}
		if shorter != nil {
			path = shorter
		}
	}
	cycles, prefixed := c.m.Cycles(), restrict.After(c.m, *path)
	rank := cycles.Rank(path.Last().Ptr())
	prefixed.Within = func(s transition.Ptr) bool { return cycles.Rank(s) == rank }
	o := explorer.Options{Check: []string{p.Name}, Fairness: c.o.Fairness, Workers: 1, Memory: c.o.Memory}
	r, err := c.confirm(budget.WithWork(context.WithoutCancel(ctx), nil), prefixed.System, o)
	if err != nil || r.Properties[0].Run == nil {
		return nil, err
	}
	run := r.Properties[0].Run
	run.Lasso = prefixed.Unfold(run.Lasso)
	return run, nil
}

// realPath returns a path of the model itself to a stall, or nil. An abstract path need not be one,
// but it shows the faults and repairs, so the search keeps to the phases through which it passes.
func (c *check) realPath(ctx context.Context, l level, p *property, suspect *transition.Path, least stall) (*transition.Path, error) {
	if l.abstraction() == nil {
		return suspect, nil
	}
	phaseOf := c.m.Cycles().Phase
	phases := map[uint64]bool{phaseOf(suspect.Start.Ptr()): true}
	for _, step := range suspect.Steps {
		phases[phaseOf(step.After.Ptr())] = true
	}
	guided := new(*c.m)
	guided.Within = func(s transition.Ptr) bool { return phases[phaseOf(s)] }
	return c.findStall(ctx, guided, p, least, explorer.Options{MaxStates: confirmingStates})
}

// findStall searches a copy of the model for a shortest path to a stall of at least the given kind. It returns nil if it finds none.
func (c *check) findStall(ctx context.Context, m *transition.System, p *property, least stall, o explorer.Options) (*transition.Path, error) {
	e := newExaminer(ctx, c.m, nil, p, o.Symmetry, ignoreFailure)
	r, err := c.searchModel(ctx, m, o, e.invariant(p.Name, least))
	if err != nil {
		return nil, err
	}
	return r.Properties[0].Path, nil
}

// searchModel checks one invariant on a copy of the model, without an abstraction.
func (c *check) searchModel(ctx context.Context, m *transition.System, o explorer.Options, invariant transition.Property) (*searchResult, error) {
	m.SetAbstraction(nil)
	m.Properties, m.Claims = []transition.Property{invariant}, nil
	o.Check, o.Workers, o.Memory, o.Timeout = []string{invariant.Name}, c.o.Workers, c.o.Memory, c.timeLeft()
	return c.confirm(ctx, m, o)
}

// confirm runs a search that follows that of a level, and notes whether it has lacked time or memory.
func (c *check) confirm(ctx context.Context, m *transition.System, o explorer.Options) (*searchResult, error) {
	r, err := explorer.CheckSystem(ctx, m, o)
	if err != nil {
		return nil, err
	}
	for _, why := range r.Cut.Reasons {
		if why.Kind != explorer.MaxDepth && why.Kind != explorer.MaxStates {
			c.stoppedBy = &why
		}
	}
	return r, nil
}

// ignoreFailure is for the searches on which no pass rests.
func ignoreFailure(error) {}

// excuse returns the bounds that block progress near a path of a level, or nil if it finds no such state in the model itself.
func (c *check) excuse(ctx context.Context, l level, p *property, suspect *transition.Path) (*explorer.Excuse[transition.State], error) {
	path, err := c.realPath(ctx, l, p, suspect, blockedStall)
	if path == nil {
		return nil, err
	}
	g := newGraph(c.m, nil, p, ignoreFailure)
	g.load(path.Last().Ptr())
	start := g.search()
	if start.own != blockedStall {
		return nil, nil
	}
	var bounds model.Budgets
	for _, n := range reachedFrom(start) {
		if n.own == blockedStall {
			bounds |= n.blockedBy
		}
	}
	excuse := new(explorer.Excuse[transition.State])
	for i, b := range c.m.Budgets {
		if bounds.Has(i) {
			excuse.Budgets = append(excuse.Budgets, b.Constant)
		}
	}
	return excuse, nil
}

// describe returns the sentence of an excuse, with the names of the bounds that users write.
func (c *check) describe(excuse *explorer.Excuse[transition.State]) string {
	shown := explorer.Excuse[transition.State]{Budgets: excuse.Budgets}
	return shown.String()
}
