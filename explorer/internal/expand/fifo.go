package expand

// This file passes successors to a search in FIFO order.
//
// Invariants:
//   - The search receives each state as the model produced it. Symmetry affects only
//     the key, which is the view of the canonical state.
//   - An expander visits states in rank order, so its first find is its earliest.
//   - The checks of a successor follow TLC's order: the constraints, the key, the
//     invariants if a constraint fails, and the action properties.

import (
	"slices"
	"unsafe"

	"mc/explorer/internal/store"
	"mc/model"
	"mc/model/transition"
)

// Output says where a FIFOExpander sends its results.
type Output struct {
	// Writer receives the successors, unless Offer is set.
	Writer *store.RankedWriter
	Offer  func(key, state []uint64, rule uint16)
	// Decided is called when a property has a new find.
	Decided func(property int, at Where)
	// Step, if set, receives the key of each successor that differs from its state and that the constraints allow.
	Step func(key []uint64, rule uint16)
}

// FIFOExpander expands unpacked states on behalf of one goroutine.
type FIFOExpander struct {
	_ [16]uint64 // avoids false sharing between workers
	generator
	out    Output
	link   uint64   // to the current state, without a rule
	padded []uint64 // a copy of the successor, if the size of a state is not a whole number of words
	keyed  bool
	status *transition.Status // nil unless the model observes the search
	plain  bool               // a successor only needs to be counted and stored
	_      [16]uint64
}

// NewFIFO returns a FIFOExpander.
func NewFIFO(o Options, out Output) *FIFOExpander {
	x, m := &FIFOExpander{out: out}, o.Model
	x.init(o, m.NewBatchStepper(o.Reduction, store.BatchSize, x.gathered), KeepEarliest, out.Decided)
	x.keyed = x.steps.Reduces() || m.Key != nil
	if m.Size() != 8*m.Words() {
		x.padded = apart(m.Words())
	}
	if m.Rehearse != nil {
		x.status = m.Rehearse()
	}
	return x
}

// Begin sets the properties to check from now on. It selects the fastest function that
// does all that they require of a successor.
func (x *FIFOExpander) Begin(open *Roster) {
	if !x.Checker.Begin(open) {
		return
	}
	x.steps.WithArgs(len(open.steps) > 0)
	x.plain = x.out.Step == nil && !x.keyed && x.padded == nil && x.m.Within == nil && x.m.ActionConstraint == nil &&
		len(open.steps) == 0 && !open.counts.Coverage
	if !x.plain || x.out.Offer != nil {
		x.steps.Receive(func(a model.Action, s transition.Ptr) { x.receive(&a, s) })
		return
	}
	x.steps.Receive(func(a model.Action, s transition.Ptr) {
		x.out.Writer.Add(unsafe.Pointer(s), nil, x.link|uint64(a.Rule))
		x.countSuccessor(a.Rule)
	})
}

// Keyed reports whether a key can differ from its state.
func (x *FIFOExpander) Keyed() bool { return x.keyed }

// SetLevel declares the level of the current state. It must follow each Load if the model observes the search.
func (x *FIFOExpander) SetLevel(level int) {
	if x.status != nil {
		x.status.Level = level
	}
}

// shiftLevel moves the model's attention between the current state and its successor.
func (x *FIFOExpander) shiftLevel(by int) {
	if x.status != nil {
		x.status.Level += by
	}
}

// Load sets the current state. The expander does not copy it.
func (x *FIFOExpander) Load(state *uint64, rank uint64) {
	x.in, x.rank = transition.PtrOf(state), rank
	x.steps.SetCurrent(x.in)
}

// Start offers the initial states. Its errors are those of Guard.
func (x *FIFOExpander) Start() error {
	x.rank, x.link = store.Root, store.Link(store.Root, 0)
	return x.modelError(x.steps.Initial(func(st *transition.Step) {
		if x.stop.Load() {
			x.Abandon()
		}
		x.Tally.Generated++
		x.offerState(0, st.State)
	}))
}

