package kafka

import (
	"mc/model"
	"mc/model/kafka"
)

// logStartFamily is where logs begin. What is not deleted begins at offset 0 everywhere.
func (c *catalogue) logStartFamily() {
	c.family = "where logs begin"
	c.step("log-start-within-hw", nil, "KAFKA-5634",
		"A broker must never advance its log start offset past its high watermark. As an exception, a follower may delete its whole log and resume at the leader's log start offset. To check this property, allow record deletion, for "+
			"example with `deletes=1` or `retentions=1`.", c.startWithinHW)
	c.ofStarts(c.p.RetentionStopsAtHW)
	c.always("hw-not-below-log-start", nil, "KAFKA-3978",
		"A replica's high watermark must never be below its log start offset. To check this property, allow record "+
			"deletion, for example with `deletes=1` or `retentions=1`.", c.hwNotBelowStart)
	c.ofStarts(c.p.RetentionStopsAtHW && c.p.HWStaysAboveStart)
	c.always("log-start-within-log", nil, "KAFKA-7104",
		"A replica's log start offset must never exceed its log end offset. To check this property, allow record "+
			"deletion, for example with `deletes=1` or `retentions=1`.", c.startWithinLog)
	c.ofStarts(true)
	c.step("full-truncation-needed", nil, "KAFKA-2143, KAFKA-2477",
		"After an out-of-range error, a follower must not delete its whole log unless its log ends before the leader's "+
			"log start offset.", c.emptiedOnlyIfNeeded)
	c.promisedIf(c.p.AsksRange() && !c.p.OutOfRangeEmptiesLog)
}

// ofStarts promises the last property in runs in which logs can begin elsewhere.
func (c *catalogue) ofStarts(promised bool) {
	c.promisedIf(c.p.KeepsStarts && promised)
}

func (c *catalogue) startWithinHW(before *State, _ model.Action, after *State) error {
	for b := range c.p.Brokers {
		was, is := &before.Brokers[b], &after.Brokers[b]
		if is.Start > was.Start && is.Start > is.HW && is.Start <= was.Log.End {
			return wrong("%s advances its log start offset to %d, past its high watermark %d", name(b), is.Start, is.HW)
		}
	}
	return nil
}

func (c *catalogue) hwNotBelowStart(s *State) error {
	for b := range c.p.Brokers {
		if x := &s.Brokers[b]; x.HW < x.Start || x.NoHW {
			if x.NoHW {
				return wrong("%s's high watermark became -1 after falling below the log start offset", name(b))
			}
			return wrong("%s's high watermark (%d) is below its log start offset (%d)", name(b), x.HW, x.Start)
		}
	}
	return nil
}

func (c *catalogue) startWithinLog(s *State) error {
	for b := range c.p.Brokers {
		if x := &s.Brokers[b]; x.Start > x.Log.End {
			return wrong("%s's log start offset (%d) exceeds its log end offset (%d)", name(b), x.Start, x.Log.End)
		}
	}
	return nil
}

func (c *catalogue) emptiedOnlyIfNeeded(before *State, _ model.Action, after *State) error {
	for f := range c.p.Brokers {
		was, is := &before.Brokers[f], &after.Brokers[f]
		asks := was.Response.Kind == kafka.AskedLatest && is.Response.Kind == kafka.NoResponse &&
			is.Role == kafka.Follower && is.Epoch == was.Epoch
		if !asks || is.Log.End == was.Log.End && is.Start == was.Start {
			continue
		}
		if start := before.Brokers[was.Leader.Index()].Start; start <= was.Log.End {
			return wrong("%s deletes its whole log (LEO %d), though leader %s's log start offset is %d", name(f), was.Log.End, was.Leader, start)
		}
	}
	return nil
}
