package script

import (
	"fmt"

	"mc/model"
	"mc/model/kafka"
	"mc/model/kafka/detail"
	"mc/model/kafka/internal/protocol"
	"mc/model/predicate"
	"mc/model/transition"
)

// asked are the terms in which predicates speak of a state, under the names that
// scripts have for the same sights.
type asked struct {
	p              *kafka.Protocol
	config         *protocol.Protocol // p with its internal methods
	hasStart       bool               // a script gives the initial state
	broker, record *predicate.Domain
	role, pending  *predicate.Domain
	entry          *predicate.Domain
	brokers        []predicate.Type // parameters
	terms          []*term
}

// Ask offers the vocabulary of predicates about the model.
func Ask(m *model.Model[kafka.State], v model.Values) (*predicate.Vocabulary, error) {
	p, err := kafka.NewProtocol(v)
	if err != nil {
		return nil, err
	}
	a := newAsked(p, m != nil && m.Start != nil)
	terms := make([]predicate.Term, len(a.terms))
	for i, t := range a.terms {
		terms[i] = t.Term
		transition.ReadSetOfTerm(&terms[i]).Symmetric = true // Each term takes its brokers as arguments.
		if t.untracked && m != nil {
			transition.ReadSetOfTerm(&terms[i]).Untracked = t.missingSettings(m, v)
		}
	}
	return &predicate.Vocabulary{Terms: terms, Default: a.broker, Domains: []*predicate.Domain{a.broker, a.record},
		Numbers: map[string]int{"max_leader_epoch": v["max_leader_epoch"], "replicas": p.Brokers, "records": v["records"]},
		Memory:  func(s predicate.State) *predicate.Memory { return (*predicate.Memory)(&(*kafka.State)(s).Asked) },
		Roles: []predicate.Role{{Name: "b", Among: "brokers"}, {Name: "f", Among: "followers"}, {Name: "l", Among: "leaders"},
			{Name: "v", Among: "all_records"}, {Name: "e", Among: "0..max_leader_epoch"}}}, nil
}

// newAsked defines the terms of a configuration.
func newAsked(p *kafka.Protocol, hasStart bool) *asked {
	config := (*protocol.Protocol)(p)
	a := &asked{p: p, config: config, hasStart: hasStart,
		broker: &predicate.Domain{One: "broker", Many: "brokers", None: []string{"nobody"},
			Names: names("b", p.Brokers), Part: func(name string) any { return model.LaneName(name) }},
		record: &predicate.Domain{One: "record", Many: "records", Names: names("r", config.MaxRecordID()),
			Part: func(name string) any { return model.RecordName(name) }},
		role:    &predicate.Domain{One: "role", Many: "roles", Names: []string{"idle", "follower", "leader", "down"}},
		pending: &predicate.Domain{One: "kind of change", Many: "kinds of change", Names: []string{"none", "expand", "shrink", "decided"}},
		entry:   &predicate.Domain{One: "entry of an epoch cache", Many: "entries of an epoch cache", Format: formatCacheEntry},
	}
	a.brokers = []predicate.Type{{Shape: predicate.Thing, Of: a.broker}, {Shape: predicate.Thing, Of: a.broker}}
	a.ofBrokers()
	a.ofLeaders()
	a.ofLogs()
	a.ofController()
	a.ofClients()
	a.forget()
	return a
}

// names are b1 to bn.
func names(letter string, n int) (all []string) {
	for i := range n {
		all = append(all, fmt.Sprint(letter, i+1))
	}
	return all
}

func (a *asked) thing(d *predicate.Domain) predicate.Type {
	return predicate.Type{Shape: predicate.Thing, Of: d}
}
func (a *asked) set(d *predicate.Domain) predicate.Type {
	return predicate.Type{Shape: predicate.Set, Of: d}
}

func (a *asked) add(name string, params []predicate.Type, typ predicate.Type, doc string, see func(s *kafka.State, x predicate.Args) int) declaration {
	return a.define(predicate.Term{Name: name, Doc: doc, Params: params, Type: typ,
		Num: func(s predicate.State, x predicate.Args) int { return see((*kafka.State)(s), x) }})
}

