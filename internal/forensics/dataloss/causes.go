package dataloss

import (
	"cmp"
	"fmt"
	"slices"

	"mc/internal/forensics/kafkalog"
)

// rootCause returns the restart in which the records of f vanished from the new
// or the previous leader, or nil.
func (t *timeline) rootCause(f finding) *opening {
	ep := f.cause
	if f.opening != nil || ep == nil {
		return f.opening
	}
	before := ep.predecessor
	// The restart of the new leader matters only if that broker was in sync.
	if ep.recovery != nil && (ep.unclean == nil || before != nil && before.leader == ep.leader) {
		for _, o := range slices.Backward(t.replica(ep.leader).openings) {
			if o.epoch < ep.number && o.at <= ep.start.at {
				if o.short() || o.empty || before != nil && before.leader == ep.leader {
					return o
				}
				break
			}
		}
	}
	if before == nil || t.replica(before.leader) == nil {
		return nil
	}
	for _, o := range t.replica(before.leader).openings {
		if o.short() && o.epoch >= before.number && o.epoch < ep.number && o.at <= ep.at && o.end < f.to {
			return o
		}
	}
	return nil
}

// describeCause returns a sentence with the root cause of f, or "".
func (t *timeline) describeCause(f finding) string {
	switch o := t.rootCause(f); {
	case o != nil && f.cause != nil && f.cause.lastKnown:
		return t.describeOpening(o) + " " + causeLastKnownLeader
	case o != nil && t.stayedInELR(o, f.cause):
		return t.describeOpening(o) + " " + causeLostLogDir
	case o != nil:
		return t.describeOpening(o)
	case f.cause == nil || f.cause.leader < 0:
		return ""
	case f.cause.unclean != nil:
		return doubtUnclean(f.cause)
	case f.class != Committed:
		return ""
	}
	return fmt.Sprintf("Broker %d became leader with an incomplete log.", f.cause.leader)
}

// elrElection is a controller's announcement that it elects an ELR member.
type elrElection struct {
	topicID           string
	partition, leader int32
	at                int64 // on the clock of the stream
	stream            *stream
}

// stayedInELR reports whether a broker that restarted without its log was then elected
// from the ELR. The controller allows that only after a clean shutdown.
func (t *timeline) stayedInELR(o *opening, ep *epoch) bool {
	isElected := ep != nil && ep.recovery != nil && ep.leader == o.Node
	if !o.empty || !isElected || ep.unclean != nil {
		return false
	}
	in := t.report.in
	return slices.ContainsFunc(in.elrElections, func(e elrElection) bool {
		topic, isNamed := in.topicNames[e.topicID]
		isOfPartition := e.partition == t.partition.Index && (!isNamed || topic == t.partition.Topic)
		at := e.at - e.stream.offset
		isBetweenRestartAndEpoch := o.at-minSkew <= at && at <= ep.at+minSkew
		return isOfPartition && e.leader == o.Node && isBetweenRestartAndEpoch
	})
}

// holders returns the brokers that may still have records of f, because they
// have not followed the leader that lacks those records.
func (t *timeline) holders(f finding) (ids []int32) {
	ep := f.cause
	if ep == nil {
		return nil
	}
	for _, id := range t.replicasAt(t.lastEpoch()) {
		r := t.replica(id)
		if r == nil || id == ep.leader || r.endProof == nil || t.hasFollowedSince(r, ep.number) {
			continue
		}
		o := r.lastOpening()
		exact := o != nil && o.roles == len(r.roles) || r.endProof.isRole() && r.endProof.Leader == kafkalog.NoLeader || t.report.in.closedWith(r.endProof, t.report.endOfPeriod())
		if r.end > f.from || !exact {
			ids = append(ids, id)
		}
	}
	return ids
}

// hasFollowedSince reports whether r had a leader in the numbered epoch or later.
func (t *timeline) hasFollowedSince(r *replica, number int32) bool {
	for _, role := range slices.Backward(r.roles) {
		if role.epoch < number {
			break
		}
		if role.Leader != kafkalog.NoLeader {
			return true
		}
	}
	return false
}

// isExact reports whether the parts of a finding cover all committed records that
// were lost. That requires the final log end offset of the previous leader.
func (t *timeline) isExact(m *Finding, parts []finding) bool {
	f := parts[0]
	var before *epoch
	switch {
	case f.cause != nil:
		before = f.cause.predecessor
	case f.opening != nil:
		for _, ep := range t.between(-1, f.opening.epoch) {
			if ep.leader >= 0 {
				before = ep
			}
		}
	}
	if before == nil {
		return false
	}
	_, next := t.replica(before.leader).around(before.number)
	if next == nil || next.Offset != m.Last+1 || next.restarted && t.report.in.startBefore(next, kafkalog.CleanStart) == nil {
		return false
	}
	// The new leader's log can diverge below its end. Only a truncation shows where.
	return m.First == 0 || f.cause == nil || slices.ContainsFunc(parts, func(f finding) bool { return f.removal != nil })
}

// advise sets the cause of the partition's worst finding and the actions for all findings.
func (p *Partition) advise() {
	remains := len(p.Actions) > 0
	for _, f := range p.Findings {
		if f.Class == Uncommitted {
			break
		}
		if p.Cause == "" || f.Class == Committed && p.Risk != nil && f.Cause != "" && f.First == p.Findings[0].First {
			p.Cause = f.Cause
		}
		if len(f.Holders) > 0 {
			remains = true
			p.preserve(f.Holders)
			p.addAction(actionPreserve(f.Holders))
		}
	}
	for _, f := range p.Findings {
		if f.Class == Committed {
			p.addAction(actionKeepOldDisk(f.opening))
		}
	}
	if p.Verdict != NoLossSeen {
		p.Cause = cmp.Or(p.Cause, p.doubt)
	}
	if p.Verdict != Lost {
		return
	}
	p.Cause = cmp.Or(p.Cause, causeUnknown)
	if !remains && slices.ContainsFunc(p.Gaps, func(g Gap) bool { return g.Collect != compareRecords }) {
		p.addAction(actionFindCopy)
	} else if !remains {
		p.addAction(actionResend)
	}
}
