package stepcheck_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"mc/internal/test/proptest"
	"mc/internal/tla"
	"mc/model"
	"mc/model/transition"
	"mc/model/transition/stepcheck"
)

func load(t *testing.T, body string) *transition.System {
	t.Helper()
	path := filepath.Join(t.TempDir(), "M.tla")
	if err := os.WriteFile(path, []byte("---- MODULE M ----\nEXTENDS Integers, Sequences, TLC\n"+body+"\n====\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	spec, err := tla.Load(path, tla.Options{Check: []string{}})
	if err != nil {
		t.Fatal(err)
	}
	return spec.System()
}

// traceOf returns a trace in which the action Step gives the variable x some values. It also has a variable added.
func traceOf(values ...string) stepcheck.Trace {
	return stepcheck.Trace{Loop: -1,
		Steps: slices.Repeat([]stepcheck.Action{{Rule: "Step", Text: "Step"}}, len(values)-1),
		States: func(i int) (map[string]string, error) {
			return map[string]string{"x": values[i], "added": fmt.Sprint(i)}, nil
		}}
}

// The oracle is the graph from which the module is generated.
func TestDisallowedStepsAreTheMissingEdges(t *testing.T) {
	proptest.CheckN(t, 25, func(r *rapid.T) {
		node := rapid.IntRange(0, 3)
		edges := rapid.SliceOfN(rapid.SliceOfN(node, 2, 2), 1, 8).Draw(r, "edges")
		start, walk := node.Draw(r, "start"), rapid.SliceOfN(node, 1, 8).Draw(r, "walk")
		var actions, names, values []string
		for i, e := range edges {
			actions, names = append(actions, fmt.Sprintf("A%d == x = %d /\\ x' = %d", i, e[0], e[1])), append(names, fmt.Sprint("A", i))
		}
		var want, got []int
		for i, to := range walk {
			values = append(values, fmt.Sprint(to))
			isEdge := func(e []int) bool { return e[0] == walk[i-1] && e[1] == to }
			if i == 0 && to != start || i > 0 && to != walk[i-1] && !slices.ContainsFunc(edges, isEdge) {
				want = append(want, i)
			}
		}
		other := load(t, fmt.Sprintf("VARIABLE x\nInit == x = %d\n%s\nNext == %s", start, strings.Join(actions, "\n"), strings.Join(names, ` \/ `)))
		result := stepcheck.On(traceOf(values...), nil, other)
		for _, d := range result.Disallowed {
			got = append(got, d.Step)
			if isEntered := slices.ContainsFunc(edges, func(e []int) bool { return e[1] == walk[d.Step] }); d.Step > 0 && (d.Guard != nil) != isEntered {
				r.Errorf("step %d has the guard %+v", d.Step, d.Guard)
			}
		}
		if !slices.Equal(got, want) || result.Untested != "" {
			r.Errorf("got %v %s, want %v", got, result.Untested, want)
		}
	})
}

func TestReasons(t *testing.T) {
	for step, want := range map[string]string{
		`x > 5 /\ x' = 1`:                 "guard: x > 5 is false, where x = 0",
		`(x > 5 /\ x' = 1) \/ x' = 2`:     "guard: x > 5 is false, where x = 0",
		`(x > 5 /\ x' = 3) \/ x' = 2`:     "values: [{x 1 2}]", // Without the guard, the step is still impossible.
		`x > 5 /\ x' = 2`:                 "disabled: x > 5 is false, where x = 0 (M.tla:5)",
		`x > 0 /\ x' = 1 \div x`:          "disabled: x > 0 is false, where x = 0 (M.tla:5)",
		`x' \in 1..1000000000`:            "allowed",
		`x' = 1 \div x`:                   "untested: step 1 ends in an error",
		`x' = RandomElement({1, 2})`:      "untested: its steps depend",
		`x' = 2 /\ y' = y` + "\nVARIABLE": "untested: the trace has no variable y",
	} {
		variables := "x"
		step, needsY := strings.CutSuffix(step, "\nVARIABLE")
		if needsY {
			variables = "x, y"
		}
		r, got := stepcheck.On(traceOf("0", "1"), nil, load(t, "VARIABLES "+variables+"\nInit == x = 0\nStep == "+step+"\nNext == Step")), "allowed"
		switch {
		case r.Untested != "":
			got = "untested: " + r.Untested
		case r.Disallowed == nil:
		case r.Disallowed[0].Guard != nil:
			got = "guard: " + r.Disallowed[0].Guard.Reason
		case r.Disallowed[0].Values != nil:
			got = fmt.Sprint("values: ", r.Disallowed[0].Values)
		default:
			got = "disabled: " + r.Disallowed[0].Disabled
		}
		if !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %q, want %q", step, got, want)
		}
	}
}

func TestRecordedValuesAreReadExactly(t *testing.T) {
	for _, value := range []string{`-7`, `"a \"b\" \\ ]>>, é"`, `{}`, `<<>>`, `{<<1, "a">>, <<2, "b">>}`, `1..3`, `(0 :> TRUE @@ 5 :> FALSE)`,
		`[a |-> {{1}, {}}, b |-> [c |-> <<<<1>>>>]]`, `("a b" :> 1)`, `[i \in {"n" \o ToString(1)} |-> 0]`, `SUBSET {1, 2}`} {
		sys := load(t, "VARIABLE x\nInit == x = "+value+"\nNext == x' = x")
		var recorded string
		sys.Init(func(s transition.Ptr) { recorded = sys.Source.Variables(s)[0].Value })
		other := load(t, "VARIABLE x\nUnused == <<\"b\", \"a\">>\nInit == x = "+value+"\nNext == x' = x")
		if r := stepcheck.On(traceOf(recorded), nil, other); r.Untested != "" || r.Disallowed != nil || !slices.Equal(r.Ignored, []string{"added"}) {
			t.Errorf("%s: %+v", recorded, r)
		}
	}
	if r := stepcheck.On(traceOf("<<1, 2, ..."), nil, load(t, "VARIABLE x\nInit == x = 0\nNext == x' = x")); r.Untested == "" {
		t.Errorf("an abbreviated value gives %+v", r)
	}
}

func TestDeadlockNamesTheRemovedStep(t *testing.T) {
	const module = "VARIABLE x\nInit == x = 0\nSmall == x < %d\nStep == Small /\\ x' = x + 1\nNext == Step"
	trace := traceOf("0", "1")
	trace.Property = model.DeadlockName
	own := load(t, fmt.Sprintf(module, 1))
	r := stepcheck.On(trace, own, load(t, fmt.Sprintf(module, 2)))
	want := []transition.ChangedExpression{{Own: "1", Other: "2"}}
	if r.Violates || len(r.Lacking) != 1 || r.Lacking[0].Guard.Reason != "x < 1 is false, where x = 1" || !slices.Equal(r.Lacking[0].Changed[0].Edits, want) {
		t.Errorf("%+v", r)
	}
	if r := stepcheck.On(trace, own, own); !r.Violates || r.Lacking != nil {
		t.Errorf("the same module gives %+v", r)
	}
}
