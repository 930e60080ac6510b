package compiler

// This file splits a short sequence with too many values for a dictionary into its length and its items.

import (
	"math/bits"

	"mc/internal/tla/eval"
	"mc/internal/tla/value"
)

// maxItems limits the observed length of a sequence that is split.
const maxItems = 12

// A sequenceForm says whether a plan may split sequences. They stay whole if their fields would take too many bits.
type sequenceForm bool

const splitSequences, wholeSequences sequenceForm = true, false

// observeItems adds the items of v to the position that all items share.
func (p *Profile) observeItems(at *position, v value.Value, depth int) {
	items := p.heap.TupleItems(v)
	if at.noSequence = at.noSequence || p.heap.Kind(v) != value.KindTuple || len(items) > maxItems; at.noSequence {
		at.item, at.length = nil, nil
		return
	}
	if at.item == nil {
		at.item, at.length = new(position), new(position)
	}
	for _, item := range items {
		p.observe(at.item, item, depth+1)
	}
}

// sequencePlan returns the plan that splits a sequence, or nil if some part would need a handle.
func (p *Profile) sequencePlan(at *position) *plan {
	if at.item == nil || at.longest == 0 {
		return nil
	}
	item, room := p.itemPlan(at.item), at.longest+1+at.longest/4
	if item == nil || room*item.bits > maxVariableCost {
		return nil
	}
	length := &plan{at: at.length, size: room + 1, bits: bits.Len(uint(room)), longest: room}
	pl := &plan{kind: eval.Sequence, at: at, parts: []*plan{length}, bits: length.bits + room*item.bits}
	for range room {
		pl.parts = append(pl.parts, item)
	}
	return pl
}

// itemPlan splits only records, so that every field of an item has a dictionary. Code 0 means that it is absent.
func (p *Profile) itemPlan(at *position) *plan {
	if at.keys == value.None || p.heap.Kind(p.heap.Items(at.keys)[0]) != value.KindString {
		pl := p.leafPlan(at)
		if pl.hasHandles() {
			return nil
		}
		pl.optional, pl.bits = true, bits.Len(uint(pl.size))
		return pl
	}
	pl := &plan{kind: eval.Function, keys: at.keys, at: at, optional: true}
	for _, at := range at.parts {
		part := p.itemPlan(at)
		if part == nil {
			return nil
		}
		pl.parts, pl.bits = append(pl.parts, part), pl.bits+part.bits
	}
	return pl
}

// setItems is setParts for a Sequence. It clears the fields beyond the new length, so that a state has one encoding.
func (a *assignment) setItems(shape *eval.Shape, t *eval.Term) bool {
	if t.Kind() == eval.If {
		a.flush()
		a.ops = append(a.ops, &branch{a.predicate(t.Arg(0), a.scope), a.alternative(shape, t.Arg(1)), a.alternative(shape, t.Arg(2))})
		return true
	}
	items, known := a.terms.Items(t)
	if !known || len(items) == 0 || len(items) >= len(shape.Parts) {
		return false
	}
	a.set(shape.Parts[0], a.terms.Constant(a.terms.Heap().Int(len(items))))
	for i, item := range items {
		a.set(shape.Parts[1+i], item)
	}
	a.flush()
	var unused region
	for _, part := range shape.Parts[1+len(items):] {
		unused = unused.union(a.layout.region(part, a.base))
	}
	absent := new(patch)
	for _, to := range unused {
		absent.changes = append(absent.changes, change{to.register, to.mask, 0})
	}
	a.ops = append(a.ops, absent)
	return true
}

// requireItem gives up unless the current state has the item to which a shape belongs.
// An item that keeps its value needs no write, but reading an absent one is an error.
func (a *assignment) requireItem(shape *eval.Shape) {
	f := &a.layout.fields[shape.Field]
	a.ops = append(a.ops, &function{func(m *Machine) bool {
		m.require(m.registers[currentBase+f.word]&f.mask != 0)
		return true
	}})
}
