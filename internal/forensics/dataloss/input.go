package dataloss

import (
	"bytes"
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"mc/internal/forensics/datadir"
	"mc/internal/forensics/kafkalog"
	"mc/internal/forensics/logbundle"
	"mc/internal/forensics/pasted"
)

// input collects what the files contain.
type input struct {
	options  Options
	maxBytes int
	reader   pasted.Reader
	parser   kafkalog.Parser
	messages int
	legacy   bool // a message has the wording of a release before 3.0
	store    store
	event    Event // reused for every line

	sources map[string]*source // of the current file
	current *source
	text    textFile
	used    map[*logbundle.File]bool
	// lastStarts holds the current file's latest log start offsets that were not stored.
	lastStarts map[startKey]Event

	nodeEvents      []*Event          // events without a partition
	notices         []*Event          // of an excerpt
	elrElections    []elrElection     // in the controllers' logs
	unnamed         []*Event          // events that have a topic id but no topic name
	topicNames      map[string]string // by topic id
	creations       map[string]*Event // the latest creation of a log, by topic
	cleaned         map[string]bool   // the topics that a log cleaner names
	createdWith     map[creation]*Event
	recordedRelease string
	identity        clusterIdentity
	metadataInput
	checkpointInput
	corruptionInput
	disks      datadir.Disks
	unselected int // the number of files in the folders of unselected partitions

	// overflow reports that a limit was reached that affects all partitions.
	overflow bool
	nodes    map[int32]*node
	// brokersFrom is the time of the oldest line of any broker.
	brokersFrom   int64
	deletedTopics map[string]*Event   // by topic id
	deletedNames  map[string][]*Event // by topic name
	// metadataResets holds the starts of a controller with an empty metadata log.
	metadataResets []*Event
	replays        []*replay
	refusals       []*Event // see refusalPhrase
}

type startKey struct {
	list   *eventList
	stream *stream
	kind   kafkalog.Kind
}

// source is the lines of one file that have the same container or host prefix.
type source struct {
	name string
	// streams has a stream for each node that the lines name. The lines that
	// name no node form the anonymous stream.
	streams           map[int32]*stream
	anonymous, recent *stream
	dumping           *stream // the stream whose configuration dump is being read
}

// stream is the lines of a source that name the same node, or no node.
type stream struct {
	index    int
	file     *logbundle.File
	source   *source
	node     int32
	metadata bool

	clock       logbundle.Clock
	first, last int64 // uncorrected
	offset      int64
	// clockGroup is equal for streams whose clocks are aligned with each other, or 0 if the stream dates no election.
	clockGroup int

	broker, controller bool
	// fromStart reports that the first line precedes a controller's replay.
	fromStart bool
	// server reports INFO lines that the stock configuration writes to server.log.
	server   bool
	config   map[string]string
	configAt int64
	dumps    []settingMessage // see noteStatic
	// firstConfigAt is the time of the first configuration dump, or 0.
	firstConfigAt int64
	// lowestMinISR is the lowest min.insync.replicas of the replaced dumps, or 0.
	lowestMinISR int
	// unreachable holds the time of the last failed connection to each leader.
	unreachable map[int32]int64
}

func newInput(o Options) *input {
	in := &input{options: o, maxBytes: maxStoredBytes, sources: map[string]*source{}, topicNames: map[string]string{}}
	in.reader.Emit = in.line
	in.store.partitions = map[partitionKey]*eventList{}
	in.origins, in.binarySeen = map[*kafkalog.Record]origin{}, map[recordKey]bool{}
	in.dirNodes, in.checkpoints = map[string]int32{}, map[partitionKey][]checkpoint{}
	in.creations, in.createdWith, in.cleaned = map[string]*Event{}, map[creation]*Event{}, map[string]bool{}
	in.corruptions = map[partitionKey][]corruption{}
	in.lastStarts = map[startKey]Event{}
	in.used = map[*logbundle.File]bool{}
	return in
}

func (in *input) newStream(f *logbundle.File, src *source, id int32) *stream {
	s := &stream{index: len(in.store.streams), file: f, source: src, node: id}
	in.store.streams = append(in.store.streams, s)
	return s
}

