package testgen

// This file exports the test of a trace.

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/base/itfvalue"
	"mc/model"
	"mc/model/transition"
	"mc/traces"
)

// maxAlternatives limits the other states that an exported test lists for one step.
const maxAlternatives = 100

// traceExtras is what the test of a trace adds to a Behavior. Its maps have the number of a state as the key.
type traceExtras struct {
	refused      map[int][]Call             // the disabled steps after the state
	alternatives map[int][]transition.State // the other states that an implementation may have
	fix          []string                   // the variables that show the fix
}

// SelectTrace makes a trace the only test, and returns the model of that test.
func (o *ExportOptions) SelectTrace(sys *transition.System, f *traces.File) (*Model, error) {
	_, values := sys.BuiltWith()
	r, err := NewReplay(sys, values, f)
	if err != nil {
		return nil, err
	}
	if o.replay = r; r.ShowsBug() {
		o.fix, err = r.Fix()
	}
	return r.Model, err
}

// prepareReplay keeps the steps that the model disables, because a fix is often a guard.
func (e *Export) prepareReplay() error {
	r := e.options.replay
	path := &Behavior{Path: transition.Path{Start: r.Start}}
	path.refused, path.fix = map[int][]Call{}, e.options.fix
	for i, step := range r.Steps {
		if n := len(path.Steps); step.Disabled {
			path.refused[n] = append(path.refused[n], r.Refused(i))
		} else {
			path.Steps = append(path.Steps, step.Transition)
		}
	}
	e.Coverage = " of the trace"
	if disabled := len(r.Steps) - len(path.Steps); disabled > 0 {
		e.Coverage += fmt.Sprintf(", and %d more that the code must refuse", disabled)
	}
	var err error
	if !e.options.Quint { // Its readers accept only strings in #meta.
		path.alternatives, err = r.alternatives()
	}
	if r.omitsAlternatives = errors.Is(err, ErrTooManyChoices); err != nil && !r.omitsAlternatives {
		return err
	}
	e.generate = func(accept func(*Behavior) bool) error {
		accept(path)
		return nil
	}
	return e.writer.Observe(path)
}

// alternatives returns the other states of the surviving runs that have the planned calls, by the number of the state.
func (r *Replay) alternatives() (map[int][]transition.State, error) {
	states, number := map[int][]transition.State{}, 0
	pairs := []Pair{r.First()}
	for i, step := range r.Steps {
		if !step.Disabled {
			number++
		}
		var next []Pair
		for _, from := range pairs {
			list, err := r.Choices(i, from)
			if err != nil {
				return states, err
			}
			for _, c := range list {
				isSameCall := c.Disabled == step.Disabled && (c.Disabled || r.Model.Signature(c.Action) == r.Model.Signature(step.Action))
				survives, err := r.Survives(i, c)
				if err != nil {
					return states, err
				}
				if !isSameCall || !survives || slices.Contains(next, c.Pair) {
					continue
				}
				next = append(next, c.Pair)
				if c.State != step.After && !slices.Contains(states[number], c.State) {
					states[number] = append(states[number], c.State)
				}
				if len(states[number]) > maxAlternatives {
					return states, ErrTooManyChoices
				}
			}
		}
		pairs = next
	}
	return states, nil
}

// replayNotes returns the notes of the exported test of a trace.
func (e *Export) replayNotes() []string {
	r := e.options.replay
	notes := r.Notes()
	if fix := e.options.fix; fix != nil {
		notes = append(notes, fmt.Sprintf("The fix shows only in %s. A driver that compares only other variables passes code with the bug.", english.List(fix, "and")))
	}
	if r.omitsAlternatives {
		notes = append(notes, "The test lists only some of the other outcomes that the model allows, so it may reject correct code.")
	}
	return notes
}

// observeExtras observes the values that only the test of a trace has.
func (w *Writer) observeExtras(path *Behavior) error {
	if path.refused == nil {
		return nil
	}
	for i := range len(path.Steps) + 1 {
		for _, call := range path.refused[i] {
			for _, f := range call.Arguments {
				w.encoder.Observe(itfvalue.Argument, f.Name, f.Value)
			}
		}
		for _, s := range path.alternatives[i] {
			if err := w.observeState(s); err != nil {
				return err
			}
		}
	}
	return nil
}

// fixMember returns the member of a test's #meta that names the variables of the fix, or "".
func fixMember(variables []string) string {
	if variables == nil {
		return ""
	}
	return string(itfvalue.AppendString([]byte(`,"mc.fix":`), strings.Join(variables, ",")))
}

// alternativesMember returns the member of the #meta of s that lists the other states, or "".
// Each has only the variables in which it differs from s.
func (w *Writer) alternativesMember(s transition.State, others []transition.State) (string, error) {
	if others == nil {
		return "", nil
	}
	planned, err := w.model.Variables(s)
	if err != nil {
		return "", err
	}
	var objects []string
	for _, other := range others {
		variables, err := w.model.Variables(other)
		if err != nil {
			return "", err
		}
		var members []string
		for _, v := range variables {
			if !slices.ContainsFunc(planned, func(p model.Field) bool { return p.Name == v.Name && p.Value == v.Value }) {
				name := append(itfvalue.AppendString(nil, v.Name), ':')
				members = append(members, string(w.encoder.Append(name, itfvalue.Variable, v.Name, v.Value)))
			}
		}
		objects = append(objects, "{"+strings.Join(members, ",")+"}")
	}
	return `,"mc.alternatives":[` + strings.Join(objects, ",") + "]", nil
}
