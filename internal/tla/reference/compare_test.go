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
	"mc/internal/tla/compiler"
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
	files := map[string]string{rootModule + ".cfg": "SPECIFICATION Spec CHECK_DEADLOCK FALSE " + checks + "\n" + spec.settings()}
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
	stepper, invariant, allowed := sys.NewStepper(transition.Exact), sys.Parts("Inv")[0], sys.Parts("Step")[0]
	var states []transition.State
	add := func(from string, next transition.Ptr, isAllowed bool) {
		if !isAllowed || sys.Within != nil && !sys.Within(next) {
			facts = append(facts, exclusionFact(from, text(next), invariant.State(next) == nil))
		} else if s := sys.State(next); !slices.Contains(states, s) {
			states = append(states, s)
		}
	}
	err = stepper.Initial(func(st *transition.Step) { add("", st.State, true) })
	for i, initial := 0, len(states); i < len(states) && err == nil; i++ {
		s := states[i].Ptr()
		from := text(s)
		err = errors.Join(stepper.Guard(func() {
			facts = append(facts, stateFact(from, i < initial, invariant.State(s) == nil))
		}), stepper.Successors(s, func(st *transition.Step) {
			add(from, st.State, sys.ActionConstraint == nil || sys.ActionConstraint(s, st.State))
			facts = append(facts, stepFact(from, text(st.State), allowed.Step(s, st.Action, st.State) == nil))
		}))
	}
	return facts, err
}

// verdictFacts returns the verdict of a search for each check, and its number of states.
// The last fact has all counts, which only another search can confirm.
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
	return append(facts, countFact(int(r.States.Distinct)), fmt.Sprint(r.States)), nil
}

func distinct(facts []string) []string { return slices.Compact(slices.Sorted(slices.Values(facts))) }

// forms has the forms of the variables in compiled searches. The compiler tabulates a formula that reads
// few values. With handles, a formula that reads two variables gets the code of a large model instead.
var forms = []compiler.Form{compiler.Inferred, compiler.Handle, compiler.SplitHandles}

// observed returns the facts on which the evaluator and the compiled code of mc agree.
// If thorough is set, the plain code, every layout and a search with faults must also agree.
func observed(t *testing.T, path string, seed int, thorough bool) ([]string, error) {
	spec, err := tla.Load(path, tla.Options{})
	if err != nil {
		return nil, err
	}
	sys := spec.System()
	facts, err := graphFacts(sys)
	if err != nil {
		return nil, err
	}
	verdicts, err := verdictFacts(t, sys.Edit(func(sys *transition.System) { sys.NewRecoder = nil }), spec.Checks())
	if err != nil {
		return nil, err
	}
	confirm := func(name string, sys *transition.System) error {
		other, err := verdictFacts(t, sys, spec.Checks())
		if err != nil || !slices.Equal(verdicts, other) {
			return fmt.Errorf("%v: -evaluator +%s:\n%s", err, name, cmp.Diff(verdicts, other))
		}
		return nil
	}
	form := forms[seed%len(forms)]
	if err := confirm(fmt.Sprintf("compiled (%v)", form), compilertest.CompiledAs(sys, 20, form)); err != nil {
		return nil, err
	}
	if thorough {
		plain, err := graphFacts(spec.System().Labelled())
		if diff := cmp.Diff(distinct(facts), distinct(plain)); err != nil || diff != "" {
			return nil, fmt.Errorf("%v: -optimized +plain:\n%s", err, diff)
		}
		if _, err := compilertest.Audit(spec.System(), 100); err != nil {
			return nil, err
		}
		if err := confirm("faults", compilertest.WithFaults(spec.System(), uint64(seed), new(compilertest.Switches))); err != nil {
			return nil, err
		}
	}
	return distinct(append(facts, verdicts[:len(verdicts)-1]...)), nil
}

// catchesEnabledByEdges reports whether the facts of mc differ from those of a broken reference evaluator.
// If they do, the comparison would also fail for an mc whose ENABLED had the same error.
func catchesEnabledByEdges(g graph, got []string) bool {
	g.enabledByEdges = true
	return len(g.excluded) > 0 && !slices.Equal(g.facts(), got)
}

func TestRandomSpecifications(t *testing.T) {
	// Instances and the thorough comparison cost most, so the ci tier has them for few seeds.
	// The intervals are prime to 2 and 3, which select the dialect and the form.
	nestedEvery, thoroughEvery := testtier.Pick(11, 1), testtier.Pick(55, 1)
	defer debug.SetGCPercent(debug.SetGCPercent(800)) // The reference evaluator makes much garbage.
	dir, checks := t.TempDir(), "INVARIANT Inv PROPERTIES Step "+strings.Join(liveness, " ")
	first, end := seeds(510, 2000)
	counts := map[string]int{}
	for seed := first; seed < end && counts["disagreements"] < *maxDisagreements; seed++ {
		spec := generateConfigured(seed, seed%nestedEvery == 0)
		got, err := observed(t, write(t, dir, spec, checks), seed, seed%thoroughEvery == 0)
		if e, ok := errors.AsType[*tla.Error](err); ok && (e.Kind == tla.LimitExceeded || strings.Contains(e.Message, "changes during a recursion")) {
			// docs/reference/tla.md and docs/reference/files.md state these limits.
			t.Logf("seed %d: %s", seed, e.Message)
			counts["over a limit"]++
		} else if err != nil {
			t.Errorf("seed %d: %v\n%s", seed, err, spec)
			counts["disagreements"]++
		} else if g := explore(spec); !slices.Equal(g.facts(), got) {
			t.Errorf("seed %d: -reference +mc\n%s\n%s", seed, cmp.Diff(g.facts(), got), spec)
			counts["disagreements"]++
		} else {
			for _, fact := range got {
				if kind, _, _ := strings.Cut(fact, " "); kind == "verdict" {
					counts[fact]++
				} else if kind != "count" {
					counts[kind+"s"]++
				}
			}
			counts["agreements"]++
			if counts["catches"] == 0 && catchesEnabledByEdges(*g, got) {
				counts["catches"]++
			}
		}
	}
	t.Log(counts)
	if counts["over a limit"] > (end-first)/51 { // At least 500 specifications must agree in the ci tier.
		t.Error("too many specifications exceed a limit")
	}
	const enoughToCatch = 500 // Only a few specifications in a hundred show the error.
	if counts["agreements"] >= enoughToCatch && counts["catches"] == 0 {
		t.Error("no specification catches an ENABLED that reads only the successors that the constraints have left")
	}
}
