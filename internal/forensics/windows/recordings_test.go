package windows

import (
	"context"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"mc/internal/forensics/dataloss"
	"mc/internal/forensics/kafkalog"
	"mc/internal/test/testtier"
	invariants "mc/invariants/kafka"
	"mc/model/evidence"
)

const recordings = "../../../brokers/recorded/testdata/"

var readStock = sync.OnceValues(func() (*dataloss.Report, error) {
	return dataloss.Analyze(context.Background(), []string{recordings + "stock/p01-unclean-election-stock-logs-4.1.1.tar.gz"}, dataloss.Options{})
})

// stock returns a checker for the recording with stock logging, and the partition that lost records.
func stock(t *testing.T, o Options) (*Checker, *dataloss.Report, *dataloss.Partition) {
	t.Helper()
	report, err := readStock()
	if err != nil {
		t.Fatal(err)
	}
	c, err := NewChecker(o)
	if err != nil {
		t.Fatal(err)
	}
	c.use(newCluster(report))
	return c, report, report.Partitions[slices.IndexFunc(report.Partitions, func(p *dataloss.Partition) bool { return p.Name() == "orders.v1-1" })]
}

func describe(r *Result) string {
	text := r.Verdict.String() + ": " + r.Reason
	for _, e := range r.Evidence {
		text += fmt.Sprintf("\n%s:%d: %s", e.File, e.Line, e.Text)
	}
	return text
}

var citedOffset = regexp.MustCompile(`^Broker (\d+) .* offset (\d+)`)

// verifyTraces replays each trace. It compares Loses with the real invariant,
// and each cited offset with the broker's log as the legend translates it.
func verifyTraces(t *testing.T, r *Result) {
	t.Helper()
	for _, w := range r.Windows {
		if len(w.actions) == 0 {
			continue
		}
		m, _, err := invariants.Template.Build(w.Constants)
		if err != nil {
			t.Fatal(err)
		}
		path, err := w.Path(m)
		if err != nil {
			t.Fatalf("%v with %v", err, w.Constants)
		}
		invariant, _ := m.Property(LossInvariant)
		violated := false
		for i, step := range path.Steps {
			decided, _ := invariant.DecidedIn(&step.After)
			violated = violated || decided
			for _, line := range w.Lines[i] {
				cited := citedOffset.FindStringSubmatch(line.Text)
				if cited == nil {
					continue
				}
				log := step.After.Brokers[slices.IndexFunc(w.Legend, func(n evidence.LegendEntry) bool { return n.Is == "broker "+cited[1] })].Log
				end, _ := strconv.ParseInt(cited[2], 10, 64)
				if log.End > 0 && !slices.ContainsFunc(w.Legend, func(n evidence.LegendEntry) bool {
					return n.Name == log.Records[log.End-1].Value().String() && strings.HasSuffix(n.Is, fmt.Sprint(" ", end-1))
				}) {
					t.Errorf("step %d cites %q, but the log is %v with legend %v", i+1, line.Text, log, w.Legend)
				}
			}
		}
		if violated != w.Loses {
			t.Errorf("Loses = %t, but invariant violated = %t", w.Loses, violated)
		}
	}
}

func loses(r *Result) bool { return r.Best() != nil && r.Best().Loses }

func fromMetadataLog(e dataloss.Event) bool { return e.Metadata }

func TestStockLogs(t *testing.T) {
	for name, drop := range map[string]func(dataloss.Event) bool{
		"complete":             func(dataloss.Event) bool { return false },
		"without metadata log": fromMetadataLog,
		"brokers only":         func(e dataloss.Event) bool { return !strings.Contains(e.File, "/logs/") || e.Node == 1 },
		"from mid-life":        func(e dataloss.Event) bool { return e.Time.UTC().Format("15:04:05") < "00:59:30" },
		"without broker 103":   func(e dataloss.Event) bool { return e.Node == 103 },
	} {
		t.Run(name, func(t *testing.T) {
			c, report, lost := stock(t, Options{})
			for _, p := range report.Partitions {
				if p != lost && (name == "without broker 103" || name != "complete" && !testtier.Full()) {
					continue
				}
				r := c.check(t.Context(), p, slices.DeleteFunc(report.History(p), drop))
				if r.Verdict != Explained || loses(r) != (p == lost) {
					t.Errorf("%s: loses = %t, %s", p.Name(), loses(r), describe(r))
				}
				verifyTraces(t, r)
			}
			t.Logf("%d states", c.States())
		})
	}
}

