package web

// This file runs mc check on the model of a place.

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"mc/internal/base/english"
	"mc/internal/check/registry"
	"mc/internal/matrix"
	"mc/internal/report"
	"mc/model/view"
	"mc/traces/explanation"
	"mc/traces/explanation/page"
)

// check searches every state of a place.
func (e *Engine) check(ctx context.Context, p *place, q Question, progress func(Progress)) (*Checked, error) {
	if p.spec.Script() != nil {
		return nil, fmt.Errorf("the spec %s only runs a fixed list of steps; to check all states, open its model from the home page", p.spec.Name)
	}
	t, own := p.target, e.options(q.Limits, progress)
	t.Spec, t.NoFixes, t.Job.Version = p.spec.Clone(), true, e.version
	o := &t.Job.Options
	o.Workers, o.Memory, o.Progress, o.KeepGoing = own.Workers, own.Memory, own.Progress, true
	o.MaxStates, o.Timeout = cmp.Or(own.MaxStates, o.MaxStates), cmp.Or(own.Timeout, o.Timeout)
	r, err := matrix.CheckWithHistory(ctx, e.suite, t)
	if failure, ok := errors.AsType[*registry.EvaluationError](err); ok && failure.Trace != nil {
		start, steps, lost := p.locate(failure.Trace)
		if lost != nil {
			return nil, err
		}
		return &Checked{Says: err.Error(), Failure: &Failure{err.Error(), append([]string{}, steps...), start}}, nil
	}
	if err := cmp.Or(err, ctx.Err()); err != nil {
		return nil, err
	}

	out, x := r.Outcome, r.Explanation(report.Style{}, page.Labels{})
	c := &Checked{States: out.States.Distinct, Generated: out.States.Generated, Depth: out.States.Depth, Whole: out.Exhaustive,
		Seconds: out.Run.Seconds, Says: view.Sentence(x.Summary.Answer), Properties: []ClaimResult{}}
	if out.Constrained {
		c.Notes = []string{"The search explored every state within " + p.constraints() + "."}
	}
	c.Notes = slices.Concat(c.Notes, x.Summary.Caveats())
	for i, property := range out.Properties {
		one := ClaimResult{Name: property.Name, Verdict: string(r.Findings[i].Verdict), Impact: property.Impact, Witness: property.Witness}
		if k := slices.IndexFunc(x.Results, func(r explanation.Result) bool { return r.Property == property.Name }); k >= 0 {
			one.Clauses = x.Results[k].Clauses
		}
		if err := e.addTrace(p, &one, property); err != nil {
			return nil, err
		}
		c.Properties = append(c.Properties, one)
	}
	return c, nil
}

// addTrace adds the trace of a verdict, if it has one.
func (e *Engine) addTrace(p *place, result *ClaimResult, property report.Property) error {
	if property.Trace == nil {
		return nil
	}
	o, err := p.opening(property.Trace)
	if err != nil {
		return err
	}
	o.Place.Lasso = nil
	if p, err = e.at(o.Place); err == nil { // The trace may have another initial state.
		err = p.addCycle(o, property.Trace)
	}
	result.HasTrace, result.Start, result.Steps, result.Lasso = true, o.Place.Start, o.Steps, o.Place.Lasso
	return err
}

// constraints names the constraints of the model.
func (p *place) constraints() string {
	if m := p.entry.Module(); m != nil {
		return "the constraint " + english.List(slices.Concat(m.Constraints(), m.ActionConstraints()), "and")
	}
	return "the model's constraint"
}
