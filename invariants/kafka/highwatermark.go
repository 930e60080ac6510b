package kafka

import (
	"fmt"

	"mc/model"
	"mc/model/kafka"
)

// hwFamily is "the high watermark never exceeds an ISR member's LEO". The
// claims differ in whose high watermark, whose idea of the ISR, and whether
// lengths or contents are compared.
func (c *catalogue) hwFamily() {
	c.family = "the high watermark never exceeds an ISR member's LEO"
	c.always("hw-within-maximal-isr", []string{"hw-within-isr", "K03b"}, "KIP-497",
		"Every running replica that is in the leader's ISR, or is joining it, must have a log that reaches the "+
			"leader's high watermark. mc stops checking this property once any broker loses power.",
		func(s *State) error {
			return c.excuseLossy(s, c.hwWithin(s, "in the ISR or being added to it", c.maximalIsr))
		}).Parts = c.hwParts
	c.always("hw-within-controller-isr", []string{"K03c"}, "KIP-497",
		"Every running replica that the controller lists in the ISR must have a log that reaches the current leader's "+
			"high watermark.",
		func(s *State) error { return c.hwWithin(s, phrase{"in the %s's ISR", controller}, controllerIsr) })
	c.always("hw-within-eligible", []string{"K03d"}, "KIP-966",
		"While the partition has a leader, every running replica that could be elected must have a log that reaches the last committed record. mc stops checking this property once an unclean election happens.", c.hwWithinEligible)
	c.promisedIf(c.p.Elr && c.p.StrictMinIsrHW)
	c.always("hw-within-local-isr", []string{"K03e", "weak-isr"}, "KIP-320",
		"Every running replica that a leader considers in sync must have a log that reaches that leader's high "+
			"watermark. This property also applies to a replaced leader that still acts as leader. Replicas that a "+
			"reassignment has removed are not checked. mc stops checking this property once any broker loses power or an unclean election happens.",
		c.hwWithinLocal)
	c.promisedIf(c.fenced())
	c.always("strong-isr", []string{"K03f"}, "KIP-320",
		"Every running replica in the controller's ISR must have the same records as the leader, up to the leader's high watermark. This property also applies to a replaced leader that still acts as leader.", c.strongIsr)
	c.promisedIf(c.fenced() && !c.p.LosesStoredRecords() && !c.p.UncleanPossible())
	// One alias names the stronger of the next two invariants that the faults allow.
	var strong, weak []string
	if strong = []string{"hw-within-isr-leo"}; c.p.LossyCrashes() > 0 {
		strong, weak = nil, strong
	}
	c.always("every-hw-within-isr", strong, "KIP-101",
		"No broker's high watermark may exceed the LEO of any replica in the controller's ISR, running or stopped. "+
			"A power failure violates this property in every version.",
		func(s *State) error { return c.everyHWWithinIsr(s, true) })
	c.promisedIf(false)
	c.always("every-hw-within-running-isr", weak, "KIP-101, KIP-966",
		"No broker's high watermark may exceed the LEO of any running replica in the controller's ISR. "+
			"A restarted broker counts as running once it has registered with the controller.",
		func(s *State) error { return c.everyHWWithinIsr(s, false) })
	c.promisedIf(false)
}

// everyHWWithinIsr is HwWithinIsr of the TLA+ module, or HwWithinRunningIsr if it skips stopped members.
func (c *catalogue) everyHWWithinIsr(s *State, includeStopped bool) error {
	highest := 0
	for b := range c.p.Brokers {
		if s.Brokers[b].HW > s.Brokers[highest].HW {
			highest = b
		}
	}
	hw := s.Brokers[highest].HW
	for f := range c.p.Brokers {
		if b := &s.Brokers[f]; b.Log.End < hw && s.Controller.Isr.Has(f) && (includeStopped || !b.Down() && b.Boot != kafka.Starting) {
			return wrong("%s is %d, but %s has LEO %d and is in the ISR", hwOf(highest), hw, name(f), b.Log.End)
		}
	}
	return nil
}

