package web

// This file records the steps of a request as the trace that mc check would save.

import (
	"cmp"
	"slices"

	"mc/internal/check/registry"
	"mc/model"
	"mc/traces"
)

// meta describes a trace that violates or reaches a property, which may be nil.
func (p *place) meta(e *Engine, decided *registry.Property) traces.Meta {
	meta := traces.Meta{MC: e.version, Verdict: model.Inconclusive, Constants: p.recorded, Without: p.spec.Without, Spec: p.target.Job.Spec}
	switch {
	case decided == nil: // With a list of properties, such a trace would stand for an evaluation error.
		meta.Spec.Checked, meta.Spec.Expected = nil, nil
	case goal(*decided):
		meta.Property, meta.Verdict = decided.Name, model.Reached
	default:
		meta.Property, meta.Verdict = decided.Name, model.Violated
	}
	return meta
}

// decidable returns the properties that the steps of the session can violate or reach.
// The last one is the deadlock check, if the place has that check and no action is enabled.
func (p *place) decidable() []registry.Property {
	isListed := slices.ContainsFunc(p.claims, func(c registry.Property) bool { return c.Name == model.DeadlockName })
	isChecked := slices.Contains(p.spec.Check, model.DeadlockName) || p.place.Property == model.DeadlockName
	if isListed || !isChecked || len(p.session.Enabled()) > 0 || p.session.Err() != nil {
		return slices.Clone(p.claims)
	}
	deadlock, _ := p.words.Property(model.DeadlockName) // Every model has it.
	return append(slices.Clone(p.claims), deadlock)
}

// trace returns the session's steps as a file about the most important property that the last step violates or reaches.
func (p *place) trace(e *Engine) (*traces.File, error) {
	c, _, _ := p.findProperty(slices.DeleteFunc(p.decidable(), p.isGivenAsViolated), p.session.Steps()) // A property without a value is reported with its state.
	return p.titled(p.session.File(p.meta(e, c)))
}

// titled gives a trace the heading of the page, unless a spec file has titled it.
func (p *place) titled(f *traces.File, err error) (*traces.File, error) {
	if err == nil && !p.hasOwnTitle() {
		f.Spec.Title = p.titleOf(f)
	}
	return f, err
}

// record is trace for some steps. It also returns their names.
func (p *place) record(e *Engine, steps []string) (*traces.File, []string, error) {
	p.Lock()
	defer p.Unlock()
	if err := p.followAll(steps); err != nil {
		return nil, nil, err
	}
	f, err := p.trace(e)
	return f, p.session.Names(), err
}

// counterexample returns the steps of a request up to the first violation of the most important
// property that they violate, or nil. The request may limit the properties.
func (e *Engine) counterexample(p *place, q Question) (*traces.File, error) {
	switch f := e.completeTrace(p, q.Steps); {
	case f == nil:
	case f.Violation != nil:
		return new(*f.Violation), nil
	case f.Verdict == model.Violated:
		return f, nil
	}
	p.Lock()
	defer p.Unlock()
	if _, err := p.follow(q.Steps); err != nil {
		return nil, err
	}
	candidates := p.decidable()
	if q.Properties != nil {
		isUnwanted := func(c registry.Property) bool { return !slices.Contains(q.Properties, c.Name) }
		candidates = slices.DeleteFunc(append(candidates, p.asked...), isUnwanted)
	} else {
		candidates = slices.DeleteFunc(candidates, p.isGivenAsViolated)
	}
	c, step, err := p.findProperty(slices.DeleteFunc(candidates, goal), 0)
	if c == nil {
		return nil, err
	}
	f, err := p.titled(p.session.Between(0, step, p.meta(e, c)))
	if err == nil {
		f.Label(q.Labels)
	}
	return f, err
}

// isGivenAsViolated reports whether the spec's own initial state violates a property that the spec does not check.
// Such a violation is a premise of the steps, and not their result.
func (p *place) isGivenAsViolated(c registry.Property) bool {
	isDefault := p.spec.Check == nil && (p.modes == nil || p.guaranteeOf(c.Name).Property != "")
	isChecked := isDefault || slices.Contains(p.spec.Check, c.Name) || c.Name == p.place.Property
	if p.spec.Init == nil || isChecked || p.session.Steps() == 0 {
		return false
	}
	judged, err := p.session.JudgeAt(c.Name, 0)
	return err == nil && judged.Decided
}

// recording is the steps of a request as traces.
type recording struct {
	whole  *traces.File
	result *traces.File // whole, or its beginning if that is a counterexample
	steps  []string     // as in the request
	names  []string     // of the steps of whole
}

func (r *recording) continuesAfterViolation() bool {
	return r.result.Loop == nil && len(r.result.Steps) < len(r.whole.Steps)
}

// recordingOf records some steps, all of which must be enabled.
func (e *Engine) recordingOf(p *place, steps []string) (*recording, error) {
	whole, names, err := p.record(e, steps)
	if err != nil {
		return nil, err
	}
	result, _ := e.counterexample(p, Question{Steps: steps}) // Steps that lead to an evaluation error are still a trace.
	if result == nil {
		result = cmp.Or(e.completeTrace(p, steps), whole)
	}
	return &recording{whole, result, steps, names}, nil
}

// completeTrace returns the trace of some steps if it has more than they show: it is the
// opened trace and the model has not changed, or it is the lasso of the place. Otherwise it returns nil.
func (e *Engine) completeTrace(p *place, steps []string) *traces.File {
	if e.isOpened(p, steps) {
		return new(*e.opened.file)
	}
	lasso := p.place.Lasso
	property, isKnown := p.words.Property(p.place.Property)
	if lasso == nil || lasso.Steps != len(steps) || !isKnown || !property.Temporal {
		return nil
	}
	p.Lock()
	defer p.Unlock()
	if p.followAll(steps) != nil {
		return nil
	}
	meta, last := p.meta(e, &property), max(lasso.Steps-1, lasso.To)
	meta.Fairness = lasso.Fairness
	f, err := p.titled(p.session.Lasso(last, lasso.To, meta))
	if err != nil {
		return nil // The reader has taken other steps, or has edited the model.
	}
	if last < lasso.Steps {
		if name, err := p.closingStep(steps[:last], f); err != nil || name != steps[last] {
			return nil
		}
	}
	return f
}
