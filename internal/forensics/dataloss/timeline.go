package dataloss

import (
	"cmp"
	"maps"
	"slices"
	"sort"

	"mc/internal/forensics/kafkalog"
)

// maxScan bounds the searches among the neighbors of an epoch or a role, which
// keeps the analysis linear. A search that stops early clears nothing.
const maxScan = 200

// epoch is what all nodes logged about one leader epoch.
type epoch struct {
	number int32
	leader int32
	at     int64 // the time of the earliest message
	// dated reports that a message marks the beginning of the epoch.
	dated   bool
	start   *role  // the leader's first message
	unclean *Event // the controller's message about an unclean election
	// clean reports that the controller chose the leader from the ISR or ELR.
	clean bool
	// lastKnown reports that the unclean election chose the last known leader.
	lastKnown bool
	// firstChange is the lowest partition epoch in any message.
	firstChange int32
	states      []isrState
	isr         *Event // the last message with the ISR
	replicas    []int32
	// predecessor is the last earlier epoch in which a leader may have served.
	predecessor *epoch
	// risky reports that the leader may lack committed records.
	risky bool
	// recovery is the leader's first role after a lapse, if the leader has not
	// caught up with a holder since.
	recovery *role
}

// timeline is one incarnation of a partition, arranged by leader epoch.
type timeline struct {
	report    *Report
	partition *Partition
	events    []*Event
	replicas  []*replica // by id
	epochs    []*epoch   // by number
	byNumber  map[int32]*epoch
	custody   custody
	// deleting reports that the timeline ends with the deletion of the topic.
	deleting bool
	// loggedDeletion is the time of that deletion on the controller's clock, or never.
	loggedDeletion int64
	// topicEnd is the time of the first sign that the topic has ended, or never. It is 0 if unknown.
	topicEnd int64
	// covered is the first epoch that began within the brokers' logs.
	covered  int64
	findings []finding // in the period
	losses   []finding // all Committed findings
	// spent holds the high watermarks that already prove a loss. A broker can
	// repeat such a value in later epochs, until it truncates.
	spent map[watermark]bool
}

type watermark struct {
	broker int32 // unknown for any broker
	offset int64
}

func newTimeline(r *Report, p *Partition, events []*Event) *timeline {
	t := &timeline{report: r, partition: p, events: events, byNumber: map[int32]*epoch{}, spent: map[watermark]bool{}}
	var current *replica
	var unplaced []*Event
	for _, e := range events {
		number := e.LeaderEpoch
		switch e.Kind {
		case kafkalog.Unrecognized:
			continue
		case kafkalog.PartitionCreated, kafkalog.PartitionState, kafkalog.PartitionChanged, kafkalog.UncleanElection:
			if number < 0 && e.isUnclean() && e.PreviousLeaderEpoch >= 0 {
				number = e.PreviousLeaderEpoch + 1
			}
			if number >= 0 {
				t.note(number, e, nil)
				// A controller announces an election just before it logs the change.
				if n := len(unplaced) - 1; n >= 0 && unplaced[n].Node == e.Node && unplaced[n].Leader == e.Leader && e.at-unplaced[n].at < minSkew {
					unplaced = unplaced[:n]
				}
			} else if e.isUnclean() && e.Leader >= 0 {
				unplaced = append(unplaced, e)
			}
			continue
		}
		if e.Node < 0 {
			continue
		}
		if current == nil || current.id != e.Node {
			current = &replica{id: e.Node, epoch: unknown}
			t.replicas = append(t.replicas, current)
		}
		current.read(e)
		switch {
		case e.Kind == kafkalog.ISRUpdated && current.epoch >= 0:
			t.note(current.epochOfChange(e), e, nil)
		case number >= 0 && e.isRole():
			t.note(number, e, current.lastRole())
		case number >= 0 && (e.Kind == kafkalog.StayLeader || e.Kind == kafkalog.StayFollower):
			t.note(number, e, nil)
		}
	}
	t.epochs = slices.SortedFunc(maps.Values(t.byNumber), func(a, b *epoch) int { return cmp.Compare(a.number, b.number) })
	for i, e := range unplaced {
		if i >= maxScan || !t.placeByTime(e) {
			t.gap(e.at, e.at, gapUncleanNotCovered)
		}
	}
	for _, r := range t.replicas {
		t.noteEmptyStart(r)
	}
	t.assessElections()
	t.traceCustody()
	return t
}

