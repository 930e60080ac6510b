package testgen

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/model"
	"mc/model/transition"
)

// Refusals finds the actions that an implementation must refuse in a state: those that the model
// takes elsewhere with the same arguments. An action that only a constraint excludes is not one of them.
type Refusals struct {
	model      *Model
	except     []string
	actions    []model.Action // one for each signature
	signatures map[string]int // indexes of actions
}

// NewRefusals returns Refusals that omit the actions with the given names.
func NewRefusals(m *Model, except []string) (*Refusals, error) {
	names := m.ActionNames()
	for _, name := range except {
		if !slices.Contains(names, name) {
			return nil, fmt.Errorf("cannot exclude %q from the refusals; the actions are %s", name, strings.Join(names, ", "))
		}
	}
	return &Refusals{model: m, except: except, signatures: map[string]int{}}, nil
}

// Add notes an action that the model takes. It does nothing if r is nil.
func (r *Refusals) Add(a model.Action) {
	if r == nil || slices.Contains(r.except, r.model.ActionName(a)) {
		return
	}
	signature := r.model.Signature(a)
	if _, known := r.signatures[signature]; !known {
		r.signatures[signature], r.actions = len(r.actions), append(r.actions, a)
	}
}

// In returns the added actions that all the given states disable.
func (r *Refusals) In(states ...transition.State) (disabled []model.Action, _ error) {
	enabled := make([]bool, len(r.actions))
	for _, s := range states {
		if err := r.model.Successors(s, func(step transition.Transition, _ bool) {
			if i, known := r.signatures[r.model.Signature(step.Action)]; known {
				enabled[i] = true
			}
		}); err != nil {
			return nil, err
		}
	}
	for i, a := range r.actions {
		if !enabled[i] {
			disabled = append(disabled, a)
		}
	}
	return disabled, nil
}

// Summary describes tests with the given number of refusals.
func (r *Refusals) Summary(count int) string {
	text := fmt.Sprintf("The tests also try %s.", english.Count(count, "disabled action"))
	if len(r.except) > 0 {
		text += fmt.Sprintf(" They do not test the guards of %s.", strings.Join(r.except, ", "))
	}
	return text
}
