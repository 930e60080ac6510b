package eval

import (
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
)

// A procedure is a definition that is not inlined. It is specialized for its
// static arguments. The other arguments are evaluated lazily in the caller's frame.
type procedure struct {
	def   *ir.Def
	frame *frame
	body  *node
	// maxDepth limits the activations that may be in use when the procedure is called.
	maxDepth int
	// viewpoints lists the viewpoints from which each argument is passed. The first is that of the call.
	viewpoints []viewpoint
	// asGuard and inEnabled are copies whose bodies have the order of an action; see lowerer.callAs.
	asGuard, inEnabled *procedure
	// dependencies covers the body, except for the arguments that are passed.
	dependencies
}

// recursion describes how a definition calls itself.
type recursion struct {
	recursive bool
	changes   []bool // for each parameter, whether a recursive call passes something else
	// sameKey marks a function f that uses f[k] to define f[k], as in f[i] == [j \in S |-> f[i][j - 1]].
	sameKey bool
}

func (p *Program) recursionOf(def *ir.Def) recursion {
	r, known := p.recursions[def]
	if known || !def.Recursive {
		return r
	}
	r.changes = make([]bool, len(def.Params))
	ir.Walk(def.Body, func(e *ir.Expr) bool {
		if e.Op == ir.Call && e.Def == def {
			r.recursive = true
			for i, a := range e.Args {
				r.changes[i] = r.changes[i] || a.Op != ir.ParamRef || a.Param != def.Params[i]
			}
		}
		if def.Function && e.Op == ir.Apply && e.Args[0].Op == ir.Call && e.Args[0].Def == def {
			r.sameKey = r.sameKey || isOwnKey(def.Body, e.Args[1])
		}
		// Entering the LET again creates another instance of the definition.
		return !slices.Contains(e.Defs, def)
	})
	p.recursions[def] = r
	return r
}

// isOwnKey reports whether key consists of the identifiers that the function constructor binds.
func isOwnKey(function, key *ir.Expr) bool {
	var bound []*ir.Param
	for _, b := range function.Bounds {
		bound = append(bound, b.Params...)
	}
	parts := []*ir.Expr{key}
	if key.Op == ir.Tuple {
		parts = key.Args
	}
	return slices.EqualFunc(parts, bound, func(e *ir.Expr, p *ir.Param) bool { return e.Op == ir.ParamRef && e.Param == p })
}

// callProcedure lowers a call in scope s of a definition whose own scope is inner.
// The only argument of a recursive function is the key.
func (l *lowerer) callProcedure(def *ir.Def, args []*argument, s, inner scope) *node {
	r := l.program.recursionOf(def)
	key := callKey{def: def, env: inner.env, frame: l.home(inner.env), use: s.use, viewpoint: s.viewpoint}
	var passed []passing
	var signature []byte
	for i, arg := range args {
		if def.Function || r.recursive && r.changes[i] || !r.recursive && arg.arity == 0 {
			n := l.passedNode(arg, s, s.viewpoint)
			passed = append(passed, passing{i, arg, n})
			if signature = append(signature, 0, byte(n.banks&^1), byte(n.banks>>8)); arg.arity > 0 && n.enables {
				signature = append(signature, 0, 1)
			}
			if passed[len(passed)-1].hasEffects() {
				signature = append(signature, 0, 2)
			}
			continue
		}
		inner, signature = inner.with(def.Params[i], arg), appendID(signature, arg.id)
		if arg.scope.frame.depth > key.frame.depth {
			key.frame = arg.scope.frame
		}
	}
	key.args = string(signature)
	p := l.procedures[key]
	if p == nil {
		p = &procedure{def: def, frame: newFrame(key.frame)}
		l.summarize(p, inner)
		l.procedures[key] = p
		l.procedureBody(p, passed, inner)
	}
	n := node{op: opCall, proc: p, dependencies: p.dependencies, unfoldable: l.unfinished > 0}
	for _, a := range passed {
		n.args = append(n.args, a.node)
		for _, from := range p.viewpoints[1:] {
			n.args = append(n.args, l.passedNode(a.arg, s, from))
		}
	}
	return l.add(s, n)
}

// A passing is an argument that a procedure receives at run time.
type passing struct {
	position int
	arg      *argument
	node     *node // from the viewpoint of the call
}

// hasEffects reports whether each use of the parameter may have effects.
func (a passing) hasEffects() bool { return a.arg.value == nil && a.node.isEffectful() }

// passedNode returns an argument as an operand of a call in scope s.
func (l *lowerer) passedNode(arg *argument, s scope, from viewpoint) *node {
	if arg.arity == 0 {
		return l.reach(s, l.argumentNode(arg, from))
	}
	s.viewpoint = from
	n := node{op: opLambda}
	args := make([]*argument, arg.arity)
	for i := range args {
		n.slots = append(n.slots, l.slot(s))
		args[i] = &argument{id: l.newID(), scope: s, unprimed: n.slots[i]}
	}
	n.args, n.unfoldable = []*node{l.applyOperator(arg, args, s)}, true
	return l.add(s, n)
}

