package dataloss

import (
	"cmp"
	"slices"

	"mc/internal/forensics/kafkalog"
)

// findLosses applies the rules that find removed records.
func (t *timeline) findLosses() {
	for _, r := range t.replicas {
		for _, cut := range r.truncations {
			t.checkTruncation(r, t.reorder(r, cut))
		}
	}
	for _, ep := range t.epochs {
		if ep.risky && ep.start != nil && !ep.provisional() {
			t.checkSuccession(ep)
		}
		if ep.recovery != nil && !ep.provisional() {
			t.checkRecovery(ep)
		}
	}
	t.checkLeaderStarts()
	t.checkResumedLeaders()
	t.checkSingleLines()
}

// explains reports whether a follower had to truncate to offset in its role.
func (t *timeline) explains(r *role, offset int64) bool {
	ep := t.byNumber[r.LeaderEpoch]
	return r.Kind == kafkalog.BecomeFollower && r.Offset > offset && ep != nil && ep.start != nil && ep.start.Offset == offset
}

// reorder moves a truncation to the role that explains it. Roles and truncations
// are in different files, and their timestamps give the wrong order if they lack
// milliseconds or if the clock was set back, as when daylight saving time ends.
func (t *timeline) reorder(r *replica, cut truncation) truncation {
	if cut.role >= 0 && t.explains(r.roles[cut.role], cut.Offset) {
		return cut
	}
	for i := max(0, cut.role-maxScan); i < min(len(r.roles), cut.role+maxScan); i++ {
		other := r.roles[i]
		// An excerpt without timestamps may list all roles before all truncations.
		if cut.at == 0 && other.Kind == kafkalog.BecomeFollower && other.HighWatermark <= cut.Offset && cut.Offset < other.Offset && !other.truncated {
			cut.role, cut.watermark = i, other.Event
			break
		}
		near := other.at <= cut.at+second && cut.at-other.at < 60*second
		if near && !other.truncated && t.explains(other, cut.Offset) {
			cut.role, cut.watermark = i, other.Event
			break
		}
	}
	return cut
}

// cause returns the election that made a broker truncate to offset, or nil. It
// also reports whether the logs show that the election was safe.
func (t *timeline) cause(r *role, offset int64) (cause *epoch, safe bool) {
	candidates := t.between(min(r.written, r.epoch-1), r.epoch)
	var risky, shorter, last *epoch
	for _, ep := range candidates[max(0, len(candidates)-maxScan):] {
		if ep.risky && risky == nil {
			risky = ep
		}
		if ep.start == nil || ep.leader == r.Node {
			continue
		}
		if ep.start.Offset == offset && (!ep.provisional() || ep.number == r.epoch) {
			return ep, !ep.risky
		}
		if last = ep; shorter == nil && ep.start.Offset < r.Offset {
			shorter = ep
		}
	}
	complete := len(candidates) >= int(r.epoch-r.written) && len(candidates) <= maxScan
	return cmp.Or(risky, shorter, last), risky == nil && last != nil && complete && r.written < r.epoch
}

// checkTruncation classifies the records that a truncation removed.
func (t *timeline) checkTruncation(r *replica, cut truncation) {
	var current *role
	var cause *epoch
	safe := false
	if cut.role >= 0 {
		current = r.roles[cut.role]
		cause, safe = t.cause(current, cut.Offset)
	}
	proof, from := cut.watermark, cut.Offset
	if w := cut.warning; w != nil && t.report.warnsReliably(w) && (proof == nil || w.HighWatermark > proof.HighWatermark) {
		proof = w
	}
	if proof != nil && proof.HighWatermark > from {
		t.addLoss(from, cause, proof, cut.Event)
		from = proof.HighWatermark
	}
	switch {
	case current != nil && current.Kind == kafkalog.BecomeFollower && current.Offset > cut.Offset:
		// The broker had the same records in earlier roles without a live leader.
		for held := current; held != nil && !held.truncated && held.Offset == current.Offset && held.written == current.written; held = held.previous {
			held.truncated = true
		}
		class := Possible
		if safe {
			class = Uncommitted
		}
		t.add(class, from, current.Offset, cause, current.Event, cut.Event)
	case from > cut.Offset:
	case current != nil && cut.Kind == kafkalog.TruncationPlanned && cut.Offset == current.Offset:
	// The log already ended at the offset.
	case safe && current.Kind == kafkalog.BecomeFollower && cause.start.Offset == cut.Offset:
	// A fetch response arrived just after the broker logged its role.
	case cut.warning != nil:
		t.addDoubtfulWarning(from, cut.warning, cut.Event)
	default:
		t.gap(cut.at, cut.at, gapTruncation(r.id))
	}
}

