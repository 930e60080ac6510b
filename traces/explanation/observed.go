package explanation

// This file explains the guarantees that a script observes without checking them.

import (
	"slices"

	"mc/traces/explanation/page"
)

// Observation is the status of a guarantee that does not affect the exit code.
type Observation struct {
	Result
	Failure  string // a clause that describes the violation, or "" if there is none
	Footnote string // states the weaker form of the guarantee, if that form applies
}

// AddObserved adds a row for each violated or waived guarantee.
// If all is set, the other guarantees get rows too.
func AddObserved(p *page.Page, list []Observation, all bool) {
	for _, o := range list {
		row := o.Row()
		switch {
		case o.Failure == "" && o.Clauses == "" && !all:
			continue
		case o.Failure == "":
			row.Text = `a violation of "` + o.Label + `"` + o.Clauses
		}
		if o.Footnote != "" {
			row.Text, p.Footnotes = row.Text+" *", append(slices.Clip(p.Footnotes), "* "+o.Footnote)
		}
		p.Rows = append(p.Rows, row)
	}
}

// FirstFailure returns the Failure of the first violated guarantee, or "".
func FirstFailure(list []Observation) string {
	if i := slices.IndexFunc(list, func(o Observation) bool { return o.Failure != "" }); i >= 0 {
		return list[i].Failure
	}
	return ""
}

// ObservationJSON is the JSON form of an Observation.
type ObservationJSON struct {
	Name   string       `json:"name"`
	Status page.Verdict `json:"status"`
	Cause  *CauseJSON   `json:"cause,omitempty"`
	Fix    *FixJSON     `json:"fix,omitempty"`
}

// ObservedJSON returns the JSON form of each observation.
func ObservedJSON(list []Observation) (all []ObservationJSON) {
	for _, o := range list {
		trace := JSON(o.Trace)
		all = append(all, ObservationJSON{o.Property, o.Status, trace.Cause, trace.Fix})
	}
	return all
}
