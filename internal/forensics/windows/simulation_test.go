package windows

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"mc/internal/forensics/dataloss"
	"mc/internal/forensics/kafkalog"
	"mc/internal/test/testtier"
	"mc/model"
	"mc/model/kafka"
)

// weights make the faults of a random run rare compared with the protocol's own actions.
var weights = map[string]float64{
	"Learn": 300, "Fetch": 60, "Respond": 120, "AlterPartition": 300, "AlterPartitionAnswer": 900, "SendExpand": 900,
	"Register": 100, "Unfence": 15, "Start": 10, "Stop": 60, "CompleteReassignment": 100, "StopReplica": 300,
	"Produce": 8, "Fence": 1, "Kill": 0.5, "ShutDown": 1, "Elect": 2, "ElectUnclean": 20, "ProposeShrink": 2, "Reassign": 0.1,
	"PartialCrash": 0.2,
}

func realID(b int) int32 { return int32(907 - 100*b) }

func realIDs(set kafka.Set) []int32 {
	list := []int32{}
	for b := range kafka.MaxBrokers {
		if set.Has(b) {
			list = append(list, realID(b))
		}
	}
	return list
}

// simulation writes the events that a cluster would log for a run of the model.
type simulation struct {
	*machine
	dump   bool // include the metadata log
	terse  bool // log role changes as before Kafka 3.3
	events []dataloss.Event
	run    []string
}

func (x *simulation) log(kind kafkalog.Kind, s *kafka.State, b int) *dataloss.Event {
	e := dataloss.Event{Event: kafkalog.NewEvent(kind), File: "server.log", Line: len(x.run)}
	e.Node, e.Offset, e.HighWatermark = realID(b), int64(s.Brokers[b].Log.End)<<33, int64(s.Brokers[b].HW)<<33
	x.events = append(x.events, e)
	return &x.events[len(x.events)-1]
}

func (x *simulation) logMetadata(kind kafkalog.Kind, s *kafka.State, b int) {
	e, c := x.log(kind, s, b), &s.Controller
	e.Leader, e.LeaderEpoch, e.PartitionEpoch = kafkalog.NoLeader, 1000+int32(c.Epoch), 5000+int32(c.Version)
	if c.Leader != kafka.Nobody {
		e.Leader = realID(c.Leader.Index())
	}
	if x.terse && kind != kafkalog.PartitionState && kind != kafkalog.StayLeader {
		e.PartitionEpoch = unknown
		if kind == kafkalog.BecomeFollower {
			e.Leader = unknown
		}
	}
	switch kind {
	case kafkalog.PartitionState:
		e.ELR = realIDs(c.Elr)
		fallthrough
	case kafkalog.StayLeader:
		e.Replicas = realIDs(x.protocol.Replicas(c))
		fallthrough
	case kafkalog.BecomeLeader:
		e.ISR, e.Adding, e.Removing = realIDs(c.Isr), realIDs(c.Adding), realIDs(c.Removing)
	}
}

func (x *simulation) logStep(rule string, before, after *kafka.State) {
	if x.dump && before.Controller.Version != after.Controller.Version {
		x.logMetadata(kafkalog.PartitionState, after, 0)
	}
	for b := range x.protocol.Brokers {
		was, is := &before.Brokers[b], &after.Brokers[b]
		newRole := was.Role != is.Role || was.Epoch != is.Epoch
		switch {
		case *was == *is:
		case rule == "Start" && !after.Controller.Removed.Has(b):
			x.log(kafkalog.LogLoaded, after, b)
		case newRole && is.Role == kafka.Leader:
			x.logMetadata(kafkalog.BecomeLeader, after, b)
			x.events[len(x.events)-1].HighWatermark = int64(was.HW) << 33 // Kafka logs the line before it raises the high watermark.
		case newRole && is.Role == kafka.Follower:
			if *was == (kafka.Broker{}) && after.Controller.Adding.Has(b) {
				x.log(kafkalog.LogCreated, after, b)
			}
			x.logMetadata(kafkalog.BecomeFollower, after, b)
		case rule == "Learn" && is.Role == kafka.Leader:
			x.logMetadata(kafkalog.StayLeader, after, b)
		case rule == "Respond" && is.Log.End < was.Log.End:
			x.log(kafkalog.Truncated, after, b)
		case rule == "ProposeShrink":
			x.log(kafkalog.ISRShrink, after, b).ISR = realIDs(is.Request.Isr)
		case rule == "AlterPartitionAnswer" && is.Version != was.Version:
			e := x.log(kafkalog.ISRUpdated, after, b)
			e.ISR, e.PartitionEpoch = realIDs(is.Isr), 5000+int32(is.Version)
		}
	}
}

