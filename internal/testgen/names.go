package testgen

// This file names the actions of tests.

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/model"
)

// Outer returns the action that a trace has in place of a.
func (m *Model) Outer(a model.Action) model.Action {
	if m.source == nil {
		return a
	}
	return m.source.Calls[a].Outer
}

// ActionName returns the name of an action, without its arguments.
func (m *Model) ActionName(a model.Action) string {
	if m.source == nil {
		return m.Rules[a.Rule].Name
	}
	return m.source.Calls[a].Name
}

// Signature returns the same text for two actions only if a driver cannot tell them apart.
func (m *Model) Signature(a model.Action) string {
	var arguments []string
	for i, argument := range m.Arguments(a) {
		if m.source == nil { // Param.Show may give several values one name.
			argument.Value = fmt.Sprint(a.Args[i])
		}
		arguments = append(arguments, argument.Name+" = "+argument.Value)
	}
	return m.ActionName(a) + "(" + strings.Join(arguments, ", ") + ")"
}

// InnerNames returns the inner actions of a rule, or nil if all its steps have its own name.
func (m *Model) InnerNames(rule int) []string {
	if m.source == nil || m.Rules[rule].Absent || slices.Equal(m.source.Names[rule], []string{m.Rules[rule].Name}) {
		return nil
	}
	return m.source.Names[rule]
}

// ActionNames returns the distinct names of the actions.
func (m *Model) ActionNames() (names []string) {
	for i, rule := range m.Rules {
		own := m.InnerNames(i)
		if own == nil {
			own = []string{rule.Name}
		}
		for _, name := range own {
			if !rule.Absent && !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	return names
}

// Untaken returns a sentence that names the actions which are not in taken, or "" if there are none.
func (m *Model) Untaken(taken map[string]bool) string {
	names := slices.DeleteFunc(m.ActionNames(), func(name string) bool { return taken[name] })
	if len(names) == 0 {
		return ""
	}
	return fmt.Sprintf("No test takes %s of the model: %s.", english.Count(len(names), "action"), strings.Join(names, ", "))
}
