package explorer_test

import (
	"errors"
	"testing"
	"unsafe"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/model"
	"mc/model/transition"
)

func TestStateLimitChecksStoredStates(t *testing.T) {
	testtier.Long(t)
	g := testGraph{initial: []int{0}, edges: [][2]int{{0, 1}, {1, 2}}, excluded: 250, bad: 4, goal: 5, badStep: [2]int{250, 250}}
	for to := 3; to < 200; to++ {
		g.edges = append(g.edges, [2]int{2, to})
	}
	for _, m := range modes() {
		t.Run(m.name, func(t *testing.T) {
			one := trial{t, m, g, noKey}
			for _, o := range []explorer.Options{
				{Check: []string{"Inv"}, StopAtFirst: true}, {Check: []string{"Inv", "Goal"}}, {Check: []string{"Inv", "Goal"}, Continue: true},
			} {
				o.MaxStates = 6
				r := one.check(o)
				for _, p := range r.Properties {
					if p.Path == nil || len(p.Path.Steps) != 3 {
						t.Errorf("%v: %s is %s with the trace %v", o.Check, p.Name, p.Verdict, p.Path)
					}
				}
				if m.search == "" && !m.effect && (r.States.Distinct != 3 || r.States.Generated != 3) {
					t.Errorf("the counts %+v include the unfinished level", r.States)
				}
			}
			if m.tla {
				_, err := one.try(explorer.Options{Check: []string{"Defined"}, MaxStates: 6})
				if failure, ok := errors.AsType[*transition.Failure](err); !ok || len(failure.Path.Steps) != 3 {
					t.Errorf("got the error %v, want one after 3 steps", err)
				}
			}
		})
	}
}

// oneWideLevel returns a model whose initial state has the given number of successors. The first violates the invariant.
func oneWideLevel(width uint32) *model.Model[uint32] {
	return &model.Model[uint32]{Name: "oneWideLevel", Init: func(add func(uint32)) { add(0) },
		Rules: []model.Rule[uint32]{{Name: "Choose", Expand: func(s *uint32, out *model.Steps[uint32]) {
			for next := uint32(1); *s == 0 && next <= width; next++ {
				*out.Step() = next
			}
		}}},
		Properties: []model.Property[uint32]{model.Invariant("Inv", "", func(s *uint32) error {
			if *s == 1 {
				return errors.New("bad")
			}
			return nil
		})},
	}
}

func TestStateLimitChecksAbandonedLevel(t *testing.T) {
	for _, store := range explorer.Stores() {
		r, err := explorer.Check(t.Context(), oneWideLevel(100_000), explorer.Options{MaxStates: 10, Store: store.Name})
		if err != nil || r.Verdict != model.Violated || r.States.Distinct != 1 {
			t.Errorf("%s: got %+v and the error %v", store.Name, r, err)
		}
	}
}

// Only one state has the waiver, so a resumed search must take it from the checkpoint.
func TestWaiverInEveryMode(t *testing.T) {
	g := longWayFirst
	g.bad = 99
	for _, m := range modes() {
		if m.tla {
			continue
		}
		for node, want := range map[uint8]string{0: "here", 7: "here", 50: ""} {
			load := func() *transition.System {
				sys := g.goModel()
				sys.Properties[0].Waived = func(s transition.Ptr) string {
					return map[uint8]string{node: "here"}[(*nodeState)(unsafe.Pointer(s)).Node]
				}
				return sys
			}
			o := explorer.Options{Check: []string{"Inv"}, Search: m.search, Store: m.store}
			r, err := explorer.CheckSystem(t.Context(), load(), o)
			if m.run != nil {
				r, err = m.run(t, load, o)
			}
			if err != nil || r.Properties[0].Waived != want {
				t.Errorf("%s with a waiver in node %d: got %+v and the error %v", m.name, node, r, err)
			}
		}
	}
}
