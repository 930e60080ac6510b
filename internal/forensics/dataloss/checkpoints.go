package dataloss

import (
	"path"
	"strings"

	"mc/internal/forensics/datadir"
	"mc/internal/forensics/kafkalog"
	"mc/internal/forensics/logbundle"
)

// Only the name distinguishes the high watermark checkpoint from the other
// checkpoint files.
const (
	highWatermarkFile = "replication-offset-checkpoint"
	nodeIDFile        = "meta.properties"
)

// checkpointInput holds what the brokers' log directories contain. It is the
// only evidence about a broker that never starts again.
type checkpointInput struct {
	dirNodes        map[string]int32
	checkpoints     map[partitionKey][]checkpoint
	checkpointCount int
}

type checkpoint struct {
	file          *logbundle.File
	line          int
	highWatermark int64
}

// checkpointLine reports whether l belongs to a file of a log directory.
func (in *input) checkpointLine(l *logbundle.Line) bool {
	if name := l.File.Name; !strings.HasSuffix(name, highWatermarkFile) && !strings.HasSuffix(name, nodeIDFile) && !datadir.Describes(name) {
		return false
	}
	if len(in.text.checkpoint) < maxCheckpointBytes {
		in.text.checkpoint = append(append(in.text.checkpoint, l.Text...), '\n')
	}
	return true
}

func (in *input) endCheckpoint(f *logbundle.File) {
	if len(in.text.checkpoint) == 0 {
		return
	}
	if strings.HasSuffix(f.Name, nodeIDFile) {
		if id, ok := kafkalog.ParseNodeID(in.text.checkpoint); ok {
			in.dirNodes[path.Dir(f.Name)] = id
		}
		if id, ok := kafkalog.ParseClusterID(in.text.checkpoint); ok {
			in.identity.observe(id, f.Name)
		}
		return
	}
	if !strings.HasSuffix(f.Name, highWatermarkFile) {
		return
	}
	c, err := kafkalog.ParseCheckpoint(in.text.checkpoint)
	if err != nil && f.Err == nil {
		f.Err = err
	}
	const firstEntryLine = 3 // after the version and the count
	for i, o := range c.Offsets {
		key := partitionKey{o.Topic, o.Partition}
		if o.Topic != kafkalog.MetadataTopic && in.partition(key) != nil && in.checkpointCount < 4*maxPartitions {
			in.checkpoints[key] = append(in.checkpoints[key], checkpoint{f, firstEntryLine + i, o.Offset})
			in.checkpointCount++
		}
	}
}

// checkpointOf returns the high watermark on a broker's disk as an event, or nil.
func (in *input) checkpointOf(key partitionKey, broker int32) *Event {
	for _, c := range in.checkpoints[key] {
		if id, ok := in.dirNodes[path.Dir(c.file.Name)]; ok && id == broker {
			e := &Event{Event: kafkalog.NewEvent(kafkalog.HighWatermarkLoaded), File: c.file.Name, Line: c.line}
			e.Node, e.HighWatermark = broker, c.highWatermark
			return e
		}
	}
	return nil
}
