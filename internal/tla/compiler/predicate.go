package compiler

// This file compiles terms that assign nothing.

import (
	"slices"

	"mc/internal/tla/eval"
	"mc/internal/tla/value"
)

// predicate compiles a Boolean term. The primed variables that it reads must have values.
func (p *Program) predicate(t *eval.Term, sc *scope) operation {
	t = p.resolve(t, sc)
	key := keyOf(t, sc)
	if p.compiled[key] == nil {
		p.grow()
		op := p.newPredicate(t, sc)
		if p.compiled[key] = op; t.HasCode() {
			p.guards[op] = p.reads(t, sc)
			p.never[op] = p.never[op] || t.IsNeverTrue()
		}
	}
	return p.compiled[key]
}

func (p *Program) newPredicate(t *eval.Term, sc *scope) operation {
	if t.Kind() == eval.Constant && t.Value().IsBool() {
		return constant(t.Value() == value.True)
	}
	if t.HasEffects() {
		return p.giveUp(t, "an operator with effects is not compiled")
	}
	reads := p.reads(t, sc)
	if p.isNarrow(reads) && t.HasCode() {
		return p.opaque(t, sc)
	}
	if u := new(unchanged); u.addEquations(p.layout, t) {
		return u
	}
	op := p.decompose(t, sc)
	switch {
	case op == nil && !t.HasCode():
		if op := p.splitOnEnabled(t, sc, func(t *eval.Term) operation { return p.predicate(t, sc) }); op != nil {
			return op
		}
		return p.giveUp(t, "the compiler does not support an ENABLED "+uncompiledEnabled)
	case op == nil:
		return p.selecting(t, sc, p.predicate, p.opaque(t, sc))
	case t.Kind() == eval.Enabled:
		return p.cachedEnabled(op.(*enabled), reads)
	}
	return p.cached(op, reads)
}

// cached puts a table in front of a costly predicate that depends only on the given bits.
// The fields of a state depend on each other, so a key often has few values despite its size.
func (p *Program) cached(op operation, reads region) operation {
	if cost(op) < 4 {
		return op
	}
	cached := &test{p.newLookup(reads, 1, func(m *Machine, result []uint64) {
		if op.run(m) {
			result[0] = 1
		}
	})}
	if cached.keySize == 0 { // The function keeps cost from visiting shared operands again.
		return &function{op.run}
	}
	cached.cheap = cost(op) < 32
	return cached
}

// cost estimates the lookups that an operation needs.
func cost(op operation) (total int) {
	const iterations = 4
	var operands []operation
	switch op := op.(type) {
	case *not:
		return cost(op.operand)
	case *branch:
		return cost(op.condition) + max(cost(op.then), cost(op.otherwise))
	case *loop:
		return 1 + iterations*cost(op.body)
	case *sievedLoop:
		return cost(&op.loop)
	case *enabled, *filter, *choice:
		return 2 * iterations
	case *selection, *matches:
		return 2
	case *all:
		operands = op.operands
	case *anyOp:
		operands = op.operands
	default:
		return 1
	}
	for _, op := range operands {
		total += cost(op)
	}
	return total
}

// opaque compiles a predicate to one lookup.
func (p *Program) opaque(t *eval.Term, sc *scope) operation {
	e := p.evaluation(t, sc)
	return &test{p.newLookup(p.reads(t, sc), 1, func(m *Machine, result []uint64) {
		m.evaluate(e, func(v value.Value) bool {
			result[0] = uint64(v - value.False)
			return v.IsBool()
		})
	})}
}

// decompose compiles the root of a predicate to an operation of its own, or returns nil.
func (p *Program) decompose(t *eval.Term, sc *scope) operation {
	switch t.Kind() {
	case eval.Called:
		return p.predicate(t.Arg(0), sc)
	case eval.Not:
		return negate(p.predicate(t.Arg(0), sc))
	case eval.And:
		return sequence(p.junction(t, sc)...)
	case eval.Or:
		if isDisjunctionOfSteps(t) && !p.isNarrow(p.reads(t, sc)) {
			return p.addFilters(p.step(t, sc), map[operation]operation{})
		}
		return &anyOp{p.junction(t, sc), t.Exhaustive()}
	case eval.If:
		return &branch{p.predicate(t.Arg(0), sc), p.predicate(t.Arg(1), sc), p.predicate(t.Arg(2), sc)}
	case eval.Exists, eval.Forall:
		return p.quantifier(t, sc)
	case eval.Enabled:
		found := newContinuation(func(place) operation { return constant(true) })
		return &enabled{p.addFilters(p.action(t.Arg(0), sc, place{enabled: true}, found), map[operation]operation{})}
	case eval.Equal:
		return p.equality(t, sc)
	}
	return nil
}

func negate(op operation) operation {
	if n, ok := op.(*not); ok {
		return n.operand
	}
	return &not{op}
}

// sequence returns an all of the operations.
func sequence(ops ...operation) operation {
	var flat []operation
	for _, op := range ops {
		list := []operation{op}
		if a, ok := op.(*all); ok && len(a.operands) <= 16 { // A long one may be shared by many.
			list = a.operands
		}
		for _, op := range list {
			if op != constant(true) {
				flat = appendMerged(flat, op)
			}
		}
	}
	switch len(flat) {
	case 0:
		return constant(true)
	case 1:
		return flat[0]
	}
	return &all{flat}
}

