package narrate

import (
	"cmp"
	"fmt"

	"mc/model"
	"mc/model/kafka/internal/protocol"
)

func (p *Narrator) Produce(args model.Args, before, after *protocol.State) model.Story {
	l := int(args[0])
	v := after.Used.Values()
	x, acks := &before.Brokers[l], Acks(args[1])
	if p.ReadsBeyondEnd {
		return model.Story{Title: fmt.Sprintf("%s writes record %s", name(l), v),
			Words: fmt.Sprintf("A producer sends record %s with acks=%s to %s. The broker writes the record but has not advanced "+
				"its log end offset yet.", v, acks, name(l)) + p.epochSentence(before, l, v),
			Arrows: []model.Arrow{send(clientsLane, name(l), produceMessage(v, acks))}}
	}
	who := fmt.Sprintf("the leader in epoch %d. %s appends", x.Epoch, name(l))
	if c := &before.Controller; c.Leader != protocol.IDOf(l) || c.Epoch != x.Epoch {
		who = fmt.Sprintf("which still acts as the leader in epoch %d. %s appends", x.Epoch, name(l))
	}
	return model.Story{
		Title: fmt.Sprintf("%s appends record %s", name(l), v),
		Words: fmt.Sprintf("A producer sends record %s with acks=%s to %s, %s the record at offset %d.", v, acks, name(l), who, x.Log.End) +
			p.epochSentence(before, l, v) + hwSentence(before, after, l),
		Arrows: []model.Arrow{send(clientsLane, name(l), produceMessage(v, acks))},
	}
}

// epochSentence explains how an idempotent producer got a record accepted after a gap. It is empty for any other append.
func (p *Narrator) epochSentence(before *protocol.State, l int, v protocol.RecordID) string {
	if !p.BumpsProducerEpoch(before, &before.Brokers[l].Log, v) {
		return ""
	}
	return fmt.Sprintf(" %s lacks the previous record, so it first responded with OUT_OF_ORDER_SEQUENCE_NUMBER. "+
		"The producer then increased its producer epoch and sent record %s again.", name(l), v)
}

// produceMessage labels the arrow of a Produce request.
func produceMessage(record fmt.Stringer, acks string) string {
	return fmt.Sprintf("Produce (record %s, acks=%s)", record, acks)
}

func (p *Narrator) FinishedAppend(args model.Args, before, after *protocol.State) model.Story {
	l := int(args[0])
	return model.Story{Title: fmt.Sprintf("%s advances its LEO to %d", name(l), after.Brokers[l].Log.End),
		Words: fmt.Sprintf("%s advances its log end offset past record %s, which was already in the segment file.", name(l),
			after.Brokers[l].Log.Records[before.Brokers[l].Log.End].Value()) + hwSentence(before, after, l)}
}

func (p *Narrator) Acknowledgment(args model.Args, before, after *protocol.State) model.Story {
	l, v := name(int(args[0])), protocol.RecordID(args[1])
	if before.Outlived[v-1] != 0 {
		return model.Story{Title: fmt.Sprintf("%s acknowledges record %s from its earlier term as leader", l, v),
			Words: fmt.Sprintf("%s is leader again and its high watermark is %d. That satisfies the request for record %s, which has"+
				" been waiting since the broker's earlier term.", l,
				before.Brokers[args[0]].HW, v),
			Arrows: []model.Arrow{send(l, clientsLane, "ack "+v.String())}}
	}
	if after.Ghosts.AckedAll.Has(v) {
		return model.Story{Title: fmt.Sprintf("%s acknowledges record %s", l, v), Words: fmt.Sprintf("%s's high watermark has passed record %s, so "+
			"the leader acknowledges the record to the producer.", l, v),
			Arrows: []model.Arrow{send(l, clientsLane, "ack "+v.String())}}
	}
	return model.Story{Title: fmt.Sprintf("%s rejects record %s with NOT_ENOUGH_REPLICAS_AFTER_APPEND", l, v),
		Words: fmt.Sprintf("%s's high watermark has passed record %s, but the ISR is now below min.insync.replicas. The producer "+
			"gets NOT_ENOUGH_REPLICAS_AFTER_APPEND.", l, v),
		Arrows: []model.Arrow{send(l, clientsLane, "NOT_ENOUGH_REPLICAS_AFTER_APPEND")}}
}

func (p *Narrator) Retry(args model.Args, before, after *protocol.State) model.Story {
	l, v := int(args[0]), protocol.RecordID(args[2])
	x := &before.Brokers[l]
	does := fmt.Sprintf("%s appends it at offset %d", name(l), x.Log.End)
	title := fmt.Sprintf("the producer resends record %s to %s", v, name(l))
	if after.Brokers[l].Log.End == x.Log.End {
		title += ", which detects the duplicate (DUPLICATE_SEQUENCE_NUMBER)"
		does = fmt.Sprintf("%s detects the duplicate (DUPLICATE_SEQUENCE_NUMBER) and responds without appending it again", name(l))
	}
	return model.Story{Title: title,
		Words: fmt.Sprintf("The producer has no acknowledgment for record %s and resends it with acks=%s; %s.", v, Acks(args[1]), does) +
			p.epochSentence(before, l, v) + hwSentence(before, after, l),
		Arrows: []model.Arrow{send(clientsLane, name(l), produceMessage(v, Acks(args[1])))}}
}

func (p *Narrator) ProduceTimeout(args model.Args, _, _ *protocol.State) model.Story {
	l, v := name(int(args[0])), protocol.RecordID(args[1])
	return model.Story{Title: fmt.Sprintf("the Produce request for record %s fails with REQUEST_TIMED_OUT", v), Words: fmt.Sprintf("The Produce request for record %s fails with "+
		"REQUEST_TIMED_OUT. The timeout does not remove the record from the log.", v),
		Arrows: []model.Arrow{send(l, clientsLane, "REQUEST_TIMED_OUT")}}
}