// streamOf returns the stream of a line that names the given node.
func (in *input) streamOf(l *logbundle.Line, id int32) *stream {
	src := in.current
	if src == nil || src.name != l.Source {
		if src = in.sources[l.Source]; src == nil {
			src = &source{name: l.Source, streams: map[int32]*stream{}}
			src.anonymous = in.newStream(l.File, src, unknown)
			in.sources[l.Source] = src
		}
		in.current = src
	}
	if id < 0 {
		return src.anonymous
	}
	if src.recent == nil || src.recent.node != id {
		if src.streams[id] == nil {
			src.streams[id] = in.newStream(l.File, src, id)
		}
		src.recent = src.streams[id]
	}
	return src.recent
}

// line takes a message, or another line with a nil event.
func (in *input) line(l *logbundle.Line, e *kafkalog.Event) {
	if len(in.store.streams) >= maxStreams {
		in.overflow = true
		return
	}
	if e == nil {
		in.noteRefusal(l)
		in.noteCorruption(l)
		in.otherLine(l)
		return
	}
	in.messages++
	in.text.hasMessage = true
	in.legacy = in.legacy || e.Template != nil && e.Template.IsLegacy()
	s := in.streamOf(l, e.Node)
	s.observe(l, e)
	if l.Level != logbundle.Info {
		in.noteRefusal(l)
	}
	in.noteFailedRead(l, s)
	s.source.dumping = nil
	if e.Kind == kafkalog.BrokerStarting {
		e.Kind = kafkalog.Starting
	} else if e.Kind.IsDetail() {
		return
	}
	switch e.Kind {
	case kafkalog.None:
	case kafkalog.Notice:
		if e.Template.ID == "elr-election" && len(in.elrElections) < maxPartitions {
			in.elrElections = append(in.elrElections, elrElection{e.TopicID, e.Partition, e.Leader, l.Time, s})
		}
		if in.messages <= maxExcerpt && e.Partition >= 0 && e.Topic != "" && e.Topic != kafkalog.MetadataTopic && notices[e.Template.ID] != "" {
			in.notices = append(in.notices, &Event{Event: *e, Line: l.Number, at: l.Time, stream: s})
		}
	case kafkalog.CleaningStarted:
		if len(in.cleaned) < maxPartitions {
			in.cleaned[e.Topic] = true
		}
	case kafkalog.Unreachable:
		s.noteUnreachable(e.Leader, l.Time)
	case kafkalog.ClusterID:
		in.identity.observe(e.Value, fmt.Sprintf("%s:%d", l.File.Name, l.Number))
	case kafkalog.ConfigDump:
		if l.Time >= s.configAt {
			s.lowestMinISR = lowerMinISR(s.lowestMinISR, s.config)
			s.firstConfigAt = cmp.Or(s.firstConfigAt, l.Time)
			s.config, s.configAt = map[string]string{}, l.Time
			s.source.dumping = s
		}
	default:
		in.event = Event{Event: *e, Line: l.Number, at: l.Time, stream: s}
		if e.Kind == kafkalog.LogCreated {
			in.noteCreation(&in.event)
		}
		in.add(&in.event)
	}
}

func (s *stream) observe(l *logbundle.Line, e *kafkalog.Event) {
	if l.Clock != logbundle.NoClock {
		if s.clock == logbundle.NoClock {
			s.clock, s.first, s.last = l.Clock, l.Time, l.Time
			s.fromStart = bytes.Contains(l.Message, []byte("Creating new QuorumController"))
		}
		// Start-up scripts and agents write to the same output in other layouts.
		if (l.Clock == logbundle.TimeOfDay) == (s.clock == logbundle.TimeOfDay) {
			s.first, s.last = min(s.first, l.Time), max(s.last, l.Time)
		}
	}
	if l.Level > logbundle.Info {
		return
	}
	s.broker = s.broker || e.Role == kafkalog.BrokerRole
	s.controller = s.controller || e.Role == kafkalog.ControllerRole
	if !s.server && e.Role != kafkalog.ControllerRole && (e.Role == kafkalog.BrokerRole || e.Dir != "") {
		s.server = !bytes.Contains(l.Message, []byte("[Broker id="))
	}
}

