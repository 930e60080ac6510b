package explain

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"mc/internal/test/testtier"
)

func answerText(t *testing.T, query string) string {
	t.Helper()
	a, _ := symptomLibrary(t).Find(query)
	var text strings.Builder
	if err := a.Text(&text, false, 2000); err != nil {
		t.Fatal(err)
	}
	return text.String()
}

func pastedFile(t *testing.T, name string) string {
	t.Helper()
	data, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// Each answer names the harmless causes that mc validate allows for.
func TestHarmlessCauses(t *testing.T) {
	testtier.Long(t)
	for _, c := range [][2]string{
		{pastedFile(t, "spurious-below-hw.log"), "can be a false alarm, because a follower could raise its high watermark over uncommitted records just before it removed them (KAFKA-14704)"},
		{pastedFile(t, "spurious-below-hw.log"), "If the broker runs Kafka 2.8.0 to 3.4.0"},
		{"[UnifiedLog partition=t-0, dir=/d] Truncating t-0 to offset 1 below high watermark 3", "this is not a false alarm"},
		{"Non-monotonic update of high watermark from 5 to 4", "KAFKA-14704"},
		{"LogTruncationException", "KAFKA-14704"},
		{"replicas differ", "KAFKA-14704"},
		{pastedFile(t, "halting-old-prefix.log"), "does not show whether those records were committed"},
		{"UNCLEAN partition change", "Nothing is lost if the new leader had every committed record"},
		{"UncleanLeaderElectionsPerSec", "Nothing is lost if the new leader had every committed record"},
		{"The topic partition t-0 was marked as RECOVERING", "None are lost if"},
		{"Reset fetch offset for partition t-0 from 5 to current leader's start offset 9", "although it keeps its log"},
		{"Created log for partition t-0 in /d", "deleted and created again"},
	} {
		if text := answerText(t, c[0]); !strings.Contains(text, c[1]) {
			t.Errorf("%q: want %q in:\n%s", c[0], c[1], text)
		}
	}
}

func TestImplausibleLogStartOffset(t *testing.T) {
	const detail = "is implausibly far above the high watermark 6990, which suggests a corrupt Fetch response"
	line := pastedFile(t, "corrupt-log-start-offset.log")
	if text := answerText(t, line); !strings.Contains(text, detail) || !strings.Contains(text, "Possible causes include KAFKA-5634") {
		t.Errorf("an absurd offset gives:\n%s", text)
	}
	if text := answerText(t, strings.Replace(line, "7311890042175503311", "7000", 1)); strings.Contains(text, detail) {
		t.Errorf("an ordinary offset gives:\n%s", text)
	}
}

// A symptom does not prove which bug caused it.
func TestBugsAreOnlyPossibleCauses(t *testing.T) {
	certain := regexp.MustCompile(`(?i)\bbugs? (also )?causes? |because of a bug, |(is|are) caused by`)
	for _, s := range symptomLibrary(t).Symptoms {
		if phrase := certain.FindString(s.Means + " " + s.Releases + " " + s.Next); phrase != "" {
			t.Errorf("%s states a cause as certain: %q", s.Name, phrase)
		}
	}
}

func TestPrefixDoesNotChangeTheAnswer(t *testing.T) {
	testtier.Long(t)
	line := pastedFile(t, "halting-old-prefix.log")
	if got, want := answerText(t, line), answerText(t, strings.Replace(line, "[ReplicaFetcherThread-0-4], ", "", 1)); got != want {
		t.Errorf("with the prefix:\n%s\nwithout it:\n%s", got, want)
	}
	l := symptomLibrary(t)
	for _, query := range []string{"[ReplicaFetcherThread-0-4], Error due to", "[ReplicaFetcherThread-0-4]: Error due to"} {
		if got := answer(l, "ERROR "+query); got != "template fetcher-error" {
			t.Errorf("got %q for %s", got, query)
		}
	}
	for _, s := range l.Symptoms {
		for _, words := range s.Words {
			if s.Kind != "log line" || strings.HasPrefix(words, "[") || words[0] >= 'a' {
				continue
			}
			message := variable.ReplaceAllString(words, " 1 ")
			want := answer(l, "[2016-06-03 04:10:11,120] WARN "+message+" (kafka.server.Any)")
			for _, prefix := range []string{
				"[ReplicaFetcherThread-0-4], ", "[ReplicaFetcherThread-0-4]: ", "[ReplicaFetcherThread-0-4] ", "[ReplicaFetcherThread-0-4] - ",
				"[Replica Manager on Broker 1]: ", "[Kafka Server 1], ", "Partition [t,0] on broker 1: ",
				"[ReplicaFetcher replicaId=2, leaderId=4, fetcherId=0] ", "[Controller 1]: [Partition [t,0]], ",
			} {
				query := "[2016-06-03 04:10:11,120] WARN " + prefix + message + " (kafka.server.Any)"
				if got := answer(l, query); got != want {
					t.Errorf("got %q, want %q for %s", got, want, query)
				}
			}
		}
	}
}
