package replicatest

import "slices"

// ownSchedules have situations that no built-in trace has, and that a walk seldom meets. The first leader is b1.
var ownSchedules = []struct{ name, steps string }{
	// b3 truncates a record while its fetch is in flight, and the old leader then leads again.
	{"late-fetch-after-expiry", "produce b1; replicate b3; delay-fetch b3; expire b3; expire b1 elects=b2; learn b2; learn b3; replicate b3; " +
		"expire b2; reconnect b1; reconnect b3; learn b1; deliver-fetch b3; alter-partition b1; answer b1"},
	{"late-fetch-after-election", "produce b1; replicate b3; delay-fetch b3; elect b2; learn b2; learn b3; replicate b3; " +
		"elect b1; learn b1; learn b2; deliver-fetch b3; replicate b2; replicate b2"},
	{"late-fetch-after-rejoin", "produce b1; replicate b3; delay-fetch b3; expire b1 elects=b2; reconnect b1; learn b1; learn b2; learn b3; " +
		"replicate b3; replicate b1; replicate b1; alter-partition b2; expire b2 elects=b1; learn b1; produce b1; deliver-fetch b3"},

	// A fetch with an older offset arrives after a commit in the same epoch.
	{"late-fetch-after-commit", "produce b1; delay-fetch b3; replicate b3; replicate b3; replicate b2; replicate b2; deliver-fetch b3"},

	// A follower gets a response from its previous leader.
	{"late-response", "produce b1; fetch b3; expire b1 elects=b2; learn b2; learn b3; respond b3; produce b2; replicate b3; replicate b3"},

	// That response demands a truncation, and arrives after a later leader has committed a record in that place.
	{"late-truncation-after-election", "produce b1; replicate b3; elect b2; learn b2; learn b3; fetch b3; " +
		"elect b1; learn b1; learn b2; learn b3; replicate b3; replicate b2; replicate b2; respond b3"},
	{"late-truncation-after-expiry", "produce b1; replicate b3; expire b1 elects=b2; reconnect b1; learn b1; learn b2; learn b3; fetch b3; " +
		"replicate b1; replicate b1; alter-partition b2; expire b2 elects=b1; learn b1; learn b3; produce b1; " +
		"replicate b3; replicate b3; replicate b3; respond b3"},

	// The follower's log is the same as when it sent the request, so only the leader epoch shows that the response is stale.
	{"late-truncation-of-unchanged-log", "produce b1; replicate b3; expire b3; expire b1 elects=b2; reconnect b3; learn b2; learn b3; fetch b3; " +
		"expire b2; reconnect b1; learn b1; learn b3; replicate b3; alter-partition b1; answer b1; respond b3"},

	// b3 copies a record of epoch 0 from the leader of epoch 1. It then leads, and must tell b1 where epoch 0 ends.
	{"older-epoch-after-election", "produce b1; replicate b2; elect b2; learn b1; learn b2; learn b3; replicate b3; replicate b3; " +
		"replicate b1; elect b3; learn b3; learn b1; replicate b1; elect b1; learn b1"},
	{"older-epoch-after-expiry", "produce b1; replicate b2; expire b1 elects=b2; reconnect b1; learn b1; learn b2; learn b3; " +
		"replicate b3; replicate b3; replicate b1; alter-partition b2; answer b2; " +
		"expire b2 elects=b3; learn b3; learn b1; replicate b1; expire b3 elects=b1; learn b1"},

	// The controller has added b2 to the ISR, but the leader learns only that its retry is rejected.
	{"lost-answer", "expire b2; reconnect b2; learn b1; learn b2; replicate b2; alter-partition b1; lose-answer b1; " +
		"alter-partition b1; answer b1; produce b1; replicate b3; replicate b3"},

	// The leader gets metadata that it knows from a response, while the request to add b3 is pending.
	{"repeated-metadata", "shrink b3 leader=b1; alter-partition b1; answer b1; replicate b3; learn b1; shrink b3 leader=b1; " +
		"produce b1; replicate b2; replicate b2; alter-partition b1"},

	// b3 lags while the request to add b2 is pending.
	{"lag-during-expansion", "expire b2; reconnect b2; learn b1; learn b2; replicate b2; shrink b3 leader=b1; " +
		"produce b1; replicate b3; replicate b3; alter-partition b1"},

	// The controller gets the request to add b2 while b2 is down.
	{"late-expansion", "expire b2; reconnect b2; learn b1; learn b2; produce b1; replicate b2; replicate b2; replicate b3; replicate b3; " +
		"power-failure b2 keeps=0; expire b2; alter-partition b1; answer b1; restart b2"},

	// The last ISR member crashes before it learns of a commit, first with an ELR and then without one.
	{"last-member-restarts", commitAndShrink + "kill b2; expire b2; restart b2; learn b2"},
	{"last-leader-restarts", commitAndShrink + "kill b3; restart b3; kill b2; expire b2; restart b2; learn b2"},

	// The leader loses its last followers while a write waits. It learns of that from the response, or from the metadata.
	{"shrink-by-response", "min-isr 1; " + writeAndShrink + "answer b1; quiesce hold=b2,b3"},
	{"shrink-by-metadata", "min-isr 1; " + writeAndShrink + "learn b1; quiesce hold=b2,b3"},

	// The controller removes fenced followers while a write waits for them.
	{"shrink-by-expiry", "produce b1; replicate b2; replicate b2; expire b3; learn b1; quiesce hold=b3"},
	{"last-followers-expire", "min-isr 1; produce b1; expire b2; expire b3; learn b1; quiesce hold=b2,b3"},

	// The only ISR member restarts after a commit, and no follower fetches. The crash needs 1 as the first of Config.MinISR.
	{"only-member-restarts", "min-isr 1; " + writeAndShrink + "answer b1; learn b1; kill b1; quiesce hold=b2,b3"},

	// The controller puts b2 in the ELR under a raised min ISR, while the leader still commits under the old one.
	{"min-isr-raised-before-expiry", "min-isr 1; expire b3; learn b1; produce b1; min-isr to=2; expire b2; learn b1; " + electB2},
	{"min-isr-raised-before-shrink", "min-isr 1; expire b3; learn b1; produce b1; shrink b2 leader=b1; min-isr to=2; " +
		"alter-partition b1; answer b1; " + electB2},

	// The leader commits alone under a lowered min ISR, so b2 must leave the ELR.
	{"min-isr-lowered", "min-isr 2; expire b3; expire b2; reconnect b2; min-isr to=1; learn b1; produce b1; " + electB2},
}

