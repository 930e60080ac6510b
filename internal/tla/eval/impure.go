package eval

// This file compiles the operators of package effect. A node with effects is evaluated
// whenever the source says so, and is never cached. There are two exceptions, as in TLC:
//   - A constant definition is evaluated once, when it is first lowered; see repeatedBody.
//   - An argument or LET definition can keep its value within its scope; see deferred.go.

import (
	"hash/crc32"
	"slices"

	"mc/internal/tla/builtin"
	"mc/internal/tla/effect"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
)

// usage summarizes an expression of the IR with the definitions that it calls.
type usage struct {
	all      effect.Set
	repeated effect.Set // without the effects that constant definitions have only once
	composes bool
	observes bool // it has an operator to which TLC gives the level of a state
	forces   bool // it has TLCEval
}

func (u usage) with(other usage) usage {
	return usage{u.all | other.all, u.repeated | other.repeated, u.composes || other.composes, u.observes || other.observes, u.forces || other.forces}
}

// ownUsage ignores the operands and the definition of e.
func ownUsage(e *ir.Expr) usage {
	if e.Op != ir.Builtin {
		return usage{composes: e.Op == ir.Compose}
	}
	op, _ := effect.Lookup(e.Text)
	if e.Text == effect.Get && e.Args[0].Op == ir.String {
		op.Effects = effect.OfKey(e.Args[0].Text)
	} else if native, _ := builtin.Lookup(e.Text); native.Impure {
		op.Effects = effect.Print
	}
	return usage{all: op.Effects, repeated: op.Effects, observes: e.Text == effect.Get || op.Effects&effect.Varying != 0, forces: e.Text == nativeEval}
}

func (p *Program) usageOf(e *ir.Expr) usage {
	u := ownUsage(e)
	if e.Op == ir.Call {
		if u = p.usageOfCall(e.Def); p.repeatedBody(e) != nil {
			u.repeated = u.all
		}
	}
	for child := range e.Children() {
		u = u.with(p.usageOf(child))
	}
	return u
}

func isConstantDefinition(def *ir.Def) bool {
	return !def.Local && !def.Recursive && len(def.Params) == 0 && def.Body.Level == ir.ConstantLevel
}

func (p *Program) usageOfCall(def *ir.Def) usage {
	u, known := p.usages[def]
	switch {
	case known:
		return u
	case def.Recursive:
		ir.Walk(def.Body, func(e *ir.Expr) bool {
			if e.Op == ir.Call && isConstantDefinition(e.Def) {
				u = u.with(p.usageOf(e))
				return false
			}
			u = u.with(ownUsage(e))
			return true
		})
	default:
		if u = p.usageOf(def.Body); isConstantDefinition(def) && u.repeated&effect.Varying == 0 {
			u.repeated &= effect.Print
		}
	}
	p.usages[def] = u
	return u
}

// repeatedBody returns the expression that a call of a constant definition evaluates each time, or nil.
// As in TLC, a random choice or the time is not constant within an instance of a module with
// parameters, nor in a replacement from the configuration that has no TLCEval.
func (p *Program) repeatedBody(call *ir.Expr) *ir.Expr {
	def := call.Def
	switch {
	case !isConstantDefinition(def) || p.usageOfCall(def).all&(effect.Random|effect.Clock) == 0:
		return nil
	case def.Replaced && def.Body.Op == ir.Call && isConstantDefinition(def.Body.Def) && !p.usageOfCall(def).forces:
		def = def.Body.Def
	case call.Instance == nil || call.Instance != def.Body.Instance:
		return nil
	}
	if p.usageOf(def.Body).repeated&(effect.Random|effect.Clock) == 0 {
		return nil
	}
	return def.Body
}

