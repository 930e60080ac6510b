package dataloss

import (
	"cmp"
	"slices"
	"strings"

	"mc/internal/forensics/kafkalog"
)

const (
	causeMetadataLost = "The controller started with an empty metadata log, so the cluster forgot the topic."
	doubtReplaced     = "A new topic took the same name, and the logs show no deletion of the old topic."
	doubtForgotten    = "The cluster's metadata no longer lists the log, and the logs show no deletion of the topic."
	doubtRollback     = "The partition's epochs went back or were reused, as they are when the metadata is restored from an old copy."
	riskForgotten     = "The records may still be on disk, but the cluster's metadata no longer lists their topic."
	collectDeletion   = "Collect the controllers' logs. If nobody deleted the topic, the metadata was lost or restored from an old copy."

	actionKeepStrays      = "Copy the folders whose names end in -stray. They still hold the records that those replicas had."
	actionRestoreMetadata = "Check metadata.log.dir and the controllers' volumes. If the old metadata log still exists, keep it, because the old logs need its topic IDs."
)

// disappearance holds the signs that a topic has ceased to exist. None of them
// shows that anyone deleted it.
type disappearance struct {
	first     int64  // the time of the topic's first message
	at        int64  // the time of the first removal or of the successor, or never
	reset     *Event // the start of a new metadata log, or nil
	omission  *Event // the activation of a controller that lacks the topic, or nil
	successor *Event // the first message of the next topic with that name, or nil
	// removals are the brokers' messages that they no longer host the log.
	removals []*Event
	// recreated lists the brokers that have created the successor's log.
	recreated []int32
}

func (t *timeline) findDisappearance(next []*Event) disappearance {
	d, end := disappearance{first: never, at: never}, t.report.endOfPeriod()
	var known int64 // the last time at which the metadata had the topic
	for _, e := range t.events {
		d.first = min(d.first, e.at)
		if e.LeaderEpoch >= 0 || e.Kind == kafkalog.ISRUpdated || e.Kind == kafkalog.HighWatermarkLoaded {
			known = max(known, e.at)
		}
	}
	for _, e := range next {
		if e.at <= end && e.at < d.at {
			d.successor, d.at = e, e.at
		}
		if e.at <= end && e.Kind == kafkalog.LogCreated {
			d.recreated = append(d.recreated, e.Node)
		}
	}
	remains := slices.ContainsFunc(t.replicas, func(r *replica) bool { return !r.deleted })
	for _, e := range t.events {
		orphaned := e.Kind == kafkalog.LogOrphaned && !e.Future
		if _, holder := t.custody.holders[e.Node]; e.at >= known && (orphaned || !remains && e.Kind == kafkalog.LogDeleted && (holder || t.custody.last == nil)) {
			d.removals, d.at = append(d.removals, e), min(d.at, e.at)
		}
	}
	// The first start of a cluster can appear to follow its first topic, and a
	// migration from ZooKeeper begins with an empty metadata log.
	if d.at == never {
		known = max(known, d.first+minSkew)
	} else {
		end = min(end, d.at+minSkew)
	}
	if resets := during(t.report.in.metadataResets, known, end); len(resets) > 0 && !t.report.ZooKeeper && (known > 0 || slices.ContainsFunc(d.removals, (*Event).isStray)) {
		d.reset = resets[len(resets)-1]
	}
	if d.reset == nil {
		d.omission = t.omission(known, end)
	}
	return d
}

// reportDisappearance handles a topic that ends without a logged deletion.
func (t *timeline) reportDisappearance(d disappearance) {
	p, summary, until := t.partition, doubtForgotten, int64(0)
	if d.successor != nil {
		summary, until = doubtReplaced, d.successor.at
	}
	earlier := len(t.findings)
	t.keepLossesBefore(d.at, until)
	onDisk := t.findings[earlier:]
	var holders, exposed []int32
	for _, r := range t.replicas {
		o := r.lastOpening()
		wiped := o != nil && o.end == 0 && o.short() && o.roles == len(r.roles)
		if !r.deleted && !wiped && !slices.Contains(d.recreated, r.id) {
			holders, exposed = append(holders, r.id), append(exposed, r.id)
		} else if len(t.strayFolders(r)) > 0 {
			holders = append(holders, r.id)
		}
	}
	// The records are lost once no disk has them or a new topic reuses their offsets.
	committed := t.highestWatermark()
	for _, r := range t.replicas { // The logs may begin after the last leader's start.
		if last := r.lastRole(); committed == nil && len(t.losses) == 0 && last != nil && last.HighWatermark > 0 {
			committed = last.Event
		}
	}
	lost := d.reset != nil && committed != nil && (d.successor != nil || len(holders) == 0)
	if lost {
		t.record(finding{class: Committed, to: committed.HighWatermark, held: committed, removal: d.reset, ongoing: t.report.overlaps(0, until)})
	}
	if !t.report.overlaps(0, until) {
		return
	}
	evidence := cite(append([]*Event{committed, d.reset, d.omission}, d.removals...)...)
	gap := Gap{summary, collectDeletion}
	if d.reset != nil {
		summary, gap = causeMetadataLost, Gap{causeMetadataLost, compareRecords}
		if len(onDisk) > 0 {
			p.Cause = t.describeCause(onDisk[0])
		}
		p.Cause = strings.TrimSpace(strings.TrimSuffix(p.Cause, summary) + " " + summary)
	}
	if d.reset != nil && len(holders) > 0 {
		p.preserve(holders)
		if len(exposed) > 0 {
			p.addAction(actionPreserve(exposed))
		}
		p.addAction(actionRestoreMetadata)
		if !lost {
			p.Risk = d.risk(holders, evidence)
		}
	}
	link := Link{Broker: -1, Broken: true, Summary: summary, Evidence: evidence}
	if ep := t.lastEpoch(); ep != nil {
		link.LeaderEpoch = ep.number
	}
	p.Custody, p.doubt, p.Unsettled = append(p.Custody, link), cmp.Or(p.doubt, summary), true
	p.addGap(gap)
}

// risk describes the records in the orphaned logs. It returns nil if every
// holder's log is known to be empty.
func (d disappearance) risk(holders []int32, evidence []Evidence) *Risk {
	risk, measured := &Risk{First: never, Holders: holders, Summary: riskForgotten, Evidence: evidence}, map[int32]bool{}
	for _, e := range d.removals {
		if e.Kind != kafkalog.LogOrphaned {
			continue
		}
		measured[e.Node] = true
		if e.StartOffset < e.Offset {
			risk.First, risk.Last = min(risk.First, e.StartOffset), max(risk.Last, e.Offset-1)
		}
	}
	risk.AtLeast = slices.ContainsFunc(holders, func(id int32) bool { return !measured[id] })
	if risk.First == never && !risk.AtLeast {
		return nil
	}
	return risk
}
