package eval

import (
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

// A path reads a variable, a slot, or a part of one such as v[i].f.
type path struct {
	inSlot bool
	index  int
	keys   []pathKey
}

// A pathKey is a constant, or a slot if the constant is None.
type pathKey struct {
	constant value.Value
	slot     int32
}

// pathOf returns n as a path, if n has that form.
func pathOf(n *node) (path, bool) {
	var keys []pathKey
	for ; n.op == ir.Apply && len(keys) < maxPathLength; n = n.args[0] {
		key := n.args[1]
		if key.op != opConst && key.op != opSlot {
			break
		}
		keys = append(keys, pathKey{key.val, int32(key.index)})
	}
	slices.Reverse(keys)
	return path{n.op == opSlot, n.index, keys}, n.op == opSlot || n.op == ir.Var
}

func (p *path) root(m *Machine) value.Value {
	if p.inSlot {
		return m.cells[p.index].val
	}
	return m.vars[p.index]
}

func (k pathKey) get(m *Machine) value.Value {
	if k.constant != value.None {
		return k.constant
	}
	return m.cells[k.slot].val
}

// code returns code that reads p. It uses general where Heap.Find has no answer.
//
//go:noinline
func (p path) code(general valueCode) valueCode {
	return func(m *Machine) value.Value {
		if v := p.read(m); v != value.None {
			return v
		}
		return general(m)
	}
}

// read returns the value of p, or None if Heap.Find has no answer.
func (p *path) read(m *Machine) value.Value {
	v := p.root(m)
	for _, key := range p.keys {
		v = m.heap.Find(v, key.get(m))
	}
	return v
}
