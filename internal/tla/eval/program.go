package eval

import (
	"slices"
	"sync"
	"sync/atomic"

	"mc/internal/tla/effect"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
)

// Options configures a Program. Its functions may be nil, and must be safe for concurrent use.
type Options struct {
	// Print receives the output of TLC!Print and TLC!PrintT.
	Print func(string)
	// Warn receives each warning once.
	Warn func(span source.Span, message string)
	// Cancelled is polled during long evaluations, which then end with ErrCancelled.
	Cancelled func() bool
	// Memory is the initial limit of the table of values, in bytes. Zero means no limit.
	Memory int64
	// Runtime is the environment of the operators with effects. If it is nil, they cannot write or run anything.
	Runtime *effect.Runtime
	// Unoptimized selects the plain compilation for every evaluation.
	Unoptimized bool
	// Wrappers selects the conjunctions that are split into actions.
	Wrappers Wrappers
}

// Program is a compiled model.
type Program struct {
	spec         *ir.Spec
	options      Options
	table        *value.Table
	variables    int       // the number of variables in a state
	width        int       // the size of a bank, which also holds the abstract variables
	banks        int       // in a Machine
	usage        usage     // of all formulas
	unfolded     []*ir.Def // for which foldOverLog has failed
	validatesLog bool      // the next-state relation reads a log
	init, next   *Formula
	observed     func() (*unit, error)      // the next-state relation with probes
	inner        func() (*unit, error)      // the next-state relation with inner actions
	byAction     func() ([]*Formula, error) // the next-state relation for each action
	actions      []Action
	actionIndex  map[string]int
	warned       *sync.Map // of *ir.Expr
	caches       cacheLimit
	audit        Audit // may be nil

	codeBytes    atomic.Uint64
	maxCodeBytes uint64 // 0 if there is no limit

	mu          sync.Mutex // guards compilation and the fields below
	folder      *Machine   // evaluates constants
	memoCount   int
	signatures  map[signatureKey]signature
	sharedMemos map[sharedMemo]int
	constants   map[*ir.Def]*atomic.Uint32
	recursions  map[*ir.Def]recursion
	usages      map[*ir.Def]usage
}

// Binding gives a stable value to a parameter that is free in a formula.
type Binding struct {
	Param *ir.Param
	Value value.Value
}

// Formula is a compiled expression.
type Formula struct {
	expr  *ir.Expr
	role  role
	bound []Binding
	fast  *unit
	plain func() (*unit, error)

	needsAudit func() bool
	audited    func() (*unit, error) // is like fast, but it fails where the order of permuted values may matter
}

// Expr returns the expression of f.
func (f *Formula) Expr() *ir.Expr { return f.expr }

// A role is the way in which a formula is evaluated.
type role int

const (
	expressionRole role = iota
	initRole
	nextRole
	stepTestRole // like expressionRole; see Program.StepTest
	observedRole // like nextRole, with probes
	innerRole    // like nextRole, with inner actions
	// The role firstActionRole+i is nextRole for action i alone.
	firstActionRole
)

// bank returns the bank of the unprimed variables.
func (r role) bank() int {
	if r == initRole {
		return 1
	}
	return 0
}

// A unit is one compilation of a formula.
type unit struct {
	expr      *ir.Expr // nil if the unit only counts conjuncts
	role      role
	root      *node
	frame     *frame
	test      testCode   // tests the formula, or enumerates the states that satisfy it
	evaluate  testCode   // sets Machine.result
	whole     stepCode   // the step outside every opStep
	memoCount int        // the number of memo tables that a Machine needs
	salt      uint64     // see effect.Stream
	reordered bool       // an error counts only if the plain unit has one too
	generator *generator // nil if the unit is optimized
}

// Compile compiles the initial predicate and the next-state relation of spec.
// The values that it adds to the new table depend only on spec.
func Compile(spec *ir.Spec, options Options) (*Program, error) {
	p := &Program{
		spec:        spec,
		options:     options,
		warned:      new(sync.Map),
		table:       value.NewTable(spec.Names),
		variables:   len(spec.Variables),
		width:       len(spec.Variables) + len(spec.Abstract),
		constants:   map[*ir.Def]*atomic.Uint32{},
		recursions:  map[*ir.Def]recursion{},
		usages:      map[*ir.Def]usage{},
		signatures:  map[signatureKey]signature{},
		sharedMemos: map[sharedMemo]int{},
		banks:       bankCount,
	}
	for _, f := range spec.Formulas() {
		p.usage = p.usage.with(p.usageOf(f.Expr))
	}
	if p.usage.composes {
		p.banks = maxBanks
	}
	if options.Runtime == nil {
		p.options.Runtime = effect.NewRuntime(effect.Options{})
	}
	p.options.Runtime.Mutates = p.usage.all&(effect.Write|effect.Run) != 0
	p.table.SetLimit(options.Memory)
	p.folder = p.NewMachine()
	p.folder.unit = new(unit)
	if spec.Init == nil {
		return p, nil
	}
	ir.Walk(spec.Next.Expr, func(e *ir.Expr) bool {
		p.validatesLog = p.validatesLog || e.Op == ir.Builtin && e.Text == effect.ReadLog
		return p.usage.all&effect.Read != 0
	})
	p.listActions()
	p.observed = sync.OnceValues(func() (*unit, error) { return p.compile(spec.Next.Expr, observedRole, nil, false) })
	p.inner = sync.OnceValues(func() (*unit, error) { return p.compile(spec.Next.Expr, innerRole, nil, false) })
	p.byAction = sync.OnceValues(p.compileActions)
	var err error
	if p.init, err = p.formula(spec.Init.Expr, initRole, nil); err != nil {
		return nil, err
	}
	if p.next, err = p.formula(spec.Next.Expr, nextRole, nil); err != nil {
		return nil, err
	}
	return p, nil
}

