package compiler

// This file lets all loops over a set or bag without a dictionary share one pass over it.
// A table whose key has the handle of such a value seldom has the answer, but the elements
// recur. A sieve therefore remembers, for each element, the loops that may accept it.

import (
	"slices"
	"unsafe"

	"mc/internal/tla/eval"
	"mc/internal/tla/value"
)

const (
	maxSieveLoops = 64
	sieveBits     = 12 // the logarithm of the number of elements that a sieve remembers
)

// A sieve serves the loops over a field of the current state, or over its domain.
type sieve struct {
	id         int // in Machine.sieves
	field      *field
	overDomain bool
	conditions []sieveCondition // the index is the bit of the loop
}

type sieveKey struct {
	field      *field
	overDomain bool
}

// A sieveCondition reads only the element in a register, and its value in the following one.
type sieveCondition struct {
	operation
	register uint8
}

// A sieved is an element with its value in the function, or with None, and the loops that may accept it.
type sieved struct {
	element, value value.Value
	loops          uint64
}

// sieveState is the part of a sieve that belongs to one Machine.
type sieveState struct {
	whole    value.Value // the value of the field that elements and loops describe
	elements []sieved
	loops    uint64 // that may accept any element
	known    *[1 << sieveBits]sieved
}

// load returns the state of s for the current state, or nil if the Machine gives up.
func (s *sieve) load(m *Machine) *sieveState {
	state, whole := m.sieves[s.id], s.field.get(m.registers[:])
	if state.whole == whole {
		return state
	}
	keys, values, ok := s.split(m.heap, whole)
	if m.require(ok); m.failed() {
		return nil
	}
	if state.known == nil {
		state.known = new([1 << sieveBits]sieved)
		m.sieveBytes += int(unsafe.Sizeof(*state.known))
	}
	state.whole, state.elements, state.loops = value.None, state.elements[:0], 0
	for i := range max(len(keys), len(values)) {
		var e sieved
		if keys == nil {
			e.element = m.heap.Int(i + 1)
		} else {
			e.element = keys[i]
		}
		if s.overDomain {
			e.value = values[i]
		}
		known := &state.known[(uint64(e.element)<<32|uint64(e.value))*golden>>(64-sieveBits)]
		if known.element != e.element || known.value != e.value {
			*known = sieved{e.element, e.value, s.accepting(m, e)}
		}
		state.elements, state.loops = append(state.elements, *known), state.loops|known.loops
	}
	state.whole = whole
	return state
}

// split returns the elements of a set, or the keys and values of a function. A sequence has no keys.
func (s *sieve) split(h *value.Heap, whole value.Value) (keys, values []value.Value, ok bool) {
	switch {
	case !s.overDomain:
		keys, ok = h.Explicit(whole)
		return keys, nil, ok
	case !h.IsFunc(whole):
		return nil, nil, false
	case h.DomainID(whole) != value.None:
		keys = h.Items(h.DomainID(whole))
	}
	return keys, h.Items(whole), true
}

// accepting returns the loops whose condition is true for an element, or fails.
func (s *sieve) accepting(m *Machine, e sieved) (loops uint64) {
	for i, c := range s.conditions {
		bound := (*[2]uint64)(m.registers[c.register:])
		outer, holds := *bound, true
		*bound = [2]uint64{uint64(e.element), uint64(e.value)}
		if !m.speculate(func() { holds = c.run(m) }) || holds {
			loops |= 1 << i
		}
		*bound = outer
	}
	return loops
}

// A sievedLoop is a loop that skips the elements for which its condition is false. It binds
// the element and its value to adjacent registers, and its own set is unused.
type sievedLoop struct {
	loop
	sieve *sieve
	bit   uint64 // 0 if the loop has no condition
	// passed has the guards that precede a part of the condition, and that do not read the
	// element. If one fails, the loop skips nothing, so that the body decides whether it is reached.
	passed []operation
}

func (l *sievedLoop) run(m *Machine) (found bool) {
	state, bit := l.sieve.load(m), l.bit
	if state == nil {
		return false
	}
	if len(state.elements) == 0 {
		l.checkOthers(m)
	}
	if len(l.passed) > 0 && !m.speculate(func() { (&anyOp{l.passed, true}).run(m) }) {
		bit = 0
	}
	if state.loops&bit != bit {
		return false
	}
	bound := (*[2]uint64)(m.registers[l.register:])
	outer, saved := *bound, l.save(m)
	for i := range state.elements {
		if e := &state.elements[i]; e.loops&bit == bit {
			*bound = [2]uint64{uint64(e.element), uint64(e.value)}
			if l.iterate(m, saved, &found) {
				break
			}
		}
	}
	m.release(saved)
	*bound = outer
	return found
}

