package validate

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"mc/internal/report"
	"mc/traces"
)

func logsText(t *testing.T, l *Logs, style report.Style) string {
	t.Helper()
	var out strings.Builder
	if err := (&Validation{Recording: "logs", Logs: l}).Text(&out, style, true); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestLogsHeadlineAndVerdict(t *testing.T) {
	for _, c := range []struct {
		data              DataResult
		conformance       Conformance
		stopped           bool
		headline, verdict string
	}{
		{NoLossSeen, Explained, false, "no data loss seen in 2 partitions", "accepted"},
		{NoLossSeen, NotModelled, false, "no data loss seen in 2 partitions; 1 partition not explained by the model", "undecided"},
		{NoLossSeen, NotChecked, false, "no data loss seen in 2 partitions; 1 partition not checked against the model", "undecided"},
		{NoLossSeen, NotChecked, true, "no data loss seen in 2 partitions; the comparison with the model is INCOMPLETE", "undecided"},
		{DataUnknown, Explained, false, "UNKNOWN whether data was lost in 1 of 2 partitions", "undecided"},
		{DataLost, Explained, false, "DATA LOST in 1 of 2 partitions", "undecided"},
		{DataLost, Contradicted, false, "DATA LOST in 1 of 2 partitions; the logs CONTRADICT the model", "refused"},
	} {
		l := &Logs{Stopped: c.stopped, Partitions: []Partition{
			{Name: "t-0", Data: c.data, Conformance: c.conformance}, {Name: "t-1", Data: NoLossSeen, Conformance: Explained}}}
		headline, _, _ := strings.Cut(logsText(t, l, report.Style{}), "\n")
		if verdict := (&Validation{Accepted: true, Logs: l}).Word(); headline != "logs: "+c.headline || verdict != c.verdict {
			t.Errorf("%+v: got %q and %s", c, headline, verdict)
		}
	}
}

func TestLogsSummaryOfManyPartitions(t *testing.T) {
	l := &Logs{}
	for i := range 10_000 {
		l.Partitions = append(l.Partitions, Partition{Name: fmt.Sprint("t-", i), Data: DataLost, Conformance: NotChecked, Reason: "Limit.",
			Removed: []RemovedRecords{{Class: "lost", First: 1 << 40, Last: 1<<40 + 9, Election: &Election{}, Evidence: make([]Citation, 3)}},
			Missing: []MissingEvidence{{Reason: fmt.Sprint("Reason ", i%50)}}})
	}
	text := logsText(t, l, report.Style{})
	if n := strings.Count(text, "\n"); n > 45 {
		t.Errorf("the summary has %d lines", n)
	}
	for _, want := range []string{"offsets 1099511627776 to 1099511627785 (10 offsets)", "9,990 more partitions",
		"Data: 10,000 lost.", "t-0, t-50, t-100 and 197 more: Reason 0", "47 more reasons", "All partitions: Limit."} {
		if !strings.Contains(text, want) {
			t.Errorf("missing %q in:\n%s", want, text)
		}
	}
	l.Partitions = l.Partitions[:100]
	if text := logsText(t, l, report.Style{Verbose: true}); strings.Count(text, "cause:") != 100 || strings.Contains(text, " more") {
		t.Errorf("the verbose report is abridged:\n%s", text)
	}
	var out strings.Builder
	if err := (&Validation{Logs: l}).JSON(&out); err != nil {
		t.Fatal(err)
	}
	var decoded struct{ Partitions []Partition }
	if err := json.Unmarshal([]byte(out.String()), &decoded); err != nil || len(decoded.Partitions) != 100 {
		t.Errorf("the JSON has %d partitions: %v", len(decoded.Partitions), err)
	}
}

func TestLogsEscapeInput(t *testing.T) {
	const name = "a\nforged\x1b[32m"
	text := logsText(t, &Logs{Caveats: []string{name}, Input: LogInput{Release: name, Files: []LogFile{{Name: name, Error: name}}},
		Partitions: []Partition{{Name: name, Data: DataUnknown, Conformance: Contradicted, Reason: name,
			Evidence: []Citation{{File: name, Says: name}}, Missing: []MissingEvidence{{name, name}}}}}, report.Style{})
	if strings.Contains(text, "\nforged") || strings.Contains(text, "\x1b") || !strings.Contains(text, `a\nforged\x1b[32m`) {
		t.Errorf("got %q", text)
	}
}

func TestValidationWithoutPartitions(t *testing.T) {
	stuck := &Seen{File: "a.log", Line: 4, Text: "raw", Says: "meaning"}
	for want, v := range map[string]Validation{
		"The trace violates no invariant.":        {Accepted: true},
		"VIOLATED  safe, at step 0. Details: why": {Accepted: true, Broken: []BrokenClaim{{Name: "safe", Witness: "why"}}},
		"its memory limit after 1,200 states":     {Cut: true, Full: true, Places: 1200},
		"a.log:4  raw\n  The line says: meaning\n  After the longest matching trace, the model allows:\n    other\n": {Stuck: stuck, Could: []string{"other"}},
	} {
		var out strings.Builder
		v.Course = &traces.File{}
		if err := v.Text(&out, report.Style{}, false); err != nil || !strings.Contains(out.String(), want) {
			t.Errorf("missing %q (%v) in:\n%s", want, err, &out)
		}
	}
}

func TestLogsAndDisksAreSeparate(t *testing.T) {
	text := logsText(t, &Logs{Partitions: []Partition{
		{Name: "a-0", Data: DataAtRisk, DataFromLogs: NoLossSeen, DataFromDisks: DataAtRisk},
		{Name: "b-0", Data: DataUnknown, DataFromLogs: DataUnknown, DataFromDisks: NoLossSeen, UncomparedTails: []int32{1, 2}},
		{Name: "c-0", Data: NoLossSeen, DataFromLogs: NoLossSeen},
	}}, report.Style{Verbose: true})
	for _, want := range []string{
		"\nLogs: 1 unknown, 2 no loss seen.\nDisks: 1 damaged, 1 not examined, 1 no damage seen. In 1 partition, the tail was not compared",
		"at risk       no loss seen  damaged", "tail not compared on brokers 1, 2",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("the report lacks %q:\n%s", want, text)
		}
	}
}
