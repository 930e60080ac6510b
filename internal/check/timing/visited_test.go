package timing

import (
	"errors"
	"math/rand/v2"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/model"
	"mc/model/transition"
)

type paddedState [20]uint8

func systemWithWidest(widest *paddedState) *transition.System {
	return transition.Of(&model.Model[paddedState]{Name: "padded", Widest: widest})
}

func TestVisitedStatesAgreeWithTheFullSet(t *testing.T) {
	for _, used := range []int{0, 1, 7, 8, 9, len(paddedState{})} {
		var widest paddedState
		for i := range used {
			widest[i] = 1
		}
		sys, random := systemWithWidest(&widest), rand.New(rand.NewPCG(1, uint64(used)))
		short, full := newVisitedStates(sys), sys.NewSet()
		for i := range 200 {
			var s paddedState
			for b := range used {
				s[b] = uint8(random.IntN(2))
			}
			parent, action := random.IntN(full.Len()+1)-1, model.Action{Rule: uint16(i)}
			want, isNew := full.Add(transition.PtrOf(&s), parent, action)
			if n, added, err := short.add(transition.PtrOf(&s), parent, action); n != want || added != isNew || err != nil {
				t.Fatalf("%d bytes: add(%v) = %d, %t, %v; want %d, %t", used, s, n, added, err, want, isNew)
			}
			path, _ := short.path(want)
			if diff := cmp.Diff(transition.TypedPath[paddedState](new(full.Path(want))), transition.TypedPath[paddedState](path)); diff != "" {
				t.Fatalf("%d bytes: the path to state %d differs (-want +got):\n%s", used, want, diff)
			}
		}
	}
}

func TestVisitedStatesKeepForgottenDetails(t *testing.T) {
	forgets := &model.Forgetting[paddedState]{Apply: func(s *paddedState) { s[2] = 0 }}
	sys := transition.Of(&model.Model[paddedState]{Name: "padded", Widest: &paddedState{1, 1}, Forgets: forgets})
	states, want := newVisitedStates(sys), paddedState{2: 1}
	n, _, err := states.add(transition.PtrOf(&want), -1, model.Action{})
	if err != nil {
		t.Fatal(err)
	}
	path, _ := states.path(n)
	if got := transition.TypedPath[paddedState](path).Start; got != want {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestVisitedStatesRejectAStateBeyondWidest(t *testing.T) {
	states := newVisitedStates(systemWithWidest(&paddedState{1, 1}))
	if _, _, err := states.add(transition.PtrOf(&paddedState{2: 1}), -1, model.Action{}); !errors.Is(err, errBeyondWidest) {
		t.Errorf("got %v, want %v", err, errBeyondWidest)
	}
}
