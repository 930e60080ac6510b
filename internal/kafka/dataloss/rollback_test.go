package dataloss

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/fstest"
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
