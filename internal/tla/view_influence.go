package tla

// This file finds the variables that can affect the steps of a search under a VIEW.

import (
	"slices"

	"mc/internal/base/collect"
	"mc/internal/tla/ir"
)

// withInfluences returns some variables outside the VIEW, and then each other one that a guard,
// a constraint or the new value of such a variable may read. The rest only record history.
func withInfluences(r *ir.Spec, variables []string) []string {
	formulas := slices.Concat(r.Constraints, r.ActionConstraints)
	if r.Next != nil {
		formulas = append(formulas, *r.Next)
	}
	isKept := func(name string) bool { return slices.Contains(variables, name) }
	w := influenceWalk{history: slices.DeleteFunc(omittedVariables(r), isKept), used: map[*ir.Param]bool{}, assigned: map[*ir.Expr][]string{}}
	for w.hasGrown = true; w.hasGrown; {
		w.hasGrown, w.seen = false, map[*ir.Expr]bool{}
		for _, f := range formulas {
			w.visit(f.Expr)
		}
	}
	return slices.Concat(variables, w.found)
}

// An influenceWalk looks for reads of the history variables outside their own updates.
// Each finding can make more expressions count, so the walk repeats until it has none.
type influenceWalk struct {
	history  []string           // the omitted variables that no such read has been found for
	found    []string           // the others
	used     map[*ir.Param]bool // the parameters that such a read can go through
	hasGrown bool
	seen     map[*ir.Expr]bool
	assigned map[*ir.Expr][]string // see assignedIn
}

func (w *influenceWalk) visit(e *ir.Expr) {
	if w.seen[e] || w.onlyUpdatesHistory(e) {
		return
	}
	w.seen[e] = true
	switch {
	case w.isHistory(e):
		w.keep(e.Var.Name)
	case e.Op == ir.In && w.isNextHistory(e.Args[0]): // An empty set disables the step.
		w.visit(e.Args[1])
		return
	case e.Op == ir.And:
		w.keepTested(e.Args)
	case e.Op == ir.ParamRef && !w.used[e.Param]:
		w.used[e.Param], w.hasGrown = true, true
	case e.Op == ir.Call:
		w.visit(e.Def.Body)
		for i, p := range e.Def.Params {
			if w.used[p] {
				w.visit(e.Args[i])
			}
		}
		return
	}
	for child := range e.Children() {
		w.visit(child)
	}
}

// keep adds a variable to the view, if it is still a history variable.
func (w *influenceWalk) keep(name string) {
	if i := slices.Index(w.history, name); i >= 0 {
		w.history, w.found, w.hasGrown = slices.Delete(w.history, i, i+1), append(w.found, name), true
	}
}

// keepTested keeps each variable that two conjuncts may assign, because the second assignment is a guard.
func (w *influenceWalk) keepTested(conjuncts []*ir.Expr) {
	var earlier []string
	for _, e := range conjuncts {
		own := w.assignedIn(e)
		for _, name := range own {
			if slices.Contains(earlier, name) {
				w.keep(name)
			}
		}
		earlier = append(earlier, own...)
	}
}

// assignedIn returns the variables that an action primes or keeps unchanged.
func (w *influenceWalk) assignedIn(e *ir.Expr) []string {
	names, isKnown := w.assigned[e]
	if isKnown {
		return names
	}
	w.assigned[e] = nil // A recursive operator leads back to e.
	switch e.Op {
	case ir.Prime, ir.Unchanged:
		names = variableNames(variablesIn(e))
	case ir.Call:
		names = slices.Clone(w.assignedIn(e.Def.Body))
		if v := assignedArgument(e); v.Op == ir.Var {
			names = append(names, v.Var.Name)
		}
	}
	for child := range e.Children() {
		names = collect.AppendNew(names, w.assignedIn(child)...)
	}
	w.assigned[e] = names
	return names
}

// onlyUpdatesHistory reports whether an action assigns history variables or keeps variables unchanged, in any state.
func (w *influenceWalk) onlyUpdatesHistory(e *ir.Expr) bool {
	otherwise := func(action *ir.Expr) bool { return !w.onlyUpdatesHistory(action) }
	switch e.Op {
	case ir.Eq:
		return w.isNextHistory(e.Args[0])
	case ir.Call:
		return w.isHistory(assignedArgument(e))
	case ir.Unchanged:
		return onlyKeepsVariables(e)
	case ir.If:
		return !slices.ContainsFunc(e.Args[1:], otherwise) && !ir.Contains(e, w.keepsOtherVariable)
	}
	return false
}

// assignedArgument returns v for a call such as Set(v, 1), where Set(x, n) == x' = n. Otherwise it returns the call.
func assignedArgument(call *ir.Expr) *ir.Expr {
	body := call.Def.Body
	if body.Op != ir.Eq || body.Args[0].Op != ir.Prime {
		return call
	}
	if i := slices.Index(call.Def.Params, body.Args[0].Args[0].Param); i >= 0 {
		return call.Args[i]
	}
	return call
}

func (w *influenceWalk) keepsOtherVariable(e *ir.Expr) bool {
	return e.Op == ir.Unchanged && slices.ContainsFunc(viewComponents(e.Args[0]), func(c *ir.Expr) bool { return !w.isHistory(c) })
}

func (w *influenceWalk) isNextHistory(e *ir.Expr) bool {
	return e.Op == ir.Prime && w.isHistory(e.Args[0])
}

func (w *influenceWalk) isHistory(e *ir.Expr) bool {
	return e.Op == ir.Var && slices.Contains(w.history, e.Var.Name)
}
