package dataloss

import (
	"encoding/binary"
	"slices"
	"time"

	"mc/internal/forensics/kafkalog"
)

// Limits on memory. A stored event takes about 35 bytes.
const (
	maxStoredBytes = 160 << 20
	// Partitions that are not selected serve only to align clocks.
	maxUnselectedBytes = 16 << 20
	maxListEvents      = 100_000
	maxPartitions      = 500_000
	maxLabels          = 1_000_000
	maxStreams         = 100_000
	maxMetadataRecords = 200_000
	maxCheckpointBytes = 4 << 20
)

const unknown = kafkalog.Unknown

type partitionKey struct {
	topic string
	index int32
}

// eventList holds encoded events in the order of reading.
type eventList struct {
	key     partitionKey
	chunks  [][]byte
	count   int
	dropped bool
	base    deltaBase

	lacksStarts bool // some changes of the log start offset are not stored
}

// deltaBase holds the last time and offset in a list. The encoding stores
// differences from them, which are shorter than the values.
type deltaBase struct{ at, offset int64 }

// table numbers distinct values from 1. The zero value has the number 0.
type table[T comparable] struct {
	numbers map[T]uint64
	values  []T
}

func (t *table[T]) number(v T) uint64 {
	var zero T
	if v == zero {
		return 0
	}
	n, ok := t.numbers[v]
	if !ok {
		if t.numbers == nil {
			t.numbers = map[T]uint64{}
		}
		t.values = append(t.values, v)
		n = uint64(len(t.values))
		t.numbers[v] = n
	}
	return n
}

func (t *table[T]) value(n uint64) (v T) {
	if n > 0 {
		v = t.values[n-1]
	}
	return v
}

// store keeps events as varints until all files are read. Files arrive in any
// order, so no partition can be judged earlier.
type store struct {
	partitions map[partitionKey]*eventList
	streams    []*stream
	labels     table[string]
	templates  table[*kafkalog.Template]
	bytes      int
	scratch    []byte
}

// fields lists the optional fields of an event. A bit mask in the encoding
// tells which of them are present.
type fields struct {
	wide   [5]*int64
	narrow [8]*int32
	labels [4]*string
	lists  [10]*[]int32
	flags  [5]*bool
}

func fieldsOf(e *Event) fields {
	return fields{
		[...]*int64{&e.Offset, &e.HighWatermark, &e.StartOffset, &e.EndOffset, &e.BrokerEpoch},
		[...]*int32{&e.Node, &e.Leader, &e.LeaderEpoch, &e.PartitionEpoch, &e.PreviousLeader, &e.PreviousLeaderEpoch, &e.PreviousPartitionEpoch, &e.Broker},
		[...]*string{&e.TopicID, &e.Dir, &e.Name, &e.Value},
		[...]*[]int32{&e.ISR, &e.Adding, &e.Removing, &e.Replicas, &e.ELR, &e.LastKnownELR, &e.PreviousReplicas, &e.PreviousISR, &e.PreviousELR, &e.PreviousLastKnownELR},
		[...]*bool{&e.Future, &e.Unclean, &e.Recovering, &e.Snapshot, &e.Elected},
	}
}

// add appends e to list, unless that would exceed a limit.
func (s *store) add(list *eventList, e *Event, maxBytes int) {
	if list.count >= maxListEvents || s.bytes >= maxBytes || len(s.labels.values) >= maxLabels {
		list.dropped = true
		return
	}
	b := s.encode(e, &list.base)
	last := len(list.chunks) - 1
	if last < 0 || len(list.chunks[last])+len(b) > cap(list.chunks[last]) {
		last++
		size := max(len(b), 128<<min(last, 3))
		list.chunks = append(list.chunks, make([]byte, 0, size))
		s.bytes += size
	}
	list.chunks[last] = append(list.chunks[last], b...)
	list.count++
}

