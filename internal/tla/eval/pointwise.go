package eval

import (
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

// Pointwise returns an equation of two functions as a predicate that compares their values, or nil
// if they do not list them. A refinement mapping reads many fields, but each of its values reads few.
func (sp *Specializer) Pointwise(equation *Term) *Term {
	l, s := sp.l, equation.scope
	keys, left := l.updatedValues(equation.args[0])
	if other, right := l.updatedValues(equation.args[1]); keys != value.None && keys == other && l.lowered <= splitBudget {
		var tests []*node
		compare := func(a, b *node) { tests = append(tests, l.operation(s, ir.Not, l.operation(s, ir.Eq, a, b))) }
		evaluate := func(replaced *node) { compare(replaced, replaced) }
		values := right(evaluate)
		for i, a := range left(evaluate) {
			compare(a, values[i])
		}
		// The original evaluates every value, even after a difference.
		return term(l.operation(s, ir.Not, l.junction(s, node{op: ir.Or, asAction: true, args: tests})))
	}
	return nil
}

// updatedValues is valuesOf for a function with EXCEPT clauses. It passes each replaced value to a callback.
func (l *lowerer) updatedValues(n *node) (value.Value, func(replaced func(*node)) []*node) {
	if n.infiniteSet || n.infiniteFunction {
		return value.None, nil
	}
	if n.op != ir.Except {
		keys, values := l.valuesOf(n)
		return keys, func(func(*node)) []*node { return values() }
	}
	keys, before := l.updatedValues(n.args[0])
	if keys == value.None || l.position(keys, n.args[2]) < 0 {
		return value.None, nil
	}
	return keys, func(replaced func(*node)) []*node {
		values, i := slices.Clone(before(replaced)), l.position(keys, n.args[2])
		if path := n.args[3:]; len(path) > 0 {
			values[i] = l.operation(n.scope, ir.Except, append([]*node{values[i], n.args[1]}, path...)...)
		} else {
			replaced(values[i])
			values[i] = n.args[1]
		}
		return values
	}
}
