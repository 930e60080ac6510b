package explain

import (
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"mc/internal/check/suite"
	"mc/internal/forensics/pasted"
	"mc/internal/test/testtier"
)

var shippedSymptoms = sync.OnceValues(func() ([]Symptom, error) {
	return readSymptoms(suite.Specs{Files: os.DirFS("../../../specs")})
})

func symptomLibrary(t *testing.T) *Library {
	t.Helper()
	all, err := shippedSymptoms()
	if err != nil {
		t.Fatal(err)
	}
	return &Library{Symptoms: all}
}

// answer returns the kind of match and the names of the symptoms.
func answer(l *Library, query string) string {
	a, _ := l.Find(query)
	words := []string{string(a.Match)}
	for _, s := range a.Symptoms {
		words = append(words, s.Name)
	}
	return strings.Join(words, " ")
}

func TestEveryTemplateHasOneSymptom(t *testing.T) {
	ids, count := pasted.Templates(), map[string]int{}
	for _, s := range symptomLibrary(t).Symptoms {
		for _, id := range s.Templates {
			count[id]++
			if !slices.Contains(ids, id) {
				t.Errorf("%s lists the unknown template %s", s.Name, id)
			}
		}
	}
	for _, id := range ids {
		if count[id] != 1 {
			t.Errorf("%d entries in specs/symptoms list the template %s, want 1", count[id], id)
		}
	}
}

func TestRecordedMessages(t *testing.T) {
	testtier.Long(t)
	l := symptomLibrary(t)
	data, err := os.ReadFile("testdata/p01-messages.tsv")
	if err != nil {
		t.Fatal(err)
	}
	for row := range strings.Lines(string(data)) {
		if strings.HasPrefix(row, "#") {
			continue
		}
		want, line, _ := strings.Cut(strings.TrimSpace(row), "\t")
		_, untimed, _ := strings.Cut(line, "] ")
		for _, query := range []string{
			line, untimed, "kafka-1  | " + line, "logs/server.log:12:" + line, "\ufeff" + line + "\r\n",
			strings.ReplaceAll(line, " ", "  "),
			`{"log":` + strconv.Quote(line+"\n") + `,"stream":"stdout","time":"2026-12-25T01:00:00Z"}`,
		} {
			if got := answer(l, query); got != want {
				t.Errorf("got %q, want %q for %s", got, want, query)
				break
			}
		}
	}
}

func TestMatches(t *testing.T) {
	l := symptomLibrary(t)
	const change = "partition change for t-0 with topic ID Z-Vr-1F7SISzcCvL3ZDQLA: "
	for _, c := range [][2]string{
		{"LogTruncationException", "name LogTruncationException"},
		{"INCONSISTENT_TOPIC_ID", "name INCONSISTENT_TOPIC_ID"},
		{"WARN Received INCONSISTENT_TOPIC_ID from the leader for partition t-0.", "template INCONSISTENT_TOPIC_ID"},
		{"INFO Found stray log dir Log(dir=/d/t-0, topicId=X, topic=t, partition=0, highWatermark=0, logStartOffset=0, logEndOffset=900): the topicId X does not exist in the metadata image.", "template stray-log"},
		{"WARN [QuorumController id=1] Performing controller activation. The metadata log appears to be empty. Appending 6 bootstrap record(s)", "template metadata-log-empty"},
		{"kafkastorageexception", "name directory-stopped"},
		{"min.insync.replicas = 2", "name min.insync.replicas"},
		{"reassignment  stuck", "name reassignment stuck"},
		{"Caused by: org.apache.kafka.common.errors.KafkaStorageException: Disk error", "identifier directory-stopped"},
		{"org.apache.kafka.common.errors.TimeoutException: Topic t not present in metadata", "identifier TimeoutException"},
		{"do I get NOT_ENOUGH_REPLICAS_AFTER_APPEND?", "identifier NOT_ENOUGH_REPLICAS_AFTER_APPEND"},
		{"ReplicaTruncationException", "unknown"},
		{"INFO Not truncating to offset 5", "unknown"},
		{"my ISR keeps flapping", "guess isr-shrinks-and-expands"},
		{"TRUNCATING TO OFFSET 7266", "template truncation-state"},
		{"Truncating to 0 has no effect", "template truncation-has-no-effect"},
		{"UNCLEAN partition change for t-0 with top", "template unclean-election-logged"},
		{"Leader ... starts at leader epoch", "template become-leader"},

		// The values decide the meaning.
		{"UNCLEAN " + change + "replicas: [2, 1] -> [2], isr: [1] -> [2], addingReplicas: [2] -> [], leader: 1 -> 2, partitionEpoch: 1 -> 2", "template change-labelled-unclean"},
		{change + "leader: 1 -> -1, partitionEpoch: 1 -> 2", "template OfflinePartitionsCount"},
		{"ISR updated to  and version updated to 4", "template isr-updated-to-nothing"},
		{"[UnifiedLog partition=__cluster_metadata-0, dir=/d] Truncating to offset 5", "template metadata-log-message"},
		{"[ReplicaAlterLogDirsThread-0]: Truncating partition t-0 with TruncationState(offset=0, completed=true) due to local high watermark 0", "template future-replica"},

		// These wordings are from releases before 3.0.
		{"INFO Truncating t-0 to 24 has no effect as the largest offset in the log is 23. (kafka.log.Log)", "template truncation-has-no-effect"},
		{"INFO [Partition t-0 broker=2] t-0 starts at Leader Epoch 4 from offset 1. Previous Leader Epoch was: -1", "template become-leader"},
		{"FATAL [ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Exiting because log truncation is not allowed for partition t-0, current leader's latest offset 20 is less than replica's latest offset 23", "template truncation-not-allowed"},
		{"INFO Partition [t,7] on broker 3: Shrinking ISR for partition [t,7] from 3,1 to 3", "template shrinking-isr"},

		// Every line counts, and the most serious comes first.
		{"ERROR Error processing append operation on partition t-0\norg.apache.kafka.common.errors.NotEnoughReplicasException: x", "template append-failed NOT_ENOUGH_REPLICAS"},
		{"Truncating to 0 has no effect\nTruncating t-0 to offset 1 below high watermark 3", "template truncating-below-the-high-watermark truncation-has-no-effect"},
	} {
		if got := answer(l, c[0]); got != c[1] {
			t.Errorf("got %q, want %q for %s", got, c[1], c[0])
		}
	}
}

