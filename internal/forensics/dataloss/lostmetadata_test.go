package dataloss

import (
	"bytes"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"pgregory.net/rapid"

	"mc/internal/test/proptest"
)

// runMetadata is like run, with further steps that concern the topic as a whole.
func (c *cluster) runMetadata(script string) *cluster {
	const renamed = "Log for partition t-0 is renamed to /d/t-0.ab-delete and is scheduled for deletion"
	topicID := c.topicID()
	for step := range strings.FieldsSeq(script) {
		c.now = c.now.Add(5 * time.Second)
		switch verb, id := strings.TrimRight(step, "123"), int(step[len(step)-1]-'0'); verb {
		case "reset":
			c.log(simController, "controller", "[QuorumController id=9] Performing controller activation. The metadata log appears to be empty.")
		case "remove":
			c.log(simController, "controller", "[QuorumController id=9] Replayed RemoveTopicRecord for topic t with ID %s.", c.topicID())
		case "lagging": // The next step is logged by a clock that is behind.
			c.now = c.now.Add(-13 * time.Second)
		case "load":
			c.log(id, "server", "[BrokerServer id=%d] Starting broker", id)
			c.log(id, "server", "Completed load of Log(dir=/d/t-0, topicId=%s, topic=t, partition=0, highWatermark=0, lastStableOffset=0, logStartOffset=0, logEndOffset=%d) with 1 segments", topicID, len(c.brokers[id].records))
		case "completed":
			c.log(simController, "controller", "[Topic Deletion Manager 9] Deletion of topic t successfully completed")
		case "replay": // A restarted controller repeats the records of an earlier topic.
			c.log(simController, "controller", "[QuorumController id=9] Replayed PartitionRecord for new partition t-0 with topic ID Old and PartitionRegistration(replicas=[1], isr=[1], leader=1, leaderEpoch=0, partitionEpoch=0).")
			c.log(simController, "controller", "[QuorumController id=9] Replayed RemoveTopicRecord for topic t with ID Old.")
		case "reload", "forget": // The controller restarts with or without the topic.
			c.log(simController, "controller", "[ControllerServer id=9] Starting controller")
			c.log(simController, "controller", "[QuorumController id=9] Replayed TopicRecord for topic other with topic ID Other.")
			if verb == "reload" {
				c.log(simController, "controller", "[QuorumController id=9] Replayed TopicRecord for topic t with topic ID %s.", topicID)
			}
			c.log(simController, "controller", "[QuorumController id=9] Becoming the active controller at epoch 2, next write offset 9.")
		case "refuse":
			c.log(id, "server", "Encountered fatal fault: Unexpected error in raft IO thread\n%s", refusal)
		case "expire":
			c.log(id, "server", "[UnifiedLog partition=t-0, dir=/d] Incremented log start offset to 1 due to segment deletion")
		case "headless": // The broker restarts without its oldest segment.
			c.run(fmt.Sprint("start", id))
			for _, f := range c.files {
				f.Data = bytes.ReplaceAll(f.Data, []byte("logStartOffset=0"), []byte("logStartOffset=1"))
			}
		case "create":
			c.create()
		case "rollback":
			c.epoch, c.version, c.leader, c.isr = 0, 0, 1, []int{1, 2, 3}
		case "delete":
			c.log(id, "server", renamed)
			c.brokers[id].down = true
		case "stray", "purge": // Older releases delete a stray log.
			c.log(id, "server", "[BrokerServer id=%d] Starting broker", id)
			c.log(id, "server", "Found stray log dir Log(dir=/d/t-0, topicId=%s, topic=t, partition=0, highWatermark=0, logStartOffset=0, logEndOffset=%d): the topicId %[1]s does not exist in the metadata image.", topicID, len(c.brokers[id].records))
			if verb == "purge" {
				c.log(id, "server", renamed)
			} else {
				c.log(id, "server", "Log in /d/t-0 marked stray and renamed to /d/t-0.ab-stray")
			}
		default:
			c.run(step)
		}
	}
	return c
}

