package induction

// This file binds names. As in TLC, an argument or LET definition is evaluated only if it is used.

import (
	"slices"

	"mc/internal/prover/lexical"
	"mc/internal/tla/ir"
)

type scope = lexical.Scope[binding]

// A binding has the value of a name, or the results of its expression.
type binding struct {
	value   *term
	path    bit // true wherever the binding is used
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

// definition returns the binding of a definition.
func (e *encoder) definition(def *ir.Def, s *scope) *scope {
	if def.Local {
		return s.Lookup(def)
	}
	if e.globals[def] == nil {
		e.globals[def] = &scope{Expr: def.Body, Def: def, Data: binding{path: yes}}
	}
	return e.globals[def]
}

// force returns the value of a binding.
func (e *encoder) force(b *scope) *term {
	if b.Data.value != nil {
		return b.Data.value
	}
	i := slices.IndexFunc(b.Data.results, func(r result) bool {
		return (!r.readsCurrent || r.current == e.current) && (!r.readsNext || r.next == e.next)
	})
	if i < 0 {
		r := e.compute(b)
		if len(b.Data.results) == maxResults {
			b.Data.results = slices.Delete(b.Data.results, 1, 2)
		}
		i, b.Data.results = len(b.Data.results), append(b.Data.results, r)
	}
	r := &b.Data.results[i]
	e.include(r.reads)
	e.doubt = e.or(e.doubt, r.doubt)
	return r.term
}

func (e *encoder) compute(b *scope) result {
	r, path := result{current: e.current, next: e.next}, e.path
	e.path = b.Data.path // The result must serve every use.
	r.doubt = e.capture(func() {
		r.reads = e.within(e.current, e.next, func() {
			switch {
			case b.Def == nil || !b.Def.Recursive:
				r.term = e.eval(b.Expr, b.Home)
			case b.Def.Function && b.Expr.Op == ir.Function:
				r.term = e.function(b.Expr, b.Home, true)
			default:
				e.recurse(func() { r.term = e.eval(b.Expr, b.Home) })
			}
		})
	})
	e.path = path
	if r.term == nil {
		r.term = e.void
	}
	if r.doubt != no && b.Def != nil && !b.Def.Local && b.Expr.Level == ir.ConstantLevel && len(e.symmetric) == 0 {
		if t := e.evaluated(b.Expr); t != nil {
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

// callWith applies an operator argument to values.
func (e *encoder) callWith(operator *ir.Expr, s *scope, values []*term) *term {
	def, s := s.Lambda(operator)
	for i, p := range def.Params {
		s = s.With(p, binding{value: values[i]})
	}
	return e.eval(def.Body, s)
}

// unfold is lexical.Scope.Unfold on the current path.
func (e *encoder) unfold(x *ir.Expr, s *scope) (*ir.Expr, *scope) {
	return s.Unfold(x, binding{path: e.path})
}

// resolved is lexical.Scope.Resolve on the current path.
func (e *encoder) resolved(x *ir.Expr, s *scope) (*ir.Expr, *scope) {
	return s.Resolve(x, binding{path: e.path})
}

// bind returns a scope in which the pattern of each bound matches its value.
func (e *encoder) bind(bounds []ir.Bound, s *scope, values []*term) *scope {
	for i, b := range bounds {
		if !b.Tuple {
			s = s.With(b.Params[0], binding{value: values[i]})
			continue
		}
		items := e.itemsOf(values[i])
		e.raise(e.same(e.length(items), e.integer(len(b.Params))).not())
		tuple := e.sequence(items)
		for k, p := range b.Params {
			s = s.With(p, binding{value: e.entryOf(tuple, e.integer(k+1)).term})
		}
	}
	return s
}