func (x *simulation) walk(random *rand.Rand, steps int) {
	s := x.initial
	x.logStep("", &kafka.State{}, &s)
	var chosen model.Transition[kafka.State]
	var total float64
	out := model.NewSteps(func(a model.Action, after *kafka.State) {
		weight := weights[x.model.Rules[a.Rule].Name]
		if total += weight; random.Float64()*total < weight {
			chosen.Action, chosen.After = a, *after
		}
	})
	for range steps {
		total = 0
		if x.model.Expand(&s, out); total == 0 {
			return
		}
		x.run = append(x.run, x.model.Text(chosen.Action))
		x.logStep(x.model.Rules[chosen.Action.Rule].Name, &s, &chosen.After)
		s = chosen.After
	}
}

func checkerFor(t *testing.T, release string, zooKeeper bool) *Checker {
	t.Helper()
	c, err := NewChecker(Options{MaxStates: 1 << 30})
	if err != nil {
		t.Fatal(err)
	}
	c.use(&cluster{release: release, zooKeeper: zooKeeper, latest: func(_, name string) (string, bool) {
		value, ok := map[string]string{minISRSetting: "2"}[name]
		return value, ok
	}})
	return c
}

// The model is the oracle: the logs of its own runs are never contradicted,
// even with missing lines, and the search explains nearly all complete logs.
func TestRandomRuns(t *testing.T) {
	testtier.Long(t)
	runs, explained := 0, 0
	for _, cluster := range [][2]string{{"4.1", kafka.KRaft}, {"3.7", kafka.KRaft}, {"3.5", kafka.KRaft}, {"3.7", kafka.ZooKeeper}, {"3.1", kafka.ZooKeeper}} {
		c := checkerFor(t, cluster[0], cluster[1] == kafka.ZooKeeper)
		constants := map[string]string{"generation": cluster[0], "controller": cluster[1], "replicas": "4", "initial_replicas": "3",
			"records": "12", "max_leader_epoch": "7", "process_crashes": "2", "controlled_shutdowns": "3", "session_expirations": "6", "session_recoveries": "6", "planned_elections": "3",
			"lag_timeouts": "2", "admin_unclean_elections": "1", "restart": "in-steps", "reassignment": "process", "reassignments": "1",
			"power_failures": "1", "partial_loss": "on"}
		if c.cluster.zooKeeper { // The real controller increments the leader epoch more often than the model's.
			constants["shrink_bumps_leader_epoch"] = "on"
		}
		m, err := c.machine(constants)
		if err != nil {
			t.Fatal(err)
		}
		for seed := range uint64(testtier.Pick(8, 100)) {
			t.Run(fmt.Sprint(cluster[0], "-", cluster[1], "-", seed), func(t *testing.T) {
				random := rand.New(rand.NewPCG(seed, 1))
				x := &simulation{machine: m, dump: seed%2 == 0, terse: cluster[0] == "3.1"}
				x.walk(random, 150)
				p := &dataloss.Partition{Findings: []dataloss.Finding{{Class: dataloss.Possible}}}
				r := c.check(t.Context(), p, x.events)
				verifyTraces(t, r)
				switch runs++; r.Verdict {
				case Explained:
					explained++
				case Contradicted:
					t.Errorf("%s\n%v", describe(r), x.run)
				default:
					t.Logf("%s\n%v", describe(r), x.run)
				}
				var some []dataloss.Event
				for _, e := range x.events {
					if random.IntN(3) > 0 {
						some = append(some, e)
					}
				}
				limited := *c
				limited.options.MaxStates = c.states + 300
				if r := limited.check(t.Context(), p, some); r.Verdict == Contradicted {
					t.Errorf("with missing lines: %s", describe(r))
				}
			})
		}
	}
	if t.Logf("explained %d of %d runs", explained, runs); explained*100 < runs*90 {
		t.Error("want at least 90% explained")
	}
}
