package dataloss

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"pgregory.net/rapid"

	"mc/internal/test/proptest"
)

func TestLateRejoin(t *testing.T) {
	const compact, away = "cleanup.policy=compact ", " stop3 write fetch2 "
	const week, again = "delete.retention.ms=604800000 ", "recreate " + compact + "write fetch2 fetch3 move2 move1 1h "
	for _, test := range []struct{ name, script, want string }{
		{"long absence", compact + away + "25h start3 fetch3", "[3]"},
		{"crash", compact + "crash3 write fetch2 25h start3 fetch3", "[3]"},
		{"former leader", compact + "stop1 write 25h start1 fetch1", "[1]"},
		{"slow return", compact + away + "start3 25h fetch3", "[3]"},
		{"caught up outside the ISR", compact + away + "13h roll1 start3 roll3 13h fetch3", "[3]"},
		{"prompt return", compact + "delete.retention.ms=20000" + away + "start3 25s fetch3", "[]"},
		{"delayed return", compact + "delete.retention.ms=20000" + away + "start3 35s fetch3", "[3]"},
		{"prompt return after too long a stop", compact + "delete.retention.ms=5000" + away + "start3 fetch3", "[3]"},
		{"caught up too late", compact + away + "25h roll1 start3 roll3 fetch3", "[3]"},
		{"fell behind again", compact + away + "roll1 start3 roll3 25h fetch3", "[3]"},
		{"fetched only old records", compact + away + "roll1 write fetch2 13h start3 roll3 13h fetch3", "[3]"},
		{"lost what it fetched", compact + away + "13h roll1 start3 roll3 crash3 13h start3 fetch3", "[3]"},
		{"stop before the logs", away + "forget " + compact + "start3 fetch3 move2", "[3]"},
		{"election during an undated absence", away + "forget " + compact + "move2 1m start3 fetch3", "[3]"},
		{"idle since before the logs", "stop3 forget " + compact + "start3 fetch3 move2", "[]"},
		{"short absence", compact + "25h" + away + "23h start3 fetch3", "[]"},
		{"two short absences", compact + away + "23h start3 fetch3" + away + "23h start3 fetch3", "[]"},
		{"no compaction", away + "25h start3 fetch3", "[]"},
		{"compaction and retention", "cleanup.policy=compact,delete" + away + "25h start3 fetch3", "[3]"},
		{"compaction disabled later", compact + away + "25h start3 fetch3 cleanup.policy=delete", "[3]"},
		{"short retention", compact + "delete.retention.ms=60000" + away + "2m start3 fetch3", "[3]"},
		{"long retention", compact + "delete.retention.ms=9223372036854775807" + away + "25h start3 fetch3", "[]"},
		{"retention raised later", compact + away + "25h start3 fetch3 delete.retention.ms=604800000", "[3]"},
		{"default raised later", compact + away + "25h start3 fetch3 log.cleaner.delete.retention.ms=604800000", "[3]"},
		{"default raised earlier", compact + "log.cleaner.delete.retention.ms=604800000 1m" + away + "25h start3 fetch3", "[]"},
		{"retention lowered later", compact + "delete.retention.ms=600000" + away + "2m start3 fetch3 delete.retention.ms=1", "[]"},
		{"idle partition", compact + "stop3 25h start3 fetch3 move2", "[]"},
		{"no return", compact + away + "25h move2", "[]"},
		{"empty disk", compact + away + "25h wipe3 start3 fetch3", "[]"},
		{"stalled rebuild", compact + away + "roll1 wipe3 start3 roll3 write fetch2 25h fetch3", "[3]"},
		{"rebuild that stalled in its first segment", compact + away + "roll1 wipe3 start3 25h roll3 fetch3", "[3]"},
		{"election after a late catch-up", compact + away + "25h roll1 follow3 rejoin3", "[3]"},
		{"restart after a late catch-up", compact + away + "25h roll1 roll3 load3 rejoin3", "[3]"},
		{"restart after a catch-up without a roll", compact + "lag3 write fetch2 25h roll1 load3 rejoin3", "[3]"},
		{"compaction that only the cleaner shows", "forget move2 move1" + away + "clean 25h start3 fetch3", "[3]"},
		{"unlogged compaction disabled later", "forget move2 move1" + away + "clean 25h start3 fetch3 cleanup.policy=delete", "[3]"},
		{"compaction enabled later", away + "25h start3 fetch3 1h " + compact + "clean", "[3]"},
		{"compaction set on the topic later", away + "clean 25h start3 fetch3 1h " + compact, "[3]"},
		{"long retention that only a later message shows", "forget move2 move1 " + compact + away + "25h start3 fetch3 1h replay3", "[3]"},
		{"long retention that only a later log shows", "forget move2 move1 " + compact + away + "25h start3 fetch3 100h create2", "[3]"},
		{"retention raised during the start", "forget move2 move1 " + compact + away + "25h start3 replay3 " + week + "fetch3", "[3]"},
		{"topic created twice in a minute", "15s recreate " + week + again + away + "25h start3 fetch3", "[3]"},
		{"replayed retention of a deleted topic", week + "1h " + again + "replayed:" + week + "1h" + away + "25h start3 fetch3", "[3]"},
		{"retention that only a replay shows", "forget move2 move1 clean replayed:" + week + "1h" + away + "25h start3 fetch3", "[3]"},
		{"old snapshot", compact + "save3 write fetch2 fetch3 move2 move1 72h stop3 5m restore3 start3 fetch3", "[3]"},
		{"recent snapshot", compact + "72h save3 write fetch2 fetch3 move2 move1 1h stop3 5m restore3 start3 fetch3", "[]"},
		{"one start without the disk", compact + away + "25h save3 wipe3 start3 stop3 restore3 start3 fetch3", "[3]"},
		{"old disk after a rebuild", compact + away + "1m move2 move1 save3 wipe3 start3 fetch3 72h stop3 restore3 start3 fetch3", "[3]"},
		{"reassigned later", compact + away + "25h start3 fetch3 1h lag3 cancel3 1h move2", "[]"},
		{"cancelled move to another directory", compact + away + "25h start3 fetch3 cancel3 1h move3", "[3]"},
		{"fenced, caught up and restarted", compact + "fence3 lag3 write fetch2 1m move2 move1 25h roll1 load3 fetch3 move2", "[3]"},
		{"default retention lowered later", compact + away + "2m start3 fetch3 1h delete.retention.ms=100", "[]"},
		{"long retention that only a start shows", "forget move2 move1" + away + "25h start3 replay3 fetch3", "[]"},
		{"retention raised before a new log", "forget " + compact + "move2 move1" + away + "25h start3 fetch3 delete.retention.ms=604800000 1m create2", "[3]"},
		{"short retention that only one new log shows", "forget move2 move1 create2 1h createHour" + away + "2h start3 fetch3 1h create2", "[3]"},
		{"long retention that only new logs show", "forget move2 move1 create2 1h create2" + away + "2h start3 fetch3 1h create2", "[]"},
		{"long default of all brokers", compact + "week1 week2 week3" + away + "25h start3 week3 fetch3", "[]"},
		{"short static default raised later", compact + "hour1 hour2 hour3" + away + "2h start3 fetch3 week1 week2 week3", "[3]"},
		{"static default lowered later", compact + "week1 week2 week3" + away + "2h start3 fetch3 hour1", "[]"},
		{"compaction by an unlogged default", away + "clean 25h start3 fetch3", "[3]"},
		{"long default of one broker", compact + "week1" + away + "25h start3 fetch3", "[3]"},
		{"static default raised later", compact + away + "25h start3 fetch3 week1 week2 week3", "[3]"},
		{"longer absence", "forget move2 move1" + away + "200h start3 replay3 fetch3", "[3]"},
		{"reset by retention", compact + away + "25h start3 reset fetch3", "[]"},
		{"moved to another directory", compact + away + "25h start3 fetch3 reset", "[3]"},
		{"rebuilt later", compact + away + "25h start3 fetch3 stop3 wipe3 start3 fetch3", "[]"},
		{"rebuilt after it led", compact + away + "25h start3 fetch3 move3 stop3 wipe3 start3 fetch3", "[3]"},
	} {
		for _, s := range []style{{life: true}, {life: true, old: true}, {life: true, console: true}} {
			c := newCluster(s).run(replicated + " move2 move1")
			c.runCompacted(test.script)
			if _, p := c.analyze(t); fmt.Sprint(p.stale) != test.want || (p.Verdict == NoLossSeen) != (p.stale == nil) {
				t.Errorf("%s, %+v: got %s and %v, want %s; gaps %v", test.name, s, p.Verdict, p.stale, test.want, p.Gaps)
			}
		}
	}
}

