package dataloss

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"pgregory.net/rapid"

	"mc/internal/test/proptest"
)

const (
	replicated = "write fetch2 fetch3 fetch2 fetch3 "
	// Broker 3 lacks the committed offsets 1 and 2.
	behind   = replicated + "stop3 write write fetch2 "
	incident = behind + "stop2 stop1 start3 unclean3 write start1 start2 fetch1 fetch2 move1 "
)

func TestScenarios(t *testing.T) {
	for _, c := range []struct{ name, script, want string }{
		{"leader change under load", replicated + "write move2 write move3", "no loss seen"},
		{"leader crashes for good", replicated + "write crash1 write", "no loss seen"},
		{"full restart", replicated + "stop3 stop2 stop1 start2 start1 start3", "no loss seen"},
		{"topic re-created", replicated + "move2 move1 recreate write move2 move3 move1", "no loss seen"},
		{"follower's disk replaced", replicated + "move2 crash1 wipe1 start1 fetch1 move1", "no loss seen"},
		{"harmless unclean election", replicated + "stop3 stop2 stop1 start3 unclean3 start1 fetch1", "no loss seen"},
		{"unclean election after a crash", replicated + "stop3 stop2 crash1 start3 unclean3 start1 fetch1", "unknown"},
		{"re-creation with a broker down", "move2 recreate write fetch2 fetch3 crash2 move3", "no loss seen"},
		{"outage before re-creation", "stop1 start1 crash2 stop3 start3 start2 write fetch1 fetch2 recreate", "no loss seen"},
		{"unclean election", incident, "lost 1-2@2"},
		{"loss before re-creation", incident + "recreate write", "lost 1-2@2"},
		{"stale high watermark", behind + "crash2 crash1 start3 unclean3 start1", "unknown 1-2?@2"},
		{"partly stale high watermark", behind + "checkpoint1 crash2 write crash1 start3 unclean3 start1", "lost 1-2@2 3-3?@2"},
		{"old leader never returns", behind + "crash2 crash1 start3 unclean3", "unknown"},
		{"proof without a truncation", behind + "move2 crash1 crash2 start3 unclean3", "lost 1-2@3"},
		{"longer but divergent leader", replicated + "write write crash1 write fetch3 stop3 stop2 start1 unclean1 start2", "lost 1-1@3"},
		{"last replica's disk replaced", replicated + "stop2 stop3 crash1 wipe1 start1 start2", "lost 0-0@2"},
		{"replaced disk without a witness", "stop2 stop3 write crash1 wipe1 start1 start2 start3", "unknown"},
	} {
		for _, s := range []style{{}, {old: true}, {coarse: true, console: true}, {zones: true}} {
			if _, p := newCluster(s).run(c.script).analyze(t); summary(p) != c.want {
				t.Errorf("%s, %+v: got %s %v, want %s", c.name, s, summary(p), p.Gaps, c.want)
			}
		}
	}
}

func TestLargeOffsets(t *testing.T) {
	if _, p := newCluster(style{base: 9e12}).run(incident).analyze(t); summary(p) != "lost 9000000000001-9000000000002@2" {
		t.Error(summary(p))
	}
}

func TestTruncationsThatProveNoLoss(t *testing.T) {
	const truncation = "[UnifiedLog partition=t-0, dir=/d] Truncating to offset 1"
	const warning = "[ReplicaFetcher replicaId=1, leaderId=2, fetcherId=0] Truncating t-0 to offset 1 below high watermark 2"
	for _, c := range []struct {
		want  Verdict
		lines []string
	}{
		{NoLossSeen, []string{"[UnifiedLog partition=__cluster_metadata-0, dir=/d] Truncating to offset 0"}},
		{NoLossSeen, []string{"Created log for partition t-0 in /e/t-0.0123456789abcdef0123456789abcdef-future with properties {}", "[UnifiedLog partition=t-0, dir=/e] Truncating to offset 0"}},
		{NoLossSeen, []string{"Kafka version: 3.2.3", warning, truncation}},
		{Lost, []string{"Kafka version: 4.3.1", warning, truncation}},
		{Unknown, []string{"[UnifiedLog partition=t-0, dir=/d] Truncating the log at 0"}},
		{Unknown, []string{"Truncating to offset 0"}},
	} {
		sim := newCluster(style{}).run(replicated + "write move2")
		for _, line := range c.lines {
			sim.log(1, "server", "%s", line)
		}
		if _, p := sim.analyze(t); p.Verdict != c.want {
			t.Errorf("%q: got %s %v, want %s", c.lines, summary(p), p.Gaps, c.want)
		}
	}
}

func randomCluster(t *rapid.T, steps string) *cluster {
	var all []string
	for step := range strings.SplitSeq(steps, ",") {
		for _, id := range []string{"1", "2", "3"} {
			all = append(all, strings.ReplaceAll(step, "#", id))
		}
	}
	flag := func(name string) bool { return rapid.Bool().Draw(t, name) }
	c := newCluster(style{old: flag("old"), coarse: flag("coarse"), zones: flag("zones"), console: flag("console"), minISR2: flag("minISR2")})
	for range 3 {
		c.run(strings.Join(rapid.SliceOfN(rapid.SampledFrom(all), 0, 30).Draw(t, "steps"), " "))
	}
	return c
}

const routineSteps = "write,stop#,safely#,start#,fetch#,write fetch1 fetch2 fetch3,move#,lag#,checkpoint#,rotate,recreate"

