package dataloss

// This file handles a partition that only an unclean election can bring back. With ELR, an offline
// partition has an empty ISR, and setting min.insync.replicas erases its ELR and last known leader.

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"mc/internal/forensics/kafkalog"
)

const (
	elrFeature = "eligible.leader.replicas.version"
	// replayTime is how long a standby controller may take to replay the metadata log, in milliseconds.
	replayTime = 60 * second
)

// findErasures lists the events that show a request to set min.insync.replicas.
func (r *Report) findErasures() {
	r.erasures = map[string][]*Event{}
	started := map[int32]int64{}  // the controllers that have not become active since their start
	values := map[string]string{} // the latest min.insync.replicas that a node published, by topic
	for _, e := range r.in.nodeEvents {
		if !r.overlaps(e.at, 0) {
			break
		}
		isErasure := false
		switch {
		case e.startsController():
			started[e.Node] = e.at
		case e.Kind == kafkalog.ControllerElected:
			delete(started, e.Node)
		case e.Kind == kafkalog.ELRCleared:
			start, isStandby := started[e.Node]
			isErasure = e.Metadata || !isStandby || e.at > start+replayTime
		case e.Kind == kafkalog.ConfigReplaced && e.Broker < 0:
			// A node publishes every setting when it starts, so only a new value shows a request.
			old, isKnown := values[e.Topic]
			values[e.Topic] = e.Settings()[minISRSetting]
			isErasure = isKnown && old != values[e.Topic]
		}
		if isErasure {
			r.erasures[e.Topic] = append(r.erasures[e.Topic], e)
		}
	}
}

// ELRErasures returns the controller's records of erasing ELRs, up to the end of the period.
// It omits the lines that a controller repeats when it starts.
func (r *Report) ELRErasures() (events []Event) {
	for _, list := range r.erasures {
		for _, e := range list {
			if e.Kind == kafkalog.ELRCleared {
				events = append(events, *e)
			}
		}
	}
	slices.SortStableFunc(events, func(a, b Event) int { return byTime(&a, &b) })
	return events
}

// erasure returns the evidence that the controller has no candidate left for the partition, or nil.
func (o *outage) erasure() *Event {
	state := o.lastEpoch().isr
	isStated := o.offline && state != nil && state.ELR != nil && state.LastKnownELR != nil
	hasCandidate := isStated && len(state.ISR)+len(state.ELR)+len(state.LastKnownELR) > 0
	since := o.leaderlessSince()
	if hasCandidate {
		since = max(since, state.at)
	}
	var first *Event
	for _, topic := range []string{o.partition.Topic, ""} {
		requests := during(o.report.erasures[topic], since, math.MaxInt64)
		if isEarliest := len(requests) > 0 && (first == nil || requests[0].at < first.at); isEarliest {
			first = requests[0]
		}
	}
	isErased := first != nil && (first.Kind == kafkalog.ELRCleared || o.usesELR())
	switch {
	case isErased:
		return first
	case isStated && !hasCandidate:
		return state
	}
	return nil
}

// mayHideErasure reports whether the ELR may have been erased although no line shows it.
// A broker that is down during the request never logs it.
func (o *outage) mayHideErasure() bool {
	if !o.offline || !o.canUseELR() {
		return false
	}
	hasControllerLog := o.leaderFencing() != nil
	return !hasControllerLog || slices.ContainsFunc(o.copies, o.isPassedOver)
}

// leaderFencing returns the controller's first fencing of the last leader in its epoch or later, or nil.
func (o *outage) leaderFencing() *Event {
	if o.led == nil || o.report.in.nodes[o.led.leader] == nil {
		return nil
	}
	for _, e := range during(o.report.in.nodes[o.led.leader].fencings, o.led.at, o.report.endOfPeriod()) {
		if e.Kind == kafkalog.BrokerFenced {
			return e
		}
	}
	return nil
}

// isPassedOver reports whether s seems eligible, but completed its restart without an election.
// A start is complete only after the controller has unfenced the broker.
func (o *outage) isPassedOver(s survivor) bool {
	n := o.report.in.nodes[s.id]
	hasStarted := n != nil && n.startedAt != 0
	hasRestarted := hasStarted && s.reopened != nil && n.startedAt >= s.reopened.at
	return s.eligible && o.intact(s) && hasRestarted
}

// canUseELR reports whether the logs leave it possible that the cluster tracks eligible leader replicas.
func (o *outage) canUseELR() bool {
	if _, isKnown := o.report.Setting("", elrFeature); isKnown {
		return o.usesELR()
	}
	return o.usesELR() || slices.ContainsFunc(o.copies, func(s survivor) bool {
		return slices.Compare(o.report.versionAt(s.id, o.report.endOfPeriod()), []int{4}) >= 0
	})
}

