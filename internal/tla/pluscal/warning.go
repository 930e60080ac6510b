package pluscal

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// Warning marks a place where pcal.trans, and therefore this package, gives an
// algorithm another meaning than its text suggests.
type Warning struct {
	Pos
	// Msg names the other lines that are involved, and gives a remedy.
	Msg string
	// IfDeclared, unless empty, is a name. The warning applies only if the module declares
	// or imports that name before the end of the translation, which this package can only guess.
	IfDeclared string
}

// maxWarnings limits the warnings about one algorithm.
const maxWarnings = 20

// checker looks for the known faults of pcal.trans in a syntax tree whose
// blocks are not yet split into steps.
type checker struct {
	alg      *algorithm
	line     func(Pos) int // the line in the user's file
	budget   *budget
	callers  map[*unit][]*unit
	calls    map[*unit][]call // including those that macros contain
	declares map[*unit]map[string]*variable
	labels   []label
	warnings []Warning
}

type call struct {
	*stmt
	callee *unit
}

// newChecker must be called after addLabels has validated the calls, and before rename.
func newChecker(a *algorithm, line func(Pos) int, b *budget) *checker {
	c := &checker{alg: a, line: line, budget: b, callers: map[*unit][]*unit{}, calls: map[*unit][]call{}, declares: map[*unit]map[string]*variable{}}
	procedures := a.proceduresByName()
	for _, u := range a.units() {
		c.declares[u] = map[string]*variable{}
		for _, v := range u.frame() {
			c.declares[u][v.name] = v
		}
		u.body.walk(func(s *stmt) {
			if s.label != "" && s.labelAt.Line > 0 {
				c.labels = append(c.labels, label{s, s.label, u})
			}
			if s.isCall() {
				callee := procedures[s.name]
				c.calls[u] = append(c.calls[u], call{s, callee})
				c.callers[callee] = append(c.callers[callee], u)
			}
		})
	}
	return c
}

func (s *stmt) isCall() bool {
	return s.kind == callStmt || s.kind == callGotoStmt || s.kind == callReturnStmt
}

func (c *checker) warn(at Pos, format string, args ...any) {
	c.add(Warning{Pos: at, Msg: fmt.Sprintf(format, args...)})
}

// add limits the conditional warnings separately, so that they cannot displace the others.
func (c *checker) add(w Warning) {
	alike := 0
	for _, old := range c.warnings {
		if (old.IfDeclared == "") == (w.IfDeclared == "") {
			alike++
		}
	}
	if alike < maxWarnings && !slices.Contains(c.warnings, w) {
		c.warnings = append(c.warnings, w)
	}
}

// check must be called after rename and closeCalls. The context is the text of the module before the algorithm.
func (c *checker) check(context string, option Fairness) {
	c.checkCaptures(context)
	c.checkScopes()
	for _, u := range c.alg.procedures {
		c.checkTailCalls(u)
	}
	for _, u := range c.alg.processes {
		if u.fairness != unfair && option != NoFairness {
			c.checkFairness(u)
		}
		if u.isSet {
			c.checkInitialSets(u)
		}
	}
}

func (c *checker) result() []Warning {
	slices.SortStableFunc(c.warnings, func(a, b Warning) int { return cmp.Compare(a.Offset, b.Offset) })
	return c.warnings
}

// checkCaptures reports the names that a macro's argument replaced by mistake. A name
// that means nothing outside the calling macro is taken to be a deliberate use of its parameter.
func (c *checker) checkCaptures(context string) {
	known, mentioned := map[string]bool{"self": true, "pc": true}, map[string]bool{}
	for _, word := range strings.FieldsFunc(context, func(r rune) bool { return r > '~' || !isWordByte(byte(r)) }) {
		mentioned[word] = true
	}
	for _, t := range c.alg.defs {
		mentioned[t.text] = true
	}
	for _, v := range c.alg.globals {
		known[v.name] = true
	}
	imports, locals := importsUnknownNames(context), map[string]*variable{}
	for _, u := range c.alg.units() {
		maps.Copy(locals, c.declares[u])
	}
	for _, u := range c.alg.units() {
		visible, bound := c.declares[u], map[string]bool{}
		if u.isProcedure { // A procedure can use the variables of its callers.
			visible = locals
		}
		u.body.walk(func(s *stmt) {
			if s.kind == withStmt {
				bound[s.name] = true
			}
			for _, x := range s.captures {
				w := Warning{Pos: x.pos, Msg: fmt.Sprintf("the PlusCal translator replaces this %s with the argument of the macro call at line %d, although it is not the parameter %[1]s of %[3]s (line %[4]d); rename the parameter",
					x.name, c.line(x.call), x.macro.name, c.line(x.macro.pos))}
				if x.bound || known[x.name] || bound[x.name] || visible[x.name] != nil {
					c.add(w)
				} else if imports || mentioned[x.name] {
					w.IfDeclared = x.name
					c.add(w)
				}
			}
		})
	}
}