func controllerIsr(s *State, _ int) kafka.Set { return s.Controller.Isr }

func (c *catalogue) maximalIsr(s *State, l int) kafka.Set { return c.p.MaximalIsr(&s.Brokers[l]) }

// excuseLossy forgives what happens after a power failure or a disk replacement.
func (c *catalogue) excuseLossy(s *State, err error) error {
	if s.Used.LossyCrashes > 0 || s.Used.DiskReplacements > 0 {
		return nil
	}
	return err
}

// excuseUnclean forgives what happens after an unclean election: it gives
// committed records up, and committed-on-leader says so.
func (c *catalogue) excuseUnclean(s *State, err error) error {
	if c.p.UncleanUsed(s) {
		return nil
	}
	return err
}

// hwWithin checks the true leader's high watermark against the actual LEOs of
// a set of brokers.
func (c *catalogue) hwWithin(s *State, what any, members func(*State, int) kafka.Set) error {
	l, ok := c.trueLeader(s)
	if !ok {
		return nil
	}
	return c.reach(s, members(s, l), s.Brokers[l].HW, hwOf(l), what)
}

// reach checks that the logs of the running members reach end.
func (c *catalogue) reach(s *State, members kafka.Set, end kafka.Offset, whose, what any) error {
	for f := range c.p.Brokers {
		if b := &s.Brokers[f]; members.Has(f) && !b.Down() && b.Log.End < end {
			return wrong("%s is %d, but %s has LEO %d and is %s", whose, end, name(f), b.Log.End, what)
		}
	}
	return nil
}

func (c *catalogue) hwWithinEligible(s *State) error {
	if _, ok := c.trueLeader(s); !ok {
		return nil
	}
	eligible := s.Controller.Isr | s.Controller.Elr
	return c.excuseUnclean(s, c.reach(s, eligible, s.Ghosts.Committed.End, "the highest high watermark so far", "in the ISR or ELR"))
}

func (c *catalogue) hwWithinLocal(s *State) error {
	for l := range c.p.Brokers {
		x := &s.Brokers[l]
		if x.Role != kafka.Leader {
			continue
		}
		isr := x.Isr
		if c.p.Reassigns {
			isr &= c.p.Replicas(&s.Controller)
		}
		if err := c.reach(s, isr, x.HW, hwOf(l), "in "+name(l)+"'s copy of the ISR"); err != nil {
			return c.excuseUnclean(s, c.excuseLossy(s, err))
		}
	}
	return nil
}

func (c *catalogue) strongIsr(s *State) error {
	for l := range c.p.Brokers {
		x := &s.Brokers[l]
		if x.Role != kafka.Leader {
			continue
		}
		for f := range c.p.Brokers {
			b := &s.Brokers[f]
			if !s.Controller.Isr.Has(f) || b.Down() {
				continue
			}
			for o := max(x.LocalStart(), b.LocalStart()); o < x.HW; o++ {
				if b.Log.Records[o] != x.Log.Records[o] {
					return wrong("%s has %s at offset %d, below its high watermark of %d, but ISR member %s has %s there",
						name(l), x.Log.Records[o], at(o), x.HW, name(f), b.Log.Records[o])
				}
			}
		}
	}
	return nil
}

func (c *catalogue) hwParts(s *State) []model.Part {
	l, ok := c.trueLeader(s)
	parts := []model.Part{{Text: "the new leader knows that it was elected", Holds: ok}}
	if !ok {
		return parts
	}
	hw, isr := s.Brokers[l].HW, c.maximalIsr(s, l)
	for f := range c.p.Brokers {
		if isr.Has(f) {
			parts = append(parts, model.Part{
				Text:  fmt.Sprintf("%s's LEO (%d) must reach the leader's high watermark (%d)", name(f), s.Brokers[f].Log.End, hw),
				Holds: s.Brokers[f].Log.End >= hw})
		}
	}
	return parts
}
