package dataloss

import (
	"fmt"
	"slices"
	"time"

	"mc/internal/forensics/kafkalog"
)

// contents is what a broker's messages show about its copy of a partition.
type contents struct {
	// end is a lower bound of the log end offset, which endProof states. The
	// proof is nil if no message shows that the broker has a copy.
	end      int64
	endProof *Event
	dir      string
	openings []*opening
	starts   []*Event // the messages that give the log start offset
	corrupt  *Event   // recovery's message before the next opening

	shortened bool // some opening was short
}

// opening is a broker's loading or creation of its log.
type opening struct {
	*Event
	last    *Event // the message of the last restart that found the same log
	end     int64  // the log end offset
	empty   bool   // the log was missing
	corrupt *Event
	// replicated reports that the broker has led or followed since.
	replicated bool

	// The remaining fields describe the replica before the opening.
	had       int64  // a lower bound of the log end offset
	hadProof  *Event // nil if no message shows an earlier copy
	watermark *Event
	roles     int // the number of earlier roles
	epoch     int32
}

// short reports whether the broker came back with less than it had.
func (o *opening) short() bool {
	return o.corrupt != nil || o.hadProof != nil && (o.empty || o.end < o.had)
}

func (c *contents) lastOpening() *opening {
	if len(c.openings) == 0 {
		return nil
	}
	return c.openings[len(c.openings)-1]
}

// replicationKinds are the messages in a server log that require a role.
var replicationKinds = []kafkalog.Kind{kafkalog.ISRUpdated, kafkalog.ISRShrink, kafkalog.TruncationPlanned, kafkalog.Truncated, kafkalog.TruncationNoop}

// track updates the contents. It must run before r takes the message's role.
func (r *replica) track(e *Event) {
	if r.endProof != nil && !ordered(r.endProof, e) {
		r.end, r.endProof = 0, nil
	}
	if o := r.lastOpening(); o != nil && slices.Contains(replicationKinds, e.Kind) {
		o.replicated = true
	}
	switch e.Kind {
	case kafkalog.LogCorrupt:
		r.corrupt = e
	case kafkalog.LogLoaded:
		r.open(e, e.Offset, false)
	case kafkalog.LogCreated, kafkalog.EmptyStart:
		if o := r.lastOpening(); o == nil || !o.empty || o.roles < len(r.roles) {
			r.open(e, 0, true)
		}
	case kafkalog.BecomeLeader, kafkalog.BecomeFollower:
		if o := r.lastOpening(); (r.restarted || e.PreviousLeaderEpoch == -1) && (o == nil || o.roles < len(r.roles)) {
			r.open(e, e.Offset, false) // The input lacks the server log.
		}
		r.end, r.endProof = e.Offset, e
	case kafkalog.LogReset:
		r.end, r.endProof, r.starts = e.Offset, e, append(r.starts, e)
	case kafkalog.Truncated, kafkalog.TruncationPlanned:
		if e.Offset < r.end {
			r.end, r.endProof = e.Offset, e
		}
	case kafkalog.ISRShrink, kafkalog.LogEndSeen, kafkalog.StayLeader:
		if end := max(e.Offset, e.HighWatermark); end > r.end || end == r.end && r.endProof != nil {
			r.end, r.endProof = end, e
		}
	case kafkalog.LogStartMoved:
		r.starts = append(r.starts, e)
	case kafkalog.LogDeleted:
		r.end, r.endProof = 0, nil
	}
}

func (r *replica) open(e *Event, end int64, empty bool) {
	o := &opening{Event: e, last: e, end: end, empty: empty, corrupt: r.corrupt,
		had: r.end, hadProof: r.endProof, watermark: r.watermark, roles: len(r.roles), epoch: r.epoch}
	// A broker that restarts twice without taking a role still lacks the records.
	if last := r.lastOpening(); last != nil && last.roles == o.roles && last.short() && last.end == end && !last.replicated {
		r.endProof, last.last = e, e
		return
	}
	r.openings, r.starts = append(r.openings, o), append(r.starts, e)
	r.end, r.endProof, r.corrupt, r.shortened = end, e, nil, r.shortened || o.short()
	if e.Dir != "" {
		r.dir = e.Dir
	}
}

