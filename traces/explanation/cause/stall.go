package cause

// This file explains a liveness violation by what stays true throughout its cycle.

import (
	"fmt"
	"maps"
	"slices"

	"mc/internal/base/english"
	"mc/traces"
)

// silentFairness names the assumption under which followers outside the ISR may stop fetching.
const silentFairness = "silent"

// forever reports whether a condition is true in every state of the cycle.
func (t *trace) forever(holds func(state) bool) bool {
	return !slices.ContainsFunc(t.states[t.file.Loop.To:], func(s state) bool { return !holds(s) })
}

// staleMetadata describes a leader that never learns of the controller's last change.
func (t *trace) staleMetadata(name string) Cause {
	isStale := func(s state) bool {
		r := s.replicas[name]
		own := r.fields.number("partition epoch")
		return r.leads && (r.epoch < s.epoch || own != unknown && own < s.fields.number("partition epoch"))
	}
	s := t.end()
	if !t.forever(isStale) || s.fenced.has(name) {
		return Cause{}
	}
	leader, step := s.replicas[name], t.since(isStale)
	belief := fmt.Sprintf("%s keeps acting as the leader of epoch %d, but the partition is in epoch %d.", name, leader.epoch, s.epoch)
	if leader.epoch == s.epoch {
		belief = fmt.Sprintf("%s keeps ISR %s and partition epoch %s. The controller has partition epoch %s.",
			name, leader.isr, leader.fields["partition epoch"], s.fields["partition epoch"])
	}
	missed := fmt.Sprintf("The controller changes the partition, but leader %s never applies that metadata update.", name)
	if step > 0 && t.reported(step) != nil {
		missed = t.reported(step)[0].Text
	}
	return Cause{step, paragraph(missed, belief)}
}

// stuckISRChange describes a leader that waits forever for the outcome of one request.
func (t *trace) stuckISRChange(name string) Cause {
	change := t.end().replicas[name].fields["pending"]
	waits := func(s state) bool { return s.replicas[name].fields["pending"] == change }
	if change == "" || !t.forever(waits) {
		return Cause{}
	}
	step := max(t.since(waits), t.lastStep(t.length(), func(before, after state) bool {
		return before.fields["AlterPartition"] != after.fields["AlterPartition"]
	}))
	return Cause{step, paragraph(t.account(step, ""),
		fmt.Sprintf("The change (%s) stays pending on %s forever.", change, name))}
}

// truncationLoop describes a follower that forever keeps an epoch that its leader does not know.
func (t *trace) truncationLoop(name string) Cause {
	if !t.forever(func(s state) bool { return s.unknownEmptyEpoch(name) != "" }) {
		return Cause{}
	}
	return Cause{min(t.file.Loop.To+1, t.length()), t.end().unknownEmptyEpoch(name)}
}

// missingLeader describes a partition that stays offline.
func (t *trace) missingLeader() Cause {
	isOffline := func(s state) bool { return s.leader == "" }
	if !t.forever(isOffline) {
		return Cause{}
	}
	s := t.end()
	var waiting, others, failed []string
	for _, name := range t.names {
		switch isEligible := s.isr.has(name) || s.elr.has(name); {
		case isEligible && t.staysOffline(name):
			failed = append(failed, t.failedDirectory(name).Text)
		case t.staysAway(name), t.staysOffline(name):
		case isEligible:
			waiting = append(waiting, name)
		default:
			others = append(others, name)
		}
	}
	sets := fmt.Sprintf("the ISR %s", s.isr)
	if _, hasELR := s.fields["ELR"]; hasELR {
		sets += fmt.Sprintf(" or the ELR %s", s.elr)
	}
	const opening = "The partition loses its leader, and the controller never elects another"
	text := fmt.Sprintf("%s. No broker in %s is available.", opening, sets)
	switch {
	case waiting != nil:
		text = fmt.Sprintf("%s, although %s has an available broker (%s).", opening, sets, english.List(waiting, "and"))
	case others != nil:
		text += fmt.Sprintf(" Electing %s would be an unclean election.", english.List(others, "or"))
	}
	if step := t.lastStep(t.length(), erasesELR); step > t.since(isOffline) && waiting == nil {
		before, after := t.states[step-1], t.states[step]
		return Cause{step, fmt.Sprintf("The change of min ISR erases the %s of the offline partition. "+
			"No broker in %s is available, so only an unclean election can end the outage.", erased(before, after), sets)}
	}
	return Cause{t.since(isOffline), paragraph(append([]string{text}, failed...)...)}
}

