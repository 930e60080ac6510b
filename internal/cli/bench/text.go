package bench

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"mc/traces/explanation/page"
)

// JSON writes the report as one line.
func (r *Report) JSON(w io.Writer) error { return json.NewEncoder(w).Encode(r) }

// Text writes the report as tables.
func (r *Report) Text(out io.Writer) error {
	w := new(page.Writer)
	m := r.Machine
	fmt.Fprintf(w, "mc %s, %s, %d CPUs, %s, %s; load average %.2f before, %.2f after; medians of %d runs\n",
		r.Version, m.CPU, m.Processors, m.System, m.Go, m.LoadBefore, m.LoadAfter, r.Runs)
	if m.busy() {
		fmt.Fprintf(w, "the machine is busy: wall times and speedups are unreliable, and user times are inflated\n")
	}
	table := page.Table{{}, {"case", "states", "depth", "wall s", "user s", "system s", "states/s", "states/user-s", "ns/generated", "B/state", "allocs/state"}}
	for i := range r.Cases {
		table = append(table, r.Cases[i].row())
	}
	w.Table("  ", table, len(table[1]))
	if len(r.Targets) > 0 {
		w.Table("", r.targetTable(), 0)
	}
	if len(r.Peers) > 0 {
		w.Table("", r.peerTable(), 0)
	}
	return w.Flush(out)
}

func (s *Series) row() []string {
	m := s.Median
	if m.Distinct == 0 {
		return []string{fmt.Sprintf("%s, %.1f MB", s.Name, float64(m.PeakRSS)/1e6), ""}
	}
	return strings.Split(fmt.Sprintf("%s\t%d\t%d\t%.2f\t%.2f\t%.2f\t%s\t%s\t%.0f\t%.1f\t%.2g", s.Name, m.Distinct, m.Depth, m.Wall, m.User, m.System,
		millions(s.PerSecond), millions(s.PerUserSecond), s.NsPerGenerated, s.BytesPerState, s.PerState), "\t")
}

func millions(perSecond float64) string { return fmt.Sprintf("%.2f M", perSecond/1e6) }

func (r *Report) targetTable() page.Table {
	table := page.Table{{}, {"", "measured", "target"}}
	for _, t := range r.Targets {
		met := "met"
		if !t.Met {
			met = "missed"
		}
		table.Add(t.What, fmt.Sprintf("%.3g %s", t.Measured, t.Unit), t.bound(), met)
	}
	return table
}

func (r *Report) peerTable() page.Table {
	table := page.Table{{}, {"other tools on kip-320 (recorded earlier, not in this run)", "737,794 states", "9,985,570 states"}}
	for _, p := range r.Peers {
		table.Add(p.Tool, p.Small, p.Middle, p.Omissions)
	}
	return table
}
