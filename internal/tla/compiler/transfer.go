package compiler

// This file copies a packed state field by field, to another layout or under a permutation.

import (
	"slices"

	"mc/internal/tla/eval"
	"mc/internal/tla/value"
)

// A transfer copies the fields in a range.
type transfer struct {
	heap           *value.Heap
	from, to       *Layout
	source, target []uint64
	first, end     int                           // the range of fields of from
	image          func(value.Value) value.Value // of a canonical value; nil for the identity
}

func (t *transfer) apply(v value.Value) value.Value {
	if t.image == nil {
		return v
	}
	return t.image(v)
}

// all copies the variables, and reports whether they fit.
func (t *transfer) all() bool {
	for i, shape := range t.from.variables {
		if !t.copy(shape, t.to.variables[i]) {
			return false
		}
	}
	return true
}

func (t *transfer) copy(from, to *eval.Shape) bool {
	if first, end := fieldsOf(from); end <= t.first || first >= t.end {
		return true
	}
	if from.Kind == eval.Sequence && t.from == t.to { // The values of a function have equal shapes.
		for i, part := range from.Parts {
			if !t.copy(part, to.Parts[i]) {
				return false
			}
		}
		return true
	}
	if from.Optional && from.Kind == eval.Leaf && t.from.fields[from.Field].get(t.source) == value.None {
		return true
	}
	byKey := from.Kind == to.Kind && (from.Kind == eval.Subset || from.Kind == eval.Function && t.apply(from.Keys) == to.Keys)
	if !byKey {
		return t.to.put(t.heap, to, t.apply(t.from.build(t.heap, from, t.source)), t.target)
	}
	keys, others, at := t.heap.Items(from.Keys), t.heap.Items(to.Keys), 0
	for i, part := range from.Parts {
		if f := &t.from.fields[part.Field]; from.Kind == eval.Subset && (part.Field < t.first || part.Field >= t.end || t.source[f.word]&f.mask == 0) {
			continue
		}
		if t.image != nil { // Otherwise the keys keep their order.
			at = 0
		}
		skipped := slices.Index(others[at:], t.apply(keys[i]))
		if at += skipped; skipped < 0 || !t.copy(part, to.Parts[at]) {
			return false
		}
	}
	return true
}