// appendMerged appends op, or combines it with the last operation if both are patches.
func appendMerged(ops []operation, op operation) []operation {
	second, isPatch := op.(*patch)
	if !isPatch || len(ops) == 0 {
		return append(ops, op)
	}
	first, isPatch := ops[len(ops)-1].(*patch)
	if !isPatch {
		return append(ops, op)
	}
	changes := slices.Clone(first.changes)
	for _, c := range second.changes {
		if i := slices.IndexFunc(changes, func(old change) bool { return old.register == c.register }); i >= 0 {
			changes[i] = change{c.register, changes[i].mask | c.mask, changes[i].bits&^c.mask | c.bits}
		} else {
			changes = append(changes, c)
		}
	}
	return append(ops[:len(ops)-1], &patch{changes})
}

// junction compiles the operands of an And or Or. Adjacent operands share a lookup if they can.
func (p *Program) junction(t *eval.Term, sc *scope) (ops []operation) {
	for operands := t.Args(); len(operands) > 0; {
		part, n := operands[0], p.narrowRun(operands, sc)
		if n > 1 {
			part = p.terms.Join(t, operands[:n])
		}
		ops, operands = append(ops, p.predicate(part, sc)), operands[n:]
	}
	return ops
}

// narrowRun returns how many of the leading terms can share one lookup. It is at least 1.
func (p *Program) narrowRun(terms []*eval.Term, sc *scope) int {
	var reads region
	for i, t := range terms {
		if reads = reads.union(p.reads(t, sc)); !p.isNarrow(reads) || !t.HasCode() {
			return max(1, i)
		}
	}
	return len(terms)
}

func (p *Program) quantifier(t *eval.Term, sc *scope) operation {
	if shape := t.Arg(0).Shape(); shape != nil && shape.Kind == eval.Chunked && t.HasCode() {
		return p.opaque(t, sc) // The elements are too many for a table.
	}
	if l, inner := p.newSievedLoop(t, sc); l != nil {
		if l.body, l.exhaustive = p.sievedTest(t.Arg(1), inner, t.Kind() == eval.Forall), t.Exhaustive(); t.Kind() == eval.Forall {
			return &not{p.share(l)}
		}
		return p.share(l)
	}
	l, inner := p.newLoop(t, sc)
	if l == nil {
		return nil
	}
	if l.body, l.exhaustive = p.loopBody(t, inner), t.Exhaustive(); t.Kind() == eval.Exists {
		return l
	}
	l.body = negate(l.body)
	return &not{l}
}

// loopBody compiles the body of a quantifier. If its identifier selects among fields with many values,
// the body is specialized for each element, because a table over all those fields would seldom hit.
func (p *Program) loopBody(t *eval.Term, inner *scope) operation {
	body := t.Arg(1)
	general := p.predicate(body, inner)
	reads, selectors := p.reads(body, inner), p.terms.Selectors(body)
	if len(selectors) > 0 && selectors[0] == t.Identifier() && body.HasCode() && (p.layout.hasHandle(reads) || p.layout.weight(reads) > 2*narrow+boundWeight) {
		return p.selecting(body, inner, p.predicate, general)
	}
	return general
}

// newLoop returns a loop without a body for a quantifier, and the scope of the body. The loop may be nil.
func (p *Program) newLoop(t *eval.Term, sc *scope) (*loop, *scope) {
	inner := sc.bind(t.Identifier())
	sets := slices.Delete(t.Args(), 1, 2)
	if inner == nil || slices.ContainsFunc(sets, func(set *eval.Term) bool { return !set.HasCode() }) {
		return nil, nil
	}
	l := &loop{set: p.source(sets[0], sc, (*value.Heap).IterChoose), register: inner.at}
	for _, set := range sets[1:] {
		l.others = append(l.others, p.source(set, sc, (*value.Heap).IterChoose))
	}
	return l, inner
}

// source compiles a set whose elements are needed in the order of iterate.
func (p *Program) source(set *eval.Term, sc *scope, iterate func(*value.Heap, value.Value) value.Iterator) source {
	if shape := set.Shape(); shape != nil && shape.Kind == eval.Leaf && !set.IsPrimed() {
		return source{field: &p.layout.fields[shape.Field]}
	}
	e := p.evaluation(set, sc)
	return source{list: p.newLookup(p.reads(set, sc), 1, func(m *Machine, result []uint64) {
		m.evaluate(e, func(v value.Value) bool {
			start, it := len(m.lists), iterate(m.heap, v)
			for x := it.Next(); x != value.None; x = it.Next() {
				if len(m.lists) == start+maxListed || len(m.lists) > 2*maxListWords || m.heap.Kind(x) == value.KindSymbolic {
					return false
				}
				m.lists = append(m.lists, m.heap.Intern(x))
			}
			result[0] = uint64(start)<<32 | uint64(len(m.lists)-start)
			return true
		})
	})}
}

// equality compiles a comparison with a primed function or part of the state, or returns nil.
func (p *Program) equality(t *eval.Term, sc *scope) operation {
	left, right := t.Arg(0), t.Arg(1)
	if left.Shape() == nil || !left.IsPrimed() {
		left, right = right, left
	}
	shape := left.Shape()
	if shape == nil && t.IsPrimed() && t.HasCode() && !p.layout.hasHandle(p.reads(t, sc)) {
		if pointwise := p.terms.Pointwise(t); pointwise != nil {
			return p.predicate(pointwise, sc)
		}
	}
	if shape == nil || shape.Optional || !left.IsPrimed() || !right.HasCode() || shape.Kind == eval.Leaf && right.Shape() != shape {
		return nil
	}
	e := &matches{part: p.layout.region(shape, currentBase)}
	if writes := p.assign(shape, right, sc, scratchBase); writes != constant(true) {
		e.writes, e.general = writes, p.opaque(t, sc)
	}
	return e
}