const (
	commitAndShrink = "produce b1; replicate b2; replicate b2; replicate b3; replicate b3; expire b1 elects=b2; expire b3; "
	writeAndShrink  = "produce b1; shrink b2,b3 leader=b1; alter-partition b1; "
	electB2         = "reconnect b2; expire b1 elects=b2; learn b2"
)

// ownScheduleBrokers is the number of brokers that ownSchedules use.
const ownScheduleBrokers = 3

// followOwn runs a schedule in several ways, and gives each run to judge.
func (c *cluster) followOwn(steps []step, judge func(*run)) {
	changesMinISR := slices.ContainsFunc(steps, func(s step) bool { return s.op == opSetMinISR })
	if len(c.brokers) < ownScheduleBrokers || changesMinISR && c.config.MinISRChanges == 0 {
		return
	}
	for _, names := range c.renamings(1, c.newRun().view(Controller).leader) {
		for _, p := range c.paces() {
			f := c.newFollower(names, p)
			unused := c.all &^ names.set(firstBrokers(ownScheduleBrokers))
			f.leaveOut(unused)
			recovery := p.recovery()
			for _, s := range steps {
				if s.op.isRecovery() {
					recovery = step{op: s.op, arg: uint8(names.set(brokerSet(s.arg)) | unused)}
					break
				}
				f.takeRenamed(s)
			}
			c.settle(&f.world, recovery, nil)
			judge(f.run)
		}
	}
}

func (f *follower) takeRenamed(s step) {
	switch s = f.names.step(s); s.op {
	case opReplicate, opFetch:
		f.shakeHands(s.broker)
	case opLearn:
		f.isNew |= only(s.broker)
	}
	f.take(s)
}
