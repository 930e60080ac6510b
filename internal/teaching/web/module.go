package web

import (
	"context"
	"maps"
	"time"

	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/model"
	"mc/model/transition"
	"mc/model/view/stateview"
	"mc/traces"
)

// moduleTrace opens a TLA+ trace. Its specification becomes the engine's own spec.
func (e *Engine) moduleTrace(f *traces.File) (*Opening, error) {
	source, err := f.Source.Find()
	if err != nil {
		return nil, err
	}
	e.suite.Runtime.Seed = f.Source.Seed
	e.Own = specfile.ForModule(source.Module)
	e.Own.Config, e.Own.Library, e.Own.Without = source.Config, source.Library, f.Without
	maps.Copy(e.Own.Set, source.Set)
	if transition.HasOwnStart(source.Set) {
		e.Own.Title, e.Own.About = f.Model+" from a state that may be unreachable", transition.StartNote
	}
	if f.Property.Name != "" {
		e.Own.Check = []string{f.Property.Name}
	}
	e.Own.Questions = registry.PredicatesOf(f)
	p, err := e.at(Place{Spec: e.Own.Name})
	if err != nil {
		return nil, err
	}
	o, err := p.opening(f)
	if err == nil {
		o.Outcomes, err = e.outcomesOf(o)
	}
	return o, err
}

// outcomesOf returns the outcomes of the initial state and the steps of an opening.
func (e *Engine) outcomesOf(o *Opening) (outcomes []string, err error) {
	p, err := e.at(o.Place)
	if err != nil {
		return nil, err
	}
	p.Lock()
	defer p.Unlock()
	if err := p.followAll(o.Steps); err != nil {
		return nil, err
	}
	for n := range len(o.Steps) + 1 {
		outcomes = append(outcomes, p.session.OutcomeAt(n))
	}
	return outcomes, nil
}

// relocate finds the trace of a request by its outcomes, because an edit may have reordered the choices.
func (e *Engine) relocate(q Question) (*Opening, error) {
	first := q.Place
	first.Start = 0 // The recorded position may no longer exist.
	p, err := e.at(first)
	if err != nil {
		return nil, err
	}
	p.Lock()
	defer p.Unlock()
	o := &Opening{Place: q.Place, At: len(q.Steps)}
	o.Place.Start, o.Steps, err = p.session.Relocate(q.Place.Start, q.Steps, q.Outcomes)
	return o, err
}

// isModule reports whether the model is a TLA+ module.
func (p *place) isModule() bool { return specfile.IsModule(p.spec.Model) }

// witness says why a property is violated at the end of the session's trace. Only a
// recorded trace names the false conjunct of a TLA+ invariant; other models keep plain.
func (p *place) witness(property, plain string) string {
	if p.isModule() && plain != "" {
		if f, err := p.session.Between(max(p.session.Steps()-1, 0), p.session.Steps(), traces.Meta{Property: property, Verdict: model.Violated}); err == nil {
			return f.Property.Witness
		}
	}
	return plain
}

// watchTime limits the evaluation of one watched expression in all states of a trace.
const watchTime = 5 * time.Second

// watch evaluates an expression on the steps of a question, as far as they can be taken.
func (p *place) watch(ctx context.Context, q Question) (*stateview.Watch, error) {
	p.Lock()
	defer p.Unlock()
	if _, err := p.follow(q.Steps); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, watchTime)
	defer cancel()
	return new(p.session.Watch(ctx, q.Text, max(q.From, 0))), nil
}
