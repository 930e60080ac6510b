package compiler

// This file compiles an assignment to writes of the fields that can change.

import (
	"slices"

	"mc/internal/tla/eval"
	"mc/internal/tla/value"
)

// An assignment collects the writes to one variable, or to a part of one. The target
// starts as a copy of the current state.
type assignment struct {
	*Program
	scope   *scope
	base    int    // the first register of the target state
	changed region // the bits of the current state that may differ in the target
	ops     []operation

	pending []pendingWrite // these will share a lookup
	reads   region
}

type pendingWrite struct {
	shape *eval.Shape
	term  *eval.Term
}

// assign compiles writes that give a shape the value of t in the state at base.
func (p *Program) assign(shape *eval.Shape, t *eval.Term, sc *scope, base int) operation {
	if !t.HasCode() {
		if op := p.splitOnEnabled(t, sc, func(t *eval.Term) operation { return p.assign(shape, t, sc, base) }); op != nil {
			return op
		}
		return p.giveUp(t, "a value with effects is not compiled, nor one with an ENABLED "+uncompiledEnabled)
	}
	key := assignmentKey{shape, keyOf(t, sc), base}
	if p.assignments[key] == nil {
		p.assignments[key] = (&assignment{Program: p, scope: sc, base: base}).alternative(shape, t)
	}
	return p.assignments[key]
}

// An assignmentKey lets equal assignments share their tables, as those of an action and its ENABLED do.
type assignmentKey struct {
	shape *eval.Shape
	value termKey
	base  int
}

// alternative compiles the writes for t as a separate operation, which follows those so far.
func (a *assignment) alternative(shape *eval.Shape, t *eval.Term) operation {
	inner := &assignment{Program: a.Program, scope: a.scope, base: a.base, changed: a.changed}
	inner.set(shape, t)
	inner.flush()
	return sequence(inner.ops...)
}

// set adds the writes that give a shape the value of t.
func (a *assignment) set(shape *eval.Shape, t *eval.Term) {
	a.grow()
	own := a.layout.region(shape, currentBase)
	if t.Shape() == shape && !t.IsPrimed() && !own.overlaps(a.changed) {
		if shape.Optional {
			a.requireItem(shape)
		}
		return
	}
	if !a.setParts(shape, t) {
		if a.isNarrow(a.Program.reads(t, a.scope)) {
			a.write(shape, t)
		} else {
			a.setWide(shape, t)
		}
	}
	a.changed = a.changed.union(own)
}

// setParts is set for a term that lists or changes the parts of a shape. It reports whether t is one.
func (a *assignment) setParts(shape *eval.Shape, t *eval.Term) bool {
	if shape.Kind == eval.Leaf || shape.Kind == eval.Chunked || t.Kind() == eval.Constant {
		return false
	}
	if shape.Kind == eval.Sequence {
		return a.setItems(shape, t)
	}
	if parts := a.terms.Parts(t, shape); parts != nil {
		if a.readAlike(t, parts) {
			return false
		}
		for i, part := range parts {
			a.set(shape.Parts[i], part)
		}
		return true
	}
	switch kind := t.Kind(); {
	case kind == eval.Except && shape.Kind == eval.Function:
		part, path, steps := shape, t.Args()[2:], 0
		for ; steps < len(path) && part.Kind == eval.Function && a.terms.Position(part, path[steps]) >= 0; steps++ {
			part = part.Parts[a.terms.Position(part, path[steps])]
		}
		if steps > 0 {
			a.update(shape, t.Arg(0), func() { a.set(part, a.terms.Within(t, steps)) })
		}
		return steps > 0
	case kind == eval.Union && shape.Kind == eval.Subset:
		base, added := t.Arg(0), t.Arg(1)
		if added.Shape() == shape {
			base, added = added, base
		}
		a.update(shape, base, func() { a.change(shape, added, add) })
		return true
	case kind == eval.Without && shape.Kind == eval.Subset && t.Arg(0).Kind() != eval.Constant:
		a.update(shape, t.Arg(0), func() { a.change(shape, t.Arg(1), remove) })
		return true
	}
	return false
}

// readAlike reports whether the parts of a wide term each read most of its bits. Each part would
// then need a table as large as that of the whole term, and would repeat its evaluation.
func (a *assignment) readAlike(t *eval.Term, parts []*eval.Term) bool {
	const share = 0.7
	whole, sum := a.layout.weight(a.Program.reads(t, a.scope)), float32(0)
	for _, part := range parts {
		sum += a.layout.weight(a.Program.reads(part, a.scope))
	}
	return whole > narrow && sum >= share*whole*float32(len(parts))
}

