package replica

import (
	"errors"
	"slices"
)

// ErrNotLeader is the response of a broker that is not the leader, or that leads in another epoch.
var ErrNotLeader = errors.New("not the leader of that epoch")

// FetchRequest asks the leader for the record that follows a follower's log.
type FetchRequest struct {
	Follower    string
	BrokerEpoch int
	LeaderEpoch int
	Offset      int // the end of the follower's log
	LastEpoch   int // the last epoch in the follower's log
}

// FetchResponse has either Diverging, or the high watermark and at most one record.
type FetchResponse struct {
	Diverging *EpochEnd // where the follower's last epoch, or an older one, ends in the leader's log
	Records   []Record
	HW        int
}

// Produce appends a record to the leader's log.
func (b *Broker) Produce(value string) error {
	if !b.isLeader() {
		return ErrNotLeader
	}
	b.Log.append(Record{Epoch: b.partition.LeaderEpoch, Value: value})
	b.advanceHW()
	return nil
}

// HandleFetch responds to a follower, and notes its progress.
func (b *Broker) HandleFetch(r FetchRequest) (FetchResponse, error) {
	if !b.isLeader() || r.LeaderEpoch != b.partition.LeaderEpoch { // KIP-320
		return FetchResponse{}, ErrNotLeader
	}
	end := b.Log.endOf(r.LastEpoch)
	if end.Epoch < r.LastEpoch || end.Offset < r.Offset {
		return FetchResponse{Diverging: &end}, nil
	}
	b.fetched[r.Follower] = r.Offset
	if b.canJoinISR(r) {
		b.propose(b.partition.ISR.with(r.Follower), map[string]int{b.ID: b.Epoch, r.Follower: r.BrokerEpoch})
	}
	b.advanceHW()
	records := b.Log.Records[r.Offset:min(r.Offset+1, b.Log.End())]
	return FetchResponse{Records: slices.Clone(records), HW: b.Log.HW}, nil
}

// canJoinISR reports whether a follower outside the ISR has every committed record. A new leader's
// high watermark can lag, so the follower also needs all records of earlier epochs (KAFKA-7128).
func (b *Broker) canJoinISR(r FetchRequest) bool {
	if b.partition.ISR[r.Follower] || b.IsFenced(r.Follower) {
		return false
	}
	epochStart := b.Log.endOf(b.partition.LeaderEpoch - 1).Offset
	return r.Offset >= max(b.Log.HW, epochStart)
}

// ShrinkISR asks the controller to remove lagging followers from the ISR.
func (b *Broker) ShrinkISR(lagging Set) {
	b.propose(b.partition.ISR.minus(lagging), map[string]int{b.ID: b.Epoch})
}

// propose sends an AlterPartition request, unless one is pending.
func (b *Broker) propose(isr Set, brokerEpochs map[string]int) {
	if !b.isLeader() || b.proposed != nil {
		return
	}
	b.proposed = isr
	b.Send(AlterPartition{PartitionEpoch: b.partition.Epoch, ISR: isr, BrokerEpochs: brokerEpochs})
}

// HandleAlterPartitionResponse ends the pending request.
func (b *Broker) HandleAlterPartitionResponse(accepted bool) {
	isr := b.proposed
	b.proposed = nil
	if accepted && isr != nil {
		b.partition.ISR = isr
		b.partition.Epoch++
		b.advanceHW()
	}
}

// MaximalISR returns the replicas that a leader waits for. While a request is pending,
// the controller may have either ISR, and may elect any of its members (KIP-497).
func (b *Broker) MaximalISR() Set {
	if !b.isLeader() {
		return nil
	}
	return b.partition.ISR.union(b.proposed)
}

// advanceHW commits the records that the maximal ISR has.
func (b *Broker) advanceHW() {
	if len(b.partition.ISR) < b.MinISR {
		return // The ELR relies on this (KIP-966).
	}
	replicated := b.Log.End()
	for id := range b.MaximalISR().without(b.ID) {
		replicated = min(replicated, b.fetched[id])
	}
	b.Log.HW = max(b.Log.HW, replicated)
}
