package eval

import (
	"cmp"
	"slices"

	"mc/internal/tla/effect"
	"mc/internal/tla/ir"
)

const (
	maxPathLength    = 4
	pathsPerVariable = 2
)

// dependencies is an upper bound of what the evaluation of a node reads and does.
// The slices are shared between nodes and never modified.
type dependencies struct {
	// paths has variables, and parts of variables such as v[i].f in which every
	// key is a constant or a free slot.
	paths  []*node
	free   []*node // slots and procedure arguments, outermost first
	banks  uint16  // a bit for each bank in paths, and unknownBank
	prints bool    // the evaluation must not be omitted or repeated
	// effects also has the reads that are as pure as a constant. cause is an operator with effects other than printing.
	effects effect.Set
	cause   *node
	enables bool // the node may evaluate an ENABLED
	// splitEnabled marks an ENABLED that must assign split variables, which no closure can,
	// or whose specialized guards may take too long.
	splitEnabled bool
}

func (d *dependencies) isConstant() bool {
	return d.banks == 0 && len(d.free) == 0 && !d.prints && !d.splitEnabled
}

func (d *dependencies) usesBank(bank int) bool { return d.banks>>bank&1 != 0 }

// isVolatile reports whether the result can change when an assignment is undone.
func (d *dependencies) isVolatile() bool { return d.banks > 1 }

// combine returns the union of the dependencies of the nodes and of d.
func combine(d dependencies, nodes []*node) dependencies {
	d.paths, d.free = unitePaths(d.paths, nodes), slices.Clone(d.free)
	for _, n := range nodes {
		d.free = append(d.free, n.free...)
		d.banks |= n.banks
		d.prints = d.prints || n.prints
		d.effects, d.cause = d.effects|n.effects, cmp.Or(d.cause, n.cause)
		d.enables = d.enables || n.enables
		d.splitEnabled = d.splitEnabled || n.splitEnabled
	}
	slices.SortFunc(d.free, func(a, b *node) int { return a.id - b.id })
	d.free = slices.Compact(d.free)
	return d
}

// unitePaths returns paths that cover the given ones and those of the nodes. Where a variable is split
// into many fields, one operand usually reads all that the others read. The result then shares its list.
func unitePaths(own []*node, nodes []*node) []*node {
	longest := own
	for _, n := range nodes {
		if len(n.paths) > len(longest) {
			longest = n.paths
		}
	}
	missing := appendMissing(nil, own, longest)
	for _, n := range nodes {
		missing = appendMissing(missing, n.paths, longest)
	}
	if len(missing) == 0 {
		return longest
	}
	return coveringPaths(append(missing, longest...))
}

// appendMissing appends the paths that known lacks. Both lists are in the order of the variables.
func appendMissing(missing, paths, known []*node) []*node {
	if len(paths) == len(known) && (len(paths) == 0 || &paths[0] == &known[0]) {
		return missing
	}
	for _, p := range paths {
		for len(known) > 0 && known[0] != p && known[0].variable() < p.variable() {
			known = known[1:]
		}
		if !slices.Contains(known[:min(len(known), pathsPerVariable)], p) {
			missing = append(missing, p)
		}
	}
	return missing
}

// analyze sets the dependencies of n in a model with the given number of variables.
func (n *node) analyze(variables int) {
	n.dependencies = combine(n.dependencies, n.args)
	switch n.op {
	case ir.Var:
		n.paths, n.pathLength, n.banks = []*node{n}, 1, 1<<(n.index/variables)
	case opSlot, opParam:
		n.free = []*node{n}
	case ir.Apply:
		f, key := n.args[0], n.args[1]
		if f.pathLength > 0 && f.pathLength < maxPathLength && (key.op == opConst || key.op == opSlot) {
			n.paths, n.pathLength = []*node{n}, f.pathLength+1
		}
	case opEffect:
		if n.effects&^effect.Print != 0 {
			n.cause = cmp.Or(n.cause, n)
		}
	case ir.Enabled, ir.Compose:
		n.enables = n.enables || n.op == ir.Enabled
		n.banks &^= 1 << n.index
		n.paths = slices.DeleteFunc(slices.Clone(n.paths), func(p *node) bool { return p.usesBank(n.index) })
	case opOnce:
		n.prints = false
	}
	for _, slot := range n.slots {
		n.free = slices.DeleteFunc(n.free, func(s *node) bool { return s == slot })
		if !slices.ContainsFunc(n.paths, func(p *node) bool { return slices.Contains(p.free, slot) }) {
			continue
		}
		n.paths = slices.Clone(n.paths)
		for i := range n.paths {
			for slices.Contains(n.paths[i].free, slot) {
				n.paths[i] = n.paths[i].args[0]
			}
		}
		n.paths = coveringPaths(n.paths)
	}
}

// prefix returns the path that consists of at most the first length steps of n.
func (n *node) prefix(length int) *node {
	for n.pathLength > length {
		n = n.args[0]
	}
	return n
}

// variable returns the position in Machine.vars at which the path n starts.
func (n *node) variable() int { return n.prefix(1).index }

// coveringPaths returns a few paths per variable such that every given path
// extends one of them. It reorders its argument.
func coveringPaths(paths []*node) []*node {
	if len(paths) < 2 {
		return paths
	}
	slices.SortFunc(paths, func(a, b *node) int {
		if order := a.variable() - b.variable(); order != 0 || a == b {
			return order
		}
		return cmp.Or(a.pathLength-b.pathLength, a.id-b.id)
	})
	paths = slices.Compact(paths)
	result := make([]*node, 0, len(paths))
	for len(paths) > 0 {
		end, start := 1, len(result)
		for end < len(paths) && paths[end].variable() == paths[0].variable() {
			end++
		}
		for i, length := 0, maxPathLength; i < end; i++ {
			p := paths[i].prefix(length)
			covers := func(q *node) bool { return q.pathLength == 1 || q == p.prefix(q.pathLength) }
			if !slices.ContainsFunc(result[start:], covers) {
				result = append(result, p)
			}
			if len(result)-start > pathsPerVariable { // Start again with shorter paths.
				result, i, length = result[:start], -1, length-1
			}
		}
		paths = paths[end:]
	}
	return result
}
