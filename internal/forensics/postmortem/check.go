// Package postmortem implements mc validate for the Kafka model. It combines three checks:
//
//   - Package dataloss gives each partition's data result, without the model.
//   - Package windows compares each partition's INFO-level history with the model.
//   - Package recording compares a detailed recording of one partition with the model.
//
// Neither comparison can remove a loss that package dataloss found.
package postmortem

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"mc/internal/forensics/dataloss"
	"mc/internal/forensics/validate"
	"mc/internal/forensics/windows"
	"mc/model/evidence"
)

// detailedSearch searches for a trace that explains a detailed recording.
type detailedSearch = func(o evidence.Options, maxStates int) (*validate.Validation, error)

// Check is a validate.LogChecker.
func Check(ctx context.Context, q evidence.Query, search detailedSearch) (*validate.Validation, error) {
	if q.Progress == nil {
		q.Progress = func(string) {}
	}
	options := windows.Options{Release: q.Release, Set: q.Set, MaxStates: q.MaxStates, NoTraces: true}
	checker, err := windows.NewChecker(options)
	if err != nil {
		return nil, &evidence.InputError{Err: err}
	}
	data, err := read(ctx, q)
	if err != nil {
		return nil, &evidence.InputError{Err: err}
	}
	logs := &validate.Logs{Input: inputOf(data, q), Caveats: slices.Clone(data.Caveats)}
	detail, err := checkDetailed(q, logs, search)
	if err != nil {
		return nil, err
	}

	// Partitions with losses go first, because all partitions share one state limit.
	order := slices.Clone(data.Partitions)
	slices.SortStableFunc(order, func(a, b *dataloss.Partition) int {
		return cmp.Compare(slices.Index(verdicts, a.Verdict), slices.Index(verdicts, b.Verdict))
	})
	var worst *result
	for i, p := range order {
		q.Progress(fmt.Sprintf("comparing partition %d of %d with the model", i+1, len(order)))
		r := &result{Partition: partitionOf(p), source: p}
		if data.Legacy {
			r.Conformance, r.Reason = validate.NotChecked, "The logs of releases before 3.0 show too little for a comparison."
		} else if !detail.decides(r.Name) {
			r.addWindows(checker.Check(ctx, data, p))
		}
		detail.addTo(r)
		if r.DataFromLogs != "" && r.Data != dataResults[p.Verdict] {
			r.DataFromLogs = r.Data // A detailed recording has decided.
		}
		if r.Conformance == validate.NotChecked && (detail.decides(r.Name) || r.stopped) {
			logs.Stopped = true
		}
		logs.Partitions = append(logs.Partitions, r.Partition)
		if worst == nil || severity(&r.Partition) > severity(&worst.Partition) {
			worst = r
		}
	}
	slices.SortStableFunc(logs.Partitions, func(a, b validate.Partition) int { return cmp.Compare(severity(&b), severity(&a)) })

	// Only the worst partition needs a trace.
	if worst.detailed == nil && worst.source.Verdict != dataloss.Lost && len(worst.Windows) > 0 {
		options.NoTraces = false
		if checker, err = windows.NewChecker(options); err != nil {
			return nil, err
		}
		worst.window = checker.Check(ctx, data, worst.source).Best()
	}
	v, err := worst.validation(logs)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", worst.Name, err)
	}
	v.Recording, v.Logs = inputName(q.Paths), logs
	return v, nil
}

// verdicts lists the data verdicts from worst to best.
var verdicts = []dataloss.Verdict{dataloss.Lost, dataloss.AtRisk, dataloss.Unknown, dataloss.NoLossSeen}

// severity is higher for a partition that the report lists earlier. Among
// partitions with the same findings, one with a trace comes first.
func severity(p *validate.Partition) (n int) {
	for _, holds := range []bool{
		p.Data == validate.DataLost,
		p.AtRisk != nil,
		len(p.Violated) > 0,
		p.Conformance == validate.Contradicted,
		p.Data == validate.DataUnknown,
		len(p.Removed) > 0 && !p.Removed[0].Routine,
		p.DataFromDisks != "" && p.DataFromDisks != validate.NoLossSeen,
		p.Offline,
		p.Conformance == validate.Explained,
	} {
		n *= 2
		if holds {
			n++
		}
	}
	return n
}
