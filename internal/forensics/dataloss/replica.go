package dataloss

import (
	"cmp"
	"slices"
	"sort"

	"mc/internal/forensics/kafkalog"
)

// role is a broker's message that it starts to lead or follow.
type role struct {
	*Event
	previous *role
	index    int    // among the broker's roles
	dir      string // the log directory, or ""
	// lapse is the broker's latest lapse before this role, or nil.
	lapse *lapse
	// epoch is the highest leader epoch that the broker has entered.
	epoch int32
	// written is the last leader epoch in which the log is known to have
	// changed, or -1. Only a later election can make the log diverge.
	written int32
	// restarted reports that the broker opened the log since its previous role.
	restarted bool
	// loaded reports that the broker then found an existing log.
	loaded bool
	// damage is the message, if any, that the log was then missing or corrupt.
	damage *Event
	// end is the last message that gives the log end offset in this role.
	end       *Event
	truncated bool
	// served reports that the broker changed the ISR or appended records in this role.
	served bool
}

// truncation is a broker's removal of the records at and after an offset.
type truncation struct {
	*Event
	role int // the index of the latest role, or -1
	// watermark is the broker's latest message with a high watermark, or nil.
	watermark *Event
	// warning is Kafka's own message that the truncation passes the high watermark.
	warning *Event
}

// replica is what one broker logged about one incarnation of a partition.
type replica struct {
	id          int32
	roles       []*role
	truncations []truncation
	epoch       int32 // the highest leader epoch in any message
	watermark   *Event
	deleted     bool
	deletion    *Event // the latest deletion of the log, or nil
	// instructed reports that the broker was hosting the replica at that deletion.
	// A starting broker also removes the logs that the controller has forgotten.
	instructed bool
	// unclaimed reports that the broker has found the log but does not host it yet.
	unclaimed bool
	strays    []*Event // the renamings to -stray folders
	// shortRemoval is the first removal of a log that a restart had shortened, or nil.
	shortRemoval *Event
	updated      int64 // the time at which the broker last received a state of the partition
	// retired holds the times at which the running broker deleted the log, by epoch.
	retired map[int32]int64
	contents

	// The remaining fields hold messages until the next role.
	restarted, loaded bool
	damage            *Event
	futureDir         string
}

func (r *replica) lastRole() *role {
	if len(r.roles) == 0 {
		return nil
	}
	return r.roles[len(r.roles)-1]
}

// epochOfChange returns the leader epoch in which the broker changed the ISR.
// The message can appear after the broker's next role, which is in another file.
func (r *replica) epochOfChange(e *Event) int32 {
	last := r.lastRole()
	if last != nil && last.previous != nil && last.previous.Kind == kafkalog.BecomeLeader &&
		last.previous.PartitionEpoch < e.PartitionEpoch && e.PartitionEpoch < last.PartitionEpoch {
		return last.previous.epoch
	}
	return r.epoch
}

// around returns the last role up to the given epoch and the first role after
// it. Either may be nil, and so may r.
func (r *replica) around(epoch int32) (before, after *role) {
	if r == nil {
		return nil, nil
	}
	i := sort.Search(len(r.roles), func(i int) bool { return r.roles[i].epoch > epoch })
	if i == len(r.roles) {
		return r.lastRole(), nil
	}
	return r.roles[i].previous, r.roles[i]
}

