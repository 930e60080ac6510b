package compiler

// This file applies the guards in the body of a loop to its whole set. For most
// elements, the body of \E m \in messages : ... ends at one of its first guards.

import (
	"slices"

	"mc/internal/tla/value"
)

// selectElements returns an action that is equivalent to a loop whose sets read the given bits.
func (p *Program) selectElements(l *loop, reads region) operation {
	condition := p.precondition(l.body, l.register, &reads)
	if condition == constant(true) {
		return l
	}
	// over visits the elements for which the body may do something, until visit returns true.
	over := func(visit func(*Machine) bool) *loop {
		return &loop{set: l.set, others: l.others, register: l.register, body: &function{func(m *Machine) bool {
			holds := true
			return (!m.speculate(func() { holds = condition.run(m) }) || holds) && visit(m)
		}}}
	}
	var guard operation = over(func(*Machine) bool { return true })
	if !p.layout.hasHandle(reads) { // Otherwise each loop would have a large table, where a filter needs only one.
		collect := over(func(m *Machine) bool {
			m.selected = append(m.selected, value.Value(m.registers[l.register]))
			return false
		})
		selected := source{list: p.newLookup(reads, 1, func(m *Machine, result []uint64) {
			start := len(m.selected)
			collect.run(m)
			m.lists, result[0] = append(m.lists, m.selected[start:]...), uint64(len(m.lists))<<32|uint64(len(m.selected)-start)
			m.selected = m.selected[:start]
			m.require(len(m.lists) <= 2*maxListWords)
		})}
		l = &loop{set: selected, register: l.register, body: l.body, writes: l.writes}
		guard = &function{func(m *Machine) bool { return len(selected.elements(m)) > 0 }}
	}
	if p.guards[guard] = reads; !p.isCheapGuard(guard) {
		return l
	}
	return sequence(guard, l)
}

// precondition returns a predicate that is false only where an action ends at a guard.
// It adds what the predicate reads, apart from the given register, to a region that stays narrow.
func (p *Program) precondition(action operation, register uint8, reads *region) operation {
	if own, isGuard := p.guards[action]; isGuard {
		both := slices.DeleteFunc(reads.union(own), func(part bitMask) bool { return part.register == register })
		if p.layout.weight(both) > max(maxGroupWeight, p.layout.weight(*reads)) || p.layout.hasHandle(both) && !slices.Equal(both, *reads) {
			return constant(true)
		}
		*reads = both
		return action
	}
	var conditions []operation
	switch op := action.(type) {
	case *all:
		for _, operand := range op.operands {
			if conditions = append(conditions, p.precondition(operand, register, reads)); conditions[len(conditions)-1] != operand {
				break
			}
		}
		return sequence(conditions...)
	case *choice:
		after := *reads
		for _, alternative := range op.alternatives {
			if conditions = append(conditions, p.precondition(alternative, register, &after)); conditions[len(conditions)-1] == constant(true) {
				return constant(true)
			}
		}
		*reads = after
		return &anyOp{operands: conditions}
	}
	return constant(true)
}
