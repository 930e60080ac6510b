package induction_test

import (
	"fmt"
	"strings"
	"testing"

	"mc/internal/prover/proof"
	"mc/internal/test/testtier"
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

func TestChoiceAfterAnUnsupportedGuard(t *testing.T) {
	testtier.Long(t)
	const module = `VARIABLE x
Do(A) == \E n \in Nat : A /\ n < 2
Init == x = 0
Next == Cardinality({k \in 1..200000 : k > x}) > 0 /\ %s
Ind == x \in 0..1`
	for step, want := range map[string]string{
		`Do(x' = 1)`:                            "stopped at 7:",
		`\E n \in Nat : x' = 1`:                 "stopped at 7:",
		`x' \in Nat /\ x' < 2`:                  "stopped at 7:",
		`\E n \in Nat : n < 2 /\ x' = 1`:        "proved",
		`\E n \in Nat : n < 2 /\ x' = 1 \div n`: "Next error",
		`x' > 0 /\ x' = 1`:                      "Next error",
	} {
		if got := summary(prove(t, fmt.Sprintf(module, step), proof.Options{})); !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %q, want %q", step, got, want)
		}
	}
}