// IsRedrawn reports whether e uses a constant that the configuration replaces by a random choice without TLCEval.
func (p *Program) IsRedrawn(e *ir.Expr) bool {
	if e.Op != ir.Call || !e.Def.Replaced || e.Def.Body.Op != ir.Call {
		return false
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	u := p.usageOfCall(e.Def)
	return u.all&effect.Random != 0 && !u.forces && p.repeatedBody(e) != nil
}

// IsConstant reports whether e has the level of a constant. Unlike Expr.Level, it follows
// TLC in treating TLCGet and the other operators that observe or change the run as variables.
func (p *Program) IsConstant(e *ir.Expr) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return e.Level == ir.ConstantLevel && !p.usageOf(e).observes
}

// IsRandom reports whether e depends on a random choice, which may be that of a constant.
func (p *Program) IsRandom(e *ir.Expr) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.usageOf(e).all&effect.Random != 0
}

// isImpure reports whether two evaluations with the given effects can differ from one.
func (p *Program) isImpure(effects effect.Set) bool {
	return effects&^(effect.Read|effect.Environ) != 0 || effects&effect.Read != 0 && p.options.Runtime.Mutates
}

// isEffectful reports whether a node does more than compute a value and print.
func (d *dependencies) isEffectful() bool { return d.prints && d.effects&^effect.Print != 0 }

// Effects returns what an evaluation of the formula may do besides printing. The operator and
// its location name one cause. Constants that have been evaluated do not count.
func (f *Formula) Effects() (effects effect.Set, operator string, at source.Span) {
	root := f.fast.root
	if root.cause != nil {
		operator, at = root.cause.text, term(root.cause).Span()
	}
	return root.effects &^ effect.Print, operator, at
}

// HasEffects reports whether Effects returns any.
func (f *Formula) HasEffects() bool { return f.fast.root.effects&^effect.Print != 0 }

// Prints reports whether an evaluation of the formula may print or have another effect.
func (f *Formula) Prints() bool { return f.fast.root.prints }

// Behavior returns the initial predicate and the next-state relation, if the model has them.
func (p *Program) Behavior() []*Formula {
	if p.init == nil {
		return nil
	}
	return []*Formula{p.init, p.next}
}

// Uses returns the effects of all operators in the formulas of the model, and whether they compose actions.
func (p *Program) Uses() (effects effect.Set, composes bool) { return p.usage.all, p.usage.composes }

// Use sets the context in which m evaluates operators with effects.
func (m *Machine) Use(w *effect.Worker) { m.worker = w }

func (m *Machine) context() *effect.Worker {
	if m.worker == nil {
		m.worker = &effect.Worker{Runtime: m.program.options.Runtime}
	}
	return m.worker
}

// impure returns the node of an operator of package effect.
func (l *lowerer) impure(s scope, name string, args ...*node) *node {
	op, _ := effect.Lookup(name)
	n := node{op: opEffect, text: name, args: args, unfoldable: name == effect.Environment}
	switch n.effects = op.Effects; {
	case name == effect.Cache && (!args[0].isEffectful() || args[0].banks != 0):
		return args[0]
	case name == effect.Cache && args[0].effects&effect.Level != 0: // The first evaluation decides all later results.
		n.effects = effect.Register | effect.Assign
	case name == effect.Get && args[0].op == opConst && l.heap.Kind(args[0].val) == value.KindString:
		n.effects = effect.OfKey(l.heap.Text(args[0].val))
	case name == effect.Get && args[0].op == opConst:
		n.effects = effect.Register
	}
	if n.prints = l.program.isImpure(n.effects); n.prints && s.bank < bankCount {
		n.index = s.bank
	}
	return l.add(s, n)
}

// readEnvironment returns the node for IOEnv[name] or name \in DOMAIN IOEnv, and nil for any
// other operation. The result then depends on one variable instead of the whole environment.
func (l *lowerer) readEnvironment(s scope, op ir.Op, args []*node) *node {
	switch {
	case op == ir.Apply && args[0].text == effect.Environment:
		return l.impure(s, effect.EnvironmentAt, args[1])
	case op == ir.In && args[1].op == ir.Domain && args[1].args[0].text == effect.Environment:
		return l.impure(s, effect.EnvironmentHas, args[0])
	}
	return nil
}

