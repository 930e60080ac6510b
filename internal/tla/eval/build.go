package eval

import (
	"encoding/binary"
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
)

// The limits on the lowering of one formula.
const (
	unrollBudget = 30_000    // expressions, after which quantifiers stay loops
	inlineBudget = 150_000   // expressions, after which operators become procedures
	maxLowered   = 1_500_000 // expressions
	maxNesting   = 20_000    // expressions within each other, after inlining
	foldingWork  = 300_000   // per constant; a costlier one is evaluated on first use
)

// A lowerer builds the nodes of one formula.
type lowerer struct {
	program      *Program
	heap         *value.Heap
	optimize     bool
	hoisting     hoisting
	hasEffects   bool // the formula may have effects other than printing
	unprimedBank int  // of the formula
	root         *frame
	*splitting                 // nil unless the lowerer belongs to a Specializer
	probes       *probes       // nil unless the unit is observed
	single       *singleAction // nil unless the relation is lowered for one action
	finder       *StepFinder   // nil unless the relation is restricted to its callee
	inner        *innerActions // nil unless the steps report their inner actions
	audited      Audit         // nil unless the code audits a symmetry

	lastID     int
	pathCount  int64 // of the operands of all nodes
	lowered    int
	nesting    int
	unfinished int // procedures whose bodies are being lowered

	nodes      map[nodeKey]*node
	expansions map[callKey]expansion
	procedures map[callKey]*procedure
	guards     map[*node]*node
	witnesses  map[*node]*node
	selections map[selection]*node
}

// A nodeKey identifies equal nodes.
type nodeKey struct {
	op                 ir.Op
	unrolled, asAction bool
	val                value.Value
	index              int
	text, operands     string
	proc               *procedure
	frame              *frame
}

func (p *Program) newLowerer(optimize bool) *lowerer {
	return &lowerer{
		program:    p,
		heap:       p.folder.heap,
		optimize:   optimize,
		root:       newFrame(nil),
		nodes:      map[nodeKey]*node{},
		expansions: map[callKey]expansion{},
		procedures: map[callKey]*procedure{},
		guards:     map[*node]*node{},
		witnesses:  map[*node]*node{},
		selections: map[selection]*node{},
	}
}

func (l *lowerer) newID() int {
	l.lastID++
	return l.lastID
}

func appendID(key []byte, id int) []byte { return binary.AppendUvarint(key, uint64(id)) }

// descend accounts for one more expression. The caller must decrement l.nesting.
func (l *lowerer) descend(e *ir.Expr) {
	l.lowered++
	l.nesting++
	if l.lowered%1024 == 0 && l.program.folder.cancelled != nil && l.program.folder.cancelled() {
		panic(abort{ErrCancelled})
	}
	if l.lowered > maxLowered || l.nesting > maxNesting {
		panic(abort{source.Errorf(source.Limit, e.Span,
			"with its definitions expanded, the formula has more than %d expressions or %d levels of nesting",
			maxLowered, maxNesting).WithRemedy("simplify the definitions that lead to this expression")})
	}
}

// add returns a node that is equivalent to the given one.
func (l *lowerer) add(s scope, n node) *node {
	if !l.optimize {
		return l.create(s, n)
	}
	operands := make([]byte, 0, 32)
	for _, a := range n.args {
		operands = appendID(operands, a.id)
	}
	for _, a := range n.slots {
		operands = appendID(operands, a.id)
	}
	key := nodeKey{n.op, n.unrolled, n.asAction, n.val, n.index, n.text, string(operands), n.proc, s.frame}
	result := l.nodes[key]
	if result == nil || result.prints {
		if result = nil; l.splitting != nil {
			result = l.simplify(s, &n)
		}
		if result == nil {
			result = l.fold(l.create(s, n))
		}
		l.nodes[key] = result
	}
	return result
}

func (l *lowerer) create(s scope, n node) *node {
	n.id, n.scope = l.newID(), s
	n.analyze(l.program.width)
	l.program.chargeNode(&n)
	n.estimate()
	n.measure()
	l.markInfinite(&n)
	n.hasUniversal = n.op == ir.Forall || term(&n).IsUniversal() && n.op == ir.And ||
		slices.ContainsFunc(n.guardOperands(), func(a *node) bool { return a.hasUniversal })
	n.hasChoice = n.op == ir.Or || n.op == ir.Exists || slices.ContainsFunc(n.guardOperands(), func(a *node) bool { return a.hasChoice })
	if n.op == opCall && n.proc.body != nil {
		n.hasChoice, n.hasUniversal = n.proc.body.hasChoice, n.proc.body.hasUniversal
	} else if n.op == opCall { // The call is within the body.
		n.hasChoice = true
	}
	n.total = n.total || l.splitting != nil && n.isTotal() && !slices.ContainsFunc(n.args, func(a *node) bool { return !a.total })
	for i, a := range n.args {
		a.uses++
		l.pathCount += int64(len(a.paths))
		n.unfoldable = n.unfoldable || a.unfoldable
		switch {
		case len(n.slots) > 0 && i > 0:
			a.hoisted = a.hoisted || a.owner() < n.slots[0].index
		case n.op == opOuter || a.owner() != n.owner() || a.isConstant() != n.isConstant():
			a.hoisted = true
		}
	}
	return &n
}

