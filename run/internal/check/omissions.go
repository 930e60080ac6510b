package check

// This file judges the omissions that become known after the search.

import (
	"mc/internal/judge"
	"mc/report"
	"mc/run/verdict"
)

// judgeOmissions updates r for the entries that were added to Outcome.Omitted after the
// search was judged, and returns their exit code.
func judgeOmissions(q Request, r *report.Report) verdict.Code {
	list, options := r.Outcome.Omissions(), judge.Options{Strict: q.Strict}
	for i, p := range r.Outcome.Properties {
		if f := list.Qualify(judge.Finding{}, p.Name, options); r.Findings[i].Met && f.Code != judge.OK {
			r.Findings[i] = report.Finding{Open: true, Note: f.Note}
		}
	}
	code := verdict.Code(list.Code(options))
	r.Met = r.Met && code == verdict.OK
	return code
}
