package tla

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/explorer"
	"mc/explorer/simulate"
	"mc/internal/test/testtier"
	"mc/internal/tla/compiler"
	"mc/internal/tla/compilertest"
	"mc/model/transition"
)

var (
	firstStructured = flag.Int("first", 0, "the seed of the first random specification")
	structuredCount = flag.Int("specs", 0, "the number of random specifications, if not the default")
)

// eachStructuredSpec calls test with a function that loads a random specification. One in riskPeriod is risky.
func eachStructuredSpec(t *testing.T, quick, full, riskPeriod int, test func(seed int, load func(Options) *Spec)) {
	eachGeneratedSpec(t, quick, full, func(seed int) (string, string) { return structuredSpec(seed, seed%riskPeriod == 0) }, test)
}

// eachGeneratedSpec calls test with a function that loads the module and configuration for a seed.
func eachGeneratedSpec(t *testing.T, quick, full int, generate func(seed int) (module, config string), test func(seed int, load func(Options) *Spec)) {
	base, count := filepath.Join(t.TempDir(), "Test"), testtier.Few(testtier.Pick(quick, full))
	if *structuredCount > 0 {
		count = *structuredCount
	}
	for seed := *firstStructured; seed < *firstStructured+count; seed++ {
		module, config := generate(seed)
		for extension, text := range map[string]string{".tla": module, ".cfg": config} {
			if err := os.WriteFile(base+extension, []byte(text), 0o666); err != nil {
				t.Fatal(err)
			}
		}
		test(seed, func(o Options) *Spec {
			o.LikeTLC = true // This keeps the whole SYMMETRY.
			spec, err := Load(base+".tla", o)
			if err != nil {
				t.Fatalf("seed %d: %v\n%s", seed, err, module)
			}
			return spec
		})
		if t.Failed() {
			t.Fatalf("seed %d:\n%s\n%s", seed, module, config)
		}
	}
}

// TestAuditOfRandomSpecifications compares single states, so it continues after errors and violations.
func TestAuditOfRandomSpecifications(t *testing.T) {
	var total compilertest.Counts
	eachStructuredSpec(t, 30, 500, 1, func(_ int, load func(Options) *Spec) {
		counts, err := compilertest.Audit(load(Options{}).System(), 40)
		if total.Add(counts); err != nil {
			t.Error(err)
		}
	})
	if t.Logf("%+v", total); 3*total.GivenUp > 2*total.Compared || total.TooLarge > total.Layouts/10 {
		t.Error("the compiled models gave up too often for a useful comparison")
	}
}

// depthOf returns a depth that limits a search to about the given number of states.
func depthOf(sys *transition.System, states int) (depth int) {
	known, stepper := map[transition.State]bool{}, sys.NewStepper(transition.Exact)
	var level []transition.State
	add := func(st *transition.Step) {
		if s := sys.State(st.State); !known[s] {
			known[s], level = true, append(level, s)
		}
	}
	for _ = stepper.Initial(add); len(level) > 0 && len(known) <= states; depth++ {
		previous := level
		level = nil
		for _, s := range previous {
			_ = stepper.Successors(s.Ptr(), add) // The search reports an error.
		}
	}
	return depth + 1
}

// searchResult lists the counts, traces, warnings and errors of a search, with the faults of a seed unless counts is nil.
// The search runs once under a depth limit, and once under a state limit.
func searchResult(t *testing.T, load func(Options) *Spec, seed int, counts *compilertest.Switches) []string {
	return append(limitedResult(t, load, seed, counts, explorer.Options{MaxDepth: depthOf(load(Options{}).System(), 100)}),
		limitedResult(t, load, seed, counts, explorer.Options{MaxStates: uint64(5 + seed*37%150)})...)
}

func limitedResult(t *testing.T, load func(Options) *Spec, seed int, counts *compilertest.Switches, o explorer.Options) (lines []string) {
	var warnings []string
	spec := load(Options{NoCompile: counts == nil, Warn: func(text string) { warnings = append(warnings, text) }})
	o.Workers, o.Check, o.Symmetry, o.KeepGoing = 1, spec.Checks(), spec.Symmetry() != "", true
	if counts != nil {
		o.Workers += seed / 2 % 2
	}
	if seed%2 == 0 {
		o.Check = []string{}
	}
	sys := compilertest.WithFaults(spec.System(), uint64(seed), counts)
	r, err := explorer.CheckSystem(t.Context(), sys, o)
	if err != nil {
		return []string{err.Error()}
	}
	lines = []string{fmt.Sprint(r.Verdict, r.States, r.Cut)}
	for _, p := range r.Properties {
		lines = append(lines, fmt.Sprint(p.Name, p.Verdict))
		for i := 0; p.Path != nil && i < len(p.Path.Steps); i++ {
			lines = append(lines, sys.Render(p.Path.Steps[i].After.Ptr()))
		}
	}
	if len(r.Cut.Reasons) == 0 {
		lines = append(lines, slices.Sorted(slices.Values(warnings))...)
	}
	return lines
}

// simulationResult is searchResult for a simulation.
func simulationResult(t *testing.T, load func(Options) *Spec, seed int, counts *compilertest.Switches) (lines []string) {
	spec := load(Options{NoCompile: counts == nil})
	o := simulate.Options{Walks: 6 * simulate.Round, Depth: 6, Workers: 1, KeepGoing: true, Check: spec.Checks(), Actions: simulate.ActionChoice(seed % 3)}
	if counts != nil {
		o.Workers += seed % 2
	}
	sys := compilertest.WithFaults(spec.System(), uint64(seed), counts)
	r, err := simulate.WalkSystem(t.Context(), sys, o)
	if err != nil {
		return []string{err.Error()}
	}
	lines = []string{fmt.Sprint(r.Rules, r.Steps, r.Ended)}
	for _, p := range r.Properties {
		if lines = append(lines, fmt.Sprint(p.Name, p.Found, p.Walk, p.Step, p.Loop, p.Witness)); p.Found {
			lines = append(lines, sys.Render(p.Short.Last().Ptr()))
		}
	}
	return lines
}

