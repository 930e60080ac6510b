package protocol

// IsrChange is an ISR change that a leader has requested and the controller has not confirmed.
type IsrChange struct {
	Kind    IsrChangeKind
	Brokers BrokerSet // the replicas that join or leave
}

// IsrChangeKind is the direction of an IsrChange.
type IsrChangeKind uint8

const (
	NoChange IsrChangeKind = iota
	Expand
	Shrink
	ExpandUnsent // the leader has chosen the follower but has not built the request (KAFKA-15221)
)

// IsrUpdate selects how a leader changes the ISR.
type IsrUpdate uint8

const (
	ViaZooKeeper      IsrUpdate = iota // a conditional write by the leader
	ViaAlterPartition                  // a request to the controller (KIP-497)
)

// maybeExpandIsr asks to add follower f, which has just fetched, to the ISR.
// A leader has at most one pending ISR change.
//
// Kafka: Partition.maybeExpandIsr.
func (p *Protocol) maybeExpandIsr(s *State, l, f int) {
	leader := &s.Brokers[l]
	if leader.Isr.Has(f) || leader.Change.Kind != NoChange || !p.isInSync(leader, f) || !p.isIsrEligible(s, l, f) {
		return
	}
	switch {
	case p.IsrUpdate == ViaZooKeeper: // before KIP-497
		p.writeIsrToZooKeeper(s, l, leader.Isr|SetOf(f))
	case p.SplitExpand: // KAFKA-15221
		leader.Change = IsrChange{ExpandUnsent, SetOf(f)}
	case p.canSendAlterPartition(s, l):
		leader.Change = IsrChange{Expand, SetOf(f)}
		p.sendAlterPartition(s, l)
	}
}

// isInSync reports whether follower f has every committed record.
//
// The high watermark alone does not show that. A new leader starts with the high
// watermark that it had as a follower, which can lag what the old leader committed.
// All those records lie below the new leader's epoch start offset.
//
// Kafka: Partition.isFollowerInSync.
func (p *Protocol) isInSync(leader *Broker, f int) bool {
	leo := leader.Remotes[f].End
	if !p.ExpandNeedsLeso { // KAFKA-7128
		return leo.AtLeast(leader.HW)
	}
	return leo.AtLeast(leader.HW) && leo.AtLeast(leader.EpochStart)
}

// isIsrEligible reports whether leader l considers follower f's broker fit for the ISR.
// The controller repeats these checks. In the model, leaders see registrations at once.
//
// Kafka: Partition.isReplicaIsrEligible.
func (p *Protocol) isIsrEligible(s *State, l, f int) bool {
	leader, c := &s.Brokers[l], &s.Controller
	if leader.Gone.Has(f) {
		return false
	}
	if p.EligibleNotFenced && (c.Fenced | c.ShuttingDown).Has(f) { // since KIP-841
		return false
	}
	// Since KIP-903, the last fetch must come from the broker's current process,
	// because a restart can lose records.
	follower := &leader.Remotes[f]
	if p.EligibleBrokerEpoch && !follower.End.Known() {
		return false
	}
	return !p.tracks.FollowerBrokerEpochs || follower.Incarnation == c.Incarnations[f] || follower.Incarnation == NoBrokerEpoch
}

// SendIsrExpansion builds the request for an expansion that the leader chose earlier.
// The follower can restart in between, and the request then has its new broker epoch (KAFKA-15221).
func (p *Protocol) SendIsrExpansion(s *State, out *Steps) {
	if !p.SplitExpand {
		return
	}
	for l := range p.Brokers {
		if s.Brokers[l].Change.Kind != ExpandUnsent || !p.canSendAlterPartition(s, l) {
			continue
		}
		next := out.Step(uint8(l))
		next.Brokers[l].Change.Kind = Expand
		p.sendAlterPartition(next, l)
	}
}

// ProposeIsrShrink has a leader ask the controller to remove lagging followers.
// They stay in the maximal ISR until the controller confirms the change.
//
// Kafka: Partition.maybeShrinkIsr.
func (p *Protocol) ProposeIsrShrink(s *State, out *Steps) {
	if p.IsrUpdate != ViaAlterPartition {
		return
	}
	ready := func(l int) bool { return s.Brokers[l].Change.Kind == NoChange && p.canSendAlterPartition(s, l) }
	p.forEachShrink(s, out, ready, func(next *State, l int, lagging BrokerSet) {
		next.Brokers[l].Change = IsrChange{Shrink, lagging}
		p.sendAlterPartition(next, l)
		if p.ShrinkEagerly { // an injected bug that no release has
			p.maybeAdvanceHW(next, l)
		}
	})
}

// forEachShrink emits a step for each ready leader and each set of ISR members that
// can exceed replica.lag.time.max.ms together. Each member counts as one lag timeout.
func (p *Protocol) forEachShrink(s *State, out *Steps, ready func(l int) bool, shrink func(next *State, l int, lagging BrokerSet)) {
	for l := range p.Brokers {
		if s.Brokers[l].Role != Leader || !ready(l) {
			continue
		}
		candidates := p.CanLag(s, l)
		for lagging := BrokerSet(1); lagging <= candidates; lagging++ {
			if !lagging.Subset(candidates) {
				continue
			}
			if !p.bounds.LagTimeouts.allows(s.Used.LagTimeouts + uint8(lagging.Len()) - 1) {
				out.Stopped(p.bounds.LagTimeouts.ID, uint8(l), uint8(lagging))
				continue
			}
			next := out.Step(uint8(l), uint8(lagging))
			for f := range p.Brokers {
				if lagging.Has(f) {
					p.expireLagTimer(next, l, f)
				}
			}
			shrink(next, l, lagging)
		}
	}
}

