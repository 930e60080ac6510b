package traces

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"mc/model"
	"mc/traces/internal/toy"
)

func TestCompareFindsWhereTheTwoPart(t *testing.T) {
	m, f := lossFile(t)
	other := toy.Loss
	other.AskEpoch = true
	c, err := Compare(m, f, toy.Model(other), [2]string{"hw-truncation", "kip-101"})
	if err != nil {
		t.Fatal(err)
	}
	if c.Parting != 6 || c.Pairs[6].Kind != Differs {
		t.Errorf("parts at %d (%s), want 6, where b2 restarts", c.Parting, c.Pairs[c.Parting].Kind)
	}
	if c.Broken != [2]bool{true, false} {
		t.Errorf("broken: %v, want only under hw-truncation", c.Broken)
	}
}

func TestCompareWithItselfDoesNotPart(t *testing.T) {
	m, f := lossFile(t)
	c, err := Compare(m, f, m, [2]string{"one", "two"})
	if err != nil {
		t.Fatal(err)
	}
	if c.Parting != -1 || c.Broken != [2]bool{true, true} {
		t.Errorf("parts at %d, broken %v", c.Parting, c.Broken)
	}
}

func TestCompareGoesOnAfterAStepThatIsNotEnabled(t *testing.T) {
	m, f := lossFile(t)
	oneKill := toy.Loss
	oneKill.Kills = 1
	c, err := Compare(m, f, toy.Model(oneKill), [2]string{"2 kills", "1 kill"})
	if err != nil {
		t.Fatal(err)
	}
	kinds := []string{}
	for _, p := range c.Pairs {
		kinds = append(kinds, p.Kind)
	}
	want := "same same same same same not enabled,not enabled,differs"
	if got := strings.Join(kinds, " "); got != strings.ReplaceAll(want, ",", " ") {
		t.Errorf("got %s, want %s", got, want)
	}
}

// Rules that need a step of their own in between take it.
func TestCompareTakesTheOtherRulesOwnSteps(t *testing.T) {
	m, f := lossFile(t)
	c := toy.Loss
	c.AskEpoch = true
	asking := toy.Model(c)
	restart := asking.Rules[3].Expand
	asking.Rules[3].Expand = func(s *toy.State, out *model.Steps[toy.State]) {
		if s.Brokers[1].Remote[0] == 9 { // b2 has asked
			restart(s, out)
		}
	}
	asking.Rules = append(asking.Rules, model.Rule[toy.State]{Name: "Ask", Doc: "b2 asks where its epoch ended.", Expand: func(s *toy.State, out *model.Steps[toy.State]) {
		if !s.Brokers[1].Up && s.Brokers[1].Remote[0] != 9 {
			out.Step().Brokers[1].Remote[0] = 9
		}
	}})
	got, err := Compare(m, f, asking, [2]string{"cut", "ask"})
	if err != nil {
		t.Fatal(err)
	}
	p := got.Pairs[6]
	if len(p.Extra) != 1 || p.Extra[0].Rule != "Ask" || p.Other == nil {
		t.Errorf("step 6: extra steps %v, want Ask before Restart", p.Extra)
	}
}

// counter counts to 3. Its invariant is false at one value.
func counter(bad uint8) *model.Model[uint8] {
	return &model.Model[uint8]{
		Name: "counter",
		Init: func(add func(uint8)) { add(0) },
		Rules: []model.Rule[uint8]{{Name: "Add", Expand: func(s *uint8, out *model.Steps[uint8]) {
			if *s < 3 {
				*out.Step()++
			}
		}}},
		Properties: []model.Property[uint8]{{Name: "good", Kind: model.Always, State: func(s *uint8) error {
			if *s == bad {
				return errors.New("the value is bad")
			}
			return nil
		}}},
	}
}

