package narrate

import (
	"fmt"
	"strings"

	"mc/model"
	"mc/model/kafka/internal/protocol"
)

// View lays out a state in lanes: the clients, the controller and each broker.
func (p *Narrator) View(s *protocol.State) model.View {
	v := model.View{Lanes: []model.Lane{p.clientsView(s), p.controllerView(s)}}
	for b := range p.Brokers {
		v.Lanes = append(v.Lanes, p.brokerView(s, b))
	}
	return v
}

// fields collects the fields of a lane.
type fields []model.Field

func (f *fields) add(name string, value any) {
	*f = append(*f, model.Field{Name: name, Value: fmt.Sprint(value)})
}

func (f *fields) addIf(cond bool, name string, value any) {
	if cond {
		f.add(name, value)
	}
}

func (p *Narrator) clientsView(s *protocol.State) model.Lane {
	g, f := &s.Ghosts, fields{}
	f.add("committed", &g.Committed)
	f.addIf(g.Conflict, "conflict", "two leaders committed different records at one offset")
	if p.TrackAcks != protocol.AcksOff {
		f = append(f, model.Field{Name: "acked", Value: g.AckedAll.String(), Kind: model.Acknowledged})
		f.addIf(g.AckedOne != 0, "acked with acks=1", g.AckedOne)
		f.addIf(g.Nacked != 0, "rejected after append", g.Nacked)
	}
	f.addIf(p.Tracks().Transactions, "transaction", [...]string{"none", "ongoing", "marker pending"}[s.Txn])
	f.addIf(s.Markers != 0, "markers", s.Markers)
	f.addIf(p.HasReader, "consumer position", s.Reader.Position)
	f.addIf(s.Reader.From != protocol.NoBroker, "consumer reads from", s.Reader.From)
	if p.Bounds().Reads.Enabled() || p.HasReader {
		f.add("consumed", &g.Consumed)
		f.addIf(g.ReadConflict, "read conflict", "consumers read different records at the same offset")
		f.addIf(g.Latest != 0, "latest offset returned", g.Latest)
		f.addIf(g.LatestWentBack, "latest offset", "went backward")
	}
	return model.Lane{Name: "clients", Fields: f}
}

func (p *Narrator) controllerView(s *protocol.State) model.Lane {
	c, f := &s.Controller, fields{}
	f.add("leader", c.Leader)
	f.add("leader epoch", c.Epoch)
	f.add("partition epoch", c.Version.Value())
	f.add("ISR", c.Isr)
	f.addIf(p.Elr, "ELR", c.Elr)
	f.addIf(p.Elr && p.Recovery != protocol.RecoverNone, "last known", c.LastKnown)
	f.addIf(c.Fenced != 0, "fenced", c.Fenced)
	f.addIf(c.ShuttingDown != 0, "shutting down", c.ShuttingDown)
	f.addIf(!p.Reassigns && c.Removed != 0, "removed replicas", c.Removed)
	f.addIf(p.Reassigns, "replicas", p.Assignment(c))
	f.addIf(c.Adding != 0, "adding", c.Adding)
	f.addIf(c.Removing != 0, "removing", c.Removing)
	f.addIf(c.Offline != 0, "offline replicas", c.Offline)
	f.addIf(c.Decided.Leader != protocol.NoBroker, "deposed controller", fmt.Sprintf("about to write leader %s, epoch %d, ISR %s", c.Decided.Leader, c.Decided.Epoch, c.Decided.Isr))
	f.addIf(p.Bounds().MinIsrChanges.Enabled() || p.BrokerMinIsr != p.MinIsr, "min ISR", p.ControllerMinIsr(c))
	for b := range p.Brokers {
		f.addIf(c.Incarnations[b] != 0, "broker epoch of "+name(b), c.Incarnations[b])
	}
	if words := p.requestsInFlight(s); words != "" {
		f.add("AlterPartition", words)
	}
	for i := range s.Tier.Segments {
		words := segmentSummary(&s.Tier.Segments[i])
		f.addIf(words != "", fmt.Sprintf("remote segment %d", i+1), words)
	}
	return model.Lane{Name: "controller", Fields: f}
}

// requestsInFlight describes every AlterPartition request and response.
func (p *Narrator) requestsInFlight(s *protocol.State) string {
	var words []string
	for l := range p.Brokers {
		if p.RequestStageOf(s, l) != protocol.NoRequest {
			words = append(words, requestSummary(p.Request(s, l), name(l)))
		}
	}
	if a := &s.Alter; !p.OneRequest && a.Progress != protocol.NoRequest {
		words = append(words, requestSummary(a, a.From.String()+" (since stopped)"))
	}
	return strings.Join(words, "; ")
}

func requestSummary(a *protocol.AlterPartitionRequest, from string) string {
	switch {
	case a.Progress == protocol.RequestInFlight && a.Version.Known():
		return fmt.Sprintf("%s asks for ISR %s (leader epoch %d, partition epoch %d)", from, a.Isr, a.Epoch, a.Version.Value())
	case a.Progress == protocol.RequestInFlight:
		return fmt.Sprintf("%s resends an already processed request (leader epoch %d)", from, a.Epoch)
	case a.Progress == protocol.AwaitingRetry:
		return fmt.Sprintf("response to %s is lost", from)
	}
	return fmt.Sprintf("response to %s: %s", from, a.Answer)
}

