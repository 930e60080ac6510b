package report

import (
	"strings"
	"testing"

	"mc/model"
)

// TestSimulation: what walks cannot decide, one walk is singular, and who ended
// them is not the clock.
func TestSimulation(t *testing.T) {
	s := &Simulation{Subject: Subject{Name: "toy"}, Model: "toy", Depth: 1, Walks: 1, Steps: 1, Ended: 1, Interrupted: true,
		Properties: []Walked{{Name: "safe", Kind: model.Always, Premise: true}, {Name: "lives", Kind: model.LeadsTo}}}
	var text, object strings.Builder
	if err := s.Text(&text, Style{}); err != nil {
		t.Fatal(err)
	}
	if err := s.JSON(&object); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ in, want string }{
		{text.String(), "not seen     a violation of safe\n"},
		{text.String(), "not checked  lives: simulation cannot decide liveness; use mc check\n"},
		{text.String(), "\n1 walk of at most 1 step, seed 0; 1 step in total, "},
		{text.String(), " per second; interrupted\n1 walk ended early because no step was possible\n"},
		{object.String(), `"ended_by_clock":false,"interrupted":true,`},
		{object.String(), `{"name":"safe","kind":"always","found":false,"expected":false,"status":"not seen"}`},
		{object.String(), `{"name":"lives","kind":"leads-to","undecided":true,"expected":false,"status":"not checked"}`},
	} {
		if !strings.Contains(c.in, c.want) {
			t.Errorf("lacks %q:\n%s", c.want, c.in)
		}
	}
}

func TestFailedSimulationStatesItsLimit(t *testing.T) {
	s := &Simulation{Subject: Subject{Name: "toy"}, Model: "toy", Inconclusive: "the memory limit was reached after 2 complete walks",
		Properties: []Walked{{Name: "safe", Kind: model.Always, Premise: true}, {Name: "wrong", Kind: model.Always, Found: true}}}
	var text strings.Builder
	if err := s.Text(&text, Style{}); err != nil {
		t.Fatal(err)
	}
	if verdict, _, _ := strings.Cut(text.String(), "\n"); !strings.Contains(verdict, "violated; "+s.Inconclusive) {
		t.Errorf("the verdict omits the limit: %s", verdict)
	}
}
