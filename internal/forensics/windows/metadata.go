package windows

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/forensics/dataloss"
	"mc/internal/forensics/kafkalog"
)

const unknown = kafkalog.Unknown

// metadata is one version of the controller's partition state, as far as the logs state it.
type metadata struct {
	leader, epoch, version               int32 // version is the partition epoch
	replicas, isr, elr, adding, removing ids

	assigned ids     // replicas, or an estimate if they are not stated
	moving   bool    // a reassignment is in progress, according to the last version that states it
	byLeader bool    // the leader requested this version with AlterPartition
	offsets  []int64 // offsets that the model needs to make a follower lag
	// inEpoch is the leader epoch of the broker that logged a version without an epoch.
	inEpoch int32
	source  *dataloss.Event
}

// statements returns what each event states about the partition's metadata.
func statements(events []dataloss.Event) (list []metadata) {
	epochs, shrinks := map[int32]int32{}, map[int32]*dataloss.Event{}
	for i := range events {
		e := &events[i]
		m := metadata{leader: e.Leader, epoch: e.LeaderEpoch, version: e.PartitionEpoch, inEpoch: unknown, source: e,
			replicas: e.Replicas, isr: e.ISR, elr: e.ELR, adding: e.Adding, removing: e.Removing}
		switch e.Kind {
		case kafkalog.BecomeLeader, kafkalog.BecomeFollower, kafkalog.StayLeader, kafkalog.StayFollower:
			epochs[e.Node] = e.LeaderEpoch
		case kafkalog.PartitionCreated, kafkalog.PartitionState:
		case kafkalog.PartitionChanged:
			if e.PreviousPartitionEpoch >= 0 && !e.Metadata {
				list = append(list, metadata{leader: e.PreviousLeader, epoch: e.PreviousLeaderEpoch, version: e.PreviousPartitionEpoch,
					replicas: e.PreviousReplicas, isr: e.PreviousISR, elr: e.PreviousELR, inEpoch: unknown, source: e})
			}
		case kafkalog.ISRUpdated:
			m.leader, m.epoch, m.byLeader = unknown, unknown, true
			if epoch, ok := epochs[e.Node]; ok {
				m.inEpoch = epoch
			}
			if s := shrinks[e.Node]; s != nil && s.Offset > 0 && !m.isr.differs(s.ISR) {
				m.offsets = []int64{s.Offset - 1, s.Offset}
			}
			delete(shrinks, e.Node)
		case kafkalog.ISRShrink:
			shrinks[e.Node] = e
			continue
		default:
			continue
		}
		if m.epoch >= 0 || m.version >= 0 {
			list = append(list, m)
		}
	}
	return list
}

// absorb adds what another statement says about the same version.
func (m *metadata) absorb(o *metadata) {
	if o.authority() > m.authority() {
		m.source = o.source
	}
	m.leader, m.epoch, m.inEpoch = max(m.leader, o.leader), max(m.epoch, o.epoch), max(m.inEpoch, o.inEpoch)
	m.replicas, m.isr, m.elr = m.replicas.or(o.replicas), m.isr.or(o.isr), m.elr.or(o.elr)
	m.adding, m.removing = m.adding.or(o.adding), m.removing.or(o.removing)
	m.byLeader = m.byLeader || o.byLeader
	m.offsets = append(m.offsets, o.offsets...)
}

// authority ranks the sources of a version for citation.
func (m *metadata) authority() int {
	switch e := m.source; {
	case e.Snapshot || e.Kind == kafkalog.PartitionState || m.version != e.PartitionEpoch:
		return 0 // The source was written later than the version.
	case e.ISR == nil:
		return 1
	case e.Line == 0:
		return 2
	case e.Metadata:
		return 4
	case e.Kind == kafkalog.PartitionChanged:
		return 5
	}
	return 3
}

