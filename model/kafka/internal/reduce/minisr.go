package reduce

// This file extends the reductions to changes of min.insync.replicas.
//
// Only a leader reads its copy of min ISR. With FenceMinIsrChange, a broker replaces that copy at the
// start of the step in which it becomes leader. The outdated copy of any other broker therefore has
// one effect: it enables a metadata update that changes only the copy. A trace can omit that
// update, so the abstract model gives those brokers the new value at once.
//
// The other reductions stay valid. A change bumps the partition epoch, as a change of the ISR does,
// so a stale request stays stale. A leader keeps its own copy until its next metadata update, and
// no argument about its followers' offsets depends on the value of min ISR.

import "mc/model/kafka/internal/protocol"

// erasesMinIsr reports whether min ISR can change and the argument applies. It excludes controlled
// shutdowns, because any metadata update makes a stopping follower discard its response.
func erasesMinIsr(p *protocol.Protocol) bool {
	isFenced := p.Elr && p.FenceMinIsrChange
	return p.Bounds().MinIsrChanges.Enabled() && isFenced && !p.Bounds().ControlledShutdowns.Enabled()
}

// eraseMinIsr gives the controller's min ISR to each running broker that does not act as leader.
func (a *abstractor) eraseMinIsr(s *protocol.State) {
	for b := range a.Brokers {
		if x := &s.Brokers[b]; x.Role != protocol.Leader && !x.Down() {
			x.MinIsr = s.Controller.MinIsr
		}
	}
}