// newSievedLoop is newLoop for a quantifier over a field with a handle, or over its domain.
// The loop is nil for any other quantifier. The caller must set its body, and then call share.
func (p *Program) newSievedLoop(t *eval.Term, sc *scope) (*sievedLoop, *scope) {
	whole := t.Arg(0)
	f := whole.DomainOf()
	if f != nil {
		whole = f
	}
	shape := whole.Shape()
	if shape == nil || shape.Kind != eval.Leaf || t.Arg(0).IsPrimed() || !p.layout.hasHandle(p.reads(whole, sc)) {
		return nil, nil
	}
	l, inner := p.newLoop(t, sc)
	if l == nil || inner.bind(nil) == nil {
		return nil, nil
	}
	if inner = inner.bind(nil); f != nil {
		inner.identifier, inner.standsFor = p.terms.ValueAt(f, t)
	}
	return &sievedLoop{loop: *l, sieve: &sieve{field: &p.layout.fields[shape.Field], overDomain: f != nil}}, inner
}

// share makes a loop with a body use the sieve of the other loops over its set.
func (p *Program) share(l *sievedLoop) operation {
	key := sieveKey{l.sieve.field, l.sieve.overDomain}
	if s := p.sieves[key]; s != nil && len(s.conditions) < maxSieveLoops {
		l.sieve = s
	} else {
		l.sieve.id, p.sieves[key] = int(p.sieveCount.Add(1))-1, l.sieve
	}
	if condition, _ := p.elementCondition(l.body, l.register, &l.passed); condition != constant(true) {
		l.bit, l.sieve.conditions = 1<<len(l.sieve.conditions), append(l.sieve.conditions, sieveCondition{condition, l.register})
	} else {
		l.passed = nil
	}
	return l
}

// elementCondition returns a predicate that reads only a register and the following one. If it
// is false and none of the guards in passed fails, op is false without an effect or an error.
// The second result says that op has no effect, and can fail only where one of those does.
func (p *Program) elementCondition(op operation, register uint8, passed *[]operation) (_ operation, covered bool) {
	reads, isGuard := p.guards[op]
	if n, ok := op.(*not); ok && !isGuard {
		reads, isGuard = p.guards[n.operand]
	}
	if isGuard {
		own := func(part bitMask) bool { return part.register == register || part.register == register+1 }
		switch {
		case !slices.ContainsFunc(reads, func(part bitMask) bool { return !own(part) }):
			return op, true
		case slices.ContainsFunc(reads, own):
			return constant(true), false
		case !slices.Contains(*passed, op):
			*passed = append(*passed, op)
		}
		return constant(!p.never[op]), true
	}
	var conditions []operation
	switch op := op.(type) {
	case *all:
		before := len(*passed)
		for _, operand := range op.operands {
			condition, covered := p.elementCondition(operand, register, passed)
			if condition != constant(true) {
				conditions, before = append(conditions, condition), len(*passed)
			}
			if !covered {
				break
			}
		}
		*passed = (*passed)[:before] // The later guards precede no part of the condition.
		return sequence(conditions...), false
	case *choice:
		for _, alternative := range op.alternatives {
			condition, _ := p.elementCondition(alternative, register, passed)
			if conditions = append(conditions, condition); condition == constant(true) {
				return condition, false
			}
		}
		return &anyOp{operands: conditions}, false
	}
	return constant(true), false
}

// sievedTest compiles a predicate, or its negation, as the body of a sievedLoop. Its leading
// conjuncts that read only the element get lookups of their own.
func (p *Program) sievedTest(t *eval.Term, sc *scope, negated bool) operation {
	switch {
	case t.Kind() == eval.Not:
		return p.sievedTest(t.Arg(0), sc, !negated)
	case negated && t.Kind() == eval.If && t.Arg(2).Kind() == eval.Constant && t.Arg(2).Value() == value.True:
		return sequence(p.sievedTest(t.Arg(0), sc, false), negate(p.predicate(t.Arg(1), sc)))
	case negated:
		return negate(p.predicate(t, sc))
	case t.Kind() == eval.And:
		operands := t.Args()
		if n := slices.IndexFunc(operands, func(a *eval.Term) bool {
			reads := p.reads(p.resolve(a, sc), sc)
			return len(reads) > 0 && reads[0].register < sc.outer.at
		}); n > 0 {
			return sequence(p.predicate(p.terms.Join(t, operands[:n]), sc), p.predicate(p.terms.Join(t, operands[n:]), sc))
		}
	}
	return p.predicate(t, sc)
}

// resolve replaces f[k] in a predicate by the identifier that a sievedLoop binds to that value.
func (p *Program) resolve(t *eval.Term, sc *scope) *eval.Term {
	for ; sc != nil && !t.IsPrimed() && t.HasCode(); sc = sc.outer {
		if sc.standsFor != nil && t.Uses(sc.outer.identifier) {
			t = p.terms.Replace(t, sc.standsFor, sc.identifier)
		}
	}
	return t
}
