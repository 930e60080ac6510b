package replicatest_test

import (
	"fmt"
	"testing"

	"mc/internal/test/testtier"
	"mc/kafkatest/replicatest"
	"mc/kafkatest/replicatest/internal/rlog"
)

// timer makes a broker wait for a number of ticks. The result handles the events of one broker.
type timer func(node replicatest.Node, ticks int) func(replicatest.Event)

// periodic passes only every nth tick to the broker.
func periodic(node replicatest.Node, n int) func(replicatest.Event) {
	count := 0
	return func(event replicatest.Event) {
		if _, isTick := event.(replicatest.Tick); isTick {
			if count++; count%n != 0 {
				return
			}
		}
		node.Handle(event)
	}
}

// backoff lets a follower fetch only some ticks after it has learned of a leader epoch.
func backoff(node replicatest.Node, ticks int) func(replicatest.Event) {
	remaining := 0
	return func(event replicatest.Event) {
		switch event.(type) {
		case replicatest.Tick:
			remaining--
		case replicatest.Fetch:
			if remaining > 0 {
				return
			}
		}
		epoch := node.State().Epoch
		if node.Handle(event); node.State().Epoch != epoch {
			remaining = ticks
		}
	}
}

// postponed handles each event of the type E some ticks after its arrival.
func postponed[E replicatest.Event](node replicatest.Node, ticks int) func(replicatest.Event) {
	now, due := 0, map[int][]replicatest.Event{}
	return func(event replicatest.Event) {
		switch event.(type) {
		case E:
			due[now+ticks] = append(due[now+ticks], event)
			return
		case replicatest.Crash:
			clear(due)
		case replicatest.Tick:
			now++
			for _, earlier := range due[now] {
				node.Handle(earlier)
			}
		}
		node.Handle(event)
	}
}

func withHandler(node replicatest.Node, handle func(replicatest.Event)) replicatest.Node {
	return &wrapper{node: node, handle: func(_ *wrapper, event replicatest.Event) { handle(event) }}
}

// slowDesign is a design with a timer.
type slowDesign struct {
	name   string
	design rlog.Design
	timer  timer
	bug    rlog.Bug // The traces and schedules find this bug only if they wait for the timer.
}

var slowDesigns = []slowDesign{
	{"sessionless", sessionless(""), periodic, rlog.JoinsBelowEpochStart},
	{"isr", rlog.Design{TimedISR: true}, periodic, rlog.AppliesRepeatedMetadata},
	{"commit", rlog.Design{TimedHW: true}, periodic, rlog.JoinsBelowHW},
	{"fetch", rlog.Design{}, backoff, rlog.LowersHW},
	{"lag", rlog.Design{}, postponed[replicatest.Lag], rlog.JoinsBelowEpochStart},
	{"metadata", rlog.Design{}, postponed[replicatest.Metadata], rlog.AppliesPendingShrink},
	{"retry", rlog.Design{}, postponed[replicatest.Timeout], rlog.RevertsAfterRetry},
}

// maxTicks is the longest timer that the guide allows.
const maxTicks = 30

func (s slowDesign) config(ticks int, bug rlog.Bug) replicatest.Config {
	s.design.Bug = bug
	config := defaults(s.design)
	config.Walks, config.NoExhaustiveSearch = 20, true // The timers are in closures.
	config.New = withoutElect(func(env *replicatest.Env) replicatest.Node {
		node := s.design.New(env)
		if env.ID == replicatest.Controller {
			return node
		}
		return withHandler(node, s.timer(node, ticks))
	})
	return config
}

func TestCodeWithoutTimersNeedsNoWait(t *testing.T) {
	for _, design := range []rlog.Design{{}, {EpochLookup: true, EpochMarker: true, PeriodicCheckpoint: true, FixedElections: true}} {
		for brokers := 2; brokers <= 5; brokers++ {
			config := defaults(design)
			config.Brokers = brokers
			if wait := replicatest.MeasureWait(config); wait != 0 {
				t.Errorf("%d brokers with %+v wait for %d ticks", brokers, design, wait)
			}
		}
	}
}

func TestWaitCoversEachTimer(t *testing.T) {
	testtier.Long(t)
	for _, s := range slowDesigns {
		for _, ticks := range testtier.Pick([]int{1, 4}, []int{1, 2, 3, 4, 7, maxTicks}) {
			// An expansion by two followers takes two periods.
			if wait := replicatest.MeasureWait(s.config(ticks, "")); wait < ticks || wait > 2*ticks {
				t.Errorf("the %s timer has %d ticks, but the wait has %d", s.name, ticks, wait)
			}
		}
	}
}

// The wait for the shrink lets a part of the longer period elapse.
func TestWaitCoversPartlyElapsedPeriod(t *testing.T) {
	s := slowDesign{design: rlog.Design{NoSessions: true, NoELR: true, TimedHW: true}}
	s.timer = func(node replicatest.Node, ticks int) func(replicatest.Event) {
		return postponed[replicatest.Lag](withHandler(node, periodic(node, ticks)), 2)
	}
	if wait := replicatest.MeasureWait(s.config(5, "")); wait != 5 {
		t.Errorf("the wait has %d ticks, want 5", wait)
	}
}

func TestSchedulesWaitForTimers(t *testing.T) {
	testtier.Long(t)
	for _, s := range slowDesigns {
		for _, ticks := range testtier.Pick([]int{3}, []int{3, 7, maxTicks}) {
			t.Run(fmt.Sprint(s.name, "/", ticks), func(t *testing.T) {
				if !replicatest.FailsWithoutWalks(s.config(ticks, s.bug)) {
					t.Errorf("no trace or schedule fails although %s", s.bug)
				}
			})
		}
	}
}

// The recovery check must not take a timer for a stall.
func TestSlowDesignsPass(t *testing.T) {
	testtier.Long(t)
	for _, s := range testtier.Pick(slowDesigns[:1], slowDesigns) {
		t.Run(s.name, func(t *testing.T) { passes(t, s.config(testtier.Pick(13, maxTicks), "")) })
	}
}

func TestRerunWaitsForTimers(t *testing.T) {
	testtier.Long(t)
	isr := slowDesign{design: rlog.Design{TimedISR: true}, timer: periodic}
	t.Setenv("MC_STEPS", "expire b3; settle")
	passes(t, isr.config(14, ""))
	fails(t, isr.config(1000, ""), "b3 never joins the controller's ISR")
}

// throttled lets a follower fetch once in a number of ticks.
func throttled(node replicatest.Node, ticks int) func(replicatest.Event) {
	remaining := 0
	return func(event replicatest.Event) {
		switch event.(type) {
		case replicatest.Tick:
			remaining--
		case replicatest.Fetch:
			if remaining > 0 {
				return
			}
			remaining = ticks
		}
		node.Handle(event)
	}
}

// Such a follower cannot catch up if the measurement writes after every tick.
func TestThrottledFollowerPasses(t *testing.T) {
	testtier.Long(t)
	passes(t, slowDesign{timer: throttled}.config(8, ""))
}
