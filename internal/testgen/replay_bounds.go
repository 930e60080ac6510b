package testgen

// This file keeps a bound of the model from looking like a guard. A test must not demand that code refuses a step
// only because the model has run out of records or faults.

import (
	"fmt"
	"maps"
	"slices"
	"strconv"

	"mc/internal/base/english"
	"mc/internal/base/tlatext"
	"mc/model"
	"mc/model/transition"
	"mc/traces"
)

// withTraceBounds returns a model whose bounds are at least the trace's. A TLA+ specification takes them from
// the trace. A Go model cannot be built again, so a smaller bound is an error.
func (r *Replay) withTraceBounds(sys *transition.System, values map[string]string) (*transition.System, error) {
	if sys.Source == nil {
		return sys, r.checkGoBounds(sys, values)
	}
	sizes := sys.Source.Sizes()
	for _, name := range slices.Sorted(maps.Keys(sizes)) {
		if recorded := r.Trace.Source.Sizes[name]; sizes[name] < recorded {
			return nil, fmt.Errorf("the size of %s is %d in the model and %d in the trace, so it may disable steps that code must take; restore it",
				name, sizes[name], recorded)
		}
	}
	var changes []string
	set, constants := map[string]string{}, sys.Source.Constants()
	for _, name := range slices.Sorted(maps.Keys(constants)) {
		if own, recorded := constants[name], r.Trace.Constants[name]; isLess(own, recorded) || isResized(own, recorded) {
			set[name] = recorded
			changes = append(changes, fmt.Sprintf("%s = %s (not %s)", name, recorded, own))
		}
	}
	if len(set) == 0 {
		return sys, nil
	}
	r.Changed = "The test uses the trace's " + english.List(changes, "and") + "."
	sys, err := sys.Source.Reload(transition.Reload{Set: set})
	if err != nil {
		return nil, fmt.Errorf("the model does not load with the trace's bounds: %w", err)
	}
	return sys, nil
}

func (r *Replay) checkGoBounds(sys *transition.System, values map[string]string) error {
	constants, _ := sys.BuiltWith()
	declaresBounds := slices.ContainsFunc(constants, func(c model.Constant) bool { return c.Role == model.OfBounds })
	for _, name := range slices.Sorted(maps.Keys(values)) {
		isBound := !declaresBounds || slices.ContainsFunc(constants, func(c model.Constant) bool { return c.Name == name && c.Role == model.OfBounds })
		if recorded := r.Trace.Constants[name]; isBound && isLess(values[name], recorded) {
			return fmt.Errorf("the model has %s=%s, which may disable steps that code must take; set %[1]s=%[3]s, as in the trace", name, values[name], recorded)
		}
	}
	return nil
}

// checkParticipants fails if a larger size gives a Go model more participants than the trace. They would take
// no steps, so the run could differ from the trace without any fix.
func (r *Replay) checkParticipants(values map[string]string) error {
	m := r.Model
	if m.Source != nil || len(m.Describe(r.Start.Ptr()).Lanes) <= len(r.Trace.Start.View.Lanes) {
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		if recorded := r.Trace.Constants[name]; m.Profile().IsSize(name) && isLess(recorded, values[name]) {
			return fmt.Errorf("the model has more participants than the trace, and %s=%s; set %[1]s=%[3]s, as in the trace", name, values[name], recorded)
		}
	}
	return nil
}

// isLess reports whether a and b are integers, and a is less.
func isLess(a, b string) bool {
	x, errA := strconv.Atoi(a)
	y, errB := strconv.Atoi(b)
	return errA == nil && errB == nil && x < y
}

// isResized reports whether a and b are sets of participants, and one has all members of the other and more.
func isResized(a, b string) bool {
	small, large := participants(a), participants(b)
	if len(small) > len(large) {
		small, large = large, small
	}
	isMissing := func(member string) bool { return !slices.Contains(large, member) }
	return 0 < len(small) && len(small) < len(large) && !slices.ContainsFunc(small, isMissing)
}

// participants returns the members of a set of model values or integers, and nil for any other value.
func participants(text string) []string {
	v := tlatext.Parse(text, 0)
	isOther := func(member string) bool { return !tlatext.IsInteger(member) && !tlatext.IsModelValue(member) }
	if v.Kind != tlatext.Set || slices.ContainsFunc(v.Items, isOther) {
		return nil
	}
	return v.Items
}

// checkDisabledSteps fails if the test would demand a refusal that is no effect of the fix.
func (r *Replay) checkDisabledSteps(sys *transition.System) error {
	for i, step := range r.Steps {
		if step.Bounded {
			return fmt.Errorf("a bound of the model disables step %d, %s; raise the bounds", step.Number, r.Event(i).Action)
		}
		if step.Disabled && sys.Source == nil {
			if _, err := r.Model.actionOf(r.Event(i)); err != nil {
				return fmt.Errorf("the test cannot send step %d, %s, because %w; add that value, and disable the step with a guard",
					step.Number, r.Event(i).Action, err)
			}
		}
		if step.Disabled && r.hasGoal() {
			return fmt.Errorf("the model disables step %d, %s%s, so the test would miss the trace's goal; use the trace's model",
				step.Number, r.Event(i).Action, r.Why(i))
		}
	}
	// After the fix has changed the run, the trace's own bounds may no longer suffice.
	changed := slices.IndexFunc(r.Steps, func(s transition.RerunStep) bool { return s.Disabled || s.Differences != r.Differences })
	if sys.Source == nil || changed < 0 || !slices.ContainsFunc(r.Steps[changed+1:], func(s transition.RerunStep) bool { return s.Disabled }) {
		return nil
	}
	constants := sys.Source.Constants()
	for _, name := range slices.Sorted(maps.Keys(constants)) {
		if i := r.firstEnabledByRaising(sys, name, constants[name]); i > changed {
			return fmt.Errorf("step %d, %s, is disabled only because %s = %s; raise that constant", r.Steps[i].Number, r.Event(i).Action, name, constants[name])
		}
	}
	return nil
}

// firstEnabledByRaising returns the index of a disabled step if enabling it is the first effect of a higher constant, and otherwise -1.
func (r *Replay) firstEnabledByRaising(sys *transition.System, name, value string) int {
	n, err := strconv.Atoi(value)
	if err != nil {
		return -1
	}
	raised, err := sys.Source.Reload(transition.Reload{Set: map[string]string{name: strconv.Itoa(n + 1)}})
	if err != nil { // An assumption forbids the value, so the constant is no bound.
		return -1
	}
	run, err := traces.RerunSystem(raised, r.Trace)
	if err != nil {
		return -1
	}
	for i, step := range run.Steps {
		if r.Steps[i].Disabled && !step.Disabled {
			return i
		}
		if step.Differences-run.Differences != r.Steps[i].Differences-r.Differences {
			break
		}
	}
	return -1
}
