package traces

// This file compares a TLA+ trace with the same actions on a changed specification.

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/base/budget"
	"mc/model"
	"mc/model/transition"
	"mc/model/view"
)

// pairVariables sets c.Pairs and c.Parting from the second run of a TLA+ specification.
// Both runs show diagrams if both have them, and otherwise their variables.
func (c *Comparison) pairVariables(b *executor, run []*attempt) error {
	states := &transition.Path{Start: run[0].step.After}
	for _, a := range run[1:] {
		states.Steps = append(states.Steps, a.step) // A skipped step repeats its state.
	}
	shown, err := c.chooseViews(c.File, b, states)
	if err != nil {
		return err
	}
	for i, a := range run {
		p := a.pair(i)
		p.Frame, p.Changes = Frame{View: shown[i]}, DiffShared(c.File.Frame(i).View, shown[i])
		b.SetNonce(c.File.nonce(max(i-1, 0)))
		switch {
		case a.skipped:
			p.Reason, _ = whyDisabled(b, a.step.After.Ptr(), &c.File.Steps[i-1])
		case i > 0:
			p.Other = &Event{Rule: b.Rules[a.step.Action.Rule].Name, Frame: p.Frame, Changes: Diff(shown[i-1], shown[i])}
			p.Other.setLabel(b.Source.Label(a.step.Action))
		}
		if c.add(p, b, a); c.Pairs[i].OtherArguments && !c.Broken[1] && c.Caveat == "" {
			if _, exists := whyDisabled(b, a.parent.step.After.Ptr(), &c.File.Steps[i-1]); !exists {
				c.Caveat = fmt.Sprintf("the change removes %s instead of disabling it, as a smaller bound would", c.File.Title(i))
			}
		}
	}
	c.Parting = firstDifference(c.Pairs)
	return nil
}

// chooseViews sets c.File, and returns the corresponding views of the second run.
func (c *Comparison) chooseViews(f *File, b *executor, states *transition.Path) (other []model.View, _ error) {
	own, problem := f.Diagram()
	if own != f {
		second := draw(b, states)
		if c.File, problem = own, second.err; second.views != nil {
			return second.views, nil
		}
	}
	var recorded []model.View
	for i := range f.States() {
		values, err := f.Variables(i)
		if err != nil {
			return nil, err
		}
		lane := model.Lane{Name: stateLane}
		for _, name := range slices.Sorted(maps.Keys(values)) {
			lane.Fields = append(lane.Fields, model.Field{Name: name, Value: values[name], Kind: model.TLAValue})
		}
		recorded, other = append(recorded, model.View{Lanes: []model.Lane{lane}}), append(other, b.Describe(stateAt(states, i).Ptr()))
	}
	c.File = f.withViews(recorded)
	c.File.drawing.err = problem
	return other, nil
}

// firstDifference returns the first step that is skipped, or that makes a variable or field
// differ which was equal at the start. Otherwise it returns 0 if the starts differ, or else -1.
func firstDifference(pairs []Pair) int {
	variable := func(c Change) string {
		if end := strings.IndexAny(c.Field, "[."); end >= 0 {
			return c.Field[:end]
		}
		return c.Field
	}
	fresh := func(c Change) bool {
		return !slices.ContainsFunc(pairs[0].Changes, func(d Change) bool { return c.Lane == d.Lane && variable(c) == variable(d) })
	}
	for _, p := range pairs[1:] {
		if p.Kind == NotTaken || slices.ContainsFunc(p.Changes, fresh) {
			return p.Step
		}
	}
	if pairs[0].Kind != Same {
		return 0
	}
	return -1
}

// whyDisabled returns a clause that says why the action of e has no step in s.
// It also reports whether the specification has that action with those arguments.
func whyDisabled(m *executor, s transition.Ptr, e *Event) (reason string, exists bool) {
	if m.Rule(e.Rule) < 0 {
		if m.ActionsNamed(e.Rule) != nil {
			return "none of its actions is enabled", true
		}
		return fmt.Sprintf("%s has no action %s", m.Name, e.Rule), false
	}
	if stopped := m.optionally(func() { reason, exists = m.Source.WhyDisabled(s, e.Rule, e.Args) }); stopped != nil {
		return "the false conjunct is omitted, because " + budget.Omission(stopped), false
	}
	return reason, exists
}

// listsVariables reports whether the views of f are the variables of a TLA+ specification.
func (f *File) listsVariables() bool { return f.Source != nil && !view.HasLogs(f.Start.View) }