// usesELR reports whether the logs show that the cluster tracks eligible leader replicas.
func (o *outage) usesELR() bool {
	if level, isKnown := o.report.Setting("", elrFeature); isKnown {
		return level != "0"
	}
	return slices.ContainsFunc(o.events, func(e *Event) bool { return len(e.ELR) > 0 })
}

// leaderlessSince returns the earliest time at which the controller certainly had no leader
// for the partition, or math.MaxInt64. Brokers that are down log that decision late or never.
func (o *outage) leaderlessSince() int64 {
	logged := int64(math.MaxInt64)
	if o.offline && o.lastEpoch().at != 0 {
		logged = o.lastEpoch().at
	}
	if o.led == nil {
		return logged
	}
	// If no other epoch came between, the fencing of the leader began the outage, whoever has returned since.
	isOfflineInNextEpoch := o.offline && o.lastEpoch().number == o.led.number+1
	if e := o.leaderFencing(); e != nil && o.led.at != 0 && isOfflineInNextEpoch {
		logged = min(logged, e.at)
	}
	var lastDeparture int64
	for _, s := range o.where(func(s survivor) bool { return s.eligible }) {
		e := o.departure(s, min(logged, o.report.endOfPeriod()))
		if e == nil {
			return logged
		}
		lastDeparture = max(lastDeparture, e.at)
	}
	if lastDeparture < o.led.at {
		return logged
	}
	return lastDeparture
}

// departure returns the fencing or the completed shutdown after which s could not lead at the given time, or nil.
func (o *outage) departure(s survivor, at int64) *Event {
	n := o.report.in.nodes[s.id]
	if n == nil {
		return nil
	}
	if e := latestAt(n.fencings, at); e != nil && e.Kind == kafkalog.BrokerFenced {
		return e
	}
	lifecycle := during(n.lifecycle, 0, at)
	for _, e := range slices.Backward(lifecycle[max(0, len(lifecycle)-maxScan):]) {
		if e.Kind != kafkalog.Stopped {
			continue
		}
		if slices.ContainsFunc(s.roles, func(r *role) bool { return r.at > e.at && r.Leader != kafkalog.NoLeader }) {
			return nil
		}
		return e
	}
	return nil
}

// assessStranded handles a partition whose ELR was erased. The replicas that were
// eligible until then, and that lack no record, are the holders.
func (o *outage) assessStranded(erasure *Event) {
	p := o.partition
	isHolder := func(s survivor) bool { return o.intact(s) || s.eligible && !o.lacks(s) }
	holders, others := o.where(isHolder), o.where(func(s survivor) bool { return !isHolder(s) })
	if short := o.where(func(s survivor) bool { return s.eligible && o.lacks(s) }); len(holders) == 0 && len(short) > 0 {
		o.assessShortReplicas(short)
		p.Cause = strings.TrimSpace(p.Cause + " " + causeErasedELR)
		p.addAction(actionElectBest)
		return
	}
	risk := &Risk{First: math.MaxInt64, Last: o.highWatermark() - 1, Holders: idsOf(holders), Lacking: idsOf(others)}
	lines := []*Event{erasure, o.committed}
	var behind []int32
	for _, s := range others {
		if o.lacks(s) {
			risk.First, lines, behind = min(risk.First, s.end), append(lines, s.endProof), append(behind, s.id)
		}
	}
	risk.Summary, risk.Evidence = riskOfStranding(behind, risk.Lacking), cite(lines...)
	p.Risk, p.Cause = risk, causeErasedELR
	if enabled, _ := o.report.Setting(p.Topic, "unclean.leader.election.enable"); enabled == "true" {
		p.addAction(actionDisableUnclean)
	}
	p.preserve(risk.Holders)

	if complete := o.where(o.intact); len(complete) > 0 {
		p.addAction(actionElect(o.longest(complete).id))
		return
	}
	risk.AtLeast = true
	if down := o.where(func(s survivor) bool { return isHolder(s) && !s.running }); len(down) > 0 {
		p.addAction(actionRestartStranded(idsOf(down)))
	}
	if len(holders) == 0 {
		p.addAction(actionElectBest)
	} else {
		p.addAction(actionElectIfComplete(o.longest(holders).id))
	}
}

// longest returns the copy with the highest log end offset, and prefers the last leader.
func (o *outage) longest(copies []survivor) survivor {
	rank := func(s survivor) int {
		if o.led != nil && s.id == o.led.leader {
			return 1
		}
		return 0
	}
	return slices.MaxFunc(copies, func(a, b survivor) int { return cmp.Or(cmp.Compare(a.end, b.end), rank(a)-rank(b)) })
}
