package dataloss

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"mc/internal/test/proptest"
	"mc/internal/test/testtier"
)

// state gives the summary of p and its state at the end of the logs.
func state(p *Partition) string {
	s := summary(p)
	if r := p.Risk; r != nil && r.First <= r.Last {
		s += fmt.Sprintf(", risk %d-%d", r.First, r.Last)
	}
	if len(p.Preserve) > 0 {
		s += fmt.Sprint(", preserve ", p.Preserve)
	}
	if p.Offline {
		s += ", offline"
	}
	return s
}

func TestEndOfAnIncident(t *testing.T) {
	const (
		// Brokers 2 and 3 have offset 0. Broker 1 logs high watermark 3.
		lone  = replicated + "stop2 stop3 write write stop1 boot1 stop1 "
		wiped = lone + "wipe1 boot1 "
	)
	for _, c := range []struct{ name, script, want, cause string }{
		{"the only complete copy is down", lone + "boot2", "at risk, risk 1-2, preserve [1], offline", "No in-sync replica is running"},
		{"it returns intact", lone + "boot1", "no loss seen, offline", ""},
		{"it returns after a crash", replicated + "stop2 stop3 write crash1 boot1", "unknown, offline", ""},
		{"it returns empty", wiped, "lost 1-2, risk 0-0, preserve [2 3], offline", "Broker 1 restarted at 2026-03-02"},
		{"it returns empty and restarts again", replicated + "stop2 crash3 write stop1 wipe1 boot1 stop1 boot1", "at risk, risk 0-0, preserve [2 3], offline", "with an empty disk"},
		{"a crashed follower may have everything", replicated + "crash2 stop3 write stop1 boot1 stop1 wipe1 boot1", "at risk, risk 0-1, preserve [2 3], offline", "with an empty disk"},
		{"the empty replica is elected", wiped + "elect1", "lost 0-2@2, preserve [2 3]", "with an empty disk"},
		{"the followers truncate", wiped + "elect1 start2 start3", "lost 0-2@2", "with an empty disk"},
		{"a follower is elected instead", wiped + "stop1 start2 unclean2 start1 start3", "lost 1-2@2", "with an empty disk"},
		{"nothing was written in between", replicated + "move2 move1 stop2 stop3 stop1 wipe1 boot1", "at risk, risk 0-0, preserve [2 3], offline", "with an empty disk"},
		{"a follower returns empty", replicated + "move2 stop3 wipe3 start3", "no loss seen", ""},
		{"the old leader is still down", behind + "stop2 write write stop1 boot1 stop1 start3 unclean3", "lost 1-4@2, preserve [1 2]", "Broker 3 became leader"},
	} {
		for _, s := range []style{{life: true}, {life: true, coarse: true, console: true}} {
			_, p := newCluster(s).run(c.script).analyze(t)
			if state(p) != c.want || !strings.Contains(p.Cause, c.cause) || (c.cause == "") != (len(p.Actions) == 0) {
				t.Errorf("%s, %+v:\n got %s; %q %q %v\nwant %s", c.name, s, state(p), p.Cause, p.Actions, p.Gaps, c.want)
			}
		}
	}
}

func TestShortenedFollowerIsReported(t *testing.T) {
	_, p := newCluster(style{life: true}).run(replicated + "move2 stop3 wipe3 start3").analyze(t)
	if len(p.Shortened) != 1 || p.Shortened[0].Broker != 3 || p.Shortened[0].Before != 1 || p.Shortened[0].After != 0 {
		t.Errorf("got %+v", p.Shortened)
	}
}

// TestEveryStepAgainstTheSimulator analyzes the logs after each step.
func TestEveryStepAgainstTheSimulator(t *testing.T) {
	testtier.Long(t)
	var steps []string
	for step := range strings.SplitSeq("write,stop#,crash#,start#,boot#,elect#,unclean#,fetch#,write fetch1 fetch2 fetch3,move#,lag#,checkpoint#,wipe#,stop# wipe# boot#", ",") {
		for _, id := range []string{"1", "2", "3"} {
			steps = append(steps, strings.ReplaceAll(step, "#", id))
		}
	}
	proptest.CheckN(t, 60, func(t *rapid.T) {
		c := newCluster(style{life: true, coarse: rapid.Bool().Draw(t, "coarse")})
		c.log(simController, "controller", "[ControllerServer id=%d] Starting controller", simController)
		c.run(replicated)
		for range 30 {
			_, p := c.run(rapid.SampledFrom(steps).Draw(t, "step")).analyze(t)
			c.checkLosses(t, p)
			if len(c.gone())+len(c.lost) > 0 && p.Verdict == NoLossSeen {
				t.Fatalf("no loss seen, but %v are gone and %v are lost", c.gone(), c.lost)
			}
			if p.Risk != nil && c.leader > 0 {
				t.Fatalf("got %s, but broker %d leads", state(p), c.leader)
			}
		}
	})
}

