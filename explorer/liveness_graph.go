package explorer

// This file builds the state graph of every engine, and decides the liveness properties on it.

import (
	"context"
	"errors"
	"slices"
	"time"

	"mc/explorer/internal/graph"
	"mc/explorer/internal/limit"
	"mc/explorer/internal/store"
	"mc/internal/base/budget"
	"mc/model/temporal"
	"mc/model/transition"
)

// A graphSource holds the states from which a state graph is built.
type graphSource interface {
	// bytes returns the memory of the states and their values.
	bytes() uint64
	// expandedStates returns at least the given number of the states that were expanded first.
	// Any copy of them must fit in the given memory, unless that is zero.
	expandedStates(states, memory uint64) (*expandedStates, error)
}

// expandedStates is the input of package graph. The source leaves Memory, Stop and Fault unset.
type expandedStates struct {
	graph.Options
	copy      stateCopy      // nil if the graph reads the states in place
	behaviors behaviorSource // needed only for temporal formulas
}

type stateCopy interface {
	Bytes() uint64
	Free()
}

// A behaviorSource turns the numbers of a state graph into states and steps of the model.
type behaviorSource interface {
	// evaluator returns the worker that confirms counterexamples.
	evaluator() *transition.System
	// initialStates returns the number of initial states, which have the lowest numbers.
	initialStates() uint64
	storedState(number uint32) (transition.State, error)
	// appendEdge extends a path that ends in a state with the key of from. It returns
	// errNoStep if no step changes that state to one with the key of to.
	appendEdge(g *transition.Stepper, path *transition.Path, from, to uint32) error
	// traceFailure adds the path to a state to an evaluation error.
	traceFailure(err error, number uint64) error
}

// checkLiveness decides the liveness properties after a search that has expanded the given
// number of states and reached the given depth.
func (s *search) checkLiveness(ctx context.Context, source graphSource, expanded uint64, depth int) error {
	fates := s.temporal()
	if len(fates) == 0 || depth == 0 || s.settled() {
		return nil
	}
	for _, f := range fates {
		f.early = false // The whole graph may have a shorter counterexample.
	}
	err := s.decideOnGraph(source, expanded, fates, func() bool { // A halted search still checks the states that it has.
		return ctx.Err() != nil || s.limits.Aborted.Load() || s.record.Complete && s.limits.Halted()
	})
	if err == nil {
		err = s.decideUnreduced(ctx, depth, source.bytes())
	}
	if ctx.Err() != nil && slices.ContainsFunc(fates, func(f *fate) bool { return f.broken == nil }) {
		s.cut.add(reasonOf(limit.ReasonFor(budget.Err(ctx))))
	}
	return err
}

// decideOnGraph decides properties on the graph of the states that were expanded first.
// If stop returns true or memory is short, the properties without a counterexample stay open.
func (s *search) decideOnGraph(source graphSource, states uint64, fates []*fate, stop func() bool) error {
	const lacksMemory = "not enough memory for the state graph; raise the memory limit to check this property"
	defer s.progress.does("checking liveness")()
	err := s.buildAndDecide(source, states, fates, stop)
	why, cause := "", limit.Reason{}
	switch table, full := errors.AsType[*transition.TableFull](err); {
	case full:
		why, cause = table.Error(), limit.Reason{Kind: limit.ValueTable, Limit: table.Bytes}
	case errors.Is(err, temporal.ErrTooComplex):
		why = err.Error()
	case refused(err):
		why, cause = lacksMemory, limit.Reason{Kind: limit.SystemMemory, Limit: source.bytes()}
	case errors.Is(err, graph.ErrMemory), errors.Is(err, store.ErrFull), errors.Is(err, transition.ErrMemory):
		why, cause = lacksMemory, s.limits.At(limit.Memory)
	case errors.Is(err, graph.ErrStopped), err != nil && s.limits.Aborted.Load(): // An abort makes evaluations fail.
		why = "the search stopped before the liveness check"
		if cause, _ = s.limits.Reason(); s.limits.Aborted.Load() {
			cause = s.limits.AbortCause()
		}
	default:
		return err
	}
	for _, f := range fates {
		if f.broken == nil {
			f.open = why
			s.noteStop(f, reasonOf(cause))
		}
	}
	return nil
}

// noteStop records the limit, if there is one, that has stopped the check of a property.
// TLC reports success for a search that a limit stops, so its unfinished liveness check gets no limit.
func (s *search) noteStop(f *fate, why Reason) {
	if why.Kind != 0 && !isLikeTLC(s.m) {
		f.stoppedBy = &why
	}
}

// addLivenessStops adds the limits that have stopped liveness checks to the Cut of r. It follows all
// searches of a check, because a further search may fit in the memory, and may decide the property.
func addLivenessStops(r *Result[transition.State], timeout time.Duration) {
	for _, p := range r.Properties {
		if p.StoppedBy == nil {
			continue
		}
		if p.StoppedBy.Kind == Timeout && timeout > 0 { // A further search has only the rest of the time.
			p.StoppedBy.Limit = uint64(timeout)
		}
		r.Cut.add(*p.StoppedBy)
	}
}

func (s *search) buildAndDecide(source graphSource, states uint64, fates []*fate, stop func() bool) error {
	started, memory := time.Now(), memoryBeside(s.limits.Memory, source.bytes())
	e, err := source.expandedStates(states, memory)
	if err != nil {
		return err
	}
	if e.copy != nil {
		defer e.copy.Free()
		memory = memoryBeside(memory, e.copy.Bytes())
	}
	e.Memory, e.Stop, e.Fault = memory, stop, s.fault
	g, err := graph.New(e.Options)
	if err != nil {
		return err
	}
	defer func() {
		s.graphUse = &GraphUse{Edges: g.Edges(), Kept: g.Kept(), Bytes: g.Bytes(), Elapsed: time.Since(started)}
		g.Free()
	}()
	if s.m.Temporal != nil {
		return s.decideFormulas(g, e.behaviors, fates)
	}
	for _, group := range grouped(fates) {
		if err := group.decide(s, g); err != nil {
			return err
		}
	}
	return nil
}