// entering lowers the scope of arguments or LET definitions. If some have effects, the scope
// becomes [entry \in {0} |-> body][0], so that each evaluation gives entry a new stamp.
func (l *lowerer) entering(s scope, body func(scope) *node) *node {
	if !l.hasEffects {
		return body(s)
	}
	s.entry = l.slot(s)
	s.entry.isEntry = true
	n := body(s)
	if s.entry.uses == 0 {
		return n
	}
	zero := l.heap.Int(0)
	domain := l.constant(s, l.heap.Intern(l.heap.Set(zero)))
	f := l.create(s, node{op: ir.Function, slots: []*node{s.entry}, args: []*node{domain, n}})
	return l.create(s, node{op: ir.Apply, args: []*node{f, l.constant(s, zero)}})
}

// shared returns a node that evaluates n at most once while the slot entry keeps its stamp.
func (l *lowerer) shared(s scope, entry, n *node) *node {
	if entry == nil || !n.isEffectful() || entry.scope.frame != s.frame {
		return n
	}
	entry.uses++
	return l.create(s, node{op: opShared, args: []*node{n}, dependencies: dependencies{free: []*node{entry}}})
}

// evaluateDefinition returns the value of a constant definition with effects, or n if it
// fails. Its random choices depend only on its name, and not on the order of evaluation.
func (l *lowerer) evaluateDefinition(def *ir.Def, n *node) *node {
	m, code := l.folderFor(n)
	m.unit.salt = uint64(crc32.ChecksumIEEE([]byte(def.Name)))
	defer func() { m.heap.Poll = nil }()
	if v := m.try(code, unlimitedWork); v != value.None {
		return l.constant(n.scope, v)
	}
	return n
}

// impure generates an opEffect.
func (g *generator) impure(n *node) valueCode {
	args := transform(n.args, g.value)
	switch n.text {
	case effect.AssertError:
		return func(m *Machine) value.Value { return value.Bool(m.fails(args[1])) }
	case effect.Cache:
		return func(m *Machine) value.Value {
			key := args[1](m)
			return m.context().Cached(n.scope.expr, m.at(n).Intern(key), func() value.Value { return m.heap.Keep(args[0](m)) })
		}
	}
	op, _ := effect.Lookup(n.text)
	return func(m *Machine) value.Value {
		if m.silent && n.prints { // The evaluation is not one of the search.
			panic(abort{errGaveUp})
		}
		var values [len(m.call.Args)]value.Value
		for i, arg := range args {
			values[i] = arg(m)
		}
		call := &m.call // The arguments can have effects too, so it is set after them.
		*call = effect.Call{Worker: m.context(), Args: values, State: m.vars[:len(m.next)], Primes: max(0, n.index-m.unit.role.bank()), Quiet: m.quiet}
		if op.Effects&effect.Random != 0 {
			call.Stream = m.randomStream()
		}
		call.Heap = m.at(n)
		return call.Apply(n.text, op)
	}
}

// random holds the choices of the evaluation whose outermost activation has the stamp.
type random struct {
	stream effect.Stream
	stamp  uint64
}

func (m *Machine) randomStream() *effect.Stream {
	if stamp := m.stack[0].cells[0].stamp; m.random.stamp != stamp {
		m.random = random{effect.Stream{Salt: m.unit.salt}, stamp}
		if state := m.vars[:len(m.next)]; !slices.Contains(state, value.None) {
			m.random.stream.From = state
		}
	}
	return &m.random.stream
}

// fails reports whether code ends in an evaluation error or a failed assertion.
func (m *Machine) fails(code valueCode) (failed bool) {
	restore := m.checkpoint()
	defer func() {
		r := recover()
		if r == nil {
			return
		}
		if d, ok := asError(r).(*source.Diagnostic); !ok || d.Class != source.Evaluation && d.Class != source.Assertion {
			panic(r)
		}
		restore()
		failed = true
	}()
	code(m)
	return false
}
