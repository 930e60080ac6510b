package datadir

import (
	"path/filepath"
	"slices"
	"testing"
)

func TestStoreKeepsRuns(t *testing.T) {
	want := runsOf(t, batches(3, 200, -1), rewritten(batch(210, 220, 2, "x"), 0x40, 4), rewritten(batches(220, 221, 2), 0x20, 1), batches(221, 900, 7))
	var d Disks
	defer d.Close()
	segments := []segment{{runs: want}, {runs: want}, {runs: want}}
	for i := range segments {
		if d.summaries.add(&segments[i]); i == 1 {
			d.summaries.flush()
		}
	}
	for i, s := range segments {
		if got, err := d.summaries.loadSegment(s, 0); err != nil || s.runs != nil || !slices.Equal(got.runs, want) {
			t.Errorf("segment %d: got %+v, %v", i, got, err)
		}
	}
	coarse, _ := d.summaries.loadSegment(segments[0], 8)
	if different, _, _, _ := compare(coarse.runs, want, 0); different != nil || len(coarse.runs) > 8 {
		t.Errorf("a longer stride gave %d runs and the differences %v", len(coarse.runs), different)
	}
	changed := runsOf(t, batches(221, 600, 7), batch(600, 601, 7, "other"), batches(601, 900, 7))
	if different, _, _, _ := compare(coarse.runs, changed, 0); !slices.Equal(different, spans{{512, 768}}) {
		t.Errorf("a changed batch gave %v", different)
	}
}

func TestStoreWithoutTemporaryDirectory(t *testing.T) {
	missing := filepath.Join(t.TempDir(), "missing")
	t.Setenv("TMPDIR", missing)
	t.Setenv("TMP", missing)
	var d Disks
	defer d.Close()
	if d.summaries.flush(); d.Err() == nil {
		t.Error("got no error")
	}
}