func TestPeriodKeepsEarlierEvidence(t *testing.T) {
	c := newCluster(style{life: true}).run(replicated + "stop2 stop3 write write stop1 boot1 stop1")
	mark := func() string {
		c.now = c.now.Add(time.Minute)
		defer c.log(simController, "controller", "[QuorumController id=%d] Idle", simController)
		return c.now.Add(-30 * time.Second).Format(time.DateTime)
	}
	beforeWipe := mark()
	c.run("wipe1 boot1")
	afterWipe := mark()
	check := func(o Options, want string, earlier bool) {
		t.Helper()
		r, err := AnalyzeFS(t.Context(), c.files, o)
		if err != nil {
			t.Fatal(err)
		}
		if p := r.Partitions[0]; state(p) != want || p.LostEarlier != earlier {
			t.Errorf("%+v: got %s %v, lost earlier: %v; want %s", o, state(p), p.Gaps, p.LostEarlier, want)
		}
	}
	const during = "lost 1-2, risk 0-0, preserve [2 3], offline"
	check(Options{Since: beforeWipe}, during, false)
	check(Options{Since: afterWipe}, during, false)
	c.run("elect1")
	check(Options{Since: mark()}, "lost 0-2@2, preserve [2 3]", false)
	c.run("start2 start3 fetch2 fetch3")
	check(Options{Since: mark()}, "no loss seen", true)
	check(Options{Until: beforeWipe}, "at risk, risk 1-2, preserve [1], offline", false)
	check(Options{Until: afterWipe}, during, false)
}

func TestExpiredRecordsAreNotLost(t *testing.T) {
	for start, want := range map[int]string{2: "lost 2-2@2", 3: "unknown"} {
		c := newCluster(style{life: true}).run(replicated + "stop2 stop3 write write")
		for id := 1; id <= 3; id++ {
			c.log(id, "server", "[UnifiedLog partition=t-0, dir=/d] Incremented log start offset to %d due to segment deletion", start)
		}
		c.log(1, "state-change", "[Broker id=1] Follower t-0 starts at leader epoch 1 from offset 3 with partition epoch 3 and high watermark 3. Current leader is -1.")
		if _, p := c.run("stop1 wipe1 start1").analyze(t); summary(p) != want {
			t.Errorf("log start %d: got %s, want %s", start, summary(p), want)
		}
	}
}

// After a restart of all nodes, a leader can continue in its old epoch.
func TestLeaderResumesWithAnEmptyLog(t *testing.T) {
	c := newCluster(style{}).run(replicated + "stop2 stop3 write write stop1 start1")
	c.brokers[1] = simBroker{absent: true}
	c.open(1)
	c.takeRole(1)
	c.committed = nil
	if _, p := c.run("write write write write stop1 start1").analyze(t); summary(p) != "lost 0-2" {
		t.Error(summary(p))
	}
}

func TestShutdownOfAllNodes(t *testing.T) {
	r, p := newCluster(style{life: true}).run(replicated + "move2 stop3 write stop1 stop2").analyze(t)
	if state(p) != "no loss seen" || !strings.Contains(fmt.Sprint(r.Caveats), "shutdown of all nodes") {
		t.Errorf("got %s %v %v", state(p), p.Gaps, r.Caveats)
	}
}

func TestLowerBounds(t *testing.T) {
	for script, atLeast := range map[string]bool{
		behind + "stop2 stop1 start3 unclean3 start1":                     false,
		behind + "checkpoint1 crash2 write crash1 start3 unclean3 start1": true,
		behind + "move2 crash1 crash2 start3 unclean3":                    true,
	} {
		if _, p := newCluster(style{}).run(script).analyze(t); p.Verdict != Lost || p.Findings[0].AtLeast != atLeast {
			t.Errorf("%s: got %+v", script, p.Findings)
		}
	}
}

func TestEveryReleaseIsListed(t *testing.T) {
	c := newCluster(style{})
	for id, release := range []string{"3.7.1", "3.8.1", "3.7.1"} {
		c.log(id+1, "server", "Kafka version: %s", release)
	}
	if r, _ := c.analyze(t); !slices.Equal(r.Releases, []string{"3.7.1", "3.8.1"}) {
		t.Error(r.Releases)
	}
}
