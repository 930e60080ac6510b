package tla

// This file finds the variables that can affect the steps of a search under a VIEW.

import (
	"slices"

	"mc/internal/base/collect"
	"mc/internal/tla/ir"
)

// withInfluences returns some variables outside the VIEW, and then each other one that a guard,
// a constraint or the new value of a variable in that view may read. The rest only record history.
func withInfluences(r *ir.Spec, variables []string) []string {
	isKept := func(name string) bool { return slices.Contains(variables, name) }
	w := influenceWalk{history: slices.DeleteFunc(omittedVariables(r), isKept), used: map[*ir.Param]bool{}, assigned: map[*ir.Expr][]string{}}
	for w.hasGrown = true; w.hasGrown; {
		w.hasGrown, w.actions, w.values = false, map[*ir.Expr]bool{}, map[*ir.Expr]bool{}
		for _, f := range slices.Concat(r.Constraints, r.ActionConstraints) { // A constraint assigns nothing, so even h' = h is a test.
			w.visitValue(f.Expr)
		}
		if r.Next != nil {
			w.visitAction(r.Next.Expr)
		}
	}
	return slices.Concat(variables, w.found)
}

// An influenceWalk looks for reads of the history variables outside their own updates.
// Each finding can make more expressions count, so the walk repeats until it has none.
type influenceWalk struct {
	history         []string           // the omitted variables that no such read has been found for
	found           []string           // the others
	used            map[*ir.Param]bool // the parameters that such a read can go through
	hasGrown        bool
	actions, values map[*ir.Expr]bool     // the expressions that this round has visited in either role
	assigned        map[*ir.Expr][]string // see assignedIn
}

// visitAction skips the updates of history variables in the usual forms of an action. In any
// other form, such as a \A or an argument, even an update counts as a read, because it may be a guard.
func (w *influenceWalk) visitAction(e *ir.Expr) {
	if w.actions[e] || w.onlyUpdatesHistory(e) {
		return
	}
	w.actions[e] = true
	switch {
	case e.Op == ir.Call && !e.Def.Recursive:
		w.visitAction(e.Def.Body)
		w.visitArguments(e)
		return
	case e.Op == ir.In && w.isNextHistory(e.Args[0]): // An empty set disables the step.
		w.visitValue(e.Args[1])
		return
	case e.Op == ir.And:
		w.keepTested(e.Args)
	}
	branches := branchesOf(e)
	if branches == nil {
		w.visitValue(e)
		return
	}
	for child := range e.Children() {
		if slices.Contains(branches, child) {
			w.visitAction(child)
		} else {
			w.visitValue(child)
		}
	}
}

// branchesOf returns the actions of which a junction, a \E, a LET, an IF or a CASE consists.
func branchesOf(e *ir.Expr) (branches []*ir.Expr) {
	switch e.Op {
	case ir.And, ir.Or, ir.Exists, ir.Let:
		return e.Args
	case ir.If:
		return e.Args[1:]
	case ir.Case:
		for i, arg := range e.Args {
			if i%2 == 1 || i == len(e.Args)-1 {
				branches = append(branches, arg)
			}
		}
	}
	return branches
}

// visitValue keeps every variable that an expression mentions.
func (w *influenceWalk) visitValue(e *ir.Expr) {
	if w.values[e] {
		return
	}
	w.values[e] = true
	switch {
	case e.Op == ir.Var:
		w.keep(e.Var.Name)
	case e.Op == ir.ParamRef && !w.used[e.Param]:
		w.used[e.Param], w.hasGrown = true, true
	case e.Op == ir.Call:
		w.visitValue(e.Def.Body)
		w.visitArguments(e)
		return
	}
	for child := range e.Children() {
		w.visitValue(child)
	}
}

// visitArguments visits the arguments that a definition uses for more than history.
func (w *influenceWalk) visitArguments(call *ir.Expr) {
	for i, p := range call.Def.Params {
		if w.used[p] {
			w.visitValue(call.Args[i])
		}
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
	switch e.Op {
	case ir.Eq:
		return w.isNextHistory(e.Args[0])
	case ir.Call:
		return w.isHistory(assignedArgument(e))
	case ir.Unchanged:
		return !slices.ContainsFunc(viewComponents(e.Args[0]), func(c *ir.Expr) bool { return substitute(c).Op != ir.Var })
	}
	return false
}

// substitute returns the expression that INSTANCE has substituted for a variable, or else e.
func substitute(e *ir.Expr) *ir.Expr {
	for e.Op == ir.Substituted {
		e = e.Args[0]
	}
	return e
}

// assignedArgument returns v for a call such as Set(v, 1), where Set(x, n) == x' = n. Otherwise it returns the call.
func assignedArgument(call *ir.Expr) *ir.Expr {
	body := call.Def.Body
	if body.Op != ir.Eq || body.Args[0].Op != ir.Prime {
		return call
	}
	if i := slices.Index(call.Def.Params, body.Args[0].Args[0].Param); i >= 0 {
		return substitute(call.Args[i])
	}
	return call
}

func (w *influenceWalk) isNextHistory(e *ir.Expr) bool {
	return e.Op == ir.Prime && w.isHistory(substitute(e.Args[0]))
}

func (w *influenceWalk) isHistory(e *ir.Expr) bool {
	return e.Op == ir.Var && slices.Contains(w.history, e.Var.Name)
}