func TestMatchText(t *testing.T) {
	l := symptomLibrary(t)
	for _, c := range []struct{ query, want, not string }{
		{"Truncating to offset 7266", "KAFKA-19474", "This is normal"},
		{"Truncating t-0 to offset 5000000000 below high watermark 5000000003", "offsets 5000000000 to 5000000002 of t-0", "Guess"},
		{"Truncating to 0 has no effect", "This is normal", "Guess"},
		{"Truncating to 0 has no effect\nERROR Disk on fire", "does not know 1 of these", "Guess"},
		{"my rolling restarts", "Guess: ", "This is normal"},
		{"INFO rolling restarts", "Guesses from keywords", "Advice"},
		{"WARN Got NOT_ENOUGH_REPLICAS", "recognizes a name", "Guess"},
	} {
		a, _ := l.Find(c.query)
		var full, summary strings.Builder
		if a.Text(&full, false, 2000) != nil || a.Summary(&summary, false, 2000) != nil {
			t.Fatalf("cannot print the answer to %q", c.query)
		}
		for _, text := range []string{full.String(), summary.String()} {
			if !strings.Contains(text, c.want) || strings.Contains(text, c.not) {
				t.Errorf("%q: want %q and no %q in:\n%s", c.query, c.want, c.not, text)
			}
		}
	}
}

// The ranges come from Kafka's source.
func TestAdviceNamesTheReleasesOfAMessage(t *testing.T) {
	l := symptomLibrary(t)
	for query, want := range map[string]string{
		"Shrinking ISR from 1,2 to 1":                        `"ISR updated to" (2.4 and later) or "Expanding ISR" (up to 2.7)`,
		"Expanding ISR from 1 to 1,2":                        `"Expanding ISR" up to 2.7`,
		"Non-monotonic update of high watermark from 5 to 4": "2.7.1 and later",
		"Truncating t-0 to offset 1 below high watermark 3":  "2.4 to 4.1",
		"AtMinIsrPartitionCount":                             "since 2.3",
	} {
		a, _ := l.Find(query)
		var text strings.Builder
		if err := a.Text(&text, false, 2000); err != nil || !strings.Contains(text.String(), want) {
			t.Errorf("%q: want %q in:\n%s", query, want, &text)
		}
	}
}

func TestWrappedMessage(t *testing.T) {
	const first, second = "WARN [UnifiedLog partition=audit-0] Truncating audit-0 to offset 300", "below high watermark 900"
	var texts [2]strings.Builder
	for i, query := range []string{first + " " + second, first + "\n    " + second + "\n"} {
		a, _ := symptomLibrary(t).Find(query)
		if err := a.Text(&texts[i], false, 2000); err != nil {
			t.Fatal(err)
		}
	}
	if whole, wrapped := texts[0].String(), texts[1].String(); whole != wrapped || !strings.Contains(whole, "offsets 300 to 899 of audit-0") {
		t.Errorf("whole:\n%s\nwrapped:\n%s", whole, wrapped)
	}
}