// runCompacted is like run, and also takes durations, settings and single log lines.
func (c *cluster) runCompacted(script string) {
	const record = "[QuorumController id=%d] Replayed ConfigRecord for ConfigResource(type=%s, name='%s') which set configuration %s to %s"
	var rolled int64
	var saved simBroker
	overrides := map[string]string{}
	for word := range strings.FieldsSeq(script) {
		if d, err := time.ParseDuration(word); err == nil {
			c.now = c.now.Add(d)
		} else if name, value, ok := strings.Cut(word, "="); strings.HasPrefix(name, "log.") {
			c.log(simController, "controller", record, simController, "BROKER", "", name, value)
			c.log(2, "server", "[DynamicConfigPublisher broker id=2] Updating cluster configuration : %s -> %s", name, value)
		} else if name, replayed := strings.CutPrefix(name, "replayed:"); ok {
			if c.log(simController, "controller", record, simController, "TOPIC", "t", name, value); !replayed {
				overrides[name] = name + " -> " + value
				c.log(2, "server", "[DynamicConfigPublisher broker id=2] Updating topic t with new configuration : %s", strings.Join(slices.Sorted(maps.Values(overrides)), ","))
			}
		} else if word == "recreate" {
			clear(overrides)
			c.run(word)
		} else if word == "save3" {
			saved = c.brokers[3]
			saved.records, saved.down = slices.Clone(saved.records), true
		} else if word == "restore3" {
			c.brokers[3] = saved
		} else if word == "expire" {
			maps.DeleteFunc(c.files, func(name string, _ *fstest.MapFile) bool { return strings.Contains(name, "server.log") })
		} else if ms := map[string]int{"week": 168 * hour, "hour": hour}[word[:len(word)-1]]; ms > 0 {
			c.log(int(word[4]-'0'), "server", "KafkaConfig values: \n\tlog.cleaner.delete.retention.ms = %d\n", ms)
		} else if ms := map[string]int{"create2": 168 * hour, "createHour": hour}[word]; ms > 0 {
			c.log(2, "server", "Created log for partition t-0 in /e/t-0.0123456789abcdef0123456789abcdef-future with properties {cleanup.policy=compact, delete.retention.ms=%d}", ms)
		} else if word == "cancel3" {
			c.log(3, "server", "Log for partition t-0 is renamed to /e/t-0.0123456789abcdef0123456789abcdef-delete and is scheduled for deletion")
		} else if word == "fence3" {
			c.log(simController, "controller", "[QuorumController id=%d] Fencing broker 3 because its session has timed out.", simController)
		} else if word == "clean" {
			c.log(1, "log-cleaner", "Cleaner 0: Beginning cleaning of log t-0")
		} else if word == "replay3" {
			c.log(3, "server", "[DynamicConfigPublisher broker id=3] Updating topic t with new configuration : cleanup.policy -> compact,delete.retention.ms -> 604800000")
		} else if word == "forget" {
			clear(c.files)
		} else if id, ok := strings.CutPrefix(word, "roll"); ok { // A follower rolls where the leader did.
			if id == "1" {
				rolled = c.offset(len(c.brokers[1].records))
			}
			c.log(int(id[0]-'0'), "server", "[LocalLog partition=t-0, dir=/d] Rolled new log segment at offset %d in 1 ms.", rolled)
		} else if word == "follow3" {
			c.log(3, "server", "[Broker id=3] Follower t-0 starts at leader epoch %d from offset %d with partition epoch 90 and high watermark %[2]d. Current leader is 1. Previous leader Some(1) and previous leader epoch was 1.", c.epoch, rolled)
		} else if word == "load3" {
			c.log(3, "server", "Completed load of Log(dir=/d/t-0, topic=t, partition=0, highWatermark=0, lastStableOffset=0, logStartOffset=0, logEndOffset=%d) with 1 segments in 1ms (1/1 completed in /d)", rolled)
		} else if word == "rejoin3" {
			c.now = c.now.Add(time.Second)
			c.log(1, "server", "[Partition t-0 broker=1] ISR updated to 1,2,3  and version updated to 91")
		} else if word == "reset" {
			c.log(3, "server", "[ReplicaFetcher replicaId=3, leaderId=1, fetcherId=0] Reset fetch offset for partition t-0 from 1 to current leader's start offset 2")
		} else {
			c.run(word)
		}
	}
}

