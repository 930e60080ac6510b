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
)

// The excerpt is from Kafka 3.9.1. After a backup of the metadata, drafts is deleted
// and invoices is created. The brokers are killed, and the backup is restored.
func TestRecordedRollback(t *testing.T) {
	rejoined, err := os.ReadFile("testdata/metadata-rolled-back.txt")
	if err != nil {
		t.Fatal(err)
	}
	restored := bytes.SplitAfter(rejoined, []byte("next write offset 145.\n"))[0]
	replaying := restored[:bytes.LastIndexByte(bytes.TrimSpace(restored), '\n')+1]
	for i, c := range []struct {
		logs  []byte
		topic string
		want  Verdict
		gap   string
	}{
		{replaying, "invoices", Unknown, "known to be running"},
		{restored, "invoices", Unknown, doubtForgotten},
		{rejoined, "invoices", Unknown, doubtForgotten},
		{rejoined, "drafts", Unknown, doubtRollback},
	} {
		r, err := AnalyzeFS(t.Context(), fstest.MapFS{"all.log": {Data: c.logs}}, Options{Topic: c.topic})
		if err != nil {
			t.Fatal(err)
		}
		if p := r.Partitions[0]; p.Verdict != c.want || !strings.Contains(fmt.Sprint(p.Gaps), c.gap) {
			t.Errorf("case %d: got %s %v, want %s with %q", i, summary(p), p.Gaps, c.want, c.gap)
		}
	}
}

const refusal = "org.apache.kafka.common.KafkaException: The leader requested truncation to offset 183, which is below the current high watermark LogOffsetMetadata(offset=333, metadata=Optional.empty)"

func TestRollbackInBrokerLogs(t *testing.T) {
	const entry = `{"@timestamp":"2026-03-02T01:00:00.000Z","level":"ERROR","message":"Encountered fatal fault: Unexpected error in raft IO thread",`
	const fault = " ERROR Encountered fatal fault: Unexpected error in raft IO thread (org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)\r\n" + refusal + "\r\n"
	for _, c := range []struct {
		text    string
		base    int64
		options Options
		doubted bool
	}{
		{"", 0, Options{}, false},
		{"[2026-03-02 01:00:00,000]" + fault, 0, Options{}, true},
		{"[2026-03-02 01:00:00,000]" + fault, 0, Options{Until: "00:30"}, false},
		{"[2026-03-01 23:00:00,000]" + fault, 0, Options{}, false}, // The topic is newer.
		{"[2026-03-01 23:00:00,000]" + fault, 7, Options{}, true},
		{`{"@timestamp":"2026-03-02T01:00:00.000Z","level":"ERROR","message":"Encountered fatal fault: ` + refusal + "\"}\n", 0, Options{}, true},
		{entry + `"stack_trace":"` + refusal + `\n\tat a.B.c(B.java:1)"}` + "\n" + entry + `"a":1}`, 0, Options{}, true},
		{entry + `"stack_trace":"` + refusal + `"}`, 0, Options{Until: "00:30"}, false},
		{entry + `"error.stack_trace":"` + refusal + `"}`, 0, Options{}, true},
		{entry + `"thrown":{"message":"x","cause":{"message":"` + refusal + `"}}}`, 0, Options{}, true},
		{fmt.Sprintf(`{"stream":"stdout","log":%q}`, entry+`"exception":{"stacktrace":"`+refusal+"\"}}\n"), 0, Options{}, true},
		{entry + `"stack_trace":"java.io.IOException"}`, 0, Options{}, false},
	} {
		sim := newCluster(style{life: true, base: c.base}).run(replicated)
		if c.base > 0 { // The logs begin after the topic's creation.
			clear(sim.files)
		}
		sim.run("move2 move1").files["k1/server.log"] = &fstest.MapFile{Data: []byte(c.text)}
		r, err := AnalyzeFS(t.Context(), sim.files, c.options)
		if err != nil {
			t.Fatal(err)
		}
		p := r.Partitions[0]
		if strings.Contains(fmt.Sprint(p.Gaps), doubtRefusal) != c.doubted || (p.Verdict == NoLossSeen) == c.doubted || !strings.Contains(fmt.Sprint(r.Caveats), "metadata are intact") {
			t.Errorf("%+v: got %s %v %v", c, summary(p), p.Gaps, r.Caveats)
		}
	}
}

