package cause

// This file explains why a replica deletes or loses records.

import (
	"cmp"
	"fmt"
	"slices"

	"mc/model"
	"mc/traces"
)

// truncation describes step i if it removes a committed record from a replica for good.
// A follower that only matches its leader's log does nothing wrong.
func (t *trace) truncation(i int, name string) decision {
	removed := t.removed(i, name)
	needed := slices.DeleteFunc(t.end().replicas[name].lacks(removed), func(x record) bool {
		return t.ledger.Find(x.offset, x.Cell) == nil
	})
	if len(needed) == 0 {
		return decision{}
	}
	s, x := t.states[i], needed[0]
	before, after := t.around(i, name)
	if after.down {
		return t.lossInFault(i, name, needed)
	}

	rank := defect
	matchesLeader := after.follows != "" && !s.replicas[after.follows].has(x)
	if t.tracksISR() && (matchesLeader || !s.reliesOn(name)) {
		rank = ordinary
	}
	objection := "But " + t.commitClause(i, x) + "."
	if s.isr.has(name) {
		objection = fmt.Sprintf("But %s, and %s stays in the ISR.", t.commitClause(i, x), name)
	}
	if t.truncatesToHW(i, before, after) {
		return decide(i, rank, cacheSentence(before),
			fmt.Sprintf("%s truncates its log to its own HW, which is %d, and so deletes %s.", name, before.hw, names(removed...)),
			objection, t.whyHWIsLow(i, name, x))
	}
	return decide(i, rank, t.truncationByResponse(i, name), objection)
}

// whyHWIsLow says why a follower's high watermark does not cover a committed record before step i.
func (t *trace) whyHWIsLow(i int, name string, x record) string {
	fell := t.lastStepOf(name, i-1, func(before, after replica) bool { return before.hw > x.offset && after.hw <= x.offset })
	switch {
	case fell > 0:
		return fmt.Sprintf("%s's HW was %d until step %d.", name, t.states[fell-1].replicas[name].hw, fell)
	case t.ledger.Find(x.offset, x.Cell).Step < i:
		return fmt.Sprintf("No fetch response has told %s of the commit yet.", name)
	}
	return ""
}

// TruncatesToHW returns the follower that removes records in a step of f because it truncates to its high watermark, or "".
func TruncatesToHW(f *traces.File, step int) string {
	if step < 1 || step > len(f.Steps) {
		return ""
	}
	t := read(f)
	for _, lane := range f.Frame(step).View.Lanes {
		before, after := t.around(step, lane.Name)
		if !after.down && after.leo() < before.leo() && t.truncatesToHW(step, before, after) {
			return lane.Name
		}
	}
	return ""
}

// truncatesToHW reports whether a new follower truncates to its high watermark. If the model
// describes its steps, it must say so, because an equal offset may be a coincidence.
func (t *trace) truncatesToHW(i int, before, after replica) bool {
	if t.account(i, "") != "" {
		return slices.ContainsFunc(t.file.Steps[i-1].Turns, func(turn model.Turn) bool { return turn.ToWatermark })
	}
	startsFollowing := after.follows != "" && after.epoch != before.epoch
	return startsFollowing && after.leo() == before.hw
}

// truncationByResponse describes a step in which a replica adjusts its log to a leader's response.
func (t *trace) truncationByResponse(i int, name string) string {
	before, after := t.around(i, name)
	summary := fmt.Sprintf("%s truncates its log from LEO %d to LEO %d.", name, before.leo(), after.leo())
	if stale := t.staleResponse(i, name); stale != "" {
		return paragraph(t.account(i, summary), stale)
	}
	leader := t.states[i-1].replicas[after.follows]
	if t.account(i, "") == "" {
		return paragraph(cacheSentence(before), cacheSentence(leader), summary)
	}
	return paragraph(t.account(i, ""), cacheSentence(leader))
}

// staleResponse returns a sentence if step i applies a response from an earlier leader epoch.
func (t *trace) staleResponse(i int, name string) string {
	before, after := t.around(i, name)
	if before.fields[responseField] == "" || after.fields[responseField] == before.fields[responseField] {
		return ""
	}
	sent := t.lastStepOf(name, i-1, func(before, after replica) bool { return before.fields[responseField] != after.fields[responseField] })
	epoch := t.states[sent].replicas[name].epoch
	if sent == 0 || epoch == before.epoch {
		return ""
	}
	return fmt.Sprintf("The response is stale: %s requested it in epoch %d (step %d) and is now in epoch %d.", name, epoch, sent, before.epoch)
}

// lossInFault describes a failure that destroys a broker's copy of committed records.
func (t *trace) lossInFault(i int, name string, lost []record) decision {
	s, x := t.states[i], lost[0]
	loss := fmt.Sprintf("%s loses %s in a %s.", name, names(lost...), cmp.Or(t.faultName(i), "failure"))
	commit := t.commitClause(i, x)
	if c := t.ledger.Find(x.offset, x.Cell); t.tracksISR() && c.Step > 0 {
		if leader := t.states[c.Step].replicas[c.By]; leader.leads {
			commit += ", with ISR " + leader.isr.String()
		}
	}
	result := ""
	switch {
	case t.holders(s, x) == nil:
		result = "No other replica has a copy."
	case t.end().isr.has(name):
		result = name + " is in the ISR at the end of the trace."
	case t.end().elr.has(name):
		result = name + " is in the ELR at the end of the trace."
	}
	return decide(i, fault, loss, commit+".", result)
}
