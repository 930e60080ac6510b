package postmortem

import (
	"fmt"
	"strings"
	"time"

	"mc/internal/forensics/datadir"
	"mc/internal/forensics/dataloss"
	"mc/internal/forensics/validate"
	"mc/internal/forensics/windows"
	"mc/invariants/kafka"
	"mc/model"
	"mc/traces"
)

// result is a partition's result with the source of its trace.
type result struct {
	validate.Partition
	source   *dataloss.Partition
	stopped  bool // a limit left a window unchecked
	window   *windows.Window
	detailed *detailed // takes precedence over window
}

var dataResults = map[dataloss.Verdict]validate.DataResult{
	dataloss.Lost: validate.DataLost, dataloss.AtRisk: validate.DataAtRisk, dataloss.Unknown: validate.DataUnknown, dataloss.NoLossSeen: validate.NoLossSeen,
}

var conformances = map[windows.Verdict]validate.Conformance{
	windows.Explained: validate.Explained, windows.NotModelled: validate.NotModelled,
	windows.Contradicted: validate.Contradicted, windows.NotChecked: validate.NotChecked,
}

var diskResults = map[datadir.Severity]validate.DataResult{datadir.Lost: validate.DataLost, datadir.AtRisk: validate.DataAtRisk, datadir.Unknown: validate.DataUnknown}

func partitionOf(p *dataloss.Partition) validate.Partition {
	out := validate.Partition{Name: p.Name(), Topic: p.Topic, Index: p.Index, Replicas: p.Replicas, Data: dataResults[p.Verdict],
		Offline: p.Offline, LostEarlier: p.LostEarlier, Cause: p.Cause, Actions: p.Actions, Preserve: p.Preserve, Observed: citations(p.Observed), Stray: citations(p.Stray)}
	out.DataFromLogs, out.UncomparedTails = dataResults[p.LogVerdict], p.Disks.Behind
	if len(p.Disks.Findings) > 0 {
		out.DataFromDisks = diskResults[p.Disks.Findings[0].Severity]
	} else if len(p.Disks.Examined) > 0 {
		out.DataFromDisks = validate.NoLossSeen
	}
	if r := p.Risk; r != nil {
		out.AtRisk = &validate.RecordsAtRisk{Summary: r.Summary, AtLeast: r.AtLeast, Holders: r.Holders, Evidence: citations(r.Evidence)}
		if r.First <= r.Last {
			out.AtRisk.First, out.AtRisk.Last = &r.First, &r.Last
		}
	}
	for _, s := range p.Shortened {
		out.Shortened = append(out.Shortened, validate.ShortenedLog{Broker: s.Broker, Before: s.Before, After: s.After, Summary: s.Summary, Evidence: citations(s.Evidence)})
	}
	for _, l := range p.Custody {
		out.Custody = append(out.Custody, validate.CustodyLink{Broker: l.Broker, LeaderEpoch: l.LeaderEpoch, Broken: l.Broken, Summary: l.Summary, Evidence: citations(l.Evidence)})
	}
	for _, f := range p.Findings {
		removed := validate.RemovedRecords{Class: string(f.Class), Routine: f.Class == dataloss.Uncommitted,
			First: f.First, Last: f.Last, Brokers: f.Brokers, Evidence: citations(f.Evidence), AtLeast: f.AtLeast, Cause: f.Cause}
		if e := f.Election; e != nil {
			removed.Election = &validate.Election{Leader: e.Leader, LeaderEpoch: e.LeaderEpoch, Unclean: e.Unclean, Time: e.Time}
		}
		out.Removed = append(out.Removed, removed)
	}
	for _, gap := range p.Gaps {
		out.Missing = append(out.Missing, validate.MissingEvidence{Reason: gap.Reason, Collect: gap.Collect})
	}
	return out
}

func citations(lines []dataloss.Evidence) (list []validate.Citation) {
	for _, l := range lines {
		list = append(list, validate.Citation{File: l.File, Line: l.Line, Time: l.Time, Says: l.Text})
	}
	return list
}