// CanLag returns the ISR members that leader l can find out of sync.
// The model has no clock, so a follower can time out at any step.
func (p *Protocol) CanLag(s *State, l int) (followers BrokerSet) {
	leader := &s.Brokers[l]
	for f := range p.Brokers {
		if f != l && leader.Isr.Has(f) && !p.isIdleAndComplete(leader, &leader.Remotes[f]) {
			followers |= SetOf(f)
		}
	}
	return followers
}

// isIdleAndComplete reports whether a follower has the leader's whole log.
// Since KAFKA-7152, such a follower is in sync even if it stops fetching.
func (p *Protocol) isIdleAndComplete(leader *Broker, follower *FollowerState) bool {
	return p.IdleStuckStays && follower.End.Is(leader.Log.End)
}

// LagTimeout has a follower outside the ISR exceed replica.lag.time.max.ms. The high
// watermark stops waiting for it, but the leader does not recompute the watermark now.
func (p *Protocol) LagTimeout(s *State, out *Steps) {
	if !p.HWWaitsForCaughtUp {
		return
	}
	for l := range p.Brokers {
		leader := &s.Brokers[l]
		if leader.Role != Leader {
			continue
		}
		for f := range p.Brokers {
			if leader.Isr.Has(f) || !leader.Remotes[f].CaughtUp {
				continue
			}
			if p.bounds.LagTimeouts.blocks(s.Used.LagTimeouts, out) {
				return
			}
			p.expireLagTimer(out.Step(uint8(l), uint8(f)), l, f)
		}
	}
}

// expireLagTimer also forgets the previous fetch, which is too old to show that f caught up.
func (p *Protocol) expireLagTimer(s *State, l, f int) {
	follower := &s.Brokers[l].Remotes[f]
	follower.CaughtUp, follower.LeaderEnd = false, 0
	p.bounds.LagTimeouts.count(&s.Used.LagTimeouts)
}

// updateCaughtUp maintains Kafka's lastCaughtUpTimeMs, reduced to one bit. A follower is
// caught up if it reaches the leader's LEO, or the leader's LEO at its previous fetch.
//
// Kafka: Replica.updateFetchStateOrThrow.
func (p *Protocol) updateCaughtUp(leader *Broker, follower *FollowerState, fetchOffset Offset) {
	if !p.HWWaitsForCaughtUp { // Only the high watermark reads the bit.
		return
	}
	if fetchOffset >= leader.Log.End {
		follower.CaughtUp = true
	}
	if p.CaughtUpByPreviousFetch { // since KAFKA-4485
		if follower.LeaderEnd.Known() && fetchOffset >= follower.LeaderEnd.Value() {
			follower.CaughtUp = true
		}
		follower.LeaderEnd = max(follower.LeaderEnd, Some(leader.Log.End))
	}
}

// LeaderMinIsr returns min.insync.replicas as a leader knows it. Since Kafka 3.7,
// the value is capped at the number of replicas.
func (p *Protocol) LeaderMinIsr(leader *Broker) int {
	minIsr := p.BrokerMinIsr
	if leader.MinIsr != 0 {
		minIsr = int(leader.MinIsr)
	}
	if p.StrictMinIsrHW && leader.Gone != 0 {
		minIsr = min(minIsr, p.Brokers-leader.Gone.Len())
	}
	return minIsr
}

// ControllerMinIsr returns min.insync.replicas as the controller knows it.
func (p *Protocol) ControllerMinIsr(c *Controller) int {
	if c.MinIsr != 0 {
		return int(c.MinIsr)
	}
	return p.MinIsr
}

// ChangeMinIsr has an operator change min.insync.replicas. The controller clears the ELR
// and the last known leader, so an offline partition then needs an unclean election.
//
// Kafka: ReplicationControlManager.removeTopicElrs.
func (p *Protocol) ChangeMinIsr(s *State, out *Steps) {
	if p.bounds.MinIsrChanges.blocks(s.Used.MinIsrChanges, out) {
		return
	}
	for minIsr := 1; minIsr <= p.Brokers; minIsr++ {
		if minIsr == p.ControllerMinIsr(&s.Controller) && !p.SameMinIsr {
			continue
		}
		next := out.Step(uint8(minIsr))
		p.bounds.MinIsrChanges.count(&next.Used.MinIsrChanges)
		c := &next.Controller
		c.MinIsr = uint8(minIsr)
		// FenceMinIsrChange is a proposed fix that always bumps the partition epoch.
		if c.Elr|c.LastKnown != 0 || p.Elr && p.FenceMinIsrChange {
			c.Elr = 0
			if !p.KeepLastKnownLeader || c.Leader != NoBroker {
				c.LastKnown = 0
			}
			p.bumpPartitionEpoch(next, s.Controller.metadata())
		}
	}
}
