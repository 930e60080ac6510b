package faircycle

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/model"
	"mc/model/transition"
	"mc/model/transition/readonly"
	"mc/model/transition/restrict"
)

func mustCheck(t *testing.T, ctx context.Context, m *transition.System, o explorer.Options) Result {
	t.Helper()
	o.Workers = cmp.Or(o.Workers, 1)
	r, err := Check(ctx, m, o)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// difference compares the verdict of Check on a property with that of the ordinary search.
func difference(m *transition.System, got, want propertyResult) string {
	// Renumbering the leader epochs lifts their bound, so the reduced search follows the runs that wait for it.
	waitsForEpochs := want.Excuse != nil && slices.Contains(want.Excuse.Budgets, "max_leader_epoch")
	if got.Verdict != want.Verdict && !(waitsForEpochs && got.Verdict == model.Holds) {
		return fmt.Sprintf("%s, want %s", got.Verdict, want.Verdict)
	}
	if got.Run == nil {
		return ""
	}
	p, _ := m.Property(got.Name)
	fairness, _ := m.FairnessNamed(got.Fairness)
	for _, instance := range p.Instances() {
		if a, err := m.Assess(&instance, fairness, got.Run.Lasso); err == nil && a.Broken {
			return ""
		}
	}
	return "the counterexample is not a fair run that violates it"
}

// The audits stay on, but only a halt may fail one: a false alarm would cost users the whole search.
func TestVerdictsEqualTheOrdinarySearch(t *testing.T) {
	r, verdicts := newRand(), map[model.Verdict]int{}
	for done := 0; done < cmp.Or(*configurations, testtier.Few(testtier.Pick(10, 300))); {
		s, err := build(randomSet(r), predicates...)
		if err != nil {
			continue
		}
		names := s.livenessProperties()
		r.Shuffle(len(names), func(i, k int) { names[i], names[k] = names[k], names[i] })
		o := explorer.Options{Check: names[:testtier.Pick(4, 8)], Fairness: assumptions[done%len(assumptions)], Workers: 1, MaxStates: testtier.Pick[uint64](8_000, 100_000)}
		want, err := explorer.CheckSystem(t.Context(), s.m, o)
		if err != nil || !want.Exhaustive {
			continue
		}
		done++
		for _, expected := range want.Properties {
			doubts := new(transition.ReductionFindings)
			o.Check, o.MaxStates = []string{expected.Name}, 0
			got := mustCheck(t, transition.WithReductionFindings(t.Context(), doubts), s.m, o).Properties[0]
			if text := difference(s.m, got, expected); text != "" {
				t.Errorf("%v, fairness %s: %s: %s", s.set, o.Fairness, got.Name, text)
			}
			if failure := cmp.Or(doubts.Cycles, doubts.Coarse); failure != nil && !errors.Is(failure, errLowersRank) {
				t.Errorf("%v, fairness %s: %s: an audit failed: %v", s.set, o.Fairness, got.Name, failure)
			}
			verdicts[got.Verdict]++
		}
	}
	t.Log(verdicts)
	if !testtier.Quick() && (verdicts[model.Holds] == 0 || verdicts[model.Violated] == 0) {
		t.Errorf("the sample is one-sided: %v", verdicts)
	}
}

// A follower that truncates forever is in sync in no state, and has the leader's LEO in some.
const truncationLoop = repairs + elr + pair + "records=2 process_crashes=1 lag_timeouts=0 cache_without_batch_epochs=on"

func TestLivelockIsAViolation(t *testing.T) {
	testtier.Long(t)
	s := mustBuild(t, truncationLoop, "isr = brokers")
	for _, name := range []string{"isr = brokers", "fetcher-joins-isr"} {
		got := mustCheck(t, t.Context(), s.m, explorer.Options{Check: []string{name}}).Properties[0]
		if text := difference(s.m, got, propertyResult{Verdict: model.Violated}); text != "" {
			t.Errorf("%s: %s", name, text)
		}
	}
}

// No bound counts a halt, so a crash loop is a cycle that stops and restarts a broker (KAFKA-7414).
func TestCrashLoopFailsTheAuditOfTheRank(t *testing.T) {
	testtier.Long(t)
	s := mustBuild(t, repairs+"generation=0.10.2 "+pair+"power_failures=1 session_expirations=0 out_of_range=halt", "all x: up(x)")
	doubts := new(transition.ReductionFindings)
	got := mustCheck(t, transition.WithReductionFindings(t.Context(), doubts), s.m, explorer.Options{Check: []string{"all x: up(x)"}})
	if got.Verdict != model.Violated || !errors.Is(doubts.Cycles, errLowersRank) {
		t.Errorf("got %s and the audit failure %v, want a violation after a step that lowers the rank", got.Verdict, doubts.Cycles)
	}
}

func TestFailedAuditDiscardsThePassesOfEarlierLevels(t *testing.T) {
	m := mustBuild(t, repairs+elr+pair).m
	o := explorer.Options{Check: []string{"offline-heals", "joins-isr"}, Workers: 1}
	properties := propertiesOf(m, o)
	levels := levelsOf(m, properties, o)
	c := &check{m: m, o: o, doubts: new(transition.ReductionFindings), all: properties, open: properties, decided: map[string]propertyResult{}}
	if err := c.searchLevel(t.Context(), levels[0]); err != nil || len(c.open) > 0 {
		t.Fatalf("the first level leaves %d properties open, with the error %v", len(c.open), err)
	}
	rank := m.Cycles().Rank
	m.Cycles().Rank = func(s transition.Ptr) uint64 { return ^rank(s) }
	c.open = properties[1:]
	if err := c.searchLevel(t.Context(), levels[len(levels)-1]); err != nil || len(c.open) != len(properties) {
		t.Errorf("the failed audit leaves %d properties open, with the error %v; want all", len(c.open), err)
	}
}

func TestBlockedRunHoldsOnlyWithinBounds(t *testing.T) {
	s := mustBuild(t, repairs+elr+pair+"records=0 lag_timeouts=0 session_recoveries=0", "size(fenced) = 0")
	got := mustCheck(t, t.Context(), s.m, explorer.Options{Check: []string{"size(fenced) = 0"}}).Properties[0]
	if got.Verdict != model.HoldsWithinBounds || got.Witness != "progress stops only where it is blocked by the bound session_recoveries" {
		t.Errorf("got %s: %s", got.Verdict, got.Witness)
	}
}

func TestStoppedSearchIsInconclusive(t *testing.T) {
	s := mustBuild(t, repairs+elr+pair, "isr = brokers")
	for _, o := range []explorer.Options{{MaxStates: 20}, {MaxDepth: 3}} {
		o.Check = []string{"isr = brokers"}
		if got := mustCheck(t, t.Context(), s.m, o); got.Verdict != model.Inconclusive || len(got.Cut.Reasons) == 0 {
			t.Errorf("got %s with the limits %v", got.Verdict, got.Cut.Reasons)
		}
	}
}

// The second model goes through every level, because a halt lowers the rank.
func TestSavedSearchResumes(t *testing.T) {
	testtier.Long(t)
	for _, c := range []struct {
		assignments string
		stopAt      uint64
	}{
		{repairs + elr + pair + "process_crashes=1", 300},
		{repairs + "generation=0.10.2 " + pair + "power_failures=1 session_expirations=0 out_of_range=halt", 500},
	} {
		s := mustBuild(t, c.assignments, "size(isr) > 0")
		o := explorer.Options{Check: []string{"size(isr) > 0"}, Workers: 2}
		want := mustCheck(t, t.Context(), s.m, o)
		o.Dir, o.MaxStates = filepath.Join(t.TempDir(), "run"), c.stopAt
		if stopped := mustCheck(t, t.Context(), s.m, o); stopped.Checkpoint != o.Dir || stopped.Verdict != model.Inconclusive {
			t.Fatalf("%s: the search is %s after %d states, and saved in %q", c.assignments, stopped.Verdict, stopped.States.Distinct, stopped.Checkpoint)
		}
		o.Resume, o.MaxStates = true, 0
		if got := mustCheck(t, t.Context(), s.m, o); got.Verdict != want.Verdict || got.States.Distinct != want.States.Distinct {
			t.Errorf("%s: the resumed search is %s with %d states, want %s with %d", c.assignments, got.Verdict, got.States.Distinct, want.Verdict, want.States.Distinct)
		}
	}
}

// The conditions of a user need not treat all brokers alike.
func TestUsersFairnessGetsTheOrdinarySearch(t *testing.T) {
	m := mustBuild(t, repairs+elr+pair).m
	all, _ := m.FairnessNamed("all")
	isFetchOfB1 := func(c transition.Condition) bool { return slices.Equal(c.Steps, []string{"Fetch b1"}) }
	m.Fairness = append(slices.Clip(m.Fairness), &transition.Fairness{Name: "own", Conditions: slices.DeleteFunc(slices.Clone(all.Conditions), isFetchOfB1)})
	o := explorer.Options{Check: []string{"hw-advances"}, Fairness: "own", Workers: 1}
	want, err := explorer.CheckSystem(t.Context(), m, o)
	if err != nil {
		t.Fatal(err)
	}
	if got := mustCheck(t, t.Context(), m, o); got.Verdict != want.Verdict || got.States.Distinct != want.States.Distinct {
		t.Errorf("got %s with %d states, want %s with %d", got.Verdict, got.States.Distinct, want.Verdict, want.States.Distinct)
	}
}

func TestEditedFairnessGetsTheOrdinarySearch(t *testing.T) {
	m := mustBuild(t, repairs+elr+pair).m
	all, _ := m.FairnessNamed("all")
	all.Conditions = slices.Delete(all.Conditions, 0, 1)
	if propertiesOf(m, explorer.Options{Check: []string{"hw-advances"}, Fairness: "all"}) != nil {
		t.Error("an assumption that omits the fetches of one broker gets the reduction")
	}
}

// Each edit keeps the text under which reports list the condition.
func TestEditedConditionGetsTheOrdinarySearch(t *testing.T) {
	for part, edit := range map[string]func(*transition.Condition){
		"guard": func(c *transition.Condition) { c.When = nil },
		"steps": func(c *transition.Condition) { c.Steps[0] = "Fetch b2" },
		"code": func(c *transition.Condition) {
			c.When = func(transition.Ptr, model.Action, transition.Ptr) bool { return false }
		},
	} {
		m, o := mustBuild(t, repairs+elr+pair).m, explorer.Options{Check: []string{"hw-advances"}, Fairness: "gone"}
		if propertiesOf(m, o) == nil || propertiesOf(readonly.Watch(m), o) == nil {
			t.Fatal("the model's own assumption gets no reduction")
		}
		gone, _ := m.FairnessNamed("gone")
		if edit(&gone.Conditions[0]); propertiesOf(m, o) != nil {
			t.Errorf("an assumption gets the reduction after an edit of the %s of a condition", part)
		}
	}
}

func TestEditedModelGetsTheOrdinarySearch(t *testing.T) {
	for part, edit := range map[string]func(*transition.System){
		"action": func(m *transition.System) {
			m.Rules[m.Rule("Fetch")].Expand = func(transition.Ptr, *transition.Steps) {}
		},
		"action list":   func(m *transition.System) { m.Rules = m.Rules[:len(m.Rules)-1] },
		"initial state": func(m *transition.System) { m.Init = func(add func(transition.Ptr)) { add(m.New()) } },
		"symmetry":      func(m *transition.System) { m.Canonical = func(transition.Ptr) {} },
	} {
		m, o := mustBuild(t, repairs+elr+pair).m, explorer.Options{Check: []string{"hw-advances"}}
		if !m.IsShipped() || propertiesOf(m, o) == nil {
			t.Fatal("the shipped model gets no reduction")
		}
		if edit(m); m.IsShipped() || propertiesOf(m, o) != nil {
			t.Errorf("the model keeps its declarations after an edit of its %s", part)
		}
	}
}

func TestPrefixKeepsTheRankButNoAbstraction(t *testing.T) {
	prefixed, err := restrict.AfterReplication(mustBuild(t, repairs+elr+pair).m)
	if err != nil {
		t.Fatal(err)
	}
	o := explorer.Options{Check: []string{"hw-advances"}}
	properties := propertiesOf(prefixed.System, o)
	if properties == nil || levelsOf(prefixed.System, properties, o)[0].abstraction() != nil {
		t.Error("the first level is not the exact model")
	}
}

// An abstract model erases the roles of followers, which makes every broker look as if it had to recover.
func TestPremiseIsThatOfTheModel(t *testing.T) {
	for faults, want := range map[string]model.Verdict{"planned_elections=1": model.Vacuous, "process_crashes=1": model.Holds} {
		m := mustBuild(t, repairs+elr+"replicas=3 records=1 session_expirations=0 lag_timeouts=0 "+faults).m
		if got := mustCheck(t, t.Context(), m, explorer.Options{Check: []string{"broker-recovers"}}).Properties[0]; got.Verdict != want {
			t.Errorf("%s: got %s, want %s", faults, got.Verdict, want)
		}
	}
}

func TestNoBoundBlocksARestartInSteps(t *testing.T) {
	m := mustBuild(t, repairs+elr+pair+"records=0 lag_timeouts=0 process_crashes=1 restart=in-steps").m
	doubts := new(transition.ReductionFindings)
	got := mustCheck(t, transition.WithReductionFindings(t.Context(), doubts), m, explorer.Options{Check: []string{"broker-recovers"}}).Properties[0]
	if got.Verdict != model.Holds || doubts.Cycles != nil {
		t.Errorf("got %s (%s), and the failed audit %v", got.Verdict, got.Witness, doubts.Cycles)
	}
}

func TestRedefinedFairnessIsAnError(t *testing.T) {
	m := mustBuild(t, repairs+elr+pair).m
	p, _ := m.Property("hw-advances")
	p.Fair = &transition.Fairness{Name: "all"}
	_, err := Check(t.Context(), m, explorer.Options{Check: []string{p.Name}, Workers: 1})
	if _, ok := errors.AsType[*explorer.ModelError](err); !ok {
		t.Errorf("got %v, want a ModelError", err)
	}
}

func TestModelMayLackTheRuleThatCatchesUp(t *testing.T) {
	m := mustBuild(t, repairs+elr+pair).m
	m.Rules = slices.DeleteFunc(slices.Clone(m.Rules), func(r transition.Rule) bool { return r.Name == m.Cycles().CatchUp })
	m.Fairness = nil
	if got := mustCheck(t, t.Context(), m, explorer.Options{Check: []string{"offline-heals"}, Fairness: model.NoFairness}); got.Verdict != model.Violated {
		t.Errorf("got %s, want a violation", got.Verdict)
	}
}

func TestEveryBuiltinFairnessHasAReduction(t *testing.T) {
	m := mustBuild(t, repairs+elr+pair).m
	for _, name := range m.FairnessNames() {
		if propertiesOf(m, explorer.Options{Check: []string{"offline-heals"}, Fairness: name}) == nil {
			t.Errorf("the fairness assumption %s gets the ordinary search", name)
		}
	}
}

func TestEveryBuiltinPropertyHasAReduction(t *testing.T) {
	s := mustBuild(t, repairs+elr+pair)
	for _, name := range s.livenessProperties() {
		o := explorer.Options{Check: []string{name}}
		if properties := propertiesOf(s.m, o); properties == nil || levelsOf(s.m, properties, o)[0].abstraction() == nil {
			t.Errorf("%s has no abstract model", name)
		}
	}
}
