package dataloss

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func recording(t *testing.T, prefix string, o Options) *Report {
	t.Helper()
	paths, _ := filepath.Glob("../../../brokers/recorded/testdata/" + prefix + "*.tar.gz")
	if len(paths) != 1 {
		t.Fatalf("%s matches %v", prefix, paths)
	}
	r, err := Analyze(t.Context(), paths, o)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// summary gives the verdict and the findings that affect it, with their epochs.
func summary(p *Partition) string {
	s := string(p.Verdict)
	for _, f := range p.Findings {
		if f.Class == Uncommitted {
			continue
		}
		s += fmt.Sprintf(" %d-%d", f.First, f.Last)
		if f.Class == Possible {
			s += "?"
		}
		if f.Election != nil {
			s += fmt.Sprintf("@%d", f.Election.LeaderEpoch)
		}
	}
	return s
}

// The ground truth is the comparison of acknowledged and consumed records.
func TestRecordings(t *testing.T) {
	for want, names := range map[string]string{
		"no loss seen": "d06 d09 e01 e02 e03 e05",
		// These lost nothing, but every replica crashed.
		"unknown":    "d02 d04 e04 e08",
		"lost 0-0@3": "d01",
		"lost 0-0@2": "d03 e07b",
		"lost 1-1@2": "d08 unmodelled/d10",
		"lost 1-1@3": "e11",
		// These two lost a record, but the leader crashed before it logged or
		// checkpointed the high watermark that would prove it.
		"unknown 554-566?@3": "d05",
		"unknown 552-564?@3": "d07",
	} {
		for name := range strings.FieldsSeq(names) {
			if p := recording(t, name, Options{}).Partitions[0]; summary(p) != want {
				t.Errorf("%s: got %s %v, want %s", name, summary(p), p.Gaps, want)
			}
		}
	}
}

func TestStockLogs(t *testing.T) {
	r := recording(t, "stock/p01", Options{})
	minISR, _ := r.Setting("orders.v1", "min.insync.replicas")
	if len(r.Partitions) != 8 || len(r.Nodes) != 4 || r.Release != "4.1.1" || minISR != "2" || r.ZooKeeper || !r.Metadata {
		t.Fatalf("min ISR %q, report %+v", minISR, r)
	}
	for _, p := range r.Partitions {
		gaps := 1
		want := "unknown" // All three brokers were killed.
		if p.Name() == "orders.v1-1" {
			want, gaps = "lost 7266-8217@12", 0
		}
		if summary(p) != want || len(p.Gaps) != gaps {
			t.Fatalf("%s: got %s %v, want %s", p.Name(), summary(p), p.Gaps, want)
		}
	}
	f := r.Partitions[6].Findings[0]
	if !f.Election.Unclean || f.Election.Leader != 101 || !slices.Equal(f.Brokers, []int32{102, 103}) {
		t.Errorf("election %+v, brokers %v", f.Election, f.Brokers)
	}
	for _, place := range []string{"controller.log:119", "kafka-b/logs/state-change.log:199", "kafka-b/logs/server.log:5002"} {
		if !slices.ContainsFunc(f.Evidence, func(e Evidence) bool { return strings.HasSuffix(fmt.Sprint(e.File, ":", e.Line), place) }) {
			t.Errorf("the evidence lacks %s: %v", place, f.Evidence)
		}
	}
}

func TestPeriodOfStockLogs(t *testing.T) {
	for _, c := range []struct {
		since, until string
		want         Verdict
	}{
		{"", "00:59:27", NoLossSeen},
		{"", "01:01", Lost},
		{"2026-12-24T20:02:00-05:00", "2026-12-25", Lost},
		{"[2026-12-25 01:02:30,000]", "", NoLossSeen},
		{"2026-12-26", "", Unknown},
	} {
		r := recording(t, "stock/p01", Options{Topic: "orders.v1", Partition: new(int32(1)), Since: c.since, Until: c.until})
		if len(r.Partitions) != 1 || r.Partitions[0].Verdict != c.want {
			t.Errorf("%+v: got %+v", c, r.Partitions[0])
		}
	}
}

func TestReleaseOfARecording(t *testing.T) {
	if r := recording(t, "e11", Options{}); r.Release != "4.4.0" {
		t.Errorf("got %q", r.Release)
	}
}
