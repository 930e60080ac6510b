package tla

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/explorer"
	"mc/explorer/simulate"
	"mc/internal/test/testtier"
	"mc/internal/tla/compiler"
	"mc/internal/tla/compilertest"
	"mc/model/transition"
)

// Most of these formulas print a register that each of their evaluations changes, so the output
// shows any that is skipped, repeated or out of order.
const effectfulFormulas = `
ASSUME TLCSet(1, 0)
Tick(what) == TLCSet(1, TLCGet(1) + 1) /\ PrintT(<<"tick", what, TLCGet(1), TLCGet("level")>>)
Shallow == TLCGet("level") < 4
Counted == Tick(count)
CountedStep == Tick(<<lead, node'[a]>>) /\ TLCGet(1) % 11 # 0
Traced == Tick(Trace[(Len(Trace) + 1) \div 2]) /\ Tick(Trace[Len(Trace)])
Drawn == Tick(RandomElement(1..100))
Watched == Tick(msgs) /\ TLCGet(1) # 60
Settles == <>[](Tick(seen) /\ lead = a)
CountedInit == Init /\ Tick("init")
CountedSpec == CountedInit /\ [][Next]_vars /\ WF_vars(A(a))
Starts == Tick(lead)
====
`

var effectfulConfigs = []string{"CONSTRAINT Shallow", "CONSTRAINT Bound Counted", "CONSTRAINT Counted Bound Shallow", "ACTION_CONSTRAINT CountedStep",
	"CONSTRAINT Traced", "CONSTRAINT Drawn", "INVARIANT Watched", "PROPERTY Settles", "CONSTRAINT Counted PROPERTY Live Starts"}

// eachEffectfulSpec is eachStructuredSpec for specifications with effects outside the next-state relation.
func eachEffectfulSpec(t *testing.T, quick, full int, test func(seed int, load func(Options) *Spec)) {
	eachGeneratedSpec(t, quick, full, func(seed int) (string, string) {
		module, config := structuredSpec(seed, seed%5 == 4)
		module = strings.Replace(strings.Replace(module, "====\n", effectfulFormulas, 1), "FiniteSets, TLC", "FiniteSets, TLC, TLCExt", 1)
		if config += " " + effectfulConfigs[seed%len(effectfulConfigs)]; seed%2 == 0 {
			config = strings.Replace(config, "SPECIFICATION Spec", "SPECIFICATION CountedSpec", 1)
		}
		return module, config
	}, test)
}

func TestAuditOfEffects(t *testing.T) {
	testtier.Long(t)
	eachEffectfulSpec(t, 5, 100, func(_ int, load func(Options) *Spec) {
		if _, err := compilertest.Audit(load(Options{}).System(), 6); err != nil {
			t.Error(err)
		}
	})
}

// resultWithEffects lists the output, counts, traces and errors of a search or a simulation.
func resultWithEffects(t *testing.T, load func(Options) *Spec, seed int, counts *compilertest.Switches, simulates bool) (lines []string) {
	spec := load(Options{NoCompile: counts == nil, Print: func(text string) { lines = append(lines, text) }})
	sys := compilertest.WithFaults(spec.System(), uint64(seed), counts)
	addPath := func(path *transition.Path) {
		for i := 0; path != nil && i < len(path.Steps); i++ {
			lines = append(lines, sys.Render(path.Steps[i].After.Ptr()))
		}
	}
	var err error
	if simulates {
		var r *simulate.Result[transition.State]
		o := simulate.Options{Walks: 2*simulate.Round + 8, Depth: 2, KeepGoing: true, Check: spec.Checks(), Actions: simulate.ActionChoice(seed % 3)}
		if r, err = simulate.WalkSystem(t.Context(), sys, o); err == nil {
			lines = append(lines, fmt.Sprint(r.Rules, r.Steps, r.Ended))
			for _, p := range r.Properties {
				lines = append(lines, fmt.Sprint(p.Name, p.Found, p.Walk, p.Step, p.Loop))
				addPath(p.Short)
			}
		}
	} else {
		var r *explorer.Result[transition.State]
		o := explorer.Options{Check: spec.Checks(), Symmetry: spec.Symmetry() != "", KeepGoing: seed%4 > 0, MaxDepth: 5, MaxStates: 150}
		if r, err = explorer.CheckSystem(t.Context(), sys, o); err == nil {
			lines = append(lines, fmt.Sprint(r.Verdict, r.States))
			for _, p := range r.Properties {
				lines = append(lines, fmt.Sprint(p.Name, p.Verdict))
				addPath(p.Path)
			}
			_, deepest := sys.Effects.Ended()
			addPath(deepest)
		}
	}
	if failure, ok := err.(*transition.Failure); ok {
		if addPath(failure.Path); !failure.Successor.IsZero() {
			lines = append(lines, sys.Render(failure.Successor.Ptr()))
		}
	}
	return append(lines, fmt.Sprint(err))
}

func TestFaultsChangeNoEffects(t *testing.T) {
	testtier.Long(t)
	for name, simulates := range map[string]bool{"search": false, "simulation": true} {
		t.Run(name, func(t *testing.T) {
			var counts compilertest.Switches
			eachEffectfulSpec(t, len(effectfulConfigs), 200, func(seed int, load func(Options) *Spec) {
				if diff := cmp.Diff(resultWithEffects(t, load, seed, nil, simulates), resultWithEffects(t, load, seed, &counts, simulates)); diff != "" {
					t.Errorf("-evaluator +faults\n%.3000s", diff)
				}
			})
			if t.Logf("%+v", counts); *structuredCount == 0 && min(counts.ToCompiled, counts.ToEvaluator) == 0 {
				t.Error("some kind of switch never occurred")
			}
		})
	}
}

