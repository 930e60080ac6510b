package eval

// This file lets another compiler take formulas apart, and evaluate the parts.

import (
	"maps"
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
)

// A Specializer lowers the formulas of a Program to terms over fields. It is not safe
// for concurrent use, but its Code is. Its methods panic like a compilation; see Catch.
type Specializer struct {
	original     *Program
	l            *lowerer
	root         scope
	plain, memos *generator
	operations   int // at the last Poll
}

// A Term is an expression over fields, primed fields and bound identifiers. Equal terms
// of one Specializer are usually identical.
type Term node

func term(n *node) *Term { return (*Term)(n) }

func terms(nodes []*node) []*Term { return transform(nodes, term) }

func nodesOf(list []*Term) []*node { return transform(list, func(t *Term) *node { return (*node)(t) }) }

// Specialize returns a Specializer for the given shape of each variable. It polls
// cancelled, and then fails with ErrCancelled.
func (p *Program) Specialize(shapes []*Shape, fields int, cancelled func() bool) *Specializer {
	p.mu.Lock()
	defer p.mu.Unlock()
	q := &Program{
		spec: p.spec, options: Options{Cancelled: cancelled, Runtime: p.options.Runtime, Wrappers: p.options.Wrappers}, table: p.table, variables: p.variables, width: p.width + fields,
		actions: p.actions, actionIndex: p.actionIndex, constants: maps.Clone(p.constants), recursions: map[*ir.Def]recursion{},
		warned: p.warned, usages: maps.Clone(p.usages), banks: p.banks, signatures: map[signatureKey]signature{}, sharedMemos: map[sharedMemo]int{},
	}
	q.LimitCaches(minCacheBytes)
	q.folder = q.NewMachine()
	q.folder.unit = new(unit)
	l := q.newLowerer(true)
	l.splitting = &splitting{shapes: shapes, firstField: p.width, literals: map[literalKey]*node{}, twins: map[*node]*node{},
		members: map[membersKey][]member{}, comparable: map[value.Value]bool{}}
	return &Specializer{p, l, scope{expr: p.spec.Next.Expr, frame: l.root, copies: 1}, l.newGenerator(cacheInCells), l.newGenerator(cacheAcrossStates), 0}
}

// Heap returns the heap on which sp evaluates constants.
func (sp *Specializer) Heap() *value.Heap { return sp.l.heap }

// Work returns the work of the lowering so far, in the unit of Machine.Work.
func (sp *Specializer) Work() int64 {
	const nodeWork, pathWork = 500, 4
	return int64(sp.l.lastID)*nodeWork + sp.l.pathCount*pathWork + sp.l.program.folder.work
}

// ReserveCache reports whether the limit of Program.LimitCaches allows further bytes. It is safe for concurrent use.
func (sp *Specializer) ReserveCache(bytes int) bool { return sp.original.caches.reserve(bytes) }

// Poll fails if the compilation is cancelled, or if the caller has made too many operations.
func (sp *Specializer) Poll(operations int) {
	added := operations - sp.operations
	sp.operations = operations
	sp.l.program.chargeCode(added * operationBytes)
	if operations > maxLowered {
		panic(abort{source.Errorf(source.Limit, sp.root.expr.Span, "the formula has more than %d operations", maxLowered)})
	}
	if sp.l.program.folder.cancelled() {
		panic(abort{ErrCancelled})
	}
}

// Catch calls f, and returns the error with which a Specializer panics.
func Catch(f func()) (err error) {
	defer func() {
		if recovered := recover(); recovered != nil {
			err = asError(recovered)
		}
	}()
	f()
	return nil
}

// Next returns the next-state relation.
func (sp *Specializer) Next() *Term {
	return term(sp.l.relation(sp.root.expr, sp.l.outermost(sp.root, nil), sp.original.wholeRelation(), nil, nil))
}

// Formula returns a formula of the Program.
func (sp *Specializer) Formula(f *Formula) *Term {
	return term(sp.l.lower(f.expr, sp.l.outermost(sp.root, f.bound)))
}

