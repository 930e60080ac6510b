package explore

// This file plays the trace that mc check prints for a spec, beside the fix that mc check names.

import (
	"cmp"
	"context"
	"fmt"

	"mc/internal/cause"
	"mc/internal/storyboard"
	"mc/model"
	"mc/run/internal/check"
	"mc/run/internal/diagnose"
	"mc/run/internal/history"
	"mc/run/internal/load"
	"mc/run/specfile"
	"mc/traces"
	"mc/traces/tell"
)

// example is the response to askExample.
type example struct {
	Title string `json:"title"`
	Film  *film  `json:"film"`

	Violated  string   `json:"violated,omitempty"` // the property; empty unless the trace is a counterexample
	Witness   string   `json:"witness,omitempty"`
	Loop      []string `json:"loop,omitempty"`
	CauseStep int      `json:"causeStep,omitempty"`
	Cause     string   `json:"cause,omitempty"`
	Fix       []string `json:"fix,omitempty"`

	// Other has the constants that apply the fix to the spec. It is empty if the fix is another model.
	Other map[string]string `json:"other,omitempty"`
	// Locked means that the reader cannot continue the trace with other steps.
	Locked bool `json:"locked,omitempty"`
}

// hasExample reports whether a spec of a Go model is a script, or expects a trace that shows a failure.
func hasExample(spec *specfile.Spec, impact string) bool {
	return !specfile.IsModule(spec.Model) && (spec.Script() != nil || impact != "" || expectsViolation(spec))
}

func expectsViolation(spec *specfile.Spec) bool {
	for _, expected := range spec.Expect {
		if expected.Verdict == model.Violated {
			return true
		}
	}
	return false
}

// checkedTrace runs mc check on a spec. It returns the trace of the result with its fix, or nil.
func (e *Engine) checkedTrace(ctx context.Context, name string, limits Limits, progress func(Progress)) (*traces.File, error) {
	spec, err := e.specOf(Place{Spec: name})
	if err != nil {
		return nil, err
	}
	host := load.Host{Suite: *e.suite, Version: e.version, Notify: func(string) {},
		AddHint: func(err error) error { return err }, CheckOutputs: func() error { return nil }}
	// A request by name would prefer a file in the working directory.
	loader := load.New(host, load.Request{Model: spec.Model, Search: e.options(limits, progress),
		Select: func([]*specfile.Spec) ([]*specfile.Spec, error) { return []*specfile.Spec{spec}, nil }})
	selection, err := loader.Specs(ctx)
	if err != nil {
		return nil, err
	}
	checker := check.Checker{Suite: &loader.Suite, History: history.New(&loader.Suite, nil)}
	result, _, err := checker.Run(ctx, check.Request{Target: selection.Targets[0]})
	if err := cmp.Or(err, ctx.Err()); err != nil {
		return nil, err
	}
	return result.Trace(), nil
}

// example plays the result of a spec.
func (e *Engine) example(ctx context.Context, name string, progress func(Progress)) (*example, error) {
	p, err := e.at(Place{Spec: name})
	if err != nil {
		return nil, err
	}
	if p.isModule() {
		return nil, fmt.Errorf("%s is a TLA+ module; open it step by step instead", name)
	}
	f, err := e.checkedTrace(ctx, name, Limits{}, progress)
	if err != nil {
		return nil, err
	}
	if f == nil {
		return nil, fmt.Errorf("the check of %s has no trace to play; open the spec step by step instead", name)
	}
	c, err := diagnose.ReplayWithFix(ctx, e.suite.Models, p.entry, f)
	if err != nil {
		return nil, err
	}
	start, steps, err := p.locate(f)
	if err != nil {
		return nil, err
	}

	why := cause.Of(f)
	x := &example{Title: tell.Heading(f), Witness: f.Property.Witness, Loop: tell.Loop(f), CauseStep: why.Step, Cause: why.Text, Fix: tell.Closed(f)}
	if f.Verdict == model.Violated {
		x.Violated = f.Property.Name
	}
	x.Film = &film{Place: Place{Spec: name, Start: start}, Labels: f.Labels, Steps: append([]string{}, steps...),
		Sides: sidesOf(f, c, storyboard.Fields(f, c))}
	if c != nil {
		x.Other = e.constantsOfFix(p, f)
		for i, title := range []string{"Without the fix", "With the fix"} {
			x.Film.Sides[i].Title, x.Film.Sides[i].Subtitle = title, c.Label(i)
		}
	}
	fixIsAnotherModel := c != nil && len(x.Other) == 0
	x.Locked = fixIsAnotherModel || !e.allowFaults(p, x)
	return x, nil
}

// allowFaults moves an example to models with room for a reader's faults. It reports whether
// there are such models, and whether they can take the steps.
func (e *Engine) allowFaults(p *place, x *example) bool {
	if rules, err := e.playground(p.entry.Name()); err != nil || rules.Model == "" {
		return false
	}
	own, other, err := e.sandbox(p.place.Spec, "", x.Other)
	if err != nil {
		return false
	}
	own.Start = x.Film.Place.Start
	q := Question{Place: own, Steps: x.Film.Steps}
	if other != nil {
		q.Other = *other
	}
	raised, err := e.at(own)
	if err != nil {
		return false
	}
	if _, err := e.film(raised, q, false); err != nil {
		return false
	}
	x.Film.Place, x.Film.Other = own, other
	return true
}
