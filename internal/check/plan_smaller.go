package check

// This file runs the search with smaller sizes that precedes a large one. Its violations count, but its pass
// does not: the question then needs its complete search or a theorem, or else the check is incomplete.

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"mc/explorer"
	"mc/internal/base/english"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/verdict"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
	"mc/model/transition"
)

// smallerSizes returns the constants that the smaller search changes, or nil if the request has no such search.
func (q request) smallerSizes() map[string]int {
	if q.Scenario == nil {
		return nil
	}
	s, smaller := q.Scenario, q.Scenario.Smaller()
	isKnownToBeSmall := q.isUnchangedMode() && s.Catalog.Affordable.Hold(s.Values) && q.MaxStates == 0
	if smaller == nil || isKnownToBeSmall || q.needsDefaults(smaller) {
		return nil
	}
	sizes := map[string]int{}
	for _, p := range s.Catalog.Parameters {
		if n := smaller.Values[p.Name]; n != s.Values[p.Name] {
			sizes[p.Constant] = n
		}
	}
	return sizes
}

// needsDefaults reports whether the user asks for a property that a smaller scenario may be unable to violate.
func (q request) needsDefaults(smaller *modes.Scenario) bool {
	if !q.withoutChoices().asksOnlyForVerdicts(model.Always, model.Step) {
		return true
	}
	return slices.ContainsFunc(q.LookUp(q.Job.Options.Check), func(p registry.Property) bool {
		return p.Family == transition.UserFamily || len(q.Overrides.Check) > 0 && !smaller.CanViolate(p.Name, nil)
	})
}

// withoutChoices returns the request without the options and expectations that concern only the complete search.
func (q request) withoutChoices() request {
	q.Job.Options, q.Job.Minimize = explorer.Options{Check: q.Job.Options.Check}, false
	q.Spec = q.Spec.Clone()
	q.Spec.Expect = nil
	return q
}

// choosesCompleteSearch reports whether the user asks for one particular search. A smaller search then only
// adds counterexamples, or permits a theorem. It does not change the complete search.
func (q request) choosesCompleteSearch() bool {
	return !q.asksOnlyForVerdicts(model.Always, model.Step)
}

// keepsChosenSearch reports whether the complete search runs as the user chose it, although a property is violated.
// Once a finished smaller search has failed the check, the rest is not worth a long wait or an unfinished run.
func (p *Plan) keepsChosenSearch() bool {
	q := p.requested
	if !q.choosesCompleteSearch() {
		return false
	}
	isOpen := func(property report.Property) bool { return property.Trace == nil && property.Verdict != model.Holds }
	if p.smaller == nil || slices.ContainsFunc(p.smaller.Properties, isOpen) || q.countsStates() {
		return true
	}
	code := q.judge(q.out).Code
	return code == judge.OK || code == judge.Inconclusive
}

// searchSmaller runs the smaller search, and keeps its counterexamples.
func (p *Plan) searchSmaller(ctx context.Context, s search) error {
	q := s.of
	out, err := p.run(ctx, s, s.violable())
	if err != nil { // A setting may need the default sizes. The complete search reports any other error.
		return nil
	}
	p.smaller = out
	if out.Verdict == model.Violated {
		return q.adopt(ctx, out)
	}
	return nil
}

// passesSmaller reports whether the smaller search is complete, and no search has found a violation.
func (p *Plan) passesSmaller() bool {
	return p.smaller != nil && p.smaller.Verdict == model.Holds && !p.requested.isViolated()
}

// expectedStates predicts the size of the complete search from that of the smaller one.
func (p *Plan) expectedStates() uint64 {
	s := p.requested.Scenario
	return p.smaller.States.Distinct * uint64(s.Catalog.Growth.Value(s.Values))
}

// cannotFinish reports whether the complete search is certain to reach its limit. The prediction can be twice too high.
func (p *Plan) cannotFinish() bool {
	q := p.requested
	isPredicted := p.smaller != nil && !q.isViolated() && !q.choosesCompleteSearch()
	return isPredicted && exceeds(p.expectedStates()/2, p.limit(), q.Scenario.Catalog)
}

// exceeds reports whether a search of some states is beyond a limit. A limit that is quickly reached is worth a try.
func exceeds(states, limit uint64, c *modes.Catalog) bool {
	return limit > c.RestrictedStates && states > limit
}