// of adds a term about a broker.
func (a *asked) of(name string, typ predicate.Type, doc string, see func(b *kafka.Broker) int) declaration {
	return a.add(name, a.brokers[:1], typ, doc, func(s *kafka.State, x predicate.Args) int { return see(&s.Brokers[x[0]]) })
}

// at adds a term about the controller.
func (a *asked) at(name string, typ predicate.Type, doc string, see func(c *kafka.Controller) int) declaration {
	return a.add(name, nil, typ, doc, func(s *kafka.State, _ predicate.Args) int { return see(&s.Controller) })
}

func (a *asked) list(name string, params []predicate.Type, of *predicate.Domain, doc string, see func(s *kafka.State, x predicate.Args) predicate.Items) declaration {
	return a.define(predicate.Term{Name: name, Doc: doc, Params: params,
		Type: predicate.Type{Shape: predicate.List, Of: of},
		List: func(s predicate.State, x predicate.Args) predicate.Items { return see((*kafka.State)(s), x) }})
}

var aNumber, aTruth = predicate.Type{Shape: predicate.Number}, predicate.Type{Shape: predicate.Truth}

func bit(is bool) int { return int(protocol.Bit(is)) }

func roleOf(b *kafka.Broker) int {
	return [...]int{kafka.Idle: 0, kafka.Follower: 1, kafka.Leader: 2, kafka.Stopped: 3}[b.Role]
}

func (a *asked) ofBrokers() {
	a.of("log_start", aNumber, "The broker's log start offset.", func(b *kafka.Broker) int { return int(b.Start) }).
		readsLog(detail.OtherFields).needs(a.deletion())
	a.of("local_start", aNumber, "The broker's local log start offset.", func(b *kafka.Broker) int { return int(b.LocalStart()) }).
		readsLog(detail.OtherFields).needs(a.deletion())
	a.add("copied", a.brokers[:1], aNumber, "The offset up to which the broker believes that its log has been uploaded to remote storage.",
		func(s *kafka.State, x predicate.Args) int { return int(a.p.CopiedUpTo(s, x[0])) }).
		needs("remote_segment_copies", "remote_storage=on", "hw_stays_above_start=on").constantIf(!a.config.StoresEpochCache())
	a.of("leo", aNumber, "The broker's log end offset.", func(b *kafka.Broker) int { return int(b.Log.End) }).
		readsLog(detail.None)
	a.of("hw", aNumber, "The broker's high watermark.", func(b *kafka.Broker) int { return int(b.HW) }).
		readsLog(detail.None)
	a.of("flushed", aNumber, "The offset up to which the broker's log is flushed to disk.", func(b *kafka.Broker) int { return int(flushedOffset(a.p, b)) }).
		readsLog(detail.OtherFields).needs(a.flushing()...).untrackedIf(a.missesFlushes())
	a.of("checkpoint", aNumber, "The high watermark in the broker's replication-offset-checkpoint file.",
		func(b *kafka.Broker) int { return int(b.Checkpoint) }).
		needs("checkpoints").untrackedIf(a.missesCheckpoints())
	a.of("up", aTruth, "Whether the broker is running.", func(b *kafka.Broker) int { return bit(!b.Down()) }).
		reads(detail.None)
	a.of("role", a.thing(a.role), "The broker's own view of its role: leader, follower, idle (running, with neither role) or down.", roleOf).
		reads(detail.FollowerRoles)
	a.of("follows", a.thing(a.broker), "The partition's leader according to the broker's own metadata.", func(b *kafka.Broker) int { return b.Leader.Index() }).
		reads(detail.FollowerRoles)
	a.of("epoch", aNumber, "The leader epoch in the broker's metadata.", func(b *kafka.Broker) int { return int(b.Epoch) }).
		reads(detail.FollowerRoles | detail.LeaderEpochs)
	a.of("truncating", aTruth, "Whether the broker must send OffsetsForLeaderEpoch before fetching.",
		func(b *kafka.Broker) int { return bit(b.Truncating) }).
		readsLog(detail.OtherFields).constantIf(!a.config.SendsOffsetsForLeaderEpoch())
	a.add("incarnation", a.brokers[:1], aNumber, "The number of times the broker has re-registered.",
		func(s *kafka.State, x predicate.Args) int { return int(s.Controller.Incarnations[x[0]]) }).
		reads(detail.BrokerEpochs).needs(a.registration()...).untrackedIf(a.config.CanStop() && !a.config.Tracks().BrokerEpochs)
}

