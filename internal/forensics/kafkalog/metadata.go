package kafkalog

import (
	"bytes"
	"errors"
	"strconv"
	"time"
)

// MetadataReader reads one file of the KRaft metadata log. The zero value is
// ready to use. Its records hold only what each record states: pass the records
// of all files to ResolveMetadata to get topic names and epochs.
type MetadataReader struct {
	positioned bool  // whether offset is known
	offset     int64 // of the next record
	time       time.Time
	raftEpoch  int64
	batch      int

	snapshot    bool
	snapshotEnd int64 // 0 if unknown

	covered    *offsetRange
	newSegment bool
	// afterHeader reports that the last record of a dump began with its offset.
	afterHeader bool
}

// Time returns the time of the last batch or record, relevant or not.
func (m *MetadataReader) Time() time.Time { return m.time }

// offsetRange is a part of the metadata log that a reader has seen.
type offsetRange struct{ first, last int64 }

// startFile begins a segment or snapshot. A snapshot's name gives its end offset.
func (m *MetadataReader) startFile(path []byte) {
	*m = MetadataReader{covered: m.covered, newSegment: true, batch: m.batch}
	base := path[bytes.LastIndexAny(path, `/\`)+1:]
	const digits = 20
	if m.snapshot = contains(base, ".checkpoint"); m.snapshot && len(base) > digits && base[digits] == '-' {
		m.snapshotEnd, _ = strconv.ParseInt(string(base[:digits]), 10, 64)
	}
}

// seek moves to an offset. A jump between segments is a gap. A jump within a
// segment is not, because users filter the frequent no-op records out of dumps.
func (m *MetadataReader) seek(offset int64) {
	m.offset, m.positioned = offset, true
	if m.snapshot {
		return
	}
	if m.covered == nil || offset < m.covered.last || m.newSegment && offset != m.covered.last+1 {
		m.covered = &offsetRange{first: offset}
	}
	m.covered.last, m.newSegment = offset, false
}

// recordType is the API key of a metadata record.
type recordType uint64

const (
	registerBrokerRecord     recordType = 0
	unregisterBrokerRecord   recordType = 1
	topicRecord              recordType = 2
	partitionRecord          recordType = 3
	configRecord             recordType = 4
	partitionChangeRecord    recordType = 5
	fenceBrokerRecord        recordType = 7
	unfenceBrokerRecord      recordType = 8
	removeTopicRecord        recordType = 9
	featureLevelRecord       recordType = 12
	registrationChangeRecord recordType = 17
	clearELRRecord           recordType = 28
)

// Resource types of a configRecord.
const (
	topicResource  = 2
	brokerResource = 4
)

// recordData has the fields of all supported records, named as in Kafka's schemas.
type recordData struct {
	Name, Value, TopicName, TopicID, ResourceName, IncarnationID string

	PartitionID, Leader, LeaderEpoch, PartitionEpoch int32
	Replicas, ISR, AddingReplicas, RemovingReplicas  []int32
	EligibleLeaderReplicas, LastKnownELR             []int32

	BrokerID, ID                 int32
	BrokerEpoch, Epoch           int64
	Fenced, InControlledShutdown flagChange

	LeaderRecoveryState, ResourceType int8
	FeatureLevel                      int16
}

func newRecordData() recordData {
	return recordData{
		PartitionID: Unknown, Leader: Unknown, LeaderEpoch: Unknown, PartitionEpoch: Unknown,
		BrokerID: Unknown, ID: Unknown, BrokerEpoch: Unknown, Epoch: Unknown, LeaderRecoveryState: -1,
	}
}

// flagChange is 1 to set a flag, -1 to clear it and 0 to keep it.
type flagChange int8

// UnmarshalJSON ignores the Boolean fields of the same names in a registration.
func (f *flagChange) UnmarshalJSON(b []byte) error {
	if n, _, ok := cutInt[int32](b); ok {
		*f = flagChange(n)
	}
	return nil
}

// record converts the data at the reader's position. It returns nil for a record
// that does not concern replication.
func (m *MetadataReader) record(t recordType, d *recordData) (*Record, error) {
	r := &Record{Event: emptyEvent, Time: m.time, MetadataOffset: Unknown, Snapshot: m.snapshot, Batch: m.batch}
	switch {
	case m.snapshot && m.snapshotEnd > 0:
		r.MetadataOffset = m.snapshotEnd - 1
	case !m.snapshot && m.positioned:
		r.MetadataOffset, r.covered, r.raftEpoch = m.offset, m.covered, m.raftEpoch
	}
	r.Role, r.TopicID, r.Broker, r.BrokerEpoch = ControllerRole, d.TopicID, max(d.BrokerID, d.ID), max(d.BrokerEpoch, d.Epoch)
	valid := r.Broker >= 0
	switch t {
	case registerBrokerRecord:
		r.Kind, r.Value = BrokerRegistered, d.IncarnationID
	case unregisterBrokerRecord:
		r.Kind = BrokerUnregistered
	case fenceBrokerRecord:
		r.Kind, r.Legacy = BrokerFenced, true
	case unfenceBrokerRecord:
		r.Kind, r.Legacy = BrokerUnfenced, true
	case registrationChangeRecord:
		switch {
		case d.Fenced > 0:
			r.Kind = BrokerFenced
		case d.Fenced < 0:
			r.Kind = BrokerUnfenced
		case d.InControlledShutdown > 0:
			r.Kind = ControlledShutdown
		}
	case topicRecord:
		r.Kind, r.Topic, valid = TopicCreated, d.Name, isTopic([]byte(d.Name)) && d.TopicID != ""
	case removeTopicRecord:
		r.Kind, valid = TopicDeleted, d.TopicID != ""
	case partitionRecord, partitionChangeRecord:
		valid = r.setPartition(t, d)
	case clearELRRecord:
		r.Kind, r.Topic, valid = ELRCleared, d.TopicName, true
	case featureLevelRecord:
		r.Kind, r.Name, r.Value, valid = FeatureChanged, d.Name, strconv.Itoa(int(d.FeatureLevel)), d.Name != ""
	case configRecord:
		r.Kind, r.Name, r.Value, valid = ConfigChanged, d.Name, d.Value, true
		switch {
		case d.ResourceType == topicResource:
			r.Topic, valid = d.ResourceName, d.ResourceName != ""
		case d.ResourceType != brokerResource:
			r.Kind = None
		case d.ResourceName != "":
			r.Broker, valid = wholeNumber[int32]([]byte(d.ResourceName))
		}
	}
	if r.Kind == None {
		return nil, nil
	}
	if !valid {
		return nil, errors.New("a required field is missing or invalid")
	}
	return r, nil
}

func (r *Record) setPartition(t recordType, d *recordData) (valid bool) {
	r.Partition, r.Leader, r.LeaderEpoch, r.PartitionEpoch = d.PartitionID, d.Leader, d.LeaderEpoch, d.PartitionEpoch
	r.Replicas, r.ISR, r.Adding, r.Removing = d.Replicas, d.ISR, d.AddingReplicas, d.RemovingReplicas
	r.ELR, r.LastKnownELR = d.EligibleLeaderReplicas, d.LastKnownELR
	r.Recovering, r.setsRecovery = d.LeaderRecoveryState == 1, d.LeaderRecoveryState >= 0
	valid = r.Partition >= 0 && r.TopicID != ""
	for _, list := range r.lists() {
		valid = valid && len(*list) <= maxReplicas
		if *list == nil && t == partitionRecord {
			*list = []int32{}
		}
	}
	switch {
	case t == partitionChangeRecord:
		r.Kind, r.Elected, r.Unclean = PartitionChanged, d.Leader != Unknown, r.Recovering
		if r.LeaderEpoch < 0 { // Version 3 states a new epoch, or -1.
			r.LeaderEpoch = Unknown
		}
	case r.Snapshot || r.PartitionEpoch > 0: // A migration from ZooKeeper also copies existing partitions.
		r.Kind = PartitionState
	default:
		r.Kind = PartitionCreated
	}
	return valid
}

func (e *Event) lists() [6]*[]int32 {
	return [...]*[]int32{&e.Replicas, &e.ISR, &e.ELR, &e.LastKnownELR, &e.Adding, &e.Removing}
}
