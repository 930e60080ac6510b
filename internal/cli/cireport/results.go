package cireport

import (
	"cmp"
	"errors"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/filetree"
	"mc/internal/check/load"
	"mc/internal/check/specfile"
	"mc/internal/report"
	"mc/internal/report/ci"
	"mc/internal/report/warning"
	"mc/internal/tla"
)

// Results holds one result for each spec of a command, followed by those of other files.
type Results struct {
	Answer, Shown string // see [ci.Suite]

	index map[*specfile.Spec]int // into list
	list  []ci.Result
}

// NewResults returns the results of targets that have not run. Each is a failure until [Results.Set] replaces it.
func NewResults(targets []load.Target) *Results {
	results := &Results{index: map[*specfile.Spec]int{}}
	for _, t := range targets {
		r := ci.Result{Name: t.Spec.Name, File: filetree.Existing(t.Spec.File()), Skipped: true, Failed: "not run: mc exited before it reached this spec"}
		r.Line = linesOf(t.Spec, nil)
		if specfile.IsModule(t.Spec.Model) {
			r.Definition = t.Definitions()
		}
		r.Log = t.Warnings
		results.index[t.Spec] = len(results.list)
		results.list = append(results.list, r)
	}
	return results
}

// OfLoadError returns a failure for each invalid spec, at the line of its error.
// It returns nil if err does not belong to a spec.
func OfLoadError(err error) *Results {
	var list []ci.Result
	for _, p := range specfile.ProblemsOf(err) {
		name := strings.TrimSuffix(filepath.Base(p.Place.File), filepath.Ext(p.Place.File))
		list = append(list, ci.Result{Name: cmp.Or(name, "command line"), File: filetree.Existing(p.Place.File),
			Line: func(string) int { return p.Place.Line }, Failed: p.Error()})
	}
	if invalid, ok := errors.AsType[*load.Error](err); ok {
		for _, m := range invalid.Modules {
			r := ci.Result{Name: m.Spec.Name, File: filetree.Existing(m.Spec.File())}
			setError(&r, m.Err)
			list = append(list, r)
		}
		list = append(list, NewResults(invalid.Valid).list...)
	}
	if list == nil {
		return nil
	}
	return &Results{list: list}
}

// Set records the report and the error of a target's spec. Either may be nil.
func (rs *Results) Set(spec *specfile.Spec, r *report.Report, err error) *ci.Result {
	result := &rs.list[rs.index[spec]]
	result.Report, result.Failed, result.Skipped = r, "", false
	result.Line = linesOf(spec, r)
	setError(result, err)
	return result
}

// KeepWarnings gives the first error of [OfLoadError] the warnings of a command that no valid spec has.
func (rs *Results) KeepWarnings(command *warning.Log) {
	rest := new(warning.Log)
	for _, w := range command.List() {
		if !slices.ContainsFunc(rs.list, func(r ci.Result) bool { return slices.Contains(r.Log.List(), w) }) {
			rest.Add(w)
		}
	}
	rs.list[0].Log = rest
}

// Add records the report or the error of a file that is not a spec.
func (rs *Results) Add(file string, r *report.Report, err error) *ci.Result {
	result := ci.Result{Name: file, File: file, Report: r}
	setError(&result, err)
	rs.list = append(rs.list, result)
	return &rs.list[len(rs.list)-1]
}

// setError places an error in a TLA+ specification at its own line.
func setError(r *ci.Result, err error) {
	if err != nil {
		r.Failed = err.Error()
	}
	e, ok := errors.AsType[*tla.Error](err)
	r.FailedAssertion = ok && e.Kind == tla.AssertionFailed
	if ok && filetree.Existing(e.File) != "" {
		r.File, r.Line, r.Definition = e.File, func(string) int { return e.Line }, nil
	}
}
