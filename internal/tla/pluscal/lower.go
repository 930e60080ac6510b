package pluscal

import (
	"fmt"
	"slices"
	"strings"
)

// lowering turns control flow into assignments to pc and stack. Each label
// becomes an action, which contains no while, goto, call, return or label.
//
// Lowering rewrites the blocks of some statements in place and copies others.
// The difference is visible only in the algorithm's checksum: see checksum.go.
type lowering struct {
	procedures map[string]*unit
	unit       *unit
	omitPC     bool
	budget     *budget
}

// controlFlow decides whether the translation needs the variable pc, and whether
// the algorithm can terminate. Both tests are syntactic.
func controlFlow(a *algorithm) (needsPC, canTerminate bool) {
	needsPC, canTerminate = len(a.procedures) > 0 || len(a.gotos) > 0 || a.before15(), true
	for _, u := range a.units() {
		if u.isProcedure {
			continue
		}
		first := u.body.steps[0].stmts
		loop := first[0]
		endless := len(u.body.steps) == 1 && len(first) == 1 && loop.kind == whileStmt && loop.expr.is("TRUE")
		canTerminate = canTerminate && !endless
		needsPC = needsPC || !endless || loop.hasLabels || len(u.plus)+len(u.minus) > 0
	}
	return needsPC, canTerminate || a.gotos["Done"]
}

func lower(a *algorithm, needsPC bool, b *budget) {
	l := lowering{procedures: a.proceduresByName(), omitPC: !needsPC, budget: b}
	for _, l.unit = range a.units() {
		end := "Done"
		if l.unit.isProcedure {
			end = "Error"
		}
		l.unit.actions = l.steps(l.unit.body.steps, end)
	}
}

// firstLabel returns the label of the first step, or next if there is no step.
func firstLabel(steps []*step, next string) string {
	if len(steps) > 0 {
		return steps[0].label
	}
	return next
}

// steps returns the actions for a sequence of steps, after which control goes to next.
func (l *lowering) steps(steps []*step, next string) []*step {
	var actions []*step
	for i, st := range steps {
		action, after := &step{label: st.label, at: st.at}, firstLabel(steps[i+1:], next)
		actions = append(actions, action)
		loop := st.stmts[0]
		if loop.kind != whileStmt {
			var inner []*step
			action.stmts, inner = l.thenGoto(st.stmts, after, st.at)
			actions = append(actions, inner...)
			continue
		}
		body := loop.blocks[0]
		repeat, inBody := l.thenGoto(body.stmts, firstLabel(body.steps, st.label), st.at)
		exit, inExit := l.thenGoto(st.stmts[1:], after, st.at)
		actions = append(append(actions, l.steps(body.steps, st.label)...), inBody...)
		if e := loop.expr; e.is("TRUE") || len(e) == 3 && e[0].text == "(" && e[1].text == "TRUE" {
			action.stmts = repeat
			continue
		}
		action.stmts = []*stmt{{kind: ifStmt, at: loop.at, expr: loop.expr, blocks: []block{{stmts: repeat}, {stmts: exit}}}}
		actions = append(actions, inExit...)
	}
	return actions
}

// thenGoto is like sequence, but always sets pc.
func (l *lowering) thenGoto(stmts []*stmt, next string, at Place) (out []*stmt, inner []*step) {
	out, inner, setsPC := l.sequence(stmts, next)
	if !setsPC && !l.omitPC {
		out = append(out, setPC(next, at))
	}
	return out, inner
}

