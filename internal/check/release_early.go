package check

// This file runs the independent parts of the check of a release side by side.

import (
	"context"

	"mc/internal/base/ahead"
	"mc/internal/check/load"
	"mc/internal/report"
)

// earlyResults has the results that were ready before their step. Each field may be nil.
type earlyResults struct {
	survey   *surveyed
	failures *knownFailures
}

type knownFailures struct {
	list []load.Failure
	err  error
}

// failuresOf returns the known scenarios that fail with the constants of a request.
func (c *Checker) failuresOf(q request) *knownFailures {
	list, err := c.History.Failures(q.Entry, q.Job.Set)
	return &knownFailures{list, err}
}

// surveysEarly reports whether the request has a survey that needs neither the results nor the remaining limits of its own search.
func (q request) surveysEarly() bool {
	selectsProperties := q.Spec.Check != nil
	sharesALimit := q.HasTimeLimit() || q.work != nil
	return q.SurveyedRelease() != "" && !selectsProperties && !sharesALimit
}

// outcomeBesideSurvey is Plan.outcome for a request that surveys early.
func (c *Checker) outcomeBesideSurvey(ctx context.Context, q request) (out *report.Outcome, cached bool, early earlyResults, err error) {
	queue := ahead.NewQueue[struct{}](ctx)
	defer queue.Close()
	add := func(do func(context.Context)) *ahead.Task[struct{}] {
		return queue.Add(0, func(ctx context.Context) (done struct{}) {
			do(ctx)
			return done
		})
	}
	var results earlyResults
	s := q.survey()
	own := add(func(ctx context.Context) {
		q.untestedFix.Store(nil) // An attempt that has given up may have set it.
		out, cached, err = c.outcome(ctx, q)
	})
	survey := add(func(ctx context.Context) { results.survey = s.run(ctx, c) })
	failures := add(func(context.Context) {
		if q.TriesKnownScenarios() {
			results.failures = c.failuresOf(q)
		}
	})
	if own.Result(); err != nil {
		return nil, false, earlyResults{}, err
	}
	if survey.Result(); failures.HasStarted() {
		failures.Result()
	}
	queue.Close()
	return out, cached, results, nil
}
