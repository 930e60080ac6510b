package web

// This file passes a place to the code of mc check.

import (
	"cmp"
	"context"

	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/matrix"
	"mc/internal/report"
)

// requestOf returns the request that mc check makes from the flags that describe a place.
func (e *Engine) requestOf(p *place) (load.Request, error) {
	at := p.place
	changesSpec := len(at.Set)+len(at.Without)+len(at.Asked) > 0 || at.Init != nil
	if e.OwnRequest != nil && at.Spec == e.Own.Name && !changesSpec {
		return *e.OwnRequest, nil
	}
	set := p.withCurrentNames(at.Set, p.spec.Constants())
	dropStaleSelectors(p.entry, set)
	request := load.Request{Overrides: load.Overrides{Set: Change{Set: set}.assignments(), Without: at.Without}, Runtime: e.suite.Runtime}
	if hasFlags := at.Init == nil && at.Asked == nil; at.Mode != "" && hasFlags {
		request.Question = &modes.Question{Mode: at.Mode}
		return request, nil
	}
	spec, err := e.specOf(at)
	if err != nil {
		return request, err
	}
	if at.Init != nil {
		spec.Init = at.Init
	}
	at.addQuestions(spec)
	spec.Name = cmp.Or(spec.Name, spec.Model)
	request.Model, request.Supplied = at.Model, spec
	return request, nil
}

// target loads the only spec of a request, with the options that mc check has by default.
func (e *Engine) target(ctx context.Context, request load.Request, limits Limits, progress func(Progress)) (load.Target, error) {
	request.Search = e.options(limits, progress)
	request.Timeout, request.MaxStates = request.Search.Timeout, request.Search.MaxStates
	request.ChooseWidening(false)
	selection, err := e.loader(request, func(string) {}).Specs(ctx)
	if err != nil {
		return load.Target{}, err
	}
	return selection.Targets[0], nil
}

// targetOf loads the check of a place, which looks for no fixes. If properties is not nil, it replaces those of the spec.
func (e *Engine) targetOf(ctx context.Context, p *place, properties []string, limits Limits, progress func(Progress)) (load.Target, error) {
	request, err := e.requestOf(p)
	if err != nil {
		return load.Target{}, err
	}
	request.Check, request.WithControls, request.Confirm = properties, true, true
	t, err := e.target(ctx, request, limits, progress)
	if err == nil && t.SurveyedRelease() == "" { // The bugs of a release are named by their fixes.
		t = t.Undiagnosed()
	}
	return t, err
}

// run checks a target.
func (e *Engine) run(ctx context.Context, t load.Target) (*report.Report, error) {
	r, err := matrix.CheckWithHistory(ctx, e.suite, t)
	return r, cmp.Or(err, ctx.Err())
}
