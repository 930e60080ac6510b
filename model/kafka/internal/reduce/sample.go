package reduce

// This file chooses the steps that the audit checks.
//
// The first levels of a search are too shallow, and random traces repeat the common cases. An
// action reads little beyond its own broker, so the sample seeks new situations of single brokers.

import (
	"hash/maphash"
	"math/rand/v2"
	"slices"

	"mc/model"
	"mc/model/kafka/internal/protocol"
)

type step struct {
	before, after *protocol.State
	action        model.Action
}

// A sampler chooses the states of a sample in batches, which the workers expand. The situations
// that count as seen change only between batches, so the sample does not depend on the workers.
type sampler struct {
	*abstractor
	seed maphash.Seed
	seen map[uint64]struct{}
	open []string // the used bytes of each state
}

// An expansion is a state of the sample, and what its steps show for the first time.
type expansion struct {
	state      string
	checked    []uint64 // the keys of the steps that were checked
	successors []novelState
}

type novelState struct {
	state string
	keys  [protocol.MaxBrokers]uint64 // the first n are situations that no earlier batch has seen
	n     int
}

// checkSample expands the given number of states. It checks each step that changes a broker's situation
// in a new way, and continues only from states with a new situation. When none is left, it starts
// again in another order. Every call checks the same steps.
func (a *abstractor) checkSample(states, workers int) error {
	const largestBatch = 512
	x := &sampler{abstractor: a, seed: maphash.MakeSeed(), seen: map[uint64]struct{}{}}
	random, expansions := rand.New(rand.NewPCG(101, 966)), make([]expansion, largestBatch)
	for states > 0 {
		if len(x.open) == 0 {
			x.open = append(x.open, string(bytesOf(new(a.Initial()))))
			clear(x.seen)
		}
		batch := expansions[:min(states, largestBatch, 1+len(x.open)/8)] // A small share keeps the sample deep.
		for i := range batch {
			chosen, last := random.IntN(len(x.open)), len(x.open)-1
			batch[i].state = x.open[chosen]
			x.open[chosen], x.open = x.open[last], x.open[:last]
		}
		if err := a.divideAudit(workers, len(batch), func(u *auditor, i int) error { return x.expand(u, &batch[i]) }); err != nil {
			return err
		}
		for i := range batch {
			x.merge(&batch[i])
		}
		states -= len(batch)
	}
	return nil
}

// expand checks the new steps from a state, and notes its successors with new situations. Calls may be concurrent.
func (x *sampler) expand(u *auditor, e *expansion) error {
	p, s, t := x.Protocol, &u.sampled, u.all
	copy(bytesOf(s), e.state)
	e.checked, e.successors = e.checked[:0], e.successors[:0]
	fetch, before, clusterBefore := uint16(t.model.Rule("Fetch")), situations(p, s), x.clusterOf(s)
	for i, action := range t.run(s) {
		next, checked := t.At(i), len(e.checked)
		after, cluster := situations(p, next), x.clusterOf(next)
		var successor novelState
		for b := range p.Brokers {
			acts, changes := b == actor(action), before[b] != after[b]
			serves := action.Rule == fetch && s.Brokers[actor(action)].Leader.Index() == b
			key := ((uint64(action.Rule)<<1|bit(acts))<<situationBits|before[b])<<situationBits | after[b]
			if (acts || changes || serves) && x.isNew(key) && !slices.Contains(e.checked, key) {
				e.checked = append(e.checked, key)
			}
			if (cluster != clusterBefore || changes) && x.isNew(cluster^after[b]) {
				successor.keys[successor.n], successor.n = cluster^after[b], successor.n+1
			}
		}
		if len(e.checked) > checked {
			if err := u.checkSampled(step{s, next, action}); err != nil {
				return err
			}
		}
		if successor.n > 0 {
			successor.state = string(bytesOf(next)[:t.span])
			e.successors = append(e.successors, successor)
		}
	}
	return nil
}

// merge records what an expansion has seen, and opens the successors that are still new.
func (x *sampler) merge(e *expansion) {
	for _, key := range e.checked {
		x.seen[key] = struct{}{}
	}
	for _, successor := range e.successors {
		known := len(x.seen)
		for _, key := range successor.keys[:successor.n] {
			x.seen[key] = struct{}{}
		}
		if len(x.seen) > known {
			x.open = append(x.open, successor.state)
		}
	}
}

func (x *sampler) isNew(key uint64) bool {
	_, known := x.seen[key]
	return !known
}

func (x *sampler) clusterOf(s *protocol.State) uint64 {
	return maphash.Comparable(x.seed, s.Used) ^ clusterSituation(s)<<situationBits
}

const situationBits = 28

func situations(p *protocol.Protocol, s *protocol.State) (all [protocol.MaxBrokers]uint64) {
	for b := range p.Brokers {
		all[b] = situationOf(p, s, b)
	}
	return all
}

// situationOf summarizes broker b and its relation to the controller, without broker names.
func situationOf(p *protocol.Protocol, s *protocol.State, b int) uint64 {
	x, c := &s.Brokers[b], &s.Controller
	var ahead, restarted uint64 // of any follower that has fetched
	for f := 0; f < p.Brokers && x.Role == protocol.Leader; f++ {
		ahead |= bit(x.Remotes[f].End.AtLeast(x.HW + 1))
		restarted |= bit(x.Remotes[f].End.Known()) & bit(c.Incarnations[f] != 0)
	}
	situation := uint64(x.Role) | uint64(x.Change.Kind)<<2 | uint64(x.Request.Progress)<<4 | uint64(x.Request.Answer)<<6 |
		uint64(x.Response.Kind)<<9 | bit(x.Response.Records[0] != 0)<<13 | bit(x.Log.End > x.HW)<<14 | ahead<<15 |
		bit(x.Epoch == c.Epoch)<<16 | bit(x.Version == c.Version)<<17 | bit(x.Leader == c.Leader)<<18 |
		bit(x.Leader == protocol.NoBroker)<<19 | bit(c.Leader == protocol.IDOf(b))<<20 | bit(c.Isr.Has(b))<<21 | restarted<<22
	if x.Response.Kind == protocol.Fetched { // Its high watermark is lower, equal, one higher or more.
		situation |= uint64(min(max(int(x.Response.HW)-int(x.HW)+1, 0), 3)) << 25
	} else {
		situation |= bit(x.Role == protocol.Follower && x.HW > 0) << 25
	}
	for f := 0; f < p.Brokers && c.Leader == protocol.IDOf(b) && x.Epoch != c.Epoch; f++ { // A follower can hear of the election first.
		situation |= bit(s.Brokers[f].Epoch == c.Epoch && c.Isr.Has(f)) << 27
	}
	if x.Leader != protocol.NoBroker {
		leader := &s.Brokers[x.Leader.Index()]
		situation |= bit(leader.Role == protocol.Leader)<<23 | bit(leader.Epoch == x.Epoch)<<24
	}
	return situation
}

// clusterSituation summarizes the progress of an election.
func clusterSituation(s *protocol.State) uint64 {
	c := &s.Controller
	return bit(isServing(s)) | bit(c.Leader == protocol.NoBroker)<<1 | uint64(c.Fenced.Len()<<2|c.Isr.Len()<<5|c.Elr.Len()<<8) |
		bit(c.Elr&^c.Fenced != 0)<<11 | bit(s.Ghosts.Committed.End > 0)<<12
}

func bit(set bool) uint64 { return uint64(protocol.Bit(set)) }
