package unbounded

// This file gives names their values.

import (
	"mc/internal/prover/lexical"
	"mc/internal/tla/ir"
)

// A state has a value for each variable, or nil if the variable has none yet. It never changes.
type state struct{ variables []*value }

type scope = lexical.Scope[binding]

// A binding has the value of a name, or the results of its expression.
type binding struct {
	value   *value
	results map[use]result
}

type use struct {
	frame
	quiet bool
}

type result struct {
	value *value
	doubt *term
}

// A frame has the states in which an expression is evaluated. next is nil outside an action.
type frame struct{ current, next *state }

type environment struct {
	scope *scope
	frame
}

func inState(s *state) environment { return environment{frame: frame{current: s}} }

func (e environment) in(s *scope) environment { return environment{s, e.frame} }

func (e environment) primed() environment { return inState(e.next).in(e.scope) }

func (e environment) with(name *ir.Param, v *value) environment {
	return e.in(e.scope.With(name, binding{value: v}))
}

// unfold and resolve also enter the configured value of an arbitrary constant,
// so the caller must not evaluate a result that may be an integer or a set.
func (e environment) unfold(x *ir.Expr) (*ir.Expr, environment) {
	inner, s := e.scope.Unfold(x, binding{})
	return inner, e.in(s)
}

func (e environment) resolve(x *ir.Expr) (*ir.Expr, environment) {
	inner, s := e.scope.Resolve(x, binding{})
	return inner, e.in(s)
}

// named returns the value of a name, a call or a LET.
func (t *translator) named(x *ir.Expr, e environment) *value {
	switch {
	case len(x.Args) > 0:
		return t.eval(e.unfold(x))
	case x.Op == ir.ParamRef:
		return t.force(e.scope.Lookup(x.Param), e.frame)
	case x.Def.Function && x.Def.Recursive:
		t.refuse("the recursive function %s", x.Def.Name)
	case x.Def.Local:
		return t.force(e.scope.Lookup(x.Def), e.frame)
	}
	if t.globals[x.Def] == nil {
		t.globals[x.Def] = &scope{Expr: x.Def.Body}
	}
	if x.Def.Body.Level == ir.ConstantLevel {
		e.frame = frame{}
	}
	return t.force(t.globals[x.Def], e.frame)
}

func (t *translator) force(b *scope, f frame) *value {
	if b.Data.value != nil {
		return b.Data.value
	}
	r, known := b.Data.results[use{f, false}]
	if !known && t.quiet {
		r, known = b.Data.results[use{f, true}]
	}
	if !known {
		r.doubt = t.capture(func() { r.value = t.eval(b.Expr, environment{b.Home, f}) })
		if b.Data.results == nil {
			b.Data.results = map[use]result{}
		}
		b.Data.results[use{f, t.quiet}] = r
	}
	t.raise(r.doubt)
	return r.value
}

func (t *translator) variable(v *ir.Variable, s *state) *value {
	switch {
	case s == nil || s.variables[v.Index] == nil:
		t.refuse("the variable %s before it has a value", v.Name)
	case s.variables[v.Index] == t.untyped:
		t.refuse(`the variable %s, because the inductive invariant has no conjunct %[1]s \in S`, v.Name)
	}
	return s.variables[v.Index]
}

// callWith applies an operator argument to values.
func (t *translator) callWith(operator *ir.Expr, e environment, values ...*value) *value {
	def, s := e.scope.Lambda(operator)
	e = e.in(s)
	for i, p := range def.Params {
		e = e.with(p, values[i])
	}
	return t.eval(def.Body, e)
}

func (t *translator) predicate(operator *ir.Expr, e environment) func(*value) *term {
	return func(v *value) *term { return t.asBool(t.callWith(operator, e, v)) }
}

// bind returns an environment in which the pattern of a bound matches a value.
func (t *translator) bind(b ir.Bound, e environment, v *value) environment {
	if !b.Tuple {
		return e.with(b.Params[0], v)
	}
	t.require(t.sameDomain(t.asFunction(v).domain, t.positions(len(b.Params))))
	for i, p := range b.Params {
		e = e.with(p, v.function.at(t.number(i+1)))
	}
	return e
}
