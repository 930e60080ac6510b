package kafka

import (
	"fmt"
	"strings"

	"mc/internal/wording"
	"mc/model"
)

// view lays a state out: the clients, the controller, then each broker with
// its log.
func (p *Protocol) view(s *State) model.View {
	v := model.View{Lanes: []model.Lane{p.clientsLane(s), p.controllerLane(s)}}
	for b := range p.Brokers {
		v.Lanes = append(v.Lanes, p.brokerLane(s, b))
	}
	return v
}

func init() {
	labels := map[string]string{
		"committed": "committed records", "acked": "acknowledged records", "fenced": "fenced brokers", "last known": "last known ELR",
		"epochs": "epoch cache (epoch:start offset)", "epoch start": "epoch start offset", "log start": "log start offset",
		"in flight": "incoming response", "pending": "pending ISR change", "waiting": "unacknowledged records",
	}
	for b := range MaxBrokers {
		labels["broker epoch of "+name(b)] = "registered broker epoch for " + name(b)
		labels["LEO of "+name(b)] = "view of " + name(b) + "'s LEO"
	}
	wording.Fields["kafka"] = labels
}

// fields collects those that say something.
type fields []model.Field

func (f *fields) add(name string, value any) {
	*f = append(*f, model.Field{Name: name, Value: fmt.Sprint(value)})
}

func (f *fields) addIf(cond bool, name string, value any) {
	if cond {
		f.add(name, value)
	}
}

func (p *Protocol) clientsLane(s *State) model.Lane {
	g, f := &s.Ghosts, fields{}
	f.add("committed", &g.Committed)
	f.addIf(g.Conflict, "conflict", "two leaders committed different records at one offset")
	if p.TrackAcks != AcksOff {
		f = append(f, model.Field{Name: "acked", Value: g.AckedAll.String(), Kind: model.Acknowledged})
		f.addIf(g.AckedOne != 0, "acked with acks=1", g.AckedOne)
		f.addIf(g.Nacked != 0, "rejected after append", g.Nacked)
	}
	f.addIf(p.transactional, "transaction", [...]string{"none", "ongoing", "marker pending"}[s.Txn])
	f.addIf(s.Markers != 0, "markers", s.Markers)
	f.addIf(p.HasReader, "consumer position", s.Reader.Position)
	f.addIf(s.Reader.From != Nobody, "consumer reads from", s.Reader.From)
	if p.readBudget.limit > 0 || p.HasReader {
		f.add("consumed", &g.Consumed)
		f.addIf(g.ReadConflict, "read conflict", "consumers read different records at the same offset")
		f.addIf(g.Latest != 0, "latest offset returned", g.Latest)
		f.addIf(g.LatestWentBack, "latest offset", "went backward")
	}
	return model.Lane{Name: "clients", Fields: f}
}

func (p *Protocol) controllerLane(s *State) model.Lane {
	c, f := &s.Controller, fields{}
	f.add("leader", c.Leader)
	f.add("leader epoch", c.Epoch)
	f.add("partition epoch", c.Version.Value())
	f.add("ISR", c.Isr)
	f.addIf(p.Elr, "ELR", c.Elr)
	f.addIf(p.Elr && p.Recovery != RecoverNone, "last known", c.LastKnown)
	f.addIf(c.Fenced != 0, "fenced", c.Fenced)
	f.addIf(c.ShuttingDown != 0, "shutting down", c.ShuttingDown)
	f.addIf(!p.Reassigns && c.Removed != 0, "removed replicas", c.Removed)
	f.addIf(p.Reassigns, "replicas", p.Assignment(c))
	f.addIf(c.Adding != 0, "adding", c.Adding)
	f.addIf(c.Removing != 0, "removing", c.Removing)
	f.addIf(c.Offline != 0, "offline replicas", c.Offline)
	f.addIf(c.Decided.Leader != Nobody, "deposed controller", fmt.Sprintf("about to write leader %s, epoch %d, ISR %s", c.Decided.Leader, c.Decided.Epoch, c.Decided.Isr))
	f.addIf(p.minIsrBudget.limit > 0, "min ISR", p.ControllerMinIsr(c))
	for b := range p.Brokers {
		f.addIf(c.Incarnations[b] != 0, "broker epoch of "+name(b), c.Incarnations[b])
	}
	if words := p.requestWords(s); words != "" {
		f.add("AlterPartition", words)
	}
	for i := range s.Tier.Segments {
		words := segmentWords(&s.Tier.Segments[i])
		f.addIf(words != "", fmt.Sprintf("remote segment %d", i+1), words)
	}
	return model.Lane{Name: "controller", Fields: f}
}

