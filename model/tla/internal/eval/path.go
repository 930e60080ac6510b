package eval

import (
	"slices"

	"mc/model/tla/internal/ir"
	"mc/model/tla/internal/value"
)

// A path reads a variable, a slot, or a part of one such as v[i].f.
type path struct {
	inSlot bool
	index  int
	keys   []pathKey
	// cell caches a part of the current state while owner is unchanged. It is 0 if unused.
	cell, owner int
}

// A pathKey is a constant, or a slot if the constant is None.
type pathKey struct {
	constant value.Value
	slot     int32
}

// path returns n as a path for code that runs in frame f, if n has that form.
func (g *generator) path(n *node, f *frame) (path, bool) {
	c, owner, cell := g.of(n), n.owner(), 0
	if g.caching == cacheAcrossStates && n.pathLength > 1 && !n.isVolatile() && n.scope.frame == f {
		if c.pathCell == 0 {
			c.pathCell = f.reserve(1)
		}
		cell = c.pathCell
	}
	var keys []pathKey
	for ; n.op == ir.Apply && len(keys) < maxPathLength; n = n.args[0] {
		key := n.args[1]
		if key.op != opConst && key.op != opSlot {
			break
		}
		keys = append(keys, pathKey{key.val, int32(key.index)})
	}
	slices.Reverse(keys)
	return path{n.op == opSlot, n.index, keys, cell, owner}, n.op == opSlot || n.op == ir.Var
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
		v := p.cached(m)
		if v == value.None {
			if v = p.read(m); v == value.None {
				return general(m)
			}
		}
		return v
	}
}

// cached returns the value of p if its cell is valid, and otherwise None.
func (p *path) cached(m *Machine) value.Value {
	if c := &m.cells[p.cell]; c.stamp == m.cells[p.owner].stamp {
		return c.val // Cell 0 always holds None.
	}
	return value.None
}

// read returns the value of p, or None if Heap.Find has no answer.
func (p *path) read(m *Machine) value.Value {
	v := p.root(m)
	for _, key := range p.keys {
		v = m.heap.Find(v, key.get(m))
	}
	if p.cell != 0 {
		m.cells[p.cell] = cell{v, m.cells[p.owner].stamp}
	}
	return v
}
