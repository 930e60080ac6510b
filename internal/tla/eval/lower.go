package eval

import (
	"fmt"
	"slices"

	"mc/internal/tla/builtin"
	"mc/internal/tla/effect"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
)

// lower returns the node of e, which is usable in the frame of s.
func (l *lowerer) lower(e *ir.Expr, s scope) *node {
	if audited := l.audited[e]; audited != nil {
		e = audited
	}
	l.descend(e)
	s.expr, s.use = e, l.enter(s.use, e.Instance)
	var n *node
	if l.hasEffects && (e.Op == ir.Let || e.Op == ir.Except || len(e.Bounds) > 1 || (e.Op == ir.Call || e.Op == ir.ParamRef) && len(e.Args) > 0) {
		n = l.entering(s, func(s scope) *node { return l.dispatch(e, s) })
	} else {
		s.entry = nil
		n = l.dispatch(e, s)
	}
	l.nesting--
	if l.splitting != nil && (e.Op == ir.Or || e.Op == ir.Exists || e.Op == ir.Forall) && e.Level == ir.ActionLevel {
		return l.repeated(s, e.Op, n)
	}
	return n
}

func (l *lowerer) lowerAll(list []*ir.Expr, s scope) []*node {
	return transform(list, func(e *ir.Expr) *node { return l.lower(e, s) })
}

func (l *lowerer) dispatch(e *ir.Expr, s scope) *node {
	switch e.Op {
	case ir.Bool, ir.Int, ir.String, ir.ModelValue, ir.Booleans, ir.Strings:
		return l.constant(s, l.literal(e))
	case ir.Var:
		return l.variable(s, e.Var, s.bank)
	case ir.Substituted:
		if s.keeps(e.Var) {
			return l.variable(s, e.Var, s.bank)
		}
		return l.lower(e.Args[0], s)
	case ir.ParamRef:
		return l.parameter(e, s)
	case ir.Call:
		return l.call(e, s)
	case ir.Builtin:
		return l.native(e, s)
	case ir.Let:
		return l.lower(e.Args[0], s.withDefinitions(e.Defs))
	case ir.InLambda:
		s.use = s.env.lookup(e.Param).scope.use
		return l.lower(e.Args[0], s)
	case ir.And:
		return l.conjunction(e, s)
	case ir.Or:
		return l.or(s, l.lowerAll(e.Args, s)...)
	case ir.Implies:
		return l.conditional(s, l.lower(e.Args[0], s),
			func() *node { return l.and(s, l.lower(e.Args[1], s)) },
			func() *node { return l.constant(s, value.True) })
	case ir.If, ir.Case:
		return l.unassignable(s, l.cases(e.Args, s))
	case ir.NotEq:
		return l.operation(s, ir.Not, l.operation(s, ir.Eq, l.lowerAll(e.Args, s)...))
	case ir.NotIn:
		return l.operation(s, ir.Not, l.operation(s, ir.In, l.lowerAll(e.Args, s)...))
	case ir.Forall, ir.Exists, ir.Choose, ir.SetFilter, ir.SetMap:
		return l.binder(e, s, func(inner scope) *node { return l.lower(e.Args[0], inner) })
	case ir.Function:
		return l.function(e, s, func(key *node) *node { return l.functionBody(e, s, key) })
	case ir.Record, ir.RecordSet:
		return l.record(e, s)
	case ir.Field:
		return l.apply(s, l.lower(e.Args[0], s), l.constant(s, l.heap.String(e.Text)))
	case ir.Apply:
		return l.apply(s, l.lower(e.Args[0], s), l.lower(e.Args[1], s))
	case ir.Domain:
		return l.domain(s, l.lower(e.Args[0], s))
	case ir.Except:
		return l.except(e, s)
	case ir.Prime, ir.Unchanged, ir.Enabled, ir.BoxAction, ir.AngleAction:
		return l.actionOperator(e, s)
	case ir.Compose:
		return l.compose(e, s)
	case ir.Not, ir.Equiv, ir.Eq, ir.In, ir.SubsetEq, ir.Union, ir.Intersect, ir.Difference, ir.PowerSet,
		ir.BigUnion, ir.SetEnum, ir.Product, ir.FunctionSet, ir.Tuple:
		return l.operation(s, e.Op, l.lowerAll(e.Args, s)...)
	case ir.Unsupported:
		return l.failure(s, source.Unsupported, e.Text+" is not supported")
	}
	return l.failure(s, source.Evaluation, "a temporal formula has no value in a single state or step")
}

func (l *lowerer) literal(e *ir.Expr) value.Value {
	switch e.Op {
	case ir.Bool:
		return value.Bool(e.Int != 0)
	case ir.Int:
		return l.heap.Int(int(e.Int))
	case ir.String:
		return l.heap.String(e.Text)
	case ir.ModelValue:
		return l.heap.Model(e.Text)
	case ir.Booleans:
		return value.Booleans
	}
	return value.Strings
}

func (l *lowerer) conjunction(e *ir.Expr, s scope) *node {
	var args []*node
	for _, a := range e.Args {
		n := l.conjunct(a, s)
		if args = append(args, n); n.is(value.False) {
			break
		}
	}
	return l.and(s, args...)
}

// cases lowers pairs of guard and value, followed by an optional default.
func (l *lowerer) cases(arms []*ir.Expr, s scope) *node {
	switch len(arms) {
	case 0:
		return l.failure(s, source.Evaluation, "no condition of the CASE is true, and it has no OTHER")
	case 1:
		return l.lower(arms[0], s)
	}
	l.descend(arms[0])
	n := l.conditional(s, l.lower(arms[0], s),
		func() *node { return l.lower(arms[1], s) },
		func() *node { return l.cases(arms[2:], s) })
	l.nesting--
	return n
}

