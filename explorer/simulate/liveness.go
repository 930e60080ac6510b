package simulate

// This file checks temporal formulas on walks. The states and steps of a walk form a
// graph, and the ordinary liveness check looks for a counterexample in that graph.
// Fairness still refers to the actions that the model enables, so such a counterexample
// is a behavior of the model.

import (
	"cmp"
	"context"
	"fmt"

	"mc/explorer"
	"mc/explorer/internal/expand"
	"mc/model"
	"mc/model/transition"
)

// beginBehavior starts to record a walk if a temporal formula is still to be checked.
func (w *walker) beginBehavior(start transition.State) {
	w.liveness = w.liveness[:0]
	for i, d := range w.decisions {
		if d.Property.Kind == model.TemporalFormula && w.open(i) {
			w.liveness = append(w.liveness, d.Property.Name)
		}
	}
	w.behavior = transition.Path{Start: start, Steps: w.behavior.Steps[:0]}
}

// checkLiveness checks the walk that has just ended.
func (w *walker) checkLiveness() {
	if len(w.liveness) == 0 {
		return
	}
	w.at = len(w.behavior.Steps)
	if w.status != nil {
		w.status.Live = false
		defer func() { w.status.Live = true }()
	}
	violated, finished, err := counterexamples(cmp.Or(w.live, w.m), &w.behavior, w.liveness)
	w.stopOn(err)
	if finished {
		w.tally.checked += uint64(w.at)
	}
	for i, d := range w.decisions {
		if violated[d.Property.Name] != nil {
			w.decided(i, expand.AtState)
		}
	}
}

// addLasso adds the counterexample that a walk contains to p.
func (s *simulation) addLasso(p *Property[transition.State], walk *transition.Path) error {
	violated, _, err := counterexamples(s.m, walk, []string{p.Name})
	if err != nil {
		return err
	}
	result := violated[p.Name]
	if result == nil {
		return fmt.Errorf("simulate: model %s: walk %d of seed %d cannot be reproduced", s.m.Name, p.Walk, s.o.Seed)
	}
	p.Path, p.Short, p.Loop, p.Witness = walk, &result.Run.Lasso.Path, result.Run.Lasso.Loop, result.Witness
	return nil
}

// counterexamples returns those of the named properties that a cycle of the walk violates.
// It also reports whether the check of every property finished. The caller must not
// use the worker m concurrently.
func counterexamples(m *transition.System, walk *transition.Path, names []string) (violated map[string]*explorer.PropertyResult[transition.State], finished bool, err error) {
	steps, before := map[transition.State][]transition.Transition{}, walk.Start
	for _, step := range walk.Steps {
		steps[before], before = append(steps[before], step), step.After
	}
	m.Effects.Place(walk)
	graph := *m
	graph.Effects = nil
	graph.NewWorker, graph.NewRecoder, graph.SideData = nil, nil, nil
	graph.SetInterrupt, graph.LimitValues, graph.LimitCaches = nil, nil, nil
	graph.Key, graph.KeyWords, graph.Within, graph.ActionConstraint = nil, 0, nil, nil
	graph.Init = func(add func(transition.Ptr)) { add(walk.Start.Ptr()) }
	graph.SetNext(func(s transition.Ptr, emit func(model.Action, transition.Ptr)) error {
		for _, step := range steps[m.State(s)] {
			emit(step.Action, step.After.Ptr())
		}
		return nil
	})
	var overflow error
	graph.Temporal = notingOverflow(m.Temporal, &overflow)
	r, err := explorer.CheckSystem(context.Background(), graph.WithoutPostconditions(), explorer.Options{Check: names, Workers: 1, Memory: explorer.NoLimit})
	if err = cmp.Or(overflow, err); err != nil {
		return nil, false, err
	}
	violated, finished = map[string]*explorer.PropertyResult[transition.State]{}, true
	for i, p := range r.Properties {
		finished = finished && p.Verdict != model.Inconclusive
		if p.Verdict == model.Violated && p.Run != nil {
			violated[p.Name] = &r.Properties[i]
		}
	}
	return violated, finished, nil
}

// notingOverflow returns formulas that record an evaluation that exceeds the memory limit.
// A search only calls such a property inconclusive, but a walk must not pass unchecked.
func notingOverflow(t *transition.Temporal, overflow *error) *transition.Temporal {
	note := func() {
		cause := recover()
		if failure, ok := cause.(*transition.Failure); ok && isOverflow(failure) {
			*overflow = failure
		}
		if cause != nil {
			panic(cause)
		}
	}
	noting := *t
	noting.State = func(atom int, s transition.Ptr) bool {
		defer note()
		return t.State(atom, s)
	}
	noting.Step = func(atom int, before, after transition.Ptr) bool {
		defer note()
		return t.Step(atom, before, after)
	}
	return &noting
}