func TestOnlyALoggedDeletionEndsCustody(t *testing.T) {
	const (
		stopped = "stop3 stop2 stop1 "
		strays  = "stray1 stray2 stray3 "
		wiped   = "stop2 stop3 write write stop1 boot1 stop1 wipe1 boot1 "
		cut     = "stop2 stop3 write stop1 boot1 crash1 cut1 "
		emptied = "stop1 stop2 stop3 wipe3 boot3 stop3 " // Brokers 1 and 2 still have the record.
	)
	for _, c := range []struct {
		script, want string
		folders      int
	}{
		{"delete1 delete2 delete3", "no loss seen", 0},
		{"delete1 delete2 delete3 reset create", "no loss seen", 0},
		{"stop3 delete1 delete2", "no loss seen", 0},
		{"stop3 delete1 delete2 stray3 create", "no loss seen", 0},
		{stopped + "remove " + strays + "create", "no loss seen", 0},
		{"reload", "no loss seen", 0},
		{"remove forget", "no loss seen", 0},
		{"delete1 delete2 delete3 forget", "no loss seen", 0},
		{"replay", "no loss seen", 0},
		{"completed create", "no loss seen", 0},

		{"delete1 delete2 delete3 refuse1", "no loss seen", 0},
		{"refuse3 move2", "no loss seen", 0},
		{"refuse1 refuse2 refuse3", "unknown", 0},
		{"refuse3 delete1 delete2", "unknown", 0},
		{stopped + "reset purge1 purge2 purge3 reload remove", "lost 0-0", 0},
		{wiped + "refuse1", "lost 1-2", 0},
		{wiped + "stop1 forget stray2 stray3", "lost 1-2", 2},

		{"forget", "unknown", 0},
		{"forget delete1 delete2 delete3", "unknown", 0},
		{"create", "unknown", 0},
		{"create remove", "unknown", 0},
		{stopped + strays, "unknown", 3},
		{stopped + "stray3", "unknown", 1},
		{stopped + "purge1 purge2 purge3", "unknown", 0},
		{"lag3 delete3 move2 stop1 stop2 stray1 stray2", "unknown", 2}, // a reassignment
		{stopped + "rollback boot1 boot2 boot3", "unknown", 0},
		{"stop3 write fetch2 stop2 stop1 rollback start3", "at risk", 0},
		{"expire1 stop1 headless1 fetch1 move1", "no loss seen", 0},
		{"stop1 headless1 fetch1 move1", "unknown", 0},
		{stopped + "remove reload start1 write crash1", "at risk", 0}, // A rollback undoes the deletion.
		{"lag3 delete3 lag2 write fetch2 lag2 write blackout", "at risk", 0},
		{stopped + "rollback boot1 boot2 boot3 write write fetch2 fetch3 move3", "unknown", 0},
		{stopped + "reset " + strays + "create remove delete1 delete2 delete3", "lost 0-0", 3},
		{stopped + "reset " + strays + "create reset create", "lost 0-0", 3},
		{stopped + "reset purge1 purge2 purge3 completed", "lost 0-0", 0},
		{wiped + "stop1 rollback boot1", "lost 1-2", 0},
		{wiped + "stop1 wipe1 boot1 expire1", "lost 1-2", 0},
		{wiped + "start2 unclean2 delete1", "lost 1-2@4", 0},

		{"reset", "at risk", 0},
		{stopped + "reset " + strays, "at risk", 3},
		{stopped + "reset " + strays + "create", "lost 0-0", 3},
		{stopped + "reset purge1 purge2 purge3", "lost 0-0", 0},
		{"reset delete1 delete2 delete3", "lost 0-0", 0},

		{emptied, "at risk", 0},
		{emptied + "remove " + strays, "unknown", 0},
		{emptied + "remove purge1 purge2 purge3", "unknown", 0},
		{emptied + strays, "unknown", 3},
		{emptied + "reset " + strays, "at risk", 3},
		{emptied + "reset purge1 purge2 purge3", "lost 0-0", 0},

		{cut + "load1 " + strays, "lost 1-1", 3},
		{cut + "stray2 stray3 load1 stray1", "lost 1-1", 3},
		{cut + "reset load2 stray2 load3 stray3 load1 stray1", "lost 1-1", 3},
		{cut + "remove load1 stray1", "lost 1-1", 0},

		{wiped, "lost 1-2", 0},
		{wiped + "lagging remove", "lost 1-2", 0},
		{wiped + "lagging remove delete1", "lost 1-2", 0},
		{wiped + "stop1 remove stray2 stray3 stray1", "lost 1-2", 0},
		{wiped + "stop1 stray2 stray3 stray1", "lost 1-2", 3},
		{wiped + "remove", "lost 1-2", 0},
		{wiped + "delete1 create", "lost 1-2", 0},
		{wiped + "stray2 stray3 create", "lost 1-2", 2},
	} {
		for _, s := range []style{{life: true}, {life: true, coarse: true, console: true}} {
			_, p := newCluster(s).runMetadata(replicated + "move2 move1 " + c.script).analyze(t)
			if summary(p) != c.want || len(p.Stray) != c.folders {
				t.Errorf("%s, %+v: got %s, %d folders, %v; want %s, %d folders", c.script, s, summary(p), len(p.Stray), p.Gaps, c.want, c.folders)
			}
		}
	}
}

func TestLossLastsUntilTheLoggedDeletion(t *testing.T) {
	for _, ending := range []string{"", "remove", "remove stray1"} {
		c := newCluster(style{life: true}).runMetadata(replicated + "stop2 stop3 write stop1 boot1 stop1 wipe1 boot1 stray2")
		since := c.now.Add(time.Second).Format(time.DateTime)
		r, err := AnalyzeFS(t.Context(), c.runMetadata("stray3 "+ending).files, Options{Since: since})
		if err != nil {
			t.Fatal(err)
		}
		if got := summary(r.Partitions[0]); got != "lost 1-1" {
			t.Errorf("%q: got %s, want lost 1-1", ending, got)
		}
	}
}