// erasesELR reports whether a step removes the candidates of the next election, although no broker restarts or is elected.
func erasesELR(before, after state) bool {
	isSameCluster := maps.EqualFunc(before.replicas, after.replicas, func(a, b replica) bool { return a.down == b.down && a.isRegistered() == b.isRegistered() })
	staysOffline := before.leader == "" && after.leader == ""
	return isSameCluster && staysOffline && erased(before, after) != ""
}

// erased names the controller's sets of candidates that a step empties, or returns "".
func erased(before, after state) string {
	var sets []string
	if len(before.elr) > 0 && len(after.elr) == 0 {
		sets = append(sets, "ELR "+before.elr.String())
	}
	if was := before.fields.set(lastKnownField); len(was) > 0 && len(after.fields.set(lastKnownField)) == 0 {
		sets = append(sets, "last known ELR "+was.String())
	}
	return english.List(sets, "and the")
}

// electionWithout describes the election after which no leader has a record.
func (t *trace) electionWithout(x record) Cause {
	lacksRecord := func(s state) bool { return s.leader == "" || !s.replicas[s.leader].has(x) }
	lost := t.since(lacksRecord)
	for i := max(lost, 1); i <= t.length(); i++ {
		before, after := t.states[i-1], t.states[i]
		isElection := after.leader != "" && after.leader != before.leader
		if isElection && lost > 0 {
			return Cause{i, fmt.Sprintf("The controller elects %s, but %s.", after.leader, t.absenceClause(i, after.leader, x))}
		}
	}
	return Cause{}
}

// absentLeader describes a leader that stays in office although it is down or fenced.
func (t *trace) absentLeader() Cause {
	name := t.end().leader
	leads := func(s state) bool { return s.leader == name }
	staysLeader := name != "" && t.forever(leads)
	if !staysLeader || !t.staysAway(name) {
		return Cause{}
	}
	isAbsent := func(s state) bool { return leads(s) && (s.replicas[name].down || s.fenced.has(name)) }
	return Cause{t.since(isAbsent), fmt.Sprintf("%s stays the leader although it is down or fenced.", name)}
}

// outOfService describes a broker that never ends its controlled shutdown, or never returns.
func (t *trace) outOfService(name string) Cause {
	isStopping := func(s state) bool { return s.fields.set("shutting down").has(name) && !s.replicas[name].down }
	isAway := func(s state) bool { return s.replicas[name].down || s.fenced.has(name) }
	isCrashLoop := !t.forever(func(s state) bool { return s.replicas[name].down == t.end().replicas[name].down })
	switch {
	case t.forever(isStopping):
		return Cause{t.since(isStopping), name + " starts a controlled shutdown, but never exits."}
	case t.forever(isAway) && !isCrashLoop:
		return Cause{t.since(isAway), name + " stops or is fenced in this step, and never returns."}
	}
	return Cause{}
}

// silentFollower describes a follower that stops fetching, which one fairness assumption allows outside the ISR.
func (t *trace) silentFollower(name string) Cause {
	isOutside := func(s state) bool { return !s.isr.has(name) }
	isIdle := func(s state) bool {
		return isOutside(s) && s.replicas[name].fields[responseField] == t.end().replicas[name].fields[responseField]
	}
	allowsSilence := t.file.Source == nil && t.file.Loop.Fairness == silentFairness
	if !allowsSilence || !t.forever(isIdle) {
		return Cause{}
	}
	return Cause{t.since(isOutside), fmt.Sprintf("%s leaves the ISR and then stops fetching, which this check's fairness assumption allows.", name)}
}

// staysAway reports whether a broker is down or fenced throughout the cycle.
func (t *trace) staysAway(name string) bool {
	return t.forever(func(s state) bool { return s.replicas[name].down || s.fenced.has(name) })
}

// staysOffline reports whether the controller treats the log directory of a replica as failed throughout the cycle.
func (t *trace) staysOffline(name string) bool {
	return t.forever(func(s state) bool { return s.fields.set("offline replicas").has(name) })
}

// failedDirectory describes a replica that never recovers from the failure of its log directory.
func (t *trace) failedDirectory(name string) Cause {
	if !t.staysOffline(name) {
		return Cause{}
	}
	step := t.since(func(s state) bool { return s.replicas[name].fields["log directory"] != "" })
	return Cause{step, fmt.Sprintf("%s's replica stays offline after its log directory fails. No fairness assumption requires a repair.", name)}
}

// Absent returns a sentence that names the brokers that stay away in the cycle of a trace, or "".
func Absent(f *traces.File) string {
	t := read(f)
	if f.Loop == nil || !t.tracksISR() {
		return ""
	}
	var clauses []string
	for _, name := range t.names {
		if t.forever(func(s state) bool { return s.replicas[name].down }) {
			clauses = append(clauses, name+" stays down")
		} else if t.staysAway(name) {
			clauses = append(clauses, name+" stays fenced")
		}
	}
	if clauses == nil {
		return ""
	}
	return "Broker " + english.List(clauses, "and") + "."
}

