package narrate

import (
	"fmt"
	"strings"

	"mc/model"
	"mc/model/kafka/internal/protocol"
)

func (p *Narrator) Fetch(args model.Args, before, after *protocol.State) model.Story {
	f := int(args[0])
	b, r := &before.Brokers[f], &after.Brokers[f].Response
	l := b.Leader.Index()
	if r.Kind == protocol.NoResponse {
		return model.Story{Title: fmt.Sprintf("%s opens a fetch session; %s responds UNKNOWN_LEADER_EPOCH", name(f), name(l)),
			Words: fmt.Sprintf("%s opens a fetch session with %s, which rejects the fetch because it does not know leader epoch %d yet.",
				name(f), name(l), b.Epoch),
			Arrows: []model.Arrow{send(name(f), name(l), fmt.Sprintf("Fetch (offset %d)", b.Log.End))}}
	}
	title := fmt.Sprintf("%s fetches from offset %d", name(f), b.Log.End)
	omits := ""
	if b.EpochForgot {
		omits = ", but omits its last fetched epoch, so the leader cannot check for divergence"
	}
	return model.Story{
		Title: title,
		Words: fmt.Sprintf("%s fetches from %s at offset %d%s. %[2]s's response, which %[5]s, is now in flight.", name(f), name(l), b.Log.End, omits, p.responseClause(r)) +
			isrSentence(before, after, l) + hwSentence(before, after, l),
		Arrows: []model.Arrow{send(name(f), name(l), fmt.Sprintf("Fetch (offset %d)", b.Log.End))},
	}
}

func (p *Narrator) DelayedFetch(args model.Args, before, after *protocol.State) model.Story {
	f := int(args[0])
	l := before.Brokers[f].Leader
	return model.Story{
		Title: fmt.Sprintf("%s's waiting fetch completes", name(f)),
		Words: fmt.Sprintf("%s's fetch was waiting at %s. %[2]s now sends the response, which %[3]s.",
			name(f), l, p.responseClause(&after.Brokers[f].Response)),
	}
}

func (p *Narrator) Response(args model.Args, before, after *protocol.State) model.Story {
	f := int(args[0])
	b, r := &before.Brokers[f], &before.Brokers[f].Response
	if p.IsStaleResponse(b, r) {
		return model.Story{Title: fmt.Sprintf("%s discards a stale response", name(f)),
			Words: fmt.Sprintf("%s discards a stale response, which %s.", name(f), p.responseClause(r))}
	}
	title, from := name(f)+" "+p.receipt(r), b.Leader
	if p.TruncatesRemovedPartition(b, r) {
		from = r.From
	}
	words := fmt.Sprintf("%s processes %s's response, which %s.", name(f), from, p.responseClause(r))
	if b.Role != protocol.Follower {
		words += " The fetcher truncates the log even though it no longer owns the partition."
	}
	if n := after.Brokers[f].Log.End; n > before.Brokers[f].Log.End {
		title = fmt.Sprintf("%s appends %s", name(f), recordNames(r.Carried()))
		words += fmt.Sprintf(" %s's log end offset is now %d.", name(f), n)
		if hw := after.Brokers[f].HW; hw == before.Brokers[f].HW {
			words += fmt.Sprintf(" Its high watermark stays at %d.", hw)
		}
	}
	return model.Story{Title: withTruncation(title, before, after, f), Words: words + truncationSentence(before, after, f) + hwSentence(before, after, f),
		Arrows: []model.Arrow{send(from.String(), name(f), p.responseMessage(r))}}
}

// receipt is the predicate of the title of a step in which a follower handles a response and appends nothing.
func (p *Narrator) receipt(r *protocol.Response) string {
	switch r.Kind {
	case protocol.Fetched:
		return fmt.Sprintf("receives HW %d and appends nothing", shownHW(r.HW))
	case protocol.Diverging:
		return "receives the report of the divergence"
	case protocol.TruncationPending:
		return "acts on the divergence"
	case protocol.OutOfRange:
		return "receives OFFSET_OUT_OF_RANGE"
	case protocol.HWTruncationPending:
		return "starts its delayed truncation to the HW"
	}
	return "receives a response that " + p.responseClause(r)
}

