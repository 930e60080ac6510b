package kafka

import (
	"fmt"

	"mc/model"
)

const doc = "Models how Kafka replicates one partition, in each protocol version from Kafka 0.10.2 to 4.x."

// Template is the model before its constants are known. It has no
// properties; package invariants/kafka has the catalogue.
var Template = &model.Template[State]{
	Name:      "kafka",
	Doc:       doc,
	Constants: constants,
	Variants:  Variants,
	Terms:     terms,
	New: func(v model.Values) (*model.Model[State], error) {
		p, err := NewProtocol(v)
		if err != nil {
			return nil, err
		}
		return p.Model(), nil
	},
}

// Model is the transition system of the protocol.
func (p *Protocol) Model() *model.Model[State] {
	p.applyDropStale()
	m := &model.Model[State]{
		Name:       "kafka",
		Doc:        doc,
		Init:       func(add func(State)) { add(p.initial()) },
		Rules:      p.rules(),
		Budgets:    p.declared(),
		Asymmetric: p.asymmetric(),
		Forgets:    p.forgetting(),
		Endless:    p.endless(),
		Widest:     p.widest(),
		View:       p.view,
		Migration:  p.migration(),
	}
	if m.Asymmetric == "" {
		m.Canonical = p.canonical()
	}
	return m
}

// endless says why the run has no last state: what lags and catches up again
// without a budget raises the partition epoch each time, and that is kept.
func (p *Protocol) endless() string {
	if p.lagBudget.counted || p.IdleStuckStays || p.Numbers != NumbersKept {
		return ""
	}
	return fmt.Sprintf("lag_timeouts=%d (unlimited) with idle_stuck_stays=off has infinitely many states, because a caught-up"+
		" follower can leave and rejoin the ISR forever; set lag_timeouts to at most %d, or set numbers=renumbered", Unbounded, Unbounded-1)
}

// initial is the start: everybody is up, every replica in the ISR, b1 leads epoch
// 0, the logs are empty and everybody has learned it.
func (p *Protocol) initial() (s State) {
	start := Know(PartitionEpoch(0))
	replicas := p.firstReplicas()
	s.Controller = Controller{Leader: NodeOf(0), Version: start, Isr: replicas, Removed: p.all &^ replicas}
	for b := range p.Brokers {
		if x := &s.Brokers[b]; replicas.Has(b) {
			x.Role, x.Leader = Follower, NodeOf(0)
		}
	}
	lead := &s.Brokers[0]
	lead.Role, lead.Version, lead.Isr, lead.Gone = Leader, start, replicas, s.Controller.Removed
	p.registerElection(lead)
	p.resetRemotes(lead, false)
	return s
}
