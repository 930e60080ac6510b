package reduce_test

import (
	"cmp"
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/model"
	"mc/model/kafka"
	"mc/model/kafka/internal/protocol"
	"mc/model/transition"
)

func isDeposed(s *kafka.State, b int) bool {
	return s.Brokers[b].Role == protocol.Leader && !protocol.IsCurrentLeader(s, b)
}

// harmfulEdits change the step of broker b from s to next.
var harmfulEdits = map[string]struct {
	rule   string
	change func(s, next *kafka.State, b int)
}{
	"a deposed leader waits for only one follower": {"Fetch", func(s, next *kafka.State, b int) {
		if l := s.Brokers[b].Leader.Index(); isDeposed(s, l) {
			next.Brokers[l].HW = max(next.Brokers[l].HW, min(s.Brokers[b].Log.End, s.Brokers[l].Log.End))
		}
	}},
	"a deposed leader shrinks its ISR without the controller": {"ProposeShrink", func(s, next *kafka.State, b int) {
		if x := &next.Brokers[b]; isDeposed(s, b) {
			x.Isr, x.Change = x.Isr&^x.Change.Brokers, protocol.IsrChange{}
		}
	}},
	"a deposed leader sends its LEO as its high watermark once its successor serves": {"Fetch", func(s, next *kafka.State, b int) {
		l, successor := s.Brokers[b].Leader.Index(), s.Controller.Leader
		if isDeposed(s, l) && successor != protocol.NoBroker && protocol.IsCurrentLeader(s, successor.Index()) {
			next.Brokers[b].Response.HW = s.Brokers[l].Log.End
		}
	}},
	"a deposed leader commits its log when it crashes": {"Kill", func(s, next *kafka.State, b int) {
		if isDeposed(s, b) {
			next.Brokers[b].HW = s.Brokers[b].Log.End
		}
	}},
	"a new leader commits what the deposed leader has recorded for it": {"Learn", func(s, next *kafka.State, b int) {
		for l := range s.Brokers {
			if x := &next.Brokers[b]; x.Role == protocol.Leader && isDeposed(s, l) && s.Brokers[l].Remotes[b].End.Is(x.Log.End) {
				x.HW = x.Log.End
			}
		}
	}},
	"a follower of a past epoch trusts the records that it receives": {"Respond", func(s, next *kafka.State, b int) {
		if x := &next.Brokers[b]; x.Epoch != s.Controller.Epoch {
			x.HW = x.Log.End
		}
	}},
	"a crash with a pending response loses the log": {"Kill", func(s, next *kafka.State, b int) {
		if x := &next.Brokers[b]; s.Brokers[b].Response.HW > x.HW {
			x.Log = protocol.Log{}
		}
	}},
	"a leader commits alone while another broker is idle": {"Produce", func(s, next *kafka.State, b int) {
		for _, other := range s.Brokers[:3] {
			if x := &next.Brokers[b]; other.Role == protocol.Idle {
				x.HW = x.Log.End
			}
		}
	}},
	"a restarted broker trusts its log if the leader already serves": {"Learn", func(s, next *kafka.State, b int) {
		if x := &next.Brokers[b]; s.Brokers[b].Role == protocol.Idle && x.Leader != protocol.NoBroker && protocol.IsCurrentLeader(s, x.Leader.Index()) {
			x.HW = x.Log.End
		}
	}},
	"a leader forgets its pending expansion when it appends": {"Produce", func(_, next *kafka.State, b int) {
		if x := &next.Brokers[b]; x.Change.Kind == protocol.Expand {
			x.Change = protocol.IsrChange{}
		}
	}},
}

// The coarse model or its audit must catch each edit alone, without the engine's search of the first unreduced levels.
func TestCoarseModelCatchesHarmfulEdits(t *testing.T) {
	testtier.Long(t)
	options := explorer.Options{Check: guarantees, Symmetry: true, Workers: 1, StopAtFirst: true}
	for name, e := range harmfulEdits {
		plain := editedWith(t, nil, e.rule, e.change)
		transition.SetAbstraction(plain, nil)
		if r, err := explorer.Check(t.Context(), plain, options); err != nil || r.Verdict != model.Violated {
			t.Errorf("%s: the edit is harmless (%v)", name, err)
		}
		for _, replicas := range testtier.Pick([]string{"3"}, []string{"3", "4"}) {
			m := editedWith(t, constants{"replicas": replicas}, e.rule, e.change)
			if passesCoarsely(t, m) || searchCoarsely(t, m, guarantees...).Verdict == model.Holds {
				t.Errorf("%s: the coarse model passes with %s replicas", name, replicas)
			}
		}
	}
}

