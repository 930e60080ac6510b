package unbounded

// This file translates expressions.

import (
	"mc/internal/prover/logic"
	"mc/internal/tla/ir"
)

func (t *translator) eval(x *ir.Expr, e environment) *value {
	outer := t.enter(x)
	v := t.dispatch(x, e)
	t.leave(outer)
	return v
}

func (t *translator) test(x *ir.Expr, e environment) *term { return t.asBool(t.eval(x, e)) }

func (t *translator) evalAll(list []*ir.Expr, e environment) []*value {
	return logic.Map(list, func(x *ir.Expr) *value { return t.eval(x, e) })
}

func (t *translator) dispatch(x *ir.Expr, e environment) *value {
	operand := func(i int) *value { return t.eval(x.Args[i], e) }
	switch x.Op {
	case ir.Int:
		return t.number(int(x.Int))
	case ir.String:
		return t.text(x.Text)
	case ir.ModelValue:
		if reason := t.refused[x.Text]; reason != "" {
			t.refuse("the model value %s, %s", x.Text, reason)
		}
		return t.scalar(t.Literal(x.Text))
	case ir.Var:
		return t.variable(x.Var, e.current)
	case ir.Prime:
		return t.eval(x.Args[0], e.primed())
	case ir.ParamRef, ir.Call, ir.Let, ir.Substituted, ir.InLambda:
		return t.named(x, e)
	case ir.Builtin:
		return t.builtin(x, e)
	case ir.If, ir.Case:
		return t.arms(x.Args, e, t.eval)
	case ir.Choose:
		s, body := t.binder(x, e)
		return t.choose(s, func(v *value) *term { return t.asBool(body(v)) })
	case ir.Tuple:
		return t.tuple(t.evalAll(x.Args, e)...)
	case ir.Record:
		return t.table(t.fields(x), t.evalAll(x.Args, e))
	case ir.Function:
		return t.tabulate(t.binder(x, e))
	case ir.Apply:
		return t.apply(operand(0), operand(1))
	case ir.Field:
		return t.apply(operand(0), t.text(x.Text))
	case ir.Except:
		f := operand(0)
		for _, u := range x.Updates {
			f = t.except(f, t.evalAll(u.Path, e), func(old *value) *value { return t.eval(u.Value, e.with(u.At, old)) })
		}
		return f
	}
	if s := t.setExpression(x, e); s != nil {
		return t.setValue(s)
	}
	return t.scalar(t.formula(x, e, t.test))
}

// formula returns the value of x, whose operator must be Boolean. It uses inner for the
// operands that TLC would take apart in an action.
func (t *translator) formula(x *ir.Expr, e environment, inner func(*ir.Expr, environment) *term) *term {
	operand := func(i int) *value { return t.eval(x.Args[i], e) }
	part := func(i int) func() *term { return func() *term { return inner(x.Args[i], e) } }
	switch x.Op {
	case ir.Bool:
		return t.Truth(x.Int != 0)
	case ir.Not:
		return t.Not(t.test(x.Args[0], e))
	case ir.And:
		result := t.True
		for i := range x.Args {
			result = t.both(result, part(i))
		}
		return result
	case ir.Or:
		result := t.False
		for i := range x.Args {
			result = t.provided(t.Not(result), part(i))
		}
		return result
	case ir.Implies:
		return t.provided(t.test(x.Args[0], e), part(1))
	case ir.Equiv:
		return t.Equal(t.test(x.Args[0], e), t.test(x.Args[1], e))
	case ir.Eq, ir.NotEq:
		return t.Equal(t.Truth(x.Op == ir.Eq), t.equal(operand(0), operand(1)))
	case ir.In, ir.NotIn:
		return t.Equal(t.Truth(x.Op == ir.In), t.asSet(operand(1)).has(operand(0)))
	case ir.SubsetEq:
		return t.every(t.asSet(operand(0)), t.asSet(operand(1)).has)
	case ir.Forall, ir.Exists:
		return t.quantifier(x, t.boundSets(x, e), e, inner)
	case ir.Unchanged:
		return t.unchanged(x.Args[0], e)
	case ir.BoxAction:
		return t.Or(part(0)(), t.unchanged(x.Args[1], e))
	case ir.AngleAction:
		return t.both(part(0)(), func() *term { return t.Not(t.unchanged(x.Args[1], e)) })
	case ir.Enabled:
		t.refuse("ENABLED")
	case ir.Compose:
		t.refuse(`the composition \cdot of actions`)
	case ir.Unsupported:
		t.refuse("%s", x.Text)
	}
	t.refuse("a temporal formula")
	return nil
}

