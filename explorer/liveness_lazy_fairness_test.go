package explorer_test

import (
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/internal/tla"
	"mc/model"
	"mc/model/transition"
)

func loadText(t *testing.T, body, config string) *tla.Spec {
	t.Helper()
	base := filepath.Join(t.TempDir(), "M")
	for extension, text := range map[string]string{".tla": "---- MODULE M ----\nEXTENDS Integers, TLC\n" + body + "\n====\n", ".cfg": config} {
		if err := os.WriteFile(base+extension, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	spec, err := tla.Load(base+".tla", tla.Options{})
	if err != nil {
		t.Fatal(err, "\n", body)
	}
	return spec
}

// randomFairModule returns a module whose steps mostly increase x, so that few states are in cycles.
func randomFairModule(random *rand.Rand) (body, config string) {
	const states = 10
	pick := func(options ...string) string { return options[random.IntN(len(options))] }
	body = "VARIABLES x, y\nvars == <<x, y>>\nView == x\n"
	var fairness []string
	for _, action := range []string{"A", "B", "C"} {
		var edges []string
		for range 4 + random.IntN(10) {
			from := random.IntN(states)
			to := min(states, from+random.IntN(4))
			if random.IntN(8) == 0 {
				to = max(0, from-1-random.IntN(2))
			}
			edges = append(edges, fmt.Sprintf("<<%d, %d>>", from, to))
		}
		body += fmt.Sprintf("%s == \\E e \\in {%s} : x = e[1] /\\ x' = e[2] /\\ y' = %s\n", action, strings.Join(edges, ", "), pick("y", "y", "1 - y"))
		fairness = append(fairness, fmt.Sprintf(pick("WF_vars(%s)", "WF_vars(%s)", "WF_x(%s)", "SF_vars(%s)", "(WF_vars(%s) \\/ []<>(x = 3))", "<>[][~%s]_y"), action))
	}
	body += "Spec == x \\in 0..1 /\\ y = 0 /\\ [][A \\/ B \\/ C]_vars /\\ " + strings.Join(fairness, " /\\ ") + "\n"
	for i, p := range []string{"<>(x > %d)", "[]<>(x > %d)", "x < 3 ~> x > %d", "<>[](x > %d)", "<><<B>>_vars \\/ <>(x > %d)",
		"[]<><<A>>_y \\/ <>[](x > %d)", "WF_vars(C) \\/ <>(x > %d)", "[](x = 2 => <>(y = 1 /\\ <>(x > %d)))"} {
		body += fmt.Sprintf("P%d == "+p+"\n", i, random.IntN(states))
		if i == 0 || random.IntN(2) == 0 {
			config += fmt.Sprintf("PROPERTY P%d ", i)
		}
	}
	return body, config + "SPECIFICATION Spec CHECK_DEADLOCK FALSE " + pick("", "VIEW View")
}

func TestLazyFairnessChangesNoResult(t *testing.T) {
	verdicts := map[model.Verdict]int{}
	for seed := range uint64(testtier.Few(testtier.Pick(120, 3000))) {
		body, config := randomFairModule(rand.New(rand.NewPCG(seed, 64)))
		spec := loadText(t, body, config)
		var results [2]string
		for i, eager := range []uint64{1, math.MaxUint64} {
			o, sys := explorer.Options{Check: spec.Checks(), Workers: 1 + int(seed%2)}.WithEagerStates(eager), spec.System()
			if seed%3 == 0 {
				o, sys = o.WithNarrowLevels().WithLivenessBounds(16, 1), sys.Edit(func(m *transition.System) { m.NewRecoder = newToyRecoder })
			}
			r, err := explorer.CheckSystem(t.Context(), sys, o)
			if err != nil {
				t.Fatal(err, "\n", body)
			}
			for _, p := range r.Properties {
				verdicts[p.Verdict]++
				witness, skipped := p.Witness, p.SkippedFairness
				if skipped && eager > 1 {
					t.Errorf("seed %d: an eager check says that it skipped conditions", seed)
				}
				if results[i] += fmt.Sprintln(p.Name, p.Verdict, witness); p.Run != nil {
					results[i] += fmt.Sprintln(*p.Run.Lasso)
				}
			}
		}
		if results[0] != results[1] {
			t.Fatalf("seed %d:\n%s%s\nlazy:\n%s\neager:\n%s", seed, body, config, results[0], results[1])
		}
	}
	if least := testtier.Few(50); verdicts[model.Holds] < least || verdicts[model.Violated] < least {
		t.Errorf("the verdicts are one-sided: %v", verdicts)
	}
}

func TestLivenessGeneratesSuccessorsOnce(t *testing.T) {
	const states = 3000
	spec := loadText(t, fmt.Sprintf(`VARIABLE x
A == x %% 2 = 0 /\ x' = x + 1
B == x %% 2 = 1 /\ x < %[1]d /\ x' = x + 1
Spec == x = 0 /\ [][A \/ B]_x /\ WF_x(A) /\ WF_x(B)
Ends == <>(x = %[1]d)`, states-1), "SPECIFICATION Spec PROPERTY Ends CHECK_DEADLOCK FALSE")
	var expansions, steps atomic.Int64
	sys := spec.System().Edit(func(m *transition.System) {
		next, atoms, step := m.Next(), *m.Temporal, m.Temporal.Step
		m.SetNext(func(s transition.Ptr, emit func(model.Action, transition.Ptr)) error {
			expansions.Add(1)
			return next(s, emit)
		})
		atoms.Step = func(atom int, before, after transition.Ptr) bool { steps.Add(1); return step(atom, before, after) }
		m.Temporal, m.NewRecoder = &atoms, nil
	})
	r, err := explorer.CheckSystem(t.Context(), sys, explorer.Options{Check: spec.Checks()}.WithEagerStates(1))
	if err != nil || r.Verdict != model.Holds || expansions.Load() > states+10 || steps.Load() > 1 {
		t.Errorf("got %+v, %v after %d expansions and %d evaluations of fair actions", r, err, expansions.Load(), steps.Load())
	}
}

func TestFairnessFailsInTheFirstStatesAndInCycles(t *testing.T) {
	for _, bad := range []int{500, 1500} {
		spec := loadText(t, fmt.Sprintf(`VARIABLE x
Next == x' = IF x = 1600 THEN 1400 ELSE x + 1
Spec == x = 0 /\ [][Next]_x /\ WF_x(Next) /\ WF_x(1 \div ((x - %d) ^ 2) > 5 /\ Next)
Ends == []<>(x = 1600)`, bad), "SPECIFICATION Spec PROPERTY Ends")
		_, err := explorer.CheckSystem(t.Context(), spec.System(), explorer.Options{Check: spec.Checks()})
		if failure, ok := errors.AsType[*transition.Failure](err); !ok || len(failure.Path.Steps) != bad {
			t.Errorf("got %v, want an error at x = %d", err, bad)
		}
	}
}

func TestSkippedFairnessIsReported(t *testing.T) {
	const chain, bad = `x < 20 /\ x' = x + 1`, `1 \div ((x - 10) ^ 2) > 5`
	for _, c := range []struct {
		name, next, fairness, config string
		skips, fails                 bool
	}{
		{"an enabling condition", chain, `WF_x(Next) /\ WF_x(` + bad + ` /\ Next)`, "", true, true},
		{"under a view", chain, `WF_x(Next) /\ WF_x(` + bad + ` /\ Next)`, "VIEW View", true, true},
		{"within bounds", `x' = x + 1`, `WF_x(Next) /\ WF_x(` + bad + ` /\ Next)`, "CONSTRAINT Small", true, true},
		{"a step", chain, `WF_x(Next)`, "", true, false},
		{"a step out of a cycle", `x' \in {x + 1 - 2 * (x % 2), x + 2} \cap 0..21`, `SF_x(Next /\ x' = x + 2) /\ WF_x(Next)`, "", true, false},
		{"one cycle", `x' = (x + 1) % 21`, `WF_x(Next)`, "", false, false},
		{"no fair action", chain, `[]<>(x = 20)`, "", false, false},
	} {
		spec := loadModule(t, fmt.Sprintf("VARIABLE x\nView == x + 1\nSmall == x < 30\nNext == %s\nSpec == x = 0 /\\ [][Next]_x /\\ %s\nEnds == <>(x >= 20)",
			c.next, c.fairness), "SPECIFICATION Spec PROPERTY Ends CHECK_DEADLOCK FALSE "+c.config)
		o := explorer.Options{Check: spec.Checks()}.WithEagerStates(1)
		r, err := explorer.CheckSystem(t.Context(), spec.System(), o)
		if err != nil {
			t.Fatal(c.name, err)
		}
		if r.Properties[0].SkippedFairness != c.skips {
			t.Errorf("%s: got %+v", c.name, r.Properties[0])
		}
		o.EagerFairness = true
		r, err = explorer.CheckSystem(t.Context(), spec.System(), o)
		if (err != nil) != c.fails || err == nil && r.Properties[0].SkippedFairness {
			t.Errorf("%s: an eager check gives %+v, %v", c.name, r, err)
		}
	}
}
