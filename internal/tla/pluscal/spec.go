package pluscal

import "slices"

// translation writes everything between the BEGIN TRANSLATION and END TRANSLATION lines.
func (g *emitter) translation(comments []string) {
	a := g.alg
	g.at = a.pos
	for _, c := range comments {
		g.write(c)
		g.newline(0)
	}
	g.declarations()
	if a.main == nil {
		g.procSet()
	}
	g.init()
	for _, u := range a.units() {
		g.unit(u)
	}
	g.at = a.pos
	done := `pc = "Done"`
	if a.main == nil {
		done = `\A self \in ProcSet: pc[self] = "Done"`
	}
	stutters := g.canTerminate && !g.opts.NoDoneDisjunct
	if stutters {
		g.write("(* Allow infinite stuttering to prevent deadlock on termination. *)")
		g.newline(0)
		if a.main == nil {
			g.write(`Terminating == /\ ` + done)
			g.newline(len("Terminating == "))
		} else {
			g.write("Terminating == " + done + " ")
		}
		g.write(`/\ UNCHANGED vars`)
		g.endDefinition()
	}
	if g.needsPC || a.main == nil {
		g.next(stutters)
	}
	g.spec()
	if g.canTerminate {
		g.at = a.pos
		g.printf("Termination == <>(%s)", done)
		g.endDefinition()
	}
}

func (g *emitter) declarations() {
	a := g.alg
	g.index, g.perProcess = map[string]int{}, map[string]bool{}
	g.declared = map[string]Pos{}
	defer func() { g.declared, g.at = nil, a.pos }()
	declare := func(name string, perProcess bool) {
		g.index[name], g.perProcess[name] = len(g.vars), perProcess
		g.vars = append(g.vars, name)
	}
	if g.needsPC {
		declare("pc", true)
	}
	for _, v := range a.globals {
		declare(v.name, false)
		g.declared[v.name] = v.pos
	}
	if len(a.procedures) > 0 {
		declare("stack", true)
	}
	globals := len(g.vars)
	for _, u := range a.units() {
		for _, v := range slices.Concat(u.params, u.locals) {
			declare(v.name, g.takesSelf(u))
			g.declared[v.name] = v.pos
		}
	}
	if len(g.vars) == 0 {
		failAt(a.pos, "the algorithm has no variables, so it has no states; declare a variable")
	}
	if a.usesDefault {
		g.write("CONSTANT defaultInitValue")
		g.newline(0)
	}
	if len(a.defs) == 0 {
		g.variables(g.vars)
	} else {
		g.variables(g.vars[:globals])
		g.write("(* define statement *)")
		g.newline(0)
		g.expr(a.defs)
		g.endDefinition()
		if globals == len(g.vars) {
			g.newline(0)
		}
		g.variables(g.vars[globals:])
	}
	g.write("vars == << ")
	g.commaList(g.vars, g.col, g.opts.LineWidth-1)
	if g.col+len(" >>") >= g.opts.LineWidth {
		g.newline(len("vars =="))
	}
	g.write(" >>")
	g.endDefinition()
}

func (g *emitter) variables(names []string) {
	switch len(names) {
	case 0:
		return
	case 1:
		g.write("VARIABLE ")
	default:
		g.write("VARIABLES ")
	}
	g.commaList(names, g.col, g.opts.LineWidth-1)
	g.endDefinition()
}

func (g *emitter) procSet() {
	g.write("ProcSet == ")
	for i, u := range g.alg.processes {
		g.at = u.pos
		if i > 0 {
			g.write(` \cup `)
		}
		brackets := "{}"
		if u.isSet {
			brackets = "()"
		}
		g.write(brackets[:1])
		g.expr(u.id)
		g.write(brackets[1:])
	}
	g.endDefinition()
}

