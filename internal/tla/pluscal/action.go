package pluscal

import (
	"fmt"
	"slices"
	"strings"
)

// emitter writes the translation of a lowered algorithm.
type emitter struct {
	writer
	alg          *algorithm
	opts         Options
	checker      *checker
	needsPC      bool
	canTerminate bool

	vars       []string        // all variables, in the order of their declaration
	index      map[string]int  // the position of each variable in vars
	perProcess map[string]bool // variables that are functions of the process identifier
	self       expr            // the identifier of the current process; nil in a uniprocess algorithm
}

const or = ` \/ `

// changes records, for each variable, whether the action has assigned it so far.
type changes []bool

// inContext primes the variables that the action has already assigned, and
// applies each process's own variables to self.
func (g *emitter) inContext(e expr, changed changes, self expr) expr {
	return e.substitute(func(t item) expr {
		i, ok := g.index[t.text]
		if !ok {
			return nil
		}
		out := t.withText(t.text)
		if changed != nil && changed[i] {
			out = concat(out, symbol("'"))
		}
		// The algorithm's own expressions see the whole of pc and stack.
		if self != nil && g.perProcess[t.text] && (t.pos.Line == 0 || t.text != "pc" && t.text != "stack") {
			out = concat(out, subscript(self))
			g.grow(len(self))
		}
		return out
	})
}

func subscript(e expr) expr { return concat(symbol("["), e, symbol("]")) }

// takesSelf reports whether the actions of a unit have the parameter self.
func (g *emitter) takesSelf(u *unit) bool { return u.isSet || u.isProcedure && g.alg.main == nil }

func (g *emitter) selfOf(u *unit) expr {
	if g.takesSelf(u) {
		return generated("self")
	}
	return u.id
}

// applied returns the name of one of a unit's actions, with its argument.
func (g *emitter) applied(name string, u *unit) string {
	if g.takesSelf(u) {
		return name + "(self)"
	}
	return name
}

// unit writes the actions of a procedure or process, and their disjunction.
func (g *emitter) unit(u *unit) {
	g.self = g.selfOf(u)
	if !g.needsPC {
		name := u.name
		if u == g.alg.main {
			name = "Next"
		}
		g.action(g.applied(name, u), u.actions[0])
		return
	}
	for _, st := range u.actions {
		g.action(g.applied(st.label, u), st)
	}
	if u != g.alg.main {
		g.at = u.pos
		g.printf("%s == ", g.applied(u.name, u))
		indent := g.col + 3
		for i, name := range g.actionNames(u) {
			if i > 0 && g.col+len(or+name)+3 > g.opts.LineWidth {
				g.newline(indent)
				g.write(`\/ `)
			} else if i > 0 {
				g.write(or)
			}
			g.write(name)
		}
		g.endDefinition()
	}
}

func (g *emitter) actionNames(u *unit) []string {
	var names []string
	for _, st := range u.actions {
		names = append(names, g.applied(st.label, u))
	}
	return names
}

// inBody returns the position in the algorithm's body: for a statement of a macro, that of the call.
func (p Place) inBody() Pos {
	if p.Call.Line > 0 {
		return p.Call
	}
	return p.Pos
}

func (g *emitter) action(name string, st *step) {
	g.at = st.at.inBody()
	g.printf("%s == ", name)
	left, changed := g.col, make(changes, len(g.vars))
	all := make(changes, len(g.vars))
	for i := range all {
		all[i] = true
	}
	if g.needsPC {
		g.write(`/\ pc`)
		if g.self != nil {
			g.write("[")
			g.expr(g.self)
			g.write("]")
		}
		g.printf(` = "%s"`, st.label)
		g.newline(left)
	}
	if !g.needsPC && len(st.stmts) == 1 && g.assignsAll(st.stmts[0]) {
		g.stmt(st.stmts[0], changed)
	} else {
		g.conjunction(st.stmts, changed)
	}
	g.at = st.at.inBody()
	g.unchanged(left, changed, all, " ")
	g.endDefinition()
}

