package eval

// This file observes the conjuncts of the next-state relation while it generates successors.
// A third compilation of the relation, plain like the second, wraps each conjunct in an opProbe.

import (
	"cmp"
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

// Conjunct is a conjunct of the next-state relation, in one action.
type Conjunct struct {
	Expr   *ir.Expr
	Action int // the index in Program.Actions, or -1 for a conjunct outside the actions
	Depth  int // the number of conjuncts that contain it
	Index  int // of its two counters; see Machine.Count
}

// Attempt is the evaluation of an action, with values for its arguments, in one state.
type Attempt struct {
	Step
	Enabled bool

	// Unless the action is enabled, False is the conjunct at which its evaluation got
	// furthest, after Passed true conjuncts. It is nil if the action has no conjunct.
	False  *ir.Expr
	Passed int
	Bound  []Named // the identifiers in scope at False
	Next   State   // the primed variables at False; None marks those without a value
}

// probes is what the lowerer and the generator know about the conjuncts of one unit.
type probes struct {
	steps      []site         // one for each opStep, in the order of lowering
	governs    map[*node]gate // for the probes outside the actions
	quantified []*environment // the identifiers of the quantifiers that are being lowered
	root       *probe
	current    *probe // the innermost probe whose code is being generated
	count      int
	testing    bool // the code that is being generated stops at its first solution
}

// A probe is a conjunct, or an action as the parent of its conjuncts.
type probe struct {
	Conjunct
	order    int
	children []*probe
}

func newProbes() *probes {
	root := &probe{Conjunct: Conjunct{Action: -1}}
	return &probes{governs: map[*node]gate{}, root: root, current: root}
}

// conjunct lowers an operand of a conjunction, or the body of an action.
func (l *lowerer) conjunct(e *ir.Expr, s scope) *node {
	switch {
	case l.probes == nil || e.Op == ir.And || s.inLibrary():
		return l.lower(e, s)
	case e.Op == ir.Let:
		return l.entering(s, func(s scope) *node { return l.conjunct(e.Args[0], s.withDefinitions(e.Defs)) })
	}
	s.expr = e
	return l.create(s, node{op: opProbe, args: []*node{l.lower(e, s)}})
}

// governing returns a function that takes the lowered form of an And or Exists of the relation,
// and makes its guards or its set the reason why the actions within it have no instance.
func (l *lowerer) governing(e *ir.Expr, s scope) func(*node) *node {
	if l.probes == nil {
		return func(n *node) *node { return n }
	}
	first := len(l.probes.steps)
	return func(n *node) *node {
		guards := n.args
		if e.Op == ir.Exists {
			n = l.create(s, node{op: opProbe, args: []*node{n}})
			guards = []*node{n}
		}
		for _, guard := range guards {
			if guard.op == opProbe && l.probes.governs[guard].sites == nil {
				l.probes.governs[guard] = gate{slices.Clone(l.probes.steps[first:]), l.probes.quantified, e.Op == ir.Exists}
			}
		}
		return n
	}
}

// within generates code inside the child of the current probe for n.
func (ps *probes) within(n *node, c Conjunct, generate func(*probe)) {
	parent := ps.current
	if c.Expr == nil {
		parent = ps.root
	}
	i := slices.IndexFunc(parent.children, func(p *probe) bool { return p.Expr == c.Expr && p.Action == c.Action })
	if i < 0 {
		i, c.Index = len(parent.children), ps.count
		parent.children, ps.count = append(parent.children, &probe{Conjunct: c, order: n.id}), ps.count+1
	}
	defer func(outer *probe) { ps.current = outer }(ps.current)
	ps.current = parent.children[i]
	generate(ps.current)
}

// observed returns the code of an action that differs in an observed unit, and otherwise nil.
func (g *generator) observed(n *node, p position, next testCode) (code testCode) {
	ps := g.lowerer.probes
	switch {
	case n.op == opProbe && p.enabled:
		return g.action(n.args[0], p, next)
	case n.op == opProbe:
		ps.within(n, Conjunct{Expr: n.scope.expr, Action: ps.current.Action}, func(own *probe) { code = g.probe(n, own.Index, p, next) })
	case n.op == opStep:
		ps.within(n, Conjunct{Action: n.index}, func(*probe) { code = g.observedStep(n, p, next) })
	case n.op == ir.And && !p.enabled && !n.usesBank(p.bank):
		return g.sequence(n, p, next)
	}
	return code
}

// observedTest is like generator.test for an action whose variables all have values.
func (g *generator) observedTest(n *node, p position) testCode {
	ps := g.lowerer.probes
	ps.testing = true
	search := g.action(n, p, func(*Machine) bool { return false })
	ps.testing = false
	return func(m *Machine) bool { return !search(m) }
}

// observer is the state of one observed evaluation.
type observer struct {
	counts []uint64
	passes []uint64 // how often each conjunct has continued its action
	passed int      // the number of true conjuncts that lead to the current one

	// Only Machine.Attempts uses the remaining fields.
	explain    bool
	current    *Attempt // nil outside an action
	visit      func(Attempt)
	exclusions *Exclusions     // may be nil
	waiver     *waiver         // may be nil
	entered    []bool          // by action
	unentered  map[int]Attempt // for each action, the first reason for skipping it
	successors int
}

func (g *generator) probe(n *node, index int, p position, next testCode) testCode {
	governed := g.lowerer.probes.governs[n]
	pass := func(m *Machine) bool {
		o := &m.observer
		o.passes[index]++
		o.passed++
		more := next(m)
		o.passed--
		return more
	}
	body, isGuard := g.action(n.args[0], p, pass), !n.usesBank(p.bank)
	return func(m *Machine) bool {
		o := &m.observer
		before := o.passes[index]
		more := body(m)
		if o.counts[2*index]++; o.passes[index] != before {
			o.counts[2*index+1]++
		} else if o.waiver != nil {
			if isGuard && more && m.waives(n) {
				pass(m)
				return false
			}
		} else if o.explain {
			m.noteFalse(n, governed.sites)
		}
		if o.exclusions != nil && o.current == nil && (governed.quantifier || o.passes[index] == before) {
			m.noteExclusions(n, governed)
		}
		return more
	}
}

// recordFalse makes the probe n the false conjunct of a.
func (m *Machine) recordFalse(a *Attempt, n *node) {
	a.False, a.Passed, a.Bound = n.scope.expr, m.observer.passed, m.boundValues(m.unit, n.scope)
	a.Next = transform(m.next, func(v value.Value) value.Value {
		if v == value.None {
			return v
		}
		return m.heap.Keep(v)
	})
}

// noteFalse records a false conjunct. Those that it contains came first, so they take precedence.
func (m *Machine) noteFalse(n *node, governed []site) {
	o := &m.observer
	if a := o.current; a != nil {
		if a.False == nil || o.passed > a.Passed {
			m.recordFalse(a, n)
		}
		return
	}
	var reason Attempt
	for _, s := range governed {
		if _, known := o.unentered[s.action]; known {
			continue
		}
		if reason.False == nil {
			m.recordFalse(&reason, n)
		}
		o.unentered[s.action] = reason
	}
}

func (g *generator) observedStep(n *node, p position, next testCode) testCode {
	body, step := g.step(n, p, next), g.stepCode(n)
	return func(m *Machine) bool {
		o := &m.observer
		if !o.explain {
			return body(m)
		}
		a, before := Attempt{Step: m.describe(step)}, o.successors
		o.current = &a
		more := body(m)
		a.Enabled = o.successors > before
		o.current, o.entered[a.Action] = nil, true
		o.visit(a)
		return more
	}
}

// Conjuncts lists the conjuncts of the next-state relation in the order of the source,
// and returns the number of counters that Machine.Count needs.
func (p *Program) Conjuncts() (list []Conjunct, counters int, err error) {
	if p.next == nil {
		return nil, 0, nil
	}
	u, err := p.observed()
	if err != nil {
		return nil, 0, err
	}
	var add func(parent *probe, depth int)
	add = func(parent *probe, depth int) {
		for _, c := range slices.SortedFunc(slices.Values(parent.children), func(a, b *probe) int { return cmp.Or(a.Action-b.Action, a.order-b.order) }) {
			if c.Expr == nil || c.Action < 0 && c.Expr.Level == ir.ActionLevel { // an action, or a quantifier around actions
				add(c, depth)
				continue
			}
			list = append(list, Conjunct{c.Expr, c.Action, depth, c.Index})
			add(c, depth+1)
		}
	}
	add(u.generator.lowerer.probes.root, 0)
	return list, 2 * u.generator.lowerer.probes.count, nil
}

// Count evaluates the next-state relation in s, without output. For each Conjunct, it adds the number of
// evaluations to counters[2*Index], and the number of true ones to counters[2*Index+1].
func (m *Machine) Count(s State, counters []uint64) error {
	defer m.mute()()
	return m.observe(s, observer{counts: counters}, func(int, State) bool { return true })
}

// Attempts evaluates the next-state relation in s, and visits what became of each instance of
// each action. An action without an instance has one Attempt without arguments, whose False is
// the quantifier or guard around the action. After an error, some instances are missing.
func (m *Machine) Attempts(s State, visit func(Attempt)) error {
	return m.AttemptsWith(s, nil, visit)
}

// AttemptsWith is like Attempts, and also visits the exclusions of one action.
func (m *Machine) AttemptsWith(s State, exclusions *Exclusions, visit func(Attempt)) error {
	defer m.mute()()
	entered, unentered := make([]bool, len(m.program.actions)), map[int]Attempt{}
	err := m.observe(s, observer{explain: true, visit: visit, exclusions: exclusions, entered: entered, unentered: unentered}, func(int, State) bool {
		m.observer.successors++
		return true
	})
	m.observer = observer{}
	for i, action := range m.program.actions {
		if a, found := unentered[i]; found && !entered[i] && err == nil {
			a.Step = Step{Action: i, Name: action.Name, Span: action.Span}
			visit(a)
		}
	}
	return err
}

func (m *Machine) observe(s State, o observer, yield func(int, State) bool) error {
	if m.program.next == nil {
		return nil
	}
	u, err := m.program.observed()
	if err != nil {
		return err
	}
	count := u.generator.lowerer.probes.count
	if o.passes = m.observer.passes; o.passes == nil {
		o.passes = make([]uint64, count)
	}
	if o.counts == nil {
		o.counts = make([]uint64, 2*count)
	}
	m.observer, m.yield = o, yield
	_, err = m.execute(u, u.test, s, nil)
	return err
}

// PlainFormula is like Formula for an expression that is evaluated only a few times.
func (p *Program) PlainFormula(e *ir.Expr, bound ...Binding) (*Formula, error) {
	u, err := p.compile(e, expressionRole, bound, false)
	if err != nil {
		return nil, err
	}
	return &Formula{expr: e, bound: slices.Clone(bound), fast: u, plain: func() (*unit, error) { return u, nil }}, nil
}