func (a *asked) ofLeaders() {
	leading := func(see func(b *kafka.Broker) kafka.Set) func(b *kafka.Broker) int {
		return func(b *kafka.Broker) int {
			if b.Role != kafka.Leader {
				return predicate.Unknown
			}
			return int(see(b))
		}
	}
	a.of("known_isr", a.set(a.broker), "The broker's copy of the ISR, without pending changes. For a broker that is not acting as leader, the value "+
		"is `unknown`.",
		leading(func(b *kafka.Broker) kafka.Set { return b.Isr })).
		reads(detail.PastEpochs)
	a.of("maximal_isr", a.set(a.broker), "The broker's ISR plus the followers that it has asked to add. For a broker that is not acting as leader, the "+
		"value is `unknown`.",
		leading(a.p.MaximalIsr)).
		reads(detail.DeposedChanges)
	a.of("pending", a.thing(a.pending), "The broker's pending ISR change: none, expand, shrink, or decided (an expansion whose request the leader has "+
		"not sent yet).", func(b *kafka.Broker) int { return int(b.Change.Kind) }).
		reads(detail.DeposedChanges | detail.FailedShrinks).constantIf(a.p.IsrUpdate == protocol.ViaZooKeeper && !a.p.SplitExpand)
	start := a.of("epoch_start", aNumber, "The offset at which the current leader epoch starts, if the broker acts as leader.", func(b *kafka.Broker) int { return int(epochStart(a.p, b)) }).
		reads(detail.PastEpochs | detail.OtherFields)
	if a.p.KeepsStarts && !a.p.KeepsEpochStart { // The first record of the epoch may be deleted.
		start.needs("isr_join_needs_epoch_start=on").untrackedIf(true)
	}
	a.add("waiting", a.brokers[:1], a.set(a.record), "The records that the broker received with acks=all and has not yet responded to.",
		func(s *kafka.State, x predicate.Args) int { return int(s.WaitingAt(x[0]) >> 1) }).
		reads(detail.Acknowledgments).needs(withAcks, withAcksAll).untrackedIf(a.p.TrackAcks == kafka.AcksOff)
	known := func(s *kafka.State, f, l int) int {
		if end := s.Brokers[l].Remotes[f].End; end.Known() && f != l {
			return int(end.Value())
		}
		return predicate.Unknown
	}
	lag := func(s *kafka.State, f, l int) int {
		if end := known(s, f, l); end != predicate.Unknown {
			return int(s.Brokers[l].Log.End) - end
		}
		return predicate.Unknown
	}
	caughtUp := func(s *kafka.State, f, l int) int {
		lead := &s.Brokers[l]
		r := &lead.Remotes[f]
		return bit(r.CaughtUp || a.p.IdleStuckStays && r.End.Is(lead.Log.End))
	}
	a.remote("known_leo", aNumber, "The follower's LEO as recorded by the leader, or unknown if the leader has no value", known).
		reads(detail.FetchOffsets)
	a.remote("lag", aNumber, "The number of records by which the follower is behind the leader, according to the leader", lag).
		reads(detail.FetchOffsets)
	a.remote("caught_up", aTruth, "Whether the leader counts the follower as caught up", caughtUp).
		reads(detail.FetchOffsets).needs("hw_waits_for_caught_up=on").untrackedIf(!a.p.HWWaitsForCaughtUp)
}

// remote adds a term about a follower at a leader, by default the controller's.
func (a *asked) remote(name string, typ predicate.Type, doc string, see func(s *kafka.State, f, l int) int) declaration {
	both := a.add(name, a.brokers, typ, doc+". The first argument is the follower, and the second is the leader.", func(s *kafka.State, x predicate.Args) int { return see(s, x[0], x[1]) })
	one := a.add(name, a.brokers[:1], typ, doc+". If you name only the follower, mc uses the leader that the controller has elected.", func(s *kafka.State, x predicate.Args) int {
		l := s.Controller.Leader.Index()
		switch {
		case l >= 0:
			return see(s, x[0], l)
		case typ == aTruth:
			return 0
		}
		return predicate.Unknown
	})
	return append(both, one...)
}

