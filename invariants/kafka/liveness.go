package kafka

import (
	"mc/model"
	"mc/model/kafka"
)

// liveness names the claims about progress of the literature, L1 to L12, that
// scenarios are about. A spec that names one under this key leaves it alone; one
// that checks it says under which fairness. Nothing decides acked-everywhere.
var liveness = []string{
	"offline-heals", "follower-catches-up", "joins-isr", "pending-resolves", "produce-answered", "isr-stabilises",
	"hw-advances", "broker-recovers", "follower-hw-converges", "shutdown-completes", "acked-everywhere", "elr-recovers",
}

// livenessFamily is what the literature calls L1 to L12: claims about runs that go
// on for ever. They are checked where a spec names them, under the fairness that it
// names.
func (c *catalogue) livenessFamily() {
	c.family = "progress"
	c.again("offline-heals", "L1", "KAFKA-13173",
		"If a replica that could be elected is running and unfenced, the partition must eventually have a working leader. A "+
			"working leader is one that is running, is not fenced and knows the current leader epoch.", c.led)
	c.eachAgain("follower-catches-up", "L2", "",
		"As long as the partition has a leader, every running follower must eventually learn the leader's epoch and "+
			"catch up with the leader's log.", c.caughtUp)
	c.eachAgain("joins-isr", "L3", "KAFKA-13858",
		"Every caught-up broker must eventually join the ISR, unless it is down, fenced or shutting down.", c.joined)
	c.eachAgain("pending-resolves", "L4", "KAFKA-14154", "A leader must not wait forever for an ISR change to complete.", nonePending)
	c.eachAgain("produce-answered", "L5", "KAFKA-13091", "A leader must not keep Produce requests waiting forever.", noneWaits)
	c.add(model.CeasingStep("isr-stabilises",
		"Leaders must eventually stop adding lagging followers to the ISR. As an exception, a lagging follower may join if an even slower or equally slow replica already delays commits. This property matters only with `hw_waits_for_caught_up=on`, which makes leaders wait for followers outside the ISR.",
		c.joinsBehind), []string{"L6"}, "KAFKA-19996")
	c.request(&c.list[len(c.list)-1])
	c.request(c.add(model.CeasingStep("isr-settles", "The ISR must eventually stop changing.", isrChanges), nil, "KAFKA-7152"))
	c.each(whileInTime, "fetcher-joins-isr", "", "KAFKA-4485, KAFKA-13790",
		"A follower that keeps up within replica.lag.time.max.ms must eventually join the ISR, even under continuous "+
			"writes. Brokers that are down, fenced or shutting down are exempt.", c.fetches)
	c.again("hw-advances", "L7", "KAFKA-13091",
		"The current leader's high watermark must eventually reach the lowest log end offset among the ISR members. "+
			"The property applies only while the ISR has at least min.insync.replicas members.", c.hwThere)
	c.eachLasting("broker-recovers", "L8", "KAFKA-7414",
		"Every broker must eventually receive the partition's metadata, and then stay running and unfenced. A crash "+
			"loop violates this property.", recovered)
	c.eachAgain("follower-hw-converges", "L9", "",
		"Whenever a follower's high watermark differs from the leader's, the two must eventually become equal.", c.sameHW)
	c.eachAgain("shutdown-completes", "L10", "", "Every controlled shutdown must eventually complete.", stopped)
	c.again("reader-advances", "", "KAFKA-14372",
		"Whenever the consumer falls behind, it must eventually read up to the current leader's high watermark. To "+
			"check this property, add a consumer to the model with `consumer=on`.", c.read)
	c.needs("reader=on")
	c.again("lso-advances", "", "KAFKA-20716",
		"If the current leader's last stable offset falls behind its high watermark, the last stable offset must "+
			"eventually catch up. To check this property, enable transactions (set `transaction_markers` above 0).", c.stable)
	c.needs("markers")
	c.again("elr-recovers", "L12", "KIP-966",
		"An offline partition must eventually get a leader, provided that some eligible leader replica (ELR) is "+
			"running and unfenced.", c.elrBack)
}

// again adds the claim that it is so again and again.
func (c *catalogue) again(name, alias, ref, doc string, so func(*State) bool) {
	c.request(c.add(model.Recurrence(name, doc, so), aliasesOf(alias), ref))
}

// eachAgain adds the claim that it is so of each broker, again and again.
func (c *catalogue) eachAgain(claim, alias, ref, doc string, so func(s *State, b int) bool) {
	c.each(model.Recurrence, claim, alias, ref, doc, so)
}

// eachLasting adds the claim that it is so of each broker from some moment on.
func (c *catalogue) eachLasting(claim, alias, ref, doc string, so func(s *State, b int) bool) {
	c.each(model.Persistence, claim, alias, ref, doc, so)
}