func TestTraceOfTheUncleanElection(t *testing.T) {
	c, report, p := stock(t, Options{})
	w := c.Check(t.Context(), report, p).Best()
	const legend = "[{b1 broker 102} {b2 broker 103} {b3 broker 101} {epoch 0 leader epoch 10} {epoch 1 leader epoch 11} " +
		"{epoch 2 leader epoch 12} {r1 offsets 7266 to 8217}]"
	if got := fmt.Sprint(w.Legend); got != legend {
		t.Errorf("legend = %s, want %s", got, legend)
	}
	for name, want := range map[string]string{"process_crashes": "3", "admin_unclean_elections": "1", "unclean_elections": "0",
		"power_failures": "0", "min_insync_replicas": "2", "generation": "4.1", "elr": "", "next_leader": ""} {
		if got := w.Constants[name]; got != want {
			t.Errorf("%s = %q, want %q", name, got, want)
		}
	}
}

func TestRecordings(t *testing.T) {
	paths, _ := filepath.Glob(recordings + "*.tar.gz")
	if len(paths) == 0 {
		t.Fatal("no recordings")
	}
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) {
			report, err := dataloss.Analyze(t.Context(), []string{path}, dataloss.Options{Topic: "t"})
			if err != nil {
				t.Fatal(err)
			}
			c, p := checkerFor(t, "", false), report.Partitions[0]
			c.options.Release = regexp.MustCompile(`\d\.\d\.\d`).FindString(filepath.Base(path))
			for i, r := range []*Result{c.Check(t.Context(), report, p), c.check(t.Context(), p, slices.DeleteFunc(report.History(p), fromMetadataLog))} {
				if r.Verdict != Explained || p.Verdict != dataloss.Unknown && loses(r) != (p.Verdict == dataloss.Lost) {
					t.Errorf("metadata log = %t, data = %s, loses = %t, %s", i == 0, p.Verdict, loses(r), describe(r))
				}
				verifyTraces(t, r)
			}
		})
	}
}

func TestTamperedLogs(t *testing.T) {
	for _, test := range []struct {
		want   string
		tamper func(e *dataloss.Event) // changes the start of leader epoch 4
	}{
		{"contradicted: Leader epoch 4 has two leaders", func(e *dataloss.Event) { e.Leader = 101 }},
		{"contradicted: Partition epoch 11 has two leader epochs", func(e *dataloss.Event) { e.LeaderEpoch = 6 }},
		{"contradicted: The leader epoch decreases", func(e *dataloss.Event) { e.PartitionEpoch = 99 }},
		{"contradicted: The leader epoch increases by 86", func(e *dataloss.Event) { e.LeaderEpoch, e.PartitionEpoch = 99, 31 }},
		{"contradicted: The leader, broker 102, is not in the ISR", func(e *dataloss.Event) { e.ISR = []int32{101, 103} }},
		{"contradicted: Partition epoch 11 has two ISRs", func(e *dataloss.Event) { e.ISR = []int32{101, 102} }},
		{"contradicted: The ISR [101, 102, 103] contains", func(e *dataloss.Event) { e.Replicas = []int32{101, 102} }},
		{"not modelled", func(e *dataloss.Event) { e.Offset += 100 }},
		{"not checked: The logs mix", func(e *dataloss.Event) { e.TopicID, e.Leader = "another", 101 }},
	} {
		c, report, p := stock(t, Options{})
		events := report.History(p)
		test.tamper(&events[slices.IndexFunc(events, func(e dataloss.Event) bool { return e.Kind == kafkalog.BecomeLeader && e.LeaderEpoch == 4 })])
		r := c.check(t.Context(), p, events)
		if !strings.HasPrefix(describe(r), test.want) || r.Verdict != NotChecked && len(r.Evidence) == 0 {
			t.Errorf("got %s\nwant %s, with evidence", describe(r), test.want)
		}
		if r.Verdict == NotModelled && !loses(r) {
			t.Error("an unexplained window hides the later loss")
		}
	}
}