func (g *emitter) init() {
	a := g.alg
	g.at = a.pos
	g.write("Init == ")
	left := g.col
	startLine := func(at Pos, text string) {
		if g.col > left {
			g.newline(left)
		}
		g.at = at
		g.write(text)
	}
	group := func(comment string, vars []*variable, u *unit) {
		for i, v := range vars {
			if i == 0 {
				startLine(v.pos, "(* "+comment+" *)")
			}
			startLine(v.pos, `/\ `+v.name)
			g.initialValue(v, u)
		}
	}
	group("Global variables", a.globals, &unit{})
	for _, u := range a.procedures {
		group("Procedure "+u.name, slices.Concat(u.params, u.locals), u)
	}
	for _, u := range a.processes {
		group("Process "+u.name, u.locals, u)
	}
	switch {
	case len(a.procedures) > 0 && a.main != nil:
		startLine(a.pos, `/\ stack = << >>`)
	case len(a.procedures) > 0:
		startLine(a.pos, `/\ stack = [self \in ProcSet |-> << >>]`)
	}
	if g.needsPC {
		startLine(a.pos, `/\ pc = `)
		g.initialPC()
	}
	g.endDefinition()
}

func (g *emitter) initialValue(v *variable, u *unit) {
	if v.in {
		g.write(` \in `)
	} else {
		g.write(" = ")
	}
	switch {
	case u.id != nil && !u.isSet:
		g.checker.checkOperand(v.value)
		g.expr(v.value)
		return
	case !g.takesSelf(u):
		g.operand(v.value)
		return
	case u.isProcedure:
		g.write(`[ self \in ProcSet |-> `)
		g.expr(g.inContext(v.value, nil, g.selfOf(u)))
	case v.in:
		g.write("[")
		g.expr(u.id)
		g.write(" -> ")
		id := slices.Clone(u.id)
		id[0].space += 2
		g.expr(g.inContext(v.value, nil, concat(generated(`CHOOSE self \in`), id, generated("x : TRUE")[1:])))
	default:
		g.write(`[self \in `)
		g.expr(u.id)
		g.write(" |-> ")
		g.expr(g.inContext(v.value, nil, g.selfOf(u)))
	}
	g.write("]")
}

func (g *emitter) initialPC() {
	a := g.alg
	if a.main != nil {
		g.printf(`"%s"`, a.main.actions[0].label)
		return
	}
	g.write(`[self \in ProcSet |-> `)
	left := g.col
	for i, u := range a.processes {
		g.at = u.pos
		if i > 0 {
			g.newline(left + 2)
			g.write("[] ")
		} else if len(a.processes) > 1 {
			g.write("CASE ")
		}
		if len(a.processes) > 1 {
			if u.isSet {
				g.write(`self \in `)
			} else {
				g.write("self = ")
			}
			g.expr(u.id)
			g.write(" -> ")
		}
		g.printf(`"%s"`, u.actions[0].label)
	}
	g.write("]")
}

func (g *emitter) next(stutters bool) {
	a := g.alg
	g.write("Next == ")
	left := g.col
	var plain, procedures []string
	for _, u := range a.units() {
		switch {
		case u == a.main:
			plain = append(plain, g.actionNames(u)...)
		case !g.takesSelf(u):
			plain = append(plain, u.name)
		case u.isProcedure:
			procedures = append(procedures, g.applied(u.name, u))
		}
	}
	another := func() {
		if g.col > left {
			g.newline(left + 3)
			g.write(`\/ `)
		}
	}
	for _, line := range fill(plain, g.opts.LineWidth-len(`Next == \/ `+or)) {
		another()
		g.write(line)
	}
	if len(procedures) > 0 {
		another()
		g.procedureSteps(procedures)
	}
	for _, u := range a.processes {
		if u.isSet {
			g.at = u.pos
			another()
			g.write(`(\E self \in `)
			g.expr(u.id)
			g.printf(": %s(self))", u.name)
		}
	}
	if stutters {
		g.at = a.pos
		another()
		g.write("Terminating")
	}
	g.endDefinition()
}

// procedureSteps writes the disjunct of Next in which a process takes a step of a procedure.
func (g *emitter) procedureSteps(names []string) {
	const prefix = `(\E self \in ProcSet: `
	g.write(prefix)
	lines := fill(names, g.opts.LineWidth-len(`Next == \/ `+prefix+`\/ `+or))
	left := g.col
	for i, line := range lines {
		if i > 0 {
			g.newline(left)
		}
		if len(lines) > 1 {
			g.write(or)
		}
		g.write(line)
	}
	g.write(")")
}

// fill joins disjuncts into lines of about the given width.
func fill(names []string, width int) []string {
	var lines []string
	for _, name := range names {
		if n := len(lines) - 1; n >= 0 && len(lines[n])+len(name) <= width {
			lines[n] += or + name
		} else {
			lines = append(lines, name)
		}
	}
	return lines
}
