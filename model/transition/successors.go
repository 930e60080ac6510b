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

// Reduction selects the normal form of states.
type Reduction uint8

// The reductions.
const (
	Exact    Reduction = iota // every state is its own normal form
	Forget                    // Forgets applies, if the model has it
	Symmetry                  // Canonical applies, if the model has it
)

// ReductionFor returns the reduction of an exhaustive search.
func ReductionFor(symmetry bool) Reduction {
	if symmetry {
		return Symmetry
	}
	return Forget
}

// Stepper generates successors for one goroutine. It is not reentrant: a visit
// function that needs successors must use another Stepper.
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

// Step is an initial state or a successor. It is valid until the visit function returns.
type Step struct {
	Action model.Action // zero for an initial state
	State  Ptr          // as the model produced it

	stepper    *Stepper
	normalized bool
}

// Normal returns the normal form of the state. It does not change State.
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

// NewStepper returns a Stepper that delivers one successor at a time.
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

// Initial visits the initial states, including duplicates.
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

// Successors visits the successors of a state, including those that violate the
// state constraint. The error is an [Error], a [Failure] or [ErrAbandoned].
func (g *Stepper) Successors(from Ptr, visit func(*Step)) error {
	return g.RuleSuccessors(allRules, from, visit)
}

const allRules = -1

// RuleSuccessors is Successors for the rule with the given index.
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

// Reduces reports whether a state can differ from its normal form.
func (g *Stepper) Reduces() bool { return g.normalize != nil }

// Normalize rewrites s to its normal form.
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

// Key writes the deduplication key of s to key. The model must have a Key function.
func (g *Stepper) Key(s Ptr, key []uint64) {
	clear(key)
	g.function, g.argument = keyFunction, s
	g.sys.Key(s, key)
	g.function = noFunction
}

// Identity returns the words by which a search in sequential order tells s from other
// states: its key, after any reduction. The result is valid until the next call.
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

// Narrow makes steps copy only the prefix of a state that Widest uses. The caller
// must reject successors that have bits outside Widest.
func (g *Stepper) Narrow() { g.gatherer.Narrow(g.sys.Widest) }

// NoteStops sets whether the Stepper records the steps that bounds block.
func (g *Stepper) NoteStops(wanted bool) { g.gatherer.NoteStops(wanted) }

// Stops is [model.Gatherer.Stops].
func (g *Stepper) Stops() []model.BlockedStep { return g.gatherer.Stops() }

// Stopped is [model.Gatherer.Stopped].
func (g *Stepper) Stopped() (alone model.Budgets, jointly []model.Budgets) {
	return g.gatherer.Stopped()
}
