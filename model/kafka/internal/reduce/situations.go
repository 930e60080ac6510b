package reduce

// This file decides whether a state shows the audit of searched states something new.
//
// The audit sees each situation once. Two states must therefore have different
// situations if an erasure applies to only one of them, unless eraseFully ignores that condition.

import (
	"sync/atomic"

	"mc/model/kafka/internal/protocol"
)

const everyBroker = ^protocol.BrokerSet(0)

// A situationSet is a Bloom filter, which needs no lock. With 100,000 situations in it, it mistakes
// about one new situation in a thousand for a known one.
type situationSet [1 << 16]atomic.Uint64

// add reports whether a situation is new. Each caller has already mixed the situation once.
func (set *situationSet) add(situation uint64) bool {
	hash := mix(situation)
	word, bits := &set[hash>>48], uint64(1)<<(hash&63)|1<<(hash>>6&63)|1<<(hash>>12&63)
	return word.Load()&bits != bits && word.Or(bits)&bits != bits
}

// addBrokers adds the situations of the brokers in s, and returns the brokers whose steps need a check.
// A leader has most of the details, so its new situation selects every broker.
func (set *situationSet) addBrokers(p *protocol.Protocol, s *protocol.State) (actors protocol.BrokerSet) {
	var leaders [protocol.MaxBrokers]uint64
	for l := range p.Brokers {
		if s.Brokers[l].Role != protocol.Leader {
			continue
		}
		if leaders[l] = leaderSituation(p, s, l); set.add(leaders[l]) {
			actors = everyBroker
		}
	}
	for b := range p.Brokers {
		x := &s.Brokers[b]
		if x.Role == protocol.Leader {
			continue
		}
		leader := servingLeader(s, x)
		// What a fetch commits depends on the whole situation of the leader.
		if leader != nil && canCommit(leader, x, b) && set.add(leaders[x.Leader.Index()]^(followerView(s, leader, b)<<8|uint64(x.Log.End))) {
			actors |= protocol.SetOf(b)
		}
		if hasDetails(s, b, leader) && set.add(followerSituation(p, s, b, leader)) {
			actors |= protocol.SetOf(b)
		}
	}
	return actors
}

// addPatterns is addBrokers for a much coarser summary of each leader. A search erases the offsets
// of followers one at a time, so a leader that has all of them is many steps from any searched state.
func (set *situationSet) addPatterns(p *protocol.Protocol, s *protocol.State) (actors protocol.BrokerSet) {
	for l := range p.Brokers {
		x := &s.Brokers[l]
		if x.Role != protocol.Leader {
			continue
		}
		pattern := mix(^(bit(x.Epoch == s.Controller.Epoch) | bit(x.Log.End > x.HW)<<1 | bit(x.HW > 0)<<2 | uint64(x.Change.Kind)<<3))
		for f := range p.Brokers {
			pattern += mix(bit(x.Remotes[f].End.Known()) | bit(x.Remotes[f].End.AtLeast(x.HW+1))<<1 | bit(x.Isr.Has(f))<<2)
		}
		if set.add(pattern) {
			actors = everyBroker
		}
	}
	return actors
}

// servingLeader returns the broker that leads in the epoch of a follower, or nil.
func servingLeader(s *protocol.State, x *protocol.Broker) *protocol.Broker {
	if x.Role != protocol.Follower || x.Leader == protocol.NoBroker {
		return nil
	}
	if leader := &s.Brokers[x.Leader.Index()]; leader.Role == protocol.Leader && leader.Epoch == x.Epoch {
		return leader
	}
	return nil
}

// canCommit reports whether the next fetch of follower f gives its leader an offset that can raise the high watermark.
func canCommit(leader, follower *protocol.Broker, f int) bool {
	return follower.Log.End > leader.HW && !leader.Remotes[f].End.Is(follower.Log.End) && members(leader).Has(f)
}

// hasDetails reports whether a reduction may change broker b, or reorder its steps. The broker
// is not a leader. Its serving leader may be nil.
func hasDetails(s *protocol.State, b int, leader *protocol.Broker) bool {
	x := &s.Brokers[b]
	hasMessage := x.Response.Kind != protocol.NoResponse || x.Request.Progress != protocol.NoRequest || s.Alter.From == protocol.IDOf(b)
	isUpToDate := leader != nil && x.Epoch == s.Controller.Epoch && x.MinIsr == s.Controller.MinIsr
	return hasMessage || !isUpToDate && !x.Down()
}

// withOffsets adds to the situation of broker b its offsets, min ISR, and more of its standing with the controller.
func withOffsets(p *protocol.Protocol, s *protocol.State, b int) uint64 {
	x, c := &s.Brokers[b], &s.Controller
	offsets := uint64(x.Log.End) | uint64(x.HW)<<8 | uint64(x.EpochStart)<<16
	offsets |= uint64(x.MinIsr)<<24 | uint64(c.MinIsr)<<27
	standing := bit(c.Fenced.Has(b)) | bit(c.Elr.Has(b))<<1
	if s.Alter.From == protocol.IDOf(b) {
		standing |= 1<<2 | bit(p.IsStaleRequest(c, &s.Alter, b))<<3
	}
	return mix((offsets<<4|standing)<<situationBits | situationOf(p, s, b))
}

// leaderSituation includes the leader's view of each follower. A sum does not depend on their names.
func leaderSituation(p *protocol.Protocol, s *protocol.State, l int) uint64 {
	situation := withOffsets(p, s, l) + bit(isBlockedForGood(p, s, &s.Brokers[l]))
	for f := range p.Brokers {
		if f != l {
			situation += mix(followerView(s, &s.Brokers[l], f))
		}
	}
	return situation
}

// followerSituation is the situation of any other broker. It includes the offsets of the serving leader, which may be nil.
func followerSituation(p *protocol.Protocol, s *protocol.State, f int, leader *protocol.Broker) uint64 {
	situation := withOffsets(p, s, f)
	if leader == nil {
		return situation
	}
	standing := bit(leader.Remotes[f].End.Is(s.Brokers[f].Log.End)) | bit(leader.Isr.Has(f))<<1 | bit(leader.Change.Brokers.Has(f))<<2
	return situation + (uint64(leader.Log.End)<<16 | uint64(leader.HW)<<8 | standing)
}

// followerView summarizes what a leader has recorded about broker f, and whether f is its successor.
func followerView(s *protocol.State, leader *protocol.Broker, f int) uint64 {
	return uint64(leader.Remotes[f].End)<<3 | bit(leader.Isr.Has(f)) | bit(leader.Change.Brokers.Has(f))<<1 |
		bit(s.Controller.Leader == protocol.IDOf(f))<<2
}
