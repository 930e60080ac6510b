package tla

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/explorer/simulate"
	"mc/internal/test/testtier"
	"mc/internal/tla/compilertest"
	"mc/model/transition"
)

// About one walk in 250 reaches Rare. The variable wide has 2N bits.
const rareViolations = `---- MODULE M ----
EXTENDS Integers, TLC
CONSTANT N
VARIABLES wide, n, sum
vars == <<wide, n, sum>>
Init == wide = [i \in 1..N |-> i % 4] /\ n = 0 /\ sum = 0
Step == n < 4 /\ n' = n + 1 /\ \E v \in 0..3 : sum' = sum + v /\ wide' = [i \in 1..N |-> (wide[i] + v) % 4]
Rare == sum = 12
Rest == n = 4 /\ UNCHANGED vars
Turn == n = 4 /\ wide' = [i \in 1..N |-> 3 - wide[i]] /\ UNCHANGED <<n, sum>>
Next == Step \/ Rest
Spec == Init /\ [][Next]_vars /\ WF_vars(Next)
Cycling == Init /\ [][Step \/ Turn]_vars /\ WF_vars(Step) /\ SF_vars(Turn)
Blocking == Step \/ (~Rare /\ Rest)
Asserting == Assert(~Rare, "rare") /\ Next
Defined == Rare => wide[N + 1] = 0
Failing == Defined /\ Next

Safe == /\ \A i \in 1..N : wide[i] < 4
        /\ \E i \in 1..N : wide[i] > 3 \/ ~Rare
Always == []Safe
Steps == [][Safe']_vars
Recurs == []<>Safe
Settles == <>[]Safe
Ends == <>(n = 4 /\ Safe)
Leads == (n = 4) ~> Safe
Moves == []<><<Turn /\ Safe>>_vars
DefinedLater == []<>Defined
====`

func TestCompiledSimulationReportsEveryKindOfViolation(t *testing.T) {
	testtier.Long(t)
	seed := seedOfLateViolation(t)
	for config, kind := range map[string]string{
		"SPECIFICATION Spec INVARIANT Safe":        "violates Safe",
		"SPECIFICATION Spec PROPERTY Always":       "violates Always",
		"SPECIFICATION Spec PROPERTY Steps":        "violates Steps",
		"SPECIFICATION Spec PROPERTY Recurs":       "violates Recurs",
		"SPECIFICATION Spec PROPERTY Ends":         "violates Ends",
		"SPECIFICATION Spec PROPERTY Leads":        "violates Leads",
		"SPECIFICATION Cycling PROPERTY Settles":   "violates Settles",
		"SPECIFICATION Cycling PROPERTY Moves":     "violates Moves",
		"INIT Init NEXT Blocking":                  "violates deadlock",
		"INIT Init NEXT Asserting":                 "assertion error",
		"INIT Init NEXT Failing":                   "evaluation error",
		"SPECIFICATION Spec INVARIANT Defined":     "evaluation error",
		"SPECIFICATION Spec CONSTRAINT Defined":    "evaluation error",
		"SPECIFICATION Spec PROPERTY DefinedLater": "evaluation error",
	} {
		for _, bits := range testtier.Pick([]int{4, 72}, []int{4, 40, 72, 140}) {
			t.Run(fmt.Sprintf("%s/%d bits", config, bits), func(t *testing.T) {
				interpreted := loadRareViolations(t, config, bits, Options{NoCompile: true})
				want := firstViolation(t, interpreted.System(), interpreted.Checks(), seed)
				if !strings.HasPrefix(want, kind) {
					t.Errorf("got %q, want %q", want, kind)
				}
				spec, recoder := loadRareViolations(t, config, bits, Options{}), new(countingRecoder)
				compiled := compilertest.Compiled(spec.System(), 64).Edit(recoder.install)
				if diff := cmp.Diff(want, firstViolation(t, compiled, spec.Checks(), seed)); diff != "" {
					t.Errorf("-interpreted +compiled\n%s", diff)
				}
				if recoder.recodings == 0 {
					t.Error("the simulation ended before it was compiled")
				}
			})
		}
	}
}

func loadRareViolations(t *testing.T, config string, bits int, o Options) *Spec {
	base := filepath.Join(t.TempDir(), "M")
	unwritten := errors.Join(os.WriteFile(base+".tla", []byte(rareViolations), 0o666),
		os.WriteFile(base+".cfg", fmt.Appendf(nil, "%s CONSTANT N = %d", config, bits/2), 0o666))
	spec, err := Load(base+".tla", o)
	if err = errors.Join(unwritten, err); err != nil {
		t.Fatal(err)
	}
	return spec
}

// rareWalks returns options for a round of walks before the compilation, and a few after it.
func rareWalks(checks []string, seed uint64) simulate.Options {
	return simulate.Options{Seed: seed, Walks: simulate.Round + 12, Depth: 7, Workers: 1, StopAtFirst: true, Check: checks}
}

// seedOfLateViolation returns a seed whose walks first reach Rare after the compilation.
func seedOfLateViolation(t *testing.T) uint64 {
	spec := loadRareViolations(t, "SPECIFICATION Spec INVARIANT Safe", 4, Options{NoCompile: true})
	for seed := range uint64(1000) {
		r, err := simulate.WalkSystem(t.Context(), spec.System(), rareWalks([]string{"Safe"}, seed))
		if err != nil {
			t.Fatal(err)
		}
		if p := r.Properties[0]; p.Found && p.Walk > simulate.Round {
			return seed
		}
	}
	t.Fatal("no seed has its first violation after a round of walks")
	return 0
}

// countingRecoder counts the changes of encoding in one simulation.
type countingRecoder struct {
	transition.Recoder
	recodings int
}

func (c *countingRecoder) install(sys *transition.System) {
	newRecoder := sys.NewRecoder
	sys.NewRecoder = func(original *transition.System, r transition.Reduction) transition.Recoder {
		c.Recoder = newRecoder(original, r)
		return c
	}
}

func (c *countingRecoder) Recode(p transition.Progress) *transition.Recoding {
	next := c.Recoder.Recode(p)
	if next != nil {
		c.recodings++
	}
	return next
}

// firstViolation describes the end of a simulation.
func firstViolation(t *testing.T, sys *transition.System, checks []string, seed uint64) string {
	r, err := simulate.WalkSystem(t.Context(), sys, rareWalks(checks, seed))
	if e, ok := errors.AsType[*Error](err); ok {
		text := fmt.Sprintf("%s error with exit code %d at %d:%d: %s\n", e.Kind, e.ExitCode(), e.Line, e.Column, e.Message)
		if failure, ok := errors.AsType[*transition.Failure](err); ok && failure.Path != nil {
			text += sys.Render(failure.Path.Last().Ptr())
		}
		return text
	} else if err != nil {
		t.Fatal(err)
	}
	for _, p := range r.Properties {
		if p.Found {
			return fmt.Sprintln("violates", p.Name, p.Walk, p.Step, p.Loop, p.Witness, sys.Render(p.Short.Last().Ptr()))
		}
	}
	return "passes"
}
