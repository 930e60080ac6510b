package reduce

// This file undoes the reductions that could hide a stall.
//
// erase removes details that only delay or forbid steps, and a stall may rest on exactly those details.
// The search for fair cycles therefore starts from an abstract state to which restore has
// returned the least favorable ones. docs/internals/liveness.md goes through the reductions.

import (
	"mc/model/kafka/detail"
	"mc/model/kafka/internal/protocol"
)

// restore implements transition.Abstraction.Restore.
func (a *abstractor) restore(s *protocol.State) {
	if a.followers && a.erases(detail.FollowerRoles) && !isServing(s) {
		a.restoreFollowers(s)
	}
	if a.refunds {
		a.restoreShrinks(s)
	}
	for l := range a.Brokers {
		if a.offsets && s.Brokers[l].Role == protocol.Leader {
			a.restoreOffsets(s, l)
		}
	}
}

// restoreFollowers applies the metadata updates that eraseOrphan and selectMetadataUpdates leave
// pending while no leader serves. Their receiver is idle, or still follows a deposed leader.
func (a *abstractor) restoreFollowers(s *protocol.State) {
	c := &s.Controller
	for b := range a.Brokers {
		x := &s.Brokers[b]
		isOutdated := x.Role == protocol.Idle || x.Role == protocol.Follower && x.Epoch != c.Epoch
		if isOutdated && c.Leader != protocol.IDOf(b) {
			x.Role, x.Leader, x.Epoch, x.Response = protocol.Follower, c.Leader, c.Epoch, protocol.Response{}
		}
	}
}

// restoreShrinks undoes the refunds of eraseRequest. Any leader with outdated
// metadata may be waiting for a shrink that has failed, and every lag timeout may be spent.
func (a *abstractor) restoreShrinks(s *protocol.State) {
	s.Used.LagTimeouts = a.Bounds().LagTimeouts.Limit
	for l := range a.Brokers {
		x := &s.Brokers[l]
		if x.Role == protocol.Leader && x.Version != s.Controller.Version && x.Change.Kind == protocol.NoChange {
			x.Change = failedShrink
		}
	}
}

// restoreOffsets undoes eraseOffsets. An ISR member gets the highest offset that can have been forgotten, so that
// it lags only if it must. Another follower gets its LEO, so that its next fetch does not recompute the high watermark.
func (a *abstractor) restoreOffsets(s *protocol.State, l int) {
	leader := &s.Brokers[l]
	for f := range a.Brokers {
		follower, recorded := &s.Brokers[f], &leader.Remotes[f]
		switch {
		case f == l || recorded.End.Known():
			continue
		case members(leader).Has(f):
			recorded.End = protocol.Some(leader.HW)
		case follower.Role == protocol.Follower && follower.Epoch == leader.Epoch:
			recorded.End = protocol.Some(follower.Log.End)
		default:
			continue
		}
		if a.Tracks().FollowerBrokerEpochs {
			recorded.Incarnation = s.Controller.Incarnations[f]
		}
	}
}

// image implements transition.Abstraction.Image. The abstract model stands for a pending response with an empty one, or with none.
func (a *abstractor) image(s *protocol.State) {
	pending := a.responses(s)
	for f := range a.Brokers {
		switch follower := &s.Brokers[f]; {
		case !pending.Has(f):
		case a.coarse:
			follower.Response = protocol.Response{}
		case a.erases(detail.LateResponses):
			follower.Response = emptyResponse(follower)
		}
	}
	for l := range a.Brokers {
		x := &s.Brokers[l]
		if a.refunds && x.Change.Kind == protocol.Shrink && x.Request.Progress == protocol.NoRequest {
			x.Change = protocol.IsrChange{} // eraseRequest has removed it together with its request.
		}
	}
	if a.followers && a.erases(detail.FollowerRoles) && !isServing(s) {
		a.undoUpdates(s)
	}
	a.erase(s)
}

// undoUpdates returns the followers of the current epoch to a deposed leader, as if selectMetadataUpdates had delayed their updates.
func (a *abstractor) undoUpdates(s *protocol.State) {
	for l := range a.Brokers {
		for f := 0; f < a.Brokers && s.Brokers[l].Role == protocol.Leader; f++ {
			if x := &s.Brokers[f]; x.Role == protocol.Follower && x.Epoch == s.Controller.Epoch {
				x.Leader, x.Epoch = protocol.IDOf(l), s.Brokers[l].Epoch
			}
		}
	}
}
