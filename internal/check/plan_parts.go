package check

// This file splits a request with liveness properties into parts, so that no property changes the
// searches of another. Each part has its own plan, and the outcome of the request joins theirs.

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"mc/explorer/faircycle"
	"mc/internal/base/budget"
	"mc/internal/check/specfile"
	"mc/internal/check/verdict"
	"mc/internal/report"
	"mc/model"
	"mc/model/predicate"
)

// parts returns a request for the safety properties, if there are any, and one for each class of
// liveness properties; see faircycle.Class. It returns nil unless the catalog plans the liveness check.
func (q request) parts() (parts []request) {
	if !q.PlansLiveness() {
		return nil
	}
	liveness := q.LivenessProperties()
	if liveness == nil {
		return nil
	}
	if safety := q.safetyProperties(); safety != nil {
		parts = append(parts, q.forSafety(safety))
	}
	var order []string
	classes := map[string][]string{}
	for _, name := range liveness {
		class := q.askingOnly([]string{name}).classOf(name)
		if classes[class] == nil {
			order = append(order, class)
		}
		classes[class] = append(classes[class], name)
	}
	for _, class := range order {
		parts = append(parts, q.forLiveness(classes[class]))
	}
	return parts
}

// safetyProperties returns the other properties of a request with liveness properties, as the request names them.
func (q request) safetyProperties() (list []string) {
	liveness := q.LivenessProperties()
	for i, name := range q.Properties() {
		if !slices.Contains(liveness, name) {
			list = append(list, q.Job.Options.Check[i])
		}
	}
	return list
}

// checking returns the request with only some of its properties, and their expectations.
func (q request) checking(properties []string) request {
	q.Job.Options.Check, q.Spec = properties, q.Spec.Clone()
	q.Spec.Check = properties
	checked := q.Properties()
	maps.DeleteFunc(q.Spec.Expect, func(name string, _ specfile.Expectation) bool { return !slices.Contains(checked, name) })
	return q
}

// forSafety returns the request that the user would have made without the liveness properties.
func (q request) forSafety(properties []string) request {
	symmetry := q.Job.Options.Symmetry || q.Liveness.AsksSymmetry && q.allowsSymmetry()
	q = q.checking(properties)
	q.Spec.Questions = slices.DeleteFunc(slices.Clone(q.Spec.Questions), func(question predicate.Question) bool { return question.EventuallyAlways })
	q.Liveness, q.Job.Options.Symmetry = nil, symmetry
	return q
}

// allowsSymmetry reports whether the model of a request treats all participants alike.
func (q request) allowsSymmetry() bool {
	m := q.System()
	return m != nil && m.Canonical != nil && m.Forgets == nil && m.AsymmetricPredicate == ""
}

// forLiveness returns the request for some liveness properties. Its traces record
// the other predicates too, unless one of those rules out a reduction or a smaller search.
func (q request) forLiveness(properties []string) request {
	q = q.checking(properties)
	alone := q.askingOnly(properties)
	if len(alone.Entry.Questions()) == len(q.Entry.Questions()) {
		return q
	}
	noRecords := map[string]string{q.Liveness.Catalog.Liveness.Bounds[0].Constant: "0"}
	if q.classOf(properties[0]) != alone.classOf(properties[0]) || !q.Model().Accepts(noRecords) {
		return alone
	}
	return q
}

// askingOnly returns the request without the user's predicates that are not among some properties.
func (q request) askingOnly(properties []string) request {
	var kept []predicate.Question
	for _, question := range q.Entry.Questions() {
		if slices.Contains(properties, question.Name) {
			kept = append(kept, question)
		} else {
			q.Job.Spec.Checked = slices.DeleteFunc(slices.Clone(q.Job.Spec.Checked), func(name string) bool { return name == question.Name })
		}
	}
	q.Entry = q.Entry.Asking(kept)
	return q
}

// classOf returns the class of a liveness property in the whole search.
func (q request) classOf(property string) string {
	q.Job.Set = q.WithConstants(q.Liveness.Whole(q.Model()).Set)
	if m := q.System(); m != nil {
		return faircycle.Class(m, property, q.Job.Options.Fairness)
	}
	return ""
}

// decideParts runs the plan of each part.
func (p *Plan) decideParts(ctx context.Context) error {
	q := p.requested
	var outcomes []*report.Outcome
	for _, part := range p.parts {
		own := p.checker.newPlan(part, nil)
		own.violatedPart = p.violatedPart
		work := q.work
		if len(p.parts) > 1 {
			work = q.workOfPart(part)
		}
		if err := own.runAll(budget.WithWork(ctx, work)); err != nil {
			return err
		}
		if part.Liveness == nil {
			p.doubts = own.doubts
		}
		isFinal := len(own.openSuspicions(own.requested.out)) == 0 && !own.FailedAudit()
		p.log, p.starved = append(p.log, own.log...), p.starved || own.starved || !isFinal
		own.recordSuspicions()
		outcomes, p.violatedPart = append(outcomes, own.requested.out), cmp.Or(p.violatedPart, firstViolated(own.requested.out))
	}
	q.record(verdict.Search{Outcome: verdict.Join(outcomes, q.Properties())})
	return nil
}

// isLiveness reports whether a result is that of a liveness property.
func isLiveness(p report.Property) bool { return p.Kind.Temporal() }

// passesLiveness reports whether a liveness property has a verdict, and no counterexample.
func passesLiveness(p report.Property) bool {
	return isLiveness(p) && p.Trace == nil && p.Verdict != model.Inconclusive
}