// requestWords are all requests and answers that are under way.
func (p *Protocol) requestWords(s *State) string {
	var words []string
	for l := range p.Brokers {
		if p.StageOf(s, l) != Nothing {
			words = append(words, alterWords(p.Request(s, l), name(l)))
		}
	}
	if a := &s.Alter; !p.OneRequest && a.Progress != Nothing {
		words = append(words, alterWords(a, a.From.String()+" (since stopped)"))
	}
	return strings.Join(words, "; ")
}

func alterWords(a *Alter, from string) string {
	switch {
	case a.Progress == Requested && a.Version.Known():
		return fmt.Sprintf("%s asks for ISR %s (leader epoch %d, partition epoch %d)", from, a.Isr, a.Epoch, a.Version.Value())
	case a.Progress == Requested:
		return fmt.Sprintf("%s resends an already processed request (leader epoch %d)", from, a.Epoch)
	case a.Progress == Lost:
		return fmt.Sprintf("response to %s is lost", from)
	}
	return fmt.Sprintf("response to %s: %s", from, a.Answer)
}

func (p *Protocol) brokerLane(s *State, b int) model.Lane {
	x, f := &s.Brokers[b], fields{}
	cells := make([]model.Cell, x.Log.End)
	for i, r := range x.Log.Records[:x.Log.End] {
		if i < int(x.LocalStart()) {
			cells[i].Epoch = -1 // deleted
			continue
		}
		cells[i] = model.Cell{Text: r.Value().String(), Epoch: int(r.Epoch())}
	}
	f.add("LEO", x.Log.End)
	f.add("HW", x.HW)
	f.addIf(x.Half != 0, "half written", x.Log.Records[min(x.Log.End, Capacity-1)].Value())
	f.addIf(x.NoHW, "invalid HW", "-1")
	f.addIf(p.KeepsStarts, "log start", x.Start)
	f.addIf(p.Tiered, "local log start", x.LocalStart())
	f.addIf(p.keepsStartOnDisk, "log start on disk", x.StartOnDisk)
	f.addIf(p.Truncation != HighWatermark, "epochs", p.CacheOf(x))
	f.addIf(p.transactional, "LSO", p.LastStable(s, b))
	f.addIf(p.keepsCheckpoints, "HW on disk", x.Checkpoint)
	f.addIf(p.keepsFlushed, "flushed", x.Flushed)
	f.addIf(p.keepsRecoveryPoint, "recovery point", x.RecoveryPoint)
	f.addIf(x.IndexTorn, "time index", "corrupt")
	f.addIf(x.HalfAt.Known(), "left by a failed append", x.HalfRecord)
	f.addIf(x.Dir != DirWorks, "log directory", "has failed")
	f.addIf(x.Sessions != 0, "fetch session with", x.Sessions)
	f.addIf(x.Failed.Has(b), "fetcher", "this partition has failed")
	f.addIf(x.Failed&^Of(b) != 0, "dead fetcher thread to", x.Failed&^Of(b))
	f.addIf(s.WaitingAt(b) != x.Waiting, "waiting from an earlier term", s.WaitingAt(b)&^x.Waiting)
	f.addIf(x.Boot == Starting, "registration", "pending")
	f.addIf(x.Boot == Registered, "registration", "accepted, first heartbeat pending")
	f.addIf(x.Starved != 0, "fetches failing at", x.Starved)
	f.addIf(x.StopReplica.Known(), "StopReplica", fmt.Sprintf("in flight, from leader epoch %d", x.StopReplica.Int()))
	if x.Role == Leader {
		p.leaderFields(x, b, &f)
	} else {
		p.followerFields(x, &f)
	}
	return model.Lane{Name: name(b), Badge: badge(x), Off: x.Down(), Fields: f,
		Log: &model.Log{Cells: cells, HighWatermark: int(x.HW), Capacity: p.room()}}
}

func (p *Protocol) leaderFields(x *Broker, b int, f *fields) {
	f.add("ISR", x.Isr)
	f.addIf(p.Reassigns, "replicas", p.all&^x.Gone)
	f.add("partition epoch", x.Version.Value())
	f.addIf(x.NewsDue, "metadata update", "pending")
	f.addIf(x.Change.Kind != NoChange, "pending", x.Change)
	f.addIf(x.Change.Kind != NoChange, "maximal ISR", p.MaximalIsr(x))
	f.addIf(p.KeepsEpochStart, "epoch start", x.EpochStart)
	f.addIf(x.Response.Kind != NoResponse, "in flight", p.responseProse(&x.Response))
	f.addIf(x.Waiting != 0, "waiting", x.Waiting)
	for r := range p.Brokers {
		if r == b {
			continue
		}
		known := "unknown"
		if end := x.Remotes[r].End; end.Known() {
			known = fmt.Sprint(end.Value())
		}
		f.add("LEO of "+name(r), known)
	}
}

