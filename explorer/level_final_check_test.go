package explorer_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"

	"mc/explorer"
	"mc/explorer/internal/limit"
	"mc/explorer/internal/runs/runstest"
	"mc/internal/test/testtier"
	"mc/internal/tla"
	"mc/model"
	"mc/model/transition"
	"mc/traces"
)

// The fan has levels of 1, 300 and 900 states. Each state of level 2 has a successor that violates Safe.
const fanModule = `---- MODULE Fan ----
EXTENDS Naturals
VARIABLES x, y
Init == x = 0 /\ y = 0
Next == \/ x = 0 /\ x' \in 1..300 /\ y' = 0
        \/ x > 0 /\ y = 0 /\ y' \in 1..3 /\ x' = x
Typed == y \in 0..3
Safe == y # 3
====`

func tlaFan(t *testing.T) *transition.System { return loadFan(t, fanModule, "Typed Safe") }

func loadFan(t *testing.T, module, invariants string) *transition.System {
	base := filepath.Join(t.TempDir(), "Fan")
	for extension, text := range map[string]string{".tla": module, ".cfg": "INIT Init NEXT Next INVARIANTS " + invariants} {
		if err := os.WriteFile(base+extension, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	spec, err := tla.Load(base+".tla", tla.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return spec.System()
}

type fanPoint struct{ X, Y uint16 }

func goFan(*testing.T) *transition.System {
	return goFanOf(3, forbidInFan("Safe", func(s fanPoint) bool { return s.Y == 3 }))
}

// goFanOf returns a fan in which each state of level 2 has some number of successors. Its first property holds.
func goFanOf(successors uint8, properties ...model.Property[fanPoint]) *transition.System {
	next := func(s *fanPoint, out *model.Steps[fanPoint]) {
		for x := uint16(1); x <= 300 && s.X == 0; x++ {
			out.Step(uint8(x>>8), uint8(x)).X = x
		}
		for y := uint8(1); y <= successors && s.X > 0 && s.Y == 0; y++ {
			out.Step(0, y).Y = uint16(y)
		}
	}
	return transition.Of(&model.Model[fanPoint]{Name: "fan", Init: func(add func(fanPoint)) { add(fanPoint{}) },
		Rules:      []model.Rule[fanPoint]{{Name: "Next", Params: []model.Param{{Name: "high"}, {Name: "low"}}, Expand: next}},
		Properties: slices.Insert(properties, 0, forbidInFan("Typed", func(fanPoint) bool { return false }))})
}

func forbidInFan(name string, isForbidden func(fanPoint) bool) model.Property[fanPoint] {
	return model.Invariant(name, "", func(s *fanPoint) error {
		if isForbidden(*s) {
			return errors.New("the state is forbidden")
		}
		return nil
	})
}

// swollenValues take half of 64 MiB once the search has checked a state. With that limit, the search moves to disk.
type swollenValues struct {
	transition.SideData
	checks *atomic.Int64
}

func (v swollenValues) Bytes() int64 { return min(v.checks.Load(), 1) * 32 << 20 }

// injecting returns a fan that calls inject when it checks a state early in level 2.
func injecting(fan *transition.System, inject func()) *transition.System {
	var checks atomic.Int64
	return fan.Edit(func(m *transition.System) {
		m.NewRecoder, m.Properties = nil, slices.Clone(m.Properties)
		if m.SideData != nil && m.SideData == fan.SideData {
			m.SideData = swollenValues{m.SideData, &checks}
		}
		typed := m.Properties[0].State
		m.Properties[0].State = func(s transition.Ptr) error {
			if checks.Add(1) == 60 {
				inject()
			}
			return typed(s)
		}
	})
}

// limitedFan is a search of a fan that ends at a limit.
type limitedFan struct {
	language, place, limit string
	workers                int
}

// isPossible reports whether such a search can end in this way.
func (c limitedFan) isPossible() bool {
	switch c.limit {
	case "abort":
		return c.language == "TLA+" || c.place == "disk"
	case "refusal":
		return c.workers == 1 && (c.place == "memory" || c.place == "directory")
	}
	return true
}

func (c limitedFan) options() explorer.Options {
	opt := explorer.Options{Workers: c.workers, Memory: explorer.NoLimit}.OnDisk(runstest.NewMemory(), 16).WithPortions(8)
	switch c.place {
	case "fingerprints":
		opt.Store = explorer.StoreFP128
	case "directory":
		opt.Dir = "run"
	case "disk":
		opt.Dir, opt.Memory = "run", 1<<10
		if c.language == "TLA+" {
			opt.Memory = 64 << 20
		}
	}
	return opt
}

func (c limitedFan) system(t *testing.T) *transition.System {
	if c.language == "Go" {
		return goFan(t)
	}
	return tlaFan(t)
}

// search checks that the search fails, and that its trace replays.
func (c limitedFan) search(t *testing.T, opt explorer.Options) *explorer.Result[transition.State] {
	var in explorer.Injector
	m := injecting(c.system(t), func() {
		switch c.limit {
		case "time":
			in.Limits().HaltAt(limit.Time)
		case "abort":
			in.Limits().HaltAt(limit.Time)
			in.Limits().Abort()
		case "memory":
			in.Limits().HaltAt(limit.Memory)
		case "refusal":
			in.Refuse()
		}
	})
	if c.limit == "states" {
		opt.MaxStates = 304
	}
	r, err := in.Check(t.Context(), m, opt)
	if err != nil {
		t.Fatal(err)
	}
	if r.Verdict != model.Violated || r.States.Depth > 2 || in.OnDisk() != (c.place == "disk") {
		t.Fatalf("the verdict is %s at depth %d; on disk: %v", r.Verdict, r.States.Depth, in.OnDisk())
	}
	f, err := traces.RecordSystem(m, r.Properties[1].Path, traces.Meta{Property: "Safe", Verdict: model.Violated})
	if err != nil || len(f.Steps) != 2 {
		t.Fatalf("got the trace %v and the error %v", f, err)
	}
	if _, err := traces.ReplaySystem(m, f); err != nil {
		t.Fatal(err)
	}
	return r
}

func (c limitedFan) test(t *testing.T) {
	first := c.options()
	first.StopAtFirst, first.Keep = true, first.Dir != ""
	if c.search(t, first); first.Keep {
		first.Resume = true
		kept, err := explorer.CheckSystem(t.Context(), injecting(c.system(t), func() {}), first)
		if err != nil || kept.Verdict != model.Violated || len(kept.Properties[1].Path.Steps) != 2 {
			t.Fatalf("the kept result is %+v, with the error %v", kept, err)
		}
	}

	opt := c.options()
	if r := c.search(t, opt); r.Checkpoint != opt.Dir {
		t.Fatalf("the checkpoint is %q", r.Checkpoint)
	}
	opt.Resume = opt.Dir != ""
	r, err := explorer.CheckSystem(t.Context(), injecting(c.system(t), func() {}), opt)
	if err != nil {
		t.Fatal(err)
	}
	if r.Verdict != model.Violated || r.States.Generated != 1201 || !slices.Equal(r.States.Levels, []uint64{1, 300, 900}) {
		t.Errorf("the complete search gives %s with %+v", r.Verdict, r.States)
	}
}

func TestLimitsCheckStoredStates(t *testing.T) {
	testtier.Long(t)
	for _, language := range []string{"Go", "TLA+"} {
		for _, place := range []string{"memory", "fingerprints", "directory", "disk"} {
			for _, limit := range []string{"states", "time", "abort", "memory", "refusal"} {
				for workers := 1; workers <= 2; workers++ {
					if c := (limitedFan{language, place, limit, workers}); c.isPossible() {
						t.Run(fmt.Sprint(c), c.test)
					}
				}
			}
		}
	}
}
