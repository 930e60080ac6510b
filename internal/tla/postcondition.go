package tla

// This file implements POSTCONDITION and _POSSIBLE, which are decided after a search.

import (
	"cmp"
	"slices"

	"mc/internal/tla/effect"
	"mc/internal/tla/ir"
	"mc/model/transition"
)

func (s *Spec) compileConclusions() (err error) {
	counters := slices.Clone(s.resolved.Possible)
	for i, f := range counters {
		name := &ir.Expr{Op: ir.String, Span: f.Span, Text: f.Name}
		counters[i].Expr = &ir.Expr{Op: ir.Builtin, Level: f.Expr.Level, Span: f.Span, Text: effect.Track, Args: []*ir.Expr{f.Expr, name}}
	}
	if s.possible, err = s.compileAll(counters); err != nil {
		return err
	}
	if f := s.resolved.Periodic; f != nil {
		if s.periodic, err = s.compileAll([]ir.Formula{*f}); err != nil {
			return err
		}
	}
	s.postconditions, err = s.compileAll(s.resolved.Postconditions)
	return err
}

// addPossible counts the states and steps that satisfy the predicates of _POSSIBLE. As in
// TLC, the counters are constraints that are always true, and follow the other constraints.
func (w *worker) addPossible(sys *transition.System) {
	states, steps := slices.Clone(w.spec.constraints), slices.Clone(w.spec.actionConstraints)
	for _, f := range w.spec.possible {
		if f.Expr.Level == ir.ActionLevel {
			steps = append(steps, f)
			sys.ActionConstraint = func(before, after transition.Ptr) bool { return w.allHold(steps, w.state(before), w.state(after)) }
		} else {
			states = append(states, f)
			sys.Within = func(s transition.Ptr) bool { return w.allHold(states, w.state(s), nil) }
		}
	}
}

// conclude evaluates the postconditions, with the registers of the latest search.
func (s *Spec) conclude(summary transition.Summary) (results []transition.Postcondition) {
	w := &worker{spec: s, stop: summary.Cancelled}
	context := w.context()
	context.Status = summary.Status
	context.Status.Live, context.Status.Level, context.Status.Action = true, 0, -1
	for _, f := range s.possible {
		result := transition.Postcondition{Name: f.Name, Location: location(f.Span)}
		if subject := "state"; context.Count(w.heap().String(f.Name)) == 0 {
			if f.Expr.Level == ir.ActionLevel {
				subject = "step"
			}
			result.Failure = "no explored " + subject + " satisfies this predicate of _POSSIBLE"
		}
		results = append(results, result)
	}
	for _, f := range s.postconditions {
		var err error
		if lasso := summary.Counterexample; lasso != nil && context.Counterexample == 0 {
			err = catch(f.Span, func() { context.Counterexample = w.counterexampleRecord(lasso, summary.Closing) })
		}
		result := transition.Postcondition{Name: f.Name, Location: location(f.Span)}
		holds, failure := w.machine(0).Holds(f.code, nil, nil)
		if err = cmp.Or(err, failure); err != nil {
			result.Err = errorIn(assumptionRole, err)
		} else if !holds {
			result.Failure = w.explainConjunct(f.Expr, nil, nil, nil).located(f.Name)
		}
		results = append(results, result)
	}
	return results
}
