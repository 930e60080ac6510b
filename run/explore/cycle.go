package explore

// This file shows the cycle of the liveness counterexample that the explorer was started with.

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/traces"
	"mc/traces/tell"
)

// lasso is a trace that ends in a cycle or in stuttering.
type lasso struct {
	file          *traces.File
	steps         []string // including the step that closes the cycle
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

// openLasso adds the step that closes the cycle of f to o, and remembers the lasso.
func (e *Engine) openLasso(o *Opening, f *traces.File) error {
	p, err := e.at(o.Place)
	if err != nil {
		return err
	}
	if !f.Loop.Stays() {
		name, err := p.closingStep(o.Steps, f)
		if err != nil {
			return err
		}
		o.Steps = append(o.Steps, name)
	}
	o.At, e.lasso = len(o.Steps), &lasso{f, slices.Clone(o.Steps), p.key, p.revision}
	return nil
}

// closingStep returns the name of the step that follows steps and closes the cycle of f. Under
// a reduction, no step may lead to the very state in which the cycle starts.
func (p *place) closingStep(steps []string, f *traces.File) (name string, err error) {
	p.Lock()
	defer p.Unlock()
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

// lassoAt returns the opened lasso if steps are all of its steps and the model has not changed, or else nil.
func (e *Engine) lassoAt(p *place, steps []string) *traces.File {
	if l := e.lasso; l != nil && l.key == p.key && l.revision == p.revision && slices.Equal(l.steps, steps) {
		return l.file
	}
	return nil
}

// cycleAt describes the result of lassoAt, or returns nil.
func (e *Engine) cycleAt(p *place, steps []string) *cycle {
	f := e.lassoAt(p, steps)
	if f == nil {
		return nil
	}
	c := &cycle{Property: f.Property.Name, Sentences: tell.Finding(f)}
	if !f.Loop.Stays() {
		c.Start = f.Loop.To + 1
	}
	return c
}
