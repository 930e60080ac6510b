package compiler

// This file compiles UNCHANGED in a predicate, such as the subscript of an action, without a table.

import (
	"slices"

	"mc/internal/tla/eval"
)

// unchanged tests that some parts of the state have the same bits in the next state.
// Like package eval, it stops at the first part that differs.
type unchanged struct{ parts []matches }

func (u *unchanged) run(m *Machine) bool {
	for i := range u.parts {
		for _, p := range u.parts[i].part {
			if (m.registers[nextBase+p.register]^m.registers[p.register])&p.mask != 0 {
				return u.parts[i].run(m)
			}
		}
	}
	return true
}

// addEquations reports whether t is a conjunction of equations x' = x, and adds those to u.
func (u *unchanged) addEquations(layout *Layout, t *eval.Term) bool {
	switch t.Kind() {
	case eval.And:
		return !slices.ContainsFunc(t.Args(), func(t *eval.Term) bool { return !u.addEquations(layout, t) })
	case eval.Equal:
		left, right := t.Arg(0), t.Arg(1)
		shape := left.Shape()
		isAlwaysStored := shape != nil && !shape.Optional
		comparesWithNextState := shape == right.Shape() && left.IsPrimed() != right.IsPrimed()
		if isAlwaysStored && comparesWithNextState {
			u.parts = append(u.parts, matches{part: layout.region(shape, currentBase)})
			return true
		}
	}
	return false
}