func (s *store) encode(e *Event, base *deltaBase) []byte {
	b := append(s.scratch[:0], 0, 0, 0, 0, byte(e.Kind), byte(e.Role))
	b = binary.AppendUvarint(b, s.templates.number(e.Template))
	b = binary.AppendUvarint(b, uint64(e.stream.index))
	b = binary.AppendUvarint(b, uint64(e.Line))
	b, base.at = binary.AppendVarint(b, e.at-base.at), e.at
	mask, bit := uint32(0), uint32(1)
	mark := func(present bool) bool {
		if present {
			mask |= bit
		}
		bit <<= 1
		return present
	}
	f := fieldsOf(e)
	for _, v := range f.wide {
		if mark(*v != unknown) {
			b, base.offset = binary.AppendVarint(b, *v-base.offset), *v
		}
	}
	for _, v := range f.narrow {
		if mark(*v != unknown) {
			b = binary.AppendVarint(b, int64(*v))
		}
	}
	for _, v := range f.labels {
		if mark(*v != "") {
			b = binary.AppendUvarint(b, s.labels.number(*v))
		}
	}
	for _, v := range f.lists {
		if mark(*v != nil) {
			b = binary.AppendUvarint(b, uint64(len(*v)))
			for _, id := range *v {
				b = binary.AppendUvarint(b, uint64(uint32(id)))
			}
		}
	}
	for _, v := range f.flags {
		mark(*v)
	}
	binary.LittleEndian.PutUint32(b, mask)
	s.scratch = b
	return b
}

type decoder struct {
	data []byte
	mask uint32
	base deltaBase
	ids  []int32 // unused space for lists
}

func (d *decoder) unsigned() uint64 {
	v, n := binary.Uvarint(d.data)
	d.data = d.data[n:]
	return v
}

func (d *decoder) signed() int64 {
	v, n := binary.Varint(d.data)
	d.data = d.data[n:]
	return v
}

func (d *decoder) present() bool {
	set := d.mask&1 != 0
	d.mask >>= 1
	return set
}

func (d *decoder) list() []int32 {
	n := int(d.unsigned())
	if n >= len(d.ids) {
		d.ids = make([]int32, n+64)
	}
	list := d.ids[:n:n]
	d.ids = d.ids[n:]
	for i := range list {
		list[i] = int32(d.unsigned())
	}
	return list
}

// decode returns the events of list with the node and clock correction of
// their streams. It overwrites buffer.
func (s *store) decode(list *eventList, buffer []Event) []Event {
	events := slices.Grow(buffer[:0], list.count)
	blank := Event{Event: kafkalog.NewEvent(kafkalog.None), InEpoch: unknown}
	blank.Topic, blank.Partition = list.key.topic, list.key.index
	var d decoder
	for _, d.data = range list.chunks {
		for len(d.data) > 0 {
			events = append(events, blank)
			s.decodeEvent(&d, &events[len(events)-1])
		}
	}
	return events
}

func (s *store) decodeEvent(d *decoder, e *Event) {
	d.mask, e.Kind, e.Role = binary.LittleEndian.Uint32(d.data), kafkalog.Kind(d.data[4]), kafkalog.Role(d.data[5])
	d.data = d.data[6:]
	e.Template = s.templates.value(d.unsigned())
	e.stream = s.streams[d.unsigned()]
	e.Line = int(d.unsigned())
	d.base.at += d.signed()
	e.at = d.base.at
	f := fieldsOf(e)
	for _, v := range f.wide {
		if d.present() {
			d.base.offset += d.signed()
			*v = d.base.offset
		}
	}
	for _, v := range f.narrow {
		if d.present() {
			*v = int32(d.signed())
		}
	}
	for _, v := range f.labels {
		if d.present() {
			*v = s.labels.value(d.unsigned())
		}
	}
	for _, v := range f.lists {
		if d.present() {
			*v = d.list()
		}
	}
	for _, v := range f.flags {
		*v = d.present()
	}
	e.locate()
}

// locate completes an event from its stream.
func (e *Event) locate() {
	e.File, e.Metadata = e.stream.file.Name, e.stream.metadata
	if e.Node == unknown {
		e.Node = e.stream.node
	}
	if e.at != 0 {
		e.at -= e.stream.offset
	}
	e.Time = timeOf(e.at)
}

// timeOf converts Unix milliseconds, of which 0 stands for no time.
func timeOf(ms int64) time.Time {
	if ms == 0 {
		return time.Time{}
	}
	return time.UnixMilli(ms).UTC()
}