func TestFaultsChangeNoSearch(t *testing.T) {
	testtier.Long(t)
	checkFaults(t, 30, 500, searchResult)
}

func TestFaultsChangeNoSimulation(t *testing.T) {
	testtier.Long(t)
	checkFaults(t, 12, 200, simulationResult)
}

func checkFaults(t *testing.T, quick, full int, result func(*testing.T, func(Options) *Spec, int, *compilertest.Switches) []string) {
	var counts compilertest.Switches
	const riskPeriod = 5 // An error ends a search.
	eachStructuredSpec(t, quick, full, riskPeriod, func(seed int, load func(Options) *Spec) {
		if diff := cmp.Diff(result(t, load, seed, nil), result(t, load, seed, &counts)); diff != "" {
			t.Errorf("-evaluator +faults\n%s", diff)
		}
	})
	if t.Logf("%+v", counts); *structuredCount == 0 && min(counts.ToCompiled, counts.ToOtherLayout, counts.ToEvaluator) == 0 {
		t.Error("some kind of switch never occurred")
	}
}

func oneInitialState(sys *transition.System) transition.Progress {
	initial := sys.New()
	sys.Init(func(s transition.Ptr) { sys.Copy(initial, s) })
	return transition.Progress{States: 1, Frontier: 1, State: func(_ uint64, to transition.Ptr) { sys.Copy(to, initial) }}
}

func TestFaultsMakeAProgramGiveUp(t *testing.T) {
	spec, err := Load("testdata/Lock.tla", Options{})
	if err != nil {
		t.Fatal(err)
	}
	for faults, want := range map[compiler.Faults]int{{}: 0, {Lookups: 1}: 1, {Values: 1}: 1} {
		sys := spec.System()
		r := sys.NewRecoder(sys, transition.Exact).(*recoder)
		recoding, err := r.CompileNow(oneInitialState(sys), 1, 100, compiler.Variation{Faults: faults})
		if err != nil {
			t.Fatal(err)
		}
		state := recoding.System.New()
		oneInitialState(recoding.System).State(0, state)
		if err := recoding.System.NewStepper(transition.Exact).Successors(state, func(*transition.Step) {}); err != nil || r.GivenUp() != want {
			t.Errorf("%+v: gave up on %d states, want %d; error: %v", faults, r.GivenUp(), want, err)
		}
	}
}

// TestTrial checks that a correct Program passes the comparison that a search makes before it uses one.
func TestTrial(t *testing.T) {
	eachStructuredSpec(t, 3, 50, 1, func(_ int, load func(Options) *Spec) {
		spec := load(Options{})
		sys := spec.System()
		r := sys.NewRecoder(sys, transition.Exact).(*recoder)
		if r.compile(oneInitialState(sys), 1<<50, 1<<47); r.current == nil {
			t.Errorf("the model was not compiled: %s", r.Notes())
		}
	})
}

func TestLargeValuesAreChunked(t *testing.T) {
	base := filepath.Join(t.TempDir(), "Test")
	for extension, text := range map[string]string{".cfg": "INIT Init NEXT Next INVARIANT Inv PROPERTY Grows CHECK_DEADLOCK FALSE", ".tla": `---- MODULE Test ----
		EXTENDS Integers, FiniteSets
		VARIABLES f, r, n
		Init == f = [k \in 0..599 |-> 0] /\ r = [s |-> 1..600, b |-> TRUE] /\ n = 0
		Next == /\ n < 150 /\ n' = n + 1
		        /\ \/ f' = [f EXCEPT ![n] = n] /\ r' = [r EXCEPT !.s = @ \cup {1000 + n}]
		           \/ n % 50 = 49 /\ UNCHANGED f /\ \E x \in r.s : x = n /\ r' = [s |-> r.s \ {x}, b |-> f'[n] = 1]
		Inv == \A x \in r.s : x <= 600 \/ f[x - 1000] = x - 1000
		Grows == [][f'[n] >= f[n] /\ (n = 149 => Cardinality(r'.s) > 745)]_f
		====`} {
		if err := os.WriteFile(base+extension, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	var results [2]string
	var bytes [2]int64
	for i := range results {
		spec, err := Load(base+".tla", Options{NoCompile: i == 0})
		if err != nil {
			t.Fatal(err)
		}
		sys := compilertest.Compiled(spec.System(), 100)
		r, err := explorer.CheckSystem(t.Context(), sys, explorer.Options{Workers: 1 + i, Check: spec.Checks(), KeepGoing: true})
		if err != nil {
			t.Fatal(err)
		}
		results[i], bytes[i] = fmt.Sprint(r.States), sys.SideData.Bytes()
		for _, p := range r.Properties {
			if results[i] += fmt.Sprint(p.Name, p.Verdict); p.Path != nil {
				results[i] += sys.Render(p.Path.Last().Ptr())
			}
		}
	}
	if results[0] != results[1] {
		t.Errorf("evaluator: %.500s\ncompiled: %.500s", results[0], results[1])
	}
	if bytes[1] > bytes[0]/2 {
		t.Errorf("the values take %d bytes with chunks, and %d bytes without", bytes[1], bytes[0])
	}
}