// Expression returns an expression of the specification that has no free identifiers.
func (sp *Specializer) Expression(e *ir.Expr) *Term { return sp.Formula(&Formula{expr: e}) }

// A Kind is the operation at the root of a Term. The comments name the operands.
type Kind uint8

// The kinds of term. Every other operation is opaque.
const (
	Opaque      Kind = iota
	Constant         // see Term.Value
	Bound            // a bound identifier
	Literal          // a function that lists its values, or a set with a condition for each key; see Term.Keys
	And              // the conjuncts
	Or               // the disjuncts
	Not              // the operand
	If               // the condition and both branches
	Equal            // both sides
	In               // the element and the set
	Included         // the subset and the set
	Exists           // the set, the body, and sets that must be enumerable even if the first is empty
	Forall           // as for Exists
	Enabled          // the action
	NamedAction      // the named action; see Term.Action
	Except           // the function, the new value and the path
	Union            // both sets
	Without          // both sets
	Repeated         // a guard that package eval takes apart, so that it may continue an action several times
	Called           // a predicate that replaces the application of a function
)

var kinds = map[ir.Op]Kind{
	opConst: Constant, opSlot: Bound, opParts: Literal, opMembers: Literal, ir.And: And, ir.Or: Or, ir.Not: Not, ir.If: If,
	ir.Eq: Equal, ir.In: In, ir.SubsetEq: Included, ir.Exists: Exists, ir.Forall: Forall, opStep: NamedAction,
	ir.Except: Except, ir.Union: Union, ir.Difference: Without, opRepeated: Repeated, opCalled: Called,
}

// Kind returns the kind of t.
func (t *Term) Kind() Kind {
	if t.op == ir.Enabled && t.shape != nil {
		return Enabled
	}
	return kinds[t.op]
}

// Args returns the operands of t.
func (t *Term) Args() []*Term { return terms(t.args) }

// Arg returns one operand of t.
func (t *Term) Arg(i int) *Term { return term(t.args[i]) }

// Value returns the value of a Constant.
func (t *Term) Value() value.Value { return t.val }

// Action returns the index in Program.Actions of a NamedAction.
func (t *Term) Action() int { return t.index }

// Identifier returns the identifier that a quantifier binds.
func (t *Term) Identifier() *Term { return term(t.slots[0]) }

// Span returns a place where t is written.
func (t *Term) Span() source.Span {
	s, at := t.scope, t.scope.expr.Span
	for ; s.inLibrary(); s.calls = s.calls.caller {
		at = s.calls.call.Span
	}
	return at
}

// Shape returns the shape whose fields t consists of, or nil if t is any other term.
func (t *Term) Shape() *Shape {
	if t.op == ir.Enabled {
		return nil
	}
	return t.shape
}

// IsPrimed reports whether t depends on the next state or contains a NamedAction.
func (t *Term) IsPrimed() bool { return t.usesBank(1) }

// IsClosed reports whether t uses no identifier that is bound outside it.
func (t *Term) IsClosed() bool { return len(t.free) == 0 }

// MayBranch reports whether t, as a part of an action in which some variable has no
// value yet, may do more than test a predicate.
func (t *Term) MayBranch() bool {
	return slices.Contains([]ir.Op{ir.And, ir.Or, ir.Exists, ir.Forall, opCall}, t.op) || t.op == ir.Apply && t.args[0].op == ir.Function
}

// HasEffects reports whether evaluating t does more than compute a value.
func (t *Term) HasEffects() bool { return t.prints }

// HasCode reports whether Specializer.Code accepts t. A term of kind Enabled has no code.
func (t *Term) HasCode() bool { return !t.prints && !t.splitEnabled }

// Exhaustive reports whether an Or or a quantifier evaluates every operand, so that none
// of their errors is missed.
func (t *Term) Exhaustive() bool { return t.asAction }

