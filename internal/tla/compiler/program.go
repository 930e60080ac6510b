package compiler

import (
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

// A Program is a model that is compiled for one layout. It is safe for concurrent use.
type Program struct {
	layout      *Layout
	next        operation
	byAction    func() *actionFilters
	skipped     []bool // see Options
	predicates  map[*eval.Formula]*Predicate
	functions   []*lookup     // nil for one that is not compiled
	decoders    []lookup      // by variable
	encoders    []write       // by variable
	symmetry    *value.Group  // may be nil
	stages      []stage       // see Machine.Least
	images      []imageLookup // see Machine.Representative
	imageOf     []int         // by field, the index in images
	tableBudget int           // the bytes by which the tables of one Machine may grow
	lookups     atomic.Int32
	sieveCount  atomic.Int32

	// Compilation continues while machines run, for the values that they meet.
	mu          sync.Mutex
	terms       *eval.Specializer
	maxWork     int64 // 0 once Compile has returned
	firstCost   int64 // of Compile
	allowed     int64 // see Allow; negative if there is no limit
	compiled    map[termKey]operation
	steps       map[termKey]operation
	assignments map[assignmentKey]operation
	sieves      map[sieveKey]*sieve // those that no Machine has used, and that can therefore take further loops
	regions     map[termKey]region
	guards      map[operation]region // the operations that a filter may run in advance
	never       map[operation]bool   // the guards that can only be false or fail
	fallbacks   []*fallback
	size        int
}

// A Predicate is a compiled formula.
type Predicate struct {
	code   operation
	primed bool
}

// Options configures Compile.
type Options struct {
	Predicates []*eval.Formula
	Functions  []*ir.Expr   // state functions, for Machine.Component
	Symmetry   *value.Group // may be nil
	Skipped    []bool       // see eval.Machine.Skip
	Audited    bool         // the code gives up wherever eval.Machine.AuditedHolds would fail
	TableBytes int          // limits the tables of each Machine
	CodeBytes  uint64       // limits Program.CodeBytes; 0 means no limit
	// MaxWork ends a compilation with eval.ErrCancelled once its Cost is greater. Zero means no limit.
	MaxWork int64
}

// Compile compiles the next-state relation of a model and some of its predicates.
// It panics with errors that eval.Catch returns.
func Compile(model *eval.Program, layout *Layout, o Options) *Program {
	p := &Program{layout: layout, skipped: o.Skipped, predicates: map[*eval.Formula]*Predicate{}, symmetry: o.Symmetry, tableBudget: o.TableBytes, maxWork: o.MaxWork,
		steps: map[termKey]operation{}, assignments: map[assignmentKey]operation{}, sieves: map[sieveKey]*sieve{},
		compiled: map[termKey]operation{}, regions: map[termKey]region{}, guards: map[operation]region{}, never: map[operation]bool{}}
	p.terms = model.Specialize(layout.variables, len(layout.fields), func() bool { return p.maxWork > 0 && p.cost() > p.maxWork })
	p.terms.LimitCode(o.CodeBytes)
	if o.Audited {
		p.terms.Audit()
	}
	if p.addCodecs(); o.Symmetry != nil {
		p.addStages()
		p.addImages()
	}
	p.next = p.relation(p.terms.Next())
	p.byAction = sync.OnceValue(func() *actionFilters { return p.compileActions(len(model.Actions())) })
	for _, f := range o.Predicates {
		if f.HasEffects() {
			p.predicates[f] = p.leaveToEvaluator(f)
			continue
		}
		t := p.terms.Formula(f)
		p.predicates[f] = &Predicate{p.predicate(t, nil), t.IsPrimed()}
	}
	for _, e := range o.Functions {
		p.functions = append(p.functions, p.function(p.terms.Expression(e)))
	}
	p.maxWork, p.firstCost, p.allowed = 0, p.cost(), -1
	clear(p.sieves)
	return p
}

func (p *Program) relation(t *eval.Term) operation {
	return p.addFilters(p.action(t, nil, place{}, newContinuation(p.emit)), map[operation]operation{})
}

// Layout returns the layout of the states of p.
func (p *Program) Layout() *Layout { return p.layout }

// Conjunction returns the code for some formulas of Options.Predicates, in order.
func (p *Program) Conjunction(formulas []*eval.Formula) *Predicate {
	conjunction := &Predicate{code: constant(true)}
	for _, f := range formulas {
		conjunction = &Predicate{sequence(conjunction.code, p.predicates[f].code), conjunction.primed || p.predicates[f].primed}
	}
	return conjunction
}

// extend compiles more of p. It reports whether that stayed within the limits of package eval.
func (p *Program) extend(compile func()) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	defer clear(p.sieves)
	return eval.Catch(compile) == nil
}

