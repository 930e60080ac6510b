package suite

// This file converts the report of a finished check to the form in which a run directory stores it.

import (
	"cmp"
	"encoding/json"
	"errors"
	"io"
	"slices"
	"strings"

	"mc/internal/report"
	"mc/model/profile"
)

// storedReport is a report with the parts that its JSON form cannot hold.
type storedReport struct {
	Report report.Report

	// Outcome is the encoded outcome. It has a further property for each cause whose trace no property has.
	Outcome     []byte
	Properties  int   // the number of real properties
	CauseTraces []int // for each cause, the index of the property with its trace

	Widened *storedWidening
	Unfired [][]string // for each point of the grid
}

type storedWidening struct {
	Printed string // the verbose text
	Brief   string `json:",omitempty"` // empty in a report of an earlier release
	JSON    json.RawMessage
}

// restoredWidening prints a widening as the check did.
type restoredWidening struct{ stored *storedWidening }

func (w restoredWidening) MarshalJSON() ([]byte, error) { return w.stored.JSON, nil }

func (w restoredWidening) Text(out io.Writer, verbose bool) error {
	text := w.stored.Printed
	if !verbose {
		text = cmp.Or(w.stored.Brief, text)
	}
	_, err := io.WriteString(out, text)
	return err
}

var errLargeTrace = errors.New("a trace is too large to store")

func newStoredReport(r *report.Report) (s *storedReport, err error) {
	out := clone(r.Outcome)
	s = &storedReport{Report: *r, Properties: len(out.Properties)}
	s.Report.Outcome, s.Report.Widened, s.Report.Log = nil, nil, nil
	for _, cause := range r.Causes {
		hasTrace := func(p report.Property) bool { return p.Trace == cause.Trace }
		if !slices.ContainsFunc(out.Properties, hasTrace) {
			out.Properties = append(out.Properties, report.Property{Trace: cause.Trace})
		}
		s.CauseTraces = append(s.CauseTraces, slices.IndexFunc(out.Properties, hasTrace))
	}
	for _, point := range r.Grid {
		s.Unfired = append(s.Unfired, point.Unfired)
	}
	if r.Widened != nil {
		var printed, brief strings.Builder
		text, err := r.Widened.MarshalJSON()
		if err = errors.Join(err, r.Widened.Text(&printed, true), r.Widened.Text(&brief, false)); err != nil {
			return nil, err
		}
		s.Widened = &storedWidening{printed.String(), brief.String(), text}
	}
	if hasLargeTrace(out) {
		return nil, errLargeTrace
	}
	s.Outcome, err = encode(out)
	return s, err
}

func (s *storedReport) restore(p *profile.Profile) (*report.Report, error) {
	out, err := decode(s.Outcome)
	if err != nil {
		return nil, err
	}
	AttachProfile(out, p)
	r := &s.Report
	for i, property := range s.CauseTraces {
		r.Causes[i].Trace = out.Properties[property].Trace
	}
	for i, unfired := range s.Unfired {
		r.Grid[i].Unfired = unfired
	}
	if s.Widened != nil {
		r.Widened = restoredWidening{s.Widened}
	}
	r.Outcome, out.Properties = out, out.Properties[:s.Properties]
	return r, nil
}