func (p *Narrator) TransactionMarker(args model.Args, before, after *protocol.State) model.Story {
	l, v := int(args[0]), after.Used.Values()
	who := "The coordinator ends the transaction"
	if before.Txn == protocol.NoTransaction {
		who = "An operator aborts a hanging transaction"
	}
	return model.Story{Title: fmt.Sprintf("transaction marker %s is sent to %s", v, name(l)),
		Words: fmt.Sprintf("%s: %s appends the marker %s at offset %d.", who, name(l), v, before.Brokers[l].Log.End) +
			hwSentence(before, after, l),
		Arrows: []model.Arrow{send(clientsLane, name(l), "WriteTxnMarkers "+v.String())}}
}

func (p *Narrator) Read(args model.Args, before, after *protocol.State) model.Story {
	b := int(args[0])
	x := &before.Brokers[b]
	shown := x.Log
	shown.End = x.HW
	if !p.ConsumerReadAtomic {
		return model.Story{Title: fmt.Sprintf("a consumer starts to read from %s", name(b)), Words: fmt.Sprintf("A consumer starts a read from %s, whose "+
			"high watermark is %d.", name(b), x.HW)}
	}
	return model.Story{Title: fmt.Sprintf("a consumer reads %s from %s", recordsOrNothing(&shown), name(b)), Words: fmt.Sprintf("A consumer reads from %s up to high "+
		"watermark %d and receives %s.", name(b), x.HW, RecordsWithEpochs(shown.Records[:shown.End])),
		Arrows: []model.Arrow{send(clientsLane, name(b), "Fetch"), send(name(b), clientsLane, fmt.Sprintf("records below offset %d", x.HW))}}
}

func (p *Narrator) FinishedRead(args model.Args, before, _ *protocol.State) model.Story {
	b := int(args[0])
	x := &before.Brokers[b]
	shown := x.Log
	shown.End = min(x.Reading.Value(), x.Log.End)
	begun := fmt.Sprintf("was %d", x.Reading.Value())
	if x.Reading == protocol.ReadToEndOfFile {
		begun = "was at the log end, so the broker set no upper limit on the read"
	}
	return model.Story{Title: fmt.Sprintf("a consumer finishes reading from %s and receives %s", name(b), recordsOrNothing(&shown)),
		Words:  fmt.Sprintf("The consumer's read from %s started when the high watermark %s. The read returns %s.", name(b), begun, RecordsWithEpochs(shown.Records[:shown.End])),
		Arrows: []model.Arrow{send(name(b), clientsLane, "records")}}
}

func (p *Narrator) Poll(args model.Args, before, after *protocol.State) model.Story {
	b, was, is := name(int(args[0])), before.Reader, after.Reader
	s := model.Story{Arrows: []model.Arrow{send(clientsLane, b, fmt.Sprintf("Fetch (offset %d)", was.Position))}}
	switch {
	case was.From == protocol.NoBroker && is.From != protocol.NoBroker:
		s.Title = fmt.Sprintf("%s redirects the consumer to %s", b, is.From)
		s.Words = fmt.Sprintf("The consumer fetches from %s at offset %d and is redirected to %s, which is in the consumer's rack.", b, was.Position, is.From)
	case was.From != protocol.NoBroker && is.From == protocol.NoBroker:
		s.Title = fmt.Sprintf("the consumer gets OFFSET_OUT_OF_RANGE from %s and returns to the leader", b)
		s.Words = fmt.Sprintf("Offset %d is out of range on %s, so the consumer returns to the leader.", was.Position, b)
	case is.Position < was.Position:
		s.Title = fmt.Sprintf("the consumer gets OFFSET_OUT_OF_RANGE from %s and resets to offset %d", b, is.Position)
		s.Words = fmt.Sprintf("Offset %d is out of range on %s, whose high watermark is %d. The consumer resets to offset %d.", was.Position, b,
			before.Brokers[args[0]].HW, is.Position)
	default:
		given := protocol.Log{End: is.Position - was.Position}
		copy(given.Records[:], before.Brokers[args[0]].Log.Records[was.Position:is.Position])
		s.Title = fmt.Sprintf("the consumer reads %s from %s", recordsOrNothing(&given), b)
		s.Words = fmt.Sprintf("The consumer receives %s from %s and advances to offset %d.", RecordsWithEpochs(given.Records[:given.End]), b, is.Position)
	}
	return s
}

func (p *Narrator) ReturnToLeader(_ model.Args, before, _ *protocol.State) model.Story {
	return model.Story{Title: "the consumer returns to the leader",
		Words: fmt.Sprintf("The consumer refreshes its metadata, stops reading from %s and asks the leader for a read replica.", before.Reader.From)}
}

func (p *Narrator) LatestOffset(args model.Args, before, _ *protocol.State) model.Story {
	b := int(args[0])
	return model.Story{Title: fmt.Sprintf("%s returns %d as the latest offset", name(b), before.Brokers[b].HW), Words: fmt.Sprintf("A client sends ListOffsets to %s and "+
		"receives latest offset %d.", name(b), before.Brokers[b].HW),
		Arrows: []model.Arrow{send(name(b), clientsLane, fmt.Sprintf("latest offset %d", before.Brokers[b].HW))}}
}

func recordsOrNothing(log *protocol.Log) string {
	return cmp.Or(recordNames(log.Records[:log.End]), "nothing")
}
