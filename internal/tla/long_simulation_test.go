package tla_test

import (
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"
	"weak"

	"github.com/google/go-cmp/cmp"

	"mc/explorer/simulate"
	"mc/internal/test/testtier"
	"mc/internal/tla"
	"mc/internal/tla/value"
	"mc/model"
	"mc/model/transition"
	"mc/traces"
)

// Nearly every walk of growingModule has new values, and about one in 250 reaches Rare.
const growingModule = `---- MODULE M ----
EXTENDS Integers, Sequences, TLC
VARIABLES log, seen, last
vars == <<log, seen, last>>
Init == log \in {<<0>>, <<1>>} /\ seen = {} /\ last = [a |-> <<>>, b |-> FALSE]
Add == /\ Len(log) < 12
       /\ \E v \in 1..4 : log' = Append(log, v) /\ seen' = seen \cup {<<v>>} /\ last' = [last EXCEPT !.a = <<v>>]
Flip == last' = [last EXCEPT !.b = ~@] /\ UNCHANGED <<log, seen>>
Next == Add \/ Flip
Spec == Init /\ [][Next]_vars /\ WF_vars(Next)
Rare == Len(log) >= 6 /\ SubSeq(log, 2, 5) = <<4, 1, 3, 2>>
Wide(n) == [i \in 1..n |-> log] # <<log>>

Short == Len(log) < 6
Safe == ~Rare
Untaken == Rare => Len(log) > 6 \/ log[6] # 2
Steps == [][~Rare']_vars
Settles == []<>(~Rare)
Defined == Rare => log[99] = 0
DefinedLater == []<>Defined
Fits == Rare => Wide(400000)
FitsLater == []<>Fits
Level == TLCGet("level") < 99
Warns == [log EXCEPT ![99 + Len(log)] = 0] = log
====`

// observeCopies returns a System that passes each of its copies to a function.
func observeCopies(sys *transition.System, receive func(*transition.System)) *transition.System {
	return sys.Edit(func(sys *transition.System) {
		if newCopy := sys.NewCopy; newCopy != nil {
			sys.NewCopy = func() (*transition.System, error) {
				m := must(newCopy())
				receive(m)
				return m, nil
			}
		}
	})
}

// walkAndReplay describes the result of a simulation, after it has replayed each trace on a newly loaded model.
func walkAndReplay(t *testing.T, path string, o simulate.Options) (lines []string, copies int) {
	t.Helper()
	spec := must(tla.Load(path, tla.Options{}))
	sys := observeCopies(spec.System(), func(*transition.System) { copies++ })
	addTrace := func(f *traces.File, walk *transition.Path) {
		if _, err := replay(path, f); err != nil {
			t.Errorf("replay: %v", err)
		}
		for _, step := range walk.Steps {
			lines = append(lines, sys.Render(step.After.Ptr()))
		}
	}
	o.Check = spec.Checks()
	r, err := simulate.WalkSystem(t.Context(), sys, o)
	if failure, ok := errors.AsType[*transition.Failure](err); ok && failure.Path != nil {
		addTrace(must(traces.RecordSystem(sys, failure.Path, traces.Meta{MC: "test", Verdict: model.Inconclusive})), failure.Path)
		return append(lines, err.Error(), fmt.Sprint(failure.Violated)), copies
	} else if err != nil {
		t.Fatal(err)
	}
	for _, p := range r.Properties {
		meta := traces.Meta{MC: "test", Property: p.Name, Verdict: model.Violated}
		switch {
		case !p.Found:
			continue
		case p.Kind == model.TemporalFormula:
			addTrace(must(traces.RecordLassoSystem(sys, &transition.Lasso{Path: *p.Short, Loop: p.Loop}, meta)), p.Path)
		default:
			addTrace(must(traces.RecordSystem(sys, p.Short, meta)), p.Path)
		}
		lines = append(lines, fmt.Sprint(p.Name, p.Walk, p.Step, len(p.Short.Steps)))
	}
	return append(lines, fmt.Sprint(r.Walks, r.Steps, r.Checked, r.Ended, r.Rules)), copies
}

