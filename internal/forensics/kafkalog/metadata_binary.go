package kafkalog

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"slices"
	"time"
)

// Positions in the header of a record batch with magic 2.
const (
	batchLengthAt     = 8
	batchEpochAt      = 12
	batchMagicAt      = 16
	batchChecksumAt   = 17
	batchAttributesAt = 21
	batchTimeAt       = 27
	batchProducerAt   = 43
	batchCountAt      = 57
	batchHeaderSize   = 61
)

const (
	compressionBits = 0x07
	controlBit      = 0x20
	// snapshotHeaderKey is the key of the control record that starts a snapshot.
	snapshotHeaderKey = "\x00\x00\x00\x03"
	frameVersion      = 1
	// maxBatchSize is twice the size of the largest batch that KRaft writes.
	maxBatchSize = 16 << 20
)

// newestVersions gives the newest record versions of Kafka 4.5, where not 0.
var newestVersions = map[recordType]uint64{
	registerBrokerRecord: 4, partitionRecord: 2, partitionChangeRecord: 3, registrationChangeRecord: 3,
}

// IsMetadataLog reports whether a file that starts with head is a binary segment
// or snapshot of the metadata log. It needs the first 128 bytes.
func IsMetadataLog(head []byte) bool {
	if len(head) <= batchHeaderSize || head[batchMagicAt] != 2 || int64(binary.BigEndian.Uint64(head[batchProducerAt:])) != -1 {
		return false
	}
	if attributes := binary.BigEndian.Uint16(head[batchAttributesAt:]); attributes != 0 {
		return attributes == controlBit // Only Raft writes control records without a producer.
	}
	w := wire{rest: head[batchHeaderSize:]}
	w.varint() // record length
	_, _, key := w.recordHeader()
	w.varint() // value length
	frame, apiKey, version := w.uvarint(), w.uvarint(), w.uvarint()
	return !w.failed && key == nil && frame == frameVersion && apiKey < 64 && version < 16
}

// IsCertainlyMetadataLog is like IsMetadataLog, but also needs a Raft control batch
// or a NoOpRecord in head, because a producer's record can resemble a metadata record.
func IsCertainlyMetadataLog(head []byte) bool {
	const noOpValue = "\x08\x01\x14\x00\x00" // length, frame version, type, version and tagged fields
	return IsMetadataLog(head) && (binary.BigEndian.Uint16(head[batchAttributesAt:]) == controlBit || contains(head, noOpValue))
}

// ReadBinary reads a segment or snapshot and calls emit for each relevant record.
// The file's name gives a snapshot's offset. The records before an error are valid.
func (m *MetadataReader) ReadBinary(name string, r io.Reader, emit func(*Record)) error {
	m.startFile([]byte(name))
	in := bufio.NewReaderSize(r, 64<<10)
	var batch []byte
	for position := int64(0); ; position += int64(len(batch)) {
		if _, err := in.Peek(1); err == io.EOF {
			return nil
		} else if err != nil {
			return err
		}
		var err error
		if batch, err = readBatch(in, batch); err == nil {
			err = m.decodeBatch(batch, emit)
		}
		if err != nil {
			return fmt.Errorf("cannot read the metadata batch at byte %d: %w; copy the file again or convert it with kafka-dump-log", position, err)
		}
	}
}

func readBatch(in io.Reader, buffer []byte) ([]byte, error) {
	batch := slices.Grow(buffer[:0], batchHeaderSize)[:batchHeaderSize]
	if _, err := io.ReadFull(in, batch); err != nil {
		return nil, err
	}
	size := int64(binary.BigEndian.Uint32(batch[batchLengthAt:])) + batchEpochAt
	if batch[batchMagicAt] != 2 || size < batchHeaderSize || size > maxBatchSize {
		return nil, errors.New("the header is invalid")
	}
	batch = slices.Grow(batch, int(size)-batchHeaderSize)[:size]
	if _, err := io.ReadFull(in, batch[batchHeaderSize:]); err == io.EOF {
		return nil, io.ErrUnexpectedEOF
	} else if err != nil {
		return nil, err
	}
	if crc32.Checksum(batch[batchAttributesAt:], crc32.MakeTable(crc32.Castagnoli)) != binary.BigEndian.Uint32(batch[batchChecksumAt:]) {
		return nil, errors.New("the checksum is wrong")
	}
	return batch, nil
}

