package eval

import (
	"slices"
	"sync/atomic"

	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

// A node has an ir.Op or one of these operations.
const (
	opConst      ir.Op = 128 + iota // val
	opSlot                          // the bound identifier in cell index
	opParam                         // argument index of the current procedure
	opLambda                        // the operator argument args[0], with slots as parameters
	opApplyParam                    // the opParam args[0], which is an operator of this or an enclosing frame, applied to the other args
	opOuter                         // args[0], which belongs to an enclosing frame
	opCall                          // proc applied to args
	opOnce                          // the constant args[0], which prints only once
	opShared                        // args[0], which has effects and whose value is kept for one stamp of its owner; see deferred.go
	opEffect                        // the operator text of package effect, applied to args in bank index
	opStep                          // the action args[0], which is Program.actions[index]
	opIsTuple                       // TRUE if args[0] is a tuple of length index, and otherwise an error
	opHasLength                     // whether the tuple args[0] has the length index
	opParts                         // the function on the keys val with the values args
	opMembers                       // the elements of val whose conditions in args are true
	opSequence                      // the tuple of the first args[0] of the other args
	opProbe                         // the conjunct args[0] of an observed unit
	opJoin                          // the large value that is split into the chunks args[0]
	opWhole                         // the value of args[0], which is evaluated in full and is never assigned
	opRepeated                      // the guard args[0], which remains of a disjunction or quantifier that an action takes apart
	opCalled                        // the predicate args[0], which replaces the application of a function that an action may or may not take apart
	opFail                          // the error text, of class index
)

const (
	// bankCount allows for a primed ENABLED within the action of another ENABLED.
	bankCount = 4
	// maxBanks also counts the intermediate states of nested compositions, whose banks follow.
	maxBanks = 15
	// unknownBank marks a procedure argument that may read primed variables, which have no path.
	unknownBank = 1 << maxBanks
)

// A node is a lowered expression. Its operands differ from the IR as follows.
//
//   - Var: index is the position in Machine.vars.
//   - Exists, Forall, Choose, SetFilter, SetMap and Function bind one slot, and
//     args has the set and the body. Any further args are the sets of the same
//     binder's other bounds, whose nodes are nested in the body.
//   - Record and RecordSet: val is the set of fields, and args is in its order.
//   - Except: args has the function, the new value and then the path.
//   - Builtin: an operator argument is the last of args, with slots as parameters.
//   - Enabled: index is the bank that the action assigns.
type node struct {
	op    ir.Op
	args  []*node
	slots []*node
	val   value.Value
	index int
	text  string
	proc  *procedure
	// unrolled marks an And that stands for \A.
	unrolled bool
	// asAction marks an Or, Exists or Forall without primes that is evaluated
	// in the order of an action; see lowerer.guard.
	asAction bool
	// hasUniversal marks a node that has an \A in a place where an action would take it apart.
	hasUniversal bool
	// hasChoice marks a node that may have a disjunction or an \E in such a place.
	hasChoice bool
	// isDefinition marks the expansion of a call, which other formulas may also contain.
	isDefinition bool
	// isEntry marks the opSlot of a scope; see lowerer.entering.
	isEntry bool
	// sourceOrder has the indexes of the operands of a record with effects, in the order of their evaluation.
	sourceOrder []int
	// stepArgs has the arguments of an opStep.
	stepArgs  []*environment
	subaction *subaction // of an opStep in plain code

	id    int
	scope scope
	dependencies
	pathLength int  // 1 for a variable, 2 for v[k], and so on; 0 if the node is not a path
	unfoldable bool // a part of the node cannot be evaluated during compilation
	cost       int  // the estimated work that every evaluation does
	fullCost   int  // the estimated work including loops and conditional operands
	height     int  // the stack that an evaluation needs, in small frames, without called procedures
	uses       int
	hoisted    bool           // a user of the node changes more often than the node
	shared     *atomic.Uint32 // the value of a constant definition, once it is known

	// Only a Specializer sets these fields.
	shape    *Shape                // the node is the literal of this shape; for an Enabled, its primed variables are split
	total    bool                  // the evaluation cannot fail
	memberOf *Shape                // the Subset of which the node is a Boolean field
	at       func(key *node) *node // lowers the body of a Function on a constant domain for a constant key

	infiniteSet      bool // the node may be or contain an infinite set
	infiniteFunction bool // the node may be or contain a function on an infinite set
}

// A frame is the layout of the cells of a formula or procedure.
// Cell 0 has the stamp of the activation, and the arguments follow it.
type frame struct {
	parent *frame // the lexically enclosing frame
	depth  int
	size   atomic.Int32 // A Specializer generates code while other code runs.
}

func (f *frame) reserve(cells int) int {
	return int(f.size.Add(int32(cells))) - cells
}

func newFrame(parent *frame) *frame {
	f := &frame{parent: parent}
	if f.reserve(1); parent != nil {
		f.depth = parent.depth + 1
	}
	return f
}

func (n *node) is(v value.Value) bool { return n.op == opConst && n.val == v }

// owner returns the cell whose stamp changes whenever an identifier that n uses changes.
func (n *node) owner() int {
	for _, s := range slices.Backward(n.free) {
		if s.op == opSlot && s.scope.frame == n.scope.frame {
			return s.index
		}
	}
	return 0
}

// isBoolean reports whether the operation of n always has a Boolean result.
func (n *node) isBoolean() bool {
	switch n.op {
	case ir.Not, ir.And, ir.Or, ir.Equiv, ir.Eq, ir.In, ir.SubsetEq, ir.Forall, ir.Exists, ir.Enabled, ir.Compose, opIsTuple, opHasLength:
		return true
	case ir.Builtin:
		return isComparison(n.text)
	case ir.Var:
		return n.memberOf != nil
	}
	return false
}

// The unit of work is about one closure call.
const (
	constructionCost = 8
	internCost       = 20
	callCost         = 12
	entryCost        = 16 // of starting an evaluation
	successorCost    = 16 // of passing on a successor
	typicalLoop      = 6  // iterations
	maxCost          = 1 << 20
)

// measure sets the height of n. In an action, each conjunct runs inside the previous one.
func (n *node) measure() {
	for _, a := range n.args {
		if n.op == ir.And && (n.isVolatile() || n.isEffectful()) {
			n.height += a.height
		} else {
			n.height = max(n.height, a.height)
		}
	}
	const loopHeight = 5 // A loop needs several large stack frames.
	if len(n.slots) > 0 {
		n.height += loopHeight
	}
	n.height = min(n.height+1, maxNesting)
}

// estimate sets the costs of n from those of its operands.
func (n *node) estimate() {
	own, certain, repeats := constructionCost, len(n.args), 1
	switch {
	case n.op == opEffect:
	case n.op == opCall || n.op == opApplyParam:
		own, repeats = callCost, typicalLoop
	case len(n.slots) > 0:
		certain, repeats = 1, typicalLoop
	case len(n.args) == 0:
		own = 0
	case n.op == ir.And || n.op == ir.Or || n.op == ir.If:
		own, certain = 1, 1
	case n.op == ir.In:
		own = 4
	case n.op == ir.SubsetEq:
		own = 4 * typicalLoop
	case n.isBoolean() || n.op == opOuter || arithmetic(n.text) != nil:
		own = 1
	case n.op == ir.Apply || n.op == ir.Domain || n.text == nativeLen || n.text == nativeRange || n.text == nativeCardinality:
		own = 2
	}
	n.cost, n.fullCost = own, own
	for i, a := range n.args {
		if i < certain {
			n.cost = min(n.cost+a.cost, maxCost)
		}
		n.fullCost = min(n.fullCost+a.fullCost, maxCost)
	}
	n.fullCost = min(n.fullCost*repeats, maxCost)
	if n.pathLength > 1 && !n.isVolatile() { // One closure reads it.
		n.cost, n.fullCost = 2, 2
	}
}