func TestUndoneDeletionKeepsALoss(t *testing.T) {
	const loss = replicated + "move2 move1 stop2 stop3 write write stop1 boot1 stop1 wipe1 boot1 stop1 "
	for _, ending := range []string{"", "remove reload start1", "remove reload rollback start2", "rollback start2", "rollback start3 start2 start1", "boot1 delete1 wipe1 start1"} {
		_, p := newCluster(style{life: true}).runMetadata(loss + ending).analyze(t)
		if !slices.ContainsFunc(p.Findings, func(f Finding) bool { return f.Class == Committed && f.First == 1 && f.Last == 2 }) {
			t.Errorf("%q: got %s, want the loss of offsets 1-2", ending, summary(p))
		}
	}
}

func TestReplayWithoutTopics(t *testing.T) {
	for _, c := range []struct {
		delay time.Duration
		first string
		want  Verdict
	}{
		{0, "Replayed EndTransactionRecord() at offset 4.", Unknown},
		{time.Minute, "Creating new QuorumController with clusterId A", Unknown},
		{time.Minute, "Replayed EndTransactionRecord() at offset 4.", NoLossSeen}, // An earlier file may list the topic.
	} {
		sim := newCluster(style{life: true}).run(replicated + "move2 move1 rotate")
		sim.now = sim.now.Add(time.Minute)
		sim.log(simController, "server", "[ControllerServer id=9] Starting controller")
		sim.now = sim.now.Add(c.delay)
		sim.log(simController, "controller", "[QuorumController id=9] %s", c.first)
		sim.log(simController, "controller", "[QuorumController id=9] Becoming the active controller at epoch 2, next write offset 9.")
		if _, p := sim.analyze(t); p.Verdict != c.want || strings.Contains(fmt.Sprint(p.Gaps), doubtForgotten) != (c.want == Unknown) {
			t.Errorf("%+v: got %s %v", c, summary(p), p.Gaps)
		}
	}
}

func TestRevivalInBrokerLogs(t *testing.T) {
	const deleted, revived = "delete1 delete2 delete3 ", "wipe1 wipe2 wipe3 start1 start2 start3"
	for script, want := range map[string]Verdict{
		deleted + revived:                         Unknown,
		deleted + "refuse1 " + revived:            Unknown,
		"stop3 delete1 delete2 stray3 " + revived: Unknown,
		"reset " + deleted + revived:              Lost,
		"forget " + deleted + revived:             Lost,
		"lag3 delete3 crash2 crash1 " + revived:   Lost,
		"lag3 delete3 wipe3 boot3 fetch3 move2":   NoLossSeen,
	} {
		_, p := newCluster(style{life: true}).runMetadata(replicated + "move2 move1 " + script).analyze(t)
		if p.Verdict != want || want == Unknown && !strings.Contains(fmt.Sprint(p.Gaps), doubtRollback) {
			t.Errorf("%s: got %s %v, want %s", script, summary(p), p.Gaps, want)
		}
	}
}

func TestRollbackKeepsALossOnAllDisks(t *testing.T) {
	const loss = replicated + "move2 stop1 stop3 stop2 wipe1 wipe2 wipe3 boot1 boot2 boot3 stop1 stop2 stop3 rollback "
	for i := range 9 {
		ending := fmt.Sprintf("boot%d start%d", 1+i/3, 1+i%3)
		if _, p := newCluster(style{life: true}).runMetadata(loss + ending).analyze(t); p.Verdict != Lost {
			t.Errorf("%s: got %s", ending, summary(p))
		}
	}
}
