package expand

// This file passes successors to a search in their normal form, packed.

import (
	"cmp"
	"fmt"
	"unsafe"

	"mc/explorer/internal/pack"
	"mc/explorer/internal/store"
	"mc/model"
	"mc/model/transition"
)

// Sink receives the results of an Expander.
type Sink interface {
	// Add takes the packed successors in b, each with its rule, and empties b.
	Add(b *store.Batch)
	// Decided is called when property i has a new find.
	Decided(i int, at Where)
}

// Expander expands packed states on behalf of one goroutine. It owns every buffer that
// it writes, and allocates nothing per state.
type Expander struct {
	_ [16]uint64 // avoids false sharing between workers
	generator
	packer   *pack.Delta
	sink     Sink
	batch    *store.Batch
	size     int  // the number of successors that the sink receives at a time
	apart    bool // the successors of a state are passed on before the next state is expanded
	bulk     bool // successors can be packed all at once
	starting bool // the initial states are being added
	between  bool // no rule is running

	secured func(transition.Ptr) bool // see transition.System.Secured
	_       [16]uint64
}

// New returns an Expander that passes its results to sink.
func New(o Options, sink Sink) *Expander {
	x := &Expander{packer: o.Packer.NewDelta(), sink: sink, size: store.BatchSize, batch: store.NewBatch(o.Packer.Words())}
	keep, pending := KeepLeast, min(o.Packer.BatchSize(), store.BatchSize) // successors that may wait for packing
	if o.Each {
		keep, x.size, pending = KeepFirst, 1, store.BatchSize
	}
	x.init(o, o.Model.NewBatchStepper(o.Reduction, pending, x.gathered), keep, sink.Decided)
	return x
}

// Begin sets the properties to check from now on.
func (x *Expander) Begin(open *Roster) {
	if !x.Checker.Begin(open) {
		return
	}
	if x.secured = nil; len(x.checks) == 1 && open.Open == 1 {
		x.secured = x.m.Secured(x.checks[0].property)
	}
	x.steps.WithArgs(len(open.steps) > 0)
	x.apart = len(open.steps) > 0 || x.size == 1 || open.counts.Coverage || x.packer.Incremental() || x.m.ActionConstraint != nil
	x.bulk = x.size > 1 && x.m.Within == nil && x.m.ActionConstraint == nil
}

// Found returns the successor that the sink is receiving. It requires Options.Each.
func (x *Expander) Found() transition.Ptr { return x.steps.Selected() }

// Load makes a packed state the current state. The least find does not depend on its rank.
func (x *Expander) Load(packed *uint64, _ uint64) { x.packer.Unpack(unsafe.Pointer(x.in), packed) }

// Start passes the initial states to the sink. Its errors are those of Guard and Err.
func (x *Expander) Start() error {
	x.starting = true
	x.fail(x.modelError(x.steps.Initial(func(st *transition.Step) {
		x.Tally.Generated++
		if x.err == nil {
			x.steps.Normalize(st.State)
			x.pass(0, st.State)
		}
	})))
	x.starting = false
	switch err := cmp.Or(x.Guard(x.Flush), x.err); {
	case err != nil || x.m.HasNext(): // As in TLC, such a model may have no initial state.
		return err
	case x.Tally.Generated == 0:
		return x.fault("Init produces no initial state, so there is nothing to explore")
	case x.Tally.Outside == x.Tally.Generated:
		return x.fault("no initial state satisfies the state constraint, so there is nothing to explore")
	}
	return nil
}

// Expand passes the successors of the current state to the sink, now or in a later call.
// Setting Checker.Again requires Options.Each.
func (x *Expander) Expand() {
	if x.secured != nil && x.secured(x.in) {
		return
	}
	x.visits++
	successors := x.steps.Gather()
	if x.apart {
		x.passOn()
	}
	x.endGather(successors)
}

// Flush passes the pending successors to the sink.
func (x *Expander) Flush() {
	x.passOn()
	x.sink.Add(x.batch)
}

func (x *Expander) passOn() {
	x.between = true
	x.steps.Flush()
	x.between = false
}

// gathered receives successors. If an action property is open, all belong to the current state.
func (x *Expander) gathered(actions []model.Action) {
	if !x.Again {
		x.count(actions)
	}
	if !x.bulk || len(x.roster.steps) > 0 || x.steps.Reduces() {
		x.visitEach(actions)
	}
	if x.bulk {
		x.passAll(actions)
	}
	if x.stop.Load() && !x.between {
		x.steps.Abandon()
	}
}

// visitEach checks each step and normalizes its successor. It also passes the successor
// on, unless passAll will do so.
func (x *Expander) visitEach(actions []model.Action) {
	for i, a := range actions {
		after := x.steps.At(i)
		x.steps.Select(after)
		if len(x.roster.steps) > 0 {
			x.CheckStep(x.in, a, after)
		}
		allowed := x.steps.Allows(after)
		x.steps.Normalize(after)
		if !allowed {
			x.CheckExcluded(after)
		} else if !x.bulk {
			x.pass(a.Rule, after)
		}
	}
	x.steps.Select(nil)
}

// passAll is pass for all successors at once.
func (x *Expander) passAll(actions []model.Action) {
	b := x.batch
	for first := 0; first < len(actions); {
		rules := b.Rules[b.N:min(b.N+len(actions)-first, store.BatchSize)]
		if x.packer.Pack(b.Slot(), unsafe.Pointer(x.steps.At(first)), len(rules)) != 0 {
			for i := first; i < len(actions); i++ {
				x.pass(actions[i].Rule, x.steps.At(i)) // pass reports the successor that does not fit.
			}
			return
		}
		for i, a := range actions[first:][:len(rules)] {
			rules[i] = uint8(a.Rule)
		}
		first += len(rules)
		b.N += len(rules)
		if b.N == store.BatchSize {
			x.sink.Add(b)
		}
	}
}

// pass gives a normalized state to the sink, unless the state constraint excludes it.
func (x *Expander) pass(rule uint16, n transition.Ptr) {
	if stray := x.packer.Pack(x.batch.Slot(), unsafe.Pointer(n), 1); stray != 0 {
		x.fail(x.fault(fmt.Sprintf("%s: a state does not fit the encoding: %s; widen the field or lower the bound", x.origin(rule),
			pack.Stray(x.m.Value(n), x.m.Value(x.m.Widest)))))
		return
	}
	if !x.steps.Within(n) {
		x.CheckExcluded(n)
		return
	}
	x.batch.Rules[x.batch.N] = uint8(rule)
	x.batch.N++
	if x.batch.N == x.size {
		x.sink.Add(x.batch)
	}
}

// origin names the source of a state.
func (x *Expander) origin(rule uint16) string {
	if x.starting {
		return "Init"
	}
	return "action " + x.m.Rules[rule].Name
}
