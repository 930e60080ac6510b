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

// BatchStepper is a Stepper that delivers successors to a sink in batches. Use
// Gather in place of Successors.
type BatchStepper struct{ Stepper }

// NewBatchStepper returns a BatchStepper that calls sink with the actions of up to
// size successors. Actions lack their arguments until WithArgs is called.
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

// WithArgs sets whether actions include their arguments.
func (g *BatchStepper) WithArgs(wanted bool) { g.gatherer.WithArgs(wanted) }

// Current returns the buffer into which the caller loads the state to expand.
func (g *BatchStepper) Current() Ptr { return g.current }

// SetCurrent makes s the state to expand. It must be padded, and only this goroutine may use it.
func (g *BatchStepper) SetCurrent(s Ptr) { g.current = s }

// Receive makes a NextFunc pass its successors to receive in place of the sink.
func (g *BatchStepper) Receive(receive func(model.Action, Ptr)) {
	if g.emit, g.rule = receive, allRules; slices.ContainsFunc(g.sys.Rules, func(r Rule) bool { return r.Absent }) {
		g.receiveWith(receive)
	}
}

// Next applies the NextFunc to the current state. It requires a call of Receive.
func (g *BatchStepper) Next() {
	g.phase = expanding
	if err := g.sys.next(g.current, g.emit); err != nil {
		Fail(err)
	}
	g.phase = idle
}

// ListNext applies System.ListNext to the current state.
func (g *BatchStepper) ListNext() (states []uint64, rules []uint16, ok bool) {
	g.phase = expanding
	states, rules, ok = g.sys.ListNext(g.current)
	g.phase = idle
	return states, rules, ok
}

// NextOf is Next for System.NextOf.
func (g *BatchStepper) NextOf(rule int) {
	g.phase = expanding
	if err := g.sys.NextOf(rule, g.current, g.emit); err != nil {
		Fail(err)
	}
	g.phase = idle
}

// Gather generates the successors of the current state and returns their number.
// The sink may receive some of them only in a later call.
func (g *BatchStepper) Gather() int {
	before := g.gatherer.Count()
	g.gather(allRules)
	return g.gatherer.Count() - before
}

// GatherFair is Gather followed by Flush. It also records the blocked steps of
// the rules that a bound of zero disables, if a condition of o names them.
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

// GatherRule generates the successors of the current state under one rule.
func (g *BatchStepper) GatherRule(rule int) { g.gather(rule) }

// Flush delivers the pending successors.
func (g *BatchStepper) Flush() { g.gatherer.Flush() }

// At returns successor i of the batch that the sink is receiving.
func (g *BatchStepper) At(i int) Ptr { return g.gatherer.At(i) }

// Select names the successor that error messages refer to. Nil selects none.
func (g *BatchStepper) Select(successor Ptr) { g.successor = successor }

// Selected returns the selected successor, or the initial state being visited.
func (g *BatchStepper) Selected() Ptr { return g.successor }

// Overflow returns an [Error] if a rule could not encode a successor.
func (g *BatchStepper) Overflow() error { return g.overflow() }