func (t *translator) unchanged(x *ir.Expr, e environment) *term {
	return t.equal(t.eval(x, e.primed()), t.eval(x, e))
}

// arms returns the value of the first arm of an IF or CASE whose guard is true.
func (t *translator) arms(arms []*ir.Expr, e environment, eval func(*ir.Expr, environment) *value) *value {
	switch len(arms) {
	case 0:
		t.raise(t.True)
		return t.void
	case 1:
		return eval(arms[0], e)
	}
	guard := t.test(arms[0], e)
	return t.merge(guard,
		t.valueIf(guard, func() *value { return eval(arms[1], e) }),
		t.valueIf(t.Not(guard), func() *value { return t.arms(arms[2:], e, eval) }))
}

func (t *translator) fields(x *ir.Expr) *set {
	s := t.enumeration(logic.Map(x.Fields, t.text)...)
	if len(s.elements) < len(x.Fields) {
		t.refuse("a record that repeats a field")
	}
	return s
}

// setExpression returns the value of x if its operator builds a set, and otherwise nil.
func (t *translator) setExpression(x *ir.Expr, e environment) *set {
	operand := func(i int) *set { return t.asSet(t.eval(x.Args[i], e)) }
	switch x.Op {
	case ir.Booleans:
		return t.enumeration(t.scalar(t.False), t.scalar(t.True))
	case ir.Strings:
		return t.allStrings()
	case ir.SetEnum:
		return t.sorted(t.enumeration(t.evalAll(x.Args, e)...))
	case ir.SetMap:
		return t.sorted(t.image(t.binder(x, e)))
	case ir.SetFilter:
		s, body := t.binder(x, e)
		return t.filter(s, func(v *value) *term { return t.asBool(body(v)) })
	case ir.Union:
		return t.sorted(t.union(operand(0), operand(1)))
	case ir.Intersect:
		a, b := operand(0), operand(1)
		if !a.finite {
			a, b = b, a
		}
		return t.filter(a, b.has)
	case ir.Difference:
		a, b := operand(0), operand(1)
		return t.filter(a, func(v *value) *term { return t.Not(b.has(v)) })
	case ir.BigUnion:
		return t.sorted(t.bigUnion(operand(0)))
	case ir.PowerSet:
		return t.powerSet(operand(0))
	case ir.FunctionSet:
		domain, values := operand(0), operand(1)
		return t.functions(domain, domain.finite && values.finite, func(*value) *set { return values })
	case ir.Product:
		return t.product(t.positions(len(x.Args)), logic.Map(t.evalAll(x.Args, e), t.asSet))
	case ir.RecordSet:
		return t.product(t.fields(x), logic.Map(t.evalAll(x.Args, e), t.asSet))
	case ir.Domain:
		return t.asFunction(t.eval(x.Args[0], e)).domain
	}
	return nil
}

// boundSets returns the set of each bound.
func (t *translator) boundSets(x *ir.Expr, e environment) []*set {
	return logic.Map(x.Bounds, func(b ir.Bound) *set {
		if b.Set == nil {
			t.refuse(`a quantifier or CHOOSE without a bound of the form x \in S`)
		}
		return t.asSet(t.eval(b.Set, e))
	})
}

// quantifier returns the value of \A or \E, given the sets of the bounds that e does not have yet.
func (t *translator) quantifier(x *ir.Expr, sets []*set, e environment, body func(*ir.Expr, environment) *term) *term {
	if len(sets) == 0 {
		return body(x.Args[0], e)
	}
	rest := func(v *value) *term {
		return t.quantifier(x, sets[1:], t.bind(x.Bounds[len(x.Bounds)-len(sets)], e, v), body)
	}
	if x.Op == ir.Forall {
		return t.every(sets[0], rest)
	}
	return t.some(sets[0], rest)
}

// binder returns the set over which x ranges, and the body of x as a function of an element.
func (t *translator) binder(x *ir.Expr, e environment) (*set, func(*value) *value) {
	sets := t.boundSets(x, e)
	if len(sets) == 1 {
		return sets[0], func(v *value) *value { return t.eval(x.Args[0], t.bind(x.Bounds[0], e, v)) }
	}
	return t.product(t.positions(len(sets)), sets), func(v *value) *value {
		inner := e
		for i, b := range x.Bounds {
			inner = t.bind(b, inner, v.function.at(t.number(i+1)))
		}
		return t.eval(x.Args[0], inner)
	}
}