// checkLeaderStarts finds leaders that start below an earlier high watermark.
func (t *timeline) checkLeaderStarts() {
	// A claim says that a high watermark was reached in an epoch or before it.
	type claim struct {
		epoch int32
		event *Event
		// checkpointed reports that the value may be much older than the epoch.
		checkpointed bool
	}
	var claims []claim
	for _, r := range t.replicas {
		for _, role := range r.roles {
			c := claim{role.epoch, role.Event, role.restarted}
			if !role.restarted && role.follows() && role.previous.epoch < role.epoch {
				c.epoch--
			}
			claims = append(claims, c)
		}
	}
	for _, e := range t.events {
		if e.Kind == kafkalog.StayLeader && e.LeaderEpoch >= 0 {
			claims = append(claims, claim{e.LeaderEpoch, e, false})
		}
	}
	slices.SortStableFunc(claims, func(a, b claim) int { return cmp.Compare(a.epoch, b.epoch) })
	var highest *Event
	for _, ep := range t.epochs {
		if ep.start == nil || ep.provisional() {
			continue
		}
		for ; len(claims) > 0 && claims[0].epoch < ep.number; claims = claims[1:] {
			switch e := claims[0].event; {
			case t.spent[watermark{e.Node, e.HighWatermark}]:
			case claims[0].checkpointed && t.spent[watermark{unknown, e.HighWatermark}]:
			case e.HighWatermark > ep.start.Offset:
				t.addLoss(ep.start.Offset, ep, e, nil)
			case highest == nil || e.HighWatermark > highest.HighWatermark:
				highest = e
			}
		}
		if highest != nil && highest.HighWatermark > ep.start.Offset {
			t.addLoss(ep.start.Offset, ep, highest, nil)
			highest = nil
		}
	}
}

// checkSuccession finds the records that the previous leader had and that the
// winner of a risky election lacks. If the previous leader is unknown or is
// itself the new leader, it examines the other replicas.
func (t *timeline) checkSuccession(ep *epoch) {
	before := ep.predecessor
	if before != nil && before.leader != ep.leader {
		t.checkWitness(ep, before.leader, before.number)
		return
	}
	if before != nil && ep.recovery == nil {
		return // the same leader continues with an intact log
	}
	since := ep.number - 1
	if before != nil {
		since = before.number
	}
	for _, id := range t.replicasAt(ep) {
		if id != ep.leader {
			t.checkWitness(ep, id, since)
		}
	}
}

// checkWitness compares the leader of ep with the log that another broker had
// after the epoch since.
func (t *timeline) checkWitness(ep *epoch, id, since int32) {
	kept := ep.start.Offset
	// A leader that took no part in the previous epoch has other records, if
	// any, at that epoch's offsets.
	if before := ep.predecessor; before != nil && before.start != nil && ep.start.follows() && ep.start.written >= 0 && ep.start.written < before.number {
		kept = min(kept, before.start.Offset)
	}
	last, next := t.replica(id).around(since)
	if next == nil || next.damaged() {
		if last != nil && last.epoch == since {
			t.add(Possible, kept, last.end.Offset, ep, last.end, nil)
		}
		if next == nil {
			t.checkAbsentBroker(ep, id)
		}
		return
	}
	if next.truncated {
		return // checkTruncation has the exact offsets
	}
	predates := next.epoch < ep.number || next.follows() && (ep.unclean != nil || !next.restarted || next.PartitionEpoch == ep.start.PartitionEpoch)
	if predates && next.HighWatermark > ep.start.Offset {
		t.addLoss(ep.start.Offset, ep, next.Event, nil)
	}
	t.add(Possible, kept, next.Offset, ep, next.Event, nil)
}

// checkAbsentBroker uses the last high watermark of a broker that logged no role
// after the election.
func (t *timeline) checkAbsentBroker(ep *epoch, id int32) {
	r := t.replica(id)
	if r == nil {
		return
	}
	if w := r.watermark; w != nil && w.at < ep.at-minSkew && w.HighWatermark > ep.start.Offset {
		t.addLoss(ep.start.Offset, ep, w, nil)
	}
	// The logs cannot prove that the broker stayed down until the checkpoint
	// was copied, so the offsets may belong to later records.
	if c := t.report.in.checkpointOf(t.partition.events.key, id); c != nil {
		t.add(Possible, ep.start.Offset, c.HighWatermark, ep, c, nil)
	}
}

// checkRecovery compares a leader's log after a crash with its log before.
func (t *timeline) checkRecovery(ep *epoch) {
	if before := ep.predecessor; before != nil && before.leader != ep.leader {
		return
	}
	if last := ep.recovery.previous; last != nil {
		if last.end.Kind == kafkalog.ISRShrink && last.end.HighWatermark > ep.start.Offset {
			t.addLoss(ep.start.Offset, ep, last.end, nil)
		}
		t.add(Possible, ep.start.Offset, last.end.Offset, ep, last.end, ep.recovery.damage)
	}
}