func TestAbsenceSinceBeforeTheLogs(t *testing.T) {
	for _, script := range []string{"fetch3 move2", "move2 fetch3", "stop3 start3 fetch3 move2"} {
		for policy, want := range map[string]Verdict{"compact": Unknown, "delete": NoLossSeen} {
			c := newCluster(style{life: true}).run(replicated)
			c.runCompacted("lag3 write fetch2 25h forget cleanup.policy=" + policy + " " + script)
			if _, p := c.analyze(t); p.Verdict != want {
				t.Errorf("%s, %s: got %s, want %s; gaps %v", script, policy, p.Verdict, want, p.Gaps)
			}
		}
	}
}

func TestUnidentifiedReturn(t *testing.T) {
	for script, want := range map[string]Verdict{
		"25h expire clean fetch3 move3":                           Unknown,
		"1h expire clean fetch3 move3":                            NoLossSeen,
		"25h stop2 forget clean wipe2 start2 fetch3 fetch2 move3": Unknown,
	} {
		c := newCluster(style{life: true}).run(replicated)
		c.runCompacted("move2 move1 lag3 write fetch2 " + script)
		if _, p := c.analyze(t); p.Verdict != want {
			t.Errorf("%s: got %s, want %s; gaps %v", script, p.Verdict, want, p.Gaps)
		}
	}
}

