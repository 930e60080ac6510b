package prove

// This file searches the reachable states for the failures of a proof.

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"mc/explorer"
	"mc/explorer/simulate"
	"mc/internal/base/budget"
	"mc/internal/check/tlaload"
	"mc/internal/report/document"
	"mc/internal/tla"
	"mc/model"
	"mc/model/transition"
	"mc/traces"
)

// The limits of a search, unless the spec has its own. The constants of a proof seldom bound the states.
const searchStates, searchDepth = 1_000_000, 1000

// searchWalks is the number of random walks that follow an incomplete search.
const searchWalks = 20_000

// searchFailures sets r.Search and r.Counterexample.
func (r *Report) searchFailures(ctx context.Context) {
	r.Search = &document.ProofSearch{Outcome: document.NotReached}
	err := r.findFailures(ctx, r.search)
	if isOpen := !r.Violated() && !r.Search.Exhaustive; isOpen && ctx.Err() == nil {
		err = cmp.Or(err, r.findFailures(ctx, r.walk))
	}
	if err != nil && !r.Violated() {
		r.Search.Error, r.Search.Exhaustive = err.Error(), false
		e, ok := errors.AsType[*tla.Error](err)
		if ok && r.Counterexample == nil && slices.ContainsFunc(r.Failures, func(f document.Failure) bool { return firstLine(f.Error) == firstLine(e.Error()) }) {
			r.Search.Outcome = document.EvaluationError
		}
	}
}

// findFailures looks for a false lemma or guarantee by one method, which gets its own time limit.
func (r *Report) findFailures(ctx context.Context, find func(context.Context, []string) error) (err error) {
	if r.request.Spec.Limits.States == 0 {
		var stop func()
		ctx, stop = budget.StartOptional(ctx)
		defer stop()
	}
	guarantees := r.guarantees()
	if r.Counterexample == nil {
		err = find(ctx, slices.Concat(r.failedLemmas(), guarantees))
	}
	// A false lemma, or one without a value, must not hide a later violation.
	if (err != nil || r.Search.Outcome == document.FalseLemma) && len(guarantees) > 0 {
		err = cmp.Or(find(ctx, guarantees), err)
	}
	return err
}

// Violated reports whether the search found a counterexample to a guarantee.
func (r *Report) Violated() bool { return r.Search != nil && r.Search.Outcome == document.Violated }

// guarantees returns the invariants that the lemmas serve to prove. An invariant that
// only lists lemmas is not one of them, unless there are no others.
func (r *Report) guarantees() []string {
	others := slices.DeleteFunc(r.request.Module.Invariants(), func(name string) bool {
		isLemma := slices.ContainsFunc(r.Lemmas, func(l document.Lemma) bool { return l.Name == name })
		return slices.Contains(r.Inductive, name) && !isLemma
	})
	if len(others) == 0 {
		return r.request.Module.Invariants()
	}
	return others
}

// claims returns the formulas that the result counts as invariants. If no
// invariant remains to be derived from the lemmas, none of them is a mere helper.
func (r *Report) claims() []string {
	invariants := r.request.Module.Invariants()
	switch {
	case len(invariants) == 0:
		return r.Inductive
	case slices.ContainsFunc(invariants, func(name string) bool { return !slices.Contains(r.Inductive, name) }):
		return r.guarantees()
	}
	return invariants
}

// failedLemmas returns the lemmas that have a failure. If one of them is not a definition
// of the root module, it returns the formulas that contain the lemmas instead.
func (r *Report) failedLemmas() (names []string) {
	for _, l := range r.Lemmas {
		if !slices.ContainsFunc(r.Failures, func(f document.Failure) bool { return f.Formula == l.Name }) {
			continue
		}
		if !r.source.Defines(l.Name) {
			return r.Inductive
		}
		names = append(names, l.Name)
	}
	return names
}