// applyParameter applies an operator that the current procedure or an enclosing one received.
func (l *lowerer) applyParameter(operator *argument, args []*argument, s scope) *node {
	n := node{op: opApplyParam, args: []*node{l.argumentNode(operator, s.viewpoint)}}
	if n.args[0].op == opFail {
		return l.reach(s, n.args[0])
	}
	for _, arg := range args {
		operand := l.reach(s, l.argumentNode(arg, s.viewpoint))
		if n.args = append(n.args, operand); n.args[0].enables && operand.banks&(unknownBank-1)>>(s.bank+1) != 0 {
			return l.unpassable(s)
		}
	}
	return l.add(s, n)
}

// unpassable is the error for an argument whose value is not enough. An operator that
// changes during a recursion receives the values of its arguments.
func (l *lowerer) unpassable(s scope) *node {
	return l.failure(s, source.Unsupported, "this use of a prime or ENABLED on an argument that changes during a recursion is not supported")
}

func (l *lowerer) procedureBody(p *procedure, passed []passing, s scope) {
	s.frame = p.frame
	l.unfinished++
	for _, a := range passed {
		arg := &argument{id: l.newID(), arity: a.arg.arity, scope: s}
		for i, from := range p.viewpoints {
			n := node{op: opParam, index: p.frame.reserve(1) - 1}
			if n.banks = a.node.banks &^ 1; i > 0 {
				n.banks = (1<<from.bank | 1<<from.nextBank()) &^ 1
			}
			if n.enables = a.arg.arity > 0 && a.node.enables; n.banks != 0 {
				n.banks |= unknownBank
			}
			if a.hasEffects() {
				n.prints, n.effects, n.cause = true, a.node.effects, a.node.cause
			}
			arg.views = append(arg.views, view{from, l.create(s, n)})
		}
		if p.def.Function {
			p.body = l.functionBody(p.def.Body, s, arg.first())
		} else {
			s = s.with(p.def.Params[a.position], arg)
		}
	}
	if !p.def.Function {
		p.body = l.lower(p.def.Body, s)
	}
	p.effects, p.cause = p.effects|p.body.effects, p.body.cause
	p.maxDepth = min(MaxRecursion, maxStackHeight/p.body.height)
	l.unfinished--
}

// summarize computes the viewpoints and dependencies of p from the IR, because the
// recursive calls need them before the body is lowered.
func (l *lowerer) summarize(p *procedure, s scope) {
	var variables []*ir.Variable
	var captured []*argument
	primes := false
	var visit func(*ir.Expr, *environment)
	visit = func(body *ir.Expr, env *environment) {
		if effects := l.program.usageOf(body).repeated; l.program.isImpure(effects) {
			p.prints, p.effects = true, p.effects|effects
		}
		ir.Walk(body, func(e *ir.Expr) bool {
			switch e.Op {
			case ir.Var, ir.Substituted:
				variables = append(variables, e.Var)
			case ir.Prime, ir.Unchanged, ir.BoxAction, ir.AngleAction, ir.Compose:
				primes = true
			case ir.Enabled:
				p.enables, p.splitEnabled = true, l.splitting != nil
			case ir.ParamRef:
				if arg := env.lookup(e.Param); arg != nil && !slices.Contains(captured, arg) {
					if captured = append(captured, arg); arg.arity > 0 && arg.expr != nil {
						visit(arg.expr, arg.scope.env)
					}
				}
			}
			return true
		})
	}
	visit(p.def.Body, s.env)
	p.viewpoints = s.reachable(primes, p.enables)
	var reads []*node
	for _, from := range p.viewpoints {
		for _, v := range variables {
			if v.Instance == 0 || from.assigner() != nil {
				reads = append(reads, l.variable(s, v, from.bank))
			}
		}
		for _, arg := range captured {
			if arg.arity == 0 || arg.expr == nil {
				reads = append(reads, l.argumentNode(arg, from))
			}
		}
		if from.bank != s.bank || !primes { // Any further viewpoint lies within an ENABLED.
			break
		}
	}
	p.dependencies = combine(p.dependencies, reads)
}

// reachable returns the viewpoints to which primes and ENABLED can lead from s. It starts
// with the viewpoint of s and, if there are primes, the primed one.
func (s scope) reachable(primes, enables bool) []viewpoint {
	list := []viewpoint{s.viewpoint}
	add := func(v viewpoint) {
		if !slices.Contains(list, v) {
			list = append(list, v)
		}
	}
	for i := 0; i < len(list); i++ {
		if v, ok := list[i].primed(); ok && primes && (list[i].bank == s.bank || enables) {
			add(v)
		}
		if v, ok := list[i].enabling(s.use); ok && enables {
			add(v)
		}
	}
	return list
}
