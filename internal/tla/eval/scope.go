package eval

import (
	"cmp"
	"slices"

	"mc/internal/tla/ir"
)

// A scope is the context in which an expression is lowered.
type scope struct {
	expr   *ir.Expr // the innermost expression
	env    *environment
	frame  *frame
	calls  *callChain
	copies int // how often the enclosing unrolled quantifiers repeat the expression
	use    *use
	entry  *node // the slot for the arguments and definitions that start here; see lowerer.entering
	viewpoint
}

// An environment is a list of the names in scope, innermost first.
// An entry binds either one parameter or the definitions of one LET.
type environment struct {
	parent *environment
	param  *ir.Param
	arg    *argument
	defs   []*ir.Def
	frame  *frame // of the LET
	entry  *node  // likewise
	// outermost marks the entry that stands for every LET around the compiled formula.
	outermost bool
}

// An argument is what a parameter stands for. TLA+ substitutes expressions, not
// values, so the expression has one node for each viewpoint from which it is used.
type argument struct {
	id    int
	arity int
	scope scope
	// An argument is an expression, a value that a prime does not affect, a value that
	// cannot be primed, or else a parameter of a procedure, whose views exist in advance.
	expr            *ir.Expr
	value, unprimed *node
	views           []view
}

type view struct {
	viewpoint
	node *node
}

// first returns the node of an argument for its least primed use, or nil if it has had no use.
func (a *argument) first() *node {
	var first view
	for _, v := range a.views {
		if first.node == nil || v.bank < first.bank {
			first = v
		}
	}
	return cmp.Or(a.value, a.unprimed, first.node)
}

// A callChain lists the calls that lead to an expression, innermost first.
type callChain struct {
	call   *ir.Expr
	caller *callChain
}

func (s scope) with(p *ir.Param, arg *argument) scope {
	s.env = &environment{parent: s.env, param: p, arg: arg}
	return s
}

func (s scope) withDefinitions(defs []*ir.Def) scope {
	s.env = &environment{parent: s.env, defs: defs, frame: s.frame, entry: s.entry}
	return s
}

// enter returns the scope of the body of a called definition, without its parameters.
func (s scope) enter(call *ir.Expr) scope {
	s.env, s.calls = s.env.definition(call.Def), &callChain{call, s.calls}
	return s
}

// lookup returns the argument of p, or nil if p is not in scope.
func (e *environment) lookup(p *ir.Param) *argument {
	for ; e != nil; e = e.parent {
		if e.param == p {
			return e.arg
		}
	}
	return nil
}

// definition returns the environment of the body of def. A local definition
// whose LET lies outside the compiled formula sees only the formula's bindings.
func (e *environment) definition(def *ir.Def) *environment {
	if !def.Local {
		return nil
	}
	for ; e != nil; e = e.parent {
		if e.outermost || slices.Contains(e.defs, def) {
			break
		}
	}
	return e
}

// since returns the parameters with values that e adds to outer, outermost first.
func (e *environment) since(outer *environment) []*environment {
	var entries []*environment
	for ; e != outer; e = e.parent {
		if e.param != nil && e.param.Arity == 0 {
			entries = append(entries, e)
		}
	}
	slices.Reverse(entries)
	return entries
}
