package induction_test

import (
	"fmt"
	"testing"

	"mc/internal/proof"
)

func TestGuardThatAssignsThroughAParameter(t *testing.T) {
	const module = `VARIABLE x
Set(v, k) == \E n \in Nat : v = k /\ n < 2
Do(A) == \E n \in Nat : A /\ n < 2
Init == %s
Next == %s
Ind == x \in 0..1
Safe == TRUE`
	for _, c := range []struct {
		init, next string
		holds      bool
	}{
		{`x = 0`, `Set(x', 1)`, true},
		{`x = 0`, `Set(x', 2)`, false},
		{`x = 0`, `Do(x' = 1)`, true},
		{`x = 0`, `Do(x' = 2)`, false},
		{`Set(x, 1)`, `x' = x`, true},
		{`Set(x, 2)`, `x' = x`, false},
	} {
		r := prove(t, fmt.Sprintf(module, c.init, c.next), proof.Options{})
		if r.Proved() != c.holds || !c.holds && (len(r.Failures) != 1 || r.Failures[0].Err != nil) {
			t.Errorf("%+v: got %q (%v)", c, summary(r), r.Stopped)
		}
	}
}