func TestRoutineOperationsAreCleared(t *testing.T) {
	proptest.CheckN(t, 100, func(t *rapid.T) {
		c := randomCluster(t, routineSteps).run("start1 start2 start3")
		_, p := c.analyze(t)
		if p.Verdict == Unknown { // TestCrashJustAfterAJoinIsDoubted shows the only acceptable reason.
			_, p = c.withPauses().analyze(t)
		}
		if p.Verdict != NoLossSeen || len(c.lost) > 0 {
			t.Fatalf("got %s %v, lost %v", summary(p), p.Gaps, c.lost)
		}
	})
}

// withPauses repeats the steps of c, with a pause after each ISR expansion.
func (c *cluster) withPauses() *cluster {
	s := c.style
	s.patient = true
	return newCluster(s).run(strings.Join(c.history, " "))
}

// Without KIP-903, a replica can join the ISR because of a fetch from before its crash.
// If the leader crashes just afterwards, the logs cannot rule that out.
func TestCrashJustAfterAJoinIsDoubted(t *testing.T) {
	c := newCluster(style{}).run("stop2 move3 safely1 start1 fetch1 safely3 start2 start3")
	if _, p := c.analyze(t); p.Verdict != Unknown {
		t.Errorf("got %s, want unknown", summary(p))
	}
	if _, p := c.withPauses().analyze(t); p.Verdict != NoLossSeen {
		t.Errorf("with a pause after the join: got %s %v", summary(p), p.Gaps)
	}
}

func TestVerdictsAgreeWithTheSimulator(t *testing.T) {
	verdicts := map[Verdict]int{}
	proptest.CheckUntil(t, 200, func() bool { return len(verdicts) == 4 }, func(t *rapid.T) {
		c := randomCluster(t, "start# unclean#,write crash1 stop2 crash3,"+routineSteps+",crash#,cut#,wipe#,start# elr#")
		_, p := c.analyze(t)
		verdicts[p.Verdict]++
		c.checkLosses(t, p)
		if len(c.lost) > 0 && p.Verdict == NoLossSeen {
			t.Fatalf("no loss seen, but lost %v", c.lost)
		}

		// A missing file may hide the proof, but it must not clear the partition
		// if the logs go on after it.
		c.run("rotate start1 start2 start3 fetch1 fetch2 fetch3 move1 move2")
		delete(c.files, rapid.SampledFrom(slices.Sorted(maps.Keys(c.files))).Draw(t, "missing"))
		_, p = c.analyze(t)
		if len(c.lost) > 0 && p.Verdict == NoLossSeen || len(c.lost) == 0 && p.Verdict == Lost {
			t.Fatalf("with a file missing: got %s, lost %v", summary(p), c.lost)
		}
	})
	if len(verdicts) != 4 {
		t.Errorf("the runs gave only %v", verdicts)
	}
}

func (c *cluster) checkLosses(t failer, p *Partition) {
	for _, f := range p.Findings {
		for offset := f.First; f.Class == Committed && offset <= f.Last; offset++ {
			if !c.lost[offset] && !slices.Contains(c.gone(), offset) {
				t.Fatalf("got %s, but lost only %v", summary(p), c.lost)
			}
		}
	}
}

func TestReassignmentOfTheOnlyISRMember(t *testing.T) {
	c := newCluster(style{}).run(replicated + "lag2 lag3")
	c.log(1, "server", "Log for partition t-0 is renamed to /d/t-0.0123456789abcdef0123456789abcdef-delete and is scheduled for deletion")
	c.brokers[1].down, c.isr = true, []int{2}
	c.elect(2)
	if _, p := c.analyze(t); p.Verdict != NoLossSeen {
		t.Errorf("got %s %v", summary(p), p.Gaps)
	}
}

// The broker resumes its old role with a shortened log before it is replaced.
func TestRestartWithinTheSession(t *testing.T) {
	c := newCluster(style{}).run(replicated + "move2")
	c.brokers[2].records = nil
	c.open(2)
	c.takeRole(2)
	c.isr = []int{1, 3}
	c.elect(1)
	if _, p := c.run("fetch2 move2").analyze(t); p.Verdict != NoLossSeen {
		t.Errorf("got %s %v", summary(p), p.Gaps)
	}
}

func TestBrokerMissesTheLastElection(t *testing.T) {
	for message, want := range map[string]Verdict{"shut down completed": NoLossSeen, "is running": Unknown} {
		c := newCluster(style{}).run(replicated)
		c.log(3, "server", "[BrokerServer id=3] %s", message)
		c.brokers[3].down = true
		if _, p := c.run("stop1").analyze(t); p.Verdict != want {
			t.Errorf("%s: got %s %v", message, summary(p), p.Gaps)
		}
	}
}

func TestReplacedDiskInAMissingFile(t *testing.T) {
	for _, s := range []style{{}, {old: true}} {
		c := newCluster(s).run("stop2 stop3 write crash1 wipe1 rotate start1 start2 start3")
		delete(c.files, "k1/server.log.1")
		if _, p := c.analyze(t); p.Verdict != Unknown {
			t.Errorf("%+v: got %s", s, summary(p))
		}
	}
}

func TestLossIsReportedOnceWithoutTruncations(t *testing.T) {
	c := newCluster(style{}).run(strings.Replace(incident, "stop2", "fetch2 stop2", 1))
	maps.DeleteFunc(c.files, func(name string, _ *fstest.MapFile) bool { return strings.Contains(name, "server") })
	if _, p := c.analyze(t); summary(p) != "lost 1-2@2" {
		t.Error(summary(p))
	}
}

func TestTruncationOfALeaderWhoseDemotionIsMissing(t *testing.T) {
	c := newCluster(style{}).run("write crash1 stop2 crash3 start1 unclean1 write crash1 start2 unclean2 rotate start1 rotate start3 fetch1 fetch3 move1 move2")
	delete(c.files, "k1/state-change.log.1")
	if _, p := c.analyze(t); p.Verdict != Unknown {
		t.Error(summary(p))
	}
}