// segmentSummary lists the records of a remote segment, or returns "" if it is empty.
func segmentSummary(segment *[protocol.Capacity]protocol.Record) string {
	var words []string
	first := -1
	for o, r := range segment {
		if r == 0 {
			continue
		}
		if first < 0 {
			first = o
		}
		words = append(words, fmt.Sprintf("%s e%d", r.Value(), r.Epoch()))
	}
	if first < 0 {
		return ""
	}
	return fmt.Sprintf("from offset %d: %s", first, strings.Join(words, ", "))
}

func (p *Narrator) brokerView(s *protocol.State, b int) model.Lane {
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
	f.addIf(x.Half != 0, "half written", x.Log.Records[min(x.Log.End, protocol.Capacity-1)].Value())
	f.addIf(x.NoHW, "invalid HW", "-1")
	f.addIf(p.KeepsStarts, "log start", x.Start)
	f.addIf(p.Tiered, "local log start", x.LocalStart())
	f.addIf(p.Tracks().LogStartCheckpoint, "log start on disk", x.StartOnDisk)
	f.addIf(p.Truncation != protocol.TruncateToHighWatermark, "epochs", p.EpochCacheOf(x))
	f.addIf(p.Tracks().Transactions, "LSO", p.LastStableOffset(s, b))
	f.addIf(p.Tracks().HWCheckpoint, "HW on disk", x.Checkpoint)
	f.addIf(p.Tracks().FlushedOffset, "flushed", x.Flushed)
	f.addIf(p.Tracks().RecoveryPoint, "recovery point", x.RecoveryPoint)
	f.addIf(x.IndexTorn, "time index", "corrupt")
	f.addIf(x.HalfAt.Known(), "left by a failed append", x.HalfRecord)
	f.addIf(x.Dir != protocol.DirOnline, "log directory", "has failed")
	f.addIf(x.Sessions != 0, "fetch session with", x.Sessions)
	f.addIf(x.Failed.Has(b), "fetcher", "this partition has failed")
	f.addIf(x.Failed&^protocol.SetOf(b) != 0, "dead fetcher thread to", x.Failed&^protocol.SetOf(b))
	f.addIf(s.WaitingAt(b) != x.Waiting, "waiting from an earlier term", s.WaitingAt(b)&^x.Waiting)
	f.addIf(x.Boot == protocol.Starting, "registration", "pending")
	f.addIf(x.Boot == protocol.Registered, "registration", "accepted, first heartbeat pending")
	f.addIf(x.Starved != 0, "fetches failing at", x.Starved)
	f.addIf(x.StopReplica.Known(), "StopReplica", fmt.Sprintf("in flight, from leader epoch %d", x.StopReplica.Int()))
	if x.Role == protocol.Leader {
		p.leaderFields(x, b, &f)
	} else {
		p.followerFields(x, &f)
	}
	return model.Lane{Name: name(b), Badge: badge(x), Off: x.Down(), Fields: f,
		Log: &model.Log{Cells: cells, HighWatermark: int(x.HW), Capacity: p.MaxLogLength()}}
}

func (p *Narrator) leaderFields(x *protocol.Broker, b int, f *fields) {
	f.add("ISR", x.Isr)
	f.addIf(p.Reassigns, "replicas", p.AllBrokers()&^x.Gone)
	f.add("partition epoch", x.Version.Value())
	f.addIf(x.NewsDue, "metadata update", "pending")
	f.addIf(x.Change.Kind != protocol.NoChange, "pending", x.Change)
	f.addIf(p.IsrUpdate == protocol.ViaAlterPartition, "maximal ISR", p.MaximalIsr(x))
	f.addIf(p.StrictMinIsrHW || p.Elr, "min ISR", p.LeaderMinIsr(x))
	f.addIf(p.KeepsEpochStart, "epoch start", x.EpochStart)
	f.addIf(x.Response.Kind != protocol.NoResponse, "in flight", p.responseProse(&x.Response))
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

func (p *Narrator) followerFields(x *protocol.Broker, f *fields) {
	f.addIf(x.Truncating, "phase", "truncating")
	r := &x.Response
	if r.Kind != protocol.NoResponse {
		f.add("in flight", p.responseProse(r))
	}
}

// badge describes the role that a broker believes it has.
func badge(x *protocol.Broker) string {
	switch {
	case x.Down():
		return "down"
	case x.Role == protocol.Leader:
		return fmt.Sprintf("leader (epoch %d)", x.Epoch)
	case x.Role == protocol.Idle:
		return "just started"
	case x.Leader == protocol.NoBroker:
		return fmt.Sprintf("sees no leader (epoch %d)", x.Epoch)
	}
	return fmt.Sprintf("follower of %s (epoch %d)", x.Leader, x.Epoch)
}

// FieldLabels returns the display text of the fields whose names are abbreviated.
func FieldLabels() map[string]string {
	labels := map[string]string{
		"committed": "committed records", "acked": "acknowledged records", "fenced": "fenced brokers", "last known": "last known ELR",
		"epochs": "epoch cache (epoch:start offset)", "epoch start": "epoch start offset", "log start": "log start offset",
		"in flight": "incoming response", "pending": "pending ISR change", "waiting": "unacknowledged records",
	}
	for b := range protocol.MaxBrokers {
		labels["broker epoch of "+name(b)] = "registered broker epoch for " + name(b)
		labels["LEO of "+name(b)] = "view of " + name(b) + "'s LEO"
	}
	return labels
}
