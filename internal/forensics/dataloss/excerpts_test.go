package dataloss

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"
)

const (
	follower = "[Broker id=2] Follower t-0 starts at leader epoch 4 from offset 950 with partition epoch 9 and high watermark 900. Current leader is 1."
	leader   = "[Broker id=1] Leader t-0 with topic id Some(Zm9vYmFyYmF6cXV4MTIzNA) starts at leader epoch 4 from offset 300 with partition epoch 9, high watermark 300, ISR [1], adding replicas [] and removing replicas [] . Previous leader None and previous leader epoch was -1."
	truncate = "[UnifiedLog partition=t-0, dir=/d] Truncating to offset 300"
	lowered  = "[UnifiedLog partition=t-0, dir=/d] Non-monotonic update of high watermark from (offset=900, segment=[0:9]) to (offset=300, segment=[0:3])"
	warning  = "[ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Truncating t-0 to offset 300 below high watermark 900"
	stamp    = "[2026-03-02 10:00:00,000] INFO "
)

func TestExcerpts(t *testing.T) {
	for _, c := range []struct{ name, release, text, want, shows string }{
		{"no timestamps", "", follower + "\n" + truncate, "lost 300-899 900-949?", ""},
		{"prose and quotation marks", "", "On the follower:\n> " + follower + "\n...\n`" + truncate + "`\nAny ideas?", "lost 300-899 900-949?", ""},
		{"a follower that may have fetched from the new leader", "", leader + "\n" + follower, "unknown 300-949?@4", ""},
		{"wrapped", "", stamp + strings.ReplaceAll(follower, " from ", "\nfrom ") + "\n(state.change.logger)\n" + stamp + "\n" + truncate, "lost 300-899 900-949?", ""},
		{"joined", "", stamp + follower + " (state.change.logger) " + stamp + truncate + " (kafka.log.UnifiedLog)", "lost 300-899 900-949?", ""},
		{"unknown date format", "", "03/02/26 10:00 INFO " + follower + "\n03/02/26 10:01 INFO " + truncate, "lost 300-899 900-949?", ""},
		{"roles before truncations", "", strings.Replace(follower, "900", "300", 1) + "\n" + strings.Replace(follower, "epoch 4", "epoch 6", 1) + "\n" + truncate, "unknown 300-949?", ""},
		{"the log's own warning", "", "WARN [UnifiedLog partition=t-0] Truncating t-0 to offset 300\n    below high watermark 900", "lost 300-899", ""},
		{"a warning of an unknown release", "", warning, "unknown 300-899?", "KAFKA-14704"},
		{"a warning of a release with the bug", "3.3", warning, "unknown 300-899?", "KAFKA-14704"},
		{"a warning of Confluent Platform 6.2", "6.2.1", warning, "unknown 300-899?", "KAFKA-14704"},
		{"a warning before the bug", "2.6", warning, "lost 300-899", ""},
		{"a lowered high watermark", "3.8", truncate + "\n" + lowered, "lost 300-899", ""},
		{"a lowered high watermark alone", "3.8", lowered, "unknown", "lowers its high watermark from 900 to 300"},
		{"a follower that exits", "", "Exiting because log truncation is not allowed for partition t-0,\nCurrent leader 1's latest offset 7 is less than replica 2's latest offset 9",
			"at risk, risk 7-8, preserve [2]", ""},
		{"an old unclean election", "", "WARN [OfflinePartitionLeaderSelector]: No broker in ISR is alive for [t,0]. Elect leader 3 from live brokers 3.", "unknown", "Broker 3 became leader in an unclean election"},
		{"an old ISR change", "", "Partition [t,0] on broker 3: Shrinking ISR for partition [t,0] from 3,1 to 3", "unknown", "Broker 3 shrinks the ISR to broker 3."},
		{"old leader changes", "", "[Partition t-0 broker=1] t-0 starts at leader epoch 3 from offset 90 with high watermark 90. Previous leader epoch was 2.\n" +
			"[Partition t-0 broker=2] t-0 starts at leader epoch 4 from offset 40 with high watermark 40. Previous leader epoch was 1.", "lost 40-89@4, preserve [1]", ""},
		{"only a notice", "", "`" + stamp + "[ReplicaFetcher replicaId=2, leaderId=4, fetcherId=0] Partition t-0 marked as failed (kafka.server.ReplicaFetcherThread)`", "unknown", "Broker 2 stops replicating"},
	} {
		for _, newline := range []string{"\n", "\r\n"} {
			text := strings.ReplaceAll(c.text+"\n", "\n", newline)
			r, err := AnalyzeFS(t.Context(), fstest.MapFS{"paste.txt": {Data: []byte(text)}}, Options{Release: c.release})
			if err != nil || len(r.Partitions) != 1 {
				t.Fatalf("%s: got %+v, %v", c.name, r, err)
			}
			p := r.Partitions[0]
			if shown := fmt.Sprint(p.Cause, p.Observed, p.Gaps); state(p) != c.want || !strings.Contains(shown, c.shows) {
				t.Errorf("%s: got %s, want %s and %q in %s", c.name, state(p), c.want, c.shows, shown)
			}
		}
	}
}

// Notes that quote the logs must not disturb their order.
func TestNotesBesideLogs(t *testing.T) {
	c := newCluster(style{}).run(replicated + "move2 write fetch1 fetch3 fetch1 move1")
	lines := strings.Split(string(c.files["k1/state-change.log.0"].Data), "\n")
	_, quoted, _ := strings.Cut(lines[len(lines)-2], "INFO ")
	for note, want := range map[string]Verdict{quoted: NoLossSeen, strings.Replace(quoted, "watermark 2", "watermark 1", 1): Unknown} {
		c.files["notes.txt"] = &fstest.MapFile{Data: []byte(note + "\n")}
		if _, p := c.analyze(t); p.Verdict != want {
			t.Errorf("%s: got %s %v, want %s", note, summary(p), p.Gaps, want)
		}
	}
}
