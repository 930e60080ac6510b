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
		earlier := r.world.records
		try = func() bool { return r.recoversWithoutTick(^valueSet(0) << earlier) }
	}
	for ticks := range maxWait + 1 {
		if try() {
			return ticks
		}
		r.tick(r.all, 1)
	}
	return 0
}

// recoversWithoutTick reports whether messages alone complete a recovery in which one of newWrites is acknowledged.
func (r *run) recoversWithoutTick(newWrites valueSet) bool {
	hasWritten := false
	for round, quiet := 0, 0; round < maxUntimedRounds && quiet < maxUntimedQuietRounds; round++ {
		before := r.viewsOf(&r.world)
		for _, b := range r.brokers {
			r.exchangeMessages(&r.world, b, 0)
		}
		if quiet++; r.viewsOf(&r.world) != before {
			quiet = 0
		}
		switch problem, leader := r.findObstacle(&r.world, 0, newWrites); {
		case problem == recovered:
			return true
		case problem == lacksAck && !hasWritten:
			hasWritten = r.take(step{op: opProduce, broker: leader})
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
