package kafka

import (
	"fmt"
	"strings"

	"mc/model"
)

type (
	story = model.Story
	arrow = model.Arrow
	tell  = func(args model.Args, before, after *State) story
)

const (
	controllerLane = "controller"
	clientsLane    = "clients"
)

// send is a message between two lanes.
func send(from, to, text string) arrow { return arrow{From: from, To: to, Text: text} }

// told adds to the story of a rule what holds of every step: why who is elected may
// lead, what the step means for the run, and what it did not bring about.
func (p *Protocol) told(rule string, tell tell) tell {
	return func(args model.Args, before, after *State) story {
		s := tell(args, before, after)
		s.Words += p.whyElected(rule, before, after)
		s.Title += electionTitle(rule, before, after)
		s.Turns = p.turns(before, after)
		s.Held = p.held(before, after)
		s.Lost = p.lostMessages(rule, before, after)
		return s
	}
}

// takesAnswer are the rules by which a follower reads what is on its way to it.
var takesAnswer = map[string]bool{"Respond": true, "AskLatest": true, "AskEarliest": true, "AskEarliestLocal": true}

// lostMessages are the answers that somebody waited for and who does not any more, and
// the requests that are lost.
func (p *Protocol) lostMessages(rule string, before, after *State) (lost []arrow) {
	for b := range p.Brokers {
		was, is := &before.Brokers[b], &after.Brokers[b]
		from := was.Leader
		if was.Response.From != Nobody {
			from = was.Response.From
		}
		waited := was.Response.Kind != NoResponse && was.Response.Kind != CutToHW && was.Response.Kind != DivergingApplied
		if waited && is.Response.Kind == NoResponse && !takesAnswer[rule] && from != Nobody {
			lost = append(lost, send(from.String(), name(b), "Fetch response"))
		}
		switch stage := p.StageOf(before, b); {
		case rule == "LoseAnswer" && p.StageOf(after, b) == Lost && stage == Requested:
			lost = append(lost, send(name(b), controllerLane, "AlterPartition"))
		case stage == Answered && rule == "LoseAnswer" && p.StageOf(after, b) == Lost, stage == Answered && is.Down() && !was.Down():
			lost = append(lost, send(controllerLane, name(b), "AlterPartition response"))
		}
	}
	return lost
}

// held are the things that a step could have brought about and did not.
func (p *Protocol) held(before, after *State) (out []model.Held) {
	for b := range p.Brokers {
		if before.Brokers[b] == after.Brokers[b] {
			continue
		}
		for _, f := range []func(before, after *State, b int) (about, words string){p.hwHeld, p.expansionHeld, p.cutHeld} {
			if about, words := f(before, after, b); words != "" {
				out = append(out, model.Held{About: about, Words: words})
			}
		}
	}
	return out
}

// hwWords says where a leader's high watermark went in this step, if it did.
func hwWords(before, after *State, l int) string {
	was, is := before.Brokers[l].HW, after.Brokers[l].HW
	switch {
	case is > was && is > before.Ghosts.Committed.End:
		return fmt.Sprintf(" %s's high watermark advances to %d, which commits all records below that offset.", name(l), is)
	case is > was:
		return fmt.Sprintf(" %s's high watermark advances to %d.", name(l), is)
	case is < was:
		return fmt.Sprintf(" %s's high watermark drops to %d.", name(l), is)
	}
	return ""
}

// cutWords says what was cut from a log in this step.
func cutWords(before, after *State, b int) string {
	was, is := before.Brokers[b].Log.End, after.Brokers[b].Log.End
	if is >= was {
		return ""
	}
	return fmt.Sprintf(" %s truncates its log to offset %d, deleting %s.", name(b), is, recordsWithEpochs(before.Brokers[b].Log.Records[is:was]))
}

// grownTitle adds to a step's title that a leader's high watermark rises.
func grownTitle(title string, before, after *State, l int) string {
	if is := after.Brokers[l].HW; is > before.Brokers[l].HW {
		if from, log := before.Ghosts.Committed.End, &after.Ghosts.Committed; log.End > from {
			if records := recordNames(log.Records[from:log.End]); records != "" {
				return fmt.Sprintf("%s; %s commits %s", title, name(l), records)
			}
		}
		return fmt.Sprintf("%s; %s advances its high watermark to %d", title, name(l), is)
	}
	return title
}

// cutTitle adds to a step's title that a log is cut.
func cutTitle(title string, before, after *State, b int) string {
	if is := after.Brokers[b].Log.End; is < before.Brokers[b].Log.End {
		return fmt.Sprintf("%s and truncates to offset %d", title, is)
	}
	return title
}