func (g *emitter) assignsAll(s *stmt) bool {
	assigned := map[string]bool{}
	block{stmts: []*stmt{s}}.walk(func(s *stmt) {
		for _, a := range s.assigns {
			assigned[a.name] = true
		}
	})
	return len(assigned) == len(g.vars)
}

func (g *emitter) conjunction(stmts []*stmt, changed changes) {
	left := g.col
	if len(stmts) == 0 {
		g.write(`/\ TRUE`)
	}
	for i, s := range stmts {
		if i > 0 {
			g.newline(left)
		}
		g.at = s.at.Pos
		g.write(`/\ `)
		g.stmt(s, changed)
	}
}

// unchanged writes a conjunct at column left for the variables that are in want and not in changed.
func (g *emitter) unchanged(left int, changed, want changes, padding string) {
	var names []string
	for i, name := range g.vars {
		if want[i] && !changed[i] {
			names = append(names, name)
		}
	}
	if len(names) == 0 {
		return
	}
	if g.col != left { // Otherwise this conjunct is the first one.
		g.newline(left)
	}
	switch {
	case len(names) > 1:
		g.write(`/\ UNCHANGED <<` + padding)
		if padding == "" {
			g.write(strings.Join(names, ", "))
		} else {
			g.commaList(names, g.col, g.opts.LineWidth)
		}
		g.write(padding + ">>")
	case len(names[0]) > 5:
		g.write(`/\ UNCHANGED ` + names[0])
	default:
		g.printf(`/\ %s' = %[1]s`, names[0])
	}
}

func (g *emitter) stmt(s *stmt, changed changes) {
	g.at = s.at.Pos
	left, e := g.col, g.inContext(s.expr, changed, g.self)
	switch s.kind {
	case assignStmt:
		g.assignments(s, changed)
	case skipStmt:
		g.write("TRUE")
	case awaitStmt:
		g.expr(e)
	case printStmt:
		g.write("PrintT(")
		g.expr(e)
		g.write(")")
	case assertStmt:
		g.write("Assert(")
		g.expr(e)
		g.write(", ")
		message := fmt.Sprintf(`"%s%v.")`, AssertionFailure, s.at)
		if g.col+len(message) >= g.opts.LineWidth {
			g.newline(left + len("Assert("))
		}
		g.write(message)
	case withStmt:
		if s.in {
			g.printf(`\E %s \in `, s.name)
			g.expr(e)
			g.write(":")
		} else {
			g.printf("LET %s == ", s.name)
			g.expr(e)
			g.write(" IN")
		}
		g.newline(left + 2)
		if body := s.blocks[0].stmts; len(body) == 1 {
			g.stmt(body[0], changed)
		} else {
			g.conjunction(body, changed)
		}
	case ifStmt:
		g.write("IF ")
		g.expr(e)
		g.branches(s, changed, " ", func(i int) {
			g.newline(left + 3)
			g.write([]string{"THEN ", "ELSE "}[i])
		})
	case eitherStmt:
		g.branches(s, changed, "", func(i int) {
			if i > 0 {
				g.newline(left)
			}
			g.write(`\/ `)
		})
	}
}

// AssertionFailure starts the message of an assert statement. The statement's position follows.
const AssertionFailure = "Failure of assertion at "

// branches writes the blocks of an if or either statement. Each block leaves
// unchanged the variables that only the other blocks assign.
func (g *emitter) branches(s *stmt, changed changes, padding string, introduce func(int)) {
	before := slices.Clone(changed)
	g.grow(len(changed) / 8)
	for _, b := range s.blocks {
		b.walk(func(s *stmt) {
			for _, a := range s.assigns {
				changed[g.variableOf(a)] = true
			}
		})
	}
	for i, b := range s.blocks {
		g.at = s.at.Pos
		introduce(i)
		left, inBranch := g.col, slices.Clone(before)
		isEmptyThen := s.kind == ifStmt && i == 0 && len(b.stmts) == 0
		if hasUnchanged := !slices.Equal(before, changed); !isEmptyThen || !hasUnchanged || g.opts.fillsEmptyThen {
			g.conjunction(b.stmts, inBranch)
		}
		g.at = s.at.Pos
		g.unchanged(left, inBranch, changed, padding)
	}
}