func (p *Protocol) followerFields(x *Broker, f *fields) {
	f.addIf(x.Truncating, "phase", "truncating")
	r := &x.Response
	if r.Kind != NoResponse {
		f.add("in flight", p.responseProse(r))
	}
}

func (p *Protocol) responseWords(r *Response) string {
	switch r.Kind {
	case Diverging, DivergingApplied:
		if !p.carriesHW(r) {
			return "diverging: " + epochEnd(r)
		}
		return fmt.Sprintf("diverging: %s, HW %d", epochEnd(r), r.HW)
	case OutOfRange:
		if p.asksRange {
			return "out of range"
		}
		return fmt.Sprintf("out of range, leader LEO %d", r.End)
	case EpochEnd:
		return "OffsetsForLeaderEpoch: " + epochEnd(r)
	case CutToHW:
		return "truncation to the HW pending"
	case MovedToTier:
		return "offset moved to remote storage"
	case AskedLatest:
		return "ListOffsets for the log start pending"
	}
	words := "no records"
	if len(r.Carried()) > 0 {
		words = recordWords(r)
	}
	words += fmt.Sprintf(", HW %d", shownHW(r.HW))
	if p.takesStarts {
		words += fmt.Sprintf(", log start %d", r.Start)
	}
	return words
}

// shownHW is the high watermark of an answer as a number.
func shownHW(hw Offset) int {
	if hw == MinusOne {
		return -1
	}
	return int(hw)
}

// recordWords names the records of an answer that has some.
func recordWords(r *Response) string {
	carried := r.Carried()
	words := carried[0].Value().String()
	if n := len(carried); n > 1 {
		words += ".." + carried[n-1].Value().String()
	}
	return words
}

// epochEnd is the leader's answer about an epoch, in words.
func epochEnd(r *Response) string {
	if !r.Epoch.Known() {
		return "unknown epoch"
	}
	return fmt.Sprintf("epoch %d ends at offset %d", r.Epoch.Value(), r.End)
}

// badge says what the broker takes itself for.
func badge(x *Broker) string {
	switch {
	case x.Down():
		return "down"
	case x.Role == Leader:
		return fmt.Sprintf("leader (epoch %d)", x.Epoch)
	case x.Role == Idle:
		return "just started"
	case x.Leader == Nobody:
		return fmt.Sprintf("sees no leader (epoch %d)", x.Epoch)
	}
	return fmt.Sprintf("follower of %s (epoch %d)", x.Leader, x.Epoch)
}

// turns are what a step means for the run, whatever its rule.
func (p *Protocol) turns(before, after *State) (out []model.Turn) {
	add := func(kind model.TurnKind, words, cause string) {
		out = append(out, model.Turn{Kind: kind, Words: words, Cause: cause})
	}
	for b := range p.Brokers {
		p.lostTurn(before, after, b, add)
	}
	p.controlTurn(before, after, add)
	for b := range p.Brokers {
		p.beliefTurn(before, after, b, add)
	}
	p.commitTurn(before, after, add)
	return out
}

type addTurn = func(kind model.TurnKind, words, cause string)

// lostTurn is what b's log has no longer, and that b has stopped.
func (p *Protocol) lostTurn(before, after *State, b int, add addTurn) {
	was, is, known := &before.Brokers[b], &after.Brokers[b], &before.Ghosts.Committed
	var gone []Record
	committed := 0
	for o := max(was.LocalStart(), is.LocalStart()); o < was.Log.End; o++ {
		if o >= is.Log.End || is.Log.Records[o] != was.Log.Records[o] {
			gone = append(gone, was.Log.Records[o])
			if o < known.End && was.Log.Records[o] == known.Records[o] {
				committed++
			}
		}
	}
	records, stops := recordNames(gone), is.Down() && !was.Down()
	committedRecords := "committed " + records
	if committed < len(gone) {
		committedRecords = fmt.Sprintf("%s (%d of them committed)", records, committed)
	}
	switch {
	case len(gone) > 0 && after.Used.DiskReplacements != before.Used.DiskReplacements:
		add(model.Loss, fmt.Sprintf("%s loses %s", name(b), records), " with its disk")
	case len(gone) > 0 && (stops || after.Used.LossyCrashes != before.Used.LossyCrashes):
		add(model.Loss, fmt.Sprintf("%s loses %s", name(b), records), ", which it had not flushed to disk")
	case len(gone) > 0 && committed > 0 && p.Truncation == HighWatermark && is.Log.End == was.HW:
		add(model.Cut, fmt.Sprintf("%s deletes %s", name(b), committedRecords), fmt.Sprintf(" because its own high watermark is still %d", was.HW))
	case len(gone) > 0 && committed > 0:
		add(model.Cut, fmt.Sprintf("%s deletes %s", name(b), committedRecords), " by truncating its log")
	case len(gone) > 0 && p.Truncation == HighWatermark && is.Log.End == was.HW && p.overcounted(after, b):
		add(model.Cut, fmt.Sprintf("%s deletes %s", name(b), records), " by truncating to its high watermark, though the previous leader still counts that copy")
	case len(gone) > 0:
		add(model.Cut, fmt.Sprintf("%s deletes %s", name(b), records), "")
	case stops:
		add(model.Failure, name(b)+" stops", "")
	}
}

