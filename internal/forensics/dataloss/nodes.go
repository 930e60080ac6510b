package dataloss

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"sort"
	"strconv"
	"strings"
	"time"

	"mc/internal/forensics/kafkalog"
	"mc/internal/forensics/logbundle"
)

// node is a Node with the details that the verdicts need.
type node struct {
	Node
	serverLogs []*stream
	// stopped reports that the log ends with a shutdown.
	stopped  bool
	configAt int64
	dumps    []settingMessage // in order of time
	starts   []*Event         // how each start found the log directories
	// disks holds the starts and the failures of log directories.
	disks         []*Event
	versions      []*Event
	lowestMinISR  int   // in any configuration dump, or 0
	firstConfigAt int64 // the time of the first configuration dump, or 0
	// lifecycle holds the node's Starting, Stopping and Stopped events.
	lifecycle []*Event
	fencings  []*Event // the controller's messages that it fenced or unfenced the node
	// startedAt is the last time in the period at which the node completed a start, or 0.
	startedAt int64
	// silent reports that the node seems to have crashed after its last line.
	silent bool
	// suspected is the last time at which another node missed this node.
	suspected int64
	// lastNamed is the time of the last line that names the node. The first lines
	// of a new process do not.
	lastNamed int64
	// clockGroups holds the clockGroup of each of the node's streams that has one.
	clockGroups []int
	// unalignedFencing is a fencing that nothing undid, by a clock that is not aligned with
	// the node's, or nil. The node's last line may precede it, whatever their times are.
	unalignedFencing *Event
}

// attributeStreams decides which node wrote the lines that name none. It tries
// the rest of the source, then the sources with the same prefix, the rotations
// of the same file, and the folder. The first group that names any node decides.
// If that group names several nodes, the lines stay unattributed.
func (in *input) attributeStreams() {
	type group struct {
		source            *source
		prefix, dir, stem string
	}
	groups := func(s *stream) []group {
		dir, name := path.Split(s.file.Name)
		stem, _, _ := strings.Cut(name, ".log")
		if s.source.name != "" {
			return []group{{source: s.source}, {prefix: s.source.name, dir: dir + "/"}, {prefix: s.source.name}}
		}
		return []group{{source: s.source}, {dir: dir, stem: stem}, {dir: dir}}
	}
	owners := map[group]int32{}
	for _, s := range in.store.streams {
		id := s.node
		if id == unknown {
			id = configuredID(s.config)
		}
		if id == unknown {
			continue
		}
		for _, g := range groups(s) {
			if owner, ok := owners[g]; ok && owner != id {
				owners[g] = unknown
			} else {
				owners[g] = id
			}
		}
	}
	for _, s := range in.store.streams {
		if s.node != unknown || s.metadata {
			continue
		}
		for _, g := range groups(s) {
			if owner, ok := owners[g]; ok {
				s.node = owner
				break
			}
		}
	}
}

func configuredID(config map[string]string) int32 {
	for _, name := range []string{"node.id", "broker.id"} {
		if id, err := strconv.ParseInt(config[name], 10, 32); err == nil && id >= 0 {
			return int32(id)
		}
	}
	return unknown
}

// widen extends the interval from first to last to include the lines of s.
func (s *stream) widen(first, last *time.Time) {
	if s.clock == logbundle.NoClock {
		return
	}
	if t := timeOf(s.first - s.offset); first.IsZero() || t.Before(*first) {
		*first = t
	}
	if t := timeOf(s.last - s.offset); t.After(*last) {
		*last = t
	}
}

// describeNodes sets the nodes, the release and the times of the report.
func (r *Report) describeNodes() {
	in := r.in
	in.nodes = map[int32]*node{}
	for _, s := range in.store.streams {
		if s.node == unknown {
			continue
		}
		n := in.nodes[s.node]
		if n == nil {
			n = &node{Node: Node{ID: s.node}}
			in.nodes[s.node] = n
		}
		n.Broker, n.Controller = n.Broker || s.broker, n.Controller || s.controller
		if s != s.source.anonymous && s.clock != logbundle.NoClock {
			n.lastNamed = max(n.lastNamed, s.last-s.offset)
		}
		if s.clockGroup != 0 && !slices.Contains(n.clockGroups, s.clockGroup) {
			n.clockGroups = append(n.clockGroups, s.clockGroup)
		}
		if s.server {
			n.serverLogs = append(n.serverLogs, s)
		}
		if lowest := lowerMinISR(s.lowestMinISR, s.config); lowest > 0 {
			n.lowestMinISR = min(cmp.Or(n.lowestMinISR, lowest), lowest)
		}
		if at := s.firstConfigAt - s.offset; s.firstConfigAt != 0 {
			n.firstConfigAt = min(cmp.Or(n.firstConfigAt, at), at)
		}
		if len(s.config) > 0 && s.configAt >= n.configAt {
			n.Config, n.configAt = s.config, s.configAt
		}
		// Other programs' logs in a node's folder say nothing about the period.
		if len(s.source.streams) > 0 || s.server {
			if s.clock > logbundle.TimeOfDay {
				n.ClockOffset = time.Duration(s.offset) * time.Millisecond
			}
			s.widen(&n.First, &n.Last)
			s.widen(&r.First, &r.Last)
		}
	}
	r.readNodeEvents()
	if r.Release == "" && in.hasMetadata {
		r.Release = in.recordedRelease
	}
	for _, id := range slices.Sorted(maps.Keys(in.nodes)) {
		n := in.nodes[id]
		r.Nodes = append(r.Nodes, n.Node)
		if n.Broker && !n.First.IsZero() && (in.brokersFrom == 0 || n.First.UnixMilli() < in.brokersFrom) {
			in.brokersFrom = n.First.UnixMilli()
		}
	}
}

