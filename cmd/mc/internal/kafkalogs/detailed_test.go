package kafkalogs

import (
	"testing"

	"mc/internal/kafka/dataloss"
	"mc/report"
)

func TestMergeDetailedResult(t *testing.T) {
	const lost, unknown, safe = report.DataLost, report.DataUnknown, report.NoLossSeen
	var (
		accepted = &report.Validation{Accepted: true}
		grouped  = &report.Validation{Accepted: true, Scale: &report.Scale{Between: 1}}
		loses    = &report.Validation{Accepted: true, Broken: []report.BrokenClaim{{Name: "committed-on-leader"}}}
		refused  = &report.Validation{}
		stopped  = &report.Validation{Cut: true}
	)
	for name, c := range map[string]struct {
		search        *report.Validation
		complete      bool
		before, after report.DataResult
		conformance   report.Conformance
	}{
		"a complete recording resolves unknown":     {accepted, true, unknown, safe, report.Explained},
		"an incomplete recording keeps unknown":     {accepted, false, unknown, unknown, report.Explained},
		"grouped records keep unknown":              {grouped, true, unknown, unknown, report.Explained},
		"a stopped search keeps unknown":            {stopped, true, unknown, unknown, report.NotChecked},
		"a harmless trace keeps a loss":             {accepted, true, lost, lost, report.Explained},
		"a contradiction keeps a loss":              {refused, true, lost, lost, report.Contradicted},
		"an incomplete trace must show the loss":    {accepted, false, lost, lost, report.NotModelled},
		"an incomplete recording never contradicts": {refused, false, safe, safe, report.NotModelled},
		"a violation adds a loss":                   {loses, true, safe, lost, report.Explained},
	} {
		r := &result{source: &dataloss.Partition{}, Partition: report.Partition{Name: "t-0", Data: c.before, Conformance: report.NotModelled}}
		(&detailed{Validation: c.search, partition: "t-0", complete: c.complete, intact: true}).addTo(r)
		if r.Data != c.after || r.Conformance != c.conformance {
			t.Errorf("%s: got %s and %s", name, r.Data, r.Conformance)
		}
	}
}

func TestIsRecording(t *testing.T) {
	for log, want := range map[string]bool{"a/n101.log": true, "a/server.log": false} {
		files := []report.LogFile{{Name: log, Entries: 1}, {Name: "a/metadata.dump.txt"}}
		if isRecording(files) != want || isRecording(files[:1]) {
			t.Errorf("%s: want %v with a dump, and false without", log, want)
		}
	}
}