var errMalformed = errors.New("a record is malformed")

func (m *MetadataReader) decodeBatch(batch []byte, emit func(*Record)) error {
	attributes := binary.BigEndian.Uint16(batch[batchAttributesAt:])
	if attributes&compressionBits != 0 {
		return errors.New("the batch is compressed")
	}
	baseOffset, baseTime := int64(binary.BigEndian.Uint64(batch)), int64(binary.BigEndian.Uint64(batch[batchTimeAt:]))
	m.raftEpoch = int64(binary.BigEndian.Uint32(batch[batchEpochAt:]))
	records := wire{rest: batch[batchHeaderSize:]}
	for range binary.BigEndian.Uint32(batch[batchCountAt:]) {
		w := wire{rest: records.bytes()}
		timeDelta, offsetDelta, key := w.recordHeader()
		value := w.bytes()
		if w.failed {
			return errMalformed
		}
		m.seek(baseOffset + offsetDelta)
		m.time = time.UnixMilli(baseTime + timeDelta).UTC()
		if attributes&controlBit != 0 {
			m.snapshot = m.snapshot || string(key) == snapshotHeaderKey
		} else if r, err := m.decodeRecord(value); err != nil {
			m.forgetRecord()
			return err
		} else if r != nil {
			emit(r)
		}
	}
	return nil
}

// decodeRecord follows the schemas in Kafka's metadata/src/main/resources.
func (m *MetadataReader) decodeRecord(value []byte) (*Record, error) {
	w := &wire{rest: value}
	frame, t, version := w.uvarint(), recordType(w.uvarint()), w.uvarint()
	if w.failed || frame != frameVersion {
		return nil, errMalformed
	}
	d := newRecordData()
	switch t {
	case registerBrokerRecord:
		d.BrokerID = w.int32()
		if version >= 2 {
			w.int8() // IsMigratingZkBroker
		}
		d.IncarnationID, d.BrokerEpoch = w.uuid(), w.int64()
	case unregisterBrokerRecord, fenceBrokerRecord, unfenceBrokerRecord:
		d.BrokerID, d.BrokerEpoch = w.int32(), w.int64()
	case registrationChangeRecord:
		d.BrokerID, d.BrokerEpoch = w.int32(), w.int64()
		w.taggedFields((*int8)(&d.Fenced), (*int8)(&d.InControlledShutdown))
	case topicRecord:
		d.Name, d.TopicID = w.string(), w.uuid()
	case removeTopicRecord:
		d.TopicID = w.uuid()
	case partitionRecord:
		d.PartitionID, d.TopicID = w.int32(), w.uuid()
		d.Replicas, d.ISR, d.RemovingReplicas, d.AddingReplicas = w.brokers(), w.brokers(), w.brokers(), w.brokers()
		d.Leader, d.LeaderEpoch, d.PartitionEpoch = w.int32(), w.int32(), w.int32()
		if version >= 1 {
			w.array(uuidSize) // Directories
		}
		w.taggedFields(&d.LeaderRecoveryState, &d.EligibleLeaderReplicas, &d.LastKnownELR)
	case partitionChangeRecord:
		d.PartitionID, d.TopicID = w.int32(), w.uuid()
		w.taggedFields(&d.ISR, &d.Leader, &d.Replicas, &d.RemovingReplicas, &d.AddingReplicas,
			&d.LeaderRecoveryState, &d.EligibleLeaderReplicas, &d.LastKnownELR, nil /* Directories */, &d.LeaderEpoch)
	case configRecord:
		d.ResourceType, d.ResourceName, d.Name, d.Value = w.int8(), w.string(), w.string(), w.string()
	case featureLevelRecord:
		d.Name, d.FeatureLevel = w.string(), int16(w.fixed(2))
	case clearELRRecord:
		d.TopicName = w.string()
	default:
		return nil, nil
	}
	if version > newestVersions[t] {
		return nil, fmt.Errorf("version %d of record type %d is not supported", version, t)
	}
	if w.failed {
		return nil, errMalformed
	}
	return m.record(t, &d)
}
