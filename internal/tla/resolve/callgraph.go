package resolve

import (
	"math"
	"slices"

	"mc/internal/tla/ir"
)

// A callGraph finds the groups of mutually recursive definitions with Tarjan's
// algorithm. It visits each definition once, even across formulas.
type callGraph struct {
	depth   map[*ir.Def]int // the lexical nesting of local definitions, from 1
	callees map[*ir.Def][]*ir.Def
	index   map[*ir.Def]int // the position on the stack, or finished
	stack   []*ir.Def
}

const finished = math.MaxInt

func appendCallees(defs []*ir.Def, e *ir.Expr) []*ir.Def {
	if e.Op == ir.Call {
		defs = append(defs, e.Def)
	}
	for child := range e.Children() {
		defs = appendCallees(defs, child)
	}
	return defs
}

// visit sets Def.Recursive and passes each new group that def reaches to emit,
// callees first. It returns the lowest stack position that def reaches.
func (g *callGraph) visit(def *ir.Def, emit func(group []*ir.Def, cyclic bool)) int {
	if index, ok := g.index[def]; ok {
		return index
	}
	index := len(g.stack)
	g.index[def], g.callees[def] = index, appendCallees(nil, def.Body)
	g.stack = append(g.stack, def)
	lowest := finished
	for _, callee := range g.callees[def] {
		lowest = min(lowest, g.visit(callee, emit))
	}
	if lowest < index {
		return lowest
	}
	group, cyclic := g.stack[index:], lowest == index
	for _, member := range group {
		member.Recursive = cyclic && (!member.Local || g.reachesLocally(member, member, map[*ir.Def]bool{}))
	}
	for _, member := range group {
		g.index[member] = finished
	}
	emit(group, cyclic)
	g.stack = g.stack[:index]
	return finished
}

// reachesLocally reports whether from calls the local definition to without
// leaving its Let. A path that leaves the Let passes a shallower definition.
func (g *callGraph) reachesLocally(from, to *ir.Def, seen map[*ir.Def]bool) bool {
	if seen[from] || g.index[from] == finished || g.depth[from] < g.depth[to] {
		return false
	}
	seen[from] = true
	return slices.ContainsFunc(g.callees[from], func(callee *ir.Def) bool {
		return callee == to || g.reachesLocally(callee, to, seen)
	})
}