// load loads the specification again, as a replay does, with a property for each formula.
// formulaOf maps the names of those properties to the formulas.
func (r *Report) load(ctx context.Context, formulas []string) (_ *transition.System, formulaOf map[string]string, _ error) {
	spec := r.request.Spec
	o := tla.Options{Config: spec.Config, Library: spec.Library, Set: spec.Set, Check: []string{}, AllStates: true, Context: ctx}
	formulaOf = map[string]string{}
	for i, text := range formulas {
		name := text
		if !r.source.Defines(text) && !slices.Contains(r.request.Module.Invariants(), text) {
			name = fmt.Sprint("lemma-", i+1)
			o.Predicates = append(o.Predicates, tla.Predicate{Name: name, Text: "~(\n" + text + "\n)"})
		} else if formulaOf[name] == "" {
			o.Check = append(o.Check, name)
		}
		formulaOf[name] = text
	}
	module, err := tlaload.Load(spec.Model, o, 0)
	if err != nil {
		return nil, nil, err
	}
	return module.System().WithBudget(ctx), formulaOf, nil
}

// search looks for the shortest trace to a state in which one of the formulas is false.
func (r *Report) search(ctx context.Context, formulas []string) error {
	sys, formulaOf, err := r.load(ctx, formulas)
	if err != nil {
		return err
	}
	spec := r.request.Spec
	out, err := explorer.CheckSystem(ctx, sys.WithoutPostconditions(), explorer.Options{
		Check: append([]string{}, slices.Sorted(maps.Keys(formulaOf))...), StopAtFirst: true,
		KeepGoing: len(formulas) == 0, // An action can still have an error.
		Workers:   r.request.Workers, Memory: budget.Memory(ctx),
		MaxStates: cmp.Or(spec.Limits.States, searchStates), MaxDepth: cmp.Or(spec.Limits.Depth, searchDepth)})
	if err != nil {
		return err
	}
	s := r.Search
	s.States, s.Exhaustive = out.States.Distinct, out.Exhaustive
	s.Depth = max(0, len(out.States.Levels)-1)
	for _, p := range out.Properties {
		if p.Name == out.FirstViolated && p.Path != nil {
			return r.keepTrace(sys, p.Path, p.Name, formulaOf[p.Name])
		}
	}
	return nil
}

// walk is like search, but takes random walks, which reach much deeper states.
func (r *Report) walk(ctx context.Context, formulas []string) error {
	steps := simulate.DefaultDepth
	if depth := r.request.Spec.Limits.Depth; depth > 0 {
		steps = min(steps, depth-1) // The limit counts states.
	}
	if steps <= r.Search.Depth { // The search has been there.
		return nil
	}
	sys, formulaOf, err := r.load(ctx, formulas)
	if err != nil {
		return err
	}
	out, err := simulate.WalkSystem(ctx, sys.WithoutPostconditions(), simulate.Options{
		Check: append([]string{}, slices.Sorted(maps.Keys(formulaOf))...), StopAtFirst: true, KeepGoing: len(formulas) == 0,
		Seed: 1, Walks: searchWalks, Depth: steps, Swarm: true, Actions: simulate.ActionFirst,
		Workers: r.request.Workers, Memory: budget.Memory(ctx)})
	if err != nil {
		return err
	}
	r.Search.Walks = out.Walks
	for _, p := range out.Properties {
		if path := cmp.Or(p.Short, p.Path); p.Found && path != nil {
			return r.keepTrace(sys, path, p.Name, formulaOf[p.Name])
		}
	}
	return nil
}

// keepTrace records a path to a state in which the formula of a property is false.
func (r *Report) keepTrace(sys *transition.System, path *transition.Path, property, formula string) error {
	meta := traces.Meta{MC: r.MC, Spec: traces.Spec{Name: r.request.Spec.Name}, Constants: r.Constants, Property: property, Verdict: model.Violated}
	trace, err := traces.RecordSystem(sys, path, meta)
	if err != nil {
		return err
	}
	s := r.Search
	s.Outcome, s.Formula, s.Steps, r.Counterexample = document.FalseLemma, formula, len(trace.Steps), trace
	if slices.Contains(r.guarantees(), formula) {
		s.Outcome = document.Violated
	}
	return nil
}
