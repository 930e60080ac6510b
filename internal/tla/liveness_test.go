package tla_test

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/internal/tla"
	"mc/model"
	"mc/model/transition"
	"mc/traces"
)

// propertyResult checks a model. It returns "violated", or "holds in N states". It
// verifies that a counterexample replays, and that the number of workers does not matter.
func propertyResult(t *testing.T, path string, o tla.Options) string {
	t.Helper()
	var results []string
	for workers := 1; workers <= 2; workers++ {
		spec, err := tla.Load(path, o)
		if err != nil {
			t.Fatal(err)
		}
		options := optionsFor(spec, workers)
		options.MaxStates = 0
		r, err := explorer.CheckSystem(t.Context(), spec.System(), options)
		if err != nil {
			t.Fatal(err)
		}
		result := fmt.Sprintf("holds in %d states", r.States.Distinct)
		if r.Verdict == model.Violated || r.Verdict == model.Inconclusive {
			result = string(r.Verdict)
		}
		if r.Verdict == model.Violated {
			f := record(t, spec, r)
			if _, err := traces.ReplaySystem(must(tla.Load(path, o)).System(), f); err != nil {
				t.Errorf("replay: %v", err)
			}
			result += "\n" + rendered(t, f, "text")
		}
		results = append(results, result)
	}
	if results[0] != results[1] {
		t.Errorf("one worker:\n%s\ntwo workers:\n%s", results[0], results[1])
	}
	result, _, _ := strings.Cut(results[0], "\n")
	return result
}

// tlcPropertyResult is propertyResult for TLC. It skips the test unless MC_TLC is set.
func tlcPropertyResult(t *testing.T, path string, flags ...string) string {
	command := strings.Fields(os.Getenv("MC_TLC"))
	if len(command) == 0 {
		t.Skip("set MC_TLC to a command that runs TLC")
	}
	tlc := exec.Command(command[0], append(append(command[1:], flags...), filepath.Base(path))...)
	tlc.Dir = filepath.Dir(path)
	output, _ := tlc.CombinedOutput() // The exit status is the result.
	counts := regexp.MustCompile(`(?m)^\d+ states generated, (\d+) distinct`).FindSubmatch(output)
	switch status := tlc.ProcessState.ExitCode(); {
	case status == 0 && counts != nil:
		return fmt.Sprintf("holds in %s states", counts[1])
	case status == 12 || status == 13:
		return "violated"
	default:
		return fmt.Sprint("exit ", status)
	}
}