func (p *Narrator) OffsetsForLeaderEpoch(args model.Args, before, after *protocol.State) model.Story {
	f := int(args[0])
	b := &before.Brokers[f]
	e, r, asks := p.LookUpEpochEnd(b, &before.Brokers[b.Leader.Index()])
	if !asks {
		return model.Story{Title: withTruncation(name(f)+" finds its epoch cache empty", before, after, f),
			Words: fmt.Sprintf("%s's epoch cache is empty, so it sends no OffsetsForLeaderEpoch request.", name(f)) + truncationSentence(before, after, f)}
	}
	answer := epochEnd(&r)
	reply := "that " + answer
	switch {
	case !r.Epoch.Known():
		reply = "that it has no end offset for that epoch"
	case p.Truncation == protocol.TruncateToEpochEnd:
		answer = fmt.Sprintf("end offset %d", r.End) // The response does not name the epoch.
		reply = "with " + answer
	}
	words := fmt.Sprintf("%s sends OffsetsForLeaderEpoch to ask %s where epoch %d ends. %[2]s responds %[4]s.", name(f), b.Leader, e, reply) + truncationSentence(before, after, f)
	if !p.SplitLookup && !r.Epoch.Known() {
		words += fmt.Sprintf(" Without an end offset, %s falls back on its own high watermark, which is %d.", name(f), b.HW)
	}
	if !p.SplitLookup && after.Brokers[f].Log.End == b.Log.End {
		words += fmt.Sprintf(" %s truncates nothing, so its log still ends at offset %d.", name(f), b.Log.End)
	}
	return model.Story{Title: withTruncation(fmt.Sprintf("%s sends OffsetsForLeaderEpoch for epoch %d; %s responds %s", name(f), e, b.Leader, reply), before, after, f), Words: words,
		Arrows: []model.Arrow{send(name(f), b.Leader.String(), fmt.Sprintf("OffsetsForLeaderEpoch (epoch %d)", e)), send(b.Leader.String(), name(f), "OffsetsForLeaderEpoch response ("+answer+")")}}
}

func (p *Narrator) FetcherFailure(args model.Args, before, after *protocol.State) model.Story {
	f := int(args[0])
	l := before.Brokers[f].Leader
	if after.Brokers[f].Failed.Has(f) {
		return model.Story{Title: fmt.Sprintf("%s's fetcher marks the partition as failed", name(f)),
			Words: fmt.Sprintf("%s hits an error while fetching this partition from %s. It stops fetching the partition until"+
				" the next leader epoch.", name(f), l)}
	}
	return model.Story{Title: fmt.Sprintf("%s's fetcher thread dies", name(f)),
		Words: fmt.Sprintf("%s's fetcher thread for %s dies from an error on one partition. All partitions on that thread "+
			"stop replicating.", name(f), l)}
}

// OtherPartition describes an event on another partition of a follower's fetcher thread.
func (p *Narrator) OtherPartition(title, words string) Description {
	return func(args model.Args, before, _ *protocol.State) model.Story {
		f := int(args[0])
		return model.Story{Title: fmt.Sprintf(title, name(f)), Words: fmt.Sprintf(words, name(f), before.Brokers[f].Leader)}
	}
}