func TestRestartWithoutMetadata(t *testing.T) {
	const lost, replaced = "metadata-lost.txt", "empty-disk-and-new-topic.txt"
	for _, c := range []struct {
		file, without string
		options       Options
		want, detail  string
	}{
		{lost, "", Options{}, "at risk, risk 0-899, preserve [1]", "/data/pay-0.0123456789abcdef0123456789abcdef-stray"},
		{lost, " 09:0", Options{}, "at risk, risk 0-899, preserve [1]", causeMetadataLost},
		{lost, "QuorumController", Options{}, "unknown, preserve [1]", doubtForgotten},
		{lost, "Found stray", Options{}, "at risk, preserve [1]", "-stray"},
		{lost, "", Options{Until: "09:30"}, "no loss seen", ""},
		{replaced, " 10:06:", Options{}, "lost 0-899", "with an empty disk"},
		{replaced, "", Options{}, "lost 0-899", "with an empty disk"},
		{replaced, " 09:0", Options{}, "lost 0-899", causeMetadataLost},
		{replaced, "QuorumController", Options{}, "lost 0-899", "with an empty disk"},
		{replaced, "", Options{Since: "10:06:01"}, "no loss seen", "earlier=true"},
	} {
		data, err := os.ReadFile("testdata/" + c.file)
		if err != nil {
			t.Fatal(err)
		}
		lines := slices.DeleteFunc(slices.Collect(bytes.Lines(data)), func(l []byte) bool { return c.without != "" && bytes.Contains(l, []byte(c.without)) })
		r, err := AnalyzeFS(t.Context(), fstest.MapFS{"server.log": {Data: bytes.Join(lines, nil)}}, c.options)
		if err != nil {
			t.Fatal(err)
		}
		p := r.Partitions[0]
		details := fmt.Sprint(p.Cause, p.Stray, p.Gaps, "earlier=", p.LostEarlier)
		if state(p) != c.want || !strings.Contains(details, c.detail) || strings.Contains(details, "then deleted") {
			t.Errorf("%+v: got %s; %s", c, state(p), details)
		}
	}
}

func TestLaterLinesKeepALoss(t *testing.T) {
	steps := strings.Fields("write stop# crash# start# boot# unclean# elect# fetch# move# lag# wipe# cut# reset remove stray# purge# delete# create")
	proptest.CheckN(t, 200, func(t *rapid.T) {
		script := replicated + rapid.SampledFrom([]string{
			"stop2 stop3 write write stop1 boot1 stop1 wipe1 boot1",
			"stop2 stop3 write write stop1 start2 unclean2 start1",
			"move2 stop1 stop3 stop2 wipe1 wipe2 wipe3 boot1 boot2 boot3",
		}).Draw(t, "loss")
		for range rapid.IntRange(0, 6).Draw(t, "steps") {
			script += " " + strings.ReplaceAll(rapid.SampledFrom(steps).Draw(t, "step"), "#", fmt.Sprint(rapid.IntRange(1, 3).Draw(t, "broker")))
		}
		if _, p := newCluster(style{life: true}).runMetadata(script).analyze(t); p.Verdict != Lost {
			t.Fatalf("%s: got %s", script, summary(p))
		}
	})
}

// TestEndingsOfRandomHistories compares the verdicts before and after the end of a topic.
func TestEndingsOfRandomHistories(t *testing.T) {
	steps := strings.Split("write,stop#,crash#,start#,boot#,unclean#,write fetch1 fetch2 fetch3,move#,lag#,stop# wipe# boot#", ",")
	proptest.CheckN(t, 100, func(t *rapid.T) {
		c := newCluster(style{life: true, coarse: rapid.Bool().Draw(t, "coarse")})
		c.log(simController, "controller", "[ControllerServer id=%d] Starting controller", simController)
		script := replicated
		for range 12 {
			script += strings.ReplaceAll(rapid.SampledFrom(steps).Draw(t, "step"), "#", fmt.Sprint(rapid.IntRange(1, 3).Draw(t, "broker"))) + " "
		}
		_, before := c.run(script).analyze(t)
		c.now = c.now.Add(time.Minute)
		cause := rapid.SampledFrom([]string{"remove", "running brokers", "reset", "none"}).Draw(t, "cause")
		deliberate, ending := cause == "remove" || cause == "running brokers" && c.leader > 0, ""
		for id := 1; id <= 3; id++ {
			if deliberate && !c.brokers[id].down {
				ending = fmt.Sprintf(" delete%d", id) + ending
			} else {
				ending += fmt.Sprintf(" stray%d", id)
			}
		}
		ending = cause + ending + rapid.SampledFrom([]string{"", " create"}).Draw(t, "successor")
		_, after := c.runMetadata(ending).analyze(t)
		if before.Verdict == Lost && after.Verdict != Lost || !deliberate && after.Verdict == NoLossSeen ||
			deliberate && before.Verdict == NoLossSeen && after.Verdict != NoLossSeen ||
			cause != "reset" && before.Verdict != Lost && after.Verdict == Lost {
			t.Fatalf("%s: %s became %s %v after %s", script, summary(before), summary(after), after.Gaps, ending)
		}
	})
}