// isrWords says what a leader's step did to the ISR.
func isrWords(before, after *State, l int) string {
	b, a := &before.Brokers[l], &after.Brokers[l]
	switch {
	case a.Isr != b.Isr:
		return fmt.Sprintf(" The leader's ISR becomes %s.", a.Isr)
	case a.Change.Kind == Expand && b.Change.Kind != Expand:
		return fmt.Sprintf(" The leader sends AlterPartition to add %s to the ISR.", a.Change.Brokers.joined(" and "))
	case a.Change.Kind == ExpandDecided && b.Change.Kind == NoChange:
		return fmt.Sprintf(" The leader decides to add %s to the ISR.", a.Change.Brokers.joined(" and "))
	}
	return ""
}

// leaderWords says what a decision of the controller did to the partition.
func leaderWords(before, after *State) string {
	b, a := &before.Controller, &after.Controller
	words := ""
	switch {
	case a.Leader == b.Leader && a.Epoch == b.Epoch:
	case a.Leader == Nobody:
		words += fmt.Sprintf(" The partition now has no leader, and the leader epoch is %d.", a.Epoch)
	default:
		words += fmt.Sprintf(" Now %s leads the partition in leader epoch %d.", a.Leader, a.Epoch)
	}
	if a.Isr != b.Isr {
		words += fmt.Sprintf(" The ISR is now %s.", setProse(a.Isr))
	}
	if a.Elr != b.Elr {
		words += fmt.Sprintf(" The set of eligible leader replicas (ELR) is now %s.", setProse(a.Elr))
	}
	return words
}

func (p *Protocol) tellProduce(args model.Args, before, after *State) story {
	l := int(args[0])
	v := after.Used.Values()
	x, acks := &before.Brokers[l], acksParam.Show(args[1])
	if p.ReadsBeyondEnd {
		return story{Title: fmt.Sprintf("%s writes record %s", name(l), v),
			Words: fmt.Sprintf("A producer sends record %s with acks=%s to %s. The broker writes the record but has not advanced "+
				"its log end offset yet.", v, acks, name(l)),
			Arrows: []arrow{send(clientsLane, name(l), produceMessage(v, acks))}}
	}
	who := fmt.Sprintf("the leader in epoch %d. %s appends", x.Epoch, name(l))
	if c := &before.Controller; c.Leader != NodeOf(l) || c.Epoch != x.Epoch {
		who = fmt.Sprintf("which still acts as the leader in epoch %d. %s appends", x.Epoch, name(l))
	}
	return story{
		Title:  fmt.Sprintf("%s appends record %s", name(l), v),
		Words:  fmt.Sprintf("A producer sends record %s with acks=%s to %s, %s the record at offset %d.", v, acks, name(l), who, x.Log.End) + hwWords(before, after, l),
		Arrows: []arrow{send(clientsLane, name(l), produceMessage(v, acks))},
	}
}

func (p *Protocol) tellFetch(args model.Args, before, after *State) story {
	f := int(args[0])
	b, r := &before.Brokers[f], &after.Brokers[f].Response
	l := b.Leader.Index()
	if r.Kind == NoResponse {
		return story{Title: fmt.Sprintf("%s opens a fetch session", name(f)),
			Words: fmt.Sprintf("%s opens a fetch session with %s, which rejects the fetch because it does not know leader epoch %d yet.",
				name(f), name(l), b.Epoch),
			Arrows: []arrow{send(name(f), name(l), fmt.Sprintf("Fetch (offset %d)", b.Log.End))}}
	}
	title := fmt.Sprintf("%s fetches from offset %d", name(f), b.Log.End)
	if lead := &after.Brokers[l]; lead.NewsDue && lead.Change.Kind == Expand && before.Brokers[l].Change.Kind != Expand {
		title += fmt.Sprintf("; %s asks to add it to the ISR", name(l)) // The outstanding metadata update can drop this request.
	}
	return story{
		Title: grownTitle(title, before, after, l),
		Words: fmt.Sprintf("%s fetches from %s at offset %d. %[2]s's response, which %[4]s, is now in flight.", name(f), name(l), b.Log.End, p.responseClause(r)) +
			isrWords(before, after, l) + hwWords(before, after, l),
		Arrows: []arrow{send(name(f), name(l), fmt.Sprintf("Fetch (offset %d)", b.Log.End))},
	}
}

func (p *Protocol) tellFetchWaits(args model.Args, before, after *State) story {
	f := int(args[0])
	l := before.Brokers[f].Leader
	return story{
		Title: fmt.Sprintf("%s's waiting fetch completes", name(f)),
		Words: fmt.Sprintf("%s's fetch was waiting at %s. %[2]s now sends the response, which %[3]s.",
			name(f), l, p.responseClause(&after.Brokers[f].Response)),
	}
}