// Table returns the table that holds the values of all states.
func (p *Program) Table() *value.Table { return p.table }

// Actions returns the actions of the next-state relation, which have distinct names.
func (p *Program) Actions() []Action { return p.actions }

// Formula compiles an expression of at most action level.
// Existing machines can evaluate the result.
func (p *Program) Formula(e *ir.Expr, bound ...Binding) (*Formula, error) {
	return p.formula(e, expressionRole, slices.Clone(bound))
}

func (p *Program) formula(e *ir.Expr, r role, bound []Binding) (*Formula, error) {
	fast, err := p.compile(e, r, bound, !p.options.Unoptimized)
	if err != nil {
		return nil, err
	}
	return &Formula{expr: e, role: r, bound: bound, fast: fast,
		plain:      sync.OnceValues(func() (*unit, error) { return p.compile(e, r, bound, false) }),
		needsAudit: sync.OnceValue(func() bool { return p.audit.changes(e) }),
		audited: sync.OnceValues(func() (*unit, error) {
			return p.compileFor(purpose{audit: p.audit}, e, r, bound, !p.options.Unoptimized)
		}),
	}, nil
}

func (p *Program) compile(e *ir.Expr, r role, bound []Binding, optimize bool) (*unit, error) {
	return p.compileFor(purpose{}, e, r, bound, optimize)
}

// A purpose changes the code of a formula. Its fields may be nil.
type purpose struct {
	profile *Profile    // adds meters to optimized code
	finder  *StepFinder // restricts the next-state relation
	audit   Audit       // replaces expressions
}

func (p *Program) compileFor(purpose purpose, e *ir.Expr, r role, bound []Binding, optimize bool) (u *unit, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	defer func() {
		if recovered := recover(); recovered != nil {
			u, err = nil, asError(recovered)
		}
	}()
	l := p.newLowerer(optimize)
	l.finder, l.audited = purpose.finder, purpose.audit
	if r == innerRole {
		l.inner, r = p.newInnerActions(), nextRole
	}
	if r >= firstActionRole {
		l.single, r = &singleAction{int(r - firstActionRole), map[Part]bool{}}, nextRole
	}
	if optimize {
		l.hoisting = p.hoistingFor(e, r)
	}
	if r == stepTestRole {
		r = expressionRole
	}
	s := l.outermost(scope{expr: e, frame: l.root, viewpoint: viewpoint{bank: r.bank()}, copies: 1}, bound)
	l.hasEffects, l.unprimedBank = p.isImpure(p.usageOf(e).all&^effect.Print), r.bank()
	if u = (&unit{role: r, frame: l.root}); r == expressionRole {
		u.salt = uint64(e.Span.Start)
	}
	if r == observedRole {
		l.probes = newProbes()
	} else {
		u.expr = e
	}
	if r == nextRole || r == observedRole {
		u.root = l.relation(e, s, p.wholeRelation(), nil, nil)
	} else {
		u.root = l.lower(e, s)
	}
	if optimize {
		g := l.newGenerator(cacheAcrossStates)
		g.profile = purpose.profile
		u.generate(g)
	} else {
		u.generator = l.newGenerator(cacheInCells)
		u.generate(u.generator)
		u.generator.caching = cacheNothing // The frames must not grow once they are in use.
	}
	u.reordered = l.hoisting == hoistAll
	u.whole.node, u.memoCount = u.root, p.memoCount
	return u, nil
}

// outermost returns the scope of a formula with the given bindings.
func (l *lowerer) outermost(s scope, bound []Binding) scope {
	for _, b := range bound {
		s = s.with(b.Param, l.valueArgument(s, l.constant(s, b.Value)))
	}
	s.env = &environment{parent: s.env, frame: l.root, outermost: true}
	return s
}

func (u *unit) generate(g *generator) {
	if u.role != expressionRole {
		u.test = g.action(u.root, g.start(target{bank: 1}), emit)
		return
	}
	u.root.hoisted = u.root.isConstant()
	g.of(u.root).assigned = !u.root.isBoolean() // Machine.Value interns the result.
	code := g.value(u.root)
	u.test = g.test(u.root)
	u.evaluate = func(m *Machine) bool {
		v := code(m)
		m.result = m.at(u.root).Intern(v)
		return true
	}
}

// HasValue reports whether p has computed the one value of a constant definition.
func (p *Program) HasValue(def *ir.Def) bool {
	shared := p.constants[def]
	return shared != nil && value.Value(shared.Load()) != value.None
}

// CopyValue gives a definition the value that another Program for the same module has, and returns the copy.
// It fails for a value that no state can hold, such as an infinite set. It adds nothing to the table of from.
func (p *Program) CopyValue(from *Program, def *ir.Def) (copied value.Value, ok bool) {
	block := from.table.NewHeap().NewCodec().Append(nil, []uint64{uint64(from.constants[def].Load())})
	_ = value.Catch(func() { // The table may be full.
		if vector, err := p.table.NewHeap().NewCodec().Decode(block, nil); err == nil {
			copied, ok, p.constants[def] = value.Value(vector[0]), true, new(atomic.Uint32)
			p.constants[def].Store(uint32(copied))
		}
	})
	return copied, ok
}