func (r *result) addWindows(checked *windows.Result) {
	r.Conformance, r.Reason, r.Evidence = conformances[checked.Verdict], checked.Reason, citations(checked.Evidence)
	r.stopped = checked.Stopped
	for _, w := range checked.Windows {
		r.Windows = append(r.Windows, validate.Window{FirstEpoch: w.FirstEpoch, LastEpoch: w.LastEpoch, Conformance: conformances[w.Verdict], Reason: w.Reason})
	}
	// The trace of a harmless window would misrepresent a partition that lost data.
	if w := checked.Best(); w != nil && (w.Loses || r.Data != validate.DataLost) {
		r.window = w
	}
}

// validation returns the partition's trace, if it has one, and adds the legend to logs.
func (r *result) validation(logs *validate.Logs) (*validate.Validation, error) {
	if d := r.detailed; d != nil {
		logs.Traced = r.Name
		for i, id := range d.coverage.Brokers {
			logs.Legend = append(logs.Legend, validate.Name{Name: fmt.Sprintf("b%d", i+1), Is: fmt.Sprintf("broker %d", id)})
		}
		return d.Validation, nil
	}
	v := &validate.Validation{Accepted: r.Conformance == validate.Explained}
	for _, m := range r.Missing {
		v.Partial = append(v.Partial, m.Reason)
	}
	if r.Conformance == validate.Contradicted && len(r.Evidence) > 0 {
		line := seen(r.Evidence[0])
		v.Stuck = &line
	}
	if r.window == nil {
		return v, nil
	}
	logs.Traced = r.Name
	for _, n := range r.window.Legend {
		logs.Legend = append(logs.Legend, validate.Name(n))
	}
	return v, r.recordWindow(v)
}

// recordWindow stores the window's trace in v.
func (r *result) recordWindow(v *validate.Validation) error {
	w := r.window
	m, _, err := kafka.Template.Build(w.Constants)
	if err != nil {
		return err
	}
	path, err := w.Path(m)
	if err != nil {
		return err
	}
	var legend []string
	for _, n := range w.Legend {
		legend = append(legend, n.Name+" = "+n.Is)
	}
	meta := traces.Meta{Constants: w.Constants, Verdict: model.Holds,
		Spec: traces.Spec{Title: fmt.Sprintf("%s, reconstructed from logs (%s)", r.Name, strings.Join(legend, "; "))}}
	if v.Course, err = traces.Record(m, &path, meta); err != nil {
		return err
	}
	v.Trace, v.Shown = v.Course, make([][]validate.Seen, len(path.Steps))
	for i, lines := range w.Lines {
		for _, c := range citations(lines) {
			v.Shown[i] = append(v.Shown[i], seen(c))
		}
		v.Lines += len(lines)
		if len(lines) == 0 {
			v.Unseen++
		}
	}
	if !w.Loses {
		return nil
	}
	invariant, ok := m.Property(windows.LossInvariant)
	for n := 0; ok && n <= len(path.Steps); n++ {
		prefix := path
		prefix.Steps = path.Steps[:n]
		if violated, why := m.DecidedAt(invariant, prefix); violated {
			if r.Data == validate.DataLost { // Inferred steps alone do not prove a loss.
				v.Broken = []validate.BrokenClaim{{Name: invariant.Name, Impact: invariant.Impact, Step: n, Witness: why.Error()}}
			}
			meta.Property, meta.Verdict = invariant.Name, model.Violated
			v.Trace, err = traces.Record(m, &prefix, meta)
			return err
		}
	}
	return nil
}

func seen(c validate.Citation) validate.Seen {
	return validate.Seen{File: c.File, Line: c.Line, Text: c.Says, Says: c.Says, At: c.Time.Sub(c.Time.Truncate(24 * time.Hour)).Milliseconds()}
}
