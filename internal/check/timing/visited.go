package timing

// This file stores the states of one stage of a search.

import (
	"bytes"
	"errors"

	"mc/model"
	"mc/model/transition"
)

// errBeyondWidest reports a state that the engine would also reject.
var errBeyondWidest = errors.New("a state has bits that the model's Widest lacks")

// visitedStates is a transition.Set that omits the trailing bytes that no state of the model uses.
// A state has room for the largest cluster, so those bytes are most of it.
type visitedStates struct {
	sys   *transition.System
	set   *transition.Set
	used  int    // the number of leading bytes that the set stores
	zeros []byte // the remaining bytes of every state
}

func newVisitedStates(sys *transition.System) *visitedStates {
	// With Forgets, Widest describes only the states from which the details are gone.
	if sys.Widest == nil || sys.Key != nil || sys.Forgets != nil {
		return &visitedStates{sys: sys, set: sys.NewSet(), used: sys.Size()}
	}
	used := min(sys.Size(), max(1, len(bytes.TrimRight(sys.Mask(), "\x00"))))
	return &visitedStates{sys: sys, set: transition.NewSet(used), used: used, zeros: make([]byte, sys.Size()-used)}
}

// add is [transition.Set.Add], except that it rejects a state that it cannot store.
func (v *visitedStates) add(s transition.Ptr, parent int, a model.Action) (n int, added bool, err error) {
	if !bytes.Equal(v.sys.Bytes(s)[v.used:], v.zeros) {
		return 0, false, errBeyondWidest
	}
	n, added = v.set.Add(s, parent, a)
	return n, added, nil
}

// load copies state n into a buffer from [transition.System.New].
func (v *visitedStates) load(buffer transition.Ptr, n int) {
	copy(v.sys.Bytes(buffer), v.set.BytesAt(n))
}

// path returns the trace to state n from a state without a parent, and the number of that state.
func (v *visitedStates) path(n int) (_ *transition.Path, root int) {
	chain, buffer := v.set.Chain(n), v.sys.New()
	v.load(buffer, chain[0])
	path := &transition.Path{Start: v.sys.State(buffer)}
	for _, n := range chain[1:] {
		_, action := v.set.Parent(n)
		v.load(buffer, n)
		path.Steps = append(path.Steps, transition.Transition{Action: action, After: v.sys.State(buffer)})
	}
	return path, chain[0]
}
