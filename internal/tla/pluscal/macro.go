package pluscal

import (
	"slices"
	"sort"
)

type macro struct {
	name   string
	pos    Pos
	params map[string]int // the position of each parameter
	body   block
}

// capture is a name that an argument replaced, although the name is bound in the macro's
// body or is written in another macro. pcal.trans expands inner macros first, and ignores scopes.
type capture struct {
	name  string
	pos   Pos
	bound bool // by a with statement or in its expression
	macro *macro
	call  Pos
}

// expand returns the statements that replace a macro call.
func (p *parser) expand(call *stmt) []*stmt {
	m := p.macros[call.name]
	if m == nil {
		fail(call.at, `no macro %s is defined before this point; to call a procedure, write "call %[1]s(...)"`, call.name)
	}
	if len(call.args) != len(m.params) {
		fail(call.at, "the macro %s has %d parameter(s), but this call has %d argument(s)", call.name, len(m.params), len(call.args))
	}
	return expansion{macro: m, call: call, budget: p.budget, starts: p.macroStarts}.block(m.body, p.depth).stmts
}

// expansion copies the body of a macro, with the arguments of one call in place of the parameters.
type expansion struct {
	*macro
	call   *stmt
	budget *budget
	starts []int   // as in parser
	withs  []*stmt // the with statements around the current statement that bind the name of a parameter
}

func (x expansion) argument(param string) expr {
	if i, ok := x.params[param]; ok {
		return x.call.args[i]
	}
	return nil
}

// macroAt returns a number that identifies the macro in which a position lies.
func (x expansion) macroAt(at Pos) int { return sort.SearchInts(x.starts, at.Offset+1) }

// replacement returns the argument that replaces a name in the expression e of s, or nil, and records a capture.
func (x expansion) replacement(s *stmt, e expr, name string, at Pos) expr {
	arg := x.argument(name)
	if arg == nil {
		return nil
	}
	home := x.macroAt(at)
	foreign := home != x.macroAt(x.pos)
	bound := slices.ContainsFunc(x.withs, func(with *stmt) bool { return with.name == name && x.macroAt(with.at.Pos) == home })
	switch {
	case !foreign && !bound:
	case arg.is(name):
		return nil // The name keeps its position, because a further expansion can still capture it.
	case len(s.captures) < maxWarnings:
		s.captures = append(slices.Clip(s.captures), capture{name, at, bound || e.binds(name), x.macro, x.call.at.Pos})
	}
	return arg
}

// binds reports whether the expression seems to introduce a name.
func (e expr) binds(name string) bool {
	for i, t := range e {
		if t.text == name && (binders[e.text(i-1)] || (e.text(i-1) == "[" || e.text(i-1) == "{" || e.text(i-1) == ":") && e.text(i+1) == `\in`) {
			return true
		}
	}
	return false
}

var binders = set(`\A \E \forall \exists ∀ ∃ CHOOSE LAMBDA LET`)

func (x expansion) expr(s *stmt, e expr) expr {
	x.budget.spend(len(e), x.call.at)
	return e.substitute(func(t item) expr {
		arg := x.replacement(s, e, t.text, t.pos)
		x.budget.spend(len(arg), x.call.at)
		if len(arg) > 1 && len(e) > 1 {
			return concat(symbol("("), arg, symbol(")"))
		}
		return arg
	})
}

func (x expansion) block(b block, depth int) block {
	if depth > maxDepth {
		fail(x.call.at, "after this macro call, statements are nested more than %d levels deep; use a procedure", maxDepth)
	}
	var out block
	for _, original := range b.stmts {
		x.budget.spend(1, x.call.at)
		s := *original
		s.at.Call = x.call.at.Pos
		s.args, s.assigns, s.blocks = slices.Clone(s.args), slices.Clone(s.assigns), nil
		s.mapExprs(func(e expr) expr { return x.expr(&s, e) })
		for i := range s.assigns {
			a := &s.assigns[i]
			a.at.Call = s.at.Call
			if arg := x.replacement(&s, nil, a.name, a.nameAt); arg != nil {
				if arg[0].kind != tokWord {
					fail(a.at, "the macro assigns to its parameter %s, so the argument must be a variable", a.name)
				}
				a.name, a.nameAt, a.selector = arg[0].text, arg[0].pos, concat(arg.tail(), a.selector)
			}
		}
		body := x
		if s.kind == withStmt && x.argument(s.name) != nil {
			body.withs = append(slices.Clip(x.withs), original)
		}
		for _, inner := range original.blocks {
			s.blocks = append(s.blocks, body.block(inner, depth+1))
		}
		out.stmts = append(out.stmts, &s)
	}
	return out
}

// tail returns the expression without its first token.
func (e expr) tail() expr {
	cols := e.columns()
	tokens, line := make([]token, len(e)), 0
	for i, t := range e {
		line += t.breaks
		tokens[i] = token{t.kind, t.text, Pos{Line: line, Col: cols[i]}}
	}
	rest := layOut(tokens[1:])
	for i := range rest {
		rest[i].pos = e[i+1].pos
	}
	return rest
}