// stuckHW describes a leader whose high watermark stays below its LEO.
func (t *trace) stuckHW() Cause {
	s := t.end()
	leader, acts := s.actingLeader()
	isStuck := func(s state) bool {
		r := s.replicas[leader.name]
		return staysLeader(r, leader) && r.hw == leader.hw && r.hw < r.leo() && slices.Equal(r.maximalISR, leader.maximalISR)
	}
	if !acts || !t.forever(isStuck) {
		return Cause{}
	}
	step := t.since(isStuck)
	stall := fmt.Sprintf("%s's HW stays at %d, below its LEO (%d)", leader.name, leader.hw, leader.leo())
	if minISR := leader.fields.number("min ISR"); len(leader.isr) < minISR {
		text := fmt.Sprintf("%s, and its ISR %s stays smaller than min ISR (%d).", stall, leader.isr, minISR)
		for _, name := range t.names {
			text = paragraph(text, t.outsideISR(name).Text)
		}
		return Cause{step, text}
	}
	for _, name := range leader.maximalISR {
		isBehind := s.replicas[name].leo() <= leader.hw || leader.showsRecordedLEO(name) && leader.recordedLEO(name) <= leader.hw
		if name == leader.name || !isBehind {
			continue
		}
		waits := fmt.Sprintf("%s, because %s is in its maximal ISR %s and %s.", stall, name, leader.maximalISR, progressClause(leader, s.replicas[name]))
		if leader.isr.has(name) {
			return Cause{step, paragraph(waits, fmt.Sprintf("%s never removes %s from the ISR.", leader.name, name), t.failedDirectory(name).Text)}
		}
		ended := t.since(func(s state) bool { return s.replicas[leader.name].fields["pending"] == "" })
		return Cause{ended, paragraph(waits, fmt.Sprintf("But the ISR is %s, and the request to add %s has ended.", leader.isr, name))}
	}
	for i := t.length(); i > step; i-- {
		if reported := t.reported(i); reported != nil { // The model knows of a wait that the view does not show.
			return Cause{i, paragraph(reported[0].Text, "No later step of this trace makes the leader recompute the HW.")}
		}
	}
	return Cause{step, fmt.Sprintf("%s, although every member of its maximal ISR %s has a LEO of at least %d. %s does not advance the HW in this step, "+
		"and no later step of this trace makes it do so.", stall, leader.maximalISR, s.lowestLEO(leader.maximalISR), leader.name)}
}

// outsideISR describes a replica that never returns to the ISR.
func (t *trace) outsideISR(name string) Cause {
	isOutside := func(s state) bool { return !s.isr.has(name) }
	if !t.forever(isOutside) {
		return Cause{}
	}
	s, step := t.end(), t.since(isOutside)
	leader, follower := s.replicas[s.leader], s.replicas[name]
	recorded := leader.recordedLEO(name)
	var reason string
	switch {
	case !s.isAssigned(name):
		reason = "because it is no longer a replica of the partition"
		step = t.since(func(s state) bool { return !s.isAssigned(name) })
	case t.forever(func(s state) bool { return s.replicas[name].down }):
		reason = "because it never restarts"
	case t.forever(func(s state) bool { return s.fenced.has(name) }):
		reason = "because it stays fenced forever"
	case s.fields.set("shutting down").has(name):
		reason = "because it stays in controlled shutdown and never exits"
	case !leader.leads:
		return Cause{}
	case recorded != unknown && recorded < leader.hw:
		reason = fmt.Sprintf("because its fetch offset (%d) is below %s's HW (%d). The HW advances without waiting for a follower outside the ISR",
			recorded, leader.name, leader.hw)
		step = t.lastStepOf(leader.name, t.length(), func(before, after replica) bool { return after.hw > before.hw })
	case recorded != unknown:
		reason = fmt.Sprintf("although its fetch offset (%d) has reached %s's HW (%d)", recorded, leader.name, leader.hw)
	case leader.showsRecordedLEO(name) && t.silentFollower(name).Text != "":
		reason = "because it sends no fetch, which this check's fairness assumption allows"
	case leader.showsRecordedLEO(name):
		reason = "because it never completes a fetch from " + leader.name
	default:
		reason = "and " + progressClause(leader, follower)
	}
	return Cause{step, fmt.Sprintf("%s never rejoins the ISR, %s.", name, reason)}
}