func TestMemoryLimitChangesNoSimulation(t *testing.T) {
	testtier.Long(t)
	for _, config := range []string{
		"INVARIANTS Short Safe", "INVARIANT Untaken", "PROPERTY Steps", "PROPERTY Settles",
		"INVARIANTS Short Defined", "PROPERTY DefinedLater", "CONSTRAINT Defined", "CONSTRAINT Safe INVARIANT Safe",
	} {
		path := writeSpec(t, "M", growingModule, "CHECK_DEADLOCK FALSE SPECIFICATION Spec "+config)
		for seed := range uint64(2) {
			o := simulate.Options{Seed: seed, Walks: 2000, Depth: 20, Workers: 1}
			if seed == 0 {
				o.Actions = simulate.ActionFirst
			}
			o.StopAtFirst = seed == 0 && !strings.Contains(config, "Short")
			want, copies := walkAndReplay(t, path, o)
			if copies > 0 || len(want) < 5 {
				t.Fatalf("%s: the reference needs a trace and one table, but has %d copies: %q", config, copies, want)
			}
			o.Memory, o.Workers = 256<<10, 1+2*int(seed)
			got, copies := walkAndReplay(t, path, o)
			if diff := cmp.Diff(want, got); diff != "" || copies == 0 {
				t.Errorf("%s, seed %d, after %d copies:\n%s", config, seed, copies, diff)
			}
		}
	}
}

func TestWalksThatOverflowATableAreRetaken(t *testing.T) {
	testtier.Long(t)
	const module = `---- MODULE M ----
EXTENDS Integers
CONSTANT Shared
VARIABLES id, n, load
Init == id = 0 /\ n = 0 /\ load = <<>>
Choose == n = 0 /\ id' \in 1..500 /\ n' = 1 /\ UNCHANGED load
Size == IF ~Shared THEN 1000 ELSE IF id % 8 = 0 /\ n > 6 THEN 4000 ELSE 1000
Grow == n > 0 /\ n' = n + 1 /\ load' = [i \in 1..Size |-> IF Shared THEN n ELSE 100 * id + n] /\ UNCHANGED id
Next == Choose \/ Grow
Inv == id % 5 # 0 \/ n < 3
====`
	for name, c := range map[string]struct {
		shared  string
		options simulate.Options
	}{
		"a copy holds one walk":            {"FALSE", simulate.Options{Workers: 1, Depth: 26, Memory: 290 << 10}},
		"several workers overflow":         {"FALSE", simulate.Options{Workers: 3, Depth: 26, Memory: 760 << 10}},
		"only the original table has room": {"TRUE", simulate.Options{Workers: 1, Depth: 11, Memory: 170 << 10}},
	} {
		path, o := writeSpec(t, "M", module, "INIT Init NEXT Next INVARIANT Inv CONSTANT Shared = "+c.shared), c.options
		o.Walks, o.Seed = 16, 1
		got, copies := walkAndReplay(t, path, o)
		o.Memory = 0
		want, _ := walkAndReplay(t, path, o)
		if !slices.Equal(want, got) || copies < 2 {
			t.Errorf("%s: got %s after %d copies, want %s", name, got[len(got)-1], copies, want[len(want)-1])
		}
	}
}

func TestSimulationReportsItsWalksAtTheMemoryLimit(t *testing.T) {
	testtier.Long(t)
	for _, config := range []string{"INVARIANT Fits", "PROPERTY FitsLater", "INVARIANT Level"} {
		spec := must(tla.Load(writeSpec(t, "M", growingModule, "SPECIFICATION Spec INVARIANT Short "+config), tla.Options{}))
		o := simulate.Options{Walks: 2000, Depth: 20, Workers: 1, Memory: 256 << 10, Check: spec.Checks()}
		got, err := simulate.WalkSystem(t.Context(), spec.System(), o)
		if !errors.Is(err, transition.ErrMemory) || got == nil {
			t.Fatalf("%s: got %v, %v", config, got, err)
		}
		wantText(t, got.Inconclusive, fmt.Sprintf("after %d complete walks", got.Walks))
		o.Walks, o.Memory = got.Walks, 0
		want := must(simulate.WalkSystem(t.Context(), spec.System(), o))
		if got.Steps != want.Steps || !slices.Equal(got.Rules, want.Rules) || got.Properties[0].Short == nil {
			t.Errorf("%s: got %+v, want %+v", config, got, want)
		}
	}
}