// passesCoarsely reports whether the guarantees hold in the coarse model, and both of its audits accept it.
func passesCoarsely(t *testing.T, m *model.Model[kafka.State]) bool {
	t.Helper()
	r, err := explorer.CheckSystem(t.Context(), transition.Of(m).Coarse(nil), explorer.Options{Check: guarantees, Symmetry: true, Workers: 1, StopAtFirst: true})
	return err == nil && r.Verdict == model.Holds && transition.Of(m).Abstraction().Coarser.Audit(r.States.Distinct, 4) == nil
}

// The sample of the audit seldom has a partial commit of four replicas.
func TestCoarseSearchAuditsItsOwnStates(t *testing.T) {
	testtier.Long(t)
	for _, harmful := range []bool{false, true} {
		m := editedWith(t, constants{"replicas": "4", "records": "2", "process_crashes": "0"}, "Fetch", func(s, next *kafka.State, b int) {
			l := s.Brokers[b].Leader.Index()
			if x := &next.Brokers[l]; harmful && isDeposed(s, l) && x.HW > s.Brokers[l].HW {
				x.HW = x.Log.End
			}
		})
		if passesCoarsely(t, m) == harmful {
			t.Errorf("harmful=%v: the coarse search has the wrong result", harmful)
		}
	}
}

// A shrink can itself end the leader epoch, and the leader cannot receive that response any earlier.
func TestCoarseAuditSeesTheResponseThatEndsAnEpoch(t *testing.T) {
	testtier.Long(t)
	for name, change := range map[string]func(x *protocol.Broker, b int){
		"the leader leads alone":     func(x *protocol.Broker, b int) { x.Isr, x.Change = protocol.SetOf(b), protocol.IsrChange{} },
		"the leader commits its log": func(x *protocol.Broker, _ int) { x.HW = x.Log.End },
		"no edit":                    func(*protocol.Broker, int) {},
	} {
		m := editedWith(t, constants{"shrink_bumps_leader_epoch": "on"}, "AlterPartitionAnswer", func(s, next *kafka.State, b int) {
			if x := &s.Brokers[b]; x.Role == protocol.Leader && x.Request.Epoch == x.Epoch && x.Request.Answer == protocol.NewLeaderEpoch {
				change(&next.Brokers[b], b)
			}
		})
		if err := transition.Of(m).Abstraction().Coarser.Audit(5_000, 4); (err == nil) != (name == "no edit") {
			t.Errorf("%s: the audit returns %v", name, err)
		}
	}
}

func TestAuditIsTheSameForAnyWorkers(t *testing.T) {
	testtier.Long(t)
	var want string
	for _, workers := range []int{1, 3, 16} {
		m := editedWith(t, constants{}, "Fetch", func(s, next *kafka.State, b int) {
			if l := s.Brokers[b].Leader.Index(); isDeposed(s, l) {
				next.Brokers[l].HW = s.Brokers[l].Log.End
			}
		})
		err := transition.Of(m).Abstraction().Coarser.Audit(5_000, workers)
		if err == nil {
			t.Fatalf("%d workers: the edited model passes", workers)
		}
		if want = cmp.Or(want, err.Error()); err.Error() != want {
			t.Errorf("%d workers: got %q, want %q", workers, err, want)
		}
	}
}

// The coarse model moves a deposed leader's steps before the election, so the election must not depend on them.
func TestCoarseAuditSeesEditedElections(t *testing.T) {
	testtier.Long(t)
	for name, change := range map[string]func(s, next *kafka.State){
		"the election waits until the leader has committed its log": func(s, next *kafka.State) {
			if l := s.Controller.Leader; l != protocol.NoBroker && s.Brokers[l.Index()].HW != s.Brokers[l.Index()].Log.End {
				*next = *s
			}
		},
		"the election forgets the committed records": func(_, next *kafka.State) { next.Ghosts.Committed = protocol.Log{} },
		"the election unfences every broker":         func(_, next *kafka.State) { next.Controller.Fenced = 0 },
		"no edit":                                    func(_, _ *kafka.State) {},
	} {
		m := editedWith(t, constants{"planned_elections": "1"}, "Elect", func(s, next *kafka.State, _ int) { change(s, next) })
		if err := transition.Of(m).Abstraction().Coarser.Audit(5_000, 4); (err == nil) != (name == "no edit") {
			t.Errorf("%s: the audit returns %v", name, err)
		}
	}
}
