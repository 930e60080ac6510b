package transition

// Until release a67898eb, every step of Old in Next == (Old /\ UNCHANGED v) \/ New was named Next.
// This file keeps that name working in stored traces and saved runs.

import (
	"cmp"
	"slices"
	"strings"

	"mc/model"
)

// FormerName returns the name that earlier releases gave to an action, or "" if its label has not changed.
func (sys *System) FormerName(action string) string {
	if sys.Source == nil {
		return ""
	}
	return sys.Source.FormerNames[action]
}

// HadLabel reports whether earlier releases may have given a label, such as "Next(1)", to a step. Any arguments match.
func (sys *System) HadLabel(a model.Action, label string) bool {
	name, _, _ := strings.Cut(label, "(")
	return name != "" && sys.FormerName(sys.Rules[a.Rule].Name) == name
}

// ActionsNamed returns the actions that have or had a name.
func (sys *System) ActionsNamed(name string) (actions []string) {
	for _, rule := range sys.Rules {
		if rule.Name == name || name != "" && sys.FormerName(rule.Name) == name {
			actions = append(actions, rule.Name)
		}
	}
	return actions
}

// currentNames replaces each former name by the names of its actions. It keeps unknown names.
func (sys *System) currentNames(names []string) (current []string) {
	for _, name := range names {
		if actions := sys.ActionsNamed(name); actions != nil {
			current = append(current, actions...)
		} else {
			current = append(current, name)
		}
	}
	return current
}

// WithFormerNames returns the model with the actions of earlier releases. The two models do not share states.
// It returns sys if no name has changed, or if sys disables only a part of a former action.
func (sys *System) WithFormerNames() (*System, error) {
	if sys.Source == nil || len(sys.Source.FormerNames) == 0 {
		return sys, nil
	}
	var enabled, disabled []string
	for _, rule := range sys.Rules {
		name := cmp.Or(sys.FormerName(rule.Name), rule.Name)
		if rule.Absent {
			disabled = append(disabled, name)
		} else {
			enabled = append(enabled, name)
		}
	}
	if slices.ContainsFunc(disabled, func(name string) bool { return slices.Contains(enabled, name) }) {
		return sys, nil
	}
	former, err := sys.Source.WithFormerNames()
	if err != nil || disabled == nil {
		return former, err
	}
	return former.Without(disabled...)
}
