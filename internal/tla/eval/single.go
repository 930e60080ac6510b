package eval

// This file generates the successors of one action without evaluating the others.

import "slices"

// NextOf is Next for the action with the given index in Program.Actions.
func (m *Machine) NextOf(action int, s State, yield func(action int, successor State) bool) error {
	formulas, err := m.program.byAction()
	if err != nil {
		return err
	}
	return m.enumerate(formulas[action], s, yield)
}

// compileActions compiles the next-state relation once for each action.
func (p *Program) compileActions() (formulas []*Formula, err error) {
	formulas = make([]*Formula, len(p.actions))
	for i := 0; i < len(formulas) && err == nil; i++ {
		formulas[i], err = p.formula(p.spec.Next.Expr, firstActionRole+role(i), nil)
	}
	return formulas, err
}

// NextOf is Next for one action.
func (sp *Specializer) NextOf(action int) *Term {
	sp.l.single = &singleAction{action, map[Part]bool{}}
	defer func() { sp.l.single = nil }()
	return sp.Next()
}

// singleAction restricts a lowerer to the parts of the next-state relation that contain one action.
type singleAction struct {
	action int
	known  map[Part]bool
}

// isIn reports whether the action is in a part. A nil singleAction is in every part.
func (a *singleAction) isIn(p *Program, part Part) bool {
	if a == nil {
		return true
	}
	part.name.subaction = nil
	found, known := a.known[part]
	if !known {
		parts, action := p.Split(part)
		found = parts == nil && action == a.action || slices.ContainsFunc(parts, func(inner Part) bool { return a.isIn(p, inner) })
		a.known[part] = found
	}
	return found
}