func (a *asked) ofLogs() {
	a.list("log", a.brokers[:1], a.record, "The records in the broker's log, including unflushed records.",
		func(s *kafka.State, x predicate.Args) predicate.Items {
			return valuesOf(records(&s.Brokers[x[0]], s.Brokers[x[0]].Log.End))
		}).
		readsLog(detail.None)
	position := []predicate.Type{a.brokers[0], aNumber}
	a.add("log", position, a.thing(a.record), "The record at an offset of the broker's log, or none.",
		atOffset(predicate.None, func(r kafka.Record) int { return int(r.Value()) - 1 })).
		readsLog(detail.None)
	a.add("epochs", position, aNumber, "The leader epoch of the record at an offset of the broker's log, or unknown.",
		atOffset(predicate.Unknown, func(r kafka.Record) int { return int(r.Epoch()) })).
		readsLog(detail.LeaderEpochs)
	a.list("sees", a.brokers[:1], a.record, "The records that a consumer would get by reading the broker's log from the beginning.",
		func(s *kafka.State, x predicate.Args) predicate.Items {
			return valuesOf(records(&s.Brokers[x[0]], s.Brokers[x[0]].HW))
		}).
		readsLog(detail.None)
	a.list("epochs", a.brokers[:1], nil, "The leader epoch of each record in the broker's log.", func(s *kafka.State, x predicate.Args) (l predicate.Items) {
		b := &s.Brokers[x[0]]
		for _, r := range records(b, b.Log.End) {
			l.Add(uint8(r.Epoch()))
		}
		return l
	}).
		readsLog(detail.LeaderEpochs)
	// A derived cache has the epoch of a deposed leader.
	a.list("cache", a.brokers[:1], a.entry, "The broker's leader epoch cache.", func(s *kafka.State, x predicate.Args) (l predicate.Items) {
		c := a.p.CacheOf(&s.Brokers[x[0]])
		for e := range kafka.Epoch(kafka.MaxLeaderEpoch + 1) {
			if start, there := c.Start(e); there {
				l.Add(uint8(e)<<offsetBits | uint8(start))
			}
		}
		return l
	}).
		readsLog(detail.LeaderEpochs | detail.PastEpochs).constantIf(!a.config.StoresEpochCache() && !a.p.DerivedCache)
	a.add("cache", []predicate.Type{a.brokers[0], aNumber}, aNumber, "The start offset of an epoch in the broker's epoch cache, or none.",
		func(s *kafka.State, x predicate.Args) int {
			c := a.p.CacheOf(&s.Brokers[x[0]])
			if x[1] < 0 || x[1] > kafka.MaxLeaderEpoch {
				return predicate.Unknown
			}
			if start, there := c.Start(kafka.Epoch(x[1])); there {
				return int(start)
			}
			return predicate.Unknown
		}).
		readsLog(detail.LeaderEpochs | detail.PastEpochs).constantIf(!a.config.StoresEpochCache() && !a.p.DerivedCache)
}

// offsetBits is the number of low bits in which an entry of an epoch cache has its start offset.
const offsetBits = 5

func formatCacheEntry(entry int) string {
	return fmt.Sprintf("%d:%d", entry>>offsetBits, entry&(1<<offsetBits-1))
}

// valuesOf are records, but for those that were deleted before anybody saw them.
func valuesOf(records []kafka.Record) (l predicate.Items) {
	for _, r := range records {
		if r != 0 {
			l.Add(uint8(r.Value()) - 1)
		}
	}
	return l
}

// atOffset returns a term that reads one record of a broker's local log.
func atOffset(missing int, read func(kafka.Record) int) func(*kafka.State, predicate.Args) int {
	return func(s *kafka.State, x predicate.Args) int {
		b, offset := &s.Brokers[x[0]], x[1]
		if offset < int(b.LocalStart()) || offset >= int(b.Log.End) || b.Log.Records[offset] == 0 {
			return missing
		}
		return read(b.Log.Records[offset])
	}
}

