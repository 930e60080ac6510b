// Package datadir checks the replication guarantees on copies of Kafka's data
// directories.
//
// Disks reads each file once and in any order, so the files can come from an
// archive. It reduces a segment to a bounded summary (read.go). Check then looks
// for damage in each replica and compares the replicas (check.go, compare.go).
//
// Replicas that agree do not prove that nothing was lost, because all of them
// may have truncated the same records.
package datadir

import (
	"io"
	"math"
	"path"
	"regexp"
	"slices"
	"strconv"

	"mc/internal/kafka/kafkalog"
)

// Disks holds the summaries of data directories. File names use forward slashes.
// The zero value is ready to use.
type Disks struct {
	dirs    map[string]*directory
	folders map[key][]*folder
	// Segments counts the segments that were read.
	Segments int
	// Skipped reports that the input has segments that the caller did not select.
	Skipped bool
}

type key struct {
	topic string
	index int32
}

// directory is one of a broker's log.dirs.
type directory struct {
	name    string
	broker  int32
	stopped bool  // the directory has the marker of a clean shutdown
	copied  int64 // the time of the last record in its metadata log, or 0
	// offsets holds the checkpoint files, by name.
	offsets map[string]map[key]int64
}

// folder is a partition's folder in a directory.
type folder struct {
	*directory
	path       string
	topicID    string
	epochStart int64 // the first offset in the leader epoch cache, or -1
	segments   []*segment
	partial    bool // the input may lack some of the files
}

// The files that describe a directory or a folder.
const (
	highWatermarkFile = "replication-offset-checkpoint"
	logStartFile      = "log-start-offset-checkpoint"
	cleanerFile       = "cleaner-offset-checkpoint"
	epochFile         = "leader-epoch-checkpoint"
	topicIDFile       = "partition.metadata"
	nodeIDFile        = "meta.properties"
	shutdownFile      = ".kafka_cleanshutdown"
)

// Describes reports whether AddText needs the named file.
func Describes(name string) bool {
	switch path.Base(name) {
	case highWatermarkFile, logStartFile, cleanerFile, epochFile, topicIDFile, nodeIDFile, shutdownFile:
		return true
	}
	return false
}

var (
	segmentName = regexp.MustCompile(`^(\d{20})\.log(\.gz|\.bz2|\.zst)?$`)
	// retiredName matches the folders that Kafka does not serve.
	retiredName = regexp.MustCompile(`-\d+\.\w+-(delete|stray|future)$`)
)

// IsSegment reports whether the named file is a segment outside the metadata log
// and the folders that Kafka does not serve. If the segment is not in a
// partition's folder, topic is empty.
func IsSegment(name string) (topic string, index int32, ok bool) {
	parent := path.Base(path.Dir(name))
	topic, index, _ = kafkalog.SplitPartition(parent)
	return topic, index, segmentName.MatchString(path.Base(name)) && topic != kafkalog.MetadataTopic && !retiredName.MatchString(parent)
}

func (d *Disks) directory(name string) *directory {
	if d.dirs == nil {
		d.dirs, d.folders = map[string]*directory{}, map[key][]*folder{}
	}
	if d.dirs[name] == nil {
		d.dirs[name] = &directory{name: name, broker: kafkalog.Unknown, offsets: map[string]map[key]int64{}}
	}
	return d.dirs[name]
}

// folderOf returns the folder that contains the named file.
func (d *Disks) folderOf(name string) *folder {
	parent := path.Dir(name)
	dir := d.directory(path.Dir(parent))
	topic, index, _ := kafkalog.SplitPartition(path.Base(parent))
	k := key{topic, index}
	f := d.find(k, dir)
	if f == nil {
		f = &folder{directory: dir, path: parent, epochStart: -1}
		d.folders[k] = append(d.folders[k], f)
	}
	return f
}

// find returns the folder of a partition in a directory, or nil.
func (d *Disks) find(k key, dir *directory) *folder {
	for _, f := range d.folders[k] {
		if f.directory == dir {
			return f
		}
	}
	return nil
}

// belongsTo reports whether f may belong to the topic with that ID, which may be empty.
func (f *folder) belongsTo(id string) bool { return f.topicID == "" || id == "" || f.topicID == id }

// AddSegment reads a file for which IsSegment returns a topic. It returns only
// the errors of r; Check reports the faults of the content.
func (d *Disks) AddSegment(name string, r io.Reader) error {
	base, _ := strconv.ParseInt(path.Base(name)[:20], 10, 64)
	base = min(base, math.MaxInt64/2) // Sums of offsets must not overflow.
	f, s := d.folderOf(name), &segment{file: name, span: span{base, base}}
	f.segments = append(f.segments, s)
	d.Segments++
	return s.read(r)
}

// MarkPartial notes that the folder of the named file was not read completely.
// A segment that the folder lacks may then exist on the broker.
func (d *Disks) MarkPartial(name string) { d.folderOf(name).partial = true }

// AddText reads a file for which Describes is true.
func (d *Disks) AddText(name string, text []byte) error {
	switch base := path.Base(name); base {
	case shutdownFile:
		d.directory(path.Dir(name)).stopped = true
	case nodeIDFile:
		if id, ok := kafkalog.ParseNodeID(text); ok {
			d.directory(path.Dir(name)).broker = id
		}
	case topicIDFile:
		d.folderOf(name).topicID, _ = kafkalog.ParseTopicID(text)
	default:
		c, err := kafkalog.ParseCheckpoint(text)
		if err != nil {
			return err
		}
		if base != epochFile {
			offsets := map[key]int64{}
			for _, o := range c.Offsets {
				offsets[key{o.Topic, o.Partition}] = o.Offset
			}
			d.directory(path.Dir(name)).offsets[base] = offsets
		} else if len(c.Epochs) > 0 {
			d.folderOf(name).epochStart = c.Epochs[0].Offset
		}
	}
	return nil
}

// Empty reports whether the input has no segment of any partition.
func (d *Disks) Empty() bool { return d.Segments == 0 && !d.Skipped }

// Dated reports whether a replica of the partition was copied with its broker's metadata log.
func (d *Disks) Dated(topic string, index int32) bool {
	return slices.ContainsFunc(d.folders[key{topic, index}], func(f *folder) bool { return d.copied(f) > 0 })
}

// copied returns the time at which a folder was copied, or 0.
func (d *Disks) copied(f *folder) int64 {
	at := f.copied
	for _, dir := range d.dirs { // Only one of a broker's directories has the metadata log.
		if f.copied == 0 && f.broker >= 0 && dir.broker == f.broker {
			at = max(at, dir.copied)
		}
	}
	return at
}

// AddMetadataTime notes the time, in Unix milliseconds, of the last record in a
// file of the metadata log. A running broker appends a record twice a second,
// so the time tells when its directory was copied.
func (d *Disks) AddMetadataTime(name string, at int64) {
	dir := d.directory(path.Dir(path.Dir(name)))
	dir.copied = max(dir.copied, at)
}
