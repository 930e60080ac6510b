package protocol

// Retry has the producer resend a record to a broker that acts as leader. Any response
// can be lost, so the producer can resend even an acknowledged record. Without
// idempotence, the leader appends a second copy.
func (p *Protocol) Retry(s *State, out *Steps) {
	for l := range p.Brokers {
		leader := &s.Brokers[l]
		if leader.Role != Leader {
			continue
		}
		for id := RecordID(1); id <= RecordID(s.Used.Records); id++ {
			isRejected := p.RejectsSequence(s, &leader.Log, id)
			for acks := p.bounds.FirstAcks; acks <= min(p.bounds.LastAcks, AcksOne); acks++ {
				if isRejected || acks == AcksAll && p.underMinIsr(leader) {
					continue
				}
				if p.bounds.Retries.blocks(s.Used.Retries, out) {
					return
				}
				next := out.Step(uint8(l), acks, uint8(id))
				p.bounds.Retries.count(&next.Used.Retries)
				next.Outlived[id-1] = 0 // The producer abandons its earlier request.
				if p.CheckSequence(&leader.Log, id) == Duplicate {
					p.awaitOriginal(next, l, acks, id)
				} else {
					p.appendAsLeader(next, l, acks, id)
				}
			}
		}
	}
}

// awaitOriginal makes a duplicate request wait for the copy that is already in the log.
func (p *Protocol) awaitOriginal(s *State, l int, acks uint8, id RecordID) {
	p.trackProduce(s, l, acks, id)
	if p.TrackAcks == AcksWithHW {
		p.acknowledgeCommitted(s, l)
	}
}

// SequenceCheck is the result of checking an idempotent producer's sequence number.
type SequenceCheck uint8

const (
	InSequence SequenceCheck = iota
	Duplicate                // the record is among the producer's last batches
	OutOfOrder               // OUT_OF_ORDER_SEQUENCE_NUMBER
)

// batchesToRetain is the number of batches that a broker remembers per producer.
const batchesToRetain = 5

// CheckSequence compares a record with the producer's last records in the log (KIP-98).
// The model has one producer, and a record's ID is its sequence number.
// A leader that has none of the producer's records accepts any sequence number (KIP-360).
//
// Kafka: ProducerAppendInfo.checkSequence.
func (p *Protocol) CheckSequence(log *Log, id RecordID) SequenceCheck {
	if !p.Idempotence || log.End == 0 || log.Records[log.End-1] == 0 {
		return InSequence
	}
	for _, r := range log.Records[max(log.End, batchesToRetain)-batchesToRetain : log.End] {
		if r.Value() == id {
			return Duplicate
		}
	}
	if log.Records[log.End-1].Value()+1 != id {
		return OutOfOrder
	}
	return InSequence
}

// BumpsProducerEpoch reports whether the producer recovers from OUT_OF_ORDER_SEQUENCE_NUMBER for a record
// whose predecessor is missing from the log. The producer increases its epoch and resends the record with
// sequence number 0, which a leader accepts after any older record. The model takes all that as one step.
//
// A real producer first waits until each earlier record is acknowledged or has expired. A record
// can expire at any time, so the model needs no such condition. A transactional producer must end its transaction first.
//
// Kafka: TransactionManager.canRetry and bumpIdempotentProducerEpoch; ProducerAppendInfo.checkSequence.
func (p *Protocol) BumpsProducerEpoch(s *State, log *Log, id RecordID) bool {
	if p.CheckSequence(log, id) != OutOfOrder || s.Txn != NoTransaction {
		return false
	}
	last := log.Records[log.End-1].Value()
	return id > last || last == Torn
}

// RejectsSequence reports whether a leader rejects a record as out of order, and the producer cannot recover from that.
func (p *Protocol) RejectsSequence(s *State, log *Log, id RecordID) bool {
	return p.CheckSequence(log, id) == OutOfOrder && !p.BumpsProducerEpoch(s, log, id)
}