func (a *asked) ofController() {
	bounds := a.config.Bounds()
	brokers, one := a.set(a.broker), a.thing(a.broker)
	a.at("leader", one, "The leader in the controller's metadata.", func(c *kafka.Controller) int { return c.Leader.Index() }).
		reads(detail.None)
	a.at("leader_epoch", aNumber, "The leader epoch in the controller's metadata.", func(c *kafka.Controller) int { return int(c.Epoch) }).
		reads(detail.LeaderEpochs)
	a.at("partition_epoch", aNumber, "The partition epoch in the controller's metadata.", func(c *kafka.Controller) int { return c.Version.Int() }).
		reads(detail.PartitionEpochs)
	a.at("isr", brokers, "The ISR in the controller's metadata.", func(c *kafka.Controller) int { return int(c.Isr) }).
		reads(detail.None)
	a.at("elr", brokers, "The eligible leader replicas.", func(c *kafka.Controller) int { return int(c.Elr) }).
		reads(detail.None).constantIf(!a.p.Elr)
	a.at("last_known", brokers, "The controller's fallback leaders for when the ISR and ELR are both empty (Kafka's LastKnownElr field).", func(c *kafka.Controller) int { return int(c.LastKnown) }).
		reads(detail.None).constantIf(a.p.Recovery == protocol.RecoverNone)
	a.at("fenced", brokers, "The fenced brokers.", func(c *kafka.Controller) int { return int(c.Fenced) }).
		reads(detail.None)
	a.at("stopping", brokers, "The brokers in controlled shutdown.", func(c *kafka.Controller) int { return int(c.ShuttingDown) }).
		reads(detail.None).constantIf(!bounds.ControlledShutdowns.Enabled())
	a.at("min_isr", aNumber, "The controller's value of min.insync.replicas.", func(c *kafka.Controller) int { return a.p.ControllerMinIsr(c) }).
		reads(detail.None).constantIf(!bounds.MinIsrChanges.Enabled() && !bounds.Reassignments.Enabled())
	a.at("under_replicated", aTruth, "Whether some assigned replica is outside the ISR.",
		func(c *kafka.Controller) int { return bit(a.p.UnderReplicated(c)) }).
		reads(detail.None)
	a.at("under_min_isr", aTruth, "Whether the ISR has fewer members than min.insync.replicas.",
		func(c *kafka.Controller) int { return bit(c.Isr.Len() < a.p.ControllerMinIsr(c)) }).
		reads(detail.None)
	a.at("assigned", brokers, "The replicas in the assignment.",
		func(c *kafka.Controller) int { return int(a.p.Replicas(c)) }).
		reads(detail.OtherFields).constantIf(!bounds.Reassignments.Enabled())
	a.at("adding", brokers, "The replicas that the current reassignment adds.", func(c *kafka.Controller) int { return int(c.Adding) }).
		reads(detail.OtherFields).needs("reassignments", "reassignment=process", "initial_replicas or reassignments>1")
	a.at("removing", brokers, "The replicas that the current reassignment removes.", func(c *kafka.Controller) int { return int(c.Removing) }).
		reads(detail.OtherFields).needs("reassignments", "reassignment=process")
	a.at("brokers", brokers, "All brokers.", func(*kafka.Controller) int { return 1<<a.p.Brokers - 1 }).
		reads(detail.None).constantIf(true)
	inRole := func(role int) func(s *kafka.State, _ predicate.Args) int {
		return func(s *kafka.State, _ predicate.Args) (set int) {
			for b := range a.p.Brokers {
				if roleOf(&s.Brokers[b]) == role {
					set |= 1 << b
				}
			}
			return set
		}
	}
	a.add("true_leader", nil, one, "The leader that the controller has elected. The value is `none` until the elected broker learns that it is the leader.",
		func(s *kafka.State, _ predicate.Args) int {
			l := s.Controller.Leader.Index()
			if l < 0 || s.Brokers[l].Role != kafka.Leader || s.Brokers[l].Epoch != s.Controller.Epoch {
				return predicate.None
			}
			return l
		}).
		reads(detail.None)
	a.add("leaders", nil, brokers, "The brokers that are acting as leader.", inRole(2)).
		reads(detail.PastEpochs)
	a.add("followers", nil, brokers, "The brokers that are acting as followers.", inRole(1)).
		reads(detail.FollowerRoles)
}

