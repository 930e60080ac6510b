package judge

import (
	"testing"

	"mc/model"
	"mc/model/transition"
)

// Each case here shows what one option changes.
func TestOptions(t *testing.T) {
	for _, c := range []struct {
		p             Property
		o             Options
		without, with Code
	}{
		{Property{Verdict: model.HoldsWithinBounds}, Options{Strict: true}, OK, Inconclusive},
		{Property{Verdict: model.Violated, Kind: model.TemporalFormula}, Options{TemporalAsSafety: true}, Liveness, Safety},
		{Property{Verdict: model.Violated, Kind: model.Step, Part: transition.ActionPart}, Options{TemporalAsSafety: true}, Liveness, Liveness},
	} {
		r := Result{Properties: []Property{c.p}, Exhaustive: true}
		if without, with := Check(r, Options{}).Code, Check(r, c.o).Code; without != c.without || with != c.with {
			t.Errorf("%+v: got %d without the option and %d with it", c, without, with)
		}
	}
}

func TestSimulation(t *testing.T) {
	for _, c := range []struct {
		walks Walks
		want  Code
	}{
		{Walks{Properties: []Sampled{{Kind: model.Always, Found: true, Expected: true}, {Kind: model.Reachable, Found: true}}}, OK},
		{Walks{Properties: []Sampled{{Kind: model.Deadlock, Found: true}, {Kind: model.Always, Found: true}}, Interrupted: true}, Safety},
		{Walks{Interrupted: true, Inconclusive: true}, Interrupted},
		{Walks{Inconclusive: true}, Inconclusive},
		{Walks{Omissions: Omissions{{Kind: AlteredTranslation}}}, Inconclusive},
	} {
		if got := Simulation(c.walks, Options{}).Code; got != c.want {
			t.Errorf("%+v: got %d", c, got)
		}
	}
}

func TestTrace(t *testing.T) {
	// Each candidate takes precedence over those before it.
	list := []Candidate[string]{
		{Unmet: true},
		{Trace: new("goal"), Goal: true},
		{Trace: new("expected"), Earliest: true},
		{Trace: new("open"), Unmet: true, Open: true},
		{Trace: new("failure"), Unmet: true},
		{Trace: new("earliest failure"), Unmet: true, Earliest: true},
	}
	for i, c := range list {
		if Trace(list[:i+1], ViolationsFirst) != c.Trace {
			t.Errorf("candidate %d does not take precedence", i)
		}
	}
	if Trace(list[:3], InOrder) != list[1].Trace || Trace(list[:3], OnlyFailures) != nil {
		t.Error("without the trace of a failure, want the first trace for InOrder and none for OnlyFailures")
	}
}