func (g *emitter) variableOf(a assignment) int {
	i, ok := g.index[a.name]
	if !ok {
		fail(a.at, "%s is not a variable of the algorithm; declare it after the keyword variables", a.name)
	}
	return i
}

// assignments writes a multiple assignment, with one equation for each variable.
func (g *emitter) assignments(s *stmt, changed changes) {
	slices.SortStableFunc(s.assigns, func(a, b assignment) int { return strings.Compare(a.name, b.name) })
	left, before := g.col, slices.Clone(changed)
	several := s.assigns[0].name != s.assigns[len(s.assigns)-1].name
	for rest := s.assigns; len(rest) > 0; {
		n := 1
		for n < len(rest) && rest[n].name == rest[0].name {
			n++
		}
		i := g.variableOf(rest[0])
		if changed[i] || n > 1 && slices.ContainsFunc(rest[:n], func(a assignment) bool { return len(a.selector) == 0 }) {
			fail(rest[0].at, "this step assigns to %s twice; put a label between the assignments", rest[0].name)
		}
		changed[i] = true
		if several {
			g.write(`/\ `)
		}
		g.equation(rest[:n], before)
		if rest = rest[n:]; len(rest) > 0 {
			g.newline(left)
		}
	}
}

func (g *emitter) equation(parts []assignment, before changes) {
	name := parts[0].name
	var own expr
	if g.self != nil && g.perProcess[name] {
		own = subscript(g.self)
	}
	g.printf("%s' = ", name)
	if own == nil && len(parts[0].selector) == 0 {
		g.operand(g.inContext(parts[0].value, before, g.self))
		return
	}
	g.printf("[%s EXCEPT ", name)
	left := g.col
	for i, a := range parts {
		if i > 0 {
			g.write(",")
			g.newline(left)
		}
		g.write("!")
		g.expr(concat(own, g.inContext(a.selector, before, g.self)))
		g.write(" = ")
		g.expr(g.inContext(a.value, before, g.self))
	}
	g.write("]")
}

// operand writes the right side of = or \in, in parentheses if it may need them.
func (g *emitter) operand(e expr) {
	if !mayBindLoosely(e) {
		g.checker.checkOperand(e)
		g.expr(e)
		return
	}
	g.write("(")
	g.expr(e)
	g.write(")")
}

// mayBindLoosely reports whether, outside all brackets, the expression has an
// operator that looks like a relation or a Boolean operator.
func mayBindLoosely(e expr) bool {
	depth := 0
	for i, t := range e {
		if t.breaks > 0 {
			break
		}
		depth += bracket(t.text)
		if depth != 0 || t.kind != tokSymbol && t.kind != tokNumber || bracket(t.text) != 0 {
			continue
		}
		switch text := t.text; {
		case text == `\`:
			if i+1 < len(e) && e[i+1].space == 0 && e[i+1].breaks == 0 {
				return true
			}
		case strings.HasPrefix(text, `\o`), text == `\X`, text[0] == '(':
		case strings.ContainsAny(text, `=#<>\`), text == "|-", text == "-|":
			return true
		}
	}
	return false
}

// bracket returns 1 for an opening bracket, -1 for a closing bracket, and otherwise 0.
func bracket(text string) int {
	switch text {
	case "(", "[", "{", "<<", "⟨":
		return 1
	case ")", "]", "]_", "}", ">>", ">>_", "⟩", "⟩_":
		return -1
	}
	return 0
}
