package check

import (
	"cmp"
	"fmt"
	"strings"

	"mc/internal/base/english"
	"mc/internal/check/load"
	"mc/internal/report"
	"mc/model"
	"mc/traces"
)

// addTitles gives each counterexample of a mode or a release its title, which depends on the bounds of its search.
func (q request) addTitles(out *report.Outcome) {
	for _, p := range out.Properties {
		isUntitled := p.Verdict == model.Violated && p.Trace != nil && p.Trace.Spec.Title == ""
		if isUntitled && q.Scenario != nil && !q.NoFixes {
			p.Trace.Spec.Title = Title(q.Target, out, p)
		}
	}
}

// Title names the mode or release of a counterexample, the violation, and the faults that occur in it.
// A shortest counterexample may not need the faults that the user allowed, and the title then says so.
func Title(t load.Target, out *report.Outcome, p report.Property) string {
	q := request{Target: t}
	s := q.Scenario
	subject, failure := s.Subject(), p.Name+" is violated"
	if s.Changes != nil {
		subject += " with " + strings.Join(s.Changes, ", ")
	}
	if g, ok := s.Catalog.GuaranteeOf(p.Name); ok && g.Failure != "" {
		failure = g.Failure
	}
	failure = cmp.Or(predicateFailure(p.Trace), failure)
	needed := q.faults(violation{Property: p, budgets: out.Budgets})
	var faults, unused []string
	for _, b := range out.Budgets {
		n := needed[b.Constant]
		counts := out.Profile.Words.Counts([]string{fmt.Sprintf("%s <= %d", b.Constant, n)})
		for _, parameter := range s.Catalog.Parameters {
			if parameter.Fault && parameter.Constant == b.Constant && b.Limit > 0 {
				if counts = []string{parameter.Count(n)}; n == 0 {
					unused = append(unused, parameter.Count(b.Limit))
				}
			}
		}
		if n > 0 {
			faults = append(faults, counts...)
		}
	}
	title := fmt.Sprintf("In %s, %s without any fault", subject, failure)
	if faults != nil {
		title = fmt.Sprintf("In %s, %s after %s", subject, failure, english.List(faults, "and"))
	}
	if unused != nil {
		title += fmt.Sprintf(" (%s allowed, but not needed)", english.List(unused, "and"))
	}
	return title
}

// predicateFailure describes the violation of a property that the user wrote as a predicate. Otherwise it returns "".
func predicateFailure(f *traces.File) string {
	for _, q := range f.Asked {
		switch {
		case q.Name != f.Property.Name:
		case f.Loop != nil:
			return fmt.Sprintf("the predicate %q does not stay true", q.Text)
		default:
			return fmt.Sprintf("the forbidden predicate %q becomes true", q.Text)
		}
	}
	return ""
}
