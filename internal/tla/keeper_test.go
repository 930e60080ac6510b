package tla_test

import (
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"testing"
	"weak"

	"mc/explorer"
	"mc/internal/tla"
	"mc/model/transition"
)

func specOf(k transition.ModuleCache) *tla.Spec { return must(k.Get()).(*tla.Spec) }

func isInMemory(spec weak.Pointer[tla.Spec]) bool {
	runtime.GC()
	return spec.Value() != nil
}

func TestReleasedSpecificationLoadsAgain(t *testing.T) {
	path := writeEffects(t, `VARIABLE x; ASSUME PrintT("loading"); Init == x = 0; Next == x' = (x + 1) % 5 /\ (x = 2 => PrintT("searching"))`, "")
	var printed []string
	template := must(tla.Load(path, tla.Options{Print: func(text string) { printed = append(printed, text) }})).Template()
	first, digest := weak.Make(specOf(template.Keeper)), specOf(template.Keeper).Digest()
	if template.Keeper.Release(); isInMemory(first) {
		t.Error("the released specification is still in memory")
	}
	if err := os.WriteFile(path, []byte("not a module"), 0o666); err != nil {
		t.Fatal(err)
	}

	template.Keeper.Hold()
	second := weak.Make(specOf(template.Keeper))
	if !isInMemory(second) {
		t.Fatal("the held specification has left memory")
	}
	if spec := second.Value(); spec.Digest() != digest || spec.Assumptions() != 1 {
		t.Errorf("the second load has another digest, or %d assumptions", spec.Assumptions())
	}
	if r := must(explorer.CheckSystem(t.Context(), must(template.New(nil)), explorer.Options{Workers: 1})); r.States.Distinct != 5 {
		t.Errorf("got %d states, want 5", r.States.Distinct)
	}
	if len(printed) != 2 || printed[1] != `"searching"` {
		t.Errorf("got the output %q, want one line from loading and one from the search", printed)
	}
}

func TestSpecificationWithEffectsIsOnlyDiscarded(t *testing.T) {
	path := writeEffects(t, `VARIABLE x; ASSUME TLCSet(1, 3); Init == x = TLCGet(1); Next == UNCHANGED x`, "")
	keeper := must(tla.Load(path, tla.Options{})).Template().Keeper
	first := weak.Make(specOf(keeper))
	if keeper.Release(); !isInMemory(first) {
		t.Error("a search would lack the register that the assumption sets")
	}
	if keeper.Discard(); isInMemory(first) {
		t.Error("the discarded specification is still in memory")
	}
	if _, found := specOf(keeper).Position("Next"); !found {
		t.Error("the discarded specification cannot be described")
	}
}

func TestSpecificationIsKeptIfItsDataCannotBeReadAgain(t *testing.T) {
	data := filepath.Join(t.TempDir(), "data.json")
	if err := os.WriteFile(data, []byte("3"), 0o666); err != nil {
		t.Fatal(err)
	}
	path := writeEffects(t, `VARIABLE x; Data == JsonDeserialize(`+strconv.Quote(data)+`); Init == x = Data; Next == UNCHANGED x`, "")
	keeper := must(tla.Load(path, tla.Options{})).Template().Keeper
	first := weak.Make(specOf(keeper))
	if err := os.Remove(data); err != nil { // Like a pipe, the file has no text for a second read.
		t.Fatal(err)
	}
	if keeper.Discard(); !isInMemory(first) {
		t.Error("the specification was discarded")
	}
	runtime.KeepAlive(keeper)
}

func TestReloadedConstantPrintsOnce(t *testing.T) {
	path := writeEffects(t, `VARIABLE x; N == Print("size", 3); ASSUME N > 0; Init == x = 0; Next == x' = (x + 1) % N`, "")
	var printed []string
	template := must(tla.Load(path, tla.Options{Print: func(text string) { printed = append(printed, text) }})).Template()
	template.Keeper.Release()
	if r := must(explorer.CheckSystem(t.Context(), must(template.New(nil)), explorer.Options{Workers: 1})); r.States.Distinct != 3 || len(printed) != 1 {
		t.Errorf("got %d states and the output %q, want 3 states and one line", r.States.Distinct, printed)
	}
}

const fairProcesses = `VARIABLE x; Init == x = 0; Step(p) == x < p /\ x' = x + 1; Next == \E p \in Procs : Step(p); ` +
	`Spec == Init /\ [][Next]_x /\ \A p \in Procs : WF_x(Step(p)); Done == <>(x = 3)`

func TestDiscardedSpecificationKeepsItsDefinitions(t *testing.T) {
	for name, procs := range map[string]string{
		"register": `ASSUME TLCSet(1, 3); Procs == 1..TLCGet(1); `,
		"command":  `Procs == 1..(3 + IOExec(<<"go", "version">>).exitValue); `,
	} {
		path := writeEffects(t, procs+fairProcesses, "SPECIFICATION Spec PROPERTY Done")
		spec := must(tla.Load(path, tla.Options{Runtime: tla.Runtime{AllowExec: true}}))
		want, _ := spec.Position("Done")
		keeper := spec.Template().Keeper
		keeper.Discard()
		if file, line := keeper.Definition("Done"); file != path || line != want.Line {
			t.Errorf("%s: Done is at %s:%d, want %v", name, file, line, want)
		}
		if _, err := keeper.Get(); name == "register" && err != nil {
			t.Errorf("the second load lacks the register: %v", err)
		}
	}
}

func TestPredicateHasNoPosition(t *testing.T) {
	path := writeEffects(t, `Procs == 1..3; `+fairProcesses, "SPECIFICATION Spec PROPERTY Done")
	spec := must(tla.Load(path, tla.Options{Invariants: []string{"x < 9"},
		Predicates: []tla.Predicate{{Name: "never", Text: "x = 9"}, {Name: "settles", Text: "x = 3", EventuallyAlways: true}}}))
	for name, want := range map[string]bool{"never": false, "settles": false, "x < 9": false, "Done": true, "Step": true, "deadlock": true} {
		if at, found := spec.Position(name); found != want || found && at.File != path {
			t.Errorf("%s: got %v, %t", name, at, found)
		}
	}
}
