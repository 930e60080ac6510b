package kafka

// This file defines the guarantees of Kafka's replication protocol, which mc compare and
// mc check --mode check. KafkaReplication.tla states them in TLA+, and declaration.go explains the fields.
//
// The coarse model preserves these invariants by name. They may read only the view that
// model/kafka/internal/reduce/coarse.go defines, which does not say whether a deposed leader still serves.

import "mc/model/kafka"

// neverLost has the two parts of the first guarantee, that committed offsets are never lost:
// the leader has every committed record, and some broker has them even while none leads.
var neverLost = []string{"committed-on-leader", "committed-somewhere"}

// committedNeverLost declares the main part of the first guarantee.
func (c *catalogue) committedNeverLost() declaration {
	return declaration{
		Name: "committed-on-leader", Aliases: []string{"committed-never-lost", "K01a"}, Ref: "KIP-101, KIP-966", Impact: committedLost,
		Doc: "The current leader must have every committed record. A record counts as committed once the high " +
			"watermark of any current or former leader has passed it.",
		Sentences: []string{"committed offsets never lost", "committed records never lost", "committed messages never lost",
			"committed data never lost", "CommittedNeverLost"},
		Invariant: c.committedOnLeader, Parts: c.committedParts, Reducible: true,
	}
}

func (c *catalogue) committedOnLeader(s *State) error {
	leader, ok := c.trueLeader(s)
	if !ok {
		return nil
	}
	if offset, lost := missing(s, leader); lost {
		return wrong("committed %s at offset %d is missing from leader %s, which has %s at that offset",
			s.Ghosts.Committed.Records[offset], at(offset), name(leader), s.Brokers[leader].Log.Records[offset])
	}
	return nil
}

func (c *catalogue) committedSomewhere(s *State) error {
	for b := range c.p.Brokers {
		if _, lost := missing(s, b); !lost {
			return nil
		}
	}
	return wrong("no broker still has all committed records (%d in total)", s.Ghosts.Committed.End)
}

// trueLeader returns the controller's leader, and reports whether that broker knows of its election.
func (c *catalogue) trueLeader(s *State) (int, bool) {
	l := s.Controller.Leader.Index()
	return l, l >= 0 && s.Brokers[l].Role == kafka.Leader && s.Brokers[l].Epoch == s.Controller.Epoch
}

// missing returns the first offset at which broker b lacks the committed record.
// The history variable Ghosts.Committed holds every record that a leader has committed.
func missing(s *State, b int) (kafka.Offset, bool) {
	committed := &s.Ghosts.Committed
	for offset := kept(s, b); offset < committed.End; offset++ {
		if s.Brokers[b].Log.Records[offset] != committed.Records[offset] {
			return offset, true
		}
	}
	return 0, false
}

// kept returns the first offset that broker b must store. It is 0 unless records were
// deleted on purpose or moved to remote storage.
func kept(s *State, b int) kafka.Offset { return max(s.Brokers[b].LocalStart(), s.Ghosts.Deleted) }

// hwWithinIsr declares the second guarantee: the high watermark never exceeds the LEO of an ISR member.
func (c *catalogue) hwWithinIsr() declaration {
	return declaration{
		Name: "every-hw-within-isr", Aliases: secondGuaranteeIf(c.p.LossyCrashes() == 0), Ref: "KIP-101", Impact: inside,
		Doc: "No broker's high watermark may exceed the LEO of any replica in the controller's ISR, running or stopped. " +
			"A power failure violates this property in every version.",
		Sentences: []string{"high watermark never exceeds an ISR member's log end offset", "HW never exceeds any ISR LEO",
			"HW never exceeds the LEO of any ISR member", "high watermark never exceeds any ISR member's LEO",
			"high watermark never exceeds the LEO of any ISR member",
			"high watermark never exceeds the log end offset of any in-sync replica", "HwWithinIsr"},
		Invariant: func(s *State) error { return c.everyHWWithin(s, s.Controller.Isr) },
		OnRequest: true, Reducible: true,
	}
}

// hwWithinRunningIsr replaces hwWithinIsr if power can fail, because a broker that has lost
// records stays in the ISR until its session expires.
func (c *catalogue) hwWithinRunningIsr() declaration {
	return declaration{
		Name: "every-hw-within-running-isr", Aliases: secondGuaranteeIf(c.p.LossyCrashes() > 0), Ref: "KIP-101, KIP-966", Impact: inside,
		Doc: "No broker's high watermark may exceed the LEO of any running replica in the controller's ISR. " +
			"A restarted broker counts as running once it has registered with the controller.",
		Sentences: append(c.hwWithinIsr().Sentences, "HwWithinRunningIsr"),
		Invariant: func(s *State) error { return c.everyHWWithin(s, s.Controller.Isr&c.running(s)) },
		OnRequest: true, Reducible: true,
	}
}

func (c *catalogue) everyHWWithin(s *State, members kafka.Set) error {
	highest := 0
	for b := range c.p.Brokers {
		if s.Brokers[b].HW > s.Brokers[highest].HW {
			highest = b
		}
	}
	hw := s.Brokers[highest].HW
	for b := range c.p.Brokers {
		if leo := s.Brokers[b].Log.End; members.Has(b) && hw > leo {
			return wrong("%s is %d, but %s has LEO %d and is in the ISR", hwOf(highest), hw, name(b), leo)
		}
	}
	return nil
}

// running returns the brokers that run and have registered with the controller.
func (c *catalogue) running(s *State) (set kafka.Set) {
	for b := range c.p.Brokers {
		if !s.Brokers[b].Down() && s.Brokers[b].Boot != kafka.Starting {
			set |= kafka.Of(b)
		}
	}
	return set
}

// secondGuarantee is an alias of the stronger of the two forms that the faults allow.
// The sentences of the guarantee select that form alone.
const secondGuarantee = "hw-within-isr-leo"

func secondGuaranteeIf(applies bool) []string {
	if !applies {
		return nil
	}
	return []string{secondGuarantee}
}

// logsAgree declares the third guarantee: replicas never disagree below their high watermarks.
func (c *catalogue) logsAgree() declaration {
	return declaration{
		Name: "log-matching-below-hw", Aliases: []string{"K04"}, Ref: "KAFKA-6880", Impact: committedLost,
		Doc:       "Any two replicas must have the same record at every offset that is below both of their high watermarks.",
		Sentences: []string{"replicas never disagree below their high watermarks", "LogsAgreeBelowHw"},
		Invariant: c.logMatching, Reducible: true,
	}
}

func (c *catalogue) logMatching(s *State) error {
	for a := 1; a < c.p.Brokers; a++ {
		if s.Brokers[a].HW == 0 { // This is the common case, and leaves nothing to compare.
			continue
		}
		for b := range a {
			x, y := &s.Brokers[a], &s.Brokers[b]
			for o := max(x.LocalStart(), y.LocalStart()); o < min(x.HW, y.HW, x.Log.End, y.Log.End); o++ {
				if x.Log.Records[o] != y.Log.Records[o] {
					return wrong("at offset %d, below both high watermarks, %s has %s and %s has %s",
						at(o), name(b), y.Log.Records[o], name(a), x.Log.Records[o])
				}
			}
		}
	}
	return nil
}