// Conjuncts returns the operands of an And in the order of an action. The second result
// is false if that order depends on the state.
func (t *Term) Conjuncts() (_ []*Term, fixed bool) {
	return terms((*node)(t).conjuncts()), t.index != everyInstance
}

// IsNeverTrue reports whether t is a conjunction that ends with FALSE.
func (t *Term) IsNeverTrue() bool { return t.op == ir.And && t.args[len(t.args)-1].is(value.False) }

// IsUniversal reports whether an And stands for \A.
func (t *Term) IsUniversal() bool { return t.unrolled || t.index == everyInstance }

// An Input is a field or a bound identifier that a term reads.
type Input struct {
	Identifier *Term // nil for a field
	Field      int
	Primed     bool
}

// Inputs returns what t reads.
func (sp *Specializer) Inputs(t *Term) []Input {
	inputs, width := make([]Input, 0, len(t.paths)+len(t.free)), sp.l.program.width
	for _, path := range t.paths {
		at := path.variable()
		input := Input{Field: at%width - sp.l.firstField, Primed: at >= width}
		// The other variables belong to an ENABLED within a recursive operator.
		if input.Field >= 0 && at < 2*width && (len(inputs) == 0 || inputs[len(inputs)-1] != input) {
			inputs = append(inputs, input)
		}
	}
	for _, slot := range t.free {
		inputs = append(inputs, Input{Identifier: term(slot)})
	}
	return inputs
}

// Guard returns a predicate that also fails wherever t fails as a conjunct of an action.
func (sp *Specializer) Guard(t *Term) *Term { return term(sp.l.guard((*node)(t))) }

// Join returns the And or Or of some operands of t, which has that kind.
func (sp *Specializer) Join(t *Term, operands []*Term) *Term {
	return term(sp.l.junction(t.scope, node{op: t.op, asAction: t.asAction, args: nodesOf(operands)}))
}

// Tuple returns the tuple of terms.
func (sp *Specializer) Tuple(list []*Term) *Term {
	return term(sp.l.add(sp.root, node{op: ir.Tuple, args: nodesOf(list), unfoldable: true}))
}

// Constant returns a stable value as a term.
func (sp *Specializer) Constant(v value.Value) *Term { return term(sp.l.constant(sp.root, v)) }

// NewIdentifier returns a bound identifier.
func (sp *Specializer) NewIdentifier() *Term { return term(sp.l.slot(sp.root)) }

// PowerSet returns SUBSET set.
func (sp *Specializer) PowerSet(set *Term) *Term {
	return term(sp.l.operation(set.scope, ir.PowerSet, (*node)(set)))
}

// Parts returns the value of t for each key of a shape, if t lists them. For a Subset,
// the values tell which keys are elements. Together they fail wherever t does.
func (sp *Specializer) Parts(t *Term, shape *Shape) []*Term {
	l, n := sp.l, (*node)(t)
	keys := l.heap.Items(shape.Keys)
	switch {
	case shape.Kind == Subset && n.op == opMembers && l.heap.IsSubsetOf(n.val, shape.Keys):
		parts := slices.Repeat([]*Term{sp.Constant(value.False)}, len(keys))
		for i, element := range l.heap.Items(n.val) {
			parts[slices.Index(keys, element)] = term(n.args[i])
		}
		return parts
	case shape.Kind == Function:
		if keys, parts := l.valuesOf(n); keys == shape.Keys {
			return terms(parts())
		}
	}
	return nil
}

// valuesOf returns the domain of a function that lists its values, or None, and then those values.
func (l *lowerer) valuesOf(n *node) (keys value.Value, values func() []*node) {
	switch {
	case n.op == opParts:
		return n.val, func() []*node { return n.args }
	case n.op == ir.Record || n.op == ir.Tuple:
		return l.keysOf(n), func() []*node { return n.args }
	case n.op == ir.Function && n.at != nil:
		return n.args[0].val, func() []*node {
			return transform(l.heap.Items(n.args[0].val), func(key value.Value) *node { return n.at(l.constant(n.scope, key)) })
		}
	}
	return value.None, nil
}

