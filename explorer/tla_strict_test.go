package explorer_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/internal/tla"
	"mc/model"
	"mc/model/transition"
)

// loadModule loads a module with the given body and configuration.
func loadModule(t *testing.T, body, config string, predicates ...tla.Predicate) *tla.Spec {
	t.Helper()
	base := filepath.Join(t.TempDir(), "M")
	module := "---- MODULE M ----\nEXTENDS Naturals, Sequences, TLC, IOUtils, CSV\n" + body + "\n====\n"
	if err := errors.Join(os.WriteFile(base+".tla", []byte(module), 0o666), os.WriteFile(base+".cfg", []byte(config), 0o666)); err != nil {
		t.Fatal(err)
	}
	spec, err := tla.Load(base+".tla", tla.Options{Predicates: predicates, Runtime: tla.Runtime{AllowWrite: true}})
	if err != nil {
		t.Fatal(err)
	}
	return spec
}

func checkSpec(t *testing.T, spec *tla.Spec, search string) *explorer.Result[transition.State] {
	t.Helper()
	r, err := explorer.CheckSystem(t.Context(), spec.System(), explorer.Options{Check: spec.Checks(), Symmetry: spec.Symmetry() != "", Search: search, Workers: 1})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// In one of the two cases, the initial state is not the canonical state of its orbit.
func TestInitialPredicateUnderSymmetry(t *testing.T) {
	for _, order := range explorer.Searches() {
		for _, test := range []string{"=", "#"} {
			spec := loadModule(t, `CONSTANT P VARIABLE up
Next == \E p \in P : up' = [up EXCEPT ![p] = ~@]
Spec == up = [p \in P |-> p `+test+` CHOOSE q \in P : TRUE] /\ [][Next]_up
AllDown == \A p \in P : ~up[p]
Sym == Permutations(P)`, "SPECIFICATION Spec CONSTANT P = {a, b} SYMMETRY Sym PROPERTY AllDown")
			if p := checkSpec(t, spec, order.Name).Properties[0]; p.Verdict != model.Violated || len(p.Path.Steps) != 0 {
				t.Errorf("%s: %s is %s", order.Name, p.Name, p.Verdict)
			}
		}
	}
}

func TestLivenessUnderView(t *testing.T) {
	for name, next := range map[string]string{
		"the cycle keeps the view": `(~done /\ n' = 1 - n /\ UNCHANGED done) \/ (done' = TRUE /\ UNCHANGED n)`,
		// The search with the view never reaches n = 2, at which the behavior stops.
		"only the search without the view has the cycle": `(~done /\ n < 2 /\ n' = n + 1 /\ UNCHANGED done) \/ (n = 0 /\ done' = TRUE /\ UNCHANGED n)`,
	} {
		for _, c := range []struct{ search, constraint string }{
			{explorer.BreadthFirst, "TRUE"}, {explorer.DepthFirst, "TRUE"}, {explorer.Guided, "TRUE"},
			{explorer.BreadthFirst, `TLCGet("level") < 100`}, {explorer.DepthFirst, "TLCSet(1, n)"},
		} {
			spec := loadModule(t, `VARIABLES done, n
Next == `+next+`
Spec == done = FALSE /\ n = 0 /\ [][Next]_<<done, n>> /\ WF_<<done, n>>(Next)
Live == <>done View == done Con == `+c.constraint, "SPECIFICATION Spec VIEW View CONSTRAINT Con PROPERTY Live CHECK_DEADLOCK FALSE")
			if r := checkSpec(t, spec, c.search); r.Verdict != model.Violated || r.States.Distinct != 2 {
				t.Errorf("%s, %+v: %s in %d states: %s", name, c, r.Verdict, r.States.Distinct, r.Properties[0].Witness)
			}
		}
	}
}

func TestTheSearchWithoutTheViewRepeatsNoEffect(t *testing.T) {
	log := filepath.ToSlash(filepath.Join(t.TempDir(), "log.csv"))
	spec := loadModule(t, `VARIABLES x, n
Next == x < 2 /\ x' = x + 1 /\ n' = n /\ CSVWrite("%1$s", <<x>>, "`+log+`")
Spec == x = 0 /\ n = 0 /\ [][Next]_<<x, n>> /\ WF_<<x, n>>(x < 2 /\ x' = x + 1 /\ n' = n)
Live == <>(x = 2) View == x`, "SPECIFICATION Spec VIEW View PROPERTY Live CHECK_DEADLOCK FALSE")
	r := checkSpec(t, spec, explorer.BreadthFirst)
	text, err := os.ReadFile(log)
	if lines := strings.Fields(string(text)); err != nil || len(lines) != 2 || r.Verdict != model.Holds {
		t.Errorf("verdict %s, lines %q, error %v", r.Verdict, lines, err)
	}
}

// The counter n is outside the view, so only the view repeats in the counterexample.
func TestOnlyAnExhaustiveSearchRefutesACycle(t *testing.T) {
	for _, constraint := range []string{"n < 50", `TLCGet("level") < 50`, `TLCSet("exit", TLCGet("distinct") > 100)`} {
		spec := loadModule(t, `VARIABLES x, n Next == x' = 1 - x /\ n' = n + 1
Spec == x = 0 /\ n = 0 /\ [][Next]_<<x, n>> /\ WF_<<x, n>>(Next)
Live == <>(x = 2) View == x Con == `+constraint, "SPECIFICATION Spec VIEW View CONSTRAINT Con PROPERTY Live")
		if r := checkSpec(t, spec, ""); r.Verdict != model.Violated {
			t.Errorf("%s: %s", constraint, r.Verdict)
		}
	}
}

func TestRecordedAtomsApplyOnlyToStoredStates(t *testing.T) {
	spec := loadModule(t, `CONSTANT D VARIABLE p Next == p' \in D \ {p} Spec == p \in D /\ [][Next]_p /\ WF_p(Next)
Live == \A q \in D : []<>(TLCGet("level") > 0 /\ p = q) Sym == Permutations(D)`, "SPECIFICATION Spec CONSTANT D = {a, b} SYMMETRY Sym PROPERTY Live")
	if r := checkSpec(t, spec, ""); r.Verdict != model.Holds {
		t.Errorf("%s: %s", r.Verdict, r.Properties[0].Witness)
	}
}

func TestTimeoutInAnAtom(t *testing.T) {
	testtier.Long(t)
	spec := loadModule(t, `VARIABLE x Spec == x = 0 /\ [][x' = 1 - x]_x
Live == <>(\E a, b, c \in 1..100000 : a + b + c = x)`, "SPECIFICATION Spec PROPERTY Live")
	for _, order := range explorer.Searches() {
		r, err := explorer.CheckSystem(t.Context(), spec.System(), explorer.Options{Check: []string{"Live"}, Search: order.Name, Timeout: 100 * time.Millisecond})
		if err != nil || r.Verdict != model.Inconclusive {
			t.Errorf("%s: result %+v, error %v", order.Name, r, err)
		}
	}
}

// Depth-first search reaches 4 at level 4 first, from which the constraint excludes 5 and hides 6.
func TestDepthFirstSearchOfAModelThatReadsTheLevel(t *testing.T) {
	spec := loadModule(t, `VARIABLE x Init == x = 0 Con == TLCGet("level") <= 4 Inv == x # 6
Next == \E e \in {<<0, 1>>, <<0, 2>>, <<2, 3>>, <<3, 4>>, <<1, 4>>, <<4, 5>>, <<5, 6>>} : e[1] = x /\ x' = e[2]`,
		"INIT Init NEXT Next INVARIANT Inv CONSTRAINT Con CHECK_DEADLOCK FALSE")
	for search, want := range map[string]model.Verdict{explorer.BreadthFirst: model.Violated, explorer.DepthFirst: model.Inconclusive} {
		if r := checkSpec(t, spec, search); r.Verdict != want {
			t.Errorf("%s: got %s, want %s", search, r.Verdict, want)
		}
	}
}

func TestGoalWithEffects(t *testing.T) {
	for _, goal := range []string{"x = 2", `TLCGet("level") = 3`, "x' = 2"} {
		spec := loadModule(t, `VARIABLE x Init == x = 0 Next == x' = x + 1 Con == TLCGet("level") < 10`,
			"INIT Init NEXT Next CONSTRAINT Con CHECK_DEADLOCK FALSE", tla.Predicate{Name: "goal", Goal: true, Text: goal})
		if r := checkSpec(t, spec, ""); r.Verdict != model.Reached || len(r.Properties[0].Path.Steps) != 2 || r.Complete {
			t.Errorf("%s: %s, complete %t", goal, r.Verdict, r.Complete)
		}
	}
}

func TestInterruptDuringTheLivenessCheck(t *testing.T) {
	for _, search := range []string{explorer.BreadthFirst, explorer.DepthFirst} {
		spec := loadModule(t, `VARIABLE x Next == x < 5 /\ x' = x + 1 Spec == x = 0 /\ [][Next]_x /\ WF_x(Next) Live == <>(x = 5)`,
			"SPECIFICATION Spec PROPERTY Live CHECK_DEADLOCK FALSE")
		ctx, cancel := context.WithCancel(t.Context())
		m := spec.System().Edit(func(m *transition.System) {
			atoms := *m.Temporal
			state := atoms.State
			atoms.State = func(atom int, s transition.Ptr) bool { cancel(); return state(atom, s) }
			m.Temporal = &atoms
		})
		r, err := explorer.CheckSystem(ctx, m, explorer.Options{Check: spec.Checks(), Search: search, Workers: 1})
		if cancel(); err != nil || !r.Cut.By(explorer.Interrupted) || r.Verdict != model.Inconclusive {
			t.Errorf("%s: result %+v, error %v", search, r, err)
		}
	}
}
