package readonly

import (
	"strings"
	"testing"

	"mc/internal/core"
	"mc/model"
)

type state struct {
	Count uint16
	Nodes [2]struct{ up bool }
}

// counter returns a model in which the named function modifies its input when the count is at.
func counter(writer string, at uint16) *core.System {
	touch := func(function string, s *state) bool {
		if function == writer && s.Count == at {
			s.Nodes[1].up = true
		}
		return true
	}
	predicate := func(function string) func(*state) bool { return func(s *state) bool { return touch(function, s) } }
	invariant := model.Invariant("safe", "", func(s *state) error { touch("State", s); return nil })
	invariant.Premise = predicate("Premise")
	invariant.Waived = func(s *state) string { touch("Waived", s); return "" }
	return core.Of(&model.Model[state]{Name: "counter",
		Init:   func(add func(state)) { add(state{}) },
		Within: predicate("Within"),
		Rules: []model.Rule[state]{
			{Name: "Stay", Expand: func(s *state, out *model.Steps[state]) { touch("guard", s) }},
			{Name: "Count", Expand: func(s *state, out *model.Steps[state]) {
				out.Step().Count++
				touch("effect", s)
			}},
		},
		Properties: []model.Property[state]{
			invariant,
			model.ActionProperty("step", "", func(before *state, _ model.Action, after *state) error {
				touch("before", before)
				touch("after", after)
				return nil
			}),
			model.Goal("goal", "", predicate("Goal")),
			model.ForEach("each", "", model.Response("one", "", predicate("From"), predicate("To"))).If(model.InfinitelyOften("often", predicate("At"))),
			model.RecurringStep("again", "", func(before *state, _ model.Action, _ *state) bool { return touch("Taken", before) }),
		},
	})
}

var everyProperty = Search{Properties: []string{"safe", "step", "goal", "each", "again"}}

func TestWriterIsNamed(t *testing.T) {
	for writer, name := range map[string]string{
		"guard": "action Stay", "effect": "action Count", "Within": "function Within",
		"State": "property safe", "Premise": "property safe", "Waived": "property safe",
		"before": "property step", "after": "property step", "Goal": "property goal",
		"From": "property each", "To": "property each", "At": "property each", "Taken": "property again",
	} {
		want := name + " modifies its input state: s.Nodes[1].up changes from false to true"
		if err := Check(t.Context(), counter(writer, 900), everyProperty); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", writer, err, want)
		}
	}
}

func TestCheckKeepsToItsSearch(t *testing.T) {
	endless, panics := counter("", 0), counter("", 0)
	endless.Init = func(add func(core.Ptr)) {
		for s := (state{}); ; s.Count++ {
			add(core.PtrOf(&s))
		}
	}
	panics.Rules[0].Expand = func(core.Ptr, *core.Steps) { panic("the search reports this") }
	for name, err := range map[string]error{
		"a correct model":        Check(t.Context(), counter("", 0), everyProperty),
		"endless initial states": Check(t.Context(), endless, everyProperty),
		"a panic":                Check(t.Context(), panics, everyProperty),
		"an unselected property": Check(t.Context(), counter("Goal", 1), Search{}),
		"a state beyond a limit": Check(t.Context(), counter("effect", 10), Search{MaxStates: 10}),
	} {
		if err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestOnlyBuiltInModelsAreExempt(t *testing.T) {
	sys := counter("effect", 1) // This test is a part of mc's module.
	if err := CheckUnlessBuiltIn(t.Context(), sys, Search{}); err != nil {
		t.Errorf("a built-in model was checked: %v", err)
	}
	sys.Properties[0].Family = core.UserFamily
	if CheckUnlessBuiltIn(t.Context(), sys, Search{}) == nil {
		t.Error("a model with a user's invariant was not checked")
	}
	if !isForeign(strings.ToUpper) {
		t.Error("a function of another module counts as built in")
	}
}
