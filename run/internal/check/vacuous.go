package check

// This file withdraws the pass of a guarantee that no search could have violated.

import (
	"slices"

	"mc/model"
	"mc/report"
)

// markVacuous changes the verdict of each guarantee that cannot fail with the constants of a request.
func (c *Checker) markVacuous(q Request, out *report.Outcome) {
	catalog := c.modesOf(q)
	if catalog == nil {
		return
	}
	for i := range out.Properties {
		p := &out.Properties[i]
		g, _ := catalog.GuaranteeOf(p.Name)
		if p.Verdict == model.Holds && g.If != nil && !slices.Contains(catalog.Properties(q.Entry, q.Job.Set), p.Name) {
			p.Verdict = model.Vacuous
			updateVerdict(out)
		}
	}
}

// restsOnFirstSearch reports whether the guarantees that the user asks for have passed only with the request's own constants.
// A survey with bugs has searched a patched release, so it supports no pass.
func (q Request) restsOnFirstSearch(r *report.Report) bool {
	if r.Release != nil {
		return ListsBugs(r)
	}
	startsEmpty := q.Spec.Script() == nil && q.Spec.Init == nil
	isAsked := q.Spec.Check != nil || q.Overrides.Release != ""
	return startsEmpty && isAsked && !q.Origin.IsBuiltin()
}

// updateVerdict derives the verdict of an outcome from those of its properties.
func updateVerdict(out *report.Outcome) {
	var verdicts []model.Verdict
	for _, p := range out.Properties {
		verdicts = append(verdicts, p.Verdict)
	}
	out.Verdict = model.Overall(verdicts, out.Exhaustive)
}
