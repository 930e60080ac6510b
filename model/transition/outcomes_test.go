package transition_test

import (
	"testing"

	"mc/model/transition"
)

func TestSameAction(t *testing.T) {
	for _, c := range []struct {
		a, b string
		same bool
	}{
		{"Tick", "Tick", true},
		{"Shrink(a, {b, c})", "Shrink(a, {c, b})", true},
		{"Send((a :> 1 @@ b :> 2))", "Send((b :> 2 @@ a :> 1))", true},
		{"Send(a, b)", "Send(b, a)", false},
		{"Send(a)", "Send(a, b)", false},
		{"Send(a)", "Take(a)", false},
	} {
		if got := transition.SameAction(c.a, c.b); got != c.same {
			t.Errorf("SameAction(%s, %s) = %v", c.a, c.b, got)
		}
	}
}