func TestProperties(t *testing.T) {
	forEachCase(t, "testdata/properties.txt", func(t *testing.T, path, want string) {
		if got := propertyResult(t, path, tla.Options{}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}

func TestPropertiesOfTLC(t *testing.T) {
	forEachCase(t, "testdata/properties.txt", func(t *testing.T, path, want string) {
		if strings.Contains(t.Name(), "beyond_TLC") {
			return
		}
		// TLC draws its fingerprint function at random. With some, such as -fp 10, it misses
		// the cycle under SYMMETRY, as its own warning predicts.
		if got := tlcPropertyResult(t, path, "-fp", "0"); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}

// Whatever the memory limit, a violated property is violated or inconclusive.
// A complete search always gives the same counterexample.
func TestLivenessUnderMemoryLimits(t *testing.T) {
	testtier.Long(t)
	spec := must(tla.Load(writeModule(t, `VARIABLES x, y
		Next == \E d \in 1..20 : x' = (x + d) % 1000 /\ y' = IF x = 999 THEN 1 ELSE y
		Spec == x = 0 /\ y = 0 /\ [][Next]_<<x, y>> /\ WF_x(Next)
		Live == [](y = 0) \/ <>[](x < 999)`, "SPECIFICATION Spec PROPERTY Live"), tla.Options{}))
	outcomes, want := map[string]bool{}, ""
	for memory := uint64(2 << 20); memory > 1<<17; memory = memory * 7 / 8 {
		r := must(explorer.CheckSystem(t.Context(), spec.System(), explorer.Options{Workers: 2, Memory: memory}))
		outcomes[string(r.Verdict)] = true
		if r.Verdict == model.Violated && r.Exhaustive {
			got := rendered(t, record(t, spec, r), "json")
			if want = cmp.Or(want, got); got != want {
				t.Errorf("the counterexample differs with %d bytes", memory)
			}
		}
	}
	if len(outcomes) != 2 || !outcomes["violated"] || !outcomes["inconclusive"] {
		t.Errorf("the verdicts are %v, want violated and inconclusive", outcomes)
	}
}

const (
	randomSpecs   = 300
	randomResults = "testdata/random-properties.txt" // line n has TLC's result for seed n
)

// disputedSeeds are the seeds for which TLC has no result or a wrong one. Their properties hold.
var disputedSeeds = map[int]string{
	85:  `TLC reports that ~(<>P ~> Q) is violated by a behavior in which P is always true and Q never is`,
	187: "TLC rejects the formula",
	198: "TLC rejects the formula",
}

func compareRandomSpec(t *testing.T, seed int, want string) {
	body, config := randomSpec(seed, false)
	path := writeModule(t, body, config)
	got := propertyResult(t, path, tla.Options{})
	if reason, disputed := disputedSeeds[seed]; disputed {
		if !strings.HasPrefix(got, "holds") {
			t.Errorf("seed %d: got %q, want holds; %s", seed, got, reason)
		}
		requireNoShortCounterexample(t, path, 6)
	} else if got != want {
		t.Errorf("seed %d: got %q, want %q for\n%s\n%s", seed, got, want, body, config)
	}
}

// requireNoShortCounterexample evaluates Prop by its definition on every short lasso.
func requireNoShortCounterexample(t *testing.T, path string, steps int) {
	sys := must(tla.Load(path, tla.Options{})).System()
	parts := sys.Parts("Prop")
	forEachLasso(sys, steps, func(lasso *transition.Lasso) {
		if got := must(sys.Assess(parts[len(parts)-1], nil, lasso)); got.Broken {
			t.Fatalf("the property holds, but a lasso of %d steps violates it: %s\n%s", len(lasso.Steps), got.Why, must(os.ReadFile(path)))
		}
	})
}

func TestRandomProperties(t *testing.T) {
	results := strings.Split(strings.TrimSpace(string(must(os.ReadFile(randomResults)))), "\n")
	if len(results) != randomSpecs {
		t.Fatalf("%s has %d results, want %d", randomResults, len(results), randomSpecs)
	}
	for seed, want := range results[:testtier.Few(len(results))] {
		compareRandomSpec(t, seed, want)
	}
}

// TestRandomPropertiesOfTLC compares mc with TLC itself, from the seed MC_TLC_SEED on.
// With MC_TLC_RECORD set, it rewrites the recorded results.
func TestRandomPropertiesOfTLC(t *testing.T) {
	first := must(strconv.Atoi(cmp.Or(os.Getenv("MC_TLC_SEED"), "0")))
	var results strings.Builder
	for seed := first; seed < first+randomSpecs; seed++ {
		body, config := randomSpec(seed, false)
		want := tlcPropertyResult(t, writeModule(t, body, config))
		compareRandomSpec(t, seed, want)
		results.WriteString(want + "\n")
	}
	if os.Getenv("MC_TLC_RECORD") != "" && first == 0 {
		if err := os.WriteFile(randomResults, []byte(results.String()), 0o666); err != nil {
			t.Fatal(err)
		}
	}
}

// TLC rejects most formulas with nested actions. If such a property holds, no short lasso
// may violate it by the definitions. A counterexample is verified by its replay.
func TestNestedActionsAgainstAllShortLassos(t *testing.T) {
	testtier.Long(t)
	seeds, holding, inconclusive := 60, 0, 0
	if testtier.Full() {
		seeds = 2000
	}
	for seed := range seeds {
		body, _ := randomSpec(seed, true)
		path := writeModule(t, body, "SPECIFICATION Spec PROPERTY Prop CHECK_DEADLOCK FALSE")
		sys := must(tla.Load(path, tla.Options{})).System()
		parts := sys.Parts("Prop")
		if !parts[len(parts)-1].Kind.Temporal() {
			continue
		}
		switch propertyResult(t, path, tla.Options{}) {
		case "violated":
		case "inconclusive": // The tableau exceeds its limit.
			inconclusive++
		default:
			holding++
			requireNoShortCounterexample(t, path, 4)
		}
	}
	if inconclusive > seeds/200 {
		t.Errorf("%d of %d properties are inconclusive", inconclusive, seeds)
	}
	if holding < seeds/5 {
		t.Errorf("only %d of %d properties hold", holding, seeds)
	}
}

// forEachLasso visits every path of at most the given length, with every start of a cycle.
func forEachLasso(sys *transition.System, steps int, visit func(*transition.Lasso)) {
	var extend func(transition.Path)
	extend = func(path transition.Path) {
		for loop := range len(path.Steps) + 1 {
			visit(&transition.Lasso{Path: path, Loop: loop})
		}
		var next []transition.State
		_ = sys.NewStepper(transition.Exact).Successors(path.Last().Ptr(), func(st *transition.Step) { // The search has evaluated these steps.
			if s := sys.State(st.State); len(path.Steps) < steps && s != path.Last() && !slices.Contains(next, s) {
				next = append(next, s)
			}
		})
		for _, s := range next {
			extend(transition.Path{Start: path.Start, Steps: append(slices.Clip(path.Steps), transition.Transition{After: s})})
		}
	}
	var starts []transition.State
	sys.Init(func(s transition.Ptr) { starts = append(starts, sys.State(s)) })
	for _, s := range starts {
		extend(transition.Path{Start: s})
	}
}
