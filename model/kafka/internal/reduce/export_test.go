package reduce

import (
	"mc/model/kafka/internal/protocol"
	"mc/model/transition"
)

// WrongAbstractions returns abstractions that each have one mistake, by name.
func WrongAbstractions(p *protocol.Protocol, rules []rule) map[string]*transition.Abstraction {
	alsoErasing := func(mistake func(s *protocol.State, b *protocol.Broker)) *transition.Abstraction {
		a := newAbstractor(p, rules).abstraction()
		erase := a.Erase
		a.Erase = func(s transition.Ptr) {
			state := transition.As[protocol.State](s)
			for b := range p.Brokers {
				mistake(state, &state.Brokers[b])
			}
			erase(s)
		}
		return a
	}
	unguarded := newAbstractor(p, rules)
	unguarded.requests, unguarded.refunds, unguarded.followers, unguarded.offsets = true, true, true, true
	early := newAbstractor(p, rules).abstraction()
	early.Secured[logMatching] = func(s transition.Ptr) bool { return transition.As[protocol.State](s).Used.Records > 0 }
	return map[string]*transition.Abstraction{
		"every reduction applies to every configuration": unguarded.abstraction(),
		"logs with one record cannot diverge":            early,
		"a follower ignores the high watermark": alsoErasing(func(_ *protocol.State, b *protocol.Broker) {
			if b.Response.Kind == protocol.Fetched {
				b.Response.HW = b.HW
			}
		}),
		"a leader forgets a new min ISR": alsoErasing(func(_ *protocol.State, b *protocol.Broker) {
			b.MinIsr = 0
		}),
		"a leader forgets every offset": alsoErasing(func(_ *protocol.State, b *protocol.Broker) {
			b.Remotes = [protocol.MaxBrokers]protocol.FollowerState{}
		}),
		"a deposed leader receives no response": alsoErasing(func(s *protocol.State, b *protocol.Broker) {
			if b.Request.Progress == protocol.ResponseInFlight && b.Epoch < s.Controller.Epoch {
				b.Request = protocol.AlterPartitionRequest{}
			}
		}),
	}
}