// fold replaces a constant node by its value. If the evaluation fails or takes
// too long, it is left until the value is needed.
func (l *lowerer) fold(n *node) *node {
	if n.op == opConst || n.unfoldable || !n.isConstant() {
		return n
	}
	v := l.valueOf(n)
	if n.unfoldable = v == value.None; n.unfoldable || v.IsBool() && l.failsAsGuard(n) {
		return n
	}
	return l.constant(n.scope, v)
}

// valueOf returns the value of the constant n, or None if the evaluation fails or takes too long.
func (l *lowerer) valueOf(n *node) value.Value {
	m, code := l.folderFor(n)
	defer func() { m.heap.Poll = nil }()
	return m.attempt(code, foldingWork)
}

// folderFor returns a Machine that is ready to evaluate the constant n, and the code of n.
func (l *lowerer) folderFor(n *node) (*Machine, valueCode) {
	code := l.newGenerator(cacheInCells).value(n)
	m := l.program.folder
	m.reset()
	m.activation = nil
	m.activateAll(n.scope.frame)
	return m, code
}

func (l *lowerer) operation(s scope, op ir.Op, args ...*node) *node {
	if n := l.readEnvironment(s, op, args); n != nil {
		return n
	}
	return l.add(s, node{op: op, args: args})
}

func (l *lowerer) constant(s scope, v value.Value) *node {
	return l.add(s, node{op: opConst, val: v})
}

func (l *lowerer) variable(s scope, v *ir.Variable, bank int) *node {
	if v.Instance == 0 && l.splits(s, bank) {
		return l.shapeLiteral(s, l.shapes[v.Index], bank)
	}
	return l.add(s, node{op: ir.Var, index: bank*l.program.width + v.Index})
}

// failure returns a node whose evaluation is an error.
func (l *lowerer) failure(s scope, class source.Class, message string) *node {
	return l.add(s, node{op: opFail, index: int(class), text: message})
}

// slot returns a new bound identifier. The binder may use the cell after it, and the id
// after its own is reserved for Specializer.ValueAt.
func (l *lowerer) slot(s scope) *node {
	defer l.newID()
	return l.create(s, node{op: opSlot, index: s.frame.reserve(2)})
}

// reach makes a node of an enclosing frame usable in the frame of s.
func (l *lowerer) reach(s scope, n *node) *node {
	switch {
	case n.scope.frame == s.frame || n.op == opConst || n.op == ir.Var:
		return n
	case n.op == ir.Tuple: // UNCHANGED must see the components.
		return l.operation(s, ir.Tuple, transform(n.args, func(a *node) *node { return l.reach(s, a) })...)
	}
	return l.operation(s, opOuter, n)
}

// junction adds an And or Or without the operands that have no effect.
func (l *lowerer) junction(s scope, n node) *node {
	neutral := value.Bool(n.op == ir.And)
	if l.optimize && !(n.unrolled && len(n.args) > 2) { // There, the first operand is special.
		n.args = slices.DeleteFunc(slices.Clone(n.args), func(a *node) bool { return a.is(neutral) })
	}
	switch {
	case len(n.args) == 0:
		return l.constant(s, neutral)
	case len(n.args) == 1 && n.args[0].isBoolean(),
		n.op == ir.And && n.args[0].is(value.False) && n.index != everyInstance: // There, another instance may come first.
		return n.args[0]
	}
	return l.add(s, n)
}

func (l *lowerer) and(s scope, args ...*node) *node {
	return l.junction(s, node{op: ir.And, args: args})
}

func (l *lowerer) or(s scope, args ...*node) *node { return l.junction(s, node{op: ir.Or, args: args}) }

// conditional lowers only the branches that the condition can select.
func (l *lowerer) conditional(s scope, condition *node, then, otherwise func() *node) *node {
	switch {
	case condition.is(value.True), l.splitting != nil && condition.op == ir.Or && condition.args[0].is(value.True):
		return then()
	case condition.is(value.False):
		return otherwise()
	}
	return l.operation(s, ir.If, condition, then(), otherwise())
}

func transform[A, B any](items []A, f func(A) B) []B {
	result := make([]B, len(items))
	for i, item := range items {
		result[i] = f(item)
	}
	return result
}
