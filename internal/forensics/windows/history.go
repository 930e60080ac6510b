package windows

import (
	"cmp"
	"maps"
	"slices"
	"sort"

	"mc/internal/forensics/dataloss"
	"mc/internal/forensics/kafkalog"
)

type observationKind uint8

const (
	roleChange observationKind = iota
	restart
	truncation
)

// shutdown is how a broker stopped before a restart.
type shutdown uint8

const (
	unknownShutdown shutdown = iota
	cleanShutdown
	uncleanShutdown
)

// observation is a line in which a broker states its log end offset.
type observation struct {
	kind    observationKind
	end, hw int64
	// first and last are the metadata versions, by index, that a role change may
	// have applied. A restart has those of the next role change, and a
	// truncation has those of the previous one.
	first, last int
	shutdown    shutdown
	newLog      bool // the broker created an empty log
	shortened   bool // the logs suggest that the broker had more records before the restart
	source      *dataloss.Event
}

// history is everything that the model must match for one partition.
type history struct {
	versions []metadata
	byBroker map[int32][]observation
	// serverLogs are the brokers whose logs would show restarts and truncations.
	serverLogs ids
}

func newHistory(events []dataloss.Event, stated []metadata, c *cluster) *history {
	h := &history{versions: merge(stated), byBroker: map[int32][]observation{}}
	byBroker := map[int32][]*dataloss.Event{}
	for i := range events {
		switch e := &events[i]; e.Kind {
		case kafkalog.LogLoaded, kafkalog.LogCreated, kafkalog.Truncated, kafkalog.TruncationNoop, kafkalog.LogMoved:
			h.serverLogs = h.serverLogs.with(e.Node)
			fallthrough
		case kafkalog.BecomeLeader, kafkalog.BecomeFollower, kafkalog.StayLeader, kafkalog.StayFollower:
			if e.Node >= 0 {
				byBroker[e.Node] = append(byBroker[e.Node], e)
			}
		}
	}
	if len(h.versions) == 0 {
		return h
	}
	estimateAssignments(h.versions, slices.Sorted(maps.Keys(byBroker)))
	for id, own := range byBroker {
		h.byBroker[id] = h.observations(own, c)
	}
	return h
}

// observations converts the events of one broker.
func (h *history) observations(events []*dataloss.Event, c *cluster) (list []observation) {
	var created *dataloss.Event
	var futureDir string // holds a copy that is moving between log directories
	latest := len(h.versions) - 1
	for _, e := range events {
		o := observation{end: e.Offset, first: latest, last: latest, source: e}
		previous := observation{kind: restart}
		if len(list) > 0 {
			previous = list[len(list)-1]
		}
		switch {
		case e.Kind == kafkalog.LogMoved:
			futureDir = ""
		case e.Future:
			futureDir = cmp.Or(e.Dir, futureDir)
		case e.Kind == kafkalog.LogCreated:
			created = e
		case e.Offset < 0:
		case e.Kind == kafkalog.LogLoaded:
			o.kind, o.shutdown, o.shortened = restart, c.shutdownBefore(e), o.end < previous.end
			list = append(list, o)
		case e.Kind == kafkalog.Truncated:
			// A follower can append one more response from its old leader after it logs
			// a role change. The model omits those records and their truncation.
			if (futureDir == "" || e.Dir != futureDir) && previous.kind != restart && o.end < previous.end {
				o.kind, o.first, o.last = truncation, previous.first, previous.last
				list = append(list, o)
			}
		case e.Kind == kafkalog.BecomeLeader || e.Kind == kafkalog.BecomeFollower:
			if o.first, o.last = h.locate(e); o.first > o.last {
				continue
			}
			o.hw, o.newLog = min(e.HighWatermark, o.end), created != nil
			if o.newLog && previous.kind != restart && h.hosts(e.Node, previous.first, o.first) {
				list = append(list, observation{kind: restart, shutdown: uncleanShutdown, newLog: true, source: created})
			}
			for i := len(list) - 1; i >= 0 && list[i].kind == restart; i-- {
				list[i].first, list[i].last = o.first, o.last
			}
			list = append(list, o)
			created = nil
		}
	}
	return list
}

// locate returns the versions that a role change may have applied.
func (h *history) locate(e *dataloss.Event) (first, last int) {
	i, found := slices.BinarySearchFunc(h.versions, metadata{epoch: e.LeaderEpoch, version: e.PartitionEpoch}, compareVersions)
	if found && e.PartitionEpoch >= 0 {
		return i, i
	}
	return h.firstOfEpoch(int64(e.LeaderEpoch)), h.firstOfEpoch(int64(e.LeaderEpoch)+1) - 1
}

// firstOfEpoch returns the index of the first version with at least that leader epoch.
func (h *history) firstOfEpoch(epoch int64) int {
	return sort.Search(len(h.versions), func(i int) bool { return int64(h.versions[i].epoch) >= epoch })
}

// hosts reports whether a broker is a replica in all versions from first to last.
func (h *history) hosts(id int32, first, last int) bool {
	return first <= last && !slices.ContainsFunc(h.versions[first:last+1], func(m metadata) bool { return !m.assigned.has(id) })
}

// around splits a broker's observations into those up to a version and those after it.
func (h *history) around(id int32, version int) (before, after []observation) {
	list := h.byBroker[id]
	i := sort.Search(len(list), func(i int) bool { return list[i].first > version })
	return list[:i], list[i:]
}

func (o *observation) evidence() dataloss.Evidence {
	e := o.source
	switch {
	case o.kind == truncation:
		return cite(e, "Broker %d truncates its log to offset %d.", e.Node, o.end)
	case o.kind == restart && o.newLog:
		return cite(e, "Broker %d restarts without its log.", e.Node)
	case o.kind == restart:
		return cite(e, "Broker %d restarts with log end offset %d.", e.Node, o.end)
	}
	role := "a follower"
	if e.Kind == kafkalog.BecomeLeader {
		role = "the leader"
	}
	return cite(e, "Broker %d becomes %s in leader epoch %d, with log end offset %d and high watermark %d.",
		e.Node, role, e.LeaderEpoch, o.end, e.HighWatermark)
}
