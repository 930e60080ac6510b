package transition

// This file repeats the random choices of a simulation. Those of a search depend only on the seed
// and the state, but a simulation also varies them with Status.Nonce.

import (
	"cmp"
	"slices"

	"mc/model"
)

// draws holds the nonces that produced the steps and the verdicts of traces.
type draws struct {
	ofStep    map[drawnStep]uint64
	ofState   map[State][]uint64 // those of the steps from the state
	ofVerdict map[fact]uint64
}

type drawnStep struct {
	before, after State
	rule          uint16
}

func newDraws() draws { return draws{map[drawnStep]uint64{}, map[State][]uint64{}, map[fact]uint64{}} }

// SetNonce makes this worker repeat the random choices of one step of a simulation. A nonce is the
// number from which those choices derive. With a nonce of zero, a state has the successors of all
// the nonces that [Effects.NoteStep] has recorded for it.
func (sys *System) SetNonce(nonce uint64) {
	if sys.status != nil {
		sys.status.Nonce = nonce
	}
}

// NoteStep records the nonce with which a simulation generated a step, so that a replay can repeat
// the step's random choices. The first nonce of a step is kept.
func (e *Effects) NoteStep(before State, step Transition, nonce uint64) {
	if e == nil || nonce == 0 {
		return
	}
	defer e.lock()()
	if key := (drawnStep{before, step.After, step.Action.Rule}); e.draws.ofStep[key] == 0 {
		if e.draws.ofStep[key] = nonce; !slices.Contains(e.draws.ofState[before], nonce) {
			e.draws.ofState[before] = append(e.draws.ofState[before], nonce)
		}
	}
}

// StepNonce returns the nonce that [Effects.NoteStep] recorded for a step, or zero.
func (e *Effects) StepNonce(before State, step Transition) uint64 {
	defer e.lock()()
	return e.draws.ofStep[drawnStep{before, step.After, step.Action.Rule}]
}

// NoteVerdict records the nonce with which a simulation decided the named property in state s, so
// that a replay can repeat the random choices. For an evaluation error, the name is empty.
func (e *Effects) NoteVerdict(property string, s State, nonce uint64) {
	if e != nil && nonce != 0 {
		defer e.lock()()
		e.draws.ofVerdict[fact{property: property, state: s}] = nonce
	}
}

// VerdictNonce returns the nonce that [Effects.NoteVerdict] recorded for a property and a state, or
// zero.
func (e *Effects) VerdictNonce(property string, s State) uint64 {
	defer e.lock()()
	return e.draws.ofVerdict[fact{property: property, state: s}]
}

// redraw calls next with each of the nonces, and emits the distinct steps. Without nonces, it just calls next.
func (sys *System) redraw(next NextFunc, nonces []uint64, s Ptr, emit func(model.Action, Ptr)) (err error) {
	if nonces == nil {
		return next(s, emit)
	}
	defer sys.SetNonce(0)
	seen := map[Transition]bool{}
	for _, nonce := range nonces {
		sys.SetNonce(nonce)
		err = cmp.Or(err, next(s, func(a model.Action, after Ptr) {
			if step := (Transition{Action: a, After: sys.State(after)}); !seen[step] {
				seen[step] = true
				emit(a, after)
			}
		}))
	}
	return err
}
