// Package readonly detects a function of a Go model that modifies the state that it receives.
//
// A search passes the same state to several functions without copying it. One such write
// therefore corrupts the search, which may then miss a violation or blame another action.
package readonly

import (
	"cmp"
	"context"
	"fmt"
	"reflect"
	"slices"
	"time"

	"mc/internal/core"
)

// maxStates is the number of states that Check expands.
const maxStates = 1000

// Search has the options of the search that follows a check. A zero limit means none.
type Search struct {
	Properties []string // nil selects the default ones
	MaxStates  uint64
	Timeout    time.Duration // the check may take a tenth of this time
}

// Check calls the actions, the constraint and the selected properties of a Go model in its first states.
// It returns a [core.Error] that names the first function that modifies its input.
// It leaves every other defect, such as a panic, to the search.
func Check(ctx context.Context, sys *core.System, search Search) error {
	hasGoActions := sys.Source == nil && !sys.HasNext() && sys.Init != nil
	if !hasGoActions || sys.CheckPlain() != nil {
		return nil
	}
	selected, err := sys.Select(search.Properties)
	if err != nil {
		return nil
	}
	if search.Timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, search.Timeout/10)
		defer cancel()
	}
	c := &checker{sys: sys, properties: selected, limit: int(min(maxStates, cmp.Or(search.MaxStates, maxStates))),
		seen: map[core.State]bool{}, original: sys.New(), before: sys.New(), after: sys.New()}
	c.explore(ctx)
	return c.found
}

type checker struct {
	sys        *core.System
	properties []*core.Property
	limit      int
	stepper    *core.Stepper

	seen  map[core.State]bool
	queue []core.State

	original      core.Ptr // the input of the running action
	before, after core.Ptr // the copies that a predicate receives
	found         error
}

// explore visits the first states in breadth-first order, until an error ends an expansion.
func (c *checker) explore(ctx context.Context) {
	c.stepper = c.sys.Edit(c.watchActions).NewStepper(core.Forget)
	err := c.stepper.Initial(func(step *core.Step) {
		if len(c.seen) == c.limit || ctx.Err() != nil {
			c.stepper.Abandon()
		}
		c.add(step)
	})
	if err == core.ErrAbandoned {
		err = nil
	}
	isOver := func() bool { return err != nil || c.found != nil || ctx.Err() != nil }
	for i := 0; i < len(c.queue) && !isOver(); i++ {
		from := c.queue[i].Ptr()
		err = c.stepper.Successors(from, func(step *core.Step) {
			c.checkStep(from, step)
			c.add(step)
		})
	}
}

// watchActions makes each action of sys compare its input with a copy.
func (c *checker) watchActions(sys *core.System) {
	sys.Rules = slices.Clone(sys.Rules)
	for i, rule := range sys.Rules {
		sys.Rules[i].Expand = func(s core.Ptr, out *core.Steps) {
			sys.Copy(c.original, s)
			rule.Expand(s, out)
			c.compare("action", rule.Name, c.original, s)
		}
	}
}

// add checks the predicates in a new state, and queues that state if it satisfies the constraint.
func (c *checker) add(step *core.Step) {
	s := step.Normal()
	if len(c.seen) == c.limit || c.seen[c.sys.State(s)] {
		return
	}
	for _, p := range c.properties {
		c.checkState(p, s)
	}
	within := true
	if c.sys.Within != nil {
		c.call("function", "Within", s, func(s core.Ptr) { within = c.sys.Within(s) })
	}
	state := c.sys.State(s)
	if c.seen[state] = true; within {
		c.queue = append(c.queue, state)
	}
}

func (c *checker) checkState(p *core.Property, s core.Ptr) {
	call := func(f func(core.Ptr)) { c.call("property", p.Name, s, f) }
	call(func(s core.Ptr) { _, _ = p.DecidedIn(s) })
	if p.Waived != nil {
		call(func(s core.Ptr) { p.Waived(s) })
	}
	for _, instance := range p.Instances() {
		predicates := []func(core.Ptr) bool{instance.Premise, instance.From, instance.To}
		for _, condition := range conditionsOf(&instance) {
			predicates = append(predicates, condition.At)
		}
		for _, holds := range predicates {
			if holds != nil {
				call(func(s core.Ptr) { holds(s) })
			}
		}
	}
}

func (c *checker) checkStep(from core.Ptr, step *core.Step) {
	for _, p := range c.properties {
		call := func(f func(before, after core.Ptr)) {
			c.sys.Copy(c.before, from)
			c.call("property", p.Name, step.State, func(after core.Ptr) { f(c.before, after) })
			c.compare("property", p.Name, from, c.before)
		}
		if p.Step != nil {
			call(func(before, after core.Ptr) { _, _ = p.DecidedBy(before, step.Action, after) })
		}
		if !p.Kind.Temporal() {
			continue
		}
		for _, instance := range p.Instances() {
			if instance.Taken != nil {
				call(func(before, after core.Ptr) { instance.Taken(before, step.Action, after) })
			}
		}
	}
}

// conditionsOf returns the fairness conditions of a liveness property.
func conditionsOf(p *core.Property) []core.Condition {
	if p.Fair == nil {
		return p.Given
	}
	return slices.Concat(p.Given, p.Fair.Conditions)
}

// call passes a copy of s to a function of the model, and compares the two afterward.
func (c *checker) call(kind, name string, s core.Ptr, f func(core.Ptr)) {
	c.sys.Copy(c.after, s)
	f(c.after)
	c.compare(kind, name, s, c.after)
}

// compare ends the expansion if the named function has modified its input.
func (c *checker) compare(kind, name string, original, input core.Ptr) {
	if c.sys.Equal(original, input) {
		return
	}
	field, was, is := difference("s", c.sys.Value(original), c.sys.Value(input))
	if field == "" { // Only the padding differs.
		return
	}
	remedy := "read the state only, or modify a copy"
	if kind == "action" {
		remedy = "modify only the state that Step returns"
	}
	c.found = &core.Error{Model: c.sys.Name,
		Detail: fmt.Sprintf("%s %s modifies its input state: %s changes from %v to %v; %s", kind, name, field, was, is, remedy)}
	c.stepper.Abandon()
}

// difference returns the first field in which two values differ, with its values. The name is empty if they are equal.
func difference(name string, a, b reflect.Value) (field string, was, is reflect.Value) {
	switch a.Kind() {
	case reflect.Struct:
		for i := 0; i < a.NumField() && field == ""; i++ {
			field, was, is = difference(name+"."+a.Type().Field(i).Name, a.Field(i), b.Field(i))
		}
	case reflect.Array:
		for i := 0; i < a.Len() && field == ""; i++ {
			field, was, is = difference(fmt.Sprintf("%s[%d]", name, i), a.Index(i), b.Index(i))
		}
	default:
		if !a.Equal(b) {
			return name, a, b
		}
	}
	return field, was, is
}