// The simulator knows when each record was committed. A broker must be named if it adds a
// record of more than a day ago to its log, and must not be if it was never absent for a day.
func TestLateRejoinAgainstSimulator(t *testing.T) {
	proptest.CheckN(t, 500, func(t *rapid.T) {
		c := newCluster(style{life: true, old: rapid.Bool().Draw(t, "old"), zones: rapid.Bool().Draw(t, "zones")}).run(replicated)
		c.runCompacted("cleanup.policy=compact move2 move1")
		committed := map[int]time.Time{}
		inSync := [4]time.Time{c.now, c.now, c.now, c.now}
		var must, may [4]bool
		for range 40 {
			verb := rapid.SampledFrom(strings.Fields("wait fetch write stop start lag crash move wipe")).Draw(t, "verb")
			id := rapid.IntRange(1, 3).Draw(t, "broker")
			b, followers := &c.brokers[id], slices.Clone(c.isr)
			had := len(b.records)
			if verb == "wait" {
				c.now = c.now.Add(13 * time.Hour)
			} else if verb != "wipe" || !slices.Contains(c.isr, id) {
				c.run(fmt.Sprint(verb, id))
			}
			if verb == "fetch" && 0 < had && had < len(b.records) && c.now.Sub(committed[b.records[had]]) > day {
				must[id] = true
			}
			must[id] = must[id] && !b.absent
			for _, id := range c.isr {
				c.step("fetch", id)
				may[id] = may[id] || !slices.Contains(followers, id) && c.now.Sub(inSync[id]) > day
				inSync[id] = c.now
			}
			if verb == "write" && committed[c.serial].IsZero() {
				committed[c.serial] = c.now
			}
		}
		_, p := c.analyze(t)
		for id := int32(1); id <= 3; id++ {
			if named := slices.Contains(p.stale, id); must[id] && !named || named && !may[id] {
				t.Fatalf("got %v; required %v, allowed %v", p.stale, must[1:], may[1:])
			}
		}
	})
}