func TestTrialHasNoEffects(t *testing.T) {
	eachEffectfulSpec(t, len(effectfulConfigs), 50, func(_ int, load func(Options) *Spec) {
		printed := 0
		sys := load(Options{Print: func(string) { printed++ }}).System()
		progress, r := oneInitialState(sys), sys.NewRecoder(sys, transition.Exact).(*recoder)
		before := printed
		if r.compile(progress, 1<<50, 1<<47); r.current == nil || printed > before {
			t.Errorf("the compilation printed %d lines: %s", printed-before, r.Notes())
		}
	})
}

// A search or simulation must be able to interrupt each System that it changes to.
func TestCompiledModelWithEffectsIsInterruptible(t *testing.T) {
	eachEffectfulSpec(t, 1, 1, func(_ int, load func(Options) *Spec) {
		for name, check := range map[string]func(context.Context, *transition.System) error{
			"search": func(ctx context.Context, sys *transition.System) error {
				_, err := explorer.CheckSystem(ctx, sys, explorer.Options{Check: []string{}, MaxDepth: 3})
				return err
			},
			"simulation": func(ctx context.Context, sys *transition.System) error {
				_, err := simulate.WalkSystem(ctx, sys, simulate.Options{Check: []string{}, Walks: simulate.Round + 1, Depth: 2, KeepGoing: true})
				return err
			},
		} {
			var counts interruptCounts
			sys := compilertest.Compiled(load(Options{Print: func(string) {}}).System(), 16).Edit(func(sys *transition.System) {
				newRecoder := sys.NewRecoder
				sys.NewRecoder = func(original *transition.System, r transition.Reduction) transition.Recoder {
					return interruptCounter{newRecoder(original, r), &counts}
				}
			})
			if err := check(t.Context(), sys); err != nil || counts.systems == 0 || counts.interruptible != counts.systems {
				t.Errorf("%s: %d of %d compiled systems can be interrupted; error: %v", name, counts.interruptible, counts.systems, err)
			}
		}
	})
}

type interruptCounts struct{ systems, interruptible int }

// interruptCounter counts the Systems of a Recoder, and those that receive an interrupt function.
type interruptCounter struct {
	transition.Recoder
	*interruptCounts
}

func (c interruptCounter) Recode(p transition.Progress) *transition.Recoding {
	next := c.Recoder.Recode(p)
	if next != nil {
		c.systems++
		setInterrupt := next.System.SetInterrupt
		next.System.SetInterrupt = func(stop func() bool) {
			c.interruptible++
			setInterrupt(stop)
		}
	}
	return next
}

func TestEffectsThatPreventCompilation(t *testing.T) {
	base := filepath.Join(t.TempDir(), "Test")
	for config, want := range map[string]string{
		"NEXT Next CONSTRAINT Shallow": "", "NEXT Limited": "TLCGet at", "NEXT Next VIEW Shallow": "TLCGet at", "NEXT Next _POSSIBLE Small": "_POSSIBLE",
	} {
		for extension, text := range map[string]string{".cfg": "INIT Init " + config, ".tla": `---- MODULE Test ----
			EXTENDS Integers, TLC
			VARIABLE x
			Init == x = 0
			Next == x' = x + 1
			Small == x < 2
			Shallow == TLCGet("level") < 4
			Limited == Shallow /\ Next
			====`} {
			if err := os.WriteFile(base+extension, []byte(text), 0o666); err != nil {
				t.Fatal(err)
			}
		}
		spec, err := Load(base+".tla", Options{})
		if err != nil {
			t.Fatal(err)
		}
		if got := spec.System().Uncompiled; !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("%s: got the reason %q, want %q", config, got, want)
		}
	}
}

// TestSampleLeavesMemoryForTheSearch uses a value that doubles in each step, and a bound that a walk cannot apply.
func TestSampleLeavesMemoryForTheSearch(t *testing.T) {
	base := filepath.Join(t.TempDir(), "Test")
	for extension, text := range map[string]string{".cfg": "CONSTANT P = {a, b, c, d} INIT Init NEXT Next CONSTRAINT Shallow SYMMETRY S", ".tla": `---- MODULE Test ----
		EXTENDS Integers, Sequences, TLC
		CONSTANT P
		S == Permutations(P)
		VARIABLE x
		Init == x = <<>>
		Next == \E p \in P : x' = x \o x \o <<p>>
		Shallow == TLCGet("level") < 4
		====`} {
		if err := os.WriteFile(base+extension, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	for limit, most := range map[int64]int64{0: 96 << 20, 16 << 20: 4 << 20} {
		spec, err := Load(base+".tla", Options{})
		if err != nil {
			t.Fatal(err)
		}
		sys, table := spec.System(), spec.program.Table()
		sys.LimitValues(limit)
		progress, r := oneInitialState(sys), sys.NewRecoder(sys, transition.Symmetry).(*recoder)
		before := table.Bytes()
		if r.sample(progress, effort{stored: 1, steps: 100}, compiler.Variation{}); table.Bytes()-before > most {
			t.Errorf("with the limit %d, the sample took %d bytes", limit, table.Bytes()-before)
		}
	}
}
