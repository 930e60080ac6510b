package web

// This file runs mc check on the model of a place.

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"mc/internal/base/english"
	"mc/internal/check"
	"mc/internal/check/registry"
	"mc/model/view"
	"mc/traces"
	"mc/traces/explanation"
)

// check answers what mc check answers for a place.
func (e *Engine) check(ctx context.Context, p *place, q Question, progress func(Progress)) (*Checked, error) {
	if p.spec.Script() != nil {
		return nil, fmt.Errorf("the spec %s only runs a fixed list of steps; to check all states, open its model from the home page", p.spec.Name)
	}
	t, err := e.targetOf(ctx, p, nil, q.Limits, progress)
	if err != nil {
		return nil, err
	}
	r, err := e.run(ctx, t)
	if failure, ok := errors.AsType[*registry.EvaluationError](err); ok && failure.Trace != nil {
		start, steps, lost := p.locate(failure.Trace)
		if lost != nil {
			return nil, err
		}
		return &Checked{Says: err.Error(), Failure: &Failure{err.Error(), append([]string{}, steps...), start}}, nil
	}
	if err != nil {
		return nil, err
	}

	out, x := r.Outcome, check.Explain(t, r)
	c := &Checked{States: out.States.Distinct, Generated: out.States.Generated, Depth: out.States.Depth, Whole: out.Exhaustive,
		Seconds: out.Run.Seconds, Says: view.Sentence(x.Summary.Answer), Properties: []ClaimResult{}}
	if out.Constrained {
		c.Notes = []string{"The search explored every state within " + p.constraints() + "."}
	}
	if check.ListsBugs(r) {
		for _, bug := range r.Causes {
			c.Notes = append(c.Notes, "Bug: "+view.Sentence(bug.Summary))
		}
	}
	c.Notes = slices.Concat(c.Notes, x.Summary.Caveats())
	for i, property := range out.Properties {
		one := ClaimResult{Name: property.Name, Verdict: string(r.Findings[i].Verdict), Impact: property.Impact, Witness: property.Witness}
		if k := slices.IndexFunc(x.Results, func(r explanation.Result) bool { return r.Property == property.Name }); k >= 0 {
			one.Clauses = x.Results[k].Clauses
		}
		if property.Trace != nil {
			if one.Trace, err = e.openResult(p, property.Trace); err != nil {
				return nil, err
			}
		}
		c.Properties = append(c.Properties, one)
	}
	return c, nil
}

// openResult returns the opening of a trace that the check of p has found. The opening has other
// constants if the trace needs them, because a check also searches beyond its bounds.
func (e *Engine) openResult(p *place, f *traces.File) (*Opening, error) {
	o, err := p.opening(f)
	switch {
	case err == nil:
	case p.isModule():
		o, err = e.openAt(p.place.with(f.Source.Set), f)
	case p.place.Spec != "": // The spec keeps its properties.
		o, err = e.openAt(p.place.with(p.differences(f.Constants)), f)
	}
	if err != nil && !p.isModule() {
		o, err = e.openSteps(f)
	}
	if err != nil {
		return nil, err
	}
	return o, e.addProperty(o, f)
}

func (e *Engine) openAt(at Place, f *traces.File) (*Opening, error) {
	p, err := e.at(at)
	if err != nil {
		return nil, err
	}
	return p.opening(f)
}

// addProperty completes the opening of a trace with its property, and with its cycle if it has one.
func (e *Engine) addProperty(o *Opening, f *traces.File) error {
	o.Place.Property, o.Place.Lasso = f.Property.Name, nil
	p, err := e.at(o.Place) // The trace may have another initial state.
	if err != nil {
		return err
	}
	return p.addCycle(o, f)
}

// constraints names the constraints of the model.
func (p *place) constraints() string {
	if m := p.entry.Module(); m != nil {
		return "the constraint " + english.List(slices.Concat(m.Constraints(), m.ActionConstraints()), "and")
	}
	return "the model's constraint"
}
