package diagnose

// This file adds the changes on which a fix relies.

import (
	"cmp"
	"slices"

	"mc/internal/base/collect"
	"mc/internal/check/registry"
	"mc/traces"
)

// WithPrerequisites returns some changes of the constants in set, together with the changes on which they rely.
// The result is sorted by name.
func WithPrerequisites(e *registry.Entry, set map[string]string, changes []Value) []Value {
	m, err := catalogOfConstants(Counterexample{Entry: e, Trace: &traces.File{Constants: set}})
	if err != nil { // The caller's search reports the error.
		return changes
	}
	return m.withPrerequisites(changes)
}

func (m *catalog) withPrerequisites(changes []Value) []Value {
	all := slices.Clone(changes)
	for i := 0; i < len(all); i++ {
		for _, v := range m.reliesOn(all[i]) {
			c, current := m.constant(v.Name), m.values[v.Name]
			isChosen := len(c.Choices) > 2 && current != c.Default // The user has selected another strategy.
			isChanged := slices.ContainsFunc(all, func(other Value) bool { return other.Name == v.Name })
			if m.valueAfter(all[i], v.Name) != v.Text && !isChosen && !isChanged {
				all = append(all, v)
			}
		}
	}
	return sorted(all)
}

// valueAfter returns the value of a constant after a change. A constant that does not apply
// to the trace gets its default if the change makes it applicable.
func (m *catalog) valueAfter(change Value, name string) string {
	if !m.constant(name).NotThere {
		return m.values[name]
	}
	set := collect.Merged(m.Trace.Constants, map[string]string{change.Name: change.Text})
	values, _ := registry.Values(m.Entry, set) // The model may refuse the change alone.
	return cmp.Or(values[name], m.values[name])
}

// reliesOn returns the values without which v is unsafe, although the model accepts it.
func (m *catalog) reliesOn(v Value) (values []Value) {
	for _, p := range m.modes.Prerequisites {
		if p.Name != m.constant(v.Name).Name || p.Value != v.Text {
			continue
		}
		for _, c := range m.constants {
			if text, isNeeded := p.Needs[c.Name]; isNeeded {
				values = append(values, Value{c.Name, text})
			}
		}
	}
	return values
}

// prerequisitesAmong returns the changes on which another one relies, or without which the model refuses the others.
func (m *catalog) prerequisitesAmong(changes []Value) (prerequisites []Value) {
	for _, v := range changes {
		others := without(changes, []Value{v})
		isDeclared := slices.ContainsFunc(others, func(other Value) bool { return slices.Contains(m.reliesOn(other), v) })
		if isDeclared || len(others) > 0 && !m.accepts(others) {
			prerequisites = append(prerequisites, v)
		}
	}
	if len(prerequisites) == len(changes) { // They need each other.
		return nil
	}
	return prerequisites
}

func (m *catalog) accepts(changes []Value) bool {
	_, set, err := Rules{Set: changes}.target(m.Models, m.Entry, m.Trace)
	if err == nil {
		_, err = m.Entry.Constants(set)
	}
	return err == nil
}

func sorted(changes []Value) []Value {
	return slices.SortedFunc(slices.Values(changes), func(a, b Value) int { return cmp.Compare(a.Name, b.Name) })
}

func without(changes, omitted []Value) []Value {
	return slices.DeleteFunc(slices.Clone(changes), func(v Value) bool { return slices.Contains(omitted, v) })
}
