package eval

import (
	"slices"

	"mc/model/tla/internal/builtin"
	"mc/model/tla/internal/ir"
)

// A procedure is a definition that is not inlined. It is specialized for its
// static arguments. The other arguments are evaluated lazily in the caller's frame.
type procedure struct {
	def   *ir.Def
	frame *frame
	body  *node
	// maxDepth limits the activations that may be in use when the procedure is called.
	maxDepth int
	// versions is 2 if each argument is passed both unprimed and primed, and otherwise 1.
	versions int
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
	key := instanceKey{def: def, env: inner.env, frame: l.home(inner.env), bank: s.bank, free: s.free}
	var passed []int
	var static []byte
	for i, arg := range args {
		if def.Function || !arg.isOperator() && (!r.recursive || r.changes[i]) {
			passed = append(passed, i)
			continue
		}
		inner, static = inner.with(def.Params[i], arg), appendID(static, arg.id)
		if arg.scope.frame.depth > key.frame.depth {
			key.frame = arg.scope.frame
		}
	}
	key.args = string(static)
	p := l.procedures[key]
	if p == nil {
		p = &procedure{def: def, frame: &frame{parent: key.frame, depth: key.frame.depth + 1, size: 1}}
		l.summarize(p, inner)
		l.procedures[key] = p
		l.procedureBody(p, passed, inner)
	}
	n := node{op: opCall, proc: p, dependencies: p.dependencies, unfoldable: l.unfinished > 0}
	for _, i := range passed {
		for version := range p.versions {
			n.args = append(n.args, l.reach(s, l.argumentNode(args[i], s.bank+version, s.free)))
		}
	}
	return l.add(s, n)
}

func (l *lowerer) procedureBody(p *procedure, passed []int, s scope) {
	s.frame = p.frame
	param := func() *node {
		n := node{op: opParam, index: p.frame.reserve(1) - 1}
		if p.isVolatile() || p.versions > 1 {
			n.banks = unknownBank
		}
		return l.create(s, n)
	}
	l.unfinished++
	for _, i := range passed {
		arg := l.valueArgument(s, param())
		if p.versions > 1 {
			arg.nodes[s.bank+1] = param()
		}
		if p.def.Function {
			p.body = l.functionBody(p.def.Body, s, arg.nodes[s.bank])
		} else {
			s = s.with(p.def.Params[i], arg)
		}
	}
	if !p.def.Function {
		p.body = l.lower(p.def.Body, s)
	}
	p.maxDepth = min(MaxRecursion, maxStackHeight/p.body.height)
	l.unfinished--
}

// summarize computes the dependencies of p from the IR, because the recursive
// calls need them before the body is lowered.
func (l *lowerer) summarize(p *procedure, s scope) {
	var variables []*ir.Variable
	var captured []*argument
	primes := false
	var visit func(*ir.Expr, *environment)
	visit = func(body *ir.Expr, env *environment) {
		ir.Walk(body, func(e *ir.Expr) bool {
			switch e.Op {
			case ir.Var, ir.Substituted:
				variables = append(variables, e.Var)
			case ir.Prime, ir.Unchanged, ir.BoxAction, ir.AngleAction, ir.Enabled:
				primes = true
			case ir.Builtin:
				op, _ := builtin.Lookup(e.Text)
				p.prints = p.prints || op.Impure
			case ir.ParamRef:
				if arg := env.lookup(e.Param); arg != nil && !slices.Contains(captured, arg) {
					if captured = append(captured, arg); arg.isOperator() {
						visit(arg.expr, arg.scope.env)
					}
				}
			}
			return true
		})
	}
	visit(p.def.Body, s.env)
	if p.versions = 1; primes && s.bank+1 < bankCount {
		p.versions = 2
	}
	var reads []*node
	for bank := s.bank; bank < s.bank+p.versions; bank++ {
		for _, v := range variables {
			if v.Instance == 0 || s.isFree(v, bank) {
				reads = append(reads, l.variable(s, v, bank))
			}
		}
		for _, arg := range captured {
			if !arg.isOperator() {
				reads = append(reads, l.argumentNode(arg, bank, s.free))
			}
		}
	}
	p.dependencies = combine(p.dependencies, reads)
}
