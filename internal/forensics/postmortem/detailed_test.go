package postmortem

import (
	"testing"

	"mc/internal/forensics/dataloss"
	"mc/internal/forensics/validate"
)

func TestMergeDetailedResult(t *testing.T) {
	const lost, unknown, safe = validate.DataLost, validate.DataUnknown, validate.NoLossSeen
	var (
		accepted = &validate.Validation{Accepted: true}
		grouped  = &validate.Validation{Accepted: true, Scale: &validate.Scale{Between: 1}}
		loses    = &validate.Validation{Accepted: true, Broken: []validate.BrokenClaim{{Name: "committed-on-leader"}}}
		refused  = &validate.Validation{}
		stopped  = &validate.Validation{Cut: true}
	)
	for name, c := range map[string]struct {
		search        *validate.Validation
		complete      bool
		before, after validate.DataResult
		conformance   validate.Conformance
	}{
		"a complete recording resolves unknown":     {accepted, true, unknown, safe, validate.Explained},
		"an incomplete recording keeps unknown":     {accepted, false, unknown, unknown, validate.Explained},
		"grouped records keep unknown":              {grouped, true, unknown, unknown, validate.Explained},
		"a stopped search keeps unknown":            {stopped, true, unknown, unknown, validate.NotChecked},
		"a harmless trace keeps a loss":             {accepted, true, lost, lost, validate.Explained},
		"a contradiction keeps a loss":              {refused, true, lost, lost, validate.Contradicted},
		"an incomplete trace must show the loss":    {accepted, false, lost, lost, validate.NotModelled},
		"an incomplete recording never contradicts": {refused, false, safe, safe, validate.NotModelled},
		"a violation adds a loss":                   {loses, true, safe, lost, validate.Explained},
	} {
		r := &result{source: &dataloss.Partition{}, Partition: validate.Partition{Name: "t-0", Data: c.before, Conformance: validate.NotModelled}}
		(&detailed{Validation: c.search, partition: "t-0", complete: c.complete, intact: true}).addTo(r)
		if r.Data != c.after || r.Conformance != c.conformance {
			t.Errorf("%s: got %s and %s", name, r.Data, r.Conformance)
		}
	}
}

func TestIsRecording(t *testing.T) {
	for log, want := range map[string]bool{"a/n101.log": true, "a/server.log": false} {
		files := []validate.LogFile{{Name: log, Entries: 1}, {Name: "a/metadata.dump.txt"}}
		if isRecording(files) != want || isRecording(files[:1]) {
			t.Errorf("%s: want %v with a dump, and false without", log, want)
		}
	}
}
