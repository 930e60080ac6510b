package web

// This file plays a counterexample beside its fix: that of a spec, of a cell of the table or of a saved trace.

import (
	"cmp"
	"context"
	"fmt"

	"mc/internal/check/diagnose"
	"mc/internal/check/load"
	"mc/internal/check/specfile"
	"mc/internal/teaching/coach"
	"mc/model"
	"mc/traces"
	"mc/traces/explanation/storyboard"
)

// example is the response to askExample.
type example struct {
	Title string `json:"title"`
	Film  *film  `json:"film"`

	*account

	// Place has the bounds of the trace, whereas that of Film has room for a reader's faults.
	Place Place `json:"place"`
	// Setting describes Place if the request has its own steps.
	Setting *Setting `json:"setting,omitempty"`
	// Change is the fix, for the screen "Compare versions".
	Change Change `json:"change"`
	// Remaining is another counterexample that the fix does not prevent, if mc has found one.
	Remaining *Opening `json:"remaining,omitempty"`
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
	t, err := e.target(ctx, load.Request{Supplied: spec}, limits, progress)
	if err != nil {
		return nil, err
	}
	result, err := e.run(ctx, t)
	if err != nil {
		return nil, err
	}
	return result.Trace(), nil
}

// exampleTrace returns the steps of a request with their fix, or without steps the result of its spec.
func (e *Engine) exampleTrace(ctx context.Context, p *place, q Question, progress func(Progress)) (*traces.File, error) {
	name := q.Place.Spec
	if p.isModule() {
		return nil, fmt.Errorf("%s is a TLA+ module; open it step by step instead", cmp.Or(name, q.Place.Model))
	}
	if len(q.Steps) == 0 {
		f, err := e.checkedTrace(ctx, name, Limits{}, progress)
		if f == nil && err == nil {
			err = fmt.Errorf("the check of %s has no trace to play; open the spec step by step instead", name)
		}
		return f, err
	}
	r, err := e.recordingOf(p, q.Steps)
	if err != nil {
		return nil, err
	}
	return r.result, e.addFix(ctx, p, r.result)
}

// example plays the result of exampleTrace. Given steps that lose a record continue until the replicas agree.
func (e *Engine) example(ctx context.Context, p *place, q Question, progress func(Progress)) (*example, error) {
	if q.Place.Model != "" {
		p = e.byMode(p, p.mode())
	}
	f, err := e.exampleTrace(ctx, p, q, progress)
	if err != nil {
		return nil, err
	}
	c, err := diagnose.ReplayWithFix(ctx, e.suite.Models, p.entry, f)
	if err != nil {
		return nil, err
	}
	o, err := p.opening(f)
	if err != nil {
		return nil, err
	}

	x := &example{Title: cmp.Or(f.Spec.Title, p.titleOf(f)), account: p.accountOf(f), Place: o.Place, Remaining: e.remainingOf(c)}
	shown, fields := f, storyboard.Fields(f, c)
	if len(q.Steps) > 0 {
		if x.Setting, err = e.setting(ctx, p, true); err != nil {
			return nil, err
		}
		if c = c.PlayedOut(); c != nil {
			shown = c.File
		}
	}
	x.Film = &film{Place: o.Place, Labels: f.Labels, Steps: append([]string{}, o.Steps...), Sides: sidesOf(shown, c, fields), Marks: x.Marks}
	if c != nil {
		x.Change = changeOfFix(f)
		for i, title := range []string{"Without the fix", "With the fix"} {
			x.Film.Sides[i].Title, x.Film.Sides[i].Subtitle = title, c.Label(i)
		}
	}
	fix := e.constantsOfFix(p, f)
	fixIsAnotherModel := c != nil && len(fix) == 0
	x.Locked = fixIsAnotherModel || !e.allowFaults(p, x, fix)
	return x, nil
}

// allowFaults moves an example to models with room for a reader's faults. It reports whether
// there are such models, and whether they can take the steps.
func (e *Engine) allowFaults(p *place, x *example, fix map[string]string) bool {
	if rules, err := coach.Read(e.suite, p.entry.Name()); err != nil || rules.Model == "" {
		return false
	}
	own, other, err := e.sandbox(x.Place, "", fix)
	if err != nil {
		return false
	}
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
