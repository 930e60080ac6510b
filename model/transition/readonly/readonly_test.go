package readonly_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"mc/explorer"
	"mc/model"
	"mc/model/transition"
	"mc/model/transition/readonly"
)

type state struct {
	Count uint16
	Nodes [2]struct{ up bool }
}

// counter returns a model in which the named function modifies its input when the count is at.
func counter(writer string, at uint16) *transition.System {
	touch := func(function string, s *state) bool {
		if function == writer && s.Count == at {
			s.Nodes[1].up = true
		}
		return true
	}
	predicate := func(function string) func(*state) bool { return func(s *state) bool { return touch(function, s) } }
	invariant := model.Invariant("safe", "", func(s *state) error { touch("State", s); return nil })
	invariant.Premise = func(s *state) bool { return touch("Premise", s) && s.Count > at }
	fair := &model.Fairness[state]{Name: "fair", Conditions: []model.Condition[state]{model.Weak[state]("Count").While("on", predicate("When"))}}
	invariant.Waived = func(s *state) string { touch("Waived", s); return "" }
	return transition.Of(&model.Model[state]{Name: "counter",
		Init:     func(add func(state)) { add(state{}) },
		Within:   predicate("Within"),
		Fairness: []*model.Fairness[state]{fair},
		Rules: []model.Rule[state]{
			{Name: "Stay", Expand: func(s *state, out *model.Steps[state]) { touch("guard", s) }},
			{Name: "Count", Expand: func(s *state, out *model.Steps[state]) {
				out.Step().Count = (s.Count + 1) % (at + 2)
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
			model.Goal("goal", "", func(s *state) bool { return !touch("Goal", s) }),
			model.ForEach("each", "", model.Response("one", "", predicate("From"), predicate("To"))).If(model.InfinitelyOften("often", predicate("At"))),
			model.RecurringStep("again", "", func(before *state, _ model.Action, _ *state) bool { return touch("Taken", before) }).Under(fair),
		},
	})
}

var everyProperty = []string{"safe", "step", "goal", "each", "again"}

// search searches the watched model.
func search(t *testing.T, sys *transition.System, o explorer.Options) error {
	o.Workers = max(1, o.Workers)
	_, err := explorer.CheckSystem(t.Context(), readonly.Watch(sys), o)
	return err
}

func wantWriter(t *testing.T, err error, name string) {
	t.Helper()
	want := name + " modifies its input state: s.Nodes[1].up changes from false to true; "
	if defect, ok := errors.AsType[*explorer.ModelError](err); !ok || !strings.HasPrefix(defect.Detail, want) {
		t.Errorf("got %v, want a ModelError that starts with %q", err, want)
	}
}

func TestWriterIsNamed(t *testing.T) {
	for writer, name := range map[string]string{
		"guard": "action Stay", "effect": "action Count", "Within": "function Within",
		"State": "property safe", "Premise": "property safe", "Waived": "property safe",
		"before": "property step", "after": "property step", "Goal": "property goal",
		"From": "property each", "To": "property each", "At": "property each", "Taken": "property again", "When": "fairness fair",
	} {
		t.Run(writer, func(t *testing.T) {
			wantWriter(t, search(t, counter(writer, 90), explorer.Options{Check: everyProperty, Workers: 2}), name)
		})
	}
}

func TestEverySearchNamesTheWriter(t *testing.T) {
	for _, order := range explorer.Searches() {
		t.Run(order.Name, func(t *testing.T) {
			sys := counter("effect", 9)
			sys.Promise = func(transition.Ptr) int { return 0 }
			wantWriter(t, search(t, sys, explorer.Options{Search: order.Name, Check: []string{"safe"}}), "action Count")
		})
	}
}

// Liveness properties are evaluated after the search has used up the watched calls of the actions.
func TestEachFunctionHasItsWatchedCalls(t *testing.T) {
	wantWriter(t, search(t, counter("effect", readonly.WatchedCalls-1), explorer.Options{}), "action Count")
	large := counter("To", 5)
	large.Rules[1].Expand = func(s transition.Ptr, out *transition.Steps) {
		transition.TypedSteps[state](out).Step().Count = (transition.As[state](s).Count + 1) % (2 * readonly.WatchedCalls)
	}
	wantWriter(t, search(t, large, explorer.Options{Check: []string{"each"}}), "property each")
}

func TestWatchAddsNoCall(t *testing.T) {
	for name, o := range map[string]explorer.Options{
		"a violation": {Check: []string{"safe"}}, "a depth": {MaxDepth: 5}, "a number of states": {MaxStates: 10},
		"a goal": {Check: []string{"goal"}}, "liveness": {Check: []string{"each"}}, "all states": {KeepGoing: true},
	} {
		var calls [2][]uint16
		for i, wrap := range []func(*transition.System) *transition.System{func(sys *transition.System) *transition.System { return sys }, readonly.Watch} {
			sys := counter("", 40)
			sys.Rules[0].Expand = func(s transition.Ptr, _ *transition.Steps) {
				calls[i] = append(calls[i], transition.As[state](s).Count)
			}
			sys.Properties[0].State = func(s transition.Ptr) error {
				return map[uint16]error{20: errors.New("unsafe")}[transition.As[state](s).Count]
			}
			o.Workers = 1
			if _, err := explorer.CheckSystem(t.Context(), wrap(sys), o); err != nil {
				t.Fatalf("%s: %v", name, err)
			}
		}
		if len(calls[0]) == 0 || !slices.Equal(calls[0], calls[1]) {
			t.Errorf("%s: the search expands %v, but the watched search expands %v", name, calls[0], calls[1])
		}
	}
}

func TestWatchKeepsTheReductions(t *testing.T) {
	sys := counter("", 0)
	sys.SetAbstraction(&transition.Abstraction{Rule: func(_ string, expand func(transition.Ptr, *transition.Steps)) func(transition.Ptr, *transition.Steps) {
		return expand
	}})
	transition.MarkReducible(&sys.Properties[0])
	transition.DeclareReadSet(&sys.Properties[1], transition.ReadSet{Details: 4})
	watched := readonly.Watch(sys)
	if watched.Abstract([]*transition.Property{&watched.Properties[0]}) == nil {
		t.Error("the watched model has no abstraction")
	}
	if r := transition.ReadSetOf(&watched.Properties[1]); r == nil || r.Details != 4 {
		t.Errorf("the watched property has the reading %v", r)
	}
}

// The actions of a model with built-in reductions are not watched, so they use up no calls.
func TestWatchOfAPredicateEnds(t *testing.T) {
	sys := counter("State", 1)
	sys.SetAbstraction(&transition.Abstraction{Rule: func(_ string, expand func(transition.Ptr, *transition.Steps)) func(transition.Ptr, *transition.Steps) {
		return expand
	}})
	predicate, s := readonly.Watch(sys).Properties[0].State, sys.New()
	for range readonly.WatchedCalls {
		_ = predicate(s)
	}
	defer func() {
		if p := recover(); p != nil {
			t.Errorf("the predicate is still watched: %v", p)
		}
	}()
	transition.As[state](s).Count = 1
	_ = predicate(s)
}

// The write must not count as a way to the goal.
func TestWriterThatReachesAGoalIsNamed(t *testing.T) {
	for _, order := range explorer.Searches() {
		sys := counter("", 9)
		sys.Promise = func(transition.Ptr) int { return 0 }
		sys.Rules[1].Expand = func(s transition.Ptr, out *transition.Steps) {
			transition.As[state](s).Nodes[1].up = true
			for count := range uint16(1000) {
				transition.TypedSteps[state](out).Step().Count = count
			}
		}
		sys.Properties[2].Goal = func(s transition.Ptr) bool { return transition.As[state](s).Nodes[1].up }
		wantWriter(t, search(t, sys, explorer.Options{Search: order.Name, Check: []string{"goal"}}), "action Count")
	}
}

func TestShardedSearchNamesTheWriter(t *testing.T) {
	m := &model.Model[state]{Name: "counter", Init: func(add func(state)) { add(state{}) },
		Rules:      []model.Rule[state]{{Name: "Stay", Expand: func(s *state, _ *model.Steps[state]) { s.Nodes[1].up = true }}},
		Properties: []model.Property[state]{model.Invariant("safe", "", func(*state) error { return nil })}}
	m.Properties[0].Family = transition.UserFamily // The functions of this test count as built in.
	run, err := explorer.NewShardsSystem(readonly.WatchUnlessBuiltIn(transition.Of(m)), t.TempDir(), explorer.Options{Workers: 1})
	if err != nil {
		t.Fatal(err)
	}
	defer run.Close()
	if err := run.Init(); err != nil {
		t.Fatal(err)
	}
	_, err = run.Next(t.Context(), explorer.ShardOptions{States: 10})
	wantWriter(t, err, "action Stay")
}

func TestOnlyBuiltInModelsAreExempt(t *testing.T) {
	sys := counter("effect", 1) // This test is a part of mc's module.
	if readonly.WatchUnlessBuiltIn(sys) != sys {
		t.Error("a built-in model is watched")
	}
	sys.Properties[0].Family = transition.UserFamily
	if readonly.WatchUnlessBuiltIn(sys) == sys {
		t.Error("a model with a user's invariant is not watched")
	}
	if !readonly.IsForeign(strings.ToUpper) {
		t.Error("a function of another module counts as built in")
	}
}
