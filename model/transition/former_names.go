package transition

// Earlier releases named every step of Old in Next == (Old /\ Update) \/ New after Next, and the earliest
// ones did so even if Update is an UNCHANGED. This file keeps such names working in stored traces and saved runs.

import (
	"cmp"
	"slices"
	"strings"

	"mc/model"
)

// FormerNames returns the names that earlier releases of mc gave to the steps of a TLA+ action.
// Stored traces and saved runs may still use those names. The result is nil if the action's name
// has not changed.
func (sys *System) FormerNames(action string) (names []string) {
	for _, naming := range sys.formerNamings() {
		names = append(names, naming[action]...)
	}
	if names = slices.DeleteFunc(names, func(name string) bool { return name == "" }); len(names) == 0 {
		return nil
	}
	return names
}

func (sys *System) formerNamings() []map[string][]string {
	if sys.Source == nil || sys.Source.FormerNames == nil {
		return nil
	}
	return sys.Source.FormerNames()
}

// HadLabel reports whether an earlier release of mc may have given the label, such as "Next(1)", to
// a step of action a. It compares only the name, and ignores the arguments.
func (sys *System) HadLabel(a model.Action, label string) bool {
	name, _, _ := strings.Cut(label, "(")
	return slices.Contains(sys.FormerNames(sys.Rules[a.Rule].Name), name)
}

// ActionsNamed returns the current names of the actions that have the given name, or had it in an
// earlier release of mc.
func (sys *System) ActionsNamed(name string) (actions []string) {
	for _, rule := range sys.Rules {
		if rule.Name == name || slices.Contains(sys.FormerNames(rule.Name), name) {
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

// HadActions reports whether an earlier release of mc would have listed exactly these sorted names
// as the model's actions, without the disabled ones. It returns false if sys disables only a part
// of a former action.
func (sys *System) HadActions(names []string) bool {
	return slices.ContainsFunc(sys.formerNamings(), func(naming map[string][]string) bool {
		var enabled []string
		for _, rule := range sys.Rules {
			for _, former := range naming[rule.Name] {
				if former = cmp.Or(former, rule.Name); !rule.Absent {
					enabled = append(enabled, former)
				} else if slices.Contains(names, former) {
					return false
				}
			}
		}
		slices.Sort(enabled)
		return slices.Equal(slices.Compact(enabled), names)
	})
}
