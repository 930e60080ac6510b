package compiler

// This file gives ENABLED a narrow key. It also compiles an ENABLED that is part of a value,
// which the code of package eval cannot evaluate.

import (
	"slices"

	"mc/internal/tla/eval"
	"mc/internal/tla/value"
)

const uncompiledEnabled = "that is in a recursion, uses an identifier that the value binds, is one of many, or has many choices in an instance"

// cachedEnabled returns an equivalent of e, whose term reads the given bits. That term usually names
// every variable, so the key has only the bits that the action touches after its leading guards.
func (p *Program) cachedEnabled(e *enabled, reads region) operation {
	ops := []operation{e.action}
	if a, ok := e.action.(*all); ok {
		ops = a.operands
	}
	guards := 0
	isStateGuard := func(op operation) bool { return p.isCheapGuard(op) && !p.guards[op].hasNextState() }
	for guards < len(ops) && isStateGuard(ops[guards]) {
		guards++
	}
	rest := &enabled{sequence(ops[guards:]...)}
	f := footprint{Program: p, seen: map[operation]bool{}}
	if f.add(rest.action) {
		identifiers := slices.DeleteFunc(slices.Clone(reads), func(part bitMask) bool { return part.register < boundBase })
		reads = f.bits.union(identifiers)
	}
	return sequence(append(slices.Clone(ops[:guards]), p.cached(rest, reads))...)
}

// A footprint collects the bits of a state that an action reads or writes. The next state
// starts as a copy of the current one, so the result of the action depends on no other bit.
type footprint struct {
	*Program
	bits region // of the current state
	seen map[operation]bool
}

// add adds the bits of some operations, and reports whether it knows all of them.
func (f *footprint) add(ops ...operation) bool {
	for _, op := range ops {
		if f.seen[op] {
			continue
		}
		if f.seen[op] = true; !f.addOne(op) {
			return false
		}
	}
	return true
}

func (f *footprint) addOne(op operation) bool {
	if _, isUnchanged := withoutNot(op).(*unchanged); isUnchanged { // Only a bit that the action writes can differ.
		return true
	}
	if reads, isGuard := f.guards[op]; isGuard {
		f.addBits(reads)
		return true
	}
	switch op := op.(type) {
	case constant, *fallback:
		return true
	case *not:
		return f.add(op.operand)
	case *all:
		return f.add(op.operands...)
	case *anyOp:
		return f.add(op.operands...)
	case *choice:
		return f.add(op.alternatives...)
	case *branch:
		return f.add(op.condition, op.then, op.otherwise)
	case *filter:
		return f.add(transform(op.alternatives, func(a filtered) operation { return a.whole })...)
	case *selection:
		f.addBits(op.reads)
		return f.add(op.general)
	case *loop:
		f.addBits(op.set.list.reads)
		return op.set.field == nil && len(op.others) == 0 && f.add(op.body)
	case *write:
		f.addBits(op.reads)
		f.addBits(op.target)
		return true
	case *patch:
		f.addBits(transform(op.changes, func(c change) bitMask { return bitMask{c.register, c.mask} }))
		return true
	}
	return false
}

func withoutNot(op operation) operation {
	if n, ok := op.(*not); ok {
		return n.operand
	}
	return op
}

func (f *footprint) addBits(r region) {
	for _, part := range r {
		if part.register < boundBase {
			f.bits = f.bits.with(part.register%MaxWords, part.mask)
		}
	}
}

// splitOnEnabled compiles t once for each result of an ENABLED in it. It returns nil if it cannot.
func (p *Program) splitOnEnabled(t *eval.Term, sc *scope, compile func(*eval.Term) operation) operation {
	const maxEnabled = 6 // Each one doubles the code.
	list := t.EnabledSubterms()
	if len(list) == 0 || len(list) > maxEnabled || t.HasEffects() {
		return nil
	}
	condition := p.predicate(list[0], sc)
	given := func(holds bool) operation {
		return compile(p.terms.Replace(t, list[0], p.terms.ConstantFor(list[0], value.Bool(holds))))
	}
	// Package eval might not reach the ENABLED, so its work is limited.
	return &branch{&function{func(m *Machine) (holds bool) {
		m.require(m.speculate(func() { holds = condition.run(m) }))
		return holds
	}}, given(true), given(false)}
}
