package dataloss

import (
	"bytes"

	"mc/internal/forensics/logbundle"
)

const doubtRefusal = "A node had committed metadata that the controller lacked, so the metadata log was lost or restored from an old copy."

// refusalPhrase begins the exception that ends a node when the controller's
// metadata log lacks records below the node's high watermark.
var refusalPhrase = []byte("The leader requested truncation to offset")

// noteRefusal keeps l if it has that exception. A stack trace has the time of the
// entry before it.
func (in *input) noteRefusal(l *logbundle.Line) {
	if !bytes.Contains(l.Text, refusalPhrase) && !bytes.Contains(l.Message, refusalPhrase) && !bytes.Contains(l.Record, refusalPhrase) {
		return
	}
	s := in.streamOf(l, unknown)
	if named := s.source.recent; named != nil && named.last > s.last {
		s = named
	}
	in.keep(&in.refusals, &Event{Line: l.Number, at: s.last, stream: s})
}

// unsettledRefusal returns a refusal whose effect on the partition is unknown, or
// nil. findConflict needs a role on each side of a rollback.
func (t *timeline) unsettledRefusal() *Event {
	refusals := t.report.in.refusals
	if len(refusals) == 0 {
		return nil
	}
	var first *Event
	var last int64
	for _, e := range t.events {
		if e.isRole() {
			if last = max(last, e.at); first == nil || e.at < first.at {
				first = e
			}
		}
	}
	if later := during(refusals, last-1, t.report.endOfPeriod()); len(later) > 0 {
		return later[0]
	}
	if refusals[0].at == 0 {
		return refusals[0]
	}
	if first != nil && first.Offset > 0 && t.report.overlaps(0, first.at) {
		return latestAt(refusals, first.at)
	}
	return nil
}

// reportRefusal breaks the chain of custody at a refusal.
func (t *timeline) reportRefusal(e *Event) {
	link := Link{Broker: -1, Broken: true, Summary: doubtRefusal,
		Evidence: []Evidence{{e.File, e.Line, e.Time, "The node refuses to truncate its metadata log below the high watermark."}}}
	if ep := t.lastEpoch(); ep != nil {
		link.LeaderEpoch = ep.number
	}
	p := t.partition
	p.Custody, p.doubt = append(p.Custody, link), doubtRefusal
	p.addGap(Gap{doubtRefusal, "Copy each broker's __cluster_metadata-0 folder before you change it, and collect the controllers' logs."})
}