// Expand offers the successors of the current state.
func (x *FIFOExpander) Expand() {
	x.link, x.visits = store.Link(x.rank, 0), x.visits+1
	if !x.m.HasNext() {
		successors := x.steps.Gather()
		x.steps.Flush()
		x.endGather(successors)
		return
	}
	before := x.Tally.Generated
	if x.m.ListNext == nil || !x.offerList() {
		x.steps.Next()
	}
	x.countConjuncts()
	x.CheckExpanded(x.in, int(x.Tally.Generated-before))
}

// Flush does nothing, because Expand leaves no successor pending.
func (x *FIFOExpander) Flush() {}

// offerList offers all successors of the current state, if the model can list them.
func (x *FIFOExpander) offerList() bool {
	states, rules, ok := x.steps.ListNext()
	if !ok {
		return false
	}
	if !x.plain {
		for i, rule := range rules {
			x.receive(&model.Action{Rule: rule}, transition.PtrOf(&states[i*x.m.Words()]))
		}
		return true
	}
	if x.out.Offer == nil {
		x.out.Writer.AddSuccessors(unsafe.Pointer(x.in), states, rules, x.link)
	} else {
		current := x.m.WordsOf(x.in)
		for i, rule := range rules {
			if state := states[i*len(current):][:len(current)]; !slices.Equal(state, current) {
				x.out.Offer(state, state, rule)
			}
		}
	}
	fired := x.Tally.Fired
	for _, rule := range rules {
		fired[rule]++
	}
	x.Tally.Generated += uint64(len(rules))
	return true
}

// gathered receives the successors of a model without a NextFunc.
func (x *FIFOExpander) gathered(actions []model.Action) {
	x.count(actions)
	for i := range actions {
		x.offerStep(&actions[i], x.steps.At(i))
	}
	if len(actions) == store.BatchSize && x.stop.Load() {
		x.Abandon()
	}
}

// receive takes a successor from a NextFunc.
func (x *FIFOExpander) receive(a *model.Action, s transition.Ptr) {
	if x.padded != nil {
		x.m.Copy(transition.PtrOf(&x.padded[0]), s)
		s = transition.PtrOf(&x.padded[0])
	}
	if x.roster.counts.Coverage {
		x.cover(a.Rule)
	}
	x.offerStep(a, s)
	x.countSuccessor(a.Rule)
}

// countSuccessor also obeys Options.Stop, because a state can have endless successors.
func (x *FIFOExpander) countSuccessor(rule uint16) {
	x.Tally.Fired[rule]++
	x.Tally.Generated++
	if x.Tally.Generated%store.BatchSize == 0 && x.stop.Load() {
		x.Abandon()
	}
}

func (x *FIFOExpander) offerStep(a *model.Action, after transition.Ptr) {
	x.steps.Select(after)
	// The search already has the current state, but a constraint or a key can differ one level later.
	if x.m.ActionConstraint != nil || x.status != nil || !x.m.Equal(after, x.in) {
		x.offerState(a.Rule, after)
	}
	if len(x.roster.steps) > 0 {
		x.CheckStep(x.in, *a, after)
	}
	x.steps.Select(nil)
}

func (x *FIFOExpander) offerState(rule uint16, s transition.Ptr) {
	x.shiftLevel(1)
	switch {
	case x.m.Within != nil && !x.steps.Within(s), x.rank != store.Root && x.m.ActionConstraint != nil && !x.allows(s):
		x.CheckExcluded(s)
	default:
		key := x.m.WordsOf(s)
		if x.keyed {
			key = x.steps.Identity(s)
		}
		if x.out.Step != nil && x.rank != store.Root && !x.m.Equal(s, x.in) {
			x.out.Step(key, rule)
		}
		if x.out.Offer != nil {
			x.out.Offer(key, x.m.WordsOf(s), rule)
		} else {
			x.out.Writer.Add(unsafe.Pointer(unsafe.SliceData(key)), unsafe.Pointer(s), x.link|uint64(rule))
		}
	}
	x.shiftLevel(-1)
}

// allows evaluates the action constraints, which see the level of the current state.
func (x *FIFOExpander) allows(after transition.Ptr) bool {
	x.shiftLevel(-1)
	allows := x.steps.Allows(after)
	x.shiftLevel(1)
	return allows
}
