package eval

import (
	"sync/atomic"

	"mc/model/tla/internal/ir"
	"mc/model/tla/internal/source"
	"mc/model/tla/internal/value"
)

// An instanceKey identifies a definition together with its context and arguments.
type instanceKey struct {
	def   *ir.Def
	env   *environment
	frame *frame
	bank  int
	args  string
	free  freeInstances
}

func (l *lowerer) argument(e *ir.Expr, s scope) *argument {
	if e.Op == ir.ParamRef && len(e.Args) == 0 {
		if arg := s.env.lookup(e.Param); arg != nil {
			return arg
		}
	}
	return &argument{id: l.newID(), expr: e, scope: s}
}

func (l *lowerer) arguments(call *ir.Expr, s scope) []*argument {
	return transform(call.Args, func(e *ir.Expr) *argument { return l.argument(e, s) })
}

// valueArgument returns an argument that a prime does not affect.
func (l *lowerer) valueArgument(s scope, n *node) *argument {
	arg := &argument{id: l.newID(), scope: s}
	for bank := range arg.nodes {
		arg.nodes[bank] = n
	}
	return arg
}

func (a *argument) isOperator() bool { return a.expr != nil && a.expr.Op == ir.Lambda }

// argumentNode returns the node of an argument in the frame in which it was written.
func (l *lowerer) argumentNode(arg *argument, bank int, free freeInstances) *node {
	s := arg.scope
	s.bank, s.free = bank, free
	if arg.expr != nil && free != arg.scope.free {
		key := viewpoint{bank, free}
		if arg.inEnabled == nil {
			arg.inEnabled = map[viewpoint]*node{}
		}
		if arg.inEnabled[key] == nil {
			arg.inEnabled[key] = l.lower(arg.expr, s)
		}
		return arg.inEnabled[key]
	}
	if arg.nodes[bank] == nil {
		arg.nodes[bank] = l.lower(arg.expr, s)
	}
	return arg.nodes[bank]
}

func (l *lowerer) parameter(e *ir.Expr, s scope) *node {
	arg := s.env.lookup(e.Param)
	switch {
	case arg == nil:
		return l.failure(s, source.Evaluation, e.Param.Name+" has no value")
	case arg.isOperator():
		return l.applyOperator(arg, l.arguments(e, s), s)
	}
	return l.reach(s, l.argumentNode(arg, s.bank, s.free))
}

func (l *lowerer) applyOperator(operator *argument, args []*argument, s scope) *node {
	def := operator.expr.Def
	s.env = operator.scope.env
	return l.lower(def.Body, s.withArguments(def, args))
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
	recursive := l.program.recursionOf(def).recursive
	if len(args) == 0 && !recursive {
		inner.frame = l.home(inner.env)
	}
	var ids []byte
	primed := def.Body.Level > ir.StateLevel
	for _, arg := range args {
		if arg.isOperator() {
			ids = appendID(ids, arg.id)
			continue
		}
		n := l.argumentNode(arg, s.bank, s.free)
		ids, primed = appendID(ids, n.id), primed || n.isVolatile()
	}
	key := instanceKey{def, inner.env, inner.frame, s.bank, string(ids), s.free}
	n, large := l.instances[key], l.lowered > inlineBudget
	named := len(args) == 0 && (def.Local || def.Body.Level == ir.ConstantLevel)
	switch {
	case n != nil && (named || large || l.optimize && !n.prints):
	case recursive && def.Function:
		n = l.function(def.Body, inner, func(key *node) *node {
			return l.callProcedure(def, []*argument{l.valueArgument(s, key)}, s, inner)
		})
	case recursive, large && len(args) > 0 && !primed:
		n = l.callProcedure(def, args, s, inner)
	case named && !def.Local && s.free == freeInstances{}:
		n = l.constantDefinition(e, inner)
	default:
		n = l.lower(def.Body, inner.withArguments(def, args))
	}
	l.instances[key] = n
	return l.reach(s, n)
}

// constantDefinition lowers a definition whose value all formulas and machines share.
func (l *lowerer) constantDefinition(call *ir.Expr, s scope) *node {
	shared := l.program.constants[call.Def]
	if shared == nil {
		shared = new(atomic.Uint32)
		l.program.constants[call.Def] = shared
	}
	// Explain needs the structure of a false definition.
	if v := value.Value(shared.Load()); v != value.None && v != value.False {
		return l.constant(s, v)
	}
	s.calls = &callChain{call: call}
	n := l.lower(call.Def.Body, s)
	if n.prints && n.banks == 0 {
		n = l.create(s, node{op: opOnce, args: []*node{n}, unfoldable: true})
	}
	if n.op == opConst {
		shared.Store(uint32(n.val))
	} else if n.isConstant() && n.shared == nil {
		n.shared = shared
	}
	return n
}
