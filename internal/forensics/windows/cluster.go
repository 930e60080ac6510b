package windows

import (
	"slices"
	"sort"
	"strconv"
	"time"

	"mc/internal/forensics/dataloss"
	"mc/internal/forensics/kafkalog"
)

const (
	minISRSetting  = "min.insync.replicas"
	uncleanSetting = "unclean.leader.election.enable"
	elrFeature     = "eligible.leader.replicas.version"
)

// cluster holds the facts that all partitions share.
type cluster struct {
	release   string
	zooKeeper bool
	since     time.Time
	latest    func(topic, name string) (string, bool)
	starts    map[int32][]dataloss.Event // CleanStart and UncleanStart, by time
	changes   map[scope][]change         // by time
	erasures  map[string][]time.Time     // when the controller erased the ELRs of a topic or, without a topic, of all
}

// scope is a dynamic setting of a topic or, without a topic, of the cluster.
type scope struct{ topic, name string }

type change struct {
	time  time.Time
	value string // empty if the setting was deleted
}

func newCluster(r *dataloss.Report) *cluster {
	c := &cluster{release: r.Release, zooKeeper: r.ZooKeeper, since: r.Since, latest: r.Setting,
		starts: map[int32][]dataloss.Event{}, changes: map[scope][]change{}, erasures: map[string][]time.Time{}}
	for _, e := range r.ELRErasures() {
		c.erasures[e.Topic] = append(c.erasures[e.Topic], e.Time)
	}
	for _, e := range r.NodeEvents() {
		switch e.Kind {
		case kafkalog.CleanStart, kafkalog.UncleanStart:
			c.starts[e.Node] = append(c.starts[e.Node], e)
		case kafkalog.ConfigChanged, kafkalog.FeatureChanged:
			c.addChange(&e, e.Name, e.Value)
		case kafkalog.ConfigReplaced:
			for name, value := range e.Settings() {
				c.addChange(&e, name, value)
			}
		}
	}
	return c
}

func (c *cluster) addChange(e *dataloss.Event, name, value string) {
	key := scope{e.Topic, name}
	if list := c.changes[key]; e.Broker < 0 && (len(list) == 0 || list[len(list)-1].value != value) {
		c.changes[key] = append(list, change{e.Time, value})
	}
}

// shutdownBefore returns how a broker stopped before it loaded a log.
func (c *cluster) shutdownBefore(load *dataloss.Event) shutdown {
	starts := c.starts[load.Node]
	switch i := sort.Search(len(starts), func(i int) bool { return starts[i].Time.After(load.Time) }); {
	case i == 0:
		return unknownShutdown
	case starts[i-1].Kind == kafkalog.CleanStart:
		return cleanShutdown
	}
	return uncleanShutdown
}

// setting returns a topic's setting at a time, or "" if the logs do not state
// it, and the changes after that time.
func (c *cluster) setting(topic, name string, at time.Time) (value string, later []change) {
	for _, key := range []scope{{topic, name}, {"", name}} {
		list := c.changes[key]
		i := sort.Search(len(list), func(i int) bool { return list[i].time.After(at) })
		later = append(later, list[i:]...)
		if i > 0 && list[i-1].value != "" {
			value = list[i-1].value
			break
		}
	}
	if len(later) == 0 {
		value, _ = c.latest(topic, name)
	}
	slices.SortStableFunc(later, func(a, b change) int { return a.time.Compare(b.time) })
	return value, later
}

// withRepeats adds the requests between two times that erased a topic's ELR but kept its
// min.insync.replicas. The value at the first time is initial, and changes are the later ones.
func (c *cluster) withRepeats(topic, initial string, changes []change, from, to time.Time) []change {
	const sameRequest = time.Second // Several nodes log each request.
	for _, at := range slices.Concat(c.erasures[topic], c.erasures[""]) {
		isListed := func(x change) bool { return x.time.Sub(at).Abs() < sameRequest }
		if !at.After(from) || at.After(to) || slices.ContainsFunc(changes, isListed) {
			continue
		}
		i := sort.Search(len(changes), func(i int) bool { return changes[i].time.After(at) })
		repeat := change{at, initial}
		if i > 0 {
			repeat.value = changes[i-1].value
		}
		changes = slices.Insert(changes, i, repeat)
	}
	return changes
}

// positive parses a setting. It returns 0 unless the value is a positive number.
func positive(value string) int {
	n, err := strconv.Atoi(value)
	if err != nil {
		return 0
	}
	return max(n, 0)
}
