package eval

// This file finds all actions that lack a variable, after a search has met the first one.

import (
	"slices"

	"mc/internal/tla/ir"
)

// actionsWithout returns the actions with a branch that does not mention the next value of a variable.
func (p *Program) actionsWithout(variable int) (names []string) {
	uses, seen := nextValueUses{variable, map[nextValueUse]bool{}}, map[Part]bool{}
	var visit func(*ir.Expr, naming)
	visit = func(e *ir.Expr, name naming) {
		if seen[Part{e, name}] || uses.always(e, false) {
			return
		}
		seen[Part{e, name}] = true
		parts, name := p.split(e, name)
		for _, part := range parts {
			visit(part, name)
		}
		if parts == nil && !slices.Contains(names, name.Name) {
			names = append(names, name.Name)
		}
	}
	visit(p.spec.Next.Expr, p.wholeRelation())
	return names
}

type nextValueUse struct {
	expr   *ir.Expr
	primed bool
}

type nextValueUses struct {
	variable int
	known    map[nextValueUse]bool
}

// always reports whether every branch of e may assign the variable. A branch that is FALSE needs no assignment.
func (u nextValueUses) always(e *ir.Expr, primed bool) (found bool) {
	key := nextValueUse{e, primed}
	if found, ok := u.known[key]; ok {
		return found
	}
	u.known[key] = false // for recursive calls
	defer func() { u.known[key] = found }()
	lacks := func(branch *ir.Expr) bool {
		return !u.always(branch, primed) && (branch.Op != ir.Bool || branch.Int != 0)
	}
	switch e.Op {
	case ir.Var:
		return primed && e.Var.Index == u.variable
	case ir.Prime, ir.Unchanged:
		return u.always(e.Args[0], true)
	case ir.Or:
		return e.Level >= ir.ActionLevel && !slices.ContainsFunc(e.Args, lacks)
	case ir.If:
		return e.Level >= ir.ActionLevel && !slices.ContainsFunc(e.Args[1:], lacks)
	case ir.Call: // An action can prime a variable that it receives as an argument.
		if u.always(e.Def.Body, primed) || e.Level >= ir.ActionLevel && slices.ContainsFunc(e.Args, func(a *ir.Expr) bool { return a.Op == ir.Var && u.always(a, true) }) {
			return true
		}
	}
	return slices.ContainsFunc(e.Args, func(a *ir.Expr) bool { return u.always(a, primed) })
}
