package transition

// This file holds the successor function of every search.
//
// Invariants:
//   - Successors arrive in the order of the rules, and within a rule in the order
//     of its calls to Step. A [NextFunc] chooses its own order.
//   - Rules read the Stepper's own copy of a state, never the caller's.
//   - The state constraint applies to the normal form of a successor.
//   - An overflow or a panic in model code becomes an [Error]. No successor is
//     dropped silently.
//   - A Stepper allocates nothing per state.

import "mc/model"

// Reduction selects the function that maps each state to its normal form. A search treats states
// with the same normal form as one state.
type Reduction uint8

// These constants are the values of [Reduction].
const (
	// Exact applies no reduction, so every state is its own normal form.
	Exact Reduction = iota
	// Forget applies the model's Forgets function, if it has one. That function removes differences
	// between states that do not affect their behavior.
	Forget
	// Symmetry applies the model's Canonical function, if it has one. That function maps symmetric
	// states to one representative.
	Symmetry
)

// ReductionFor returns the reduction that an exhaustive search uses: [Symmetry] if symmetry is
// true, and otherwise [Forget].
func ReductionFor(symmetry bool) Reduction {
	if symmetry {
		return Symmetry
	}
	return Forget
}

// Stepper generates the initial states and the successors of a [System], for one goroutine. It
// applies a [Reduction] on request, and converts panics in model code to errors. A Stepper is not
// reentrant, so a visit function that needs successors must use another Stepper.
type Stepper struct {
	_         [16]uint64 // avoids false sharing between workers
	sys       *System
	gatherer  *model.Gatherer[Raw]
	reduction Reduction
	normalize func(Ptr) // nil if every state is its own normal form
	current   Ptr       // the state being expanded
	normal    Ptr       // the buffer of Step.Normal
	step      Step
	visit     func(*Step)
	emit      func(model.Action, Ptr) // the argument of the model's NextFunc
	rule      int                     // the rule whose successors emit accepts, or allRules
	activity
	identity []uint64 // the buffers of Identity
	_        [16]uint64
}

// Step is an initial state or a successor that a [Stepper] passes to a visit function. It is valid
// only until that function returns.
type Step struct {
	// Action is the action that led to the state. It is zero for an initial state.
	Action model.Action
	// State is the state as the model produced it, before any reduction.
	State Ptr

	stepper    *Stepper
	normalized bool
}

// Normal returns the normal form of the state under the Stepper's [Reduction]. It does not change
// the field State.
func (st *Step) Normal() Ptr {
	g := st.stepper
	if g.normalize == nil {
		return st.State
	}
	if !st.normalized {
		g.sys.Copy(g.normal, st.State)
		g.Normalize(g.normal)
		st.normalized = true
	}
	return g.normal
}

// Within reports whether the state satisfies the state constraint, and the step
// satisfies the action constraint.
func (st *Step) Within() bool {
	g := st.stepper
	initial := st.State == g.current
	return (g.sys.Within == nil || g.Within(st.Normal())) && (initial || g.Allows(st.State))
}

// NewStepper returns a [Stepper] that applies the reduction r, and delivers one successor at a
// time.
func (sys *System) NewStepper(r Reduction) *Stepper {
	const batch = 16
	g := new(Stepper)
	g.init(sys, r, batch, func(actions []model.Action) {
		for i, a := range actions {
			g.deliver(a, g.gatherer.At(i))
		}
	})
	g.gatherer.WithArgs(true)
	if sys.next != nil {
		padded := g.gatherer.At(batch / 2) // The gatherer is idle, and this slot avoids false sharing.
		g.receiveWith(func(a model.Action, s Ptr) {
			sys.Copy(padded, s)
			g.deliver(a, padded)
		})
	}
	return g
}

func (g *Stepper) init(sys *System, r Reduction, batch int, sink func([]model.Action)) {
	const gap = 16 // words around each buffer, against false sharing
	buffers := make([]uint64, 2*sys.Words()+3*gap)
	g.current, g.normal = PtrOf(&buffers[gap]), PtrOf(&buffers[sys.Words()+2*gap])
	g.sys, g.reduction, g.step.stepper = sys, r, g
	if deliver := sink; sys.abstract != nil {
		sink = func(actions []model.Action) {
			for i := range actions {
				sys.erase(g.gatherer.At(i))
			}
			deliver(actions)
		}
	}
	g.gatherer = untyped.NewGatherer(sys.size, batch, sink)
	switch {
	case r == Symmetry:
		g.normalize = sys.Canonical
	case r == Forget && sys.Forgets != nil:
		g.normalize = sys.Forgets.Apply
	}
}

func (g *Stepper) deliver(a model.Action, s Ptr) {
	g.step.Action, g.step.State, g.step.normalized = a, s, false
	g.successor = s
	g.visit(&g.step)
	g.successor = nil
}