func (a *asked) ofClients() {
	ghosts := func(name string, doc string, see func(g *kafka.Ghosts) kafka.Values) declaration {
		return a.add(name, nil, a.set(a.record), doc, func(s *kafka.State, _ predicate.Args) int { return int(see(&s.Ghosts) >> 1) })
	}
	a.list("committed", nil, a.record, "The committed records: those that the high watermark of some leader has passed.",
		func(s *kafka.State, _ predicate.Args) predicate.Items {
			return valuesOf(s.Ghosts.Committed.Records[:s.Ghosts.Committed.End])
		}).
		readsCommits(detail.CommitOrder)
	a.list("consumed", nil, a.record, "The records that consumers have received.",
		func(s *kafka.State, _ predicate.Args) predicate.Items {
			return valuesOf(s.Ghosts.Consumed.Records[:s.Ghosts.Consumed.End])
		}).
		needs("reads or consumer=on")
	a.add("lso", a.brokers[:1], aNumber, "The broker's last stable offset.",
		func(s *kafka.State, x predicate.Args) int { return int(a.p.LastStable(s, x[0])) }).
		needs("transaction_markers", withAcks)
	a.add("position", nil, aNumber, "The consumer's next fetch offset.",
		func(s *kafka.State, _ predicate.Args) int { return int(s.Reader.Position) }).
		needs("consumer=on")
	a.add("reads_from", nil, a.thing(a.broker), "The consumer's preferred read replica. The value is `nobody` if the consumer fetches from the leader.",
		func(s *kafka.State, _ predicate.Args) int { return s.Reader.From.Index() }).
		needs("consumer=on", "fetch_from_follower=on")
	a.add("conflict", nil, aTruth, "Whether two leaders have committed different records at one offset.",
		func(s *kafka.State, _ predicate.Args) int { return bit(s.Ghosts.Conflict) }).
		readsCommits(detail.None)
	ghosts("acked", "The records acknowledged for acks=all.", func(g *kafka.Ghosts) kafka.Values { return g.AckedAll }).
		reads(detail.Acknowledgments).needs(withAcks, withAcksAll).untrackedIf(a.p.TrackAcks == kafka.AcksOff)
	ghosts("acked_by_leader", "The records acknowledged for acks=1.", func(g *kafka.Ghosts) kafka.Values { return g.AckedOne }).
		reads(detail.Acknowledgments).needs(withAcks, "acks=1|any").untrackedIf(a.p.TrackAcks == kafka.AcksOff)
	ghosts("refused_after_append", "The records that the leader appended, and then rejected with NOT_ENOUGH_REPLICAS_AFTER_APPEND.", func(g *kafka.Ghosts) kafka.Values { return g.Nacked }).
		reads(detail.Acknowledgments).needs(a.refusals(), withAcksAll).untrackedIf(a.p.TrackAcks == kafka.AcksOff)
	all := 1<<len(a.record.Names) - 1
	a.add("all_records", nil, a.set(a.record), "Every record in the model, whether or not it has been produced yet.", func(*kafka.State, predicate.Args) int { return all }).
		reads(detail.None).dependsOn("records").constantIf(true)
}

// kept are the terms that mean the same whatever offsets and partition epochs are
// counted from.
var kept = map[string]bool{"up": true, "role": true, "follows": true, "epoch": true, "truncating": true, "incarnation": true,
	"known_isr": true, "maximal_isr": true, "pending": true, "lag": true, "caught_up": true, "leader": true, "true_leader": true, "leader_epoch": true,
	"isr": true, "elr": true, "last_known": true, "fenced": true, "stopping": true, "min_isr": true, "under_replicated": true,
	"under_min_isr": true, "assigned": true, "adding": true, "removing": true, "brokers": true, "leaders": true, "followers": true, "conflict": true}

// forget marks what this run does not tell states apart by.
func (a *asked) forget() {
	for _, t := range a.terms {
		switch a.p.Numbers {
		case kafka.NumbersKept:
		case kafka.Sliding:
			t.Forgotten = !kept[t.Name]
		default:
			t.Forgotten = t.Name == "partition_epoch"
		}
	}
}
