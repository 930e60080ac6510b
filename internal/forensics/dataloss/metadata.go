package dataloss

import (
	"bufio"
	"io"

	"mc/internal/forensics/kafkalog"
	"mc/internal/forensics/logbundle"
)

// metadataInput holds metadata records until all files are read, because a
// change record has no meaning without the records before it.
type metadataInput struct {
	dumped, decoded []*kafkalog.Record
	origins         map[*kafkalog.Record]origin
	binarySeen      map[recordKey]bool
	hasMetadata     bool
}

type origin struct {
	stream *stream
	line   int
}

// recordKey identifies a record among the nodes' copies of the metadata log.
type recordKey struct {
	offset   int64
	position int // within a snapshot
}

func (in *input) metadataStream(f *logbundle.File) *stream {
	s := in.newStream(f, &source{}, unknown)
	s.metadata, s.clock = true, logbundle.UTC
	return s
}

func (in *input) addRecord(list *[]*kafkalog.Record, r *kafkalog.Record, o origin) bool {
	if len(in.origins) >= maxMetadataRecords {
		in.overflow = true
		return false
	}
	*list = append(*list, r)
	in.origins[r] = o
	return true
}

// metadataLine reports whether l is a record in a dump of the metadata log.
func (in *input) metadataLine(l *logbundle.Line) bool {
	r, err := in.text.reader.Line(l.Text)
	if err != nil && in.text.err == nil {
		in.text.err, in.text.errLine = err, l.Number
	}
	if r != nil {
		if in.text.dump == nil {
			in.text.dump = in.metadataStream(l.File)
		}
		in.addRecord(&in.dumped, r, origin{in.text.dump, l.Number})
	}
	return r != nil
}

func (in *input) binary(f *logbundle.File, r io.Reader) error {
	buffered := bufio.NewReader(r)
	head, err := buffered.Peek(512)
	if err != nil && err != io.EOF {
		return err
	}
	if !kafkalog.IsMetadataLog(head) {
		return nil
	}
	in.used[f] = true
	s, position := in.metadataStream(f), 0
	var reader kafkalog.MetadataReader
	return reader.ReadBinary(f.Name, buffered, func(r *kafkalog.Record) {
		if r.Snapshot {
			position++
		}
		key := recordKey{r.MetadataOffset, position}
		if (key.offset == unknown || !in.binarySeen[key]) && in.addRecord(&in.decoded, r, origin{stream: s}) {
			in.binarySeen[key] = true
		}
	})
}

// storeMetadata stores the metadata records, and the events that needed them
// for a topic name.
func (in *input) storeMetadata() {
	// Dumped records come first because they have line numbers.
	records := kafkalog.ResolveMetadata(append(in.dumped, in.decoded...))
	for _, r := range records {
		o := in.origins[r]
		in.event = Event{Event: r.Event, Line: o.line, Snapshot: r.Snapshot, Elected: r.Elected, stream: o.stream}
		if r.Time.UnixMilli() > 0 {
			in.event.at = r.Time.UnixMilli()
		}
		if r.Topic == "" {
			in.event.Topic = in.topicNames[r.TopicID]
		}
		in.add(&in.event)
	}
	in.metadataInput = metadataInput{hasMetadata: len(records) > 0}
	for _, e := range in.unnamed {
		if e.Topic = in.topicNames[e.TopicID]; e.Topic != "" {
			in.add(e)
		} else if e.isUnclean() || e.Kind == kafkalog.Unrecognized {
			in.keep(&in.nodeEvents, e)
		}
	}
	in.unnamed = nil
}
