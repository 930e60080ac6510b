package recording

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
)

// The topic settings that affect replication.
const (
	minIsrKey  = "min.insync.replicas"
	uncleanKey = "unclean.leader.election.enable"
)

const uncleanElection = "an operator or a static controller setting causes an unclean election"

// setting identifies a dynamic setting. The topic is empty for a cluster default.
type setting struct{ topic, key string }

// value returns the dynamic setting in force for the topic, or "".
func (m *metadata) value(key string) string {
	return strings.TrimSpace(cmp.Or(m.settings[setting{m.topic, key}], m.settings[setting{"", key}]))
}

func (m *metadata) currentMinIsr() int {
	n, _ := strconv.Atoi(m.value(minIsrKey))
	return max(1, cmp.Or(n, m.static.MinIsr))
}

func (m *metadata) uncleanEnabled() bool {
	if v := m.value(uncleanKey); v != "" {
		return strings.EqualFold(v, "true")
	}
	return strings.Contains(m.static.Settings, uncleanKey+"=true")
}

// configure applies a CONFIG_RECORD. It returns reconfigured if the record
// changes the min ISR of the existing partition, and otherwise 0.
func (m *metadata) configure(r record) (kind int) {
	if r.Name != minIsrKey && r.Name != uncleanKey {
		return 0
	}
	if r.Broker >= 0 {
		m.unsupported(m.file, r.line, r.Name+" is set for a single node")
		return 0
	}
	if r.Topic != "" && r.Topic != m.topic {
		return 0
	}
	before := m.currentMinIsr()
	m.settings[setting{r.Topic, r.Name}] = r.Value
	switch after := m.currentMinIsr(); {
	case m.brokers == nil:
	case m.uncleanEnabled() != m.unclean:
		m.unsupported(m.file, r.line, uncleanKey+" changes")
	case r.Name != minIsrKey:
	case m.value(minIsrKey) == "":
		m.unsupported(m.file, r.line, minIsrKey+" returns to the brokers' static value")
	case after > len(m.brokers):
		m.unsupported(m.file, r.line, minIsrKey+" exceeds the replication factor")
	case after != before:
		m.at.MinIsr = uint8(after)
		return reconfigured
	}
	return 0
}

// screen looks for unsupported operations in a PARTITION_CHANGE_RECORD that
// has not been applied yet.
func (m *metadata) screen(r record) {
	c := &m.at
	if r.Replicas != nil {
		m.assignment = r.Replicas
	}
	if n := len(m.brokers); len(r.Adding)+len(r.Removing) > 0 || len(m.assignment) != n || m.members(m.assignment).Len() != n {
		m.unsupported(m.file, r.line, "the partition is reassigned")
		return
	}
	if m.index(int(r.Leader)) < 0 {
		return
	}
	leader, isr := m.index(int(r.Leader)), m.members(r.ISR)
	lastKnown := c.LastKnown.Has(leader)
	if r.Recovering && !lastKnown && !m.unclean {
		m.unsupported(m.file, r.line, uncleanElection)
	}
	// The model prefers replicas in their initial order.
	candidates := isr
	if r.ISR != nil && !c.Isr.Has(leader) {
		candidates = m.members(slices.DeleteFunc(slices.Clone(m.initial), func(id int32) bool { return m.isFenced[int(id)] }))
	}
	preferred := func(order []int32) int32 {
		for _, id := range order {
			if candidates.Has(m.index(int(id))) {
				return id
			}
		}
		return -1
	}
	if preferred(m.assignment) == r.Leader && preferred(m.initial) != r.Leader {
		m.unsupported(m.file, r.line, "a failover follows a changed replica order")
	}
}

// screenFetches looks for a follower that keeps a higher high watermark than its
// leader after a truncation. Kafka omits an unchanged partition from incremental
// fetch responses (KIP-227), but every response in the model has the high watermark.
func (d *folder) screenFetches() {
	at := make([]position, d.streams)
	unanswered := map[int]int{} // fetches by each follower since its truncation
	for _, l := range d.lines {
		if l.Stream == controller {
			continue
		}
		b, kind, raw := d.broker(l.Stream), d.kind(l.Stream), l.Fact
		at[b].move(nil, kind, &raw, &l.Fact)
		switch follower := kind - records0; {
		case kind == follows && raw[0] == cut:
			unanswered[b] = 0
		case kind == follows, kind == lives:
			delete(unanswered, b)
		case follower >= 0:
			n, truncated := unanswered[follower]
			if !truncated || at[follower].hw <= at[b].hw || at[follower].leo != raw[0] {
				continue
			}
			unanswered[follower]++
			if n > 0 {
				d.meta.unsupported(l.File, l.Number, "an incremental Fetch response omits the leader's lower high watermark, which mc does not model")
			}
		}
	}
}
