package replicatest

import (
	"fmt"
	"slices"
)

// property is a guarantee that the code can violate.
type property uint8

const (
	noViolation property = iota
	committedOnLeader
	hwWithinISR
	logMatching
	ackedNeverLost
	consumerRepeatable
	hwWithinLog
	leaderHWMonotone
	recovers
	commitsWithoutLagging
	commitsWithoutWrite
	noPanic
)

// properties has the names of the Kafka model, where that model has the property.
var properties = [...]struct{ name, title string }{
	committedOnLeader:     {"committed-on-leader", "Committed offsets are never lost"},
	hwWithinISR:           {"every-hw-within-running-isr", "The high watermark never exceeds a running ISR member's log end offset"},
	logMatching:           {"log-matching-below-hw", "Replicas never disagree below their high watermarks"},
	ackedNeverLost:        {"acked-all-never-lost", "Acknowledged records are never lost"},
	consumerRepeatable:    {"consumer-repeatable", "Records that a consumer can read are never lost"},
	hwWithinLog:           {"hw-within-log", "A broker's high watermark never exceeds its own log end offset"},
	leaderHWMonotone:      {"leader-hw-monotone", "A leader's high watermark never decreases within its epoch"},
	recovers:              {"recovers", "The partition recovers after the faults stop"},
	commitsWithoutLagging: {"commits-without-lagging", "The partition accepts writes without its lagging followers"},
	commitsWithoutWrite:   {"commits-without-new-write", "Replicated records become acknowledged and readable without another write"},
	noPanic:               {"no-panic", "The code never panics"},
}

func (p property) isRecovery() bool {
	return p == recovers || p == commitsWithoutLagging || p == commitsWithoutWrite
}

// skippable returns the names that Config.Skip accepts.
func skippable() (names []string) {
	for _, p := range properties[committedOnLeader:noPanic] {
		names = append(names, p.name)
	}
	return names
}

func (c *cluster) skips(p property) bool { return slices.Contains(c.config.Skip, properties[p].name) }

// violate records the first violation of a world.
func (c *cluster) violate(w *world, p property, format string, args ...any) {
	if w.violated == noViolation && !c.skips(p) {
		w.violated, c.witness = p, fmt.Sprintf(format, args...)
	}
}

func (c *cluster) checkTransition(w *world, id ID, before, after *view) {
	keepsLeading := id != Controller && before.leader == id && after.leader == id && before.epoch == after.epoch
	if keepsLeading && after.hw < before.hw {
		c.violate(w, leaderHWMonotone, "leader %v lowers its HW from %d to %d in epoch %d", id, before.hw, after.hw, after.epoch)
	}
}

// checkState updates the committed and consumed records, and checks the invariants.
// A broker that is down has an empty view, which satisfies most of them.
func (c *cluster) checkState(w *world) {
	for _, b := range c.brokers {
		c.noteCommitted(w, b)
	}
	leader := c.currentLeader(w)
	if leader != NoLeader {
		c.checkLeader(w, leader)
	}
	for _, b := range c.brokers {
		if c.view(w, b).hw > 0 {
			c.checkHW(w, b)
		}
	}
	for _, b := range c.brokers {
		c.noteConsumed(w, b)
	}
	if values := c.view(w, leader).values; leader != NoLeader && !c.values.isPrefix(w.consumed, values) {
		lost := c.values.items[w.consumed][c.values.commonLength(w.consumed, values)]
		c.violate(w, consumerRepeatable, "a consumer could read record %s, but leader %v lacks it in that place", lost, leader)
	}
}

// currentLeader returns the controller's leader if that broker knows of its election.
func (c *cluster) currentLeader(w *world) ID {
	controller := c.view(w, Controller)
	b := controller.leader
	if v := c.view(w, b); b != NoLeader && v.leader == b && (v.epoch == controller.epoch || !w.behind.has(b)) {
		return b
	}
	return NoLeader
}

func (c *cluster) noteCommitted(w *world, b ID) {
	v := c.view(w, b)
	if v.leader == b && !c.logs.isPrefix(v.belowHW, w.committed) {
		if !c.logs.isPrefix(w.committed, v.belowHW) {
			offset := c.logs.commonLength(w.committed, v.belowHW)
			c.violate(w, committedOnLeader, "%v commits %s at offset %d, where %s is already committed",
				b, c.recordAt(v.log, offset), offset, c.recordAt(w.committed, offset))
		}
		w.committed = v.belowHW
	}
}

func (c *cluster) noteConsumed(w *world, b ID) {
	v := c.view(w, b)
	if !c.values.isPrefix(v.readable, w.consumed) {
		if !c.values.isPrefix(w.consumed, v.readable) {
			i := c.values.commonLength(w.consumed, v.readable)
			c.violate(w, consumerRepeatable, "a consumer of %v reads %s in the place where a consumer could read %s",
				b, c.values.items[v.readable][i], c.values.items[w.consumed][i])
		}
		w.consumed = v.readable
	}
}

func (c *cluster) checkLeader(w *world, leader ID) {
	v := c.view(w, leader)
	if !c.logs.isPrefix(w.committed, v.log) {
		offset := c.logs.commonLength(w.committed, v.log)
		c.violate(w, committedOnLeader, "committed %s at offset %d is missing from leader %v, which has %s at that offset",
			c.recordAt(w.committed, offset), offset, leader, c.recordAt(v.log, offset))
	}
	if lost := w.acked &^ v.has; lost != 0 {
		c.violate(w, ackedNeverLost, "acknowledged record %s is missing from leader %v", lost.names()[0], leader)
	}
}

func (c *cluster) checkHW(w *world, b ID) {
	v, runningISR := c.view(w, b), c.view(w, Controller).isr&^w.down
	if v.hw > v.leo {
		c.violate(w, hwWithinLog, "%v has HW %d, but LEO %d", b, v.hw, v.leo)
	}
	for _, other := range c.brokers {
		o := c.view(w, other)
		if runningISR.has(other) && v.hw > o.leo {
			c.violate(w, hwWithinISR, "%v has HW %d, but ISR member %v has LEO %d", b, v.hw, other, o.leo)
		}
		if other > b && !c.logs.isPrefix(v.belowHW, o.belowHW) && !c.logs.isPrefix(o.belowHW, v.belowHW) {
			offset := c.logs.commonLength(v.log, o.log)
			c.violate(w, logMatching, "at offset %d, below both high watermarks, %v has %s and %v has %s",
				offset, b, c.recordAt(v.log, offset), other, c.recordAt(o.log, offset))
		}
	}
}

func (s *store) recordAt(log ref, offset int) string {
	records := s.logs.items[log]
	if offset >= len(records) {
		return "no record"
	}
	return fmt.Sprintf("record %s (epoch %d)", recordName(records[offset]), records[offset].Epoch)
}

func recordName(r Record) string {
	if valueSetOf(r.Value) == 0 {
		return fmt.Sprintf("%q", r.Value)
	}
	return r.Value
}