// sequence lowers statements that have no labels of their own. By the label
// rules, only the last of them can transfer control or contain labels.
func (l *lowering) sequence(stmts []*stmt, next string) (out []*stmt, inner []*step, setsPC bool) {
	if len(stmts) == 0 {
		return nil, nil, false
	}
	out = slices.Clone(stmts)
	last, front := stmts[len(stmts)-1], out[:len(out)-1]
	switch last.kind {
	case gotoStmt:
		return append(front, setPC(last.target, last.at)), nil, true
	case returnStmt:
		return append(front, l.returnFrom(last.at)...), nil, true
	case callStmt, callGotoStmt, callReturnStmt:
		return append(front, l.call(last, next)...), nil, true
	}
	if last.hasLabels {
		s, inner := l.branchesWithLabels(last, next)
		return append(front, s), inner, true
	}
	done := make([]bool, len(last.blocks))
	for i := range last.blocks {
		last.blocks[i].stmts, _, done[i] = l.sequence(last.blocks[i].stmts, next)
	}
	if setsPC = slices.Contains(done, true); setsPC {
		for i := range last.blocks {
			if b := &last.blocks[i]; !done[i] {
				b.stmts = append(b.stmts, setPC(next, last.at))
			}
		}
	}
	return out, nil, setsPC
}

func (l *lowering) branchesWithLabels(s *stmt, next string) (*stmt, []*step) {
	flat := &stmt{kind: s.kind, at: s.at, expr: s.expr}
	var actions, nested []*step
	for i, b := range s.blocks {
		stmts, inner := l.thenGoto(b.stmts, firstLabel(b.steps, next), s.at)
		flat.blocks = append(flat.blocks, block{stmts: stmts})
		if len(b.stmts) > 0 {
			s.blocks[i].stmts = stmts
		}
		if s.kind == eitherStmt {
			actions = append(actions, inner...)
		} else {
			nested = append(nested, inner...)
		}
		actions = append(actions, l.steps(b.steps, next)...)
	}
	return flat, append(actions, nested...)
}

func assign(name string, value expr, at Place) *stmt {
	return &stmt{at: at, assigns: []assignment{{name: name, at: at, value: value}}}
}

func setPC(label string, at Place) *stmt { return assign("pc", generated(`"`+label+`"`), at) }

// saved returns the value that the top of the stack holds for a variable.
func saved(name string) expr { return generated("Head(stack)." + name) }

func (l *lowering) returnFrom(at Place) []*stmt {
	stmts := []*stmt{assign("pc", saved("pc"), at)}
	for _, v := range l.unit.frame() {
		stmts = append(stmts, assign(v.name, saved(v.name), at))
	}
	return append(stmts, assign("stack", generated("Tail(stack)"), at))
}

// call pushes a frame, passes the arguments, initializes the callee's variables
// and jumps to the callee. A call that is followed by a return replaces the
// caller's frame, or reuses it if the procedure calls itself.
func (l *lowering) call(s *stmt, next string) []*stmt {
	callee := l.procedures[s.name]
	pass := &stmt{at: s.at}
	add := func(name string, value expr) {
		pass.assigns = append(pass.assigns, assignment{name: name, at: s.at, value: value})
	}
	switch {
	case s.kind == callStmt:
		add("stack", push(callee, `"`+next+`"`, "stack"))
	case s.kind == callGotoStmt:
		add("stack", push(callee, `"`+s.target+`"`, "stack"))
	case callee != l.unit:
		add("stack", push(callee, "Head(stack).pc", "Tail(stack)"))
		for _, v := range l.unit.locals {
			add(v.name, saved(v.name))
		}
	}
	for i, v := range callee.params {
		add(v.name, s.args[i])
	}
	var stmts []*stmt
	if len(pass.assigns) > 0 {
		stmts = append(stmts, pass)
	}
	for _, v := range callee.locals {
		l.budget.spend(len(v.value), s.at)
		stmts = append(stmts, assign(v.name, v.value, s.at))
	}
	return append(stmts, setPC(callee.body.steps[0].label, s.at))
}

// push returns the stack that has a frame for the callee on top of rest.
func push(callee *unit, returnTo, rest string) expr {
	var b strings.Builder
	fmt.Fprintf(&b, "<< [ procedure |->  \"%s\",\n     pc        |->  %s", callee.name, returnTo)
	for _, v := range callee.frame() {
		fmt.Fprintf(&b, ",\n     %-9s |->  %[1]s", v.name)
	}
	return generated(b.String() + " ] >>\n \\o " + rest)
}