func TestCompareExaminesTheWholeSecondRun(t *testing.T) {
	m := counter(3)
	path := &model.Path[uint8]{Steps: []model.Transition[uint8]{{After: 1}, {After: 2}, {After: 3}}}
	f, err := Record(m, path, Meta{MC: "test", Property: "good", Verdict: model.Violated})
	if err != nil {
		t.Fatal(err)
	}
	renamed, waived := counter(3), counter(9)
	renamed.Properties[0].Name = "other"
	waived.Properties[0].Waived = func(*uint8) string { return "after a reset" }
	for name, c := range map[string]struct {
		other           *model.Model[uint8]
		witness, caveat string
	}{
		"fixed":             {counter(9), "", ""},
		"violated earlier":  {counter(2), "after step 2, the value is bad", ""},
		"violated at first": {counter(0), "in the initial state, the value is bad", ""},
		"no such property":  {renamed, "", "that model has no property good"},
		"waived":            {waived, "", "the property is waived after a reset"},
	} {
		got, err := Compare(m, f, c.other, [2]string{"a", "b"})
		if err != nil {
			t.Fatal(name, err)
		}
		if got.Broken[1] != (c.witness != "") || got.Witness[1] != c.witness || got.Caveat != c.caveat {
			t.Errorf("%s: violated %t, witness %q, caveat %q", name, got.Broken[1], got.Witness[1], got.Caveat)
		}
	}
}

func TestCompareChecksOtherProperties(t *testing.T) {
	withSecond := func(bad, alsoBad uint8) *model.Model[uint8] {
		m, second := counter(bad), counter(alsoBad).Properties[0]
		second.Name = "second"
		m.Properties = append(m.Properties, second)
		return m
	}
	path := &model.Path[uint8]{Steps: []model.Transition[uint8]{{After: 1}, {After: 2}, {After: 3}}}
	f, err := Record(counter(3), path, Meta{MC: "test", Property: "good", Verdict: model.Violated})
	if err != nil {
		t.Fatal(err)
	}
	violated := []Violation{{Property: "second", Witness: "after step 2, the value is bad"}}
	for _, c := range []struct {
		before, after uint8
		names         []string
		want          []Violation
	}{{9, 9, nil, nil}, {9, 2, nil, violated}, {2, 2, nil, nil}, {2, 2, []string{"good", "second"}, violated}} {
		got, err := Compare(withSecond(3, c.before), f, withSecond(9, c.after), [2]string{"a", "b"})
		if err != nil {
			t.Fatal(err)
		}
		if err := got.CheckProperties(c.names); err != nil || !slices.Equal(got.Others, c.want) {
			t.Errorf("%+v: got %v, %v", c, got.Others, err)
		}
	}
}

func TestCompareReportsAMissingProperty(t *testing.T) {
	path := &model.Path[uint8]{Steps: []model.Transition[uint8]{{After: 1}, {After: 2}, {After: 3}}}
	f, err := Record(counter(3), path, Meta{MC: "test", Property: "good", Verdict: model.Violated})
	if err != nil {
		t.Fatal(err)
	}
	for name, missing := range map[string]bool{"good": false, "removed": true} {
		got, err := Compare(counter(3), f, counter(9), [2]string{"a", "b"})
		if err != nil {
			t.Fatal(err)
		}
		if err := got.CheckProperties([]string{name}); err != nil || strings.Contains(got.Caveat, "property "+name) != missing {
			t.Errorf("%s: the caveat is %q, %v", name, got.Caveat, err)
		}
	}
}

// A search can confirm a replay that skipped steps, so the replay must not ignore a deadlock.
func TestCompareChecksDeadlockAfterSkippedSteps(t *testing.T) {
	path := &model.Path[uint8]{Steps: []model.Transition[uint8]{{After: 1}, {After: 2}, {After: 3}}}
	spec := Spec{Checked: []string{"good", model.DeadlockName}}
	f, err := Record(counter(3), path, Meta{MC: "test", Spec: spec, Property: "good", Verdict: model.Violated})
	if err != nil {
		t.Fatal(err)
	}
	stuck := counter(3)
	stuck.Rules[0].Expand = func(*uint8, *model.Steps[uint8]) {}
	got, err := Compare(counter(3), f, stuck, [2]string{"a", "b"})
	if err != nil {
		t.Fatal(err)
	}
	if err := got.CheckProperties(nil); err != nil || len(got.Others) != 1 || got.Others[0].Property != model.DeadlockName {
		t.Errorf("got %v, %v; want a deadlock", got.Others, err)
	}
}
