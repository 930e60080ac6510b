// Package datadir checks the replication guarantees on copies of Kafka's data
// directories.
//
// Disks reads each file once and in any order, so the files can come from an
// archive. It reduces a segment to a bounded summary (read.go). Check then loads
// the summaries of one partition (store.go), looks for damage in each replica and
// compares the replicas (check.go, compare.go). The files of a running broker are
// copied at different moments, in an unknown order.
//
// Replicas that agree do not prove that nothing was lost, because all of them
// may have truncated the same records.
package datadir

import (
	"cmp"
	"errors"
	"io"
	"io/fs"
	"math"
	"path"
	"regexp"
	"slices"
	"strconv"

	"mc/internal/forensics/kafkalog"
)

// Disks holds the summaries of data directories. File names use forward slashes.
// The zero value is ready to use. The caller must call Close.
type Disks struct {
	dirs      map[string]*directory
	folders   map[key][]*folder
	summaries store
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
	name       string
	broker     int32
	stopped    bool // the directory has the marker of a clean shutdown
	unreadable []fs.PathError
	// offsets holds the checkpoint files, by name.
	offsets map[string]map[key]int64
}

// folder is a partition's folder in a directory.
type folder struct {
	*directory
	path       string
	topicID    string
	epochs     []kafkalog.EpochStart // the leader epoch cache
	unreadable []fs.PathError
	segments   []*segment
	partial    bool // the input may lack some of the files
}

// The files that describe a directory or a folder.
const (
	highWatermarkFile = "replication-offset-checkpoint"
	logStartFile      = "log-start-offset-checkpoint"
	cleanerFile       = "cleaner-offset-checkpoint"
	recoveryFile      = "recovery-point-offset-checkpoint"
	epochFile         = "leader-epoch-checkpoint"
	topicIDFile       = "partition.metadata"
	nodeIDFile        = "meta.properties"
	shutdownFile      = ".kafka_cleanshutdown"
)

// Describes reports whether AddText needs the named file.
func Describes(name string) bool {
	switch path.Base(name) {
	case highWatermarkFile, logStartFile, cleanerFile, recoveryFile, epochFile, topicIDFile, nodeIDFile, shutdownFile:
		return true
	}
	return false
}

var (
	segmentName = regexp.MustCompile(`^(\d{20})\.log(\.gz|\.bz2|\.zst)?$`)
	indexName   = regexp.MustCompile(`^\d{20}\.(index|timeindex|txnindex|snapshot)(\.|$)`)
	// retiredName matches the folders that Kafka does not serve.
	retiredName = regexp.MustCompile(`-\d+\.\w+-(delete|stray|future)$`)
)

// IsIndex reports whether the named file is an index or a producer snapshot, which Kafka can rebuild.
func IsIndex(name string) bool { return indexName.MatchString(path.Base(name)) }

// IsReplicaFile reports whether the named file describes a single replica.
func IsReplicaFile(name string) bool {
	return path.Base(name) == epochFile || path.Base(name) == topicIDFile
}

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
		f = &folder{directory: dir, path: parent}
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
	defer d.summaries.add(s)
	return s.read(r)
}

// MarkPartial notes that the folder of the named file was not read completely.
// A segment that the folder lacks may then exist on the broker.
func (d *Disks) MarkPartial(name string) { d.folderOf(name).partial = true }

// AddText reads a file for which Describes is true. If readErr is not nil or the
// text is malformed, Check reports the file for the replicas that depend on it.
func (d *Disks) AddText(name string, text []byte, readErr error) {
	note := func(list *[]fs.PathError, err error) {
		if err = cmp.Or(readErr, err); err != nil {
			*list = append(*list, fs.PathError{Path: name, Err: err})
		}
	}
	c, err := kafkalog.ParseCheckpoint(text)
	switch base := path.Base(name); base {
	case shutdownFile:
		d.directory(path.Dir(name)).stopped = true
	case nodeIDFile:
		if id, ok := kafkalog.ParseNodeID(text); ok {
			d.directory(path.Dir(name)).broker = id
		}
	case topicIDFile:
		f := d.folderOf(name)
		if f.topicID, _ = kafkalog.ParseTopicID(text); f.topicID == "" {
			note(&f.unreadable, errors.New("it has no topic ID"))
		}
	case epochFile:
		for i := 1; i < len(c.Epochs); i++ {
			if a, b := c.Epochs[i-1], c.Epochs[i]; a.Epoch >= b.Epoch || a.Offset > b.Offset {
				c.Epochs, err = nil, errors.New("its entries are out of order")
			}
		}
		f := d.folderOf(name)
		f.epochs = c.Epochs
		note(&f.unreadable, err)
	default:
		dir, offsets := d.directory(path.Dir(name)), map[key]int64{}
		for _, o := range c.Offsets {
			offsets[key{o.Topic, o.Partition}] = o.Offset
		}
		if note(&dir.unreadable, err); err == nil && readErr == nil {
			dir.offsets[base] = offsets
		}
	}
}

// epochStart returns the first offset in the leader epoch cache, or -1.
func (f *folder) epochStart() int64 {
	if f.epochs == nil {
		return -1
	}
	return f.epochs[0].Offset
}

// Empty reports whether the input has no segment of any partition.
func (d *Disks) Empty() bool { return d.Segments == 0 && !d.Skipped }

// Contains reports whether the named file is in a folder of a broker's data directory.
func (d *Disks) Contains(name string) bool {
	dir := d.dirs[path.Dir(path.Dir(name))]
	return dir != nil && len(dir.offsets) > 0
}

// Cleaned reports whether a cleaner checkpoint lists the partition.
func (d *Disks) Cleaned(topic string, index int32) bool {
	k := key{topic, index}
	return slices.ContainsFunc(d.folders[k], func(f *folder) bool { return f.offsets[cleanerFile][k] > 0 })
}
