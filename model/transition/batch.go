package transition

// This file holds the batched interface of the successor function, for searches
// that pack many successors at a time.
//
// Invariants:
//   - The successors of a batch are adjacent, System.Words words apart.
//   - A batch mixes successors of several states, unless Flush separates them.
//   - The caller runs Gather and Flush inside Guard, and checks Overflow.

import (
	"slices"

	"mc/model"
)

// BatchStepper is a [Stepper] that delivers successors to a callback, the sink, in batches.
// Searches use it to pack and hash many states at a time.
//
// Load a state into [BatchStepper.Current], and call [BatchStepper.Gather] in place of Successors.
// A batch can mix the successors of several states, unless Flush separates them. Call Gather and
// Flush inside [Stepper.Guard], and then check Overflow.
type BatchStepper struct{ Stepper }

// NewBatchStepper returns a BatchStepper that applies the reduction r. It calls sink with the
// actions of up to size successors at a time, and [BatchStepper.At] gives their states. The actions
// lack their arguments unless you call WithArgs.
func (sys *System) NewBatchStepper(r Reduction, size int, sink func([]model.Action)) *BatchStepper {
	g := new(BatchStepper)
	g.init(sys, r, size, sink)
	g.Narrow()
	if sys.next != nil {
		out := untyped.StepsOf(g.gatherer)
		g.receiveWith(func(a model.Action, s Ptr) { untyped.Emit(out, a, s) })
	}
	return g
}

// WithArgs sets whether the actions that the sink receives include their arguments.
func (g *BatchStepper) WithArgs(wanted bool) { g.gatherer.WithArgs(wanted) }

// Current returns the buffer into which the caller loads the state to expand.
func (g *BatchStepper) Current() Ptr { return g.current }

// SetCurrent makes s the state to expand, without copying it. The state must be padded to a whole
// number of words, and no other goroutine may use it.
func (g *BatchStepper) SetCurrent(s Ptr) { g.current = s }

// Receive sets the function to which the model's [NextFunc] passes each successor. Those successors
// then bypass the sink.
func (g *BatchStepper) Receive(receive func(model.Action, Ptr)) {
	if g.emit, g.rule = receive, allRules; slices.ContainsFunc(g.sys.Rules, func(r Rule) bool { return r.Absent }) {
		g.receiveWith(receive)
	}
}

// Next calls the model's [NextFunc] on the current state, and passes the successors to the function
// that Receive has set. Call Receive first.
func (g *BatchStepper) Next() {
	g.phase = expanding
	if err := g.sys.next(g.current, g.emit); err != nil {
		Fail(err)
	}
	g.phase = idle
}

// ListNext calls [System.ListNext] on the current state, and returns its results.
func (g *BatchStepper) ListNext() (states []uint64, rules []uint16, ok bool) {
	g.phase = expanding
	states, rules, ok = g.sys.ListNext(g.current)
	g.phase = idle
	return states, rules, ok
}

// NextOf is like [BatchStepper.Next], but generates only the successors of the rule with the given
// index. It calls [System.NextOf].
func (g *BatchStepper) NextOf(rule int) {
	g.phase = expanding
	if err := g.sys.NextOf(rule, g.current, g.emit); err != nil {
		Fail(err)
	}
	g.phase = idle
}

// Gather generates the successors of the current state, and returns their number. The sink may
// receive some of them only during a later call of Gather or Flush.
func (g *BatchStepper) Gather() int {
	before := g.gatherer.Count()
	g.gather(allRules)
	return g.gatherer.Count() - before
}

// GatherFair generates and flushes the successors of the current state for a liveness check. If a
// fairness condition in o names a rule that a bound of zero disables, GatherFair also records the
// blocked steps of that rule.
func (g *BatchStepper) GatherFair(o *Obligations) {
	if g.sys.next != nil { // Such a model has no bounds.
		g.Gather()
		g.Flush()
		return
	}
	g.phase = expanding
	o.Expand(g.current, g.gatherer)
	g.phase = idle
}

// GatherRule is like Gather, but applies only the rule with the given index.
func (g *BatchStepper) GatherRule(rule int) { g.gather(rule) }

// Flush passes the successors that are still buffered to the sink.
func (g *BatchStepper) Flush() { g.gatherer.Flush() }

// At returns successor i of the batch that the sink is receiving.
func (g *BatchStepper) At(i int) Ptr { return g.gatherer.At(i) }

// Select records which successor the caller is examining, so that an error message can show that
// state. Nil clears the selection.
func (g *BatchStepper) Select(successor Ptr) { g.successor = successor }

// Selected returns the successor that Select has recorded, or the initial state that is being
// visited.
func (g *BatchStepper) Selected() Ptr { return g.successor }

// Overflow returns an [*Error] if a rule has produced a successor that does not fit the state type,
// and otherwise nil.
func (g *BatchStepper) Overflow() error { return g.overflow() }
