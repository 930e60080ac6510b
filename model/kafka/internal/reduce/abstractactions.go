package reduce

// This file has the actions of the abstract model. Any trace can be reordered so that it
// takes only these steps, without becoming longer or changing its observable end.

import (
	"mc/internal/core"
	"mc/model/kafka/internal/protocol"
)

// rule implements core.Abstraction.Rule.
func (a *abstractor) rule(name string, expand func(core.Ptr, *core.Steps)) func(core.Ptr, *core.Steps) {
	untyped := func(action func(*protocol.State, *protocol.Steps)) func(core.Ptr, *core.Steps) {
		return func(s core.Ptr, out *core.Steps) {
			action(core.As[protocol.State](s), core.TypedSteps[protocol.State](out))
		}
	}
	if name == "Fetch" {
		expand = untyped(a.fetch)
	}
	switch {
	case !a.followers:
		return expand
	case name == "Respond":
		return untyped(a.respond)
	case name == "Learn":
		expand = untyped(a.applyMetadata)
	}
	return func(s core.Ptr, out *core.Steps) {
		if _, found := a.urgentResponse(core.As[protocol.State](s)); !found {
			expand(s, out)
		}
	}
}

// emptyResponse returns the Fetch response that leaves a follower unchanged.
func emptyResponse(follower *protocol.Broker) protocol.Response {
	return protocol.Response{Kind: protocol.Fetched, HW: follower.HW}
}

// hasUrgentResponse reports whether a pending response would change the follower.
func hasUrgentResponse(follower *protocol.Broker) bool {
	r := &follower.Response
	return r.Kind != protocol.NoResponse && (r.Kind != protocol.Fetched || r.Records[0] != 0 || r.HW != follower.HW)
}

// urgentResponse returns the follower that must process its response before any other step.
func (a *abstractor) urgentResponse(s *protocol.State) (f int, found bool) {
	for f := range a.Brokers {
		if hasUrgentResponse(&s.Brokers[f]) {
			return f, true
		}
	}
	return 0, false
}

// respond has a follower process its response directly after the fetch.
//
// Processing a response changes only the follower, and only the follower's own steps read the
// result. So that step can move back to the fetch. If a trace never processes the response,
// its contents do not matter, and fetch also offers an empty response in its place. An empty
// response only blocks the follower's next fetch, so it can wait until that fetch is useful.
func (a *abstractor) respond(s *protocol.State, out *protocol.Steps) {
	if f, found := a.urgentResponse(s); found {
		a.ProcessResponse(out.Step(uint8(f)), f, &s.Brokers[f].Response)
		return
	}
	for f := range a.Brokers {
		if s.Brokers[f].Response.Kind == protocol.NoResponse {
			continue
		}
		trial := out.Step(uint8(f))
		trial.Brokers[f].Response = protocol.Response{}
		l, ok := a.FetchTarget(trial, f)
		useful := ok && a.HandleFetch(trial, l, f) && (hasUrgentResponse(&trial.Brokers[f]) || a.changesLeader(&s.Brokers[l], &trial.Brokers[l], f))
		if out.Drop(); useful {
			a.ProcessResponse(out.Step(uint8(f)), f, &s.Brokers[f].Response)
		}
	}
}

// A fetchVariant stands for a detail that erase may have removed.
type fetchVariant uint8

const (
	changePending  fetchVariant = 1 << iota // a stale request keeps the leader from expanding the ISR
	offsetRepeated                          // the leader already has the offset, and keeps its high watermark
)

// fetch emits each variant of a fetch that can have a result of its own.
func (a *abstractor) fetch(s *protocol.State, out *protocol.Steps) {
	for f := range a.Brokers {
		l, ok := a.FetchTarget(s, f)
		if !ok {
			continue
		}
		leader := &s.Brokers[l]
		expands, commits := a.fetchAs(0, s, out, l, f)
		repeats := a.offsets && !members(leader).Has(f)
		if repeats && commits {
			a.fetchAs(offsetRepeated, s, out, l, f)
		}
		if expands && a.requests {
			if _, commits := a.fetchAs(changePending, s, out, l, f); repeats && commits {
				a.fetchAs(changePending|offsetRepeated, s, out, l, f)
			}
		}
	}
}

// fetchAs emits one variant of a fetch. It reports whether the leader proposes an expansion,
// and whether it raises its high watermark.
//
// A fetch is useless if it changes nothing on the leader and its response has no effect. It
// only blocks the follower, so a trace can omit it.
func (a *abstractor) fetchAs(v fetchVariant, s *protocol.State, out *protocol.Steps, l, f int) (expands, commits bool) {
	next := out.Step(uint8(f))
	if !a.handleFetchAs(v, next, l, f) {
		out.Drop()
		return false, false
	}
	before, after := &s.Brokers[l], &next.Brokers[l]
	expands, commits = after.Change != before.Change, after.HW != before.HW
	if !a.followers {
		return expands, commits
	}
	switch changes, urgent := a.changesLeader(before, after, f), hasUrgentResponse(&next.Brokers[f]); {
	case !changes && !urgent:
		out.Drop()
	case changes && urgent:
		next = out.Step(uint8(f))
		a.handleFetchAs(v, next, l, f)
		next.Brokers[f].Response = emptyResponse(&next.Brokers[f])
	}
	return expands, commits
}

func (a *abstractor) handleFetchAs(v fetchVariant, s *protocol.State, l, f int) bool {
	leader := &s.Brokers[l]
	if v&offsetRepeated != 0 {
		leader.Remotes[f].End = protocol.Some(s.Brokers[f].Log.End)
	}
	if v&changePending != 0 {
		leader.Change.Kind = protocol.Shrink // of no replica
		defer func() { leader.Change.Kind = protocol.NoChange }()
	}
	return a.HandleFetch(s, l, f)
}

// changesLeader reports whether a fetch from follower f has changed the leader. Recording
// an offset that eraseOffsets may forget is no change.
func (a *abstractor) changesLeader(before, after *protocol.Broker, f int) bool {
	changed := *after
	if a.offsets && !before.Remotes[f].End.Known() && !canRaiseHW(after, f) {
		changed.Remotes[f] = before.Remotes[f]
	}
	return changed != *before
}

// applyMetadata delays a follower's metadata update until the new leader has applied its own.
//
// Until then, the follower cannot fetch in the new epoch. If that never happens, a trace can
// omit the update. An update is not delayed if it truncates the log or ends a leadership.
func (a *abstractor) applyMetadata(s *protocol.State, out *protocol.Steps) {
	leader := s.Controller.Leader
	serving := leader != protocol.NoBroker && protocol.IsCurrentLeader(s, leader.Index())
	for b := range a.Brokers {
		if !a.HasMetadataUpdate(s, b) {
			continue
		}
		next := out.Step(uint8(b))
		a.ApplyLatestMetadata(next, b)
		before, after := &s.Brokers[b], &next.Brokers[b]
		if !serving && before.Role != protocol.Leader && after.Role == protocol.Follower && after.Log.End == before.Log.End && after.Cache == before.Cache {
			out.Drop()
		}
	}
}
