package testgen

// This file finds the variables in which a fix shows. A test that compares none of them passes code with the bug.

import (
	"fmt"
	"slices"

	"mc/internal/base/tlatext"
	"mc/model"
	"mc/model/transition"
	"mc/traces"
)

// Unfixed returns the variables of the model as they are without the fix, after the step with index i has led to p.
// It returns nil if the trace's states do not fit the model.
func (r *Replay) Unfixed(i int, p Pair) []model.Field {
	if r.Model.Source == nil {
		if r.Steps[i].Recorded == nil {
			return nil
		}
		variables, _ := r.Model.Variables(*r.Steps[i].Recorded) // An error means that the state does not fit.
		return variables
	}
	values, _ := r.Trace.Variables(r.Steps[i].Number) // The rerun has reported any error.
	if own := r.choices.own; own != nil {
		values = map[string]string{}
		variables, _ := own.Variables(p.own) // Without them, no variable shows the fix.
		for _, v := range variables {
			values[v.Name] = v.Value
		}
	}
	variables, _ := r.Model.Variables(p.State) // The caller has read them before.
	variables = slices.Clone(variables)
	for k, v := range variables {
		if value, shared := values[v.Name]; shared && !r.incidental[v.Name] {
			variables[k].Value = value
		}
	}
	return variables
}

// variablesOfFix returns the variables in which the planned run differs from the trace, in the order of their first difference.
func (r *Replay) variablesOfFix() (names []string) {
	for i, step := range r.Steps {
		if step.Inserted {
			continue
		}
		fixed, _ := r.Model.Variables(step.After) // The test reports an error when it reaches the step.
		for k, v := range r.Unfixed(i, r.planned(i)) {
			if k < len(fixed) && !tlatext.Equal(v.Value, fixed[k].Value) && !slices.Contains(names, v.Name) {
				names = append(names, v.Name)
			}
		}
	}
	return names
}

// Fix returns the variables that show the fix of a bug.
// The error says why the test would pass code with the bug.
func (r *Replay) Fix() (variables []string, _ error) {
	name, property := r.Model.Name, r.Trace.Property.Name
	if r.StillViolates() && r.Changed != "" {
		return nil, fmt.Errorf("%s also violates %s on these steps, so code with the bug would pass; use a model that has the fix. "+
			"A smaller constant is no fix, because it may be only a bound. %s", name, property, r.Changed)
	}
	if r.StillViolates() {
		return nil, fmt.Errorf("%s also violates %s on these steps, so code with the bug would pass; use a model that has the fix", name, property)
	}
	if traces.EndsInError(r.Trace) {
		last := r.Steps[len(r.Steps)-1].After
		if err := r.Model.Successors(last, func(transition.Transition, bool) {}); err != nil {
			return nil, fmt.Errorf("%s also ends in an error after these steps, so code with the bug would pass; use a model that has the fix: %w", name, err)
		}
	}
	for i, step := range r.Steps {
		if r.Unfixed(i, r.planned(i)) == nil {
			return nil, fmt.Errorf("the trace's state after step %d does not fit the state type of %s, so mc cannot tell whether the test shows the fix; "+
				"record the trace again with that type and without the fix", step.Number, name)
		}
	}
	if variables = r.variablesOfFix(); variables == nil {
		return nil, fmt.Errorf("the steps of the trace lead to the same states in %s, so code with the bug would pass; "+
			"a test cannot show a fix that changes only the property, the fairness or later steps", name)
	}
	return variables, nil
}
