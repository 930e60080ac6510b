package induction

// This file encodes expressions. It creates no inputs, so a result can be used under a negation.

import (
	"slices"

	"mc/internal/tla/analysis"
	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

// eval returns the value of x in the current frame.
func (e *encoder) eval(x *ir.Expr, s *scope) *term {
	outer := e.enter(x)
	var t *term
	if s != nil && isCostly(x) {
		t = e.reuse(x, s)
	} else {
		t = e.dispatch(x, s)
	}
	e.at = outer
	return t
}

// enter makes x the place of later doubts, unless x belongs to a built-in module.
// It returns the previous place.
func (e *encoder) enter(x *ir.Expr) *ir.Expr {
	outer := e.at
	if x.Span.IsValid() && e.userFiles[x.Span.File.Name] {
		e.at = x
	}
	e.spend()
	return outer
}

// test returns the value of a Boolean expression.
func (e *encoder) test(x *ir.Expr, s *scope) bit {
	outer := e.enter(x)
	b, ok := e.logic(x, s)
	if !ok {
		b = e.truth(e.dispatch(x, s))
	}
	e.at = outer
	return b
}

func (e *encoder) truth(t *term) bit {
	e.raise(e.isOfKind(t, value.KindBool).not())
	return e.find(t.atoms, e.constant(value.True))
}

func (e *encoder) evalAll(list []*ir.Expr, s *scope) []*term {
	terms := make([]*term, len(list))
	for i, x := range list {
		terms[i] = e.eval(x, s)
	}
	return terms
}

func (e *encoder) dispatch(x *ir.Expr, s *scope) *term {
	h := e.heap
	switch x.Op {
	case ir.Bool, ir.Int, ir.String, ir.ModelValue, ir.Booleans:
		return e.constant(analysis.Literal(h, x))
	case ir.Var:
		return e.variable(x.Var)
	case ir.ParamRef, ir.Call, ir.Let, ir.Substituted, ir.InLambda:
		return e.named(x, s)
	case ir.Builtin:
		return e.builtin(x, s)
	case ir.If, ir.Case:
		var options []option
		e.eachArm(x, s, func(when bit, arm *ir.Expr) { options = append(options, option{when, e.eval(arm, s)}) })
		return e.merge(options)
	case ir.Choose:
		return e.choose(x, s)
	case ir.Tuple:
		return e.stored(e.tuple(e.evalAll(x.Args, s)...))
	case ir.Record:
		return e.stored(e.normalize(&term{isFunction: yes, entries: e.fields(x, s)}))
	case ir.Function:
		return e.function(x, s, false)
	case ir.Apply:
		return e.apply(e.eval(x.Args[0], s), e.eval(x.Args[1], s))
	case ir.Field:
		return e.apply(e.eval(x.Args[0], s), e.constant(h.String(x.Text)))
	case ir.Domain:
		f := e.eval(x.Args[0], s)
		e.raise(f.isFunction.not())
		return e.keys(f)
	case ir.Except:
		f := e.eval(x.Args[0], s)
		for _, u := range x.Updates {
			f = e.except(f, e.evalAll(u.Path, s), func(old *term) *term { return e.eval(u.Value, s.With(u.At, binding{value: old})) })
		}
		return e.stored(f)
	case ir.Prime:
		return e.primed(x.Args[0], s)
	case ir.Compose:
		return e.unsupported(`the composition \cdot of actions`)
	case ir.Unsupported:
		return e.unsupported("%s", x.Text)
	}
	if t := e.setExpression(x, s); t != nil {
		return t
	}
	if b, ok := e.logic(x, s); ok {
		return e.boolean(b)
	}
	return e.unsupported("a temporal formula")
}

func (e *encoder) variable(v *ir.Variable) *term {
	if e.free[v] && e.mode != initializing {
		if !e.tentative {
			panic(stop{unrestricted(v)})
		}
		e.raise(yes)
	}
	return e.unread(v)
}

// unread returns the value of a variable, which the caller may only copy.
func (e *encoder) unread(v *ir.Variable) *term {
	e.readsCurrent = true
	if e.current == nil {
		e.raise(yes)
		return e.void
	}
	x := e.current.variables[v.Index]
	e.readsUnassigned = e.readsUnassigned || x.when != yes
	e.raise(x.when.not())
	return x.term
}

func (e *encoder) primed(x *ir.Expr, s *scope) (t *term) {
	used := e.within(e.next, nil, func() { t = e.eval(x, s) })
	e.readsNext = e.readsNext || used.readsCurrent
	return t
}

func (e *encoder) named(x *ir.Expr, s *scope) *term {
	switch {
	case x.Op == ir.ParamRef && len(x.Args) == 0:
		return e.force(s.Lookup(x.Param))
	case x.Op == ir.Call && len(x.Args) == 0:
		return e.force(e.definition(x.Def, s))
	}
	inner, s := e.unfold(x, s)
	if x.Op != ir.Call || !x.Def.Recursive {
		return e.eval(inner, s)
	}
	t := e.void
	e.recurse(func() { t = e.eval(inner, s) })
	return t
}

// logic returns the value of x if its operator is Boolean.
func (e *encoder) logic(x *ir.Expr, s *scope) (result bit, ok bool) {
	test := func(i int) func() bit { return func() bit { return e.test(x.Args[i], s) } }
	switch x.Op {
	case ir.Not:
		return test(0)().not(), true
	case ir.And:
		result = yes
		for i := range x.Args {
			result = e.both(result, test(i))
		}
	case ir.Or:
		for i := range x.Args {
			result = e.provided(result.not(), test(i))
		}
	case ir.Implies:
		return e.provided(test(0)(), test(1)), true
	case ir.Equiv:
		return e.iff(test(0)(), test(1)()), true
	case ir.Eq, ir.NotEq:
		return e.equal(e.eval(x.Args[0], s), e.eval(x.Args[1], s)) ^ bitOf(x.Op == ir.NotEq), true
	case ir.In, ir.NotIn:
		return e.member(e.eval(x.Args[0], s), e.eval(x.Args[1], s)) ^ bitOf(x.Op == ir.NotIn), true
	case ir.SubsetEq:
		return e.subset(e.eval(x.Args[0], s), e.eval(x.Args[1], s)), true
	case ir.Forall, ir.Exists:
		return e.quantifier(x, s), true
	case ir.Unchanged:
		return e.unchanged(x.Args[0], s), true
	case ir.BoxAction:
		return e.or(test(0)(), e.unchanged(x.Args[1], s)), true
	case ir.AngleAction:
		return e.both(test(0)(), func() bit { return e.unchanged(x.Args[1], s).not() }), true
	case ir.Enabled:
		return e.enabled(x.Args[0], s), true
	default:
		return no, false
	}
	return result, true
}

func (e *encoder) unchanged(x *ir.Expr, s *scope) bit { return e.equal(e.primed(x, s), e.eval(x, s)) }

// eachArm visits the arms of an IF or CASE, each under the condition that selects it.
func (e *encoder) eachArm(x *ir.Expr, s *scope, visit func(when bit, arm *ir.Expr)) {
	rest := yes
	for arms := x.Args; len(arms) > 0 && rest != no; arms = arms[min(2, len(arms)):] {
		when, arm := rest, arms[0]
		if len(arms) > 1 {
			condition := no
			e.under(rest, func() { condition = e.test(arms[0], s) })
			when, arm, rest = e.and(rest, condition), arms[1], e.and(rest, condition.not())
		} else {
			rest = no
		}
		e.under(when, func() { visit(when, arm) })
	}
	e.raise(rest)
}

// fields returns the operands of a record or a set of records, sorted by name.
func (e *encoder) fields(x *ir.Expr, s *scope) (fields []entry) {
	for i, t := range e.evalAll(x.Args, s) {
		if slices.Contains(x.Fields[:i], x.Fields[i]) {
			e.raise(yes)
			continue
		}
		fields = append(fields, entry{e.constant(e.heap.String(x.Fields[i])), option{yes, t}})
	}
	slices.SortFunc(fields, func(a, b entry) int { return e.order(a.key, b.key) })
	return fields
}

func (e *encoder) product(factors []*term) *term {
	r := rule{form: product}
	for i, factor := range factors {
		r.parts = append(r.parts, entry{e.integer(i + 1), option{yes, factor}})
	}
	return e.setOf(r)
}

// setExpression returns the value of x if its operator builds a set, and otherwise nil.
func (e *encoder) setExpression(x *ir.Expr, s *scope) *term {
	operand := func(i int) *term { return e.eval(x.Args[i], s) }
	switch x.Op {
	case ir.Strings:
		return e.setOf(rule{form: allStrings})
	case ir.SetEnum, ir.SetMap:
		return e.newSet(e.constructed(x, s))
	case ir.SetFilter:
		return e.filter(x, s)
	case ir.Union:
		return e.unionOf([]option{{yes, operand(0)}, {yes, operand(1)}})
	case ir.Intersect, ir.Difference:
		a, b := operand(0), operand(1)
		if x.Op == ir.Intersect && a.rule != nil && sizeOf(b) < sizeOf(a) {
			a, b = b, a
		}
		e.raise(b.isSet.not())
		return e.filtered(a, func(t *term) bit { return e.member(t, b) ^ bitOf(x.Op == ir.Difference) })
	case ir.BigUnion:
		// The sets need not be listed if they come straight from a constructor.
		if inner, innerScope := e.resolved(x.Args[0], s); inner.Op == ir.SetEnum || inner.Op == ir.SetMap {
			return e.bigUnion(e.constructed(inner, innerScope))
		}
		return e.unionOf(e.list(operand(0), false))
	case ir.PowerSet:
		return e.setOf(rule{form: subsets, base: operand(0)})
	case ir.FunctionSet:
		return e.setOf(rule{form: functions, domain: operand(0), base: operand(1)})
	case ir.Product:
		return e.product(e.evalAll(x.Args, s))
	case ir.RecordSet:
		return e.setOf(rule{form: product, parts: e.fields(x, s)})
	}
	return nil
}

// bigUnion is unionOf for the elements of a set, which the evaluator sorts first.
func (e *encoder) bigUnion(sets []option) *term {
	for _, s := range sets {
		e.under(s.when, func() { e.stored(s.term) })
	}
	t := e.unionOf(sets)
	if t.rule != nil {
		t.rule.unordered = true
	}
	return t
}
