package kafka

import (
	"fmt"

	"mc/model"
	"mc/model/kafka"
)

// committedFamily is "committed offsets are never lost".
func (c *catalogue) committedFamily() {
	c.family = "committed offsets are never lost"
	c.always("committed-on-leader", []string{"committed-never-lost", "K01a"}, "KIP-101, KIP-966",
		"The current leader must have every committed record. A record counts as committed once the high watermark of any current or former leader has passed it.",
		c.committedOnLeader).Parts = c.committedParts
	c.always("acked-all-never-lost", []string{"K01c"}, "",
		"The current leader must have every record that was acknowledged with acks=all. Records sent with acks=1 are "+
			"not checked.", c.ackedNeverLost)
	c.list[len(c.list)-1].Premise = func(s *State) bool { return s.Ghosts.AckedAll != 0 }
	c.needs(acksKept, acksAllSent)
	c.promisedIf(c.p.TrackAcks != kafka.AcksOff)
	c.always("committed-somewhere", []string{"K01b"}, "KIP-966",
		"At least one broker, running or stopped, must still have all committed records.", c.committedSomewhere)
	c.always("committed-stable", []string{"K01d", "K02"}, "KAFKA-13141",
		"Two leaders must never commit different records at the same offset.", c.committedStable)
	c.step("never-truncates-committed", []string{"K27"}, "KIP-101",
		"A running replica must never truncate committed records while it is in sync or eligible to lead. mc does not check replicas whose logs have "+
			"already diverged from the committed records. mc stops checking this property once an unclean election happens.",
		c.keepsCommitted)
	c.promisedIf(c.fenced() && !c.p.LosesStoredRecords())
}

func (c *catalogue) ackedNeverLost(s *State) error {
	l, ok := c.trueLeader(s)
	if !ok {
		return nil
	}
	lost := absent(s, s.Ghosts.AckedAll, l)
	if lost == 0 {
		return nil
	}
	return wrong("leader %s is missing records that were acknowledged with acks=all: %s", name(l), lost)
}

func (c *catalogue) keepsCommitted(before *State, _ model.Action, after *State) error {
	committed := &before.Ghosts.Committed
	electable := before.Controller.Isr | before.Controller.Elr
	for b := range c.p.Brokers {
		was, is := &before.Brokers[b].Log, after.Brokers[b].Log.End
		if !electable.Has(b) {
			continue // it cuts what it must have again before it may join
		}
		if after.Brokers[b].Down() || is >= was.End || is >= committed.End || c.p.UncleanUsed(after) {
			continue
		}
		if agree(before, b) {
			return wrong("%s truncates committed records from a log that had not diverged: its LEO drops from %d to %d, but it should be at least %d",
				name(b), was.End, is, committed.End)
		}
	}
	return nil
}

// kept is the first offset of the log of b that is to be kept: what is below its start is
// not lost, but deleted or in remote storage, and so is what is below the start of a
// leader's.
func kept(s *State, b int) kafka.Offset { return max(s.Brokers[b].LocalStart(), s.Ghosts.Deleted) }

// agree reports whether what b has is what is committed, as far as both go.
func agree(s *State, b int) bool {
	x, committed := &s.Brokers[b].Log, &s.Ghosts.Committed
	for o := kept(s, b); o < min(x.End, committed.End); o++ {
		if x.Records[o] != committed.Records[o] {
			return false
		}
	}
	return true
}

// missing finds the first committed offset at which the log of b has something else.
func missing(s *State, b int) (kafka.Offset, bool) {
	for o := kept(s, b); o < s.Ghosts.Committed.End; o++ {
		if s.Brokers[b].Log.Records[o] != s.Ghosts.Committed.Records[o] {
			return o, true
		}
	}
	return 0, false
}

func (c *catalogue) committedOnLeader(s *State) error {
	l, ok := c.trueLeader(s)
	if !ok {
		return nil
	}
	log := &s.Brokers[l].Log
	o, lost := missing(s, l)
	if !lost {
		return nil
	}
	return wrong("committed %s at offset %d is missing from leader %s, which has %s at that offset",
		s.Ghosts.Committed.Records[o], at(o), name(l), log.Records[o])
}

func (c *catalogue) committedParts(s *State) []model.Part {
	l, ok := c.trueLeader(s)
	parts := []model.Part{{Text: "the new leader knows that it was elected", Holds: ok}}
	if ok {
		_, lost := missing(s, l)
		parts = append(parts,
			model.Part{Text: fmt.Sprintf("%s's LEO (%d) must reach the end of the committed records (offset %d)", name(l), s.Brokers[l].Log.End, s.Ghosts.Committed.End),
				Holds: s.Brokers[l].Log.End >= s.Ghosts.Committed.End},
			model.Part{Text: fmt.Sprintf("%s must have every committed record", name(l)), Holds: !lost})
	}
	return parts
}

func (c *catalogue) committedSomewhere(s *State) error {
	for b := range c.p.Brokers {
		if _, lost := missing(s, b); !lost {
			return nil
		}
	}
	return wrong("no broker still has all committed records (%d in total)", s.Ghosts.Committed.End)
}

func (c *catalogue) committedStable(s *State) error {
	if s.Ghosts.Conflict {
		return wrong("two leaders committed different records at the same offset; the records committed first were %s", &s.Ghosts.Committed)
	}
	return nil
}