func (c *catalogue) each(kind func(name, doc string, to func(*State) bool) property, claim, alias, ref, doc string,
	so func(s *State, b int) bool) {
	var each []property
	for b := range c.p.Brokers {
		each = append(each, kind(string(name(b)), doc, func(s *State) bool { return so(s, b) }))
	}
	c.request(c.add(model.ForEach(claim, doc, each...), aliasesOf(alias), ref))
}

// aliasesOf are a claim's names in the literature: one, or none.
func aliasesOf(alias string) []string {
	if alias == "" {
		return nil
	}
	return []string{alias}
}

// live are the brokers that run and are not fenced.
func (c *catalogue) live(s *State) (live kafka.Set) {
	for b := range c.p.Brokers {
		if !s.Brokers[b].Down() && !s.Controller.Fenced.Has(b) {
			live |= kafka.Of(b)
		}
	}
	return live
}

func (c *catalogue) led(s *State) bool {
	l, is := c.trueLeader(s)
	live := c.live(s)
	return is && live.Has(l) || (s.Controller.Isr|s.Controller.Elr)&live == 0
}

func (c *catalogue) elrBack(s *State) bool {
	return s.Controller.Leader != kafka.Nobody || s.Controller.Elr&c.live(s) == 0
}

// sameLog reports whether two brokers have the same log, as far back as both go.
func sameLog(a, b *kafka.Broker) bool {
	if a.LocalStart() == b.LocalStart() || a.Log.End != b.Log.End {
		return a.Log == b.Log
	}
	for o := max(a.LocalStart(), b.LocalStart()); o < a.Log.End; o++ {
		if a.Log.Records[o] != b.Log.Records[o] {
			return false
		}
	}
	return true
}

// leaderOf is the true leader, if there is one, of a replica that runs.
func (c *catalogue) leaderOf(s *State, f int) (l int, is bool) {
	l, is = c.trueLeader(s)
	return l, is && !s.Brokers[f].Down() && !s.Controller.Removed.Has(f)
}

func (c *catalogue) caughtUp(s *State, f int) bool {
	l, is := c.leaderOf(s, f)
	x := &s.Brokers[f]
	return !is || l == f || x.Role == kafka.Follower && x.Epoch == s.Controller.Epoch && sameLog(x, &s.Brokers[l])
}

func (c *catalogue) joined(s *State, f int) bool {
	l, is := c.trueLeader(s)
	k := &s.Controller
	return k.Isr.Has(f) || !is || s.Brokers[f].Down() || (k.Fenced | k.ShuttingDown | k.Removed).Has(f) ||
		!sameLog(&s.Brokers[f], &s.Brokers[l])
}

func nonePending(s *State, l int) bool {
	return s.Brokers[l].Role != kafka.Leader || s.Brokers[l].Change.Kind == kafka.NoChange
}

func noneWaits(s *State, l int) bool {
	x, kept := &s.Brokers[l], s.WaitingAt(l)
	return kept == 0 || kept == x.Waiting && x.Role != kafka.Leader
}

// fetches reports whether a broker that can be in the ISR is, whatever its log has.
func (c *catalogue) fetches(s *State, f int) bool {
	_, is := c.trueLeader(s)
	k := &s.Controller
	return k.Isr.Has(f) || !is || s.Brokers[f].Down() || (k.Fenced | k.ShuttingDown | k.Removed).Has(f)
}

// whileInTime is a recurrence for a broker, by its name, that leaders find out of the
// lag window finitely often.
func whileInTime(broker, doc string, to func(*State) bool) property {
	return model.Recurrence(broker, doc, to).If(model.FinitelyOften[State]("LagTimeout * " + broker))
}

func isrChanges(before *State, _ model.Action, after *State) bool {
	return before.Controller.Isr != after.Controller.Isr
}

// joinsBehind reports a step in which a leader takes somebody into the ISR who is
// behind. It is the leader's decision that counts: between that and the controller's
// a lag window may end.
func (c *catalogue) joinsBehind(before *State, a model.Action, after *State) bool {
	return c.newcomerNotAlone(before, a, after) != nil
}

func (c *catalogue) hwThere(s *State) bool {
	l, is := c.trueLeader(s)
	isr := s.Controller.Isr
	if !is || isr.Len() < c.p.ControllerMinIsr(&s.Controller) {
		return true
	}
	least := s.Brokers[l].Log.End
	for b := range c.p.Brokers {
		if isr.Has(b) {
			least = min(least, s.Brokers[b].Log.End)
		}
	}
	return s.Brokers[l].HW >= least
}

func recovered(s *State, b int) bool {
	x := &s.Brokers[b]
	return (x.Role == kafka.Leader || x.Role == kafka.Follower) && x.Boot == kafka.InService && !s.Controller.Fenced.Has(b)
}

func (c *catalogue) sameHW(s *State, f int) bool {
	l, is := c.leaderOf(s, f)
	return !is || s.Brokers[f].HW == s.Brokers[l].HW
}

func stopped(s *State, b int) bool { return !s.Controller.ShuttingDown.Has(b) || s.Brokers[b].Down() }
