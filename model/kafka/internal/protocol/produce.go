package protocol

import (
	"fmt"
	"iter"
)

// The acks setting of a Produce request.
const (
	AcksAll  uint8 = iota // respond once the high watermark passes the record
	AcksOne               // respond once the leader has the record
	AcksNone              // do not respond
)

// AckTracking selects how the model responds to acks=all requests.
type AckTracking uint8

const (
	AcksOff      AckTracking = iota // responses are not modeled
	AcksWithHW                      // in the step that advances the high watermark
	AcksSeparate                    // in a later step, CompleteDelayedProduce
)

// Produce appends a new record on any broker that acts as leader, even a deposed one.
//
// Kafka: Partition.appendRecordsToLeader.
func (p *Protocol) Produce(s *State, out *Steps) {
	if s.Txn == TransactionCompleting {
		return // CONCURRENT_TRANSACTIONS
	}
	exhausted := p.recordsExhausted(s)
	for todo := p.withRole(s, Leader); todo != 0; todo = todo.rest() {
		l := todo.first()
		leader := &s.Brokers[l]
		if leader.Half != 0 || p.Idempotence && p.RejectsSequence(s, &leader.Log, s.Used.Values()+1) {
			continue
		}
		for acks := p.bounds.FirstAcks; acks <= p.bounds.LastAcks; acks++ {
			if acks == AcksAll && p.underMinIsr(leader) {
				continue // NOT_ENOUGH_REPLICAS
			}
			if exhausted {
				out.Stopped(RecordsBound)
				return
			}
			next := out.Step(uint8(l), acks)
			if int(s.Used.Records) == Capacity { // A trace keeps the records that a sliding search drops.
				out.Overflow(fmt.Sprintf("a log can hold at most %d records", Capacity))
				return
			}
			next.Used.Records++
			if p.tracks.Transactions {
				next.Txn = TransactionOngoing
			}
			p.appendAsLeader(next, l, acks, next.Used.Values())
		}
	}
}

func (p *Protocol) underMinIsr(leader *Broker) bool { return leader.Isr.Len() < p.LeaderMinIsr(leader) }

func (p *Protocol) appendAsLeader(s *State, l int, acks uint8, id RecordID) {
	leader := &s.Brokers[l]
	p.write(leader, NewRecord(leader.Epoch, id))
	if p.ReadsBeyondEnd { // KAFKA-2477: followers can read the record before FinishAppend.
		leader.Half = acks + 1
		return
	}
	p.advanceLEO(s, l, acks, id)
}

// advanceLEO completes an append. The record commits at once if the leader waits for no follower.
func (p *Protocol) advanceLEO(s *State, l int, acks uint8, id RecordID) {
	leader := &s.Brokers[l]
	leader.Log.End++
	p.flushAfterAppend(leader)
	p.trackProduce(s, l, acks, id)
	p.maybeAdvanceHW(s, l)
}

// FinishAppend advances the LEO past a record that the leader has already written (KAFKA-2477).
func (p *Protocol) FinishAppend(s *State, out *Steps) {
	for l := range p.Brokers {
		leader := &s.Brokers[l]
		if leader.Half == 0 {
			continue
		}
		next := out.Step(uint8(l))
		next.Brokers[l].Half = 0
		p.advanceLEO(next, l, leader.Half-1, leader.Log.Records[leader.Log.End].Value())
	}
}

// trackProduce acknowledges an acks=1 request, or puts an acks=all request in the purgatory.
func (p *Protocol) trackProduce(s *State, l int, acks uint8, id RecordID) {
	switch {
	case p.TrackAcks == AcksOff:
	case acks == AcksAll:
		s.Brokers[l].Waiting |= 1 << id
	case acks == AcksOne:
		s.Ghosts.AckedOne |= 1 << id
	}
}

// CompleteDelayedProduce has a leader respond to one request whose record is committed.
func (p *Protocol) CompleteDelayedProduce(s *State, out *Steps) {
	if p.TrackAcks != AcksSeparate {
		return
	}
	for l := range p.Brokers {
		if s.Brokers[l].Role != Leader {
			continue
		}
		for id := range p.WaitingBelow(s, l, s.Brokers[l].HW) {
			p.acknowledge(out.Step(uint8(l), uint8(id)), l, id)
		}
	}
}