func (p *Protocol) tellRespond(args model.Args, before, after *State) story {
	f := int(args[0])
	b, r := &before.Brokers[f], &before.Brokers[f].Response
	if p.stale(b, r) {
		return story{Title: fmt.Sprintf("%s discards a stale response", name(f)),
			Words: fmt.Sprintf("%s discards a stale response, which %s.", name(f), p.responseClause(r))}
	}
	title, from := fmt.Sprintf("%s receives the leader's response", name(f)), b.Leader
	if p.cutsUnasked(b, r) {
		from = r.From
	}
	words := fmt.Sprintf("%s processes %s's response, which %s.", name(f), from, p.responseClause(r))
	if b.Role != Follower {
		words += " The fetcher truncates the log even though it no longer owns the partition."
	}
	if n := after.Brokers[f].Log.End; n > before.Brokers[f].Log.End {
		title = fmt.Sprintf("%s appends %s", name(f), recordNames(r.Carried()))
		words += fmt.Sprintf(" %s's log end offset is now %d.", name(f), n)
		if hw := after.Brokers[f].HW; hw == before.Brokers[f].HW {
			words += fmt.Sprintf(" Its high watermark stays at %d.", hw)
		}
	}
	return story{Title: cutTitle(title, before, after, f), Words: words + cutWords(before, after, f) + hwWords(before, after, f),
		Arrows: []arrow{send(from.String(), name(f), p.responseMessage(r))}}
}

func (p *Protocol) tellFailure(args model.Args, before, after *State) story {
	f := int(args[0])
	l := before.Brokers[f].Leader
	if after.Brokers[f].Failed.Has(f) {
		return story{Title: fmt.Sprintf("%s's fetcher marks the partition as failed", name(f)),
			Words: fmt.Sprintf("%s hits an error while fetching this partition from %s. It stops fetching the partition until"+
				" the next leader epoch.", name(f), l)}
	}
	return story{Title: fmt.Sprintf("%s's fetcher thread dies", name(f)),
		Words: fmt.Sprintf("%s's fetcher thread for %s dies from an error on one partition. All partitions on that thread "+
			"stop replicating.", name(f), l)}
}

// tellOther tells what becomes of another partition of a follower's fetcher.
func (p *Protocol) tellOther(title, words string) tell {
	return func(args model.Args, before, _ *State) story {
		f := int(args[0])
		return story{Title: fmt.Sprintf(title, name(f)), Words: fmt.Sprintf(words, name(f), before.Brokers[f].Leader)}
	}
}

func (p *Protocol) tellLookup(args model.Args, before, after *State) story {
	f := int(args[0])
	b := &before.Brokers[f]
	e, r, asks := p.epochEndOf(b, &before.Brokers[b.Leader.Index()])
	if !asks {
		return story{Title: cutTitle(name(f)+" finds its epoch cache empty", before, after, f),
			Words: fmt.Sprintf("%s's epoch cache is empty, so it sends no OffsetsForLeaderEpoch request.", name(f)) + cutWords(before, after, f)}
	}
	answer := epochEnd(&r)
	reply := "that " + answer
	switch {
	case !r.Epoch.Known():
		reply = "that it has no end offset for that epoch"
	case p.Truncation == EpochOffset:
		answer = fmt.Sprintf("end offset %d", r.End) // it does not name the epoch
		reply = "with " + answer
	}
	words := fmt.Sprintf("%s sends OffsetsForLeaderEpoch to ask %s where epoch %d ends. %[2]s responds %[4]s.", name(f), b.Leader, e, reply) + cutWords(before, after, f)
	if !p.SplitLookup && after.Brokers[f].Log.End == b.Log.End {
		words += fmt.Sprintf(" %s truncates nothing, so its log still ends at offset %d.", name(f), b.Log.End)
	}
	return story{Title: cutTitle(fmt.Sprintf("%s sends OffsetsForLeaderEpoch for epoch %d", name(f), e), before, after, f), Words: words,
		Arrows: []arrow{send(name(f), b.Leader.String(), fmt.Sprintf("OffsetsForLeaderEpoch (epoch %d)", e)), send(b.Leader.String(), name(f), "OffsetsForLeaderEpoch response ("+answer+")")}}
}

