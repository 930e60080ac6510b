package explorer_test

import (
	"slices"
	"sort"
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/model"
	"mc/model/transition"
)

const gridModule = `VARIABLES x, y, z
Init == x = 0 /\ y = 0 /\ z = 0
Up(v) == v < 30 /\ v' = v + 1
Next == (Up(x) /\ UNCHANGED <<y, z>>) \/ (Up(y) /\ UNCHANGED <<x, z>>) \/ (Up(z) /\ UNCHANGED <<x, y>>)
Low == x + y + z < 70 \/ y # 20`

func TestLeastMemoryOfOneWorkerSufficesForMany(t *testing.T) {
	testtier.Long(t)
	check := func(workers int, memory uint64) *explorer.Result[transition.State] {
		spec := loadModule(t, gridModule, "INIT Init NEXT Next INVARIANT Low CHECK_DEADLOCK FALSE")
		r, err := explorer.CheckSystem(t.Context(), spec.System(), explorer.Options{Workers: workers, Memory: memory, KeepGoing: true})
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	const step = 4 << 10
	least := step * uint64(1+sort.Search(1024, func(i int) bool { return check(1, step*uint64(1+i)).Complete }))
	one, many := check(1, least), check(64, least)
	if !one.Complete || !many.Complete || !slices.Equal(one.States.Levels, many.States.Levels) || one.States.Generated != many.States.Generated {
		t.Fatalf("%d bytes: one worker gives %+v, and many give %+v", least, one.States, many.States)
	}
	if many.Verdict != model.Violated || many.Properties[0].Path.Last() != one.Properties[0].Path.Last() {
		t.Errorf("many workers give the verdict %s, or another counterexample", many.Verdict)
	}
	if many.Workers < 2 || many.Workers > 4 {
		t.Errorf("%d workers ran in %d bytes", many.Workers, least)
	}
}

func TestLevelsCountAgainstMemory(t *testing.T) {
	testtier.Long(t)
	const memory = 8 << 20
	spec := loadModule(t, "VARIABLE x Init == x = 0 Next == x' = x + 1", "INIT Init NEXT Next")
	r, err := explorer.CheckSystem(t.Context(), spec.System(), explorer.Options{Workers: 1, Memory: memory})
	if err != nil {
		t.Fatal(err)
	}
	const stateBytes = 16
	if bytes := stateBytes*r.States.Depth + 8*cap(r.States.Levels); r.Complete || bytes > memory {
		t.Errorf("%d levels take %d bytes", r.States.Depth, bytes)
	}
}
