package refusal

import (
	"fmt"

	"mc/model"
	"mc/model/kafka"
)

// What is asked of followers and their fetcher threads.
var _ = explain(map[string]reason{
	"Fetch":          of(noFetch),
	"FetchEarly":     of(noEarlyFetch),
	"FetchWaits":     of(noFetchWaits),
	"Lookup":         of(noLookup),
	"Respond":        of(noAnswer),
	"PartitionFails": of(noFailure),
	"OtherFails":     of(noFailureElsewhere),
	"OtherLeaves":    of(noOtherLeaves),
	"OtherStopped":   noOtherStopped,
	"AskLatest":      of(noQuestion(kafka.OutOfRange)),
	"AskEarliest":    of(noQuestion(kafka.AskedLatest)),
	"AskEarliestLocal": of(func(v *view, f int) string {
		if v.broker(f).Response.Kind != kafka.MovedToTier {
			return name(f) + " was not told that its offset is in remote storage"
		}
		return unasked(v, f)
	}),
	"Learn":      of(noNews),
	"LearnOlder": noOlderNews,
})

// followsNot is why a broker has nobody to follow.
func followsNot(v *view, f int) string {
	switch b := v.broker(f); {
	case b.Down():
		return name(f) + " is down"
	case b.Role == kafka.Idle:
		return name(f) + " has not yet received metadata that makes it a follower"
	case b.Role != kafka.Follower:
		return name(f) + " is not a follower"
	case b.Leader == kafka.Nobody:
		return "the follower does not know of a leader"
	}
	return ""
}

// fetchesNot is why a follower's fetcher is not at work.
func fetchesNot(v *view, f int) string {
	switch b := v.broker(f); {
	case b.Failed.Has(b.Leader.Index()):
		return fmt.Sprintf("its fetcher thread to %s has died", b.Leader)
	case b.Failed.Has(f):
		return "the follower has marked the partition as failed until the next leader epoch"
	}
	return ""
}

// reachesNot is why a follower cannot ask its leader anything.
func reachesNot(v *view, f int) string {
	if why := first(v, f, followsNot, fetchesNot); why != "" {
		return why
	}
	b := v.broker(f)
	lead := v.broker(b.Leader.Index())
	switch {
	case b.Response.Kind != kafka.NoResponse && !v.p.OfAnother(b):
		return "its last request is still in flight"
	case lead.Down():
		return fmt.Sprintf("the follower's leader, %s, is down", b.Leader)
	case lead.Role != kafka.Leader:
		return fmt.Sprintf("NOT_LEADER_OR_FOLLOWER: %s is not acting as leader", b.Leader)
	}
	return ""
}

// inOtherEpoch is the error of a request that does not have the leader's epoch.
func inOtherEpoch(b, lead *kafka.Broker) string {
	switch {
	case b.Epoch < lead.Epoch:
		return fmt.Sprintf("FENCED_LEADER_EPOCH: the follower is in epoch %d, the leader in epoch %d", b.Epoch, lead.Epoch)
	case b.Epoch > lead.Epoch:
		return fmt.Sprintf("UNKNOWN_LEADER_EPOCH: the follower is in epoch %d, the leader in epoch %d", b.Epoch, lead.Epoch)
	}
	return ""
}

// fetchRefused is why a request that reaches the leader is not processed, or not sent.
func fetchRefused(v *view, f int) string {
	b, c := v.broker(f), &v.s.Controller
	lead := v.broker(b.Leader.Index())
	switch inIsr := c.Isr.Has(f); {
	case b.Truncating:
		return "the follower must send OffsetsForLeaderEpoch before fetching"
	case v.p.FencesFetch(b, lead):
		return inOtherEpoch(b, lead)
	case !inIsr && c.ShuttingDown.Has(f):
		return "the broker is shutting down, has left the ISR and has stopped fetching"
	case !inIsr && !v.p.Reassigns && c.Removed.Has(f):
		return "the broker is no longer a replica"
	case v.p.Reassigns && v.p.Strangers != kafka.UnassignedFetchServed:
		return strangerRefused(v, f)
	}
	return ""
}

