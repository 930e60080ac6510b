package reduce

// This file chooses the steps that the audit checks.
//
// The first levels of a search are too shallow, and random traces repeat the common cases. An
// action reads little beyond its own broker, so the sample seeks new situations of single brokers.

import (
	"hash/maphash"
	"iter"
	"math/rand/v2"

	"mc/model"
	"mc/model/kafka/internal/protocol"
)

type step struct {
	before, after *protocol.State
	action        model.Action
}

// sample expands the given number of states with the rules of t. It yields each step that changes a broker's
// situation in a new way, and continues only from states with a new situation. When none is left, it starts
// again in another order. Every call yields the same steps.
func sample(p *protocol.Protocol, t *trial, states int) iter.Seq[step] {
	return func(yield func(step) bool) {
		random, seed := rand.New(rand.NewPCG(101, 966)), maphash.MakeSeed()
		seen := map[uint64]struct{}{}
		isNew := func(key uint64) bool {
			n := len(seen)
			seen[key] = struct{}{}
			return len(seen) > n
		}
		clusterOf := func(s *protocol.State) uint64 {
			return maphash.Comparable(seed, s.Used) ^ clusterSituation(s)<<situationBits
		}
		fetch := uint16(t.model.Rule("Fetch"))
		var open []string // the used bytes of each state
		var s protocol.State
		for range states {
			if len(open) == 0 {
				open = append(open, string(bytesOf(new(p.Initial()))))
				clear(seen)
			}
			chosen, last := random.IntN(len(open)), len(open)-1
			copy(bytesOf(&s), open[chosen])
			open[chosen], open = open[last], open[:last]
			before, clusterBefore := situations(p, &s), clusterOf(&s)
			for i, action := range t.run(&s) {
				next := t.At(i)
				after := situations(p, next)
				cluster := clusterOf(next)
				var check, keep bool
				for b := range p.Brokers {
					// A fetch also involves the leader.
					if acts := b == actor(action); acts || before[b] != after[b] || action.Rule == fetch && s.Brokers[actor(action)].Leader.Index() == b {
						check = isNew(((uint64(action.Rule)<<1|bit(acts))<<situationBits|before[b])<<situationBits|after[b]) || check
					}
					keep = (cluster != clusterBefore || before[b] != after[b]) && isNew(cluster^after[b]) || keep
				}
				if check && !yield(step{&s, next, action}) {
					return
				}
				if keep {
					open = append(open, string(bytesOf(next)[:t.span]))
				}
			}
		}
	}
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
