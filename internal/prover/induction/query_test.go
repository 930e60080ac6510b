package induction

import (
	"runtime/debug"
	"testing"
)

// TestDeepCircuit checks that the stack does not grow with the depth of a circuit.
func TestDeepCircuit(t *testing.T) {
	defer debug.SetMaxStack(debug.SetMaxStack(1 << 20))
	c := newCircuit()
	c.onGate = func() {}
	first := c.add(gate{})
	all, some := first, first
	for range 50_000 {
		input := c.add(gate{})
		all, some = c.and(all, input), c.or(some, input)
	}
	for _, want := range []bool{false, true} {
		q := newQuery(t.Context(), &c, false)
		if !q.possible(first^bitOf(!want)) || q.holds(some) != want || q.holds(all) {
			t.Errorf("if the first input is %v and the others are false, the disjunction is %v and the conjunction is %v", want, q.holds(some), q.holds(all))
		}
		if q.possible(all, some.not()) || !q.possible(all) || !q.holds(first) {
			t.Error("the conjunction of the inputs must be possible, and must imply their disjunction")
		}
	}
}
