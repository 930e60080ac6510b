package dataloss

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"testing"
	"time"

	"mc/internal/test/testtier"
)

// edit replaces a pattern in all logs.
func (c *cluster) edit(pattern, replacement string) *cluster {
	for _, f := range c.files {
		f.Data = regexp.MustCompile(pattern).ReplaceAll(f.Data, []byte(replacement))
	}
	return c
}

// soleReplicaLosesARecord needs min.insync.replicas=1.
const soleReplicaLosesARecord = "stop2 stop3 write write write write crash1 cut1 start1 start2 start3 fetch2 fetch3"

func wantUncleared(t *testing.T, name string, c *cluster, o Options) {
	t.Helper()
	r, err := AnalyzeFS(t.Context(), c.files, o)
	if err != nil {
		t.Fatal(err)
	}
	if len(c.lost)+len(c.gone()) == 0 {
		t.Errorf("%s: the schedule lost nothing", name)
	}
	if p := r.Partitions[0]; p.Verdict == NoLossSeen {
		t.Errorf("%s: got %s with chain %s", name, p.Verdict, chain(p))
	}
}

// Each kind of message can be missing from all logs.
func TestMissingMessagesDoNotClear(t *testing.T) {
	testtier.Long(t)
	for _, message := range []string{"ISR updated", "Recovering 1", "Truncating", "Broker id=2"} {
		drop := func(log []byte) []byte {
			lines := slices.Collect(bytes.Lines(log))
			return bytes.Join(slices.DeleteFunc(lines, func(l []byte) bool { return bytes.Contains(l, []byte(message)) }), nil)
		}
		if script := falseClear(t, testtier.Pick(20, 300), drop); script != "" {
			t.Errorf("without %q: no loss seen after %s", message, script)
		}
	}
}

// Followers of Kafka 3.0 log neither their restart nor their leader with a role.
func TestOldFollowersLeaveGaps(t *testing.T) {
	c := newCluster(style{old: true}).run(replicated + "stop3 crash2 cut2 crash1 cut1 start1")
	wantUncleared(t, "restart", c.edit(`.*Completed load.*\n`, ""), Options{})
	c = newCluster(style{old: true, zones: true, life: true}).run(replicated + "crash3 cut3 crash1 cut1 start1 crash2 cut2 start2 stop2")
	wantUncleared(t, "leader", c.edit(`.*Broker id=2.*\n`, ""), Options{})
	// The input lacks the controller's log.
	c = newCluster(style{old: true}).run(replicated + "stop2 stop3 write write crash1 cut1 start2 start3")
	wantUncleared(t, "outage", c, Options{})
}

// A power failure can also remove the last lines of server.log.
func TestUnseenISRChanges(t *testing.T) {
	for _, old := range []bool{false, true} {
		c := newCluster(style{old: old}).run(replicated + "rotate " + soleReplicaLosesARecord)
		wantUncleared(t, "shrink", c.edit(`.*ISR updated to (1,3|1) and.*\n`, ""), Options{})
	}
	c := newCluster(style{life: true, minISR2: true}).run(replicated + "stop3 write fetch2 write fetch2 crash2 cut2 crash1 cut1 boot3")
	wantUncleared(t, "outage", c.edit(`.*ISR updated.*\n`, ""), Options{})
	c = newCluster(style{}).run(replicated + "stop2 stop3 start2 fetch2 write write write write fetch2")
	c.edit(`.*ISR updated to 1,2 and.*\n`, "")
	c.run("restart2").brokers[1].down = true
	c.elect(2)
	wantUncleared(t, "expansion", c.run("lag1"), Options{})
}

func TestMinISRThatTheLogsDoNotShow(t *testing.T) {
	const dump = "KafkaConfig values:\n\tmin.insync.replicas = 2\n\tzookeeper.connect = zk:2181\n"
	const override = "properties {min.insync.replicas=1}"
	for name, prepare := range map[string]func(*cluster){
		"the topic's override predates the logs": func(c *cluster) {
			c.log(1, "server", dump)
			c.run(replicated+soleReplicaLosesARecord).edit(`.*Created log.*\n`, "")
		},
		"the override is removed later": func(c *cluster) {
			c.edit(`properties \{\}`, override).log(1, "server", dump)
			c.run(replicated+soleReplicaLosesARecord).log(1, "server", "Processing override for entityPath: topics/t with config: HashMap()")
		},
		"the only configuration dump is later": func(c *cluster) {
			c.run(replicated+soleReplicaLosesARecord).log(1, "server", dump)
		},
		"only another broker has a dump": func(c *cluster) {
			c.log(2, "server", dump)
			c.run(replicated + soleReplicaLosesARecord)
		},
		"only the next topic has an override": func(c *cluster) {
			c.run(replicated + soleReplicaLosesARecord).minISR2 = true
			c.run("recreate")
		},
	} {
		c := newCluster(style{})
		prepare(c)
		wantUncleared(t, name, c, Options{})
	}
}