// Position returns the index of a constant key in a shape, or -1.
func (sp *Specializer) Position(shape *Shape, key *Term) int {
	return sp.l.position(shape.Keys, (*node)(key))
}

// Within returns the value that the Except t gives to the part at the first steps of its path.
func (sp *Specializer) Within(t *Term, steps int) *Term {
	path := t.args[2:]
	if steps == len(path) {
		return t.Arg(1)
	}
	part := beforeUpdates(t.args[0], path[:steps])
	for _, key := range path[:steps] {
		part = sp.l.apply(t.scope, part, key)
	}
	return term(sp.l.operation(t.scope, ir.Except, slices.Concat([]*node{part, t.args[1]}, path[steps:])...))
}

// Selectors returns the subterms of t whose values select parts of a literal. Replacing
// one by a constant makes t read fewer fields. The lengths of split sequences come last.
func (sp *Specializer) Selectors(t *Term) (selectors []*Term) {
	seen := map[*node]bool{}
	var lengths []*Term
	var visit func(n *node)
	visit = func(n *node) {
		if seen[n] || len(n.paths) < 2 || n.op == ir.Enabled {
			return
		}
		seen[n] = true
		var keys []*node
		switch {
		case n.op == opSequence:
			lengths = append(lengths, term(n.args[0]))
			return
		case n.shape != nil:
			return
		case n.op == ir.Apply && (n.args[0].op == opParts || n.args[0].op == opSequence || n.args[0].at != nil):
			keys = n.args[1:]
		case n.op == ir.Except:
			keys = n.args[2:]
		case n.op == ir.In && n.args[1].op == opMembers:
			keys = n.args[:1]
		}
		for _, a := range n.args {
			visit(a)
		}
		for _, key := range keys {
			foreign := func(slot *node) bool { return !slices.Contains(t.free, slot) }
			if key.op != opConst && !slices.ContainsFunc(key.free, foreign) && !slices.Contains(selectors, term(key)) {
				selectors = append(selectors, term(key))
			}
		}
	}
	visit((*node)(t))
	return append(selectors, lengths...)
}

// EnabledSubterms returns the outermost subterms of kind Enabled that use no identifier that t binds.
func (t *Term) EnabledSubterms() (list []*Term) {
	seen := map[*node]bool{}
	var visit func(n *node)
	visit = func(n *node) {
		if seen[n] || !n.splitEnabled {
			return
		}
		if seen[n] = true; n.op != ir.Enabled {
			for _, a := range n.args {
				visit(a)
			}
		} else if term(n).Kind() == Enabled && !slices.ContainsFunc(n.free, func(slot *node) bool { return !t.Uses(term(slot)) }) {
			list = append(list, term(n))
		}
	}
	visit((*node)(t))
	return list
}

// DomainOf returns f if t is DOMAIN f, and otherwise nil.
func (t *Term) DomainOf() *Term {
	if t.op == ir.Domain || t.op == ir.Builtin && t.text == nativeBagToSet {
		return t.Arg(0)
	}
	return nil
}

// Uses reports whether an identifier is free in t.
func (t *Term) Uses(identifier *Term) bool { return slices.Contains(t.free, (*node)(identifier)) }

// ValueAt returns f[k] for the identifier k of a quantifier, and a new identifier that can
// replace it. The caller must bind both identifiers at once.
func (sp *Specializer) ValueAt(f, quantifier *Term) (identifier, application *Term) {
	s, key := quantifier.scope, quantifier.slots[0]
	twin := sp.l.twins[key]
	if twin == nil {
		twin = sp.l.slot(s)
		twin.id = key.id + 1 // The order of the ids must be that of the nesting; see node.owner.
		sp.l.twins[key] = twin
	}
	return term(twin), term(sp.l.operation(s, ir.Apply, (*node)(f), key))
}