func TestCleanElectionFromOutsideTheISR(t *testing.T) {
	c, report, p := stock(t, Options{})
	events := report.History(p)
	for i := range events {
		if e := &events[i]; e.PartitionEpoch == 10 {
			e.ISR = []int32{101, 103}
		}
	}
	if got := describe(c.check(t.Context(), p, events)); !strings.HasPrefix(got, "contradicted: A clean election chose broker 102") {
		t.Error(got)
	}
}

func TestLimits(t *testing.T) {
	c, report, p := stock(t, Options{MaxStates: 5})
	if r := c.Check(t.Context(), report, p); r.Verdict != NotChecked || r.Reason != limitReason || !r.Stopped {
		t.Errorf("with 5 states: %s", describe(r))
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	c, _, _ = stock(t, Options{})
	if r := c.Check(ctx, report, p); r.Verdict != NotChecked {
		t.Errorf("after cancellation: %s", describe(r))
	}
}

func TestOptions(t *testing.T) {
	for _, o := range []Options{{Release: "banana"}, {Set: map[string]string{"banana": "1"}}, {Set: map[string]string{"process_crashes": "many"}}} {
		if _, err := NewChecker(o); err == nil {
			t.Errorf("NewChecker accepts %v", o)
		}
	}
	c, report, p := stock(t, Options{Release: "8.3.0-ccs", Set: map[string]string{"process_crashes": "9"}})
	if got := c.Check(t.Context(), report, p).Best().Constants; got["generation"] != "4.3" || got["process_crashes"] != "9" {
		t.Errorf("constants = %v", got)
	}
	// The logs come from 4.1.1, which is not a patch release of generation 4.3.
	c, report, p = stock(t, Options{Set: map[string]string{"generation": "4.3"}})
	if r := c.Check(t.Context(), report, p); r.Verdict != Explained || r.Best().Constants["generation"] != "4.3" {
		t.Errorf("with generation=4.3: %s", describe(r))
	}
}

func TestStockClusters(t *testing.T) {
	uses := map[string]map[string]string{
		"pay-2024-0":      {"unclean_elections": "1", "admin_unclean_elections": "0", "controller": "zookeeper"},
		"user_events-0":   {"min_insync_replicas": "2"},
		"auto-unclean-0":  {"unclean_elections": "1"},
		"admin-unclean-0": {"admin_unclean_elections": "1"},
		"moved-0":         {"reassignments": "1"},
		"ledger-0":        {"power_failures": "1", "unclean_elections": "0"},
	}
	paths, _ := filepath.Glob(recordings + "stock/p0[2-4]*.tar.gz")
	for _, path := range paths {
		report, err := dataloss.Analyze(t.Context(), []string{path}, dataloss.Options{})
		if err != nil {
			t.Fatal(err)
		}
		c := checkerFor(t, "", false)
		for _, p := range report.Partitions {
			r := c.Check(t.Context(), report, p)
			if r.Verdict != Explained || r.Reason != "" || loses(r) != (p.Verdict == dataloss.Lost) {
				t.Errorf("%s: loses = %t, %s", p.Name(), loses(r), describe(r))
			}
			verifyTraces(t, r)
			for name, want := range uses[p.Name()] {
				if !slices.ContainsFunc(r.Windows, func(w Window) bool { return w.Constants[name] == want }) {
					t.Errorf("%s: no trace has %s=%s", p.Name(), name, want)
				}
			}
			delete(uses, p.Name())
		}
	}
	if len(uses) > 0 {
		t.Errorf("partitions not found: %v", uses)
	}
}

// On this cluster, setting the default min ISR to its current value erased every ELR. No broker crashed.
func TestUnchangedMinISR(t *testing.T) {
	testtier.Long(t)
	const logs = "../dataloss/testdata/min-isr-same-value-4.4.0.tar.gz"
	report, err := dataloss.Analyze(t.Context(), []string{logs}, dataloss.Options{})
	if err != nil || len(report.Partitions) != 4 {
		t.Fatalf("got %+v, %v", report, err)
	}
	c, err := NewChecker(Options{})
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range report.Partitions {
		r := c.Check(t.Context(), report, p)
		verifyTraces(t, r)
		if set := r.Best().Constants; r.Verdict != Explained || set["min_isr_changes"] != "1" || set["process_crashes"] != "0" {
			t.Errorf("%s: %s with %v", p.Name(), describe(r), set)
		}
	}
}
