package eval

import (
	"slices"

	"mc/model/tla/internal/ir"
)

// A scope is the context in which an expression is lowered.
type scope struct {
	expr   *ir.Expr // the innermost expression
	env    *environment
	frame  *frame
	calls  *callChain
	bank   int // the bank of unprimed variables
	copies int // how often the enclosing unrolled quantifiers repeat the expression
	free   freeInstances
}

// freeInstances gives, for each bank that an ENABLED assigns, the instance whose
// variables are not substituted in that bank, or 0.
type freeInstances [bankCount]int32

// A viewpoint is what an argument's node depends on besides the argument.
type viewpoint struct {
	bank int
	free freeInstances
}

// isFree reports whether a bank holds a value for v, a variable of an instance.
func (s scope) isFree(v *ir.Variable, bank int) bool { return s.free[bank] == v.Instance }

// An environment is a list of the names in scope, innermost first.
// An entry binds either one parameter or the definitions of one LET.
type environment struct {
	parent *environment
	param  *ir.Param
	arg    *argument
	defs   []*ir.Def
	frame  *frame // of the LET
	// outermost marks the entry that stands for every LET around the compiled formula.
	outermost bool
}

// An argument is what a parameter stands for. TLA+ substitutes expressions, not
// values, so a primed parameter needs the expression lowered in another bank.
type argument struct {
	id    int
	expr  *ir.Expr // nil if nodes is complete
	scope scope
	nodes [bankCount]*node
	// inEnabled has the nodes for uses within an ENABLED of an instance that scope is outside of.
	inEnabled map[viewpoint]*node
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
	s.env = &environment{parent: s.env, defs: defs, frame: s.frame}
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