// otherLine reads a line that does not start a log entry.
func (in *input) otherLine(l *logbundle.Line) {
	const maxSettings = 2000
	if src := in.sources[l.Source]; src != nil && src.dumping != nil && len(src.dumping.config) < maxSettings {
		if name, value, ok := kafkalog.ParseSetting(l.Message); ok {
			src.dumping.config[name] = value
			src.dumping.noteStatic(name, value)
			return
		}
	}
	if strings.HasSuffix(l.File.Name, "config.json") {
		if m := recordedVersion.FindSubmatch(l.Text); m != nil {
			in.recordedRelease = string(m[1])
		}
	}
	if in.checkpointLine(l) || in.metadataLine(l) {
		return
	}
	if slices.ContainsFunc(keyPhrases, func(phrase []byte) bool { return bytes.Contains(l.Message, phrase) }) {
		// The layout is unknown, so the line has no place in the history.
		in.event = Event{Event: *in.parser.Parse(l.Message), Line: l.Number, stream: in.streamOf(l, unknown)}
		in.event.Kind = kafkalog.Unrecognized
		in.add(&in.event)
	}
}

// recordedVersion finds the release in the config.json of a recording, whose
// logs omit the version message.
var recordedVersion = regexp.MustCompile(`"version"\s*:\s*"([34]\.\d+\.\d+)"`)

// keyPhrases tell Kafka's messages from notes and reports about an incident.
var keyPhrases = [][]byte{[]byte("starts at leader epoch"), []byte("Truncating to offset"), []byte("UNCLEAN partition change")}

func (in *input) endFile(f *logbundle.File) {
	in.reader.Flush()
	if in.text.hasMessage || in.text.dump != nil || len(in.text.checkpoint) > 0 {
		in.used[f] = true
	}
	in.endCheckpoint(f)
	in.endDiskFile(f)
	if in.text.err != nil && f.Err == nil {
		f.Err = fmt.Errorf("line %d: %w", in.text.errLine, in.text.err)
	}
	for key, e := range in.lastStarts {
		if key.list.count < maxListEvents/2 && in.store.bytes < in.maxBytes/2 {
			in.store.add(key.list, &e, in.maxBytes)
		}
	}
	clear(in.lastStarts)
	clear(in.sources)
	in.current, in.text = nil, textFile{}
}

// textFile is the state for the current file's lines outside log entries.
type textFile struct {
	hasMessage bool
	checkpoint []byte
	reader     kafkalog.MetadataReader
	dump       *stream
	err        error
	errLine    int
}

// add stores a copy of e.
func (in *input) add(e *Event) {
	if e.Topic == kafkalog.MetadataTopic {
		return
	}
	if e.Topic != "" && e.TopicID != "" && in.topicNames[e.TopicID] == "" && len(in.topicNames) < maxPartitions {
		in.topicNames[e.TopicID] = e.Topic
	}
	switch {
	case e.Partition < 0 || e.Topic == "" && e.TopicID == "":
		if e.Kind == kafkalog.Truncated {
			e.Kind = kafkalog.Unrecognized
		}
		in.keep(&in.nodeEvents, e)
	case e.Topic == "":
		in.keep(&in.unnamed, e)
	default:
		key := partitionKey{e.Topic, e.Partition}
		limit := in.maxBytes
		if !in.options.selects(key) {
			limit = maxUnselectedBytes
		}
		// Log start offsets must not fill the list. The check of the disks needs only the latest.
		isStart := e.Kind == kafkalog.LogStartMoved || e.Kind == kafkalog.LocalStartMoved
		if list := in.partition(key); list != nil && (!isStart || list.count < maxListEvents/4 && in.store.bytes < limit/4) {
			in.store.add(list, e, limit)
		} else if list != nil {
			list.lacksStarts = true
			if in.options.selects(key) {
				in.lastStarts[startKey{list, e.stream, e.Kind}] = *e
			}
		}
	}
}

func (in *input) keep(list *[]*Event, e *Event) {
	if len(*list) < maxListEvents {
		*list = append(*list, new(*e))
	} else {
		in.overflow = true
	}
}

// partition returns the events of a partition, or nil if there are too many partitions.
func (in *input) partition(key partitionKey) *eventList {
	list := in.store.partitions[key]
	if list == nil {
		if len(in.store.partitions) >= maxPartitions {
			in.overflow = true
			return nil
		}
		list = &eventList{key: key}
		in.store.partitions[key] = list
	}
	return list
}
