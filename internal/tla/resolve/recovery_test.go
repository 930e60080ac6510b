package resolve

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"mc/internal/test/testtier"
	"mc/internal/tla/source"
)

func TestAllSemanticErrors(t *testing.T) {
	for _, c := range []struct{ modules, want string }{
		{"A == a; B == b", "M:2 M:3"},
		{"A == {a, b}", "M:2 M:2"},
		{"A == F(a, LAMBDA x : <<x, b>>)", "M:2 M:2 M:2"},
		{"G(x) == x; A == F(G)", "M:3"},
		{"A(x) == a; B == A(1); C == B", "M:2"},
		{"A == a; B == a; C == a", "M:2"},
		{"A == 1 + 2; B == 1 < 2; C == 1..c", "M:2 M:4"},
		{`A == \E x \in s : x; B == x`, "M:2 M:3"},
		{"A == LET x == a IN x; x == 1; B == x", "M:2"},
		{`VARIABLE x; A == \E x \in {} : x; B == b`, "M:3 M:4"},
		{"A == 1; A == 2; B == <<A, b>>", "M:3 M:4"},
		{"A == [f |-> 1, f |-> b]", "M:2 M:2"},
		{"VARIABLE x; A == x''; B == A; C == [](x' = x); ASSUME x", "M:3 M:5 M:6"},
		{"VARIABLE x; A == a; B == x''", "M:3 M:4"},
		{"VARIABLE x; Spec == [][Next]_x /\\ WF_vars(x' = x)", "M:3 M:3"},
		{"EXTENDS N; B == <<A, b>> ## N; A == a", "N:2 M:3"},
		{"A == a; I == INSTANCE Missing; B == I!B", "M:3"},
		{"A == a; RECURSIVE F(_)", "M:2 M:3"},
	} {
		_, _, err := Parse(fixture(c.modules, ""))
		first, failed := errors.AsType[*source.Diagnostic](err)
		if !failed {
			t.Errorf("%s: no error", c.modules)
			continue
		}
		var places []string
		for _, d := range append([]*source.Diagnostic{first}, first.More...) {
			at := d.Span.Position()
			places = append(places, fmt.Sprintf("%s:%d", strings.TrimSuffix(at.File, ".tla"), at.Line))
		}
		if got := strings.Join(places, " "); got != c.want {
			t.Errorf("%s: errors at %s, want %s\n%v", c.modules, got, c.want, err)
		}
	}
}

func TestErrorListIsBounded(t *testing.T) {
	testtier.Long(t)
	var distinct, repeated []string
	for i := range 1000 {
		distinct, repeated = append(distinct, fmt.Sprint("a", i)), append(repeated, "a")
	}
	for _, names := range [][]string{distinct, repeated} {
		_, _, err := Parse(fixture("A == {"+strings.Join(names, ",; ")+"}", ""))
		if text := fmt.Sprint(err); strings.Count(text, "\n") > 100 || !strings.HasSuffix(text, "which are not listed") {
			t.Errorf("the error is %s", text)
		}
	}
}

func TestErrorMentionsMisalignedBullet(t *testing.T) {
	_, _, err := Parse(fixture(`A == \/ \E m \in {} : m;       \/ \E m \in {} : m`, ""))
	if text := fmt.Sprint(err); !strings.Contains(text, "m is already defined") || !strings.Contains(text, "is not aligned with the bullet in line 2") {
		t.Errorf("the error is %s", text)
	}
}
