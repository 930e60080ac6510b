package pipeline

// This file has the terminal's remarks on a result that affect neither its verdict nor the exit code.

import "mc/term"

// observations returns a warning for each guarantee that a script violates without checking it.
func (r *Result) observations(s *Suite) (all []claim) {
	if r.Report.Outcome.Script == nil {
		return nil
	}
	for _, o := range r.explanation().Observed {
		if o.Failure == "" {
			continue
		}
		c := claim{of: r, suite: s, name: o.Property, file: r.File, line: r.line(""), state: observed, trace: o.Trace,
			said: o.Sentence() + "; the spec does not list it under check, so it does not affect the exit code"}
		if run := r.Report.Outcome.Script.Trace; run.Violation == o.Trace { // The terminal shows the whole run.
			c.trace = run
		}
		all = append(all, c)
	}
	return all
}

// warnings returns the warnings that the terminal prints for r. In a suite, it only names the unchecked properties.
func (r *Result) warnings(s *Suite) (all []string) {
	switch x := r.Explanation; {
	case x == nil:
	case x == s.only():
		for _, text := range x.Summary.Warnings {
			all = append(all, "Warning: "+term.Visible(text))
		}
	case x.Unchecked != "":
		all = append(all, term.Visible(r.Name+": "+x.Unchecked))
	}
	return all
}

func (s *Suite) warnings() (all []string) {
	for i := range s.Results {
		all = append(all, s.Results[i].warnings(s)...)
	}
	return all
}
