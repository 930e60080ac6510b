package cause

// This file explains why a follower keeps a record that its leader does not have.

import (
	"fmt"
	"slices"
)

// divergence describes step i if it treats a follower's divergent record as replicated: the
// leader records a fetch offset above it, or the follower raises its high watermark over it.
// The decision at fault can be an earlier one, which kept or appended the record.
func (t *trace) divergence(i int, name string) decision {
	before, follower := t.around(i, name)
	leaderBefore, leader := t.around(i, follower.follows)
	if !staysLeader(leaderBefore, leader) {
		return decision{}
	}
	var end int
	var action string
	switch recorded := leader.recordedLEO(name); {
	case recorded != leaderBefore.recordedLEO(name):
		end, action = recorded, fmt.Sprintf("%s records LEO %d for %s.", leader.name, recorded, name)
	case follower.hw > before.hw:
		end, action = follower.hw, fmt.Sprintf("%s raises its HW to %d.", name, follower.hw)
	}
	divergent := leader.lacks(follower.below(end))
	if divergent == nil || !t.end().replicas[name].has(divergent[0]) {
		return decision{}
	}
	x := divergent[0]
	if t.lostInFault(i, leader.name, x) && x.offset >= leader.leo() {
		return decision{} // The follower is right, and the logs do not conflict yet.
	}
	conflict := conflictSentence(name, x, leader)

	if follower.epoch != leader.epoch {
		epochs := fmt.Sprintf("%s leads in epoch %d, but serves a fetch from %s, which is in epoch %d", leader.name, leader.epoch, name, follower.epoch)
		if follower.epoch < leader.epoch {
			epochs += fmt.Sprintf(" and has not truncated its log for epoch %d", leader.epoch)
		}
		return decide(i, defect, epochs+".", action, "But "+conflict)
	}
	if d := t.wrongAppend(i, name, x); d.Text != "" {
		return decide(d.Step, defect, d.Text, conflict)
	}
	if d := t.missedTruncation(i, name); d.Text != "" {
		return decide(d.Step, defect, d.Text, conflict)
	}
	if t.account(i, "") == "" {
		return decide(i, defect, cacheSentence(before), cacheSentence(leader), action, "But "+conflict)
	}
	if follower.hw > before.hw {
		action = "" // The model's account says that.
	}
	return decide(i, defect, t.account(i, ""), action, "But "+conflict)
}

// conflictSentence compares a follower's record with its leader's. It adds the epochs if both have the same name.
func conflictSentence(follower string, x record, leader replica) string {
	own, other := names(x), "no record"
	if x.offset < leader.leo() {
		cell := leader.log[x.offset]
		if other = names(record{x.offset, cell}); other == own {
			own += fmt.Sprintf(" (epoch %d)", x.Epoch)
			other += fmt.Sprintf(" (epoch %d)", cell.Epoch)
		}
	}
	return fmt.Sprintf("%s keeps %s at offset %d, where %s has %s.", follower, own, x.offset, leader.name, other)
}

// wrongAppend returns the step before step i in which a follower appended a record that it should have refused.
func (t *trace) wrongAppend(i int, name string, x record) Cause {
	step := t.lastStepOf(name, i, func(before, after replica) bool { return !before.has(x) && after.has(x) })
	if step == 0 {
		return Cause{}
	}
	if epoch := t.states[step].replicas[name].epoch; epoch != unknown && x.Epoch > epoch {
		return Cause{step, fmt.Sprintf("%s is in leader epoch %d, but appends %s, which is stamped with the later epoch %d.",
			name, epoch, names(x), x.Epoch)}
	}
	if stale := t.staleResponse(step, name); stale != "" {
		return Cause{step, paragraph(fmt.Sprintf("%s appends %s from a fetch response.", name, names(x)), stale)}
	}
	return Cause{}
}

// missedTruncation returns the step before step i in which a follower settled where to truncate for
// its current epoch. It returns no step if the protocol checks every fetch instead.
func (t *trace) missedTruncation(i int, name string) Cause {
	joined := t.lastStepOf(name, i, func(before, after replica) bool { return before.epoch != after.epoch })
	asked := t.lastStepOf(name, i, func(before, after replica) bool { return before.isTruncating() && !after.isTruncating() })
	if asked > joined {
		return Cause{asked, t.truncationByResponse(asked, name)}
	}
	if joined == 0 {
		return Cause{}
	}
	before, after := t.around(joined, name)
	cache, _ := before.epochCache()
	switch {
	case cache == nil && after.leo() > 0 && after.leo() == before.hw:
		return Cause{joined, fmt.Sprintf("%s follows %s and keeps everything below its own HW (%d), without comparing the two logs.",
			name, after.follows, before.hw)}
	case cache != nil && t.asksForEpochEnds():
		return Cause{joined, fmt.Sprintf("%s moves from leader epoch %d to %d, but does not ask %s where to truncate.",
			name, before.epoch, after.epoch, after.follows)}
	}
	return Cause{}
}

// asksForEpochEnds reports whether the followers in this trace truncate before they fetch.
func (t *trace) asksForEpochEnds() bool {
	for _, name := range t.names {
		if t.lastStepOf(name, t.length(), func(_, after replica) bool { return after.isTruncating() }) > 0 {
			return true
		}
	}
	return false
}

// futileTruncation describes step i if a follower handles a divergence and still has the divergent epoch.
func (t *trace) futileTruncation(i int, name string) decision {
	before, after := t.around(i, name)
	handlesResponse := before.fields[responseField] != "" && after.fields[responseField] == "" && before.epoch == after.epoch
	if !handlesResponse || before.leo() != after.leo() {
		return decision{}
	}
	return decide(i, ordinary, t.states[i].unknownEmptyEpoch(name))
}

// unknownEmptyEpoch returns a description if a follower's last epoch has no records and its leader does not know it.
func (s state) unknownEmptyEpoch(name string) string {
	follower := s.replicas[name]
	leader, acts := s.actingLeader()
	own, _ := follower.epochCache()
	if !acts || follower.follows != leader.name || own == nil {
		return ""
	}
	last := own[len(own)-1]
	leaders, _ := leader.epochCache()
	isShared := slices.ContainsFunc(leaders, func(e cacheEntry) bool { return e.epoch == last.epoch })
	if last.start < follower.leo() || isShared || leader.recordedLEO(name) != unknown {
		return ""
	}
	return paragraph(fmt.Sprintf("%s's epoch cache ends with epoch %d, which has no records.", name, last.epoch), cacheSentence(leader),
		fmt.Sprintf("So %s tells %s to truncate. %[2]s has no record to delete at LEO %[3]d, keeps the cache entry, and sends the same request again.",
			leader.name, name, follower.leo()))
}