// noteEmptyStart handles a broker whose last start found its directory empty,
// and which has not created the log again.
func (t *timeline) noteEmptyStart(r *replica) {
	if r.endProof == nil {
		return
	}
	if e := t.report.in.startOfKind(r.id, kafkalog.EmptyStart, r.dir, r.endProof.at+1, t.report.endOfPeriod()); e != nil {
		r.track(e)
	}
}

// logStart returns the log start offset of the log whose high watermark proof
// states, just before the given time. Retention removed the records below it.
func (t *timeline) logStart(proof *Event, at int64) (start int64) {
	r := t.replica(proof.Node)
	if r == nil || proof.at == 0 {
		return 0
	}
	for _, e := range r.starts {
		if e.at > proof.at && (e.Kind != kafkalog.LogStartMoved || e.at >= at) {
			break
		}
		switch {
		case e.Kind == kafkalog.LogReset:
			start = e.Offset
		case !e.isRole():
			start = max(e.StartOffset, 0)
		}
	}
	return start
}

// describeOpening returns a sentence that says how a broker lost records. The
// sentence is the same for all partitions that the restart affected in that way.
func (t *timeline) describeOpening(o *opening) string {
	in := t.report.in
	var since int64
	if o.hadProof != nil {
		since = o.hadProof.at
	}
	how := "with a shorter log"
	start := in.startOfKind(o.Node, kafkalog.UncleanStart, o.Dir, since, o.at)
	switch empty := in.startOfKind(o.Node, kafkalog.EmptyStart, o.Dir, since, o.at); {
	case o.end == 0 && empty != nil:
		how, start = "with an empty disk", empty
	case o.empty:
		how = "without its log"
	case o.corrupt != nil:
		how = "with a corrupt log, and discarded part of it"
	case start != nil:
		how = "after a crash, without its last records"
	}
	if start == nil || start.Time.Year() <= 1970 {
		return fmt.Sprintf("%s restarted %s.", brokerName(o.Node), how)
	}
	return fmt.Sprintf("%s restarted at %s %s.", brokerName(o.Node), start.Time.Format(time.DateTime), how)
}

// shortenedLogs lists the restarts in the period after which a log was shorter.
func (t *timeline) shortenedLogs() (list []ShortenedLog) {
	for _, r := range t.replicas {
		for _, o := range r.openings {
			if o.short() && t.report.overlaps(o.at, o.at) {
				list = append(list, ShortenedLog{Broker: r.id, Before: o.had, After: o.end, Summary: t.describeOpening(o), Evidence: cite(o.hadProof, o.corrupt, o.Event)})
			}
		}
	}
	return list[max(0, len(list)-maxEvidence):]
}

// checkResumedLeaders finds a leader that restarted with a shorter log and went
// on serving in its old epoch, as after the restart of a whole cluster.
func (t *timeline) checkResumedLeaders() {
	for _, r := range t.replicas {
		for _, o := range r.openings {
			if !o.short() || o.watermark == nil || o.roles == len(r.roles) {
				continue
			}
			if next := r.roles[o.roles]; next.Kind == kafkalog.BecomeLeader && next.epoch == o.epoch && next.served {
				t.addLossOnDisk(o.end, o.watermark, o, o.at)
			}
		}
	}
}

// addLossOnDisk records a loss that a restart caused without an election,
// unless another rule found it. The loss lasts until the given time, or to the
// end of the logs if that is 0.
func (t *timeline) addLossOnDisk(from int64, proof *Event, o *opening, until int64) {
	if slices.ContainsFunc(t.losses, func(f finding) bool {
		_, last := f.interval()
		return f.from <= from && from < f.to && (last == 0 || last >= o.at)
	}) {
		return
	}
	t.record(finding{class: Committed, from: from, to: proof.HighWatermark, held: proof, removal: o.Event, opening: o, ongoing: until == 0})
}