func (p *Narrator) MetadataUpdate(args model.Args, before, after *protocol.State) model.Story {
	b := int(args[0])
	x, was := &after.Brokers[b], &before.Brokers[b]
	s := model.Story{Arrows: []model.Arrow{send(controllerLane, name(b), p.metadataMessage())}}
	switch {
	case x.Role == protocol.Idle:
		s.Title = fmt.Sprintf("%s deletes its replica", name(b))
		s.Words = fmt.Sprintf("%s learns that it was removed from the assignment and deletes its log.", name(b))
	case x.Role == protocol.Leader && was.Role == protocol.Leader && was.Epoch == x.Epoch && was.Version == x.Version && was.NewsDue:
		s.Title = fmt.Sprintf("%s reapplies its current partition epoch", name(b))
		s.Words = fmt.Sprintf("%s receives the metadata update for partition epoch %d, which it already has from an "+
			"AlterPartition response.", name(b), x.Version.Value())
		if dropsExpansion(was, x) {
			s.Title = fmt.Sprintf("a late metadata update makes %s forget that it is adding %s to the ISR", name(b), and(was.Change.Brokers))
		}
		if was.Change.Kind != protocol.NoChange {
			s.Words += fmt.Sprintf(" The leader discards its newer pending ISR change (%s).", was.Change)
		}
	case x.Role == protocol.Leader && was.Role == protocol.Leader && was.Epoch == x.Epoch:
		s.Title = fmt.Sprintf("%s learns that the ISR is %s", name(b), x.Isr)
		s.Words = fmt.Sprintf("%s learns that the ISR is %s, and continues as leader in epoch %d.", name(b), x.Isr, x.Epoch)
		if was.EpochStart != x.EpochStart {
			s.Words += fmt.Sprintf(" It treats the update as a new election, and moves the start of that epoch from offset %d to its log end offset, %d.", was.EpochStart, x.EpochStart)
		}
		if was.Gone != x.Gone {
			s.Words += fmt.Sprintf(" The replicas are %s.", p.AllBrokers()&^x.Gone)
		}
	case x.Role == protocol.Leader:
		s.Title = fmt.Sprintf("%s becomes leader in epoch %d", name(b), x.Epoch)
		if x.Log.End == 0 && after.Ghosts.Committed.End > 0 {
			s.Title += " with an empty log"
		}
		s.Words = fmt.Sprintf("%s learns that it is the leader in epoch %d with ISR %s. %s's log end offset is %d.", name(b), x.Epoch, x.Isr, name(b), x.Log.End)
	case was.Role == protocol.Follower && was.Epoch == x.Epoch:
		s.Title = fmt.Sprintf("%s receives a configuration update", name(b))
		s.Words = fmt.Sprintf("%s learns that min.insync.replicas is %d. The setting has no effect on a follower.", name(b), x.MinIsr)
	case x.Leader == protocol.NoBroker:
		s.Title = fmt.Sprintf("%s learns that the partition has no leader", name(b))
		s.Words = fmt.Sprintf("%s learns that the partition has no leader in epoch %d. %[1]s does not truncate its log.", name(b), x.Epoch)
	default:
		s.Title = withTruncation(fmt.Sprintf("%s follows %s in epoch %d", name(b), x.Leader, x.Epoch), before, after, b)
		s.Words = fmt.Sprintf("%s becomes a follower of %s in leader epoch %d.", name(b), x.Leader, x.Epoch)
		if p.Truncation == protocol.TruncateToHighWatermark {
			s.Title = hwTruncationTitle(s.Title, before, after, b)
			s.Words += fmt.Sprintf(" %s keeps only the records below its own high watermark, which is %d.", name(b), was.HW)
		}
		s.Words += truncationSentence(before, after, b)
		if x.Truncating {
			s.Words += fmt.Sprintf(" %s must send OffsetsForLeaderEpoch before fetching.", name(b))
		}
	}
	s.Words += hwSentence(before, after, b)
	return s
}

// metadataMessage names the message that carries partition state to a broker.
func (p *Narrator) metadataMessage() string {
	if p.IsrUpdate == protocol.ViaZooKeeper {
		return "LeaderAndIsr"
	}
	return "metadata update"
}

// responseMessage labels the arrow of a response that a follower receives.
func (p *Narrator) responseMessage(r *protocol.Response) string {
	switch r.Kind {
	case protocol.EpochEndOffset:
		return "OffsetsForLeaderEpoch response (" + epochEnd(r) + ")"
	case protocol.HWTruncationPending, protocol.ListOffsetsPending: // pending work of the follower, not a message
		return p.responseSummary(r)
	}
	return "Fetch response (" + p.responseProse(r) + ")"
}

