package web

// This file opens a saved trace, and shows its cycle if it has one.

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/model"
	"mc/traces"
	"mc/traces/tell"
)

// openedTrace is the trace that the explorer was started with.
type openedTrace struct {
	file          *traces.File
	name          string   // of the file, as the user gave it
	steps         []string // including the step that closes a cycle
	key, revision string   // of its place
}

// cycle describes a lasso to the page.
type cycle struct {
	Property  string   `json:"property,omitempty"` // that the lasso violates
	Start     int      `json:"start,omitempty"`    // the first step of the cycle; 0 if the last state stutters
	Sentences []string `json:"sentences"`
}

// atCycle is the answer about the last state of a lasso.
type atCycle struct {
	*At
	Cycle *cycle `json:"cycle"`
}

// isOpened reports whether some steps are those of the opened trace, and its model has not changed.
func (e *Engine) isOpened(p *place, steps []string) bool {
	o := e.opened
	return o != nil && o.key == p.key && o.revision == p.revision && slices.Equal(o.steps, steps)
}

// Trace returns the place and the steps of a trace that was read from the named file.
func (e *Engine) Trace(f *traces.File, name string) (*Opening, error) {
	o, err := e.openSteps(f)
	if err != nil {
		return o, err
	}
	p, err := e.at(o.Place)
	if err == nil {
		err = p.addCycle(o, f)
	}
	if err == nil {
		p, err = e.at(o.Place)
	}
	if err != nil {
		return o, err
	}
	e.opened = &openedTrace{f, name, slices.Clone(o.Steps), p.key, p.revision}
	o.Plays = f.Verdict == model.Violated && f.Source == nil && len(f.Steps) > 0
	return o, nil
}

// addCycle completes the opening of a trace that never ends.
func (p *place) addCycle(o *Opening, f *traces.File) error {
	if f.Loop == nil {
		return nil
	}
	lasso := &Lasso{Steps: len(o.Steps), To: len(o.Steps), Fairness: f.Loop.Fairness}
	if !f.Loop.Stays() {
		p.Lock()
		defer p.Unlock()
		name, err := p.closingStep(o.Steps, f)
		if err != nil {
			return err
		}
		o.Steps, lasso.Steps, lasso.To = append(o.Steps, name), len(o.Steps)+1, f.Loop.To
	}
	o.At, o.Place.Property, o.Place.Lasso = len(o.Steps), f.Property.Name, lasso
	return nil
}

// openSteps is Trace without the step that closes a cycle.
func (e *Engine) openSteps(f *traces.File) (*Opening, error) {
	if f.Source != nil {
		return e.moduleTrace(f)
	}
	if spec, err := e.suite.Embedded(f.Spec.Name); err == nil && isSpecOf(f, spec) {
		if p, err := e.at(Place{Spec: f.Spec.Name, Property: f.Property.Name}); err == nil && p.hasSettingsOf(f) {
			if o, err := p.opening(f); err == nil {
				return o, nil
			}
		}
	}
	p, err := e.at(Place{Model: f.Model, Set: f.Constants, Without: f.Without, Init: f.Init, Property: f.Property.Name,
		Asked: registry.PredicatesOf(f)})
	if err != nil {
		return nil, err
	}
	return e.byMode(p, p.modes.ModeOfTrace(p.entry, f)).opening(f)
}

func isSpecOf(f *traces.File, spec *specfile.Spec) bool {
	return spec.Hash == f.Spec.Hash && spec.Model == f.Model && len(spec.Questions)+len(f.Asked) == 0
}

// opening returns the place with the initial state and the steps of a trace.
func (p *place) opening(f *traces.File) (o *Opening, err error) {
	o = &Opening{Place: p.place}
	o.Place.Start, o.Steps, err = p.locate(f)
	o.At = len(o.Steps)
	return o, err
}

// closingStep returns the name of the step that follows steps and closes the cycle of f. Under
// a reduction, no step may lead to the very state in which the cycle starts. The caller holds the lock.
func (p *place) closingStep(steps []string, f *traces.File) (name string, err error) {
	if err := p.session.Follow(steps); err != nil {
		return "", err
	}
	target, err := p.session.Between(f.Loop.To, f.Loop.To, traces.Meta{})
	if err != nil {
		return "", err
	}
	for _, step := range p.session.Enabled() {
		if step.Name != f.Loop.Action && !strings.HasPrefix(step.Name, f.Loop.Action+" #") {
			continue
		}
		if err := p.session.Follow(append(slices.Clip(steps), step.Name)); err != nil {
			return "", err
		}
		end, err := p.session.Between(len(steps)+1, len(steps)+1, traces.Meta{})
		if err != nil || bytes.Equal(end.Start.State, target.Start.State) {
			return step.Name, err
		}
		name = cmp.Or(name, step.Name)
	}
	if name == "" {
		return "", fmt.Errorf("the step %s, which closes the cycle, is not enabled; check the model again", f.Loop.Action)
	}
	return name, nil
}

// cycleAt describes the cycle of the result of completeTrace, or returns nil.
func (e *Engine) cycleAt(p *place, steps []string) *cycle {
	f := e.completeTrace(p, steps)
	if f == nil || f.Loop == nil {
		return nil
	}
	c := &cycle{Property: f.Property.Name, Sentences: tell.Finding(f)}
	if !f.Loop.Stays() {
		c.Start = f.Loop.To + 1
	}
	return c
}
