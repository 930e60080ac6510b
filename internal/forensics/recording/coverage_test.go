package recording

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"mc/model/evidence"
)

const version44 = `{"version":"4.4.0"}`

// batch returns a metadata batch that is written at 23:29:50. Each record is "TYPE fields".
func batch(records ...string) string {
	text := "baseOffset: 9 CreateTime: 1796081390000\n"
	for _, r := range records {
		kind, fields, _ := strings.Cut(r, " ")
		text += fmt.Sprintf("| payload: {\"type\":\"%s_RECORD\",\"data\":{\"topicId\":\"A\",\"partitionId\":0,%s}}\n", kind, fields)
	}
	return text
}

func TestUnmodelledOperations(t *testing.T) {
	const (
		minIsr  = `CONFIG "resourceType":2,"resourceName":"t","name":"min.insync.replicas","value":`
		restart = "23:29:49.000 INFO [BrokerServer id=1] Transition from SHUTDOWN to STARTING\n"
		follows = "23:29:51.000 INFO Follower t-0 starts at leader epoch 1 from offset 0 with partition epoch 1 and high watermark 0. Current leader is 2.\n"
		appends = "23:29:48.000 TRACE Follower has replica log end offset 3 after appending 9 bytes of messages for partition t-0\n"
	)
	for _, c := range []struct{ want, metadata, log string }{
		{"", batch(minIsr+`"2"`, `CLEAR_ELR "topicName":"t"`), ""},
		{"", batch(`PARTITION_CHANGE "isr":[2],"eligibleLeaderReplicas":[3]`) + batch(`CLEAR_ELR "topicName":""`), ""},
		{"", batch(`PARTITION_CHANGE "replicas":[3,1,2]`, `PARTITION_CHANGE "leader":3`), ""},
		{"", batch(`BROKER_REGISTRATION_CHANGE "brokerId":1,"fenced":1`), appends + restart + follows},
		{"before its session expires", "", appends + restart + follows},
		{"changed replica order", batch(`PARTITION_CHANGE "replicas":[2,3,1]`, `PARTITION_CHANGE "leader":3,"isr":[1,3]`), ""},
		{"metadata.dump.txt:7: the partition is reassigned", batch(`PARTITION_CHANGE "replicas":[1,2,4,3],"addingReplicas":[4]`), ""},
		{"is reassigned", batch(`PARTITION_CHANGE "replicas":[1,2]`), ""},
		{"unclean election", batch(`PARTITION_CHANGE "leader":-1,"isr":[2]`, `PARTITION_CHANGE "leader":1,"isr":[1],"leaderRecoveryState":1`), ""},
		{"enable changes", batch(`CONFIG "resourceType":2,"resourceName":"t","name":"unclean.leader.election.enable","value":"TRUE"`), ""},
		{"exceeds the replication factor", batch(minIsr + `"4"`), ""},
		{"static value", batch(minIsr + `null`), ""},
		{"before it is fenced", batch(`REGISTER_BROKER "brokerId":1`), ""},
		{"metadata.version changes", batch(`FEATURE_LEVEL "name":"metadata.version","featureLevel":27`), ""},
		{"topic is deleted", batch(`REMOVE_TOPIC "name":""`), ""},
		{"log start offset", "", "23:29:49.000 INFO [UnifiedLog partition=t-0] Incremented log start offset to 5 due to segment deletion\n"},
	} {
		dir := folderOf(t, map[string]string{"config.json": version44, "n1.log": c.log,
			"metadata.dump.txt": strings.ReplaceAll(dump, "[1,2]", "[1,2,3]") + c.metadata})
		coverage, err := Inspect(dir, evidence.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(coverage.Unmodelled, "\n"); !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s%s: got %q, want %q", c.metadata, c.log, got, c.want)
		}
	}
}

