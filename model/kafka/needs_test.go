package kafka

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"mc/internal/test/testtier"
	"mc/model"
	"mc/model/kafka/internal/catalog"
	"mc/model/kafka/internal/protocol"
	"mc/model/transition"
)

// visible is an action with the main fields of its successor.
type visible struct {
	action     model.Action
	isr, elr   Set
	leader     protocol.BrokerID
	logs       [3]Log
	caches     [3]Cache
	watermarks [3]Offset
	knownIsrs  [3]Set
}

// walk returns the steps that are enabled along seeded walks, or nil if the constants are invalid.
func walk(t *testing.T, set map[string]string) (steps []visible) {
	m, _, err := Template.Build(set)
	if err != nil {
		return nil
	}
	random, stepper := rand.New(rand.NewPCG(1, 2)), transition.Of(m).NewStepper(transition.Exact)
	var next []State
	visit := func(step *transition.Step) {
		s := transition.As[State](step.State)
		v := visible{action: step.Action, isr: s.Controller.Isr, elr: s.Controller.Elr, leader: s.Controller.Leader}
		for i, b := range s.Brokers[:len(v.logs)] {
			v.logs[i], v.caches[i], v.watermarks[i], v.knownIsrs[i] = b.Log, b.Cache, b.HW, b.Isr
		}
		next, steps = append(next, *s), append(steps, v)
	}
	for i := range 1500 {
		if len(next) == 0 || i%50 == 0 {
			m.Init(func(s State) { next = []State{s} })
		}
		s := next[random.IntN(len(next))]
		next = next[:0]
		if err := stepper.Successors(transition.PtrOf(&s), visit); err != nil {
			t.Fatalf("%v: %v", set, err)
		}
	}
	return steps
}

// randomSettings returns valid constants with a few random faults and a few changed rules.
func randomSettings(random *rand.Rand) map[string]string {
	set := map[string]string{"generation": Generations[random.IntN(len(Generations))].Name,
		"replicas": []string{"2", "3"}[random.IntN(2)], "min_insync_replicas": "1", "records": "3", "session_expirations": "3"}
	for _, entries := range [][]catalog.Entry{catalog.Bounds, catalog.Options, catalog.Switches} {
		for range 5 {
			c := entries[random.IntN(len(entries))].Constant()
			texts := values(c)
			changed := with(set, c.Name, texts[random.IntN(len(texts))])
			if _, _, err := Template.Build(changed); err == nil {
				set = changed
			}
		}
	}
	return set
}

// actsWithoutItsNeeds reports whether a constant has a side effect that no survey relies on. The bound
// on a fault can enable a helper action, such as a flush. An idempotent producer cannot write after a gap.
func actsWithoutItsNeeds(c model.Constant) bool {
	isBound := slices.ContainsFunc(catalog.Bounds, func(e catalog.Entry) bool { return e.Name == c.Name })
	return isBound || c.Name == "idempotence"
}

// mc warns that a constant with an unmet need has no effect, and a survey of a release skips its search.
func TestConstantWithUnmetNeedHasNoEffect(t *testing.T) {
	testtier.Long(t)
	configurations := []map[string]string{
		{"generation": "2.1", "replicas": "2", "records": "2", "process_crashes": "1", "torn_writes": "on"},
		{"generation": "4.3", "replicas": "2", "records": "2", "planned_elections": "2", "out_of_range": "halt", "skip_divergence_check": "on"},
		{"generation": "4.3", "replicas": "2", "records": "1", "power_failures": "1", "dir_failures": "1", "load_error_stops_cleanly": "on"},
		{"generation": "kip-497", "replicas": "2", "min_insync_replicas": "1", "records": "3", "retentions": "2", "fetch_response_log_start": "after"},
		{"generation": "kip-966", "replicas": "2", "records": "1", "session_expirations": "3", "min_isr_changes": "1", "keep_last_known_leader": "on"},
	}
	random := rand.New(rand.NewPCG(131, 1))
	for range testtier.Pick(4, 200) {
		configurations = append(configurations, randomSettings(random))
	}
	reported := map[string]bool{}
	for _, set := range configurations {
		constants, _ := Template.Constants(set)
		resolved, _ := model.Resolve(constants, set)
		want := walk(t, set)
		if want == nil {
			t.Fatalf("%v is invalid", set)
		}
		for _, c := range constants {
			if reported[c.Name] || actsWithoutItsNeeds(c) || model.Unmet(constants, resolved, c.Needs) == nil {
				continue
			}
			for _, text := range values(c) {
				if text == c.Text(resolved[c.Name]) {
					continue
				}
				if got := walk(t, with(set, c.Name, text)); got != nil && !slices.Equal(got, want) {
					reported[c.Name] = true
					t.Errorf("%s=%s needs %q, but it changes the steps of %v", c.Name, text, c.Needs, set)
				}
			}
		}
	}
}

// In these configurations, a rule acts only after a long sequence of steps, which a random walk rarely takes.
func TestRuleThatChangesASearchHasItsNeedsMet(t *testing.T) {
	testtier.Long(t)
	const small = "replicas=2 min_insync_replicas=1 "
	for _, c := range []struct{ rule, first, second, settings string }{
		{"hw_position_must_be_local", "off", "on", small + "generation=3.7 records=1 remote_segment_copies=1 retentions=1 planned_elections=2 session_expirations=0 lag_timeouts=0"},
		{"out_of_range_empties_log", "off", "on", small + "generation=kip-903 records=2 remote_segment_copies=1 planned_elections=2 session_expirations=0 lag_timeouts=0 fence_fetch=off"},
		{"reset_lag_timer_for_isr_only", "off", "on", small + "generation=kip-497 records=2 max_leader_epoch=1"},
		{"reassignment", "at-once", "process", "generation=kip-966 replicas=3 initial_replicas=2 records=1 session_expirations=0"},
	} {
		t.Run(c.rule, func(t *testing.T) {
			set := map[string]string{}
			for setting := range strings.FieldsSeq(c.settings) {
				name, text, _ := strings.Cut(setting, "=")
				set[name] = text
			}
			const limit = 100_000
			first := reach(build(t, with(set, c.rule, c.first)), limit)
			second := reach(build(t, with(set, c.rule, c.second)), limit)
			if slices.Equal(first, second) {
				t.Fatalf("both values give the same %d states", len(first))
			}
			constants, _ := Template.Constants(set)
			resolved, _ := model.Resolve(constants, set)
			rule := constants[slices.IndexFunc(constants, func(k model.Constant) bool { return k.Name == c.rule })]
			if unmet := model.Unmet(constants, resolved, rule.Needs); unmet != nil {
				t.Errorf("the rule changes the states, but it needs %q", unmet)
			}
		})
	}
}
