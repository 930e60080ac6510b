package tlatext

import (
	"strings"
	"testing"
)

func TestEqual(t *testing.T) {
	for _, c := range []struct {
		a, b string
		want bool
	}{
		{`{"b", "a"}`, `{"a", "b"}`, true},
		{`[a |-> {1, 2}, b |-> 2]`, `[b |-> 2, a |-> {2, 1}]`, true},
		{`({p, q} :> <<>> @@ {} :> <<1>>)`, `({} :> <<1>> @@ {q, p} :> <<>>)`, true},
		{`<<1, 2>>`, `<<2, 1>>`, false},
		{`[a |-> 1, b |-> 2]`, `[a |-> 2, b |-> 1]`, false},
		{`{"x, a, b, y"}`, `{"x, b, a, y"}`, false},
		{`{"\", a, b, y"}`, `{"\", b, a, y"}`, false},
		{`{{1}, {2, 3}}`, `{{1, 2}, {3}}`, false},
		{`a`, `"a"`, false},
	} {
		if got := Equal(c.a, c.b); got != c.want {
			t.Errorf("Equal(%s, %s) = %v", c.a, c.b, got)
		}
	}
}

func TestFormulas(t *testing.T) {
	long := strings.NewReplacer("$", `"`+strings.Repeat("x", short)+`"`)
	digits := strings.Repeat("1", short)
	for _, c := range [][3]string{
		{`1`, `1`, ``},
		{`{1}`, `{1, 2}`, `v' = {1, 2}`},
		{`<<1, 2>>`, `<<2, 1>>`, `v' = <<2, 1>>`},
		{`(a :> [n |-> 1] @@ b :> 0)`, `(b :> 0 @@ a :> [n |-> 2])`, `v[a].n' = 2`},
		{`<<$, 1, 2>>`, `<<$, 3, 4>>`, `v[2]' = 3;v[3]' = 4`},
		{`{$}`, `{$, "a"}`, `v' = v \cup {"a"}`},
		{`{$, "a"}`, `{$}`, `v' = v \ {"a"}`},
		{`{$, "a"}`, `{$, "b"}`, `v' = (v \ {"a"}) \cup {"b"}`},
		{`<<$>>`, `<<$, 1>>`, `v' = Append(v, 1)`},
		{`<<$>>`, `<<$, 1, 2>>`, `v' = v \o <<1, 2>>`},
		{`<<1, $>>`, `<<$>>`, `v' = Tail(v)`},
		{`<<$>>`, `<<1, $>>`, `v' = <<1>> \o v`},
		{`<<$, 1, 2, $>>`, `<<$, 2, $>>`, `v' = SubSeq(v, 1, 1) \o SubSeq(v, 3, 4)`},
		{`<<$, 1, $, 2, $, 3, $, 4, $>>`, `<<1, $, 2, $, 3, $, 4, $, 5>>`, `v' = Append(Tail(v), 5)`},
		{`$`, `"` + strings.Repeat("x", short) + `y"`, `v' = v \o "y"`},
		{`<<$>>`, `<<<<$>>>>`, `v' = <<v>>`},
		{`[n |-> $, up |-> 0]`, `[n |-> 1, up |-> [n |-> $, up |-> 0]]`, `v' = [n |-> 1, up |-> v]`},
		{`[a |-> {$}]`, `[a |-> {{$}}]`, `v.a' = {v.a}`},
		{`{` + digits + `}`, `"{` + digits + `}"`, `v' = "{` + digits + `}"`},
		{`<<$, 1>>`, `<<$>>`, `v' = SubSeq(v, 1, 1)`},
		{`(a :> $ @@ b :> 1)`, `(a :> $ @@ b :> 0 @@ c :> 1)`, `v' = (b :> 0 @@ c :> 1) @@ v`},
		{`(a :> $ @@ b :> 1)`, `(a :> $)`, `v' = [k_ \in (DOMAIN v) \ {b} |-> v[k_]]`},
	} {
		var formulas []string
		for _, change := range Diff("v", long.Replace(c[0]), long.Replace(c[1])) {
			formulas = append(formulas, change.Formula())
		}
		if got := strings.Join(formulas, ";"); got != c[2] {
			t.Errorf("%s to %s: got %s, want %s", c[0], c[1], got, c[2])
		}
	}
}

// Each level that is taken apart costs a pass over the text, in every step of a trace.
func TestDeepValuesGetFewPasses(t *testing.T) {
	nest := func(depth int, inner string) string {
		return strings.Repeat("[a |-> ", depth) + inner + strings.Repeat("]", depth)
	}
	for depth, levels := range map[int]int{maxDepth: maxDepth, maxDepth + 1: 3, 3000: 3} {
		if got := Diff("v", nest(depth, "1"), nest(depth, "2")); len(got) != 1 || got[0].Path != "v"+strings.Repeat(".a", levels) {
			t.Errorf("depth %d: got %.200v", depth, got)
		}
	}
	if lines := Lines(nest(3000, "1"), 20); len(lines) > 5 {
		t.Errorf("the layout has %d lines", len(lines))
	}
}

func TestLines(t *testing.T) {
	got := strings.Join(Lines(`v = (a :> [name |-> "x,  y", log |-> <<1, 2, 3>>] @@ b :> 0 @@ c :> 1)`, 40), "\n")
	want := `v = (a :> [name |-> "x,  y",
           log |-> <<1, 2, 3>>] @@
     b :> 0 @@ c :> 1)`
	if got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func FuzzValueText(f *testing.F) {
	f.Add(`(a :> [b |-> {1, "}"}] @@ c :> <<>>)`, `(a :> [b |-> {}] @@ c :> <<1>>)`)
	f.Add(`}{"\`, `[]`)
	f.Add(strings.Repeat("<<", 500)+strings.Repeat(">>", 500), `<<<<>>>>`)
	f.Fuzz(func(t *testing.T, a, b string) {
		if got := strings.Join(Lines(a, 20), ""); strings.ReplaceAll(got, " ", "") != strings.ReplaceAll(a, " ", "") {
			t.Errorf("Lines changed %q to %q", a, got)
		}
		for _, c := range Diff("v", a, b) {
			if Equal(c.Before, c.After) || !strings.HasPrefix(c.Formula(), "v") {
				t.Errorf("Diff(%q, %q) contains %+v", a, b, c)
			}
		}
	})
}
