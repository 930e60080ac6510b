package compiler

// This file specializes a term for each value of a subterm, while the machines run.

import (
	"math"
	"slices"

	"mc/internal/tla/eval"
	"mc/internal/tla/value"
)

// maxCases limits the values for which one selection has specialized operations.
const maxCases = 64

// cases holds the specialized operations of a selection. Program.mu guards them.
type cases struct {
	*Program
	known   map[value.Value]operation
	compile func(value.Value) operation
	general operation
}

// selecting specializes a term for the value of a subterm that selects among fields.
// It returns general if the term has no such subterm.
func (p *Program) selecting(t *eval.Term, sc *scope, compile func(*eval.Term, *scope) operation, general operation) operation {
	selectors := p.terms.Selectors(t)
	i := slices.IndexFunc(selectors, func(s *eval.Term) bool { return s.HasCode() && p.layout.weight(p.reads(s, sc)) <= 1.5*narrow })
	if i < 0 {
		return general
	}
	selector := selectors[i]
	c := &cases{p, map[value.Value]operation{}, func(key value.Value) operation {
		return compile(p.terms.Replace(t, selector, p.terms.ConstantFor(selector, key)), sc)
	}, general}
	e := p.evaluation(selector, sc)
	return &selection{p.newLookup(p.reads(selector, sc), 1, func(m *Machine, result []uint64) {
		op, key := general, value.None
		if m.speculate(func() { m.evaluate(e, func(v value.Value) bool { key = m.heap.Intern(v); return true }) }) {
			op = c.operationFor(m, key)
		}
		result[0], m.specialized = uint64(len(m.specialized)), append(m.specialized, op)
	}), general}
}

// operationFor returns the operation that m runs for a value of the selector.
func (c *cases) operationFor(m *Machine, key value.Value) operation {
	op := c.general
	c.extend(func() {
		switch {
		case c.known[key] != nil:
			op = c.known[key]
		case len(c.known) == maxCases:
		case c.allowed >= 0 && c.cost()-c.firstCost >= c.allowed:
			op = &postponed{c, key, c.allowed, c.general}
		default:
			op = c.compile(key)
			c.known[key] = op
		}
	})
	m.addTables()
	return op
}

// A postponed case runs the general operation until Program.Allow raises the limit. It belongs to one Machine.
type postponed struct {
	cases   *cases
	key     value.Value
	refused int64 // the limit at the last attempt
	op      operation
}

func (p *postponed) run(m *Machine) bool {
	if allowed := p.cases.allowed; allowed > p.refused {
		p.op, p.refused = p.cases.operationFor(m, p.key), math.MaxInt64
		if again, isPostponed := p.op.(*postponed); isPostponed {
			*p = *again
		}
	}
	return p.op.run(m)
}
