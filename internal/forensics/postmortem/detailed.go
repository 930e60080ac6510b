package postmortem

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"

	"mc/internal/forensics/dataloss"
	"mc/internal/forensics/recording"
	"mc/internal/forensics/validate"
	"mc/model/evidence"
)

// incompleteStates is the default state limit for an incomplete recording. A
// failed search proves nothing there, so it should end early.
const incompleteStates = 100_000

// lossInvariants are violated only if a committed record is lost.
var lossInvariants = []string{"acked-all-never-lost", "committed-on-leader", "committed-somewhere"}

// detailed is the result of checking a detailed recording of one partition.
type detailed struct {
	*validate.Validation
	coverage  *recording.Coverage
	partition string
	complete  bool
	intact    bool // every file of the input was read without damage
}

// checkDetailed returns nil if the input is not a detailed recording. It adds a
// caveat to logs if the input is a recording that cannot be checked in full.
func checkDetailed(q evidence.Query, logs *validate.Logs, search detailedSearch) (*detailed, error) {
	files := logs.Input.Files
	if !isRecording(files) {
		return nil, nil
	}
	skip := func(reason any) {
		logs.Caveats = append(logs.Caveats, fmt.Sprintf("mc could not check every append and fetch against the model. Reason: %v", reason))
	}
	o, err := q.Options()
	var coverage *recording.Coverage
	if err == nil {
		coverage, err = recording.Inspect(q.Paths[0], o)
	}
	if err != nil {
		if !errors.Is(err, recording.ErrNotRecording) {
			skip(err)
		}
		return nil, nil
	}
	d := &detailed{coverage: coverage, complete: coverage.Complete(), partition: fmt.Sprintf("%s-%d", coverage.Topic, coverage.Partition),
		intact: !slices.ContainsFunc(files, func(f validate.LogFile) bool { return f.Error != "" || f.Damaged > 0 })}
	limit := q.MaxStates
	if !d.complete {
		skip(cmp.Or(slices.Concat(coverage.Gaps, coverage.Unmodelled)...))
		limit = cmp.Or(limit, incompleteStates)
	}
	d.Validation, err = search(o, limit)
	if bad := (*evidence.InputError)(nil); errors.As(err, &bad) && (len(q.Set) == 0 || !d.complete) {
		if d.complete {
			skip(err)
		}
		return nil, nil
	}
	for i, f := range files {
		if name := path.Base(f.Name); name == "config.json" || name == "steps.jsonl" {
			files[i].Used = true
		}
	}
	return d, err
}

var recordedLog = regexp.MustCompile(`^n\d+\.log$`)

// isRecording reports whether the files are named as in a detailed recording.
// A metadata dump next to ordinary logs is not a recording.
func isRecording(files []validate.LogFile) bool {
	var dump, recorded, anyLog bool
	for _, f := range files {
		name := path.Base(f.Name)
		dump = dump || name == "metadata.dump.txt"
		recorded = recorded || name == "config.json" || recordedLog.MatchString(name)
		anyLog = anyLog || f.Entries > 0
	}
	return dump && (recorded || !anyLog)
}

// decides reports whether d alone gives the conformance of a partition.
func (d *detailed) decides(partition string) bool {
	return d != nil && d.partition == partition && d.complete
}

// addTo merges d into r if both describe the same partition. An incomplete
// recording can neither contradict the model nor rule out a loss.
func (d *detailed) addTo(r *result) {
	if d == nil || d.partition != r.Name {
		return
	}
	loses := slices.ContainsFunc(d.Broken, func(b validate.BrokenClaim) bool { return slices.Contains(lossInvariants, b.Name) })
	if !d.complete && (!d.Accepted || r.Conformance == validate.Contradicted || r.Data == validate.DataLost && !loses) {
		return
	}
	r.detailed, r.Violated = d, d.Broken
	if !d.complete && r.Conformance == validate.NotChecked && len(d.Broken) == 0 {
		return // The trace matches too little evidence to count as an explanation.
	}
	r.Conformance, r.Reason, r.Evidence, r.Windows = validate.Explained, "", nil, nil
	grouped := d.Scale != nil && d.Scale.Between > 0
	switch {
	case d.Cut:
		r.Conformance, r.Reason = validate.NotChecked, "The search for a trace stopped before the end of the recording."
	case !d.Accepted:
		r.Conformance, r.Reason = validate.Contradicted, "No trace within the bounds explains this line. Check that no earlier lines are missing."
		if s := d.Stuck; s != nil {
			r.Evidence = []validate.Citation{{File: s.File, Line: s.Line, Says: s.Says}}
		}
	case loses && d.complete && d.intact:
		r.Data, r.Missing, r.Observed = validate.DataLost, nil, nil
	case loses:
		r.Data = validate.DataLost
	case r.Data == validate.DataUnknown && d.complete && d.intact && !grouped && !r.source.Unsettled:
		// The recording shows every append and high watermark, which INFO lines do not.
		r.Data, r.Missing, r.Cause, r.Actions, r.Preserve, r.Observed = validate.NoLossSeen, nil, "", nil, nil, nil
		for i := range r.Custody {
			if l := &r.Custody[i]; l.Broken {
				l.Broken, l.Summary = false, l.Summary+" The detailed recording shows that no committed record was lost."
			}
		}
		for i := range r.Removed {
			r.Removed[i].Class, r.Removed[i].Routine = string(dataloss.Uncommitted), true
		}
	}
}