func TestSimulationContinuesWithoutACopy(t *testing.T) {
	spec := must(tla.Load(writeSpec(t, "M", growingModule, "SPECIFICATION Spec"), tla.Options{}))
	sys := spec.System().Edit(func(sys *transition.System) {
		sys.NewCopy = func() (*transition.System, error) { return nil, errors.New("a file has changed") }
	})
	r, err := simulate.WalkSystem(t.Context(), sys, simulate.Options{Walks: 2000, Depth: 20, Workers: 1, Memory: 256 << 10})
	if !errors.Is(err, transition.ErrMemory) || r == nil || r.Walks < simulate.Round {
		t.Fatalf("got %+v, %v", r, err)
	}
	wantText(t, err.Error(), "because a file has changed")
}

func TestCopiesRepeatNoWarning(t *testing.T) {
	var warnings []string
	path, copies := writeSpec(t, "M", growingModule, "SPECIFICATION Spec INVARIANT Warns"), 0
	spec := must(tla.Load(path, tla.Options{Warn: func(text string) { warnings = append(warnings, text) }}))
	sys := observeCopies(spec.System(), func(*transition.System) { copies++ })
	must(simulate.WalkSystem(t.Context(), sys, simulate.Options{Walks: 200, Depth: 20, Workers: 1, Memory: 256 << 10}))
	if len(warnings) != 1 || copies < 2 {
		t.Errorf("got %q after %d copies", warnings, copies)
	}
}

// costlyModule is worth compiling. Its layout has bits and dictionaries, and its keys are in the table.
const costlyModule = `---- MODULE M ----
EXTENDS Integers
VARIABLES f, up
Nodes == {<<i>> : i \in 1..12}
Init == f = [n \in Nodes |-> <<0>>] /\ up = Nodes
Step(n) == n \in up /\ f' = [f EXCEPT ![n] = <<(@[1] + 1) % 4>>] /\ UNCHANGED up
Stop(n) == n \in up /\ up' = up \ {n} /\ f' = [f EXCEPT ![n] = <<0>>]
Start(n) == n \notin up /\ up' = up \cup {n} /\ UNCHANGED f
Next == \E n \in Nodes : Step(n) \/ Stop(n) \/ Start(n)
Reset == \A n \in Nodes : n \notin up => f[n] = <<0>>
====`

// swellingTable reports a size that grows with each reading, so that a simulation soon replaces it.
type swellingTable struct {
	transition.SideData
	extra int64
}

func (s *swellingTable) Bytes() int64 {
	s.extra += 1 << 20
	return s.SideData.Bytes() + s.extra
}

func TestFewDeepWalksStayCompiledInNewTables(t *testing.T) {
	testtier.Long(t)
	path := writeSpec(t, "M", costlyModule, "INIT Init NEXT Next INVARIANT Reset")
	o := simulate.Options{Walks: 60, Depth: 2000, Workers: 1, Actions: simulate.ActionFirst}
	want := must(simulate.WalkSystem(t.Context(), must(tla.Load(path, tla.Options{NoCompile: true})).System(), o))

	var tables []weak.Pointer[value.Table]
	var evaluatorWork func() int64
	sys := observeCopies(must(tla.Load(path, tla.Options{})).System(), func(m *transition.System) {
		tables, evaluatorWork = append(tables, weak.Make(m.SideData.(*value.Table))), m.Work
	})
	sys = sys.Edit(func(sys *transition.System) { sys.SideData = &swellingTable{SideData: sys.SideData} })
	o.Memory = 96 << 20
	o.Progress = func(_, _ uint64) {
		runtime.GC()
		for i, table := range tables[:len(tables)-1] {
			if table.Value() != nil {
				t.Errorf("table %d of %d is still in memory", i+1, len(tables))
			}
		}
	}
	got := must(simulate.WalkSystem(t.Context(), sys, o))
	wantText(t, got.Encoding[0], "was compiled")
	if len(tables) < 3 || !slices.Equal(got.Rules, want.Rules) || got.Properties[0].Found {
		t.Errorf("got %+v in %d tables, want %+v", got, len(tables), want)
	}
	if work := evaluatorWork(); work > 0 {
		t.Errorf("the evaluator did %d units of work in the last table", work)
	}
}
