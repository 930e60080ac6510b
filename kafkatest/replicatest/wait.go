package replicatest

import "strings"

const (
	// maxWait is the most ticks for which measureWait lets a step wait. One wait can span several timers.
	maxWait = 100

	// These constants limit the rounds of messages between two ticks of such a wait.
	maxUntimedRounds      = 24
	maxUntimedQuietRounds = maxHandshake + 3 // A fetch, a request and its response follow the handshake.
)

// waitSchedules need every kind of progress that a timer can delay: a shrink, an election, a truncation,
// an expansion, a commit, a retry and a restart. The first leader is b1.
var waitSchedules = []string{
	"produce b1; shrink b2 leader=b1; alter-partition b1; expire b1; settle",
	"shrink b2 leader=b1; lose-request b1; answer b1; alter-partition b1",
	"kill b1; settle",
}

// measureWait runs waitSchedules, in which each step waits until it is possible. It returns the longest wait in ticks,
// which is 0 if the code needs no timer.
//
// The other schedules cannot wait in that way. Their next step is often possible at once, but shows
// the bug only if a timer has already sent a request or moved the high watermark. A long fixed wait would
// slow down every check.
func (c *cluster) measureWait() (longest int) {
	names := c.renamings(1, c.newRun().view(Controller).leader)[0]
	for _, text := range waitSchedules {
		steps := parseSchedule("a built-in schedule", strings.Split(text, ";")).steps
		// A periodic timer may be partly elapsed. One of these delays lets it fire just before the last step.
		for delay := 0; delay <= longest; delay++ {
			r := c.newRun()
			for i, s := range steps {
				if i == len(steps)-1 {
					r.tick(c.all, delay)
				}
				longest = max(longest, r.waitFor(names.step(s)))
			}
		}
	}
	return longest
}

// waitFor ticks until it can take a step, and returns the number of ticks. It returns 0 if ticks do not help.
func (r *run) waitFor(s step) int {
	try := func() bool { return r.take(s) }
	if s.op.isRecovery() {
		p := pendingWrite{values: ^valueSet(0) << r.world.records}
		try = func() bool { return r.recoversWithoutTick(&p) }
	}
	for ticks := range maxWait + 1 {
		if try() {
			return ticks
		}
		r.tick(r.all, 1)
	}
	return 0
}

// A pendingWrite is the write whose acknowledgment completes a recovery. A leader may reject it until a timer fires, so it is
// repeated after each tick, but only until the leader appends it. A slow follower would never catch up with more writes.
type pendingWrite struct {
	values     valueSet // that the write can have
	isAppended bool
}

// recoversWithoutTick reports whether messages alone complete a recovery.
func (r *run) recoversWithoutTick(p *pendingWrite) bool {
	hasWritten := p.isAppended
	for round, quiet := 0, 0; round < maxUntimedRounds && quiet < maxUntimedQuietRounds; round++ {
		before := r.viewsOf(&r.world)
		for _, b := range r.brokers {
			r.exchangeMessages(&r.world, b, 0)
		}
		if quiet++; r.viewsOf(&r.world) != before {
			quiet = 0
		}
		switch problem, leader := r.findObstacle(&r.world, 0, p.values); {
		case problem == recovered:
			return true
		case problem == lacksAck && !hasWritten:
			log := r.view(leader).log
			hasWritten = r.take(step{op: opProduce, broker: leader})
			p.isAppended = r.view(leader).log != log
		}
	}
	return false
}

// tick gives each of some brokers a number of Tick events.
func (r *run) tick(brokers brokerSet, count int) {
	members := brokers.members()
	for range count {
		for _, b := range members {
			r.take(step{op: opTick, broker: b})
		}
	}
}
