package windows

import (
	"slices"

	"mc/internal/forensics/dataloss"
	"mc/model/kafka"
)

// index returns the model's index of a real broker, or -1.
func (s *search) index(id int32) int { return slices.Index(s.scenario.brokers, id) }

func (s *search) set(brokers ids) (set kafka.Set) {
	for b, id := range s.scenario.brokers {
		if brokers.has(id) {
			set |= kafka.Of(b)
		}
	}
	return set
}

// upcoming returns the next version to match, or the last one if all are matched.
func (s *search) upcoming(n *node) *metadata { return &s.versions[min(n.version+1, s.last)] }

// pending returns the next observation of a broker, or nil.
func (s *search) pending(n *node, b int) *observation {
	if n.matched[b] == len(s.observations[b]) {
		return nil
	}
	return &s.observations[b][n.matched[b]]
}

// consume marks the next observation of a broker as matched.
func (s *search) consume(n *node, b int) {
	n.trail = &step{previous: n.trail, observation: s.pending(n, b)}
	n.matched[b]++
}

// matches reports whether the model's controller agrees with a version.
func (s *search) matches(n *node, m *metadata) bool {
	c := &n.state.Controller
	same := func(logged ids, set kafka.Set) bool { return logged == nil || s.set(logged) == set }
	return (m.leader == unknown || s.index(m.leader) == c.Leader.Index()) &&
		(!s.exactEpochs || n.version < s.first || int(m.epoch) == n.epochBase+int(c.Epoch)) &&
		same(m.isr, c.Isr) && same(m.elr, c.Elr) && same(m.replicas, s.protocol.Replicas(c)) &&
		same(m.adding, c.Adding) && same(m.removing, c.Removing)
}

// room returns how many more unlogged changes can precede the upcoming version.
func (s *search) room(n *node) int {
	most := 2 * len(s.brokers)
	if n.version == s.last || n.version < s.first && s.upcoming(n).version == 0 {
		return 0
	}
	if n.version >= s.first {
		if was, is := s.versions[n.version].version, s.upcoming(n).version; was >= 0 && is >= 0 {
			most = min(most, int(is-was)-1)
		}
	}
	return most - n.unlogged
}

// awaited reports whether a broker has yet to apply the current version. A
// broker of the model always applies the newest version, so the controller waits.
func (s *search) awaited(n *node) bool {
	for b, list := range s.observations {
		for _, o := range list[n.matched[b]:] {
			if o.kind == roleChange && o.last <= n.version {
				return true
			}
		}
	}
	return false
}

// advance matches the upcoming version, if the controller agrees with it.
func (s *search) advance(n *node) bool {
	m := s.upcoming(n)
	if n.version == s.last || !s.matches(n, m) || s.awaited(n) {
		return false
	}
	if n.version < s.first {
		n.epochBase = int(m.epoch) - int(n.state.Controller.Epoch)
	}
	n.spare = 0
	if m.isr == nil || m.elr == nil && n.state.Controller.Elr != 0 {
		n.spare = s.room(n)
	}
	n.version, n.unlogged = n.version+1, 0
	n.trail = &step{previous: n.trail, metadata: m}
	return n.epochBase >= 0
}

// matchChange reports whether the logs allow the change that the controller has just made.
func (s *search) matchChange(n *node) bool {
	switch {
	case n.spare > 0 && n.unlogged == 0 && s.matches(n, &s.versions[n.version]):
		n.spare--
		return true
	case s.advance(n):
		return true
	case s.room(n) <= 0 || s.awaited(n) || n.epochBase < 0:
		return false
	}
	n.unlogged++
	return n.epochBase+int(n.state.Controller.Epoch) <= int(s.upcoming(n).epoch)
}

// unmatched returns the oldest log line that n has not matched, if there is one.
func (s *search) unmatched(n *node) []dataloss.Evidence {
	for b := range s.observations {
		if o := s.pending(n, b); o != nil && o.first <= n.version {
			return []dataloss.Evidence{o.evidence()}
		}
	}
	if n.version == s.last {
		return nil
	}
	return []dataloss.Evidence{s.upcoming(n).evidence()}
}
