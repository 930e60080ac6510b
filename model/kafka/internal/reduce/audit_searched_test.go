package reduce_test

import (
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/model"
	"mc/model/kafka"
	"mc/model/kafka/internal/protocol"
	"mc/model/transition"
)

// copies returns the number of ISR members that have a leader's whole log, as far as the leader knows.
func copies(leader *protocol.Broker) int {
	n := 1
	for f, recorded := range leader.Remotes {
		if leader.Isr.Has(f) && recorded.End.AtLeast(leader.Log.End) {
			n++
		}
	}
	return n
}

// hasPartialQuorum reports whether three replicas have records that the leader has not committed.
func hasPartialQuorum(x *protocol.Broker) bool {
	return x.Role == protocol.Leader && x.HW < x.Log.End && copies(x) >= 3
}

// In each edit, a broker commits its log in a step that a reduction hides. Most need four replicas.
var hiddenSteps = map[string]struct {
	rule       string
	onlyCoarse bool // the reduced model takes the step
	commits    func(s *kafka.State, b int) bool
}{
	"a demotion reads the recorded offsets": {"Learn", true, func(s *kafka.State, b int) bool {
		return isDeposed(s, b) && hasPartialQuorum(&s.Brokers[b])
	}},
	"a demotion reads a pending expansion": {"Learn", true, func(s *kafka.State, b int) bool {
		x := &s.Brokers[b]
		return isDeposed(s, b) && x.Change.Kind == protocol.Expand && x.Isr.Len() > 1 && copies(x) == x.Isr.Len()
	}},
	"a demotion reads a pending shrink": {"Learn", false, func(s *kafka.State, b int) bool {
		x := &s.Brokers[b]
		return isDeposed(s, b) && hasPartialQuorum(x) && x.Change.Kind == protocol.Shrink
	}},
	"a crash reads a pending shrink": {"Kill", false, func(s *kafka.State, b int) bool {
		x := &s.Brokers[b]
		return isDeposed(s, b) && hasPartialQuorum(x) && x.Change.Kind == protocol.Shrink
	}},
	"a deposed leader acts on a rejection": {"AlterPartitionAnswer", false, func(s *kafka.State, b int) bool {
		x := &s.Brokers[b]
		return isDeposed(s, b) && hasPartialQuorum(x) && x.Request.Answer == protocol.StaleRequest
	}},
	"a crash reads a rejection that is in flight": {"Kill", false, func(s *kafka.State, b int) bool {
		x := &s.Brokers[b]
		return hasPartialQuorum(x) && x.Request.Answer == protocol.StaleRequest
	}},
	"a deposed leader that has lost a follower reads its offsets": {"Kill", false, func(s *kafka.State, b int) bool {
		x, departed := &s.Brokers[b], false
		for f, other := range s.Brokers {
			departed = departed || x.Isr.Has(f) && other.Epoch > x.Epoch
		}
		return departed && hasPartialQuorum(x)
	}},
	"a demotion reads offsets that cannot raise the high watermark": {"Learn", false, func(s *kafka.State, b int) bool {
		x, empty := &s.Brokers[b], 0
		for _, recorded := range x.Remotes {
			empty += int(protocol.Bit(recorded.End.Is(0)))
		}
		return isDeposed(s, b) && empty == 3 && x.Log.End > 0
	}},
}

// searchAudit returns the first error of the audit of searched states. The search checks no guarantee that could end it.
func searchAudit(t *testing.T, abstract *transition.System) (failure error) {
	t.Helper()
	abstract.OnFailedAudit(func(err error) { failure = err })
	abstract.SetAuditWorkers(4)
	abstract.Properties = []transition.Property{{Name: "audited", Kind: model.Always, State: func(transition.Ptr) error { return failure }}}
	if _, err := explorer.CheckSystem(t.Context(), abstract, explorer.Options{Symmetry: true, Workers: 1}); err != nil {
		t.Fatal(err)
	}
	return failure
}

// The sample and the first unreduced levels take no part in this test.
func TestSearchedStatesShowHiddenSteps(t *testing.T) {
	for name, e := range hiddenSteps {
		t.Run(name, func(t *testing.T) {
			testtier.Long(t)
			m := editedWith(t, constants{"replicas": "4", "session_expirations": "1"}, e.rule, func(s, next *kafka.State, b int) {
				if e.commits(s, b) {
					next.Brokers[b].HW = s.Brokers[b].Log.End
				}
			})
			sys := transition.Of(m)
			if searchAudit(t, sys.Coarse(nil)) == nil || sys.Abstraction().Coarser.Audit(0, 4) == nil {
				t.Error("the coarse model passes its audit")
			}
			if !e.onlyCoarse && (searchAudit(t, sys.Abstract(nil)) == nil || sys.Abstraction().Audit(0, 4) == nil) {
				t.Error("the reduced model passes its audit")
			}
		})
	}
}

// The reduced model erases the offset when the follower leaves the ISR, several steps before its next fetch.
func TestAuditRejectsAFetchThatKeepsAStaleOffset(t *testing.T) {
	testtier.Long(t)
	set := constants{"replicas": "3", "records": "1", "process_crashes": "0", "power_failures": "1"}
	m := editedWith(t, set, "Fetch", func(s, next *kafka.State, f int) {
		l := s.Brokers[f].Leader.Index()
		if recorded := s.Brokers[l].Remotes[f].End; !s.Brokers[l].Isr.Has(f) && recorded.AtLeast(s.Brokers[f].Log.End+1) {
			next.Brokers[l].Remotes[f].End = recorded
		}
	})
	if searchAudit(t, transition.Of(m).Abstract(nil)) == nil {
		t.Error("the reduced model passes its audit although a recorded offset never falls")
	}
}

// A searched state may be unreachable in the unreduced model, which must not cause a false alarm.
func TestAuditAcceptsSearchedStates(t *testing.T) {
	r := newRand()
	for i := range max(*configurations, testtier.Few(testtier.Pick(40, 1000))) {
		draw := randomReducible
		if i%2 == 0 {
			draw = randomCoarse
		}
		set, m := draw(r)
		for _, abstract := range []*transition.System{transition.Of(m).Abstract(nil), transition.Of(m).Coarse(nil)} {
			if abstract == nil {
				continue
			}
			var failure error
			abstract.OnFailedAudit(func(err error) { failure = err })
			options := explorer.Options{Check: guarantees, KeepGoing: true, Symmetry: m.Canonical != nil, Workers: 1, MaxStates: testtier.Pick[uint64](10_000, 100_000)}
			if _, err := explorer.CheckSystem(t.Context(), abstract, options); err != nil || failure != nil {
				t.Errorf("%v: got the error %v and the failed audit %v", set, err, failure)
			}
		}
	}
}
