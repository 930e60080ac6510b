package dataloss

import (
	"cmp"
	"slices"

	"mc/internal/forensics/kafkalog"
)

// segment is a run of one node's events that belong to one incarnation of a topic.
type segment struct {
	events   []*Event
	topicID  string
	first    *Event // the first event with a leader epoch
	maxEpoch int32
	// advanced is the time of the first leader epoch above 0.
	advanced    int64
	deleted     bool
	previous    *segment // on the same node
	incarnation int
}

// startsEmpty reports whether e may be the first state of a new topic.
func (e *Event) startsEmpty() bool {
	return e.isRole() && e.Offset == 0 || e.Kind == kafkalog.PartitionCreated && e.TopicID == ""
}

func (s *segment) endsBefore(e *Event) bool {
	return e.TopicID != "" && s.topicID != "" && e.TopicID != s.topicID ||
		s.first != nil && (e.Kind == kafkalog.LogCreated && !e.Future || s.deleted && e.isRestart()) ||
		e.startsEmpty() && e.LeaderEpoch == 0 && s.maxEpoch > 0
}

// recreates reports whether the node's leader epochs start again with s.
func (s *segment) recreates() bool {
	return s.previous != nil && s.first != nil && s.first.startsEmpty() &&
		(s.first.LeaderEpoch < s.previous.maxEpoch || s.first.LeaderEpoch == 0 && s.previous.deleted)
}

func segments(events []*Event) []*segment {
	var all []*segment
	var s *segment
	start := 0
	for i, e := range events {
		// The message before the creation of a log gives that log's topic id.
		announces := e.Kind == kafkalog.ReplicaCreated && i+1 < len(events) && events[i+1].Node == e.Node && events[i+1].Kind == kafkalog.LogCreated
		if sameNode := i > 0 && events[i-1].Node == e.Node; !sameNode || s.endsBefore(e) || announces && s.endsBefore(events[i+1]) {
			next := &segment{}
			if sameNode {
				next.previous = s
			}
			s, start, all = next, i, append(all, next)
		}
		s.events = events[start : i+1]
		s.topicID = cmp.Or(s.topicID, e.TopicID)
		s.deleted = s.deleted || e.Kind == kafkalog.LogDeleted && !e.Future
		if s.first == nil && e.LeaderEpoch >= 0 {
			s.first = e
		}
		if s.maxEpoch == 0 && e.LeaderEpoch > 0 {
			s.advanced = e.at
		}
		s.maxEpoch = max(s.maxEpoch, e.LeaderEpoch)
	}
	return all
}

// incarnations splits events, which are sorted by node, wherever the topic was
// created again. Topic ids decide where the messages have them.
// Otherwise a new incarnation shows as an empty log in a lower leader epoch.
func incarnations(events []*Event) [][]*Event {
	all, leftovers := splitLeftovers(segments(events))
	ordered := slices.Clone(all)
	slices.SortStableFunc(ordered, func(a, b *segment) int { return cmp.Compare(a.events[0].at, b.events[0].at) })
	byID := map[string]int{}
	latest, latestID, advanced := -1, "", int64(0)
	for _, s := range ordered {
		if i, ok := byID[s.topicID]; ok {
			s.incarnation = i
			continue
		}
		// The new topic may be on other brokers than the deleted one.
		lateStart := s.first != nil && s.first.startsEmpty() && s.first.LeaderEpoch == 0 && advanced != 0 && s.first.at > advanced+minSkew
		if latest < 0 || s.topicID != "" && latestID != "" || lateStart && s.topicID == "" || s.recreates() && s.previous.incarnation == latest {
			latest, latestID, advanced = latest+1, "", 0
		}
		s.incarnation = latest
		if s.deleted {
			advanced = cmp.Or(advanced, s.advanced)
		}
		if s.topicID != "" {
			byID[s.topicID], latestID = latest, s.topicID
		}
	}
	result := make([][]*Event, latest+1)
	for _, s := range all {
		result[s.incarnation] = append(result[s.incarnation], s.events...)
	}
	return append(leftovers, result...)
}

// splitLeftovers separates the topics of which the logs show only an orphaned
// log. Such a topic precedes the others, however late a broker finds the log.
func splitLeftovers(all []*segment) (rest []*segment, leftovers [][]*Event) {
	active, index := map[string]bool{}, map[string]int{}
	for _, s := range all {
		active[s.topicID] = active[s.topicID] || s.first != nil || !slices.ContainsFunc(s.events, func(e *Event) bool { return e.Kind == kafkalog.LogOrphaned })
	}
	for _, s := range all {
		if active[s.topicID] {
			rest = append(rest, s)
			continue
		}
		if _, ok := index[s.topicID]; !ok {
			index[s.topicID], leftovers = len(leftovers), append(leftovers, nil)
		}
		leftovers[index[s.topicID]] = append(leftovers[index[s.topicID]], s.events...)
	}
	return rest, leftovers
}

// succeeds reports whether an incarnation replaces those that appear before it. A
// restarted node can also mention a topic that was deleted before the logs begin.
func (in *input) succeeds(history []*Event) bool {
	return slices.ContainsFunc(history, (*Event).isRole) || !slices.ContainsFunc(history, func(e *Event) bool { return in.deletedTopics[e.TopicID] != nil })
}
