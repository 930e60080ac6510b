package eval

// This file lowers formulas for states whose variables are split into fields. A variable
// becomes a literal of its fields, so that f[1].x reads one field instead of all of f.
//
// A rewrite may evaluate more than the original expression, but never less. Where the
// rewritten expression has a value, the original therefore has the same value.

import (
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

// A Shape says how a value is split into fields.
type Shape struct {
	Kind  ShapeKind
	Field int         // the first field
	Keys  value.Value // an explicit, canonical set, in a Function and a Subset
	Parts []*Shape    // one for each key; see ShapeKind for the other kinds

	Longest  int  `json:",omitempty"` // in the Leaf with the length of a Sequence, the most items that fit
	Optional bool `json:",omitempty"` // the shape belongs to an item of a Sequence, which may be absent
}

// ShapeKind is the kind of a Shape.
type ShapeKind uint8

// The kinds of shape.
const (
	Leaf     ShapeKind = iota // the value is one field
	Function                  // the value is a function on Keys
	Subset                    // the value is a subset of Keys, and each part is a Boolean Leaf
	Chunked                   // the only part is a Leaf that holds the result of Heap.Split
	Sequence                  // the value is a tuple; the parts are its length and then its items
)

// The limits on specialization.
const (
	maxSplitSet    = 64      // elements of a constant set over which a quantifier is unrolled
	maxSplitCopies = 1 << 14 // repetitions of an expression by unrolled quantifiers
	splitBudget    = 400_000 // expressions, after which nothing more is unrolled
	maxInlineDepth = 24      // nested expansions of recursive operators
	maxInlined     = 20_000  // expressions in the expansion of one recursion
)

// everyInstance is the index of an And that stands for \A over a set that depends on the state.
const everyInstance = 1

// splitting is the part of a lowerer that only a Specializer needs.
type splitting struct {
	shapes     []*Shape // by variable
	firstField int      // the position of field 0 in a bank
	literals   map[literalKey]*node
	members    map[membersKey][]member
	comparable map[value.Value]bool // sets whose elements are all comparable with each other
	twins      map[*node]*node      // see Specializer.ValueAt
	inlining   int                  // the depth of inlined recursion
	inlinedAt  int                  // the value of lowerer.lowered before the outermost of those calls
}

type literalKey struct {
	shape *Shape
	bank  int
	frame *frame
}

// splits reports whether the variables of a bank are split. An ENABLED of an instance
// keeps them whole, because it also assigns abstract variables.
func (l *lowerer) splits(s scope, bank int) bool {
	return l.splitting != nil && bank < 2 && s.enabled[bank] == nil
}

// shapeLiteral returns the value of a shape in terms of its fields.
func (l *lowerer) shapeLiteral(s scope, shape *Shape, bank int) *node {
	key := literalKey{shape, bank, s.frame}
	if known := l.literals[key]; known != nil {
		return known
	}
	n := node{op: ir.Var, index: bank*l.program.width + l.firstField + shape.Field, shape: shape, total: !shape.Optional}
	if shape.Kind != Leaf {
		n.op, n.index, n.val = opParts, 0, shape.Keys
		n.args = transform(shape.Parts, func(part *Shape) *node { return l.shapeLiteral(s, part, bank) })
	}
	if shape.Kind == Chunked {
		n.op = opJoin
	}
	if shape.Kind == Sequence {
		n.op = opSequence
	}
	if shape.Kind == Subset {
		n.op = opMembers
		for _, bit := range n.args {
			bit.memberOf = shape
		}
	}
	l.literals[key] = l.create(s, n)
	return l.literals[key]
}

// isTotal reports whether the evaluation of n cannot fail, given that its operands cannot.
func (n *node) isTotal() bool {
	switch n.op {
	case opConst, opParts, opJoin, ir.Tuple, ir.Record:
		return true
	case ir.Builtin:
		return n.text == nativeAtMost && n.args[0].op == opConst && n.args[0].val.IsSmallInt() && n.args[1].isLength()
	case opMembers, ir.And, ir.Or, ir.Not:
		return !slices.ContainsFunc(n.args, func(a *node) bool { return !a.isBoolean() && !(a.op == opConst && a.val.IsBool()) })
	}
	return false
}

// simplify returns a simpler node that can replace n, or nil.
func (l *lowerer) simplify(s scope, n *node) *node {
	if simpler := l.simplifySequence(s, n); simpler != nil {
		return simpler
	}
	switch n.op {
	case ir.Apply:
		return l.project(s, n.args[0], n.args[1])
	case ir.Domain:
		if f := n.args[0]; f.op == opParts && f.total && !f.isVolatile() {
			return l.constant(s, f.val)
		}
	case ir.Eq:
		if a, b := n.args[0], n.args[1]; a.op == opConst && b.op == opConst && (a.val == b.val || value.Distinct(a.val, b.val)) {
			return l.constant(s, value.Bool(a.val == b.val))
		}
	case ir.And:
		if last := len(n.args) - 1; n.args[last].is(value.False) && !n.unrolled && !slices.ContainsFunc(n.args, isFallible) {
			return n.args[last]
		}
	case ir.In:
		if n.args[0].op == opParts {
			return l.splitMembership(s, n.args[0], n.args[1])
		}
	}
	return l.simplifySet(s, n)
}

// isFallible reports whether dropping n could hide an error. A primed field may have no value yet.
func isFallible(n *node) bool {
	return !n.total || n.isVolatile() || !n.isBoolean() && !(n.op == opConst && n.val.IsBool())
}

// listed returns a small constant set as an explicit one, for a use that ignores the order of its elements.
func (l *lowerer) listed(s scope, set *node) *node {
	const maxListed = 256
	if set.op == opConst && l.heap.Kind(set.val) == value.KindSymbolic && l.heap.Size(set.val) <= maxListed {
		_ = value.Catch(func() { set = l.constant(s, l.heap.Intern(set.val)) }) // A set that cannot be listed stays symbolic.
	}
	return set
}

// position returns the index of a constant key in an explicit set, or -1.
func (l *lowerer) position(keys value.Value, key *node) int {
	if key.op != opConst {
		return -1
	}
	return slices.Index(l.heap.Items(keys), key.val)
}

// project simplifies f[key].
func (l *lowerer) project(s scope, f, key *node) *node {
	switch {
	case key.op != opConst:
	case f.op == opConst:
		if v := l.heap.Find(f.val, key.val); v != value.None {
			return l.constant(s, v)
		}
	case f.op == opSequence:
		if key.val.IsSmallInt() && 0 < key.val.SmallInt() && key.val.SmallInt() < len(f.args) {
			return f.args[key.val.SmallInt()]
		}
	case f.op == ir.Apply && f.args[0].op == opSequence: // q[i].x needs only the x of each item.
		g := f.args[0]
		if parts := transform(g.args[1:], func(item *node) *node { return l.project(s, item, key) }); !slices.Contains(parts, nil) {
			return l.operation(s, ir.Apply, l.add(s, node{op: opSequence, args: slices.Insert(parts, 0, g.args[0]), total: true}), f.args[1])
		}
	case f.op == opParts && (f.total || f.shape != nil): // The fields of an item are absent together.
		if i := l.position(f.val, key); i >= 0 {
			return f.args[i]
		}
	case (f.op == ir.Tuple || f.op == ir.Record) && f.total && !f.isVolatile():
		if i := l.position(l.keysOf(f), key); i >= 0 {
			return f.args[i]
		}
	case f.op == ir.Function && f.at != nil && l.position(f.args[0].val, key) >= 0:
		if body := f.at(key); body.shape == nil && body.op != ir.Tuple || !body.isVolatile() { // f[k] must not become assignable.
			if l.newGenerator(cacheNothing).isLazy(body) && !body.infiniteSet { // The evaluator lists the result of an application.
				return l.operation(s, opWhole, body)
			}
			return l.called(s, body)
		}
	case f.op == ir.Apply && f.args[0].op == opParts && f.args[0].total: // g[i].x needs only the x of each g[i].
		g := f.args[0]
		parts := transform(g.args, func(part *node) *node { return l.project(s, part, key) })
		if !slices.Contains(parts, nil) && !slices.ContainsFunc(g.args, func(part *node) bool { return part.op == opSequence }) {
			return l.operation(s, ir.Apply, l.add(s, node{op: opParts, val: g.val, args: parts}), f.args[1])
		}
	}
	return nil
}

// beforeUpdates returns f without the EXCEPT clauses that cannot change the value at path.
func beforeUpdates(f *node, path []*node) *node {
	for f.op == ir.Except {
		other, i := f.args[2:], 0
		for i < min(len(path), len(other)) && path[i] == other[i] {
			i++
		}
		if i == min(len(path), len(other)) || path[i].op != opConst || other[i].op != opConst || !value.Distinct(path[i].val, other[i].val) {
			break
		}
		f = f.args[0]
	}
	return f
}

// splitMembership simplifies x \in set for a split function x.
func (l *lowerer) splitMembership(s scope, x, set *node) *node {
	// With a primed variable on the left, the membership may be an assignment.
	if set.op != opConst || !x.total && x.shape == nil || x.isVolatile() {
		return nil
	}
	factors := l.heap.Factors(set.val, x.val)
	if factors == nil {
		return nil
	}
	tests := make([]*node, len(factors))
	for i, factor := range factors {
		tests[i] = l.operation(s, ir.In, x.args[i], l.constant(s, factor))
	}
	return l.and(s, tests...)
}

// inlinesRecursion reports whether a recursive call is expanded like any other call,
// because its changing arguments are constants.
func (l *lowerer) inlinesRecursion(def *ir.Def, args []*argument, s scope) bool {
	if l.splitting == nil || def.Function || l.unfinished > 0 || l.inlining == maxInlineDepth ||
		l.inlining > 0 && l.lowered > l.inlinedAt+maxInlined || l.lowered > splitBudget {
		return false
	}
	constant := true
	for i, arg := range args {
		if l.program.recursionOf(def).changes[i] && (arg.arity > 0 || l.argumentNode(arg, s.viewpoint).op != opConst) {
			return false
		}
		constant = constant && arg.arity == 0 && l.argumentNode(arg, s.viewpoint).op == opConst
	}
	return len(args) > 0 && (!constant || def.Body.Level > ir.ConstantLevel)
}

func (l *lowerer) inlineRecursion(def *ir.Def, s scope) *node {
	if l.inlining++; l.inlining == 1 {
		l.inlinedAt = l.lowered
	}
	defer func() { l.inlining-- }()
	n := l.lower(def.Body, s)
	// A call evaluates its whole result, even if only one key or element is needed.
	if g := l.newGenerator(cacheNothing); g.isRule(n) && !n.infiniteFunction || g.isLazy(n) {
		return l.operation(s, opWhole, n)
	}
	return l.unassignable(s, n)
}

// called returns n, which replaces the application of a function. An action takes
// that apart only if it has primes, and that decides the order of the instances of an \A.
func (l *lowerer) called(s scope, n *node) *node {
	if !n.hasUniversal || n.isVolatile() {
		return n
	}
	return l.operation(s, opCalled, n)
}

// unassignable returns n, which replaces a conditional or a recursive call. Specialization
// must not turn those into primed variables that an action can assign.
func (l *lowerer) unassignable(s scope, n *node) *node {
	if l.splitting != nil && n.isVolatile() && (n.op == ir.Tuple || slices.Contains(l.shapes, n.shape)) {
		return l.operation(s, opWhole, n)
	}
	return n
}

// repeated returns n, which replaces a disjunction or quantifier of actions with the given operation.
// If specialization has removed all its primes, the result still records that the original is taken apart.
func (l *lowerer) repeated(s scope, op ir.Op, n *node) *node {
	bank, matters := s.nextBank(), n.op == ir.Or || n.op == ir.Exists || n.is(value.True)
	if op == ir.Forall {
		matters = n.op == ir.Forall || term(n).IsUniversal()
	}
	if n.usesBank(bank) || !matters {
		return n
	}
	return l.add(s, node{op: opRepeated, args: []*node{n}, dependencies: dependencies{banks: 1 << bank}})
}

// isPartOfState reports whether n is a path, or what a path becomes when its variable is split.
func (n *node) isPartOfState() bool {
	part := n
	for part.op == ir.Apply {
		part = part.args[0]
	}
	return n.pathLength > 0 || part.shape != nil || part.op == opParts
}

// parts generates an opParts.
func (g *generator) parts(n *node) valueCode {
	components := transform(n.args, g.value)
	return func(m *Machine) value.Value {
		f, items := m.heap.NewFunc(n.val)
		for i, component := range components {
			items[i] = component(m)
		}
		return f
	}
}

// members generates an opMembers.
func (g *generator) members(n *node) valueCode {
	tests, elements := transform(n.args, g.test), g.lowerer.heap.Items(n.val)
	return func(m *Machine) value.Value {
		base := m.heap.Begin()
		for i, test := range tests {
			if test(m) {
				m.heap.Push(elements[i])
			}
		}
		return m.heap.EndSortedSet(base)
	}
}

// join generates an opJoin.
func (g *generator) join(n *node) valueCode {
	split := g.value(n.args[0])
	return func(m *Machine) value.Value { return m.heap.Join(split(m)) }
}