// update sets a shape to base, and then changes it.
func (a *assignment) update(shape *eval.Shape, base *eval.Term, change func()) {
	if base.Kind() != eval.Except || !a.setParts(shape, base) { // Only the parts that a clause names have changed.
		a.set(shape, base)
	}
	change()
}

// setWide is set for a term that reads too much for one lookup.
func (a *assignment) setWide(shape *eval.Shape, t *eval.Term) {
	a.flush()
	before := *a
	a.ops = append(a.ops, a.selecting(t, a.scope, func(t *eval.Term, _ *scope) operation { return before.alternative(shape, t) },
		a.newWrite([]pendingWrite{{shape, t}}, replace)))
}

// change adds or removes the elements of a set.
func (a *assignment) change(shape *eval.Shape, elements *eval.Term, mode writeMode) {
	a.flush()
	a.changed = a.changed.union(a.layout.region(shape, currentBase))
	var compile func(*eval.Term, *scope) operation
	compile = func(t *eval.Term, sc *scope) operation {
		op := a.newWrite([]pendingWrite{{shape, t}}, mode)
		if a.isNarrow(a.Program.reads(t, sc)) {
			return op
		}
		return a.selecting(t, sc, compile, op)
	}
	a.ops = append(a.ops, compile(elements, a.scope))
}

// write adds a narrow write, which shares the lookup of the pending ones if it can.
func (a *assignment) write(shape *eval.Shape, t *eval.Term) {
	own, reads := a.layout.region(shape, currentBase), a.Program.reads(t, a.scope)
	if !a.isNarrow(a.reads.union(reads)) ||
		slices.ContainsFunc(a.pending, func(w pendingWrite) bool { return a.layout.region(w.shape, currentBase).overlaps(own) }) {
		a.flush()
	}
	a.pending, a.reads = append(a.pending, pendingWrite{shape, t}), a.reads.union(reads)
}

func (a *assignment) flush() {
	if len(a.pending) > 0 {
		a.ops = append(a.ops, a.newWrite(a.pending, replace))
	}
	a.pending, a.reads = nil, nil
}

// newWrite returns one operation for writes to different shapes.
func (a *assignment) newWrite(writes []pendingWrite, mode writeMode) operation {
	w, layout, base := &write{mode: mode}, a.layout, a.base
	var terms []*eval.Term
	for _, one := range writes {
		w.target, terms = w.target.union(layout.region(one.shape, base)), append(terms, one.term)
	}
	// encode sets the words for the target from the value of each term.
	encode := func(h *value.Heap, values []value.Value, result []uint64) bool {
		var state [MaxWords]uint64
		for i, one := range writes {
			absent := func(x value.Value) bool { return h.ComparableWithAll(x, one.shape.Keys) }
			if mode == remove && !layout.putElements(h, one.shape, values[i], state[:], absent) ||
				mode != remove && !layout.put(h, one.shape, values[i], state[:]) {
				return false
			}
		}
		for i, to := range w.target {
			result[i] = state[int(to.register)-base]
		}
		return true
	}
	if constants := a.constantWrite(w, terms, encode); constants != nil {
		return constants
	}
	if shape := writes[0].shape; len(writes) == 1 && shape.Kind == eval.Leaf {
		e, f := a.evaluation(terms[0], a.scope), &layout.fields[shape.Field]
		w.lookup = a.newLookup(a.Program.reads(terms[0], a.scope), 1, func(m *Machine, result []uint64) {
			m.evaluate(e, func(v value.Value) (fits bool) {
				result[0], fits = f.encode(m.heap.Intern(v))
				return fits
			})
		})
		return w
	}
	tuple := a.terms.Tuple(terms)
	e := a.evaluation(tuple, a.scope)
	w.lookup = a.newLookup(a.Program.reads(tuple, a.scope), len(w.target), func(m *Machine, result []uint64) {
		m.evaluate(e, func(v value.Value) bool { return encode(m.heap, m.heap.Items(v), result) })
	})
	return w
}

// constantWrite returns w as a patch if its terms are constants that fit, and otherwise nil.
func (a *assignment) constantWrite(w *write, terms []*eval.Term, encode func(*value.Heap, []value.Value, []uint64) bool) operation {
	var values []value.Value
	for _, t := range terms {
		if t.Kind() != eval.Constant || !t.Value().Canonical() {
			return nil
		}
		values = append(values, t.Value())
	}
	result, p := make([]uint64, len(w.target)), new(patch)
	if !encode(a.terms.Heap(), values, result) {
		return nil
	}
	for i, to := range w.target {
		c := map[writeMode]change{replace: {to.register, to.mask, result[i]}, add: {to.register, result[i], result[i]}, remove: {to.register, result[i], 0}}[w.mode]
		if c.mask != 0 {
			p.changes = append(p.changes, c)
		}
	}
	return p
}