// note adds a message to an epoch. The role is nil for other kinds of message.
func (t *timeline) note(number int32, e *Event, r *role) {
	ep := t.byNumber[number]
	if ep == nil {
		ep = &epoch{number: number, leader: unknown, firstChange: unknown}
		t.byNumber[number] = ep
	}
	if ep.at == 0 || e.at != 0 && e.at < ep.at {
		ep.at = e.at
	}
	if ep.leader == unknown {
		ep.leader = e.Leader
	}
	if r != nil && (r.PreviousLeaderEpoch != number || e.Kind == kafkalog.BecomeFollower) {
		ep.dated = ep.dated || !r.restarted || number == 0 && e.PartitionEpoch <= 0 && r.damage != nil
	}
	if e.Kind == kafkalog.BecomeLeader && ep.start == nil {
		ep.start, ep.leader = r, e.Node
	}
	ep.dated = ep.dated || e.isElection() && !e.mayBeReplayed()
	if e.isUnclean() && (ep.unclean == nil || !e.Metadata && (ep.unclean.Metadata || ep.unclean.Kind == kafkalog.UncleanElection)) {
		ep.unclean = e
	}
	if e.isElection() && (slices.Contains(e.PreviousISR, e.Leader) || slices.Contains(e.PreviousELR, e.Leader)) {
		ep.clean = true
	}
	ep.lastKnown = ep.lastKnown || e.isUnclean() && slices.Equal(e.PreviousLastKnownELR, []int32{e.Leader})
	if e.PartitionEpoch >= 0 && (ep.firstChange == unknown || e.PartitionEpoch < ep.firstChange) {
		ep.firstChange = e.PartitionEpoch
	}
	if e.ISR != nil {
		ep.addState(e, r)
	}
	if e.ISR != nil && (ep.isr == nil || e.PartitionEpoch >= ep.isr.PartitionEpoch) {
		ep.isr = e
	}
	if len(e.Replicas) > 0 && (ep.replicas == nil || ep.isr == e) {
		ep.replicas = e.Replicas
	}
}

// addState keeps a message that gives the ISR. The role may be nil.
func (ep *epoch) addState(e *Event, r *role) {
	s := isrState{Event: e, epoch: ep, order: e.PartitionEpoch}
	if e.Kind == kafkalog.BecomeLeader && (r == ep.start || r.restarted) {
		s.role = r
	}
	if n := len(ep.states) - 1; s.order == unknown && n >= 0 && ep.states[n].Node == e.Node && r != ep.start {
		s.order = ep.states[n].order
	}
	ep.states = append(ep.states, s)
}

// placeByTime assigns an unclean election that states no leader epoch to the
// nearest epoch whose leader started alone in the ISR.
func (t *timeline) placeByTime(e *Event) bool {
	var best *epoch
	nearest := int64(60 * second)
	for _, ep := range t.epochs {
		if ep.start == nil || len(ep.start.ISR) != 1 || e.Leader != ep.leader {
			continue
		}
		if distance := max(ep.at-e.at, e.at-ep.at); distance < nearest {
			best, nearest = ep, distance
		}
	}
	if best != nil && best.unclean == nil {
		best.unclean = e
	}
	return best != nil
}

func (t *timeline) assessElections() {
	var served *epoch
	var assignment []int32
	for _, ep := range t.epochs {
		if ep.replicas == nil {
			ep.replicas = assignment
		}
		ep.predecessor, assignment = served, ep.replicas
		// An unclean election leaves only the leader in the ISR. Controllers
		// also label some changes UNCLEAN that complete a reassignment.
		if ep.leader == kafkalog.NoLeader || ep.start != nil && len(ep.start.ISR) > 1 && !ep.start.restarted && ep.start.PreviousLeaderEpoch != ep.number {
			ep.unclean = nil
		}
		ep.risky = ep.unclean != nil
		if ep.start != nil && !ep.provisional() || ep.leader >= 0 && served == nil {
			served = ep
		}
	}
}

// provisional reports whether the leader may have acted on old metadata. A
// broker that restarts within its session briefly resumes its old role, although
// it is fenced and another member of the ISR is about to replace it.
func (ep *epoch) provisional() bool {
	return ep.number > 0 && ep.start.restarted && len(ep.start.ISR) > 1
}

func (t *timeline) replica(id int32) *replica {
	if i, ok := slices.BinarySearchFunc(t.replicas, id, func(r *replica, id int32) int { return cmp.Compare(r.id, id) }); ok {
		return t.replicas[i]
	}
	return nil
}

// between returns the known epochs above low, up to and including high.
func (t *timeline) between(low, high int32) []*epoch {
	above := func(n int32) int {
		return sort.Search(len(t.epochs), func(i int) bool { return t.epochs[i].number > n })
	}
	return t.epochs[above(min(low, high)):above(high)]
}

func (t *timeline) lastEpoch() *epoch {
	if len(t.epochs) == 0 {
		return nil
	}
	return t.epochs[len(t.epochs)-1]
}

// replicasAt returns the assignment in ep, which may be nil. If no message gives
// the assignment, it returns the brokers that had not deleted their replica.
func (t *timeline) replicasAt(ep *epoch) []int32 {
	if ep != nil && ep.replicas != nil {
		return ep.replicas
	}
	var ids []int32
	for _, r := range t.replicas {
		if !r.deleted || ep != nil && r.epoch >= ep.number {
			ids = append(ids, r.id)
		}
	}
	return ids
}
