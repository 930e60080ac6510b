package explorer

// This file decides properties of kind TemporalFormula. A counterexample is a behavior
// that satisfies the fairness of the specification and the negation of one conjunct of
// the property. Each case of that formula is a search for a fair cycle.

import (
	"errors"
	"slices"
	"strings"

	"mc/explorer/internal/fair"
	"mc/explorer/internal/graph"
	"mc/model/temporal"
	"mc/model/transition"
)

// formulaCheck decides temporal formulas on the graph of a search.
type formulaCheck struct {
	s      *search
	g      *graph.Graph
	source behaviorSource
	m      *transition.System // see behaviorSource.evaluator
	starts []uint32
}

// decideFormulas decides the given properties.
func (s *search) decideFormulas(g *graph.Graph, source behaviorSource, fates []*fate) error {
	fairness := temporal.All(s.m.Temporal.Fairness)
	fairCases, err := temporal.Cases(fairness)
	if err != nil {
		return err
	}
	all, cases := slices.Clone(fairCases), make([][]temporal.Case, len(fates))
	for i, f := range fates {
		violation := temporal.New(temporal.Not, temporal.All(s.m.Temporal.Properties[f.p.Name]))
		if cases[i], err = temporal.Cases(temporal.New(temporal.And, fairness, violation)); err != nil {
			f.open = err.Error()
		}
		all = append(all, cases[i]...)
	}
	if err := g.Label(&graph.Questions{Atoms: temporal.AtomsOf(all), Fairness: temporal.CommonFairness(all)}); err != nil {
		if failure, ok := errors.AsType[*graph.AtomError](err); ok {
			return source.traceFailure(failure.Err, failure.Rank)
		}
		return err
	}
	c := &formulaCheck{s: s, g: g, source: source, m: source.evaluator()}
	for number := range uint32(min(source.initialStates(), g.States.Top())) {
		if g.Expanded(number) {
			c.starts = append(c.starts, number)
		}
	}
	for i, f := range fates {
		if err := c.decide(f, cases[i]); err != nil {
			return err
		}
	}
	return c.qualify(fates, fairCases)
}

// solve returns the problem of a case and the sets of states in which it has cycles.
func (c *formulaCheck) solve(one *temporal.Case) (*graph.Problem, *fair.Cores, error) {
	p, err := c.g.Problem(one, c.starts)
	if err != nil {
		return nil, nil, err
	}
	cores := fair.DecideAll(p.Batches, p.Region)
	if c.g.Stop() || c.g.Stopped() {
		return nil, nil, graph.ErrStopped
	}
	return p, cores, nil
}

// decide searches the cases for a counterexample, and keeps the first.
func (c *formulaCheck) decide(f *fate, cases []temporal.Case) error {
	earlier := f.broken
	for i := 0; i < len(cases) && f.broken == earlier; i++ {
		p, cores, err := c.solve(&cases[i])
		switch {
		case errors.Is(err, temporal.ErrTooComplex):
			f.open = err.Error()
		case err != nil:
			return err
		case cores.Count > 0:
			if err := c.counterexample(f, p, cores); err != nil {
				return err
			}
		}
	}
	return nil
}

// counterexample turns a fair cycle into a behavior, and checks it by the definitions.
func (c *formulaCheck) counterexample(f *fate, p *graph.Problem, cores *fair.Cores) error {
	found := cores.ShortestAll(p.Batches, p.Approach)
	if c.g.Stopped() {
		return graph.ErrStopped
	}
	why := "the cycle is not reachable"
	if found != nil {
		lasso, repeats, err := c.realize(p, found)
		if why = "one of its steps is not enabled"; err == nil {
			got, err := c.assess(f.p, lasso)
			if err != nil {
				return err
			}
			if why = got.Why; got.Broken {
				f.broken = &RunResult[transition.State]{Lasso: lasso, Evidence: got.Evidence, Shortest: found.Shortest || lasso.Loop == len(lasso.Steps)}
				f.witness, f.unconfirmed = why, !repeats
				return nil
			}
		}
	}
	if !c.g.Merges() && c.m.Effects != nil { // A repeated evaluation can give another result.
		f.open = "the search found a cycle that violates the property, but could not confirm it"
		return nil
	}
	if !c.g.Merges() {
		return c.s.disagreement("the counterexample to "+c.s.m.WholeName(f.p)+" cannot be reproduced", why)
	}
	merging := strings.Join(c.s.reductions(), " and ")
	f.unconfirmed = true
	f.open = "the search found a cycle that violates the property, but the cycle may not be real, because " + merging +
		" makes mc treat different states as one; check the property without " + merging
	return nil
}

// reductions names what merges states in this search.
func (s *search) reductions() (names []string) {
	if s.opt.Symmetry {
		names = append(names, "SYMMETRY")
	}
	if s.m.Key != nil {
		names = append(names, "VIEW")
	}
	return names
}

// qualify notes why the absence of a counterexample proves less than the property.
func (c *formulaCheck) qualify(fates []*fate, fairCases []temporal.Case) error {
	s := c.s
	noFair := s.record.Complete && !s.record.Exited && !slices.ContainsFunc(fates, func(f *fate) bool { return f.broken != nil })
	for i := 0; i < len(fairCases) && noFair; i++ {
		p, err := c.g.Problem(&fairCases[i], c.starts)
		if err != nil {
			return err
		}
		if noFair = !fair.Exists(p.Batches, p.Region); c.g.Stop() || c.g.Stopped() {
			return graph.ErrStopped
		}
	}
	for _, f := range fates {
		f.noFair, f.unsound, f.skipped = noFair, s.livenessCaveat(), c.g.SkippedFairness()
	}
	return nil
}

// livenessCaveat says what can hide a violation in this search, or returns "".
func (s *search) livenessCaveat() string {
	var caveats []string
	if names := s.reductions(); names != nil {
		caveats = append(caveats, "merging states by "+strings.Join(names, " and ")+" is unsound for liveness and can hide a violation")
	}
	if s.total.Outside > 0 {
		caveats = append(caveats, "mc did not check behaviors that go outside the constraint, and one of them could violate the property")
	}
	if s.record.Exited {
		caveats = append(caveats, "the specification ended the search, and an unexplored behavior could violate the property")
	}
	return strings.Join(caveats, "; ")
}