// strangerRefused is why a request fails because of who is a replica of what.
func strangerRefused(v *view, f int) string {
	b := v.broker(f)
	gone := v.broker(b.Leader.Index()).Gone.Has(f)
	switch {
	case b.Starved.Has(b.Leader.Index()):
		return fmt.Sprintf("the whole Fetch request fails at %s, because another partition was moved off %s", b.Leader, name(f))
	case gone && v.p.Strangers == kafka.UnassignedFetchFailsRequest:
		return fmt.Sprintf("the whole Fetch request fails: %s is not a replica in %s's metadata", name(f), b.Leader)
	case gone:
		return fmt.Sprintf("UNKNOWN_LEADER_EPOCH: %s is not a replica in %s's metadata", name(f), b.Leader)
	}
	return ""
}

func noFetch(v *view, f int) string {
	if why := first(v, f, reachesNot, fetchRefused); why != "" {
		return why
	}
	b := v.broker(f)
	lead := v.broker(b.Leader.Index())
	switch {
	case v.p.HWOutOfSight(lead):
		return fmt.Sprintf("every fetch fails: %s's high watermark %d is below its local log start offset %d", b.Leader, lead.HW, lead.Local)
	case v.p.OutOfRange == kafka.OutOfRangeRetries && (b.Log.End > lead.Log.End || b.Log.End < lead.Start):
		return fmt.Sprintf("OFFSET_OUT_OF_RANGE: the follower keeps retrying offset %d, but %s's log spans offsets %d to %d",
			b.Log.End, b.Leader, lead.Start, lead.Log.End)
	}
	return "the Fetch request would not change the state"
}

func noEarlyFetch(v *view, f int) string {
	switch why := noFetch(v, f); {
	case v.p.ReplyHW != kafka.HWEither:
		return "the constant fetch_response_hw allows only one choice of high watermark in a Fetch response"
	case why != "the Fetch request would not change the state":
		return why
	}
	return "the response would carry the same high watermark as a normal Fetch response"
}

func noFetchWaits(v *view, f int) string {
	b := v.broker(f)
	switch why := first(v, f, followsNot, fetchesNot); {
	case !v.p.FetchWaits:
		return "empty fetches return immediately, because fetch_waits is off"
	case why != "":
		return why
	case b.Response.Kind != kafka.Fetched || b.Response.Records[0] != 0:
		return name(f) + " has no empty fetch waiting at the leader"
	case !v.p.AtLeader(v.s, f):
		return fmt.Sprintf("%s is not the leader in the request's epoch", b.Leader)
	}
	return "an identical response is already in flight"
}

func noLookup(v *view, f int) string {
	if why := reachesNot(v, f); why != "" {
		return why
	}
	b := v.broker(f)
	switch {
	case !b.Truncating:
		return "the follower does not need an OffsetsForLeaderEpoch request"
	case v.p.FenceLookup:
		return inOtherEpoch(b, v.broker(b.Leader.Index()))
	}
	return ""
}

func noAnswer(v *view, f int) string {
	switch kind := v.broker(f).Response.Kind; {
	case v.broker(f).Down():
		return name(f) + " is down: no response is in flight to " + name(f)
	case kind == kafka.NoResponse:
		return "no response is in flight to " + name(f)
	case v.p.AsksRange() && v.p.AsksOn(v.s, f):
		return name(f) + " must first request the leader's log start and end offsets"
	case v.p.CutWaits(v.broker(f)):
		return name(f) + " is appending, and its log is locked"
	}
	return ""
}

func noFailure(v *view, f int) string { return first(v, f, followsNot, fetchesNot) }

func noFailureElsewhere(v *view, f int) string {
	if !v.p.ThreadDiesWithPartition {
		return "the error affects only one partition, so the fetcher thread survives"
	}
	return noFailure(v, f)
}