// Initial calls visit for each initial state, including duplicates.
func (g *Stepper) Initial(visit func(*Step)) error {
	return g.Guard(func() {
		g.phase, g.visit = initializing, visit
		g.sys.Init(func(s Ptr) {
			g.sys.Copy(g.current, s)
			g.deliver(model.Action{}, g.current)
		})
		g.phase = idle
	})
}

// Successors calls visit for each successor of the state from, including those that violate the
// state constraint. The error is an [*Error], a [*Failure] or [ErrAbandoned].
func (g *Stepper) Successors(from Ptr, visit func(*Step)) error {
	return g.RuleSuccessors(allRules, from, visit)
}

const allRules = -1

// RuleSuccessors is like [Stepper.Successors], but applies only the rule with the given index.
func (g *Stepper) RuleSuccessors(rule int, from Ptr, visit func(*Step)) error {
	g.sys.Copy(g.current, from)
	g.visit = visit
	err := g.Guard(func() {
		g.gather(rule)
		g.gatherer.Flush()
	})
	if overflow := g.overflow(); overflow != nil && (err == nil || err == ErrAbandoned) {
		err = overflow
	}
	if err != nil {
		untyped.Reset(g.gatherer)
	}
	return err
}

// gather applies rules to the current state.
func (g *Stepper) gather(rule int) {
	g.phase = expanding
	switch {
	case g.sys.next != nil:
		g.callNext(rule)
	case rule == allRules:
		asModel(g.sys).Gather(g.current, g.gatherer)
	default:
		asModel(g.sys).GatherRule(rule, g.current, g.gatherer)
	}
	g.phase = idle
}

// overflow returns an error if a rule could not encode a successor.
func (g *Stepper) overflow() error {
	rule, message := g.gatherer.Overflowed()
	if message == "" {
		return nil
	}
	return &Error{Model: g.sys.Name, Detail: "action " + g.sys.Rules[rule].Name + ": " + message, Overflow: true, Cause: message}
}

// Reduces reports whether the Stepper's [Reduction] has any effect on this model, so that a state
// can differ from its normal form.
func (g *Stepper) Reduces() bool { return g.normalize != nil }

// Normalize replaces state s, in place, by its normal form under the Stepper's [Reduction].
func (g *Stepper) Normalize(s Ptr) {
	if g.normalize != nil {
		g.function, g.argument = normalizer, s
		g.normalize(s)
		g.function = noFunction
	}
}

// Within reports whether s satisfies the state constraint.
func (g *Stepper) Within(s Ptr) bool {
	if g.sys.Within == nil {
		return true
	}
	g.function, g.argument = constraint, s
	within := g.sys.Within(s)
	g.function = noFunction
	return within
}

// Allows reports whether the step from the state being expanded to after satisfies
// the action constraint.
func (g *Stepper) Allows(after Ptr) bool {
	return g.sys.ActionConstraint == nil || g.sys.ActionConstraint(g.current, after)
}

// Key computes the key by which a search detects duplicates of state s, and writes it to key. The
// model must have the function [System.Key].
func (g *Stepper) Key(s Ptr, key []uint64) {
	clear(key)
	g.function, g.argument = keyFunction, s
	g.sys.Key(s, key)
	g.function = noFunction
}

// Identity returns the words by which a sequential search (see [System.Sequential]) distinguishes s
// from other states. They are the key of the normal form of s, or the normal form itself if the
// model has no Key. The result is valid until the next call.
func (g *Stepper) Identity(s Ptr) []uint64 {
	if g.identity == nil {
		const padding = 16 // keeps the buffers of two workers out of one cache line
		g.identity = make([]uint64, 2*padding+g.sys.Words()+g.sys.KeyWords)[padding:]
	}
	if g.Reduces() {
		normal := PtrOf(&g.identity[0])
		g.sys.Copy(normal, s)
		g.Normalize(normal)
		s = normal
	}
	if g.sys.Key == nil {
		return g.sys.WordsOf(s)
	}
	key := g.identity[g.sys.Words():][:g.sys.KeyWords]
	g.Key(s, key)
	return key
}

// Narrow speeds up steps by copying only the leading part of each state that the model's Widest
// state uses. The caller must then reject any successor that has bits outside Widest.
func (g *Stepper) Narrow() { g.gatherer.Narrow(g.sys.Widest) }

// NoteStops sets whether the Stepper records the steps that the model's bounds block.
// [Stepper.Stops] returns them.
func (g *Stepper) NoteStops(wanted bool) { g.gatherer.NoteStops(wanted) }

// Stops returns the steps that bounds blocked in the state that was expanded last. It requires
// NoteStops. The result is valid until the next expansion.
func (g *Stepper) Stops() []model.BlockedStep { return g.gatherer.Stops() }

// Stopped returns the bounds that blocked a step in the state that was expanded last. The set alone
// has each bound that blocked a step by itself. The list jointly has the sets of bounds that
// blocked a step together, and is valid until the next expansion.
func (g *Stepper) Stopped() (alone model.Budgets, jointly []model.Budgets) {
	return g.gatherer.Stopped()
}