// lagWords are the facts on which a leader finds a follower out of sync.
func lagWords(lead *Broker, lag Set) string {
	words := fmt.Sprintf(" At this point, the leader's high watermark is %d and its log end offset is %d", lead.HW, lead.Log.End)
	for f := range MaxBrokers {
		end := lead.Remotes[f].End
		switch {
		case !lag.Has(f):
		case end.Known():
			words += fmt.Sprintf(". %s last fetched from offset %d", name(f), end.Value())
		default:
			words += fmt.Sprintf(". %s has not fetched yet", name(f))
		}
	}
	return words + "."
}

func (p *Protocol) tellShrink(args model.Args, before, after *State) story {
	l, who := int(args[0]), Set(args[1]).joined(" and ")
	s := story{Title: fmt.Sprintf("%s asks to remove lagging %s from the ISR", name(l), who)}
	lag := lagWords(&before.Brokers[l], Set(args[1]))
	if p.IsrUpdate == ZkCas {
		s.Title = fmt.Sprintf("%s removes lagging %s from the ISR", name(l), who)
		s.Words = fmt.Sprintf("%s writes to ZooKeeper to remove lagging %s from the ISR.", name(l), who) + lag +
			isrWords(before, after, l) + hwWords(before, after, l)
		s.Arrows = []arrow{send(name(l), controllerLane, "ZooKeeper write (ISR "+after.Controller.Isr.String()+")")}
		return s
	}
	waits := "Until the controller confirms the shrink, the leader cannot commit records without "
	if p.ShrinkEagerly {
		waits = "The leader does not wait for the controller's confirmation, and immediately commits records without "
	}
	verb := " is"
	if Set(args[1]).Len() > 1 {
		verb = " are"
	}
	s.Words = fmt.Sprintf("%s finds that %s lagging and sends AlterPartition to shrink the ISR to %s. %s%s.",
		name(l), who+verb, p.Request(after, l).Isr, waits, who) + lag + hwWords(before, after, l)
	s.Arrows = []arrow{send(name(l), controllerLane, "AlterPartition "+p.Request(after, l).Isr.String())}
	return s
}

func (p *Protocol) tellShrinkUnheard(args model.Args, before, after *State) story {
	l, who := int(args[0]), Set(args[1]).joined(" and ")
	return story{Title: fmt.Sprintf("%s removes %s from the ISR; ZooKeeper's response is lost", name(l), who),
		Words: fmt.Sprintf("%s removes lagging %s from the ISR in ZooKeeper, but the response is lost. %s retries with "+
			"zkVersion %d and is rejected, because its first write raised the version to %d. The leader keeps using ISR %s.", name(l), who, name(l),
			before.Brokers[l].Version.Value(), after.Controller.Version.Value(), after.Brokers[l].Isr) + lagWords(&before.Brokers[l], Set(args[1])),
		Arrows: []arrow{send(name(l), controllerLane, "ZooKeeper write (ISR "+after.Controller.Isr.String()+")")}}
}

func (p *Protocol) tellLagTimeout(args model.Args, before, after *State) story {
	l, f := int(args[0]), int(args[1])
	return story{Title: fmt.Sprintf("%s exceeds replica.lag.time.max.ms", name(f)),
		Words: fmt.Sprintf("%s is outside the ISR, and leader %s no longer considers it caught up.", name(f), name(l)) + hwWords(before, after, l)}
}

