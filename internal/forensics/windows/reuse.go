package windows

import (
	"context"
	"encoding/binary"
	"slices"

	"mc/internal/forensics/dataloss"
	"mc/model/kafka"
)

// outcome is the result of an interval's searches, without real ids and epochs.
type outcome struct {
	found   bool
	assumed []string
	brokers []int // the scenario's brokers, as indexes into the interval's
	// version and matched give the furthest position. The version counts from the interval's first.
	version int
	matched [kafka.MaxBrokers]int
}

// findOnce is like find, but searches only the first interval of each shape.
// The returned nodes may have no trail.
func (c *Checker) findOnce(ctx context.Context, p *dataloss.Partition, v *interval) (*search, *node, error) {
	if len(v.findings) > 0 || v.exceedsModel(!c.cluster.zooKeeper) != "" {
		return c.find(ctx, p, v)
	}
	key := c.shape(p, v)
	o, known := c.outcomes[key]
	if !known {
		s, found, err := c.find(ctx, p, v)
		if err == nil && c.stopped(ctx) == "" {
			o = outcome{found: found != nil, assumed: s.scenario.assumed, version: s.furthest.version - v.first, matched: s.furthest.matched}
			for _, id := range s.scenario.brokers {
				o.brokers = append(o.brokers, slices.Index(v.brokers, id))
			}
			c.outcomes[key] = o
		}
		return s, found, err
	}
	s := &search{interval: v, scenario: scenario{assumed: o.assumed}}
	s.furthest = &s.scratch
	if o.found {
		return s, s.furthest, nil
	}
	s.furthest.version, s.furthest.matched = v.first+o.version, o.matched
	for b, i := range o.brokers {
		s.observations[b] = v.observed(v.brokers[i])
	}
	return s, nil, nil
}

// shape encodes an interval with renumbered brokers, epochs and offsets. It must
// include everything that the scenarios and the search read from the logs.
func (c *Checker) shape(p *dataloss.Partition, v *interval) string {
	key := make([]byte, 0, 256)
	put := func(numbers ...int) {
		for _, n := range numbers {
			key = binary.AppendVarint(key, int64(n))
		}
	}
	first := &v.versions[v.first]
	minISR, changes := c.minISR(p.Topic, v)
	elr, _ := c.cluster.setting("", elrFeature, v.end())
	features, _ := c.cluster.setting("", "metadata.version", v.end())
	put(len(v.brokers), len(v.offsets), v.last-v.first, min(int(first.epoch), kafka.MaxLeaderEpoch),
		minISR, len(changes), c.automaticUncleanElections(p.Topic, v),
		pack(v.first == 0, first.version == 0, mayLose(p), elr == "", positive(elr) > 0, features == ""))
	previous := first
	for i := v.first; i <= v.last; i++ {
		m := &v.versions[i]
		put(int(min(m.leader, 0)), slices.Index(v.brokers, m.leader), int(m.epoch-first.epoch), pack(m.byLeader, m.version < 0))
		if m.version >= 0 && previous.version >= 0 {
			put(int(m.version - previous.version))
		}
		for _, set := range []ids{m.replicas, m.isr, m.elr, m.adding, m.removing, m.assigned} {
			members := pack(set == nil)
			for _, id := range v.brokers {
				members = members<<1 | pack(set.has(id))
			}
			put(members)
		}
		for _, x := range changes {
			put(positive(x.value), pack(x.dueAt(m)))
		}
		previous = m
	}
	for _, id := range v.brokers {
		list := v.observed(id)
		put(len(list), pack(v.serverLogs.has(id)))
		for _, o := range list {
			put(int(o.kind), int(o.source.Kind), int(v.rank(o.end)), int(v.rank(o.hw)), o.first-v.first, o.last-v.first,
				int(v.versions[o.first].epoch-first.epoch), int(o.shutdown), pack(o.newLog, o.shortened))
		}
	}
	return string(key)
}

// pack returns a number with one bit for each flag.
func pack(flags ...bool) (n int) {
	for _, set := range flags {
		if n <<= 1; set {
			n++
		}
	}
	return n
}
