package eval

import (
	"cmp"
	"slices"
	"sync/atomic"

	"mc/internal/tla/effect"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
)

// A callKey identifies a definition together with its context and arguments.
type callKey struct {
	def   *ir.Def
	env   *environment
	frame *frame
	use   *use
	viewpoint
	args string
}

// An expansion is the node of a call, and the arguments from which it was built.
type expansion struct {
	node *node
	args []*argument
}

func (l *lowerer) argument(e *ir.Expr, s scope) *argument {
	arg := &argument{id: l.newID(), expr: e, scope: s}
	if e.Op == ir.ParamRef && len(e.Args) == 0 {
		return cmp.Or(s.env.lookup(e.Param), arg)
	}
	if e.Op == ir.Lambda {
		arg.arity = len(e.Def.Params)
	}
	return arg
}

func (l *lowerer) arguments(call *ir.Expr, s scope) []*argument {
	return transform(call.Args, func(e *ir.Expr) *argument { return l.argument(e, s) })
}

// valueArgument returns an argument that a prime does not affect.
func (l *lowerer) valueArgument(s scope, n *node) *argument {
	return &argument{id: l.newID(), scope: s, value: n}
}

// argumentNode returns the node of an argument in the frame in which it was written.
func (l *lowerer) argumentNode(arg *argument, from viewpoint) *node {
	if arg.value != nil {
		return arg.value
	}
	if arg.unprimed != nil && from.bank == arg.scope.bank {
		return arg.unprimed
	}
	if arg.expr == nil {
		from = from.before(arg.id)
	}
	for _, v := range arg.views {
		if v.viewpoint == from {
			return v.node
		}
	}
	s := arg.scope
	if s.viewpoint = from; arg.expr == nil {
		return l.unpassable(s)
	}
	n := l.deferred(s, s.entry, l.lower(arg.expr, s), sharedArgument)
	arg.views = append(arg.views, view{from, n})
	return n
}

func (l *lowerer) parameter(e *ir.Expr, s scope) *node {
	arg := s.env.lookup(e.Param)
	switch {
	case arg == nil:
		return l.failure(s, source.Evaluation, e.Param.Name+" has no value")
	case arg.arity > 0:
		return l.applyOperator(arg, l.arguments(e, s), s)
	}
	return l.reach(s, l.argumentNode(arg, s.viewpoint))
}

func (l *lowerer) applyOperator(operator *argument, args []*argument, s scope) *node {
	if operator.expr == nil {
		return l.applyParameter(operator, args, s)
	}
	def := operator.expr.Def
	s.env, s.use = operator.scope.env, operator.scope.use
	return l.lower(def.Body, s.withArguments(def, args))
}

// abstract applies an operator to new slots.
func (l *lowerer) abstract(operator *argument, s scope) (slots []*node, body *node) {
	args := make([]*argument, operator.arity)
	for i := range args {
		slots = append(slots, l.slot(s))
		args[i] = l.valueArgument(s, slots[i])
	}
	return slots, l.applyOperator(operator, args, s)
}

func (s scope) withArguments(def *ir.Def, args []*argument) scope {
	for i, p := range def.Params {
		s = s.with(p, args[i])
	}
	return s
}

// home returns the frame that contains the definitions of env.
func (l *lowerer) home(env *environment) *frame {
	if env == nil {
		return l.root
	}
	return env.frame
}

func (l *lowerer) call(e *ir.Expr, s scope) *node {
	def, args, inner := e.Def, l.arguments(e, s), s.enter(e)
	if body := l.program.repeatedBody(e); body != nil {
		return l.lower(body, inner)
	}
	recursive := l.program.recursionOf(def).recursive
	if len(args) == 0 && !recursive {
		inner.frame = l.home(inner.env)
	}
	var ids []byte
	primed := def.Body.Level > ir.StateLevel
	for _, arg := range args {
		if arg.arity > 0 {
			ids = appendID(ids, arg.id)
			continue
		}
		n := l.argumentNode(arg, s.viewpoint)
		ids, primed = appendID(ids, n.id), primed || n.isVolatile()
	}
	key := callKey{def, inner.env, inner.frame, s.use, s.viewpoint, string(ids)}
	known, large := l.expansions[key], l.lowered > inlineBudget
	named := len(args) == 0 && (def.Local || def.Body.Level == ir.ConstantLevel)
	var n *node
	switch {
	case known.node != nil && (named || large || l.optimize && !known.node.prints) && l.interchangeable(known.args, args):
		return l.reach(s, known.node)
	case recursive && def.Function:
		n = l.function(def.Body, inner, func(key *node) *node {
			return l.callProcedure(def, []*argument{l.valueArgument(s, key)}, s, inner)
		})
	case recursive && l.inlinesRecursion(def, args, s):
		n = l.inlineRecursion(def, inner.withArguments(def, args))
	case recursive, large && len(args) > 0 && !primed:
		n = l.callProcedure(def, args, s, inner)
	case named && !def.Local && (s.enabled == [bankCount]*use{} || l.program.usageOfCall(def).all&^effect.Print != 0):
		n = l.constantDefinition(e, inner)
	case named && def.Local:
		n = l.deferred(inner, inner.env.entry, l.lower(def.Body, inner), sharedDefinition)
	default:
		n = l.lower(def.Body, inner.withArguments(def, args))
	}
	l.expansions[key], n.isDefinition = expansion{n, args}, true
	return l.reach(s, n)
}

// interchangeable reports whether the expansion of a call with the old arguments is also
// correct for the new ones. Arguments with equal nodes can differ once they are primed,
// so they must agree from every viewpoint that the expansion may have used.
func (l *lowerer) interchangeable(old, new []*argument) bool {
	return slices.EqualFunc(old, new, func(a, b *argument) bool {
		if a == b || a.expr == nil { // Only an expression records its viewpoints.
			return a == b || a.value != nil && b.value != nil
		}
		return !slices.ContainsFunc(a.views, func(v view) bool { return l.argumentNode(b, v.viewpoint) != v.node })
	})
}

// constantDefinition lowers a definition whose value all formulas and machines share.
func (l *lowerer) constantDefinition(call *ir.Expr, s scope) *node {
	shared := l.program.constants[call.Def]
	if shared == nil {
		shared = new(atomic.Uint32)
		l.program.constants[call.Def] = shared
	}
	// Explain needs the structure of a false definition, but effects must not be repeated.
	if v := value.Value(shared.Load()); v != value.None && (v != value.False || l.program.isImpure(l.program.usageOfCall(call.Def).all&^effect.Print)) {
		return l.constant(s, v)
	}
	s.calls = &callChain{call: call}
	n := l.lower(call.Def.Body, s)
	if n.effects&^effect.Print != 0 && n.effects&effect.Varying == 0 && n.banks == 0 && n.text != effect.Environment {
		n = l.evaluateDefinition(call.Def, n)
	}
	n = l.foldOverLog(call.Def, n)
	// TLC evaluates the definition in advance, but an equal expression elsewhere can still be a guard.
	if l.optimize && n.op != opConst && n.isConstant() && !n.unfoldable {
		if v := l.valueOf(n); v != value.None {
			n = l.constant(s, v)
		}
	}
	if n.prints && n.banks == 0 && n.effects&effect.Varying == 0 {
		n = l.create(s, node{op: opOnce, args: []*node{n}, unfoldable: true})
	}
	if n.op == opConst {
		shared.Store(uint32(n.val))
	} else if n.isConstant() && n.shared == nil {
		n.shared = shared
	}
	return n
}