// responseProse describes a response inside a sentence, where record names need a noun.
func (p *Narrator) responseProse(r *protocol.Response) string {
	switch words := p.responseSummary(r); len(r.Carried()) {
	case 0:
		return words
	case 1:
		return "record " + words
	default:
		return "records " + strings.Replace(words, "..", " to ", 1)
	}
}

// responseClause says what a response holds, as the predicate of a sentence.
func (p *Narrator) responseClause(r *protocol.Response) string {
	switch r.Kind {
	case protocol.Diverging, protocol.TruncationPending:
		if !p.CarriesHW(r) {
			return "reports a log divergence (" + epochEnd(r) + ")"
		}
		return fmt.Sprintf("reports a log divergence (%s) and high watermark %d", epochEnd(r), r.HW)
	case protocol.OutOfRange:
		if p.Tracks().ListOffsets {
			return "reports OFFSET_OUT_OF_RANGE"
		}
		return fmt.Sprintf("reports OFFSET_OUT_OF_RANGE and the leader's log end offset %d", r.End)
	case protocol.EpochEndOffset:
		if !r.Epoch.Known() {
			return "has no end offset for the requested epoch"
		}
		return "says that " + epochEnd(r)
	case protocol.HWTruncationPending:
		return "makes the follower truncate to its high watermark"
	case protocol.MovedToTieredStorage:
		return "reports that the fetch offset has moved to remote storage"
	case protocol.ListOffsetsPending:
		return "makes the follower request the leader's log start offset"
	}
	offsets := fmt.Sprintf("high watermark %d", shownHW(r.HW))
	if p.Tracks().ReplicatedLogStart {
		offsets = fmt.Sprintf("log start offset %d and %s", r.Start, offsets)
	}
	if records := recordNames(r.Carried()); records != "" {
		return "carries " + records + " along with " + offsets
	}
	return "carries " + offsets + " but no records"
}

func (p *Narrator) responseSummary(r *protocol.Response) string {
	switch r.Kind {
	case protocol.Diverging, protocol.TruncationPending:
		if !p.CarriesHW(r) {
			return "diverging: " + epochEnd(r)
		}
		return fmt.Sprintf("diverging: %s, HW %d", epochEnd(r), r.HW)
	case protocol.OutOfRange:
		if p.Tracks().ListOffsets {
			return "out of range"
		}
		return fmt.Sprintf("out of range, leader LEO %d", r.End)
	case protocol.EpochEndOffset:
		return "OffsetsForLeaderEpoch: " + epochEnd(r)
	case protocol.HWTruncationPending:
		return "truncation to the HW pending"
	case protocol.MovedToTieredStorage:
		return "offset moved to remote storage"
	case protocol.ListOffsetsPending:
		return "ListOffsets for the log start pending"
	}
	words := "no records"
	if len(r.Carried()) > 0 {
		words = carriedRecords(r)
	}
	words += fmt.Sprintf(", HW %d", shownHW(r.HW))
	if p.Tracks().ReplicatedLogStart {
		words += fmt.Sprintf(", log start %d", r.Start)
	}
	return words
}

// shownHW returns the high watermark of a response as Kafka would show it.
func shownHW(hw protocol.Offset) int {
	if hw == protocol.InvalidHW {
		return -1
	}
	return int(hw)
}

// carriedRecords names the records of a nonempty response, as in "r1, r2".
func carriedRecords(r *protocol.Response) string {
	var names []string
	for _, record := range r.Carried() {
		names = append(names, record.Value().String())
	}
	return strings.Join(names, ", ")
}

// epochEnd describes the epoch and end offset in a response.
func epochEnd(r *protocol.Response) string {
	if !r.Epoch.Known() {
		return "unknown epoch"
	}
	return fmt.Sprintf("epoch %d ends at offset %d", r.Epoch.Value(), r.End)
}
