package explorer

// This file lists the searches that one check can run. plan_verdicts.go combines their results.

import (
	"context"

	"mc/model/transition"
)

// A searchFunc searches a model, and returns a verdict on each selected property.
type searchFunc func(ctx context.Context, m *transition.System, opt Options) (*Result[transition.State], error)

// A planStep runs the steps below it by calling next. It can call next several times, with
// another model or other options. A step that does not apply calls next once.
type planStep func(ctx context.Context, m *transition.System, opt Options, next searchFunc) (*Result[transition.State], error)

// searchPlan returns what happens around a search, from the outermost step to the innermost.
// Each search of a step passes through all the steps below it, and ends in runSearch.
// For example, the symmetry step runs once for each view.
//
// A search that checks a temporal formula can start two more searches itself: one without the SYMMETRY,
// and then one without the VIEW. They decide only that formula; see decideUnreduced in liveness_formula_checks.go.
func searchPlan(opt Options) []planStep {
	reduceModel := searchAbstraction
	if opt.Search == transition.CoarseSearch {
		reduceModel = searchCoarseModel
	}
	return []planStep{
		// A TLA+ VIEW can omit a variable that a property or an action reads. This step searches under the
		// configured view, and then under each larger view that can still change a verdict. It can add traces,
		// replace the counts and the verdicts on liveness, and weaken a pass if a larger view reaches a limit.
		searchViews,

		// This step evaluates the postconditions of a TLA+ specification after the search under the configured view.
		// It appends their results, and changes no other verdict.
		checkPostconditions,

		// These steps lower the limits on states, workers and memory when several checks share them.
		// They change no result.
		limitWork,
		limitResources,

		// This step searches with the SYMMETRY of a TLA+ specification, and audits it. If the audit fails and a
		// property is still open, a second search without the symmetry replaces the counts and the verdicts.
		// The traces of the first search remain valid.
		auditSymmetry,

		// This step searches a smaller model first. If an abstraction gives a spurious trace or fails its audit,
		// a search of the model itself replaces the result. A coarse model leaves the properties inconclusive instead.
		reduceModel,
	}
}

// runPlan runs the steps around runSearch. It updates the overall verdict after each step,
// so a step changes only the results of properties.
func runPlan(steps []planStep) searchFunc {
	if len(steps) == 0 {
		return runSearch
	}
	return func(ctx context.Context, m *transition.System, opt Options) (*Result[transition.State], error) {
		r, err := steps[0](ctx, m, opt, runPlan(steps[1:]))
		if err != nil {
			return nil, err
		}
		combineVerdicts(r)
		return r, nil
	}
}
