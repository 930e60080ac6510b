package tlc

// This file names steps as TLC does. A trace names the innermost action of each step instead.

import (
	"fmt"
	"strings"

	"mc/model/transition"
	"mc/traces"
)

// action returns the definition of a rule.
func (r *run) action(rule string) transition.Definition {
	for _, d := range r.outline.Actions {
		if d.Name == rule {
			return d
		}
	}
	return transition.Definition{Name: rule}
}

// subactions returns the steps of a trace, followed by the step that closes its cycle, if any.
// A step that cannot be evaluated again before an interrupt keeps the name that the trace gives it.
func (r *run) subactions(f *traces.File) (steps []transition.Subaction) {
	var names []string
	for _, e := range f.Steps {
		names = append(names, e.Action)
	}
	cycle := f.Loop != nil && !f.Loop.Stays()
	if cycle {
		names = append(names, f.Loop.Action)
	}
	for _, name := range names {
		rule, _, _ := strings.Cut(name, "(")
		steps = append(steps, transition.Subaction{Name: name, Range: r.action(rule).Body})
	}
	states := r.states(f)
	if states == nil || len(steps) == 0 {
		return steps
	}
	if cycle {
		states = append(states, states[f.Loop.To])
	}
	sys := r.system.ForWorker()
	sys.StopWith(r.ctx)
	for i := range min(len(steps), len(states)-1) {
		if step, found := sys.Source.SubactionTo(states[i].Ptr(), states[i+1].Ptr()); found {
			steps[i] = step
		} else if r.ctx.Err() != nil {
			break
		}
	}
	return steps
}

// signature returns a text such as "Take(w1)".
func signature(step transition.Subaction) string {
	if len(step.Args) == 0 {
		return step.Name
	}
	var values []string
	for _, arg := range step.Args {
		values = append(values, arg.Value)
	}
	return step.Name + "(" + strings.Join(values, ",") + ")"
}

func label(step transition.Subaction) string {
	return fmt.Sprintf("<%s %s>", signature(step), location(step.Range))
}