// ConstantFor returns a stable value as a term that can replace a subterm.
func (sp *Specializer) ConstantFor(subterm *Term, v value.Value) *Term {
	return term(sp.l.constant(subterm.scope, v))
}

// Replace returns t with a constant or an identifier in place of a subterm that has the same value.
func (sp *Specializer) Replace(t, subterm, replacement *Term) *Term {
	return term(sp.l.replace((*node)(t), (*node)(subterm), (*node)(replacement)))
}

func (l *lowerer) replace(root, subterm, replacement *node) *node {
	replaced := map[*node]*node{subterm: replacement}
	var rewrite func(n *node) *node
	rewrite = func(n *node) *node {
		if known := replaced[n]; known != nil {
			return known
		}
		result := n
		switch {
		case n.id < subterm.id || n.shape != nil && (n.op != opSequence || n.args[0] != subterm):
		case n.op == ir.If:
			result = l.conditional(n.scope, rewrite(n.args[0]), func() *node { return rewrite(n.args[1]) }, func() *node { return rewrite(n.args[2]) })
		default:
			if args := transform(n.args, rewrite); !slices.Equal(args, n.args) {
				result = l.rebuild(n, args)
			}
		}
		replaced[n] = result
		return result
	}
	return rewrite(root)
}

// rebuild returns the operation of n with other operands.
func (l *lowerer) rebuild(n *node, args []*node) *node {
	copied := node{op: n.op, args: args, slots: n.slots, val: n.val, index: n.index, text: n.text, proc: n.proc,
		unrolled: n.unrolled, asAction: n.asAction, unfoldable: n.unfoldable, total: n.op == opSequence || n.isSelected()}
	if n.op == opCall {
		copied.dependencies = n.proc.dependencies
	}
	if n.op == ir.And || n.op == ir.Or {
		return l.junction(n.scope, copied)
	}
	return l.add(n.scope, copied)
}

// Code evaluates a term.
type Code struct {
	// Inputs lists the values that Machine.Evaluate needs.
	Inputs []Input

	unit  unit
	code  valueCode
	cells []int // for each input, its index in Machine.vars, or in Machine.cells for an identifier
}

// Code compiles a term. If memoize is set, costly subterms get memo tables.
func (sp *Specializer) Code(t *Term, memoize bool) *Code {
	g, n := sp.plain, (*node)(t)
	if memoize {
		g = sp.memos
		g.of(n).covered = true // The caller has a table for the whole term.
	}
	c := &Code{Inputs: sp.Inputs(t), code: g.value(n)}
	c.unit = unit{root: n, frame: sp.l.root, memoCount: sp.l.program.memoCount}
	for _, input := range c.Inputs {
		at := sp.l.firstField + input.Field
		if input.Identifier != nil {
			at = input.Identifier.index
		} else if input.Primed {
			at += sp.l.program.width
		}
		c.cells = append(c.cells, at)
	}
	return c
}

// NewMachine returns a Machine for the Code of sp. It is safe for concurrent use.
func (sp *Specializer) NewMachine() *Machine {
	m := sp.l.program.NewMachine()
	m.cancelled, m.silent = nil, true
	return m
}

// Evaluate passes the value of c to use, which may call the Heap of m. It reports
// whether both succeeded within the given work, where 0 means no limit.
func (m *Machine) Evaluate(c *Code, inputs []value.Value, work int64, use func(value.Value) bool) (ok bool) {
	if work > 0 {
		m.giveUpAt = m.work + work
		m.pollAt = min(m.pollAt, m.giveUpAt)
	}
	defer func() {
		m.giveUpAt, m.heap.Poll = unlimitedWork, nil
		if recovered := recover(); recovered != nil && asError(recovered) != nil {
			ok = false
		}
	}()
	m.begin(&c.unit)
	for i, input := range c.Inputs {
		if input.Identifier != nil {
			m.bind(c.cells[i], inputs[i])
		} else {
			m.vars[c.cells[i]] = inputs[i]
		}
	}
	return use(c.code(m))
}
