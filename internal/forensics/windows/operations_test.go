package windows

import (
	"strings"
	"testing"

	"mc/internal/forensics/dataloss"
	"mc/internal/forensics/kafkalog"
)

// script builds the events of a partition by hand.
type script []dataloss.Event

func (s script) add(kind kafkalog.Kind, node int32, offset int64) script {
	e := dataloss.Event{Event: kafkalog.NewEvent(kind), Line: len(s) + 1}
	e.Node, e.Offset, e.HighWatermark = node, offset, offset
	return append(s, e)
}

func (s script) follow(node, leader, epoch, version int32, offset int64) script {
	s = s.add(kafkalog.BecomeFollower, node, offset)
	e := &s[len(s)-1]
	e.Leader, e.LeaderEpoch, e.PartitionEpoch = leader, epoch, version
	return s
}

// elect starts a leader epoch on all members of the ISR. The first member leads.
func (s script) elect(epoch, version int32, offset int64, isr ...int32) script {
	s = s.follow(isr[0], isr[0], epoch, version, offset)
	e := &s[len(s)-1]
	e.Kind, e.ISR, e.Adding, e.Removing = kafkalog.BecomeLeader, isr, ids{}, ids{}
	for _, id := range isr[1:] {
		s = s.follow(id, isr[0], epoch, version, offset)
	}
	return s
}

// update changes the ISR within a leader epoch.
func (s script) update(epoch, version int32, isr ...int32) script {
	s = s.elect(epoch, version, unknown, isr[0])
	s[len(s)-1].Kind, s[len(s)-1].ISR = kafkalog.StayLeader, isr
	return s
}

func (s script) reassign(adding, removing int32) script {
	s[len(s)-1].Adding, s[len(s)-1].Removing = ids{adding}, ids{removing}
	return s
}

func TestOperations(t *testing.T) {
	created := func(replicas ...int32) script { return script{}.elect(0, 0, 0, replicas...) }
	degraded := created(0, 1, 2).update(0, 1, 0, 1)
	for epoch := int32(1); epoch < 30; epoch++ {
		degraded = degraded.elect(epoch, epoch+1, int64(epoch)*100, epoch%2, 1-epoch%2)
	}
	for _, test := range []struct {
		name      string
		zooKeeper bool
		events    script
		uses      string // a bound that the trace needs
		loses     bool
	}{
		{name: "automatic unclean election", uses: "unclean_elections", loses: true,
			events: created(0, 1, 2).update(0, 1, 0, 1).update(0, 2, 0).elect(1, 3, 10, 2).follow(0, 2, 1, 3, 50).add(kafkalog.Truncated, 0, 10)},
		{name: "replaced disk", uses: "disk_replacements",
			events: created(0, 1).elect(1, 1, 10, 1, 0).update(1, 2, 1).add(kafkalog.LogCreated, 0, 0).follow(0, 1, 1, 2, 0).update(1, 3, 1, 0)},
		{name: "shortened log before the session expires", uses: "power_failures",
			events: created(0, 1).elect(1, 1, 10, 1, 0).add(kafkalog.LogLoaded, 0, 7).follow(0, 1, 1, 1, 7).update(1, 2, 1).update(1, 3, 1, 0)},
		{name: "reassignment", uses: "reassignments",
			events: created(0, 1).update(0, 1, 0, 1).reassign(2, 1).add(kafkalog.LogCreated, 2, 0).follow(2, 0, 0, 1, 0).elect(1, 2, 90, 0, 2)},
		{name: "single replica", uses: "controlled_shutdowns",
			events: created(0).add(kafkalog.LogLoaded, 0, 7).follow(0, -1, 1, 1, 7).elect(2, 2, 7, 0)},
		{name: "many epochs without one replica", uses: "planned_elections", events: degraded},
		{name: "ZooKeeper rolling restart", zooKeeper: true, uses: "controlled_shutdowns",
			events: created(0, 1, 2).elect(1, 1, 20, 0, 1).add(kafkalog.LogLoaded, 2, 15).follow(2, 0, 1, 1, 15).update(1, 2, 0, 1, 2).
				elect(2, 3, 40, 1, 2).add(kafkalog.LogLoaded, 0, 40).follow(0, 1, 2, 3, 40).update(2, 4, 1, 2, 0)},
	} {
		t.Run(test.name, func(t *testing.T) {
			p := &dataloss.Partition{}
			if test.loses {
				p.Findings = []dataloss.Finding{{Class: dataloss.Committed, First: 10, Last: 49,
					Election: &dataloss.Election{Leader: 2, LeaderEpoch: 1, Unclean: true}}}
			}
			r := checkerFor(t, "3.9.1", test.zooKeeper).check(t.Context(), p, test.events)
			if r.Verdict != Explained || loses(r) != test.loses {
				t.Fatalf("loses = %t, %s", loses(r), describe(r))
			}
			if constants := r.Best().Constants; positive(constants[test.uses]) == 0 {
				t.Errorf("the trace does not use %s: %v", test.uses, constants)
			}
			verifyTraces(t, r)
		})
	}
}

func TestBeyondTheModel(t *testing.T) {
	flapping := script{}
	for version := range int32(maxLines) {
		flapping = flapping.follow(1, 0, 0, version, 0)
	}
	for want, events := range map[string]script{
		"not modelled: The partition uses 6 brokers":                       script{}.elect(0, 0, 0, 1, 2, 3, 4, 5, 6),
		"not modelled: The logs show no stable ISR for more than 7 leader": script{}.elect(0, 0, 0, 1, 2).elect(50, 90, 0, 1, 2),
		"not modelled: The logs show no stable ISR for more than 500":      flapping,
		"not checked: The broker logs show no leader epoch":                nil,
		"not checked: The logs mix": script{}.elect(0, 0, 0, 1, 2).elect(1, 1, 0, 2, 1).
			add(kafkalog.LogCreated, 2, 0).elect(0, 0, 0, 2, 1),
	} {
		if got := describe(checkerFor(t, "3.9.1", false).check(t.Context(), &dataloss.Partition{}, events)); !strings.HasPrefix(got, want) {
			t.Errorf("got %s\nwant %s", got, want)
		}
	}
}
