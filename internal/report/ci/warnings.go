package ci

// This file has the terminal's remarks on a result that affect neither its verdict nor the exit code.

import (
	"slices"

	"mc/internal/base/term"
	"mc/internal/report/judge"
	"mc/internal/report/warning"
)

// observations returns a warning for each guarantee that a script violates without checking it.
func (r *Result) observations(s *Suite) (all []claim) {
	for _, o := range r.Report.Outcome.Observed {
		if o.Failure == "" {
			continue
		}
		c := claim{of: r, suite: s, name: o.Property, file: r.File, line: r.line(o.Property), state: observed, trace: o.Trace,
			said: o.Sentence() + "; the spec does not list it under check, so it does not affect the exit code"}
		if script := r.Report.Outcome.Script; script != nil && script.Trace.Violation == o.Trace { // The terminal shows the whole run.
			c.trace = script.Trace
		}
		all = append(all, c)
	}
	return all
}

// isUnmarked reports whether a format that marks lines lists a warning in its summary instead.
func isUnmarked(w warning.Warning) bool { return w.File == "" && w.Kind != judge.EditedModule }

func anyWarning(warning.Warning) bool { return true }

// loggedWarning is a warning with the first result that has it.
type loggedWarning struct {
	warning.Warning
	of *Result
}

// logged returns each warning in the logs of the results once.
func (s *Suite) logged() (all []loggedWarning) {
	seen := map[warning.Warning]bool{}
	for i := range s.Results {
		for _, w := range s.Results[i].Log.List() {
			if !seen[w] {
				seen[w], all = true, append(all, loggedWarning{w, &s.Results[i]})
			}
		}
	}
	return all
}

// markedWarnings returns a finding for each warning that has a place, unless an omission marks it already.
func (s *Suite) markedWarnings() (all []claim) {
	for _, w := range s.logged() {
		r := w.of
		if isUnmarked(w.Warning) || w.IsIn(r.omissions()) && !r.Skipped {
			continue
		}
		c := claim{of: r, suite: s, name: string(w.Kind), isWarning: true, file: r.File, line: r.line(""), state: open, said: term.Visible(w.String())}
		if c.moveTo(w.File, w.Line) {
			c.said = term.Visible(w.Message)
		}
		all = append(all, c)
	}
	return all
}

func warningLine(text string) string { return "Warning: " + term.Visible(text) }

// searchWarnings returns the unchecked properties, warnings and notes on the page of r. In a suite, each names its spec.
func (r *Result) searchWarnings(s *Suite) (all []string) {
	x, subject := r.Explanation, ""
	if x == nil {
		return nil
	}
	if x != s.only() {
		subject = r.Name + ": "
	}
	if x.Unchecked != "" {
		all = append(all, term.Visible(subject+x.Unchecked))
	}
	for _, text := range x.Summary.Warnings {
		all = append(all, warningLine(subject+text))
	}
	for _, text := range x.Summary.Notes {
		all = append(all, "Note: "+term.Visible(subject+text))
	}
	return all
}

// warnings returns a line for every warning of r.
func (r *Result) warnings(s *Suite) (all []string) {
	for _, text := range r.Log.Texts() {
		all = append(all, warningLine(text))
	}
	return slices.Concat(all, r.searchWarnings(s))
}

// warnings returns a line for each selected warning of the logs, and for each warning of a search.
func (s *Suite) warnings(selects func(warning.Warning) bool) (all []string) {
	for _, w := range s.logged() {
		if selects(w.Warning) {
			all = append(all, warningLine(w.String()))
		}
	}
	for i := range s.Results {
		all = append(all, s.Results[i].searchWarnings(s)...)
	}
	return all
}