// merge combines statements into one entry per version, oldest first.
func merge(stated []metadata) (versions []metadata) {
	byVersion, firstOfEpoch, leaders := map[int32]int{}, map[int32]int{}, map[int32]int32{}
	for _, m := range stated {
		if m.leader != unknown {
			leaders[m.epoch] = m.leader
		}
		if i, ok := byVersion[m.version]; ok {
			versions[i].absorb(&m)
		} else if m.version >= 0 {
			byVersion[m.version] = len(versions)
			versions = append(versions, m)
		}
	}
	for i, m := range versions {
		if first, ok := firstOfEpoch[m.epoch]; !ok || m.version < versions[first].version {
			firstOfEpoch[m.epoch] = i
		}
	}
	// Before Kafka 3.3, a role change does not state the partition epoch.
	for _, m := range stated {
		if m.version >= 0 {
			continue
		}
		if i, ok := firstOfEpoch[m.epoch]; ok && (versions[i].version < 0 || !versions[i].isr.differs(m.isr)) {
			versions[i].absorb(&m)
			continue
		}
		firstOfEpoch[m.epoch] = len(versions)
		versions = append(versions, m)
	}
	for i := range versions {
		m := &versions[i]
		if m.epoch < 0 {
			m.epoch = m.inEpoch
		}
		if leader, ok := leaders[m.epoch]; ok {
			m.leader = leader
		}
	}
	versions = slices.DeleteFunc(versions, func(m metadata) bool { return m.epoch < 0 })
	slices.SortFunc(versions, compareVersions)
	return versions
}

func compareVersions(a, b metadata) int {
	return cmp.Or(cmp.Compare(a.epoch, b.epoch), cmp.Compare(a.version, b.version))
}

// estimateAssignments sets the assigned field. Hosts are the brokers that logged the partition.
func estimateAssignments(versions []metadata, hosts ids) {
	upcoming := make([]ids, len(versions)+1) // the next stated assignment
	current := hosts
	for i, m := range slices.Backward(versions) {
		upcoming[i] = m.replicas.or(upcoming[i+1])
		current = m.replicas.or(current).with(m.isr...).with(m.removing...).without(m.adding)
	}
	var moving ids
	for i := range versions {
		m := &versions[i]
		if i > 0 && m.epoch != versions[i-1].epoch && m.isr != nil && !m.reassigning() {
			if upcoming[i] != nil && m.leader == versions[i-1].leader {
				moving = moving.with(current.without(upcoming[i])...)
			}
			current = current.without(moving.without(m.isr))
		}
		current = m.replicas.or(current).with(m.isr...).with(m.adding...)
		if m.leader >= 0 {
			current = current.with(m.leader)
		}
		if m.assigned = current; m.adding != nil {
			moving = m.adding.with(m.removing...)
		}
		m.moving = len(moving) > 0
	}
}

func (m *metadata) reassigning() bool { return len(m.adding)+len(m.removing) > 0 }

func (m *metadata) evidence() dataloss.Evidence {
	var facts []string
	switch {
	case m.leader >= 0:
		facts = append(facts, fmt.Sprintf("leader %d", m.leader))
	case m.leader == kafkalog.NoLeader:
		facts = append(facts, "no leader")
	}
	if m.epoch >= 0 {
		facts = append(facts, fmt.Sprintf("leader epoch %d", m.epoch))
	}
	if m.version >= 0 {
		facts = append(facts, fmt.Sprintf("partition epoch %d", m.version))
	}
	if m.isr != nil {
		facts = append(facts, "ISR "+m.isr.String())
	}
	if len(m.elr) > 0 {
		facts = append(facts, "ELR "+m.elr.String())
	}
	return cite(m.source, "The partition has %s.", strings.Join(facts, ", "))
}

func cite(e *dataloss.Event, format string, args ...any) dataloss.Evidence {
	return dataloss.Evidence{File: e.File, Line: e.Line, Time: e.Time, Text: fmt.Sprintf(format, args...)}
}
