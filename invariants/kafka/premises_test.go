package kafka

import (
	"maps"
	"testing"

	"mc/model"
	"mc/model/kafka"
)

// initialState returns the model with every feature and the given settings, and its state before the first write.
func initialState(t *testing.T, set map[string]string) (m *model.Model[State], s State) {
	t.Helper()
	settings := maps.Clone(everything)
	maps.Copy(settings, set)
	m, _, err := Template.Build(settings)
	if err != nil {
		t.Fatal(err)
	}
	m.Init(func(initial State) { s = initial })
	return m, s
}

// A healthy partition without records tests no liveness property. A state in which a condition is false tests it.
func TestLivenessPremiseHoldsWhileThePropertyWaits(t *testing.T) {
	m, idle := initialState(t, nil)
	_, sound := start(t)
	for _, p := range m.Properties {
		if !p.Kind.Temporal() {
			continue
		}
		if p.Premise(&idle) {
			t.Errorf("the initial state satisfies the premise of %s", p.Name)
		}
		if change := broken[p.Name]; change != nil {
			waiting := sound
			if change(&waiting); !p.Premise(&waiting) {
				t.Errorf("%s waits in a state that does not satisfy its premise", p.Name)
			}
		}
	}
}

// A correct protocol keeps the conditions of these properties true, so other states must count as their tests.
func TestLivenessPremiseHoldsWithoutWaiting(t *testing.T) {
	commit := func(s *State) {
		for b := range 3 {
			s.Brokers[b].Log, s.Brokers[b].HW = logOf(first), 1
		}
	}
	removeFenced := func(s *State) { s.Controller.Isr, s.Controller.Fenced = 3, 4 }
	controller := func(leader kafka.Node, elr kafka.Set) func(*State) {
		return func(s *State) { s.Controller.Leader, s.Controller.Elr, s.Controller.Fenced = leader, elr, 6 }
	}
	kept, renumbered := map[string]string{"counter_normalization": "kept"}, map[string]string{"counter_normalization": "renumbered"}
	for i, test := range []struct {
		property string
		set      map[string]string
		change   func(*State)
		want     bool
	}{
		{"offline-heals", nil, removeFenced, true},
		{"joins-isr", nil, removeFenced, true},
		{"fetcher-joins-isr", nil, removeFenced, true},
		{"isr-settles", renumbered, removeFenced, true},
		{"isr-settles", renumbered, commit, false},
		{"isr-settles", kept, removeFenced, false},
		{"isr-stabilises", renumbered, removeFenced, true},
		{"hw-advances", nil, commit, true},
		{"follower-hw-converges", nil, commit, true},
		{"elr-recovers", nil, controller(kafka.Nobody, 2), true},
		{"elr-recovers", nil, controller(kafka.Nobody, 0), false},
		{"elr-recovers", nil, controller(kafka.NodeOf(0), 2), false},
	} {
		m, s := initialState(t, test.set)
		test.change(&s)
		p, _ := m.Property(test.property)
		if got := p.Premise(&s); got != test.want {
			t.Errorf("row %d: the premise of %s is %v, want %v", i, test.property, got, test.want)
		}
	}
}
