package traces

// This file compares the steps and states of a model with those that a trace records.
//
// A step matches by the name of its action and the values of its arguments. A trace of a Go model
// records whole states. A TLA+ trace records variables, and the specification may have gained
// others since, so several states can match.

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/base/term"
	"mc/internal/base/tlatext"
	"mc/model"
	"mc/model/transition"
	"mc/model/view"
)

// hasLabel reports whether a is the action that e records. Arguments are compared
// as text, so that a trace outlives a renumbering.
func (m *executor) hasLabel(a model.Action, e *Event) bool {
	sameRule := m.Rules[a.Rule].Name == e.Rule
	if m.Source == nil {
		return sameRule && m.Text(a) == e.Action || m.Migration != nil && m.Migration.FormerAction(m.Text(a)) == e.Action
	}
	if m.HadLabel(a, e.Action) {
		return true
	}
	equal := func(arg model.Field, value string) bool { return tlatext.Equal(arg.Value, value) }
	return sameRule && (slices.EqualFunc(m.Source.Label(a).Args, e.Args, equal) || transition.SameAction(m.Text(a), e.Action))
}

// eachOutcome visits the steps from s that have the label of e, until visit returns false.
func (m *executor) eachOutcome(s transition.State, e *Event, visit func(transition.Transition) bool) error {
	return m.eachSuccessor(s, func(t transition.Transition) bool { return !m.hasLabel(t.Action, e) || visit(t) })
}

// recordedState is a state of a trace, prepared for comparison with the states of a model.
type recordedState struct {
	m         *executor
	f         *File
	frame     *Frame            // only for a Go model
	variables map[string]string // only for a TLA+ specification
}

func recordedAt(m *executor, f *File, i int) (r recordedState, err error) {
	if r.m, r.f = m, f; f.Source == nil {
		r.frame = f.Frame(i)
	} else {
		r.variables, err = f.Variables(i)
	}
	return r, err
}

// unique reports whether a replay needs only the first state that matches.
func (r recordedState) unique() bool {
	return r.frame != nil || len(r.variables) == len(r.m.Source.Names) && r.m.Effects == nil
}

// variablesOf returns the variables of s in the form in which the trace records them.
func (r recordedState) variablesOf(s transition.State) []model.Field {
	for _, value := range r.variables {
		if len(value) > transition.MaxShown {
			return r.m.Source.Unabbreviated(s.Ptr())
		}
	}
	return r.m.Source.Variables(s.Ptr())
}

func (r recordedState) matches(s transition.State) bool {
	if r.frame != nil {
		same, err := matches(r.m, r.frame, s.Ptr())
		r.m.fail(err)
		return same
	}
	return !slices.ContainsFunc(r.variablesOf(s), func(v model.Field) bool {
		value, known := r.variables[v.Name]
		return known && !tlatext.Equal(value, v.Value)
	})
}

// checkDeclared fails if the trace has a variable that the specification lacks.
func (r recordedState) checkDeclared() error {
	for _, name := range slices.Sorted(maps.Keys(r.variables)) {
		if !slices.Contains(r.m.Source.Names, name) {
			return &Divergence{Kind: StartDiffers, detail: fmt.Sprintf("the specification does not declare the trace's variable %q", name)}
		}
	}
	return nil
}

// distance counts the displayed values that differ in s, which may be a state of another model.
func (r recordedState) distance(s transition.State) int {
	switch {
	case r.m.overBudget():
		return 0
	case r.frame != nil:
		return len(DiffShared(r.frame.View, r.f.describe(r.m.Describe(s.Ptr()))))
	}
	return len(r.differences(s))
}

// differences lists the displayed values that differ in s, or else the differences of the exact states.
func (r recordedState) differences(s transition.State) (changes []Change) {
	if r.frame == nil {
		for _, v := range r.variablesOf(s) {
			if value, known := r.variables[v.Name]; known {
				changes = append(changes, diffValues(stateLane, v.Name, value, v.Value)...)
			}
		}
		return changes
	}
	view := r.frame.View
	if current, ok := recordedView(r.m, r.frame, s.Ptr()); ok {
		view = r.f.describe(current)
	}
	if changes = Diff(view, r.f.describe(r.m.Describe(s.Ptr()))); len(changes) > 0 {
		return changes
	}
	if text, err := stateJSON(r.m.System, s.Ptr()); err == nil {
		return diffStates(r.frame.State, text)
	}
	return nil
}

// describe adds the differences between the recorded state and s to d.
func (r recordedState) describe(d *Divergence, s transition.State) {
	const maxListed, maxWidth = 4, 200
	show := func(value string) string { return view.OrNothing(term.Clip(value, maxWidth)) }
	d.changes = r.differences(s)
	var listed []string
	for _, c := range d.changes[:min(len(d.changes), maxListed)] {
		name := c.Field
		if r.frame != nil {
			name = c.Lane + " " + name
		}
		listed = append(listed, fmt.Sprintf("%s is %s in the %s but %s in the trace", name, show(c.After), r.m.noun(), show(c.Before)))
	}
	d.detail += ", in which " + strings.Join(listed, "; ")
}

// noun is the word for the model in messages.
func (m *executor) noun() string {
	if m.Source != nil {
		return "specification"
	}
	return "model"
}

// partOf returns the name by which m knows a property that path violates. A TLA+
// PROPERTY has several parts, of which the last is the one about cycles.
func partOf(m *executor, name string, path *transition.Path, hasCycle bool) string {
	switch parts := m.Parts(name); {
	case m.Source == nil || len(parts) == 0:
		return name
	case hasCycle:
		return parts[len(parts)-1].Name
	}
	return m.PartAt(name, *path).Name
}