// Lines after the period must not clear an incident that is open at its end.
func TestLaterLinesDoNotClear(t *testing.T) {
	now := func(c *cluster) Options { return Options{Until: c.now.Format("2006-01-02 15:04:05.000")} }

	c := newCluster(style{life: true}).run(replicated + "stop2 stop3 write write write write restart1")
	period := now(c)
	c.elect(1)
	wantUncleared(t, "a later election", c, period)

	c = newCluster(style{life: true}).run(replicated + "blackout")
	period = now(c)
	c.run("cut2 cut3").now = c.now.Add(time.Minute)
	c.log(2, "server", "[BrokerServer id=2] Starting broker")
	wantUncleared(t, "a later start", c, period)

	c = newCluster(style{life: true}).run(replicated + "lag2 lag3 write")
	c.log(simController, "controller", "[QuorumController id=9] UNCLEAN partition change for t-0 with topic ID %s: isr: [1] -> [2], leader: 1 -> 2, leaderEpoch: 0 -> 1, partitionEpoch: 2 -> 3", c.topicID())
	period = now(c)
	c.brokers[1].down, c.isr = true, []int{2}
	c.elect(2)
	wantUncleared(t, "a later role", c, period)
}

// The input lacks the controller's message about the election.
func TestUncleanElectionDuringAReassignment(t *testing.T) {
	for lists, want := range map[string]bool{"adding replicas [] and removing replicas []": true, "adding replicas [2] and removing replicas [1]": false} {
		c := newCluster(style{}).run(replicated + "lag2 lag3 write")
		c.brokers[1].down, c.isr = true, []int{2}
		c.elect(2)
		c.edit(`(ISR \[2\], )adding replicas \[\] and removing replicas \[\]`, "${1}"+lists)
		c.log(1, "server", "Log for partition t-0 is renamed to /d/t-0.0123456789abcdef0123456789abcdef-delete and is scheduled for deletion")
		if _, p := c.analyze(t); (p.Verdict == NoLossSeen) != want {
			t.Errorf("%s: got %s %v", lists, p.Verdict, p.Gaps)
		}
	}
}

// Broker 40 has restarted with shortened logs, and is elected after the period.
func TestPeriodEndsBeforeARecordedElection(t *testing.T) {
	r := recording(t, "stock/"+lostTailCluster, Options{})
	until := r.First.Add(r.Last.Sub(r.First) * 3 / 4).Format("2006-01-02 15:04:05.000")
	r = recording(t, "stock/"+lostTailCluster, Options{Topic: "single", Until: until})
	if p := r.Partitions[0]; p.Verdict != Unknown {
		t.Errorf("got %s", state(p))
	}
}

// Broker 3 leaves an ISR that is then below min.insync.replicas. The logs lack
// the one change with which broker 2 joins, so that writes resume without broker 3.
func TestUnseenExpansionEndsCustody(t *testing.T) {
	const writes = "stop2 stop3 start2 fetch2 write write write write write write write write fetch2 "
	for _, s := range []style{{life: true, minISR2: true}, {life: true, minISR2: true, old: true}} {
		for name, script := range map[string]string{
			"the ISR shrinks again":  "crash2 cut2 crash1 cut1 start1 start3 fetch3",
			"no replica returns":     "crash2 cut2 crash1 cut1",
			"the new member leads":   "restart2 crash1 cut1 start3 fetch3",
			"the stale member leads": "crash2 cut2 crash1 cut1 start3 unclean3",
		} {
			c := newCluster(s).run(replicated + writes + script)
			wantUncleared(t, fmt.Sprintf("%s, %+v", name, s), c.edit(`.*ISR updated to 1,2 and.*\n`, ""), Options{})
		}
	}
}

// No broker logs the changes to a partition while all of its replicas are down.
func TestUnseenChangeDuringAnOutage(t *testing.T) {
	outage := func(s style, changes int) *cluster {
		c := newCluster(s).run(replicated + "stop2 stop3 write write write write crash1 cut1")
		c.version += changes
		return c.run("start3 elr3")
	}
	wantCleared(t, "one change", outage(style{life: true, minISR2: true}, 1), Options{})
	zooKeeper := outage(style{life: true, minISR2: true}, 1)
	zooKeeper.log(3, "server", "KafkaConfig values:\n\tzookeeper.connect = zk:2181\n")
	for name, c := range map[string]*cluster{
		"two changes": outage(style{life: true, minISR2: true}, 2),
		"ZooKeeper":   zooKeeper,
	} {
		if _, p := c.analyze(t); p.Verdict != Unknown {
			t.Errorf("%s: got %s with chain %s", name, p.Verdict, chain(p))
		}
	}
}