// prefersTheorem reports whether a theorem covers the question, and its complete search is costly.
func (p *Plan) prefersTheorem() bool {
	q := p.requested
	isInDoubt := len(p.suspicions) > 0 || p.FailedAudit()
	canCite := p.passesSmaller() && q.hasTheorem()
	hasObstacle := isInDoubt || q.countsStates()
	if !canCite || hasObstacle {
		return false
	}
	s := q.Scenario
	lacksCoarseModel := q.completeMethod() != q.withoutChoices().completeMethod() // The prediction is then far too low.
	isPredictedCostly := p.expectedStates() > max(q.MaxStates, s.Catalog.AffordableStates)
	isCostly := isPredictedCostly || lacksCoarseModel && !s.Catalog.Affordable.Hold(s.Values)
	return isCostly && ObjectionToText(q.Target, p.checker.Suite.Specs.Files) == ""
}

func (p *Plan) expectsTooManyStates() bool {
	return !p.isSettled && (p.prefersTheorem() || p.cannotFinish())
}

// mayCiteTheorem reports whether the first states of the complete search agree with the theorem.
func (p *Plan) mayCiteTheorem() bool {
	return p.prefersTheorem() && p.requested.out.Cut.By(explorer.MaxStates)
}

// citeTheorem gives every property the verdict of the theorem, unless random walks contradict it.
func (p *Plan) citeTheorem(ctx context.Context) error {
	q := p.requested
	ctx, stop := untilLimit(ctx)
	defer stop()
	objection, err := ObjectionOfWalks(ctx, q.Target)
	if err != nil {
		return err
	}
	if p.isSettled = true; objection != "" {
		p.starved = p.starved || ctx.Err() != nil
		q.record(verdict.Limits{}, verdict.Omissions{{Kind: judge.SuspectedViolation, Text: "the theorem is unconfirmed", Detail: objection}})
		return nil
	}
	q.record(verdict.Theorem{})
	p.log = append(p.log, "Random walks found no violation, so mc cites the theorem about "+q.Scenario.Proof().Text+".")
	return nil
}

// needsCompleteSearch reports whether the question is open, and its complete search may finish.
func (p *Plan) needsCompleteSearch() bool {
	if p.isSettled {
		return false
	}
	p.skipsWhole = p.cannotFinish() && p.requested.out.Cut.By(explorer.MaxStates)
	return !p.skipsWhole
}

// concludeSmaller says which smaller search has passed, if the question is still undecided.
func (p *Plan) concludeSmaller() {
	q := p.requested
	if p.smaller == nil || q.expectsResults() { // An expectation can accept the limit of the complete search.
		return
	}
	isCut := !q.out.Exhaustive && len(q.out.Cut.Reasons) > 0
	switch {
	case p.passesSmaller() && isCut:
		sizes := q.smallerSizes()
		var passed []string
		for _, parameter := range q.Scenario.Catalog.Parameters {
			if n, isLower := sizes[parameter.Constant]; isLower {
				passed = append(passed, parameter.Count(n))
			}
		}
		q.record(verdict.Omissions{p.onlySmaller("", english.List(passed, "and"), sizes)})
		if p.skipsWhole {
			q.record(verdict.Limits{})
		}
	case p.skipsWhole: // Even the smaller search has reached the limit.
		q.record(verdict.Limits(slices.Concat(p.smaller.Cut.Reasons, q.out.Cut.Reasons)[:1]))
	}
}

// onlySmaller returns the gap of a property, or of all, for which only a search with lower bounds has passed.
func (p *Plan) onlySmaller(property, passed string, bounds map[string]int) judge.Omission {
	q := p.requested
	m := judge.Omission{Kind: judge.SmallBounds, Property: property, Text: "only a search with " + passed + " passed",
		Accept: "To ask for only the smaller search, set " + verdict.Assignments(bounds) + "."}
	if command := q.commands.Lowered(bounds); command != "" {
		m.Accept = "To ask for only the smaller search, run:\n  " + command
	}
	if p.skipsWhole {
		limit := cmp.Or(p.wholeLimit, q.Job.Options.MaxStates, modes.Of(q.Entry).MaxStates)
		m.Detail = fmt.Sprintf("The whole search would exceed the limit of %s, so mc did not attempt it. To do so, raise max-states.", english.Quantity(int64(limit), "state"))
	} else if p.work.IsOverdrawn() {
		m.Detail = q.workRemedy("search further")
	}
	return m
}

// hasGap reports whether an outcome has an omission that keeps it from passing.
func hasGap(out *report.Outcome) bool { return len(out.Omitted.Gaps(judge.Options{})) > 0 }