func noOtherLeaves(v *view, f int) string {
	if v.p.Strangers != kafka.UnassignedFetchFailsRequest {
		return "the error affects only the other partition, so the rest of the request succeeds"
	}
	if why := noFailure(v, f); why != "" {
		return why
	}
	if l := v.broker(f).Leader; v.broker(f).Starved.Has(l.Index()) {
		return fmt.Sprintf("another partition was already moved off this broker, so its requests to %s fail", l)
	}
	return ""
}

func noOtherStopped(v *view, a model.Args) string {
	f, l := int(a[0]), int(a[1])
	switch {
	case f == l:
		return v.nobodyWould("%s does not fetch from itself", name(f))
	case !v.broker(f).Starved.Has(l):
		return fmt.Sprintf("no partition that %s fetches from %s has been reassigned", name(f), name(l))
	}
	return ""
}

// noQuestion is why a follower does not ask its leader for the range of its log.
func noQuestion(after kafka.ResponseKind) func(v *view, f int) string {
	return func(v *view, f int) string {
		kind := v.broker(f).Response.Kind
		switch {
		case !v.p.AsksRange():
			return "the response already includes the leader's log end offset; set out_of_range_list_offsets: in-steps"
		case kind != kafka.OutOfRange && kind != kafka.AskedLatest:
			return name(f) + " has not received OFFSET_OUT_OF_RANGE"
		case kind != after && kind == kafka.AskedLatest:
			return "the follower has the leader's log end offset and must request the log start offset next"
		case kind != after:
			return "the follower must request the leader's log end offset first"
		}
		return unasked(v, f)
	}
}

// unasked is why a follower does not ask on, though it was told to.
func unasked(v *view, f int) string {
	b := v.broker(f)
	if v.p.AsksOn(v.s, f) {
		return ""
	}
	if why := followsNot(v, f); why != "" {
		return why
	}
	lead := v.broker(b.Leader.Index())
	switch {
	case lead.Role != kafka.Leader:
		return fmt.Sprintf("%s does not lead any more", b.Leader)
	case v.p.FenceFetch && lead.Epoch != b.Epoch:
		return inOtherEpoch(b, lead)
	}
	return "the response belongs to an obsolete request"
}

func noNews(v *view, b int) string {
	if why := first(v, b, isDown, appends, isOffline); why != "" {
		return why
	}
	x, c := v.broker(b), &v.s.Controller
	switch {
	case v.p.HasNews(v.s, b):
		return ""
	case x.Boot == kafka.Starting && c.Leader == kafka.NodeOf(b):
		return "the broker must register before it can become leader"
	case v.p.DeafWhileStopping && c.ShuttingDown.Has(b) && x.Role != kafka.Idle:
		return "the broker is shutting down and gets no metadata updates (ignore_metadata_during_shutdown)"
	case v.p.Reassigns && c.Removed.Has(b):
		return "the broker is outside the assignment and gets no metadata updates"
	}
	return name(b) + " already has the latest metadata"
}

func noOlderNews(v *view, a model.Args) string {
	b, version := int(a[0]), kafka.Some(kafka.PartitionEpoch(a[1]))
	if why := first(v, b, isDown, appends); why != "" {
		return why
	}
	x := v.broker(b)
	switch {
	case x.Role == kafka.Idle, x.Boot == kafka.Starting:
		return "the broker has just started and must load the latest metadata"
	case version == v.s.Controller.Version:
		return v.nobodyWould("partition epoch %d is the newest", a[1])
	case version > v.s.Controller.Version:
		return v.nobodyWould("there is no partition epoch %d yet", a[1])
	}
	for _, old := range v.s.Published {
		if old.Version == version && (old.Epoch > x.Epoch ||
			x.Role == kafka.Leader && (version > x.Version || x.NewsDue && version == x.Version)) {
			return ""
		}
	}
	return "the broker already has every metadata update before the latest"
}