func (p *Protocol) tellLearn(args model.Args, before, after *State) story {
	b := int(args[0])
	x, was := &after.Brokers[b], &before.Brokers[b]
	s := story{Arrows: []arrow{send(controllerLane, name(b), p.metadataMessage())}}
	switch {
	case x.Role == Idle:
		s.Title = fmt.Sprintf("%s deletes its replica", name(b))
		s.Words = fmt.Sprintf("%s learns that it was removed from the assignment and deletes its log.", name(b))
	case x.Role == Leader && was.Role == Leader && was.Epoch == x.Epoch && was.Version == x.Version && was.NewsDue:
		s.Title = fmt.Sprintf("%s reapplies its current partition epoch", name(b))
		s.Words = fmt.Sprintf("%s receives the metadata update for partition epoch %d, which it already has from an "+
			"AlterPartition response.", name(b), x.Version.Value())
		if dropsExpansion(was, x) {
			s.Title = fmt.Sprintf("a late metadata update makes %s forget that it is adding %s to the ISR", name(b), was.Change.Brokers.joined(" and "))
		}
		if was.Change.Kind != NoChange {
			s.Words += fmt.Sprintf(" The leader discards its newer pending ISR change (%s).", was.Change)
		}
	case x.Role == Leader && was.Role == Leader && was.Epoch == x.Epoch:
		s.Title = fmt.Sprintf("%s receives an ISR update", name(b))
		s.Words = fmt.Sprintf("%s learns that the ISR is %s, and continues as leader in epoch %d.", name(b), x.Isr, x.Epoch)
		if was.Gone != x.Gone {
			s.Words += fmt.Sprintf(" The replicas are %s.", p.all&^x.Gone)
		}
	case x.Role == Leader:
		s.Title = fmt.Sprintf("%s becomes leader in epoch %d", name(b), x.Epoch)
		if x.Log.End == 0 && after.Ghosts.Committed.End > 0 {
			s.Title += " with an empty log"
		}
		s.Words = fmt.Sprintf("%s learns that it is the leader in epoch %d with ISR %s. %s's log end offset is %d.", name(b), x.Epoch, x.Isr, name(b), x.Log.End)
	case was.Role == Follower && was.Epoch == x.Epoch:
		s.Title = fmt.Sprintf("%s receives a configuration update", name(b))
		s.Words = fmt.Sprintf("%s learns that min.insync.replicas is %d. The setting has no effect on a follower.", name(b), x.MinIsr)
	case x.Leader == Nobody:
		s.Title = fmt.Sprintf("%s learns that the partition has no leader", name(b))
		s.Words = fmt.Sprintf("%s learns that the partition has no leader in epoch %d. %[1]s does not truncate its log.", name(b), x.Epoch)
	default:
		s.Title = cutTitle(fmt.Sprintf("%s follows %s in epoch %d", name(b), x.Leader, x.Epoch), before, after, b)
		s.Words = fmt.Sprintf("%s becomes a follower of %s in leader epoch %d.", name(b), x.Leader, x.Epoch)
		if p.Truncation == HighWatermark {
			s.Title = hwTruncationTitle(s.Title, before, after, b)
			s.Words += fmt.Sprintf(" %s keeps only the records below its own high watermark, which is %d.", name(b), was.HW)
		}
		s.Words += cutWords(before, after, b)
		if x.Truncating {
			s.Words += fmt.Sprintf(" %s must send OffsetsForLeaderEpoch before fetching.", name(b))
		}
	}
	s.Words += hwWords(before, after, b)
	return s
}

// produceMessage labels the arrow of a Produce request.
func produceMessage(record fmt.Stringer, acks string) string {
	return fmt.Sprintf("Produce (record %s, acks=%s)", record, acks)
}

// responseMessage labels the arrow of a response that a follower receives.
func (p *Protocol) responseMessage(r *Response) string {
	switch r.Kind {
	case EpochEnd:
		return "OffsetsForLeaderEpoch response (" + epochEnd(r) + ")"
	case CutToHW, AskedLatest: // pending work of the follower, not a message
		return p.responseWords(r)
	}
	return "Fetch response (" + p.responseProse(r) + ")"
}

// responseProse describes a response inside a sentence, where record names need a noun.
func (p *Protocol) responseProse(r *Response) string {
	switch words := p.responseWords(r); len(r.Carried()) {
	case 0:
		return words
	case 1:
		return "record " + words
	default:
		return "records " + strings.Replace(words, "..", " to ", 1)
	}
}

// responseClause says what a response holds, as the predicate of a sentence.
func (p *Protocol) responseClause(r *Response) string {
	switch r.Kind {
	case Diverging, DivergingApplied:
		if !p.carriesHW(r) {
			return "reports a log divergence (" + epochEnd(r) + ")"
		}
		return fmt.Sprintf("reports a log divergence (%s) and high watermark %d", epochEnd(r), r.HW)
	case OutOfRange:
		if p.asksRange {
			return "reports OFFSET_OUT_OF_RANGE"
		}
		return fmt.Sprintf("reports OFFSET_OUT_OF_RANGE and the leader's log end offset %d", r.End)
	case EpochEnd:
		if !r.Epoch.Known() {
			return "has no end offset for the requested epoch"
		}
		return "says that " + epochEnd(r)
	case CutToHW:
		return "makes the follower truncate to its high watermark"
	case MovedToTier:
		return "reports that the fetch offset has moved to remote storage"
	case AskedLatest:
		return "makes the follower request the leader's log start offset"
	}
	offsets := fmt.Sprintf("high watermark %d", shownHW(r.HW))
	if p.takesStarts {
		offsets = fmt.Sprintf("log start offset %d and %s", r.Start, offsets)
	}
	if records := recordNames(r.Carried()); records != "" {
		return "carries " + records + " along with " + offsets
	}
	return "carries " + offsets + " but no records"
}

// setProse describes a set of brokers inside a sentence.
func setProse(x Set) string {
	if x == 0 {
		return "empty"
	}
	return x.String()
}
