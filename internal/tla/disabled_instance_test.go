package tla_test

import (
	"strings"
	"testing"

	"mc/internal/tla"
)

func TestReasonConcernsTheInstance(t *testing.T) {
	const module = "VARIABLE x\nInit == x = 2\nPut(v) == v < 9 /\\ x' = v\nIdle == x' = x\nNext == Idle \\/ "
	for _, c := range []struct {
		next, arg, want string
		exists          bool
	}{
		{`\E t \in 1..200 : Put(t)`, "150", `v < 9 is false, where v = 150`, true},
		{`\E t \in {1, 2} \ {x} : t > 1 /\ Put(t)`, "2", `no t \in {1, 2} \ {x} yields this step, where {1, 2} \ {x} = {1}`, false},
		{`\E t \in {1, 2} \ {x} : Put(t)`, "2", `no t \in {1, 2} \ {x} yields this step`, false},
		{`\E t \in 1..2 : t > x /\ Put(t)`, "2", `t > x is false, where t = 2,`, false},
		{`\E t \in 1..3 : t > x /\ Put(t)`, "2", `t > x is false, where t = 2,`, false},
		{`\E t \in 1..3 : t > x /\ Put(t + 1)`, "3", `t > x is false, where t = 2,`, false},
		{`\E <<t, u>> \in {<<1, 5>>, <<2, 6>>} : t > x /\ Put(u)`, "6", `t > x is false, where t = 2,`, false},
		{`\E t \in 1..2 : t > x /\ \E u \in {4} : Put(t + u)`, "6", `no t \in 1..2 yields this step`, false},
		{`(x = 0 /\ Put(1)) \/ (x = 1 /\ Put(2))`, "2", `x = 1 is false`, false},
		{`(x = 0 /\ \E t \in 1..2 : Put(t))`, "2", `x = 0 is false`, false},
		{`(x = 0 /\ Put(1))`, "2", `Put has no step with these arguments`, false},
	} {
		sys := must(tla.Load(writeModule(t, module+c.next, ""), tla.Options{})).System()
		if got, exists := sys.Source.WhyDisabled(firstState(sys), "Put", []string{c.arg}); !strings.HasPrefix(got, c.want) || exists != c.exists {
			t.Errorf("Put(%s) in %s: got %q, %t; want %q, %t", c.arg, c.next, got, exists, c.want, c.exists)
		}
	}
}