// read takes the broker's next message.
func (r *replica) read(e *Event) {
	if e.Kind == kafkalog.LogMoved {
		r.dir, r.futureDir = r.futureDir, ""
		return
	}
	if e.Future {
		if e.Dir != "" {
			r.futureDir = e.Dir
		}
		return
	}
	if e.isRestart() {
		r.restarted = true
		if e.Dir == r.futureDir {
			r.futureDir = ""
		}
	} else if e.Dir != "" && e.Dir == r.futureDir {
		return
	}
	r.dir = cmp.Or(r.dir, e.Dir)
	r.track(e)
	if e.LeaderEpoch >= 0 || e.Kind == kafkalog.ISRUpdated {
		r.updated = e.at
	}
	if e.isRole() || e.isRestart() || e.Kind == kafkalog.HighWatermarkLoaded || e.Kind == kafkalog.LogOrphaned {
		r.unclaimed = e.Kind == kafkalog.LogLoaded || e.Kind == kafkalog.LogOrphaned
	}
	switch e.Kind {
	case kafkalog.BecomeLeader, kafkalog.BecomeFollower:
		r.enter(e)
	case kafkalog.ISRUpdated:
		if last := r.lastRole(); last != nil && !r.restarted {
			last.served = true
		}
	case kafkalog.StayLeader, kafkalog.StayFollower:
		r.epoch = max(r.epoch, e.LeaderEpoch)
	case kafkalog.LogCreated, kafkalog.LogCorrupt:
		r.damage, r.watermark = e, nil
	case kafkalog.LogLoaded:
		r.loaded = true
	case kafkalog.LogDeleted:
		r.deleted, r.deletion, r.watermark = true, e, nil
		if r.shortRemoval == nil && r.shortened {
			r.shortRemoval = e
		}
		r.instructed = !r.unclaimed && !e.isStray()
		if e.isStray() {
			r.strays = append(r.strays, e)
		}
		if r.instructed && !r.restarted {
			if r.retired == nil {
				r.retired = map[int32]int64{}
			}
			r.retired[r.epoch] = e.at
		}
	case kafkalog.ISRShrink, kafkalog.LogEndSeen:
		if last := r.lastRole(); last != nil && e.Offset > last.end.Offset {
			last.end, last.served = e, true
		}
	case kafkalog.TruncatedBelowHighWatermark, kafkalog.TruncationPlanned, kafkalog.Truncated:
		r.truncate(e)
	case kafkalog.HighWatermarkLowered:
		if n := len(r.truncations) - 1; n >= 0 && r.truncations[n].warning == nil && r.truncations[n].role == len(r.roles)-1 && lowersByTruncation(r.truncations[n].Event, e) {
			r.truncations[n].warning = e
		}
	case kafkalog.TruncationNoop:
		if n := len(r.truncations); n > 0 && r.truncations[n-1].Kind == kafkalog.TruncationPlanned && r.truncations[n-1].Offset == e.Offset {
			r.truncations = r.truncations[:n-1]
		}
	}
	if e.HighWatermark >= 0 && slices.Contains(watermarkKinds, e.Kind) {
		r.watermark = e
	}
}

var watermarkKinds = []kafkalog.Kind{kafkalog.BecomeLeader, kafkalog.BecomeFollower, kafkalog.StayLeader, kafkalog.ISRShrink, kafkalog.HighWatermarkLoaded}

func (r *replica) enter(e *Event) {
	last := r.lastRole()
	next := &role{Event: e, previous: last, index: len(r.roles), dir: r.dir, written: -1, restarted: r.restarted || e.PreviousLeaderEpoch == -1, loaded: r.loaded, damage: r.damage, end: e}
	if last != nil {
		next.written = last.written
		grew := e.Offset > last.end.Offset || last.end.Offset > last.Offset
		last.served = last.served || grew
		if last.Kind == kafkalog.BecomeLeader || grew || e.HighWatermark > last.HighWatermark {
			next.written = last.epoch
		}
	}
	r.epoch = max(r.epoch, e.LeaderEpoch)
	next.epoch = r.epoch
	r.roles = append(r.roles, next)
	r.restarted, r.loaded, r.deleted, r.damage = false, false, false, nil
}

// truncate records one of the up to three messages of a truncation.
func (r *replica) truncate(e *Event) {
	if e.Offset < 0 {
		return
	}
	if n := len(r.truncations); n == 0 || r.truncations[n-1].Kind == kafkalog.Truncated || r.truncations[n-1].Offset != e.Offset || e.Kind == kafkalog.TruncationPlanned {
		r.truncations = append(r.truncations, truncation{role: len(r.roles) - 1, watermark: r.watermark})
	}
	t := &r.truncations[len(r.truncations)-1]
	t.Event = e
	if t.watermark != nil && !ordered(t.watermark, e) {
		t.watermark = nil
	}
	if e.Kind == kafkalog.TruncatedBelowHighWatermark {
		t.warning = e
	}
	if last := r.lastRole(); last != nil && e.Offset < last.end.Offset {
		last.end = e
	}
}

// follows reports whether the logs show that no role is missing between r and
// the broker's previous role.
func (r *role) follows() bool {
	if r.previous == nil {
		return false
	}
	// Only a leader states its previous epoch.
	if stated := r.PreviousLeaderEpoch; stated >= 0 && stated < r.LeaderEpoch {
		return stated == r.previous.epoch
	}
	return r.stream.file == r.previous.stream.file
}

// damaged reports whether the broker restarted with a corrupt log, or with an
// empty log that may be new.
func (r *role) damaged() bool {
	return r.damage != nil || r.restarted && !r.loaded && r.Offset == 0
}