func (r *Report) readNodeEvents() {
	in := r.in
	for _, e := range in.nodeEvents {
		e.locate()
	}
	slices.SortStableFunc(in.nodeEvents, byTime)
	in.nodeEvents = dropDuplicates(in.nodeEvents)
	in.findReplays()
	for _, e := range in.refusals {
		e.locate()
	}
	slices.SortStableFunc(in.refusals, byTime)
	in.deletedTopics, in.deletedNames = map[string]*Event{}, map[string][]*Event{}
	for _, e := range in.nodeEvents {
		n := in.nodes[e.Node]
		switch e.Kind {
		case kafkalog.MetadataEmpty:
			in.metadataResets = append(in.metadataResets, e)
		case kafkalog.TopicDeleted:
			if in.deletedTopics[e.TopicID] == nil { // A restarted controller repeats the message.
				in.deletedNames[e.Topic] = append(in.deletedNames[e.Topic], e)
			}
			if e.TopicID != "" && in.deletedTopics[e.TopicID] == nil {
				in.deletedTopics[e.TopicID] = e
			}
		case kafkalog.CleanStart, kafkalog.UncleanStart, kafkalog.EmptyStart:
			if n != nil {
				n.starts, n.disks = append(n.starts, e), append(n.disks, e)
			}
		case kafkalog.BrokerFenced, kafkalog.BrokerUnfenced:
			if fenced := in.nodes[e.Broker]; fenced != nil {
				fenced.fencings = append(fenced.fencings, e)
			}
		case kafkalog.LogDirFailed:
			if n != nil {
				n.disks = append(n.disks, e)
			}
		case kafkalog.Starting, kafkalog.Stopping, kafkalog.Stopped:
			if n != nil {
				n.stopped, n.lifecycle = e.Kind != kafkalog.Starting, append(n.lifecycle, e)
			}
		case kafkalog.Started:
			if n != nil && r.overlaps(e.at, 0) {
				n.startedAt = e.at
			}
		case kafkalog.Version:
			if len(e.stream.source.streams) == 0 {
				continue // a client's log
			}
			if n != nil {
				n.Release, n.versions = e.Value, append(n.versions, e)
			}
			if !slices.Contains(r.Releases, e.Value) && len(r.Releases) < maxScan {
				r.Releases = append(r.Releases, e.Value)
			}
			if n == nil || n.Broker || r.Release == "" {
				r.Release = e.Value
			}
		}
	}
}

// versionAt returns the Kafka version that a node ran at the given time, or nil.
func (r *Report) versionAt(id int32, at int64) []int {
	release := r.in.options.Release
	if n := r.in.nodes[id]; release == "" && n != nil && latestAt(n.versions, at) != nil {
		release = latestAt(n.versions, at).Value
	} else if release == "" && id < 0 && len(r.Releases) == 1 {
		release = r.Release
	}
	var major, minor, patch int
	if n, _ := fmt.Sscanf(release, "%d.%d.%d", &major, &minor, &patch); n < 2 {
		return nil
	}
	switch {
	case major >= 7:
		major -= 4 // Confluent Platform 7.x contains Kafka 3.x
	case major == 6 && minor >= 2:
		return []int{2, 8, patch}
	case major >= 5:
		return []int{2, 0, 0} // some release before 2.8
	}
	return []int{major, minor, patch}
}

// latestAt returns the last of the sorted events that is not after at, or nil.
func latestAt(events []*Event, at int64) *Event {
	if i := sort.Search(len(events), func(i int) bool { return events[i].at > at }); i > 0 {
		return events[i-1]
	}
	return nil
}

// startBefore returns the last start before a role if it has the given kind, or else nil.
func (in *input) startBefore(r *role, kind kafkalog.Kind) *Event {
	n := in.nodes[r.Node]
	if n == nil {
		return nil
	}
	if start := latestAt(n.starts, r.at); start != nil && start.Kind == kind && (r.previous == nil || start.at >= r.previous.at) {
		return start
	}
	return nil
}

// hasServerLogAt reports whether a node's server.log files cover the time of e.
func (in *input) hasServerLogAt(e *Event) bool {
	n := in.nodes[e.Node]
	return n != nil && slices.ContainsFunc(n.serverLogs, func(s *stream) bool {
		return s.source == e.stream.source || s.first-s.offset-minSkew <= e.at && e.at <= s.last-s.offset+minSkew
	})
}

// shutDownAround reports whether a node's log ends with a shutdown near the given time.
func (in *input) shutDownAround(id int32, at int64) bool {
	n := in.nodes[id]
	return n != nil && n.stopped && n.Last.Sub(timeOf(at)).Abs() < 30*time.Second
}