func (l *lowerer) record(e *ir.Expr, s scope) *node {
	names := transform(e.Fields, l.heap.String)
	fields := l.heap.Intern(l.heap.Set(names...))
	sorted := l.heap.Items(fields)
	if len(sorted) < len(names) {
		return l.failure(s, source.Evaluation, "the record has two fields with the same name")
	}
	args, order := make([]*node, len(names)), make([]int, len(names))
	for i, name := range names {
		order[i], _ = slices.BinarySearchFunc(sorted, name, l.heap.Compare)
		args[order[i]] = l.lower(e.Args[i], s)
	}
	n := node{op: e.Op, val: fields, args: args}
	if slices.ContainsFunc(args, func(a *node) bool { return a.prints }) {
		n.sourceOrder = order
	}
	return l.add(s, n)
}

func (l *lowerer) except(e *ir.Expr, s scope) *node {
	f := l.lower(e.Args[0], s)
	for _, u := range e.Updates {
		path, inner := l.lowerAll(u.Path, s), s
		if u.At != nil {
			f, path = l.shared(s, s.entry, f), transform(path, func(key *node) *node { return l.shared(s, s.entry, key) })
			old := f
			if l.splitting != nil {
				old = beforeUpdates(f, path)
			}
			for _, key := range path {
				old = l.apply(s, old, key)
			}
			inner = s.with(u.At, l.valueArgument(s, old))
		}
		f = l.operation(s, ir.Except, append([]*node{f, l.lower(u.Value, inner)}, path...)...)
	}
	return f
}

func (l *lowerer) actionOperator(e *ir.Expr, s scope) *node {
	primed := s
	var ok bool
	if e.Op == ir.Enabled {
		s.viewpoint, ok = s.enabling(s.use)
	} else {
		primed.viewpoint, ok = s.primed()
	}
	if !ok {
		return l.failure(s, source.Limit, fmt.Sprintf("primes and ENABLED are nested more than %d deep", bankCount-1))
	}
	switch e.Op {
	case ir.Prime:
		n := l.lower(e.Args[0], primed)
		if n.op == ir.Var && n.shape == nil { // An unassigned variable is reported at the prime.
			return l.add(s, node{op: ir.Var, index: n.index})
		}
		return n
	case ir.Enabled:
		defer func(outer hoisting) { l.hoisting = outer }(l.hoisting)
		l.hoisting = min(l.hoisting, hoistLeading) // The action assigns variables, so its order matters.
		n := node{op: ir.Enabled, index: s.nextBank(), args: l.lowerAll(e.Args, s)}
		if l.splits(s, n.index) {
			n.shape, n.splitEnabled = new(Shape), true
		} else if l.splitting != nil { // Specialized guards try every choice.
			n.splitEnabled = l.searches(n.args[0], n.index)
		}
		return l.add(s, n)
	}
	subscript := e.Args[len(e.Args)-1]
	same := l.unchanged(s, l.lower(subscript, primed), l.lower(subscript, s))
	switch e.Op {
	case ir.BoxAction:
		if l.hoisting == hoistAll {
			return l.or(s, same, l.lower(e.Args[0], s))
		}
		return l.or(s, l.lower(e.Args[0], s), same)
	case ir.AngleAction:
		return l.and(s, l.lower(e.Args[0], s), l.operation(s, ir.Not, same))
	}
	return same
}

// unchanged returns after = before, with an equation for each component of a tuple.
func (l *lowerer) unchanged(s scope, after, before *node) *node {
	components := before.args
	if before.op == opConst && l.heap.Kind(before.val) == value.KindTuple {
		components = transform(l.heap.Items(before.val), func(v value.Value) *node { return l.constant(s, v) })
	} else if before.op != ir.Tuple {
		components = nil
	}
	if after.op != ir.Tuple || len(components) != len(after.args) {
		return l.operation(s, ir.Eq, after, before)
	}
	l.descend(s.expr)
	parts := make([]*node, len(after.args))
	for i := range parts {
		parts[i] = l.unchanged(s, after.args[i], components[i])
	}
	l.nesting--
	return l.and(s, parts...)
}

func (l *lowerer) native(e *ir.Expr, s scope) *node {
	if _, ok := effect.Lookup(e.Text); ok {
		return l.impure(s, effect.Variant(e, l.program.spec), l.lowerAll(e.Args, s)...)
	}
	op, ok := builtin.Lookup(e.Text)
	if !ok {
		return l.failure(s, source.Unsupported, e.Text+" is not supported")
	}
	n := node{op: ir.Builtin, text: e.Text}
	if n.prints = op.Impure; n.prints {
		n.effects = effect.Print
	}
	var operator *argument
	for i, a := range e.Args {
		if op.Params[i] == 0 {
			n.args = append(n.args, l.lower(a, s))
		} else {
			operator = l.argument(a, s)
		}
	}
	if operator != nil {
		var body *node
		n.slots, body = l.abstract(operator, s)
		n.args = append(n.args, body)
	}
	if l.splitting != nil && (n.text == nativeQuantify || n.text == nativeFoldSet) {
		return l.overMembers(s, n, func(s scope, element *node) *node {
			args := append([]*node{element}, n.slots[1:]...)
			return l.applyOperator(operator, transform(args, func(a *node) *argument { return l.valueArgument(s, a) }), s)
		})
	}
	return l.add(s, n)
}
