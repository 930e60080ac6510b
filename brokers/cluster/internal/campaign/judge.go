package campaign

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"text/tabwriter"
)

// The verdicts of mc validate for a partition, and absent for a partition that it omits.
const (
	cleared    = "no loss seen"
	atRisk     = "at risk"
	calledLost = "lost"
	absent     = "absent"
)

// verdicts are in order of seriousness.
var verdicts = []string{absent, cleared, "unknown", atRisk, calledLost}

// lostEarlier is the truth of a partition that had lost records at an earlier point, for
// example before its topic was re-created. No verdict is wrong for it.
const lostEarlier Truth = "lost earlier"

// minClearedPercent is the share of partitions that must be cleared after recovery in mild schedules.
const minClearedPercent = 95

// A Validator returns the verdict for each partition in a directory of logs.
type Validator func(ctx context.Context, logs string) (map[string]string, error)

// Command returns the Validator that runs an mc program.
func Command(mc string) Validator {
	return func(ctx context.Context, logs string) (map[string]string, error) {
		// The verdict on the data does not depend on the search in the model, so --places keeps that short.
		cmd := exec.CommandContext(ctx, mc, "validate", "--json", "--quiet", "--places", "1", logs)
		var stderr bytes.Buffer
		cmd.Stderr = &stderr
		out, err := cmd.Output() // most verdicts have a nonzero exit code
		var result struct{ Partitions []struct{ Name, Data string } }
		if json.Unmarshal(out, &result) != nil || len(result.Partitions) == 0 {
			return nil, fmt.Errorf("%s validate reported no partition (%v): %s", mc, err, bytes.TrimSpace(stderr.Bytes()))
		}
		found := map[string]string{}
		for _, p := range result.Partitions {
			if !slices.Contains(verdicts, p.Data) {
				return nil, fmt.Errorf("%s validate gave %s the unknown verdict %q", mc, p.Name, p.Data)
			}
			if slices.Index(verdicts, p.Data) > slices.Index(verdicts, found[p.Name]) {
				found[p.Name] = p.Data
			}
		}
		return found, nil
	}
}

type share struct{ cleared, all int }

func (s *share) add(verdict string) {
	s.all++
	if verdict == cleared {
		s.cleared++
	}
}

func (s share) enough() bool { return 100*s.cleared >= minClearedPercent*s.all }

func (s share) String() string {
	if s.all == 0 {
		return "no partitions"
	}
	return fmt.Sprintf("%d of %d (%.1f%%)", s.cleared, s.all, float64(1000*s.cleared/s.all)/10) // rounded down
}

// A Report compares verdicts with the truth. It counts each partition once at each point.
type Report struct {
	schedules, mild, lossy int
	counts                 map[Truth]map[string]int
	recovered, final       share // in mild schedules: at the points without a fault, and at the last point

	falseClears, falseLosses, uncleared []string
}

// Judge validates the logs of every recording in dir as they were at each point.
func Judge(ctx context.Context, dir, scratch string, validate Validator) (*Report, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	report := &Report{counts: map[Truth]map[string]int{}}
	for _, e := range entries {
		if !e.IsDir() {
			continue
		}
		if err := report.judge(ctx, filepath.Join(dir, e.Name()), scratch, validate); err != nil {
			return nil, err
		}
	}
	if report.schedules == 0 {
		return nil, fmt.Errorf("%s has no recordings; record some with --seeds", dir)
	}
	return report, nil
}

func (r *Report) judge(ctx context.Context, dir, scratch string, validate Validator) error {
	recording, err := load(dir)
	if err != nil {
		return err
	}
	everLost := map[string]bool{}
	for i, point := range recording.Points {
		found, err := point.validate(ctx, dir, scratch, validate)
		if err != nil {
			return fmt.Errorf("%s, point %d: %w", dir, i+1, err)
		}
		for _, name := range slices.Sorted(maps.Keys(point.Partitions)) {
			truth, verdict := point.Partitions[name].Truth, found[name]
			if verdict == "" {
				verdict = absent
			}
			if truth == Lost {
				everLost[name] = true
			} else if everLost[name] && truth != Stranded {
				truth = lostEarlier
			}
			place := fmt.Sprintf("%s, point %d (after %s), %s: %s, but the verdict is %s", dir, i+1, point.After, name, truth, verdict)
			r.count(truth, verdict, place)
			if recording.Mild && point.Recovered && !everLost[name] {
				r.countRecovered(verdict, place, i == Points-1)
			}
		}
	}
	r.schedules++
	if recording.Mild {
		r.mild++
	}
	if len(everLost) > 0 {
		r.lossy++
	}
	return nil
}

func (p *Point) validate(ctx context.Context, dir, scratch string, validate Validator) (map[string]string, error) {
	logs, err := os.MkdirTemp(scratch, "logs")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(logs)
	if err := p.cutLogs(dir, logs); err != nil {
		return nil, err
	}
	return validate(ctx, logs)
}

func (r *Report) count(truth Truth, verdict, place string) {
	if r.counts[truth] == nil {
		r.counts[truth] = map[string]int{}
	}
	r.counts[truth][verdict]++
	switch {
	case (verdict == cleared || verdict == absent) && (truth == Lost || truth == Stranded):
		r.falseClears = append(r.falseClears, place)
	case verdict == calledLost && truth != Lost && truth != lostEarlier, verdict == atRisk && truth == Deleted:
		r.falseLosses = append(r.falseLosses, place)
	}
}

func (r *Report) countRecovered(verdict, place string, last bool) {
	r.recovered.add(verdict)
	if last {
		r.final.add(verdict)
	}
	if verdict != cleared {
		r.uncleared = append(r.uncleared, place)
	}
}

// Passed reports whether no verdict is false and the mild schedules have enough cleared partitions.
func (r *Report) Passed() bool {
	return len(r.falseClears)+len(r.falseLosses) == 0 && r.recovered.enough() && r.final.enough()
}

// Print writes the questionable verdicts, and then the table of verdict against truth.
func (r *Report) Print(w io.Writer) error {
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	list := func(kind string, places []string) {
		for _, place := range places {
			fmt.Fprintf(t, "%s: %s\n", kind, place)
		}
	}
	list("not cleared", r.uncleared)
	list("FALSE LOSS", r.falseLosses)
	list("FALSE ALL-CLEAR", r.falseClears)
	fmt.Fprintf(t, "Schedules: %d (%d mild, %d with lost records), each judged at %d points\n", r.schedules, r.mild, r.lossy, Points)
	fmt.Fprintf(t, "truth\t%s\n", strings.Join(verdicts, "\t"))
	for _, truth := range []Truth{Kept, Offline, Stranded, Lost, lostEarlier, Deleted} {
		fmt.Fprint(t, truth)
		for _, verdict := range verdicts {
			fmt.Fprintf(t, "\t%d", r.counts[truth][verdict])
		}
		fmt.Fprintln(t)
	}
	fmt.Fprintf(t, "False all-clears: %d\nFalse losses: %d\n", len(r.falseClears), len(r.falseLosses))
	fmt.Fprintf(t, "Cleared after recovery in mild schedules: %s; at the last point: %s; required: %d%%\n", r.recovered, r.final, minClearedPercent)
	return t.Flush()
}
