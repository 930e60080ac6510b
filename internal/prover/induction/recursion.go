package induction

// This file ends the unfolding of recursive definitions. A condition that ends a recursion
// is seldom a constant, so a solver decides whether any input reaches a call.

const (
	maxRecursion            = 2000 // nested calls
	maxConditionalRecursion = 64   // nested calls that depend on the inputs
)

type recursion struct {
	depth, conditionalDepth int
	callPath                bit  // the path of the innermost recursive call
	tooDeep                 bool // a call within the outermost one has exceeded a limit
	reachability            *query
}

// canReach reports whether some input reaches the current expression while the condition is true.
func (e *encoder) canReach(condition bit) bool {
	if e.reachability == nil {
		e.reachability = newQuery(e.ctx, &e.circuit, false)
	}
	return e.reachability.possible(e.path, condition)
}

// recurse runs f as the body of a recursive call. If it skips f, it raises a doubt.
func (e *encoder) recurse(f func()) {
	depth, conditionalDepth, callPath := e.depth, e.conditionalDepth, e.callPath
	defer func() { e.depth, e.conditionalDepth, e.callPath = depth, conditionalDepth, callPath }()
	if depth == 0 {
		e.tooDeep = false
	} else if e.path != callPath && e.path != yes {
		if !e.canReach(yes) {
			e.raise(yes)
			return
		}
		e.conditionalDepth++
	}
	e.depth, e.callPath = depth+1, e.path
	e.tooDeep = e.tooDeep || e.depth > maxRecursion || e.conditionalDepth > maxConditionalRecursion
	if e.tooDeep {
		e.unsupported("a recursion of this depth")
		return
	}
	f()
}
