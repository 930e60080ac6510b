package reference

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/internal/tla"
	"mc/internal/tla/compilertest"
	"mc/model"
	"mc/model/transition"
)

var (
	firstSeed = flag.Int("first", 0, "the seed of the first random specification")
	specCount = flag.Int("specs", 0, "the number of random specifications, if not the default")

	maxDisagreements = flag.Int("disagreements", 3, "the number of disagreements at which a test stops")
)

func seeds(quick, full int) (first, end int) {
	if *specCount > 0 {
		return *firstSeed, *firstSeed + *specCount
	}
	return *firstSeed, *firstSeed + testtier.Few(testtier.Pick(quick, full))
}

// write saves a specification with a configuration, and returns the path of its root module.
func write(t *testing.T, dir string, spec specification, checks string) string {
	files := map[string]string{rootModule + ".cfg": "SPECIFICATION Spec CHECK_DEADLOCK FALSE " + checks + "\n"}
	for name, text := range spec.modules {
		files[name+".tla"] = text
	}
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	return filepath.Join(dir, rootModule+".tla")
}

// graphFacts returns the facts about the states and transitions of sys.
func graphFacts(sys *transition.System) (facts []string, err error) {
	text := func(s transition.Ptr) string {
		parts := transform(sys.Describe(s).Lanes[0].Fields, func(f model.Field) string { return f.Name + " = " + f.Value })
		slices.Sort(parts)
		return strings.Join(parts, ", ")
	}
	var states []transition.State
	add := func(st *transition.Step) {
		if s := sys.State(st.State); !slices.Contains(states, s) {
			states = append(states, s)
		}
	}
	stepper, invariant, allowed := sys.NewStepper(transition.Exact), sys.Parts("Inv")[0], sys.Parts("Step")[0]
	err = stepper.Initial(add)
	for i, initial := 0, len(states); i < len(states) && err == nil; i++ {
		s := states[i].Ptr()
		err = errors.Join(stepper.Guard(func() {
			facts = append(facts, stateFact(text(s), i < initial, invariant.State(s) == nil))
		}), stepper.Successors(s, func(st *transition.Step) {
			add(st)
			facts = append(facts, stepFact(text(s), text(st.State), allowed.Step(s, st.Action, st.State) == nil))
		}))
	}
	return facts, err
}

// verdictFacts returns the verdict of a search for each check.
func verdictFacts(t *testing.T, sys *transition.System, checks []string) (facts []string, err error) {
	r, err := explorer.CheckSystem(t.Context(), sys, explorer.Options{Workers: 1, Check: checks, KeepGoing: true, Memory: explorer.NoLimit})
	if err != nil {
		return nil, err
	}
	for _, name := range checks {
		violated := false
		for _, p := range r.Properties {
			if p.Verdict == model.Inconclusive {
				return nil, fmt.Errorf("%s is inconclusive: %s", p.Name, p.Witness)
			}
			violated = violated || p.Verdict == model.Violated && strings.HasPrefix(p.Name, name)
		}
		facts = append(facts, verdictFact(name, violated))
	}
	return append(facts, fmt.Sprint(r.States)), nil
}

// observed returns the facts on which the optimized, the plain and the flat code of mc agree.
func observed(t *testing.T, path string, seed int) ([]string, error) {
	spec, err := tla.Load(path, tla.Options{})
	if err != nil {
		return nil, err
	}
	distinct := func(facts []string) []string { return slices.Compact(slices.Sorted(slices.Values(facts))) }
	facts, err := graphFacts(spec.System())
	if err != nil {
		return nil, err
	}
	plain, err := graphFacts(spec.System().Labelled())
	if diff := cmp.Diff(distinct(facts), distinct(plain)); err != nil || diff != "" {
		return nil, fmt.Errorf("%v: -optimized +plain:\n%s", err, diff)
	}
	if _, err := compilertest.Audit(spec.System(), 100); err != nil {
		return nil, err
	}
	verdicts, err := verdictFacts(t, spec.System(), spec.Checks())
	if err != nil {
		return nil, err
	}
	faulty, err := verdictFacts(t, compilertest.WithFaults(spec.System(), uint64(seed), new(compilertest.Switches)), spec.Checks())
	if diff := cmp.Diff(verdicts, faulty); err != nil || diff != "" {
		return nil, fmt.Errorf("%v: -optimized +faults:\n%s", err, diff)
	}
	return distinct(append(facts, verdicts[:len(verdicts)-1]...)), nil
}

func TestRandomSpecifications(t *testing.T) {
	defer debug.SetGCPercent(debug.SetGCPercent(800)) // The reference evaluator makes much garbage.
	dir, checks := t.TempDir(), "INVARIANT Inv PROPERTIES "+strings.Join(properties, " ")
	first, end := seeds(50, 2000)
	counts := map[string]int{}
	for seed := first; seed < end && counts["disagreements"] < *maxDisagreements; seed++ {
		spec := generate(seed)
		got, err := observed(t, write(t, dir, spec, checks), seed)
		if e, ok := errors.AsType[*tla.Error](err); ok && (e.Kind == tla.LimitExceeded || strings.Contains(e.Message, "changes during a recursion")) {
			// docs/reference/tla.md and docs/reference/files.md state these limits.
			t.Logf("seed %d: %s", seed, e.Message)
			counts["over a limit"]++
		} else if err != nil {
			t.Errorf("seed %d: %v\n%s", seed, err, spec)
			counts["disagreements"]++
		} else if diff := cmp.Diff(expected(spec), got); diff != "" {
			t.Errorf("seed %d: -reference +mc\n%s\n%s", seed, diff, spec)
			counts["disagreements"]++
		} else {
			for _, fact := range got {
				if kind, _, _ := strings.Cut(fact, " "); kind != "verdict" {
					fact = kind + "s"
				}
				counts[fact]++
			}
			counts["agreements"]++
		}
	}
	t.Log(counts)
	if counts["over a limit"] > (end-first)/50 {
		t.Error("too many specifications exceed a limit")
	}
}