// overcounted reports whether a deposed leader has recorded a longer log for ISR member f than f has.
func (p *Protocol) overcounted(s *State, f int) bool {
	for l := range p.Brokers {
		x := &s.Brokers[l]
		if x.Role == Leader && !p.trueLeader(s, l) && x.Isr.Has(f) && x.Remotes[f].End.AtLeast(s.Brokers[f].Log.End+1) {
			return true
		}
	}
	return false
}

// controlTurn is another leader epoch, or a session that has expired without one.
func (p *Protocol) controlTurn(before, after *State, add addTurn) {
	was, c := &before.Controller, &after.Controller
	switch {
	case c.Leader == Nobody && was.Leader != Nobody:
		add(model.Election, fmt.Sprintf("the partition has no leader in epoch %d", c.Epoch), "")
	case c.Leader == was.Leader && c.Epoch == was.Epoch && c.Fenced&^was.Fenced != 0:
		add(model.Failure, (c.Fenced&^was.Fenced).joined(" and ")+" is fenced", "")
	case c.Leader == Nobody || c.Epoch == was.Epoch && c.Leader == was.Leader:
	case leadsOn(before, after):
		add(model.Election, fmt.Sprintf("%s remains leader in epoch %d", c.Leader, c.Epoch), "")
	default:
		how := [...]string{fromElr: " from the ELR", lastKnown: " as the last known leader", unclean: " by unclean election"}[p.claim(before, after)]
		cause := recordNames(lacking(after, c.Leader.Index()))
		switch {
		case cause != "":
			cause = ", though it lacks committed " + cause
		case p.claim(before, after) == unclean:
			cause = ", though it was neither in the ISR nor an eligible leader replica"
		}
		add(model.Election, fmt.Sprintf("%s is elected leader in epoch %d%s", c.Leader, c.Epoch, how), cause)
	}
}

// beliefTurn is what b goes by from this step on though it is not so.
func (p *Protocol) beliefTurn(before, after *State, b int, add addTurn) {
	was, is, c := &before.Brokers[b], &after.Brokers[b], &after.Controller
	if is.Role != Leader {
		return
	}
	if dropsExpansion(was, is) {
		add(model.Belief, fmt.Sprintf("%s stops tracking its request to add %s to the ISR", name(b), was.Change.Brokers.joined(" and ")),
			", though it has already sent the AlterPartition request")
	}
	missed := was.Role == Leader && is.Epoch > was.Epoch+1
	if missed {
		add(model.Missed, fmt.Sprintf("%s becomes leader in epoch %d after missing epoch %d", name(b), is.Epoch, was.Epoch+1), ", whose metadata it never applied")
	}
	if v := after.Used.Values(); is.Log.End > was.Log.End && v > before.Used.Values() && !p.trueLeader(after, b) {
		add(model.Belief, fmt.Sprintf("%s appends record %s as the leader of epoch %d", name(b), v, is.Epoch),
			fmt.Sprintf(", though the partition is already in epoch %d, led by %s", c.Epoch, c.Leader))
	}
	for f := range p.Brokers {
		if !p.mistaken(after, b, f) || p.mistaken(before, b, f) || after.Brokers[f].Log.End < before.Brokers[f].Log.End {
			continue // what f has lost in this step is told
		}
		kept := ""
		if missed {
			kept = ". The leader kept that stale value from its earlier term"
		}
		add(model.Belief, fmt.Sprintf("%s believes that %s's log end offset is %d", name(b), name(f), is.Remotes[f].End.Value()),
			fmt.Sprintf(", though it is actually %d", after.Brokers[f].Log.End)+kept)
	}
}

// mistaken reports that b, which leads and knows it, counts on f, of the ISR that it
// knows, for more than f has.
func (p *Protocol) mistaken(s *State, b, f int) bool {
	lead := &s.Brokers[b]
	end := lead.Remotes[f].End
	return f != b && p.trueLeader(s, b) && lead.Isr.Has(f) && end.Known() && end.Value() > s.Brokers[f].Log.End
}
