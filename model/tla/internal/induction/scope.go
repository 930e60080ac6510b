package induction

// This file binds names. As in TLC, an argument or LET definition is evaluated only if it is used.

import (
	"slices"

	"mc/model/tla/internal/ir"
)

// A scope is a list of bindings, starting with the innermost. The empty scope is nil.
type scope struct {
	outer *scope
	name  any // an *ir.Param or *ir.Def
	binding
}

// A binding gives a name a value, or an expression with its scope.
type binding struct {
	value   *term
	expr    *ir.Expr
	scope   *scope
	def     *ir.Def // if the name is a definition
	path    bit     // true wherever the binding is used
	results []result
}

// A result is the value of a binding in the states that the evaluation read.
type result struct {
	reads
	current, next *state
	term          *term
	doubt         bit
}

// maxResults is the number of results that a binding keeps: the first one and the latest ones.
const maxResults = 4

// A frame has the states in which an expression is evaluated.
type frame struct {
	current, next *state // next is nil outside an action
	reads
}

// reads tells what an evaluation has used.
type reads struct{ readsCurrent, readsNext, readsUnassigned bool }

func (r *reads) include(other reads) {
	*r = reads{r.readsCurrent || other.readsCurrent, r.readsNext || other.readsNext, r.readsUnassigned || other.readsUnassigned}
}

// within runs f in other states, and returns what f read of them.
func (e *encoder) within(current, next *state, f func()) reads {
	outer := e.frame
	e.frame = frame{current: current, next: next}
	f()
	used := e.reads
	e.frame = outer
	e.readsUnassigned = e.readsUnassigned || used.readsUnassigned
	return used
}

func (s *scope) with(name any, t *term) *scope {
	return &scope{outer: s, name: name, binding: binding{value: t}}
}

func (s *scope) lookup(name any) *binding {
	for s.name != name {
		s = s.outer
	}
	return &s.binding
}

// definition returns the binding of a definition.
func (e *encoder) definition(def *ir.Def, s *scope) *binding {
	if def.Local {
		return s.lookup(def)
	}
	if e.globals[def] == nil {
		e.globals[def] = &binding{expr: def.Body, def: def, path: yes}
	}
	return e.globals[def]
}

// force returns the value of a binding.
func (e *encoder) force(b *binding) *term {
	if b.value != nil {
		return b.value
	}
	i := slices.IndexFunc(b.results, func(r result) bool {
		return (!r.readsCurrent || r.current == e.current) && (!r.readsNext || r.next == e.next)
	})
	if i < 0 {
		r := e.compute(b)
		if len(b.results) == maxResults {
			b.results = slices.Delete(b.results, 1, 2)
		}
		i, b.results = len(b.results), append(b.results, r)
	}
	r := &b.results[i]
	e.include(r.reads)
	e.doubt = e.or(e.doubt, r.doubt)
	return r.term
}

func (e *encoder) compute(b *binding) result {
	r, path := result{current: e.current, next: e.next}, e.path
	e.path = b.path // The result must serve every use.
	r.doubt = e.capture(func() {
		r.reads = e.within(e.current, e.next, func() {
			switch {
			case b.def == nil || !b.def.Recursive:
				r.term = e.eval(b.expr, b.scope)
			case b.def.Function && b.expr.Op == ir.Function:
				r.term = e.function(b.expr, b.scope, true)
			default:
				e.recurse(func() { r.term = e.eval(b.expr, b.scope) })
			}
		})
	})
	e.path = path
	if r.term == nil {
		r.term = e.void
	}
	if r.doubt != no && b.def != nil && !b.def.Local && b.expr.Level == ir.ConstantLevel && len(e.symmetric) == 0 {
		if t := e.evaluated(b.expr); t != nil {
			return result{term: t}
		}
	}
	return r
}

// evaluated returns the value that the ordinary evaluator gives a constant expression, or nil.
func (e *encoder) evaluated(x *ir.Expr) *term {
	f, err := e.program.Formula(x)
	if err != nil {
		return nil
	}
	v, err := newMachine(e.ctx, e.program).Value(f, nil, nil)
	if err != nil {
		return nil
	}
	return e.constant(v)
}

// bindArguments returns the scope of the body of a call.
func (e *encoder) bindArguments(def *ir.Def, outer *scope, args []*ir.Expr, s *scope) *scope {
	for i, p := range def.Params {
		outer = &scope{outer: outer, name: p, binding: binding{expr: args[i], scope: s, path: e.path}}
	}
	return outer
}

// lambda returns the definition that an operator argument stands for, with its scope.
func lambda(x *ir.Expr, s *scope) (*ir.Def, *scope) {
	for x.Op != ir.Lambda {
		if x.Op == ir.ParamRef {
			b := s.lookup(x.Param)
			x, s = b.expr, b.scope
		} else {
			x = x.Args[0]
		}
	}
	return x.Def, s
}

// callWith applies an operator argument to values.
func (e *encoder) callWith(operator *ir.Expr, s *scope, values []*term) *term {
	def, s := lambda(operator, s)
	for i, p := range def.Params {
		s = s.with(p, values[i])
	}
	return e.eval(def.Body, s)
}

// unfold returns the expression that a name, call or LET stands for, with its scope.
// It returns nil for other expressions, and for a name that is bound to a value.
func (e *encoder) unfold(x *ir.Expr, s *scope) (*ir.Expr, *scope) {
	switch x.Op {
	case ir.Substituted, ir.InLambda:
		return x.Args[0], s
	case ir.Let:
		outer := s
		for _, def := range x.Defs {
			s = &scope{outer: s, name: def, binding: binding{expr: def.Body, def: def, path: e.path}}
		}
		for local := s; local != outer; local = local.outer {
			local.scope = s
		}
		return x.Args[0], s
	case ir.Call:
		if x.Def.Function {
			return nil, nil
		}
		return x.Def.Body, e.bindArguments(x.Def, e.definition(x.Def, s).scope, x.Args, s)
	case ir.ParamRef:
		b := s.lookup(x.Param)
		if len(x.Args) == 0 {
			return b.expr, b.scope
		}
		def, outer := lambda(b.expr, b.scope)
		return def.Body, e.bindArguments(def, outer, x.Args, s)
	}
	return nil, nil
}

// resolved unfolds x as far as it can without entering a recursion.
func (e *encoder) resolved(x *ir.Expr, s *scope) (*ir.Expr, *scope) {
	for x.Op != ir.Call || !x.Def.Recursive {
		inner, innerScope := e.unfold(x, s)
		if inner == nil {
			break
		}
		x, s = inner, innerScope
	}
	return x, s
}

// bind returns a scope in which the pattern of each bound matches its value.
func (e *encoder) bind(bounds []ir.Bound, s *scope, values []*term) *scope {
	for i, b := range bounds {
		if !b.Tuple {
			s = s.with(b.Params[0], values[i])
			continue
		}
		items := e.itemsOf(values[i])
		e.raise(e.same(e.length(items), e.integer(len(b.Params))).not())
		tuple := e.sequence(items)
		for k, p := range b.Params {
			s = s.with(p, e.entryOf(tuple, e.integer(k+1)).term)
		}
	}
	return s
}
