package dataloss

import (
	"bytes"
	"io"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"mc/internal/forensics/logbundle"
	"mc/internal/test/testtier"
)

// trueLoss is a loss that the comparison of acknowledged and consumed records found.
type trueLoss struct {
	// since is the time of day at which the partition lost the records: a leader
	// started without them, or the only copy was destroyed.
	since       string
	first, last int64
}

// lostInTwoSteps lists partitions that lost their first offsets only in a later
// election. A stopped broker had those offsets until then.
var lostInTwoSteps = map[string]map[string]trueLoss{
	"p05": {"orders-0": {"07:26:41.336", 0, 320}, "orders-1": {"07:26:41.336", 0, 327}},
	"p06": {"orders-0": {"07:28:21.849", 0, 320}, "orders-1": {"07:28:21.849", 0, 327}},
}

// trueLosses lists the losses of acks=all records, by recording and partition.
// In d05 and d07, one record of the range was acknowledged.
var trueLosses = map[string]map[string]trueLoss{
	"d01": {"t-0": {"19:08:19.607", 0, 0}},
	"d03": {"t-0": {"19:38:10.126", 0, 0}},
	"d05": {"t-0": {"22:12:23.055", 554, 554}},
	"d07": {"t-0": {"08:20:16.857", 552, 552}},
	"d08": {"t-0": {"10:12:22.020", 1, 1}},
	"d10": {"t-0": {"10:33:59.385", 1, 1}},
	"d11": {"t-0": {"06:15:53.328", 0, 0}},
	"e07": {"t-0": {"23:21:01.196", 0, 0}},
	"e11": {"t-0": {"23:30:05.902", 1, 1}},
	"ree": {"t-0": {"19:19:50.170", 0, 0}},
	"p01": {"orders.v1-1": {"01:00:59.886", 7266, 8217}},
	"p02": {"pay-2024-0": {"07:38:27.352", 130, 186}},
	"p04": {"ledger-0": {"11:11:16.735", 200, 274}, "alone-0": {"11:11:06.557", 275, 304}, "single-0": {"11:11:06.557", 200, 274}},
	"p05": {"audit-0": {"07:26:19.844", 0, 513}, "orders-0": {"07:26:19.844", 0, 541}, "orders-1": {"07:26:19.844", 0, 555}},
	"p06": {"audit-0": {"07:27:49.002", 0, 513}, "orders-0": {"07:27:49.002", 0, 541}, "orders-1": {"07:27:49.002", 0, 555}},
	"p07": {"t-0": {"06:30:29.547", 0, 2}},
}

// timedLine is a line with the time of day of its entry or metadata batch.
type timedLine struct {
	at   string
	text []byte
}

var (
	entryTime = regexp.MustCompile(`^(?:\[\d{4}-\d\d-\d\d )?(\d\d:\d\d:\d\d)[.,](\d{3})`)
	batchTime = regexp.MustCompile(`^baseOffset.*CreateTime: (\d+)`)
	decisive  = regexp.MustCompile(`starts at leader|Truncating|Completed load|Created log|Starting broker|shut down completed|Fencing|No logs found|CHANGE_RECORD`)
)

// loadTimedLines returns the logs and metadata dumps of an archive. It omits the
// other files, which show the state after the incident.
func loadTimedLines(t *testing.T, archive string) map[string][]timedLine {
	files := map[string][]timedLine{}
	_, err := logbundle.Read(t.Context(), []string{archive}, logbundle.Handler{Raw: func(f *logbundle.File, r io.Reader) (bool, error) {
		if !strings.HasSuffix(f.Name, ".log") && !strings.Contains(f.Name, "metadata.") || strings.Contains(f.Name, "/data/") {
			return true, nil
		}
		data, err := io.ReadAll(r)
		at := ""
		for line := range bytes.Lines(data) {
			if m := entryTime.FindSubmatch(line); m != nil {
				at = string(m[1]) + "." + string(m[2])
			} else if m := batchTime.FindSubmatch(line); m != nil {
				ms, _ := strconv.ParseInt(string(m[1]), 10, 64)
				at = time.UnixMilli(ms).UTC().Format("15:04:05.000")
			}
			files[f.Name] = append(files[f.Name], timedLine{at, line})
		}
		return true, err
	}})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// cutTimes returns n evenly spaced times and, in the full tier, the time of
// every line that can change a verdict.
func cutTimes(files map[string][]timedLine, n int) []string {
	all, chosen := map[string]bool{}, map[string]bool{}
	for _, lines := range files {
		for _, l := range lines {
			if all[l.at] = true; testtier.Full() && decisive.Match(l.text) {
				chosen[l.at] = true
			}
		}
	}
	times := slices.Sorted(maps.Keys(all))
	for i := 1; i <= n; i++ {
		chosen[times[i*(len(times)-1)/n]] = true
	}
	return slices.Sorted(maps.Keys(chosen))
}

// TestCuts collects the logs of each recording at many points in time.
func TestCuts(t *testing.T) {
	var archives []string
	for _, pattern := range []string{"recorded/testdata/*", "recorded/testdata/*/*", "cluster/testdata/*"} {
		found, _ := filepath.Glob("../../../brokers/" + pattern + ".tar.gz")
		archives = append(archives, found...)
	}
	for _, archive := range archives {
		name := filepath.Base(archive)[:3]
		if !testtier.Full() && !slices.Contains([]string{"d08", "p05"}, name) {
			continue
		}
		t.Run(name, func(t *testing.T) {
			files, verdicts := loadTimedLines(t, archive), map[Verdict]int{}
			times := cutTimes(files, testtier.Pick(15, 60))
			for _, at := range times {
				cut := fstest.MapFS{}
				for name, lines := range files {
					cut[name] = &fstest.MapFile{}
					for _, l := range lines {
						if l.at <= at {
							cut[name].Data = append(cut[name].Data, l.text...)
						}
					}
				}
				r, err := AnalyzeFS(t.Context(), cut, Options{})
				if err != nil {
					t.Fatal(err)
				}
				for _, p := range r.Partitions {
					verdicts[p.Verdict]++
					truth, loses := trueLosses[name][p.Name()]
					if later, ok := lostInTwoSteps[name][p.Name()]; ok && at < later.since {
						truth.first = later.last + 1
					}
					lost := loses && at >= truth.since
					if lost && p.Verdict == NoLossSeen || !lost && p.Verdict == Lost {
						t.Errorf("at %s, %s: got %s, but lost is %v", at, p.Name(), state(p), lost)
					}
					for _, f := range p.Findings {
						if f.Class == Committed && (f.First < truth.first || f.Last > truth.last) {
							t.Errorf("at %s, %s: got %s, want at most %+v", at, p.Name(), state(p), truth)
						}
					}
				}
			}
			t.Logf("%d cuts: %v", len(times), verdicts)
		})
	}
}
