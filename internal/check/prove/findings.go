package prove

import (
	"cmp"
	"strings"

	"mc/internal/base/term"
	"mc/internal/report/document"
	"mc/model"
)

// Findings returns the entries of a CI report: the whole proof or else each failure, and then
// each other invariant. An invariant passes only if the whole proof does.
func (r *Report) Findings() (all []document.Obligation) {
	outcome := model.Inconclusive
	if r.Code == 0 {
		outcome = model.Holds
	}
	if len(r.Failures) == 0 || r.Stopped != "" {
		text := r.Verdict + ": " + r.conclusion()
		if r.proved() {
			text = string(r.status()) + r.forConstants() + ": " + r.conclusion()
		}
		if r.Stopped != "" {
			text = string(r.status()) + ": " + firstLine(r.Stopped)
		}
		text = strings.Join(append([]string{text}, r.shortfalls()...), " ")
		if r.Caveat != "" && r.proved() {
			text += " " + r.Caveat
		}
		for _, line := range r.notes(false) {
			if line != "" {
				text += " " + term.Visible(line) + ";"
			}
		}
		if len(r.Omissions) > 0 { // The report appends them as clauses.
			text = strings.TrimSuffix(text, ".")
		}
		all = append(all, document.Obligation{Name: r.inductive(), Verdict: outcome, Text: strings.TrimSuffix(text, ";")})
	}
	named := map[string]bool{r.inductive(): len(all) > 0}
	for i, f := range r.Failures {
		p := r.newPrinter(Style{})
		p.alone = true
		if i == 0 {
			p.Wrap("", r.advice())
			p.counterexample(true)
			p.Gap()
		}
		p.example(i)
		p.cause(f)
		name := strings.Trim(f.Formula+"/"+f.Action, "/")
		if f.Obligation == document.Initiation {
			name = strings.Trim(f.Formula+"/Init", "/")
		}
		named[name] = true
		all = append(all, document.Obligation{Name: name, File: f.File, Line: f.Line, Verdict: model.Violated, Example: p.String(),
			Text: strings.TrimSuffix(headline(f)+": "+cmp.Or(firstLine(f.Error), f.Reason), ": ")})
	}
	for _, invariant := range r.Invariants {
		text, outcome := "not proved", outcome
		if r.Violated() && r.Search.Formula == invariant.Name {
			text, outcome = r.finding(), model.Violated
		}
		if r.proved() {
			text = string(r.status()) + r.forConstants() + " in " + r.scope()
		}
		if !named[invariant.Name] {
			all = append(all, document.Obligation{Name: invariant.Name, File: invariant.File, Line: invariant.Line, Verdict: outcome, Text: text})
		}
	}
	all[0].Seconds = r.Seconds
	return all
}

func firstLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return line
}