// acknowledgeCommitted responds to every request whose record is committed.
func (p *Protocol) acknowledgeCommitted(s *State, l int) {
	for id := range p.WaitingBelow(s, l, s.Brokers[l].HW) {
		p.acknowledge(s, l, id)
	}
}

// acknowledge responds to the request for a committed record.
//
// Kafka: Partition.checkEnoughReplicasReachOffset.
func (p *Protocol) acknowledge(s *State, l int, id RecordID) {
	leader := &s.Brokers[l]
	leader.Waiting &^= 1 << id
	s.Outlived[id-1] = 0
	if p.MaximalIsr(leader).Len() < p.LeaderMinIsr(leader) { // NOT_ENOUGH_REPLICAS_AFTER_APPEND
		s.Ghosts.Nacked |= 1 << id
		s.Ghosts.AfterAppend = true
		return
	}
	s.Ghosts.AckedAll |= 1 << id
	if s.Markers.Has(id) {
		s.Txn = NoTransaction
	}
}

// ProduceTimeout fails a waiting request. Its record stays in the log and can still commit.
func (p *Protocol) ProduceTimeout(s *State, out *Steps) {
	for l := range p.Brokers {
		for id := range p.WaitingBelow(s, l, Capacity) {
			if p.bounds.ProduceTimeouts.blocks(s.Used.ProduceTimeouts, out) {
				return
			}
			next := out.Step(uint8(l), uint8(id))
			p.bounds.ProduceTimeouts.count(&next.Used.ProduceTimeouts)
			next.Brokers[l].Waiting &^= 1 << id
			next.Outlived[id-1] = 0
		}
	}
}

// WaitingBelow yields the requests on broker b that a high watermark of hw would complete.
func (p *Protocol) WaitingBelow(s *State, b int, hw Offset) iter.Seq[RecordID] {
	return func(yield func(RecordID) bool) {
		broker := &s.Brokers[b]
		for o := range min(hw, broker.Log.End) {
			if p.isAwaited(broker, o) && !yield(broker.Log.Records[o].Value()) {
				return
			}
		}
		if !p.tracks.DelayedProduce {
			return
		}
		// KAFKA-2960: a request from an earlier leader epoch completes by offset
		// alone, even if another record is now at that offset.
		for i, request := range s.Outlived {
			if request.At() == IDOf(b) && request.End() <= hw && !yield(RecordID(i+1)) {
				return
			}
		}
	}
}

// isAwaited reports whether a request waits for the record at offset o.
// After a retry, the producer waits only for the last copy.
func (p *Protocol) isAwaited(leader *Broker, o Offset) bool {
	id := leader.Log.Records[o].Value()
	if !leader.Waiting.Has(id) || !p.bounds.Retries.Enabled() {
		return leader.Waiting.Has(id)
	}
	for _, later := range leader.Log.Records[o+1 : leader.Log.End] {
		if later.Value() == id {
			return false
		}
	}
	return true
}

// DelayedProduce is a request that still waits on a former leader (KAFKA-2960). It packs the
// broker (high three bits) and the required offset (low five bits). Zero means no request.
type DelayedProduce uint8

// NewDelayedProduce returns a request that waits for a broker's high watermark to reach end.
func NewDelayedProduce(at BrokerID, end Offset) DelayedProduce {
	return DelayedProduce(at)<<5 | DelayedProduce(end)
}

// At returns the broker on which the request waits.
func (d DelayedProduce) At() BrokerID { return BrokerID(d >> 5) }

// End returns the offset that the high watermark must reach.
func (d DelayedProduce) End() Offset { return Offset(d & 31) }

// keepDelayedProduce keeps the waiting requests of a leader that becomes a follower.
// Since KAFKA-2960, they fail with NOT_LEADER_OR_FOLLOWER instead.
func (p *Protocol) keepDelayedProduce(s *State, b int) {
	broker := &s.Brokers[b]
	for o := range broker.Log.End {
		if p.isAwaited(broker, o) {
			s.Outlived[broker.Log.Records[o].Value()-1] = NewDelayedProduce(IDOf(b), o+1)
		}
	}
}

// WaitingAt returns the acks=all requests that wait on broker b, from any leader epoch.
func (s *State) WaitingAt(b int) RecordSet {
	waiting := s.Brokers[b].Waiting
	for i, request := range s.Outlived {
		if request.At() == IDOf(b) {
			waiting |= 1 << (i + 1)
		}
	}
	return waiting
}
