package reduce_test

import (
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
	invariants "mc/invariants/kafka"
	"mc/model"
	"mc/model/kafka"
	"mc/model/kafka/script"
	"mc/model/predicate"
	"mc/model/transition"
)

const ackedIsLost = "true_leader != none and not (log(true_leader) contains acked)"

var legacyMode = constants{"truncation": "fenced-high-watermark", "elr": "off"}

// withPredicate builds the design with one record and an invariant named "own".
func withPredicate(t *testing.T, never string, sets ...constants) *model.Model[kafka.State] {
	t.Helper()
	template := predicate.Template(*invariants.Template, script.Ask, []predicate.Question{{Name: "own", Text: never}})
	m, _, err := template.Build(merged(design, constants{"records": "1", "track_acks": "with-hw"}, merged(sets...)))
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func TestAbstractionReachesEveryAcknowledgment(t *testing.T) {
	testtier.Long(t)
	for _, set := range []constants{
		{"acks": "any"},
		legacyMode,
		{"min_insync_replicas": "3"},
		{"replicas": "2", "records": "2", "power_failures": "1"},
		{"replicas": "2", "records": "2", "generation": "kip-903"},
		{"replicas": "2", "records": "2", "planned_elections": "2", "fail_produce_on_leader_change": "off"},
	} {
		for _, tracking := range []string{"with-hw", "separate"} {
			m := withPredicate(t, ackedIsLost, set, constants{"track_acks": tracking})
			if problem := unsimulated(t, m, testtier.Pick(8_000, 200_000)); problem != "" {
				t.Errorf("%v, %s: %s", set, tracking, problem)
			}
			if err := transition.Of(m).Abstraction().Audit(0, 4); err != nil && isReduced(m) {
				t.Errorf("%v, %s: %v", set, tracking, err)
			}
		}
	}
}

func isReduced(m *model.Model[kafka.State]) bool {
	sys := transition.Of(m)
	return sys.Abstract(sys.Parts("own")) != nil
}

func TestErasedAcknowledgmentsAreCaught(t *testing.T) {
	m := withPredicate(t, ackedIsLost, constants{"replicas": "2"})
	abstraction := transition.Of(m).Abstraction()
	erase := abstraction.Erase
	abstraction.Erase = func(s transition.Ptr) {
		erase(s)
		transition.As[kafka.State](s).Ghosts.AckedAll = 0
	}
	if unsimulated(t, m, 1_000) == "" {
		t.Error("the comparison accepts an abstraction that forgets acknowledgments")
	}
}

func TestAcknowledgmentPredicatesKeepVerdicts(t *testing.T) {
	testtier.Long(t)
	for _, c := range []struct {
		never string
		set   constants
	}{
		{ackedIsLost, constants{"replicas": "2", "process_crashes": "1"}},
		{ackedIsLost, merged(legacyMode, constants{"lag_timeouts": "0"})},
		{"true_leader != none and not (log(true_leader) contains acked_by_leader)", constants{"acks": "1"}},
		{"v in refused_after_append and v in committed", constants{"replicas": "2", "track_acks": "separate"}},
		{"v in waiting(b) and b != leader", nil},
	} {
		m := withPredicate(t, c.never, c.set)
		difference, decided, spurious := compareVerdicts(t, m, []string{"own"}, 500_000)
		if !isReduced(m) || difference != "" || !decided || spurious {
			t.Errorf("%s, %v: reduced=%v, decided=%v, spurious=%v %s", c.never, c.set, isReduced(m), decided, spurious, difference)
		}
	}
	if isReduced(withPredicate(t, ackedIsLost, constants{"track_acks": "separate", "min_insync_replicas": "3"})) {
		t.Error("the search is reduced although a response can read an erased expansion")
	}
}

func TestAckedTakesAtMostTwiceTheStates(t *testing.T) {
	testtier.Long(t)
	states := func(property, tracking string) uint64 {
		m := withPredicate(t, ackedIsLost, constants{"track_acks": tracking, "process_crashes": "1"})
		r, err := explorer.Check(t.Context(), m, explorer.Options{Check: []string{property}, Symmetry: true, Workers: 1})
		if err != nil {
			t.Fatal(err)
		}
		if verdict := r.Properties[0].Verdict; verdict != model.Holds {
			t.Fatalf("%s is %s", property, verdict)
		}
		return r.States.Distinct
	}
	if own, builtIn := states("own", "with-hw"), states("committed-on-leader", "off"); own > 2*builtIn {
		t.Errorf("the predicate takes %d states, and the built-in invariant takes %d", own, builtIn)
	}
}