func TestSettingsAndBrokerIDs(t *testing.T) {
	settings := batch(`TOPIC "name":"t"`,
		`CONFIG "resourceType":2,"resourceName":"t","name":"unclean.leader.election.enable","value":"true"`,
		`CONFIG "resourceType":2,"resourceName":"t","name":"min.insync.replicas","value":"2"`,
		`CONFIG "resourceType":4,"resourceName":"","name":"min.insync.replicas","value":"1"`)
	renamed := strings.NewReplacer("[1,2]", "[103,101]", `"leader":1`, `"leader":103`, `"leader":2`, `"leader":101`).Replace(dump)
	r, err := Open(folderOf(t, map[string]string{"config.json": version44, "metadata.dump.txt": settings + renamed}), evidence.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if r.Set["unclean_elections"] != "1" || r.Set["min_insync_replicas"] != "2" {
		t.Errorf("constants: %v", r.Set)
	}
	if r.Partition != "t-0" || !slices.Equal(r.Legend, []evidence.LegendEntry{{Name: "b1", Is: "broker 103"}, {Name: "b2", Is: "broker 101"}}) {
		t.Errorf("partition %q, legend %v", r.Partition, r.Legend)
	}
	l := r.Lines[0]
	if says := r.Told(l.Stream, l.Fact); !strings.Contains(says, "leader 101 (epoch 1), ISR [103,101]") || !strings.Contains(l.Text, `"leader":101`) {
		t.Errorf("%q is described as %q", l.Text, says)
	}
}

func TestInspectErrors(t *testing.T) {
	if _, err := Inspect(t.TempDir(), evidence.Options{}); !errors.Is(err, ErrNotRecording) {
		t.Errorf("empty folder: %v", err)
	}
	dir := folderOf(t, map[string]string{"config.json": version44, "metadata.dump.txt": dump,
		"n2.log": strings.Replace(logOf2, "offset 0", "offset 5000000000", 1)})
	if _, err := Inspect(dir, evidence.Options{}); err == nil || !strings.Contains(err.Error(), "n2.log:1: 5000000000 exceeds") {
		t.Errorf("large offset: %v", err)
	}
}

func TestUnreadableLineIsAGap(t *testing.T) {
	const line = "23:29:49.000 TRACE ReplicaFetcherThread Follower has replica log end offset 3 after appending 9 bytes of messages for partition t-0 [x]\n"
	for text, readable := range map[string]bool{
		"\x1b[32m" + line: true, strings.ReplaceAll(line, " ", "\u00a0"): true, strings.Replace(line, "3 after", "3  after", 1): true,
		strings.Replace(line, "offset 3", "offset three", 1): false, strings.Replace(line, ".000", "", 1): false,
	} {
		dir := folderOf(t, map[string]string{"config.json": version44, "metadata.dump.txt": dump, "n2.log": logOf2 + text})
		c, err := Inspect(dir, evidence.Options{})
		if err != nil || strings.HasPrefix(c.Gaps[0], "n2.log:2 has an unknown format") == readable {
			t.Errorf("%q: %+v, %v", text, c, err)
		}
	}
}

func TestMentions(t *testing.T) {
	for text, want := range map[string]bool{
		"t-1": true, "partition=t-1, dir": true, "for t-1. Next": true, "Set(audit-1, t-1)": true,
		"audit-1": false, "t-10": false, "a.t-1": false, "t-1-0": false, "t-1.b-0": false, "": false,
	} {
		if got := mentions(text, "t-1"); got != want {
			t.Errorf("mentions(%q) = %v", text, got)
		}
	}
}

func TestTimesAfterMidnight(t *testing.T) {
	for _, stamp := range []string{"00:00:05.000", "[2026-12-01 00:00:05,000]"} {
		dir := folderOf(t, map[string]string{"config.json": version44, "metadata.dump.txt": dump, "n2.log": stamp + logOf2[12:]})
		for until, lines := range map[int64]int{0: 2, 4000: 1, 6000: 2} {
			r, err := Open(dir, evidence.Options{Until: until})
			if err != nil {
				t.Fatal(err)
			}
			if len(r.Lines) != lines || lines == 2 && r.Lines[1].At != day+5000 {
				t.Errorf("%s until %d: %v", stamp, until, r.Lines)
			}
		}
	}
}

func TestFrozenBrokerMayHaveStaleEpochFile(t *testing.T) {
	var steps string
	for i, step := range []string{"pause", "SIGSTOP 2", "pause", "SIGCONT 2"} {
		steps += fmt.Sprintf(`{"t_end":"23:29:5%d.000","step":%q,"files":{"2":{"cache":"0 / 1 / 0 0"}}}`+"\n", i, step)
	}
	r, err := Open(folderOf(t, map[string]string{"config.json": version44, "metadata.dump.txt": dump, "steps.jsonl": steps,
		"n2.log": "23:29:48.000 TRACE UnifiedLog enabled [main]\n"}), evidence.Options{})
	if err != nil {
		t.Fatal(err)
	}
	var checked []bool
	for _, l := range r.Lines[1:] {
		checked = append(checked, l.Fact[1] != evidence.Any)
	}
	if want := []bool{true, false, false, true}; !slices.Equal(checked, want) {
		t.Errorf("checked = %v, want %v", checked, want)
	}
}
