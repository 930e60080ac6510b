package model

// Path is a finite trace of a model: an initial state and the steps taken from it. A search returns
// counterexamples in this form.
type Path[S comparable] struct {
	Start S               // the initial state
	Steps []Transition[S] // the steps, in order
}

// Transition is one step of a [Path].
type Transition[S comparable] struct {
	Action Action // the action that was taken
	After  S      // the state to which it led
}

// States returns the number of states in the path, including the initial state. This is one more
// than the number of steps.
func (p Path[S]) States() int { return 1 + len(p.Steps) }

// Last returns the state in which the path ends.
func (p Path[S]) Last() S {
	if n := len(p.Steps); n > 0 {
		return p.Steps[n-1].After
	}
	return p.Start
}

// Lasso is an infinite trace: a prefix, followed by a cycle that repeats forever. It is the
// counterexample to a liveness property. The last state of the path leads back to the state with
// the index Loop, or to a state that Model.Forgets makes equal to it. If Loop is the index of the
// last state, the trace stutters there forever.
type Lasso[S comparable] struct {
	Path[S]     // the prefix and one pass through the cycle
	Loop    int // where the cycle begins: 0 is Start, and i is the state after step i
}

// Given is one fact that a user has specified about the initial state, such as "hw of b1 is 10". A
// spec uses such facts to start a check from another state than the model's own.
type Given struct {
	Key    string   `json:"key"`              // the quantity, such as "hw"
	Of     string   `json:"of,omitempty"`     // the node that has it, such as "b1"; may be empty
	Values []string `json:"values,omitempty"` // its value, or the items of a list
}

// Name returns the quantity with its node, such as "hw of b1".
func (g Given) Name() string {
	if g.Of == "" {
		return g.Key
	}
	return g.Key + " of " + g.Of
}

// Start describes an initial state that a user has specified in place of the model's own.
// Model.Start holds it.
type Start struct {
	Given  []Given           // the facts that define the state
	Labels map[string]string // maps the model's names, such as those of records, to the user's
}