var (
	importPattern   = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`\b(?:EXTENDS|INSTANCE)\s+(\w+(?:\s*,\s*\w+)*)`) })
	standardModules = set(`Naturals Integers Reals Sequences FiniteSets Bags TLC TLAPS`)
)

// importsUnknownNames reports whether the text imports a module that could declare any name.
func importsUnknownNames(context string) bool {
	for _, m := range importPattern().FindAllStringSubmatch(context, -1) {
		for name := range strings.SplitSeq(m[1], ",") {
			if !standardModules[strings.TrimSpace(name)] {
				return true
			}
		}
	}
	return false
}

// checkScopes reports uses of the variables of another process or procedure. The
// translation has one namespace, in which a name denotes its last declaration.
func (c *checker) checkScopes() {
	owners := map[string]*unit{}
	for _, u := range c.alg.units() {
		for _, v := range u.frame() {
			owners[v.name] = u
		}
	}
	for _, u := range c.alg.units() {
		seen := map[string]bool{}
		use := func(name string, at Pos) {
			owner := owners[name]
			if owner == nil || owner == u || seen[name] {
				return
			}
			seen[name] = true
			v := owner.frame()[slices.IndexFunc(owner.frame(), func(v *variable) bool { return v.name == name })]
			switch other := c.outsideScope(u, owner, name); {
			case other == u:
				c.warn(at, "%v does not declare %s, so the PlusCal translator uses the variable of %v (line %d); declare the variable here, or make it global",
					u, name, owner, c.line(v.pos))
			case other != nil:
				c.warn(at, "the PlusCal translator takes %s to be the variable of %v (line %d), even when %v (line %d) calls %s; pass the value as an argument, or use a global variable",
					name, owner, c.line(v.pos), other, c.line(other.pos), u.name)
			}
		}
		for _, v := range u.frame() {
			v.value.names(use)
		}
		u.body.walk(func(s *stmt) { s.names(use) })
	}
}

// outsideScope follows the callers of u, and returns one for which a name does not denote
// the variable of owner, or nil. A procedure may use a variable of a unit that all its calls come from.
func (c *checker) outsideScope(u, owner *unit, name string) *unit {
	seen := map[*unit]bool{owner: true}
	for todo := []*unit{u}; len(todo) > 0; todo = todo[1:] {
		if next := todo[0]; !seen[next] {
			if !next.isProcedure || c.declares[next][name] != nil {
				return next
			}
			seen[next] = true
			c.budget.spend(len(c.callers[next])/8, Place{Pos: u.pos})
			todo = append(todo, c.callers[next]...)
		}
	}
	return nil
}

// reach visits one call of each procedure that the first calls lead to, with the first call that leads to it.
func (c *checker) reach(first []call, visit func(origin, next call)) {
	seen := map[*unit]bool{}
	for _, origin := range first {
		for todo := []call{origin}; len(todo) > 0; todo = todo[1:] {
			if next := todo[0]; !seen[next.callee] {
				seen[next.callee] = true
				visit(origin, next)
				c.budget.spend(len(c.calls[next.callee])/8, origin.at)
				todo = append(todo, c.calls[next.callee]...)
			}
		}
	}
}

// checkFairness reports the procedures of a fair process that its fairness condition omits.
func (c *checker) checkFairness(u *unit) {
	c.reach(c.calls[u], func(_, next call) {
		if !slices.Contains(u.calls, next.callee.name) && next.at.Call.Line > 0 {
			c.warn(next.at.Pos, "the PlusCal translator does not extend the fairness of %v (line %d) to the procedure %s, because the call is in a macro (used at line %d); move the call out of the macro",
				u, c.line(u.pos), next.callee.name, c.line(next.at.Call))
		}
	})
}

// checkTailCalls reports each "call Q(); return" in a recursive procedure that then reads
// a parameter. The translation restores the procedure's local variables, but not its parameters.
func (c *checker) checkTailCalls(u *unit) {
	leaves := func(k call) bool { return k.kind == callReturnStmt && k.callee != u }
	if len(u.params) == 0 || !slices.ContainsFunc(c.calls[u], leaves) {
		return
	}
	reads := c.parameterReads(u)
	resumed := slices.DeleteFunc(slices.Clone(c.calls[u]), func(k call) bool { return reads[k.stmt] == "" })
	c.reach(resumed, func(origin, next call) {
		for _, k := range c.calls[u] {
			if next.callee == u && leaves(k) {
				c.warn(k.at.Pos, "the PlusCal translator does not restore the parameters of %s when a return directly follows a call, so %s has a wrong value after the recursive call at line %d; put a label before the return",
					u.name, reads[origin.stmt], c.line(origin.at.inBody()))
			}
		}
	})
}