// Allow limits the work that p spends after Compile. Beyond it, p specializes no more terms, and runs their
// general code. A later call can only raise the limit. No Machine may run during a call.
func (p *Program) Allow(work int64) { p.allowed = max(p.allowed, work) }

// CodeBytes returns the memory of the code so far.
func (p *Program) CodeBytes() uint64 { return p.terms.CodeBytes() }

// Cost returns the work of the compilation so far, in the unit of eval.Machine.Work.
func (p *Program) Cost() int64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.cost()
}

func (p *Program) cost() int64 {
	const operationWork = 600
	return p.terms.Work() + int64(p.size)*operationWork
}

// grow accounts for one more operation.
func (p *Program) grow() {
	if p.size++; p.size%256 == 0 {
		p.terms.Poll(p.size)
	}
}

// giveUp returns the operation for a term that cannot be compiled.
func (p *Program) giveUp(t *eval.Term, reason string) operation {
	f := &fallback{note: fmt.Sprintf("%s: %s", t.Span(), reason)}
	p.fallbacks = append(p.fallbacks, f)
	return f
}

// leaveToEvaluator returns the Predicate for a formula with effects, which must run exactly once.
func (p *Program) leaveToEvaluator(f *eval.Formula) *Predicate {
	_, _, at := f.Effects()
	code := &fallback{note: fmt.Sprintf("%s: a formula with effects is not compiled", at)}
	p.fallbacks = append(p.fallbacks, code)
	return &Predicate{code: code}
}

// Notes says which constructs were reached but are not compiled, and why.
func (p *Program) Notes() (notes []string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, f := range p.fallbacks {
		if f.reached.Load() && !slices.Contains(notes, f.note) {
			notes = append(notes, f.note)
		}
	}
	return notes
}

// A scope lists the bound identifiers that have registers, innermost first.
type scope struct {
	outer      *scope
	identifier *eval.Term
	at         uint8
	standsFor  *eval.Term // see Program.resolve; may be nil
}

// bind returns a scope with another identifier, or nil if no register is left.
func (sc *scope) bind(identifier *eval.Term) *scope {
	switch {
	case sc == nil:
		return &scope{identifier: identifier, at: boundBase}
	case sc.at == registers-1:
		return nil
	}
	return &scope{outer: sc, identifier: identifier, at: sc.at + 1}
}

func (sc *scope) register(identifier *eval.Term) uint8 {
	for sc.identifier != identifier {
		sc = sc.outer
	}
	return sc.at
}

// A termKey is a term with the scope of its identifiers, or nil if it has none.
type termKey struct {
	*eval.Term
	*scope
}

func keyOf(t *eval.Term, sc *scope) termKey {
	if t.IsClosed() {
		return termKey{t, nil}
	}
	return termKey{t, sc}
}

// reads returns the bits on which the value of t depends.
func (p *Program) reads(t *eval.Term, sc *scope) region {
	r, known := p.regions[keyOf(t, sc)]
	if known {
		return r
	}
	for _, in := range p.terms.Inputs(t) {
		if at := p.input(in, sc); at.field == nil {
			r = r.with(at.register, 1<<handleBits-1)
		} else {
			r = r.with(at.register+at.field.word, at.field.mask)
		}
	}
	p.regions[keyOf(t, sc)] = r
	return r
}

func (p *Program) isNarrow(r region) bool { return p.layout.weight(r) <= narrow }
