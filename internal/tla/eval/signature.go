package eval

// This file lets equal expressions share a memo table. Several invariants often use one costly
// definition, but each formula has nodes of its own, and so does each inlined call.

import (
	"slices"

	"mc/internal/tla/ir"
)

// A signature identifies a node within a Program, apart from the names of its slots. Nodes
// with one signature have the same value if their variables and, in order, their free slots do.
type signature int32

// unique is the signature of a node that shares nothing.
const unique signature = -1

type signatureKey struct {
	nodeKey
	free  int // The operands number the free slots first, and then the bound ones.
	slots int
	shape *Shape
	place *ir.Expr // of an operation that can give a warning
}

// A sharedMemo identifies a memo table.
type sharedMemo struct {
	signature signature
	key       string
	assigned  bool
}

// isSelfContained reports whether n reads nothing but its operands, or the variable or slot that it is.
func (n *node) isSelfContained() bool {
	switch n.op {
	case opConst, opSlot, opIsTuple, opHasLength, opFail, opParts, opMembers, opSequence:
		return true
	case ir.Enabled, ir.Compose:
		return false
	}
	return n.op < opConst && !n.prints && n.effects == 0
}

func (g *generator) signature(n *node) signature {
	c, p := g.of(n), g.lowerer.program
	if c.signature != 0 {
		return c.signature
	}
	if c.signature = unique; !n.isSelfContained() {
		return unique
	}
	operands, ok := g.describeOperands(n.args, slices.Concat(n.free, n.slots))
	if !ok {
		return unique
	}
	key := signatureKey{nodeKey{n.op, n.unrolled, n.asAction, n.val, n.index, n.text, operands, nil, nil}, len(n.free), len(n.slots), n.shape, nil}
	switch n.op {
	case opSlot:
		key.index = 0
	case ir.Except:
		key.place = n.scope.expr
	}
	if p.signatures[key] == 0 {
		p.signatures[key] = signature(len(p.signatures) + 1)
	}
	c.signature = p.signatures[key]
	return c.signature
}

// describeOperands encodes the signature of each node, and which of the given slots it uses.
func (g *generator) describeOperands(nodes, slots []*node) (_ string, ok bool) {
	var text []byte
	for _, a := range nodes {
		s := g.signature(a)
		if s == unique {
			return "", false
		}
		text = appendID(appendID(text, int(s)), len(a.free))
		for _, slot := range a.free {
			text = appendID(text, slices.Index(slots, slot))
		}
	}
	return string(text), true
}

// memoIndexOf returns the index of the memo table for the value of n.
func (g *generator) memoIndexOf(n *node) int {
	key, ok := g.describeOperands(n.paths, n.free)
	id, shared := sharedMemo{g.signature(n), key, g.of(n).assigned}, g.lowerer.program.sharedMemos
	if !ok || id.signature == unique {
		return g.newMemoIndex()
	}
	if _, known := shared[id]; !known {
		shared[id] = g.newMemoIndex()
	}
	return shared[id]
}