// parameterReads returns, for each call in a procedure, a parameter that the procedure may use afterwards.
func (c *checker) parameterReads(u *unit) map[*stmt]string {
	params := map[string]bool{}
	for _, v := range u.params {
		params[v.name] = true
	}
	readers := map[string]string{} // the parameter that each other procedure uses
	own := func(s *stmt) (param string) {
		if s.isCall() {
			param = readers[s.name]
		}
		s.names(func(name string, _ Pos) {
			if params[name] {
				param = name
			}
		})
		return param
	}
	within := func(b block) (param string) {
		b.walk(func(s *stmt) { param = cmp.Or(param, own(s)) })
		return param
	}
	var todo []*unit
	c.reach(c.calls[u], func(_, next call) { todo = append(todo, next.callee) })
	for ; len(todo) > 0; todo = todo[1:] {
		if p := todo[0]; p != u && p.isProcedure && readers[p.name] == "" {
			c.budget.spend(1+len(p.body.stmts)/8, Place{Pos: u.pos})
			if readers[p.name] = within(p.body); readers[p.name] != "" {
				todo = append(todo, c.callers[p]...)
			}
		}
	}
	reads, anywhere := map[*stmt]string{}, within(u.body)
	var scan func(b block, after string) string
	scan = func(b block, after string) string {
		for _, s := range slices.Backward(b.stmts) {
			switch s.kind {
			case returnStmt, callReturnStmt:
				after = ""
			case gotoStmt, callGotoStmt:
				after = anywhere
			case whileStmt:
				after = cmp.Or(after, within(block{stmts: []*stmt{s}}))
			}
			reads[s] = after
			before := own(s)
			for _, inner := range s.blocks {
				before = cmp.Or(before, scan(inner, after))
			}
			if after = cmp.Or(before, after); len(s.blocks) > 0 && s.kind != whileStmt {
				after = before
			}
		}
		return after
	}
	scan(u.body, "")
	return reads
}

// checkInitialSets reports each "v \in S" of a set of processes in which S depends on the process.
// The translation evaluates S for only one of the processes.
func (c *checker) checkInitialSets(u *unit) {
	differs := map[string]bool{}
	for _, v := range u.locals {
		dependent := v.in
		v.value.names(func(name string, at Pos) {
			if dependent = dependent || differs[name] || name == "self"; v.in && differs[name] {
				c.warn(at, "the PlusCal translator uses one process's %s in the initial set of every process; choose the value in a with statement in the first step", name)
			}
		})
		differs[v.name] = dependent
	}
}

var (
	connectives = set(`/\ \/ => <=> \land \lor \equiv ∧ ∨ ⇒ ⇔ ≡`)
	// openEnded holds the tokens that start a construct which extends as far as possible.
	openEnded = set(`IF CASE LET CHOOSE \A \E \forall \exists ∀ ∃`)
)

// checkOperand reports a Boolean operator that would take the whole equation "v = e"
// as its left operand, because the translation does not put e in parentheses.
func (c *checker) checkOperand(e expr) {
	depth := 0
	for i, t := range e {
		switch depth += bracket(t.text); {
		case depth != 0:
		case openEnded[t.text] || connectives[t.text] && (i == 0 || e[i-1].kind == tokSymbol && bracket(e[i-1].text) == 0 && e[i-1].text != "'"):
			return // A connective without a left operand starts a list.
		case connectives[t.text]:
			c.warn(t.pos, "the PlusCal translator omits the parentheses around this value, so the variable gets only the part before %s; put the value in parentheses", t.text)
			return
		}
	}
}

func (u *unit) String() string {
	switch {
	case u.isProcedure:
		return "the procedure " + u.name
	case u.id != nil:
		return "the process " + u.name
	}
	return "the main body"
}

// names passes each identifier of the statement itself to visit.
func (s *stmt) names(visit func(name string, at Pos)) {
	s.expr.names(visit)
	for _, arg := range s.args {
		arg.names(visit)
	}
	for _, a := range s.assigns {
		visit(a.name, a.nameAt)
		a.selector.names(visit)
		a.value.names(visit)
	}
}

func (e expr) names(visit func(name string, at Pos)) {
	for i, t := range e {
		if t.kind == tokWord && t.pos.Line > 0 && e.text(i-1) != "!" && !isField(e.text(i-1), e.text(i+1)) {
			visit(t.text, t.pos)
		}
	}
}
