package check

// This file stores the answer of a plan in the result cache.

import (
	"errors"
	"slices"

	"mc/internal/check/cache"
	"mc/internal/check/suite"
	"mc/internal/report"
)

// readCache returns the question whose outcome the cache has, or nil.
func (p *Plan) readCache() (*question, error) {
	c, requested := p.checker, p.requested
	if c.Cache == nil {
		return nil, nil
	}
	job := requested.Job
	job.Options.Symmetry = job.Options.Symmetry || requested.gainsSymmetry()
	key, err := suite.Key(requested.Entry, requested.Spec, job, requested.Strict)
	if err != nil {
		return nil, err
	}
	if check := requested.Liveness; requested.PlansLiveness() { // The same spec has other searches if the user has set its bounds.
		key = cache.Key(map[string]any{"liveness of": key, "fixed": slices.Sorted(slices.Values(check.Fixed)),
			"further": check.Scenario != nil, "limit": requested.MaxStates})
	}
	requested.cacheKey = key
	questions := []*question{requested}
	if p.fallback != nil {
		p.fallback.cacheKey = cache.Key(map[string]any{"fallback of": key, "affordable": p.affordableStates()})
		questions = append(questions, p.fallback)
	}
	for _, q := range questions {
		var out *report.Outcome
		for _, key := range q.cacheKeys() {
			if out, err = suite.GetOutcome(q.Entry, c.Cache, key); err != cache.ErrNone {
				break
			}
		}
		if err == nil {
			q.out, q.cached = out, true
			return q, nil
		}
		if damaged, ok := errors.AsType[*cache.Damaged](err); ok {
			c.warnf("%s: ignoring a damaged result in the cache (%s)", q.Spec.Name, damaged.File)
		}
	}
	return nil, nil
}

// writeCache stores the outcome of the answered question, unless more time or memory could change it.
func (p *Plan) writeCache(q *question) {
	c := p.checker
	isFinal := p.optional == nil && !p.starved && !p.isOutOfTime() && !q.diagnosisStopped()
	hasDoubts := len(p.openSuspicions(q.out)) > 0 || p.FailedAudit() // The outcome does not record them.
	if c.Cache == nil || !isFinal || hasDoubts || !suite.Keepable(q.out) {
		return
	}
	key := q.cacheKey
	if keys := q.cacheKeys(); slices.ContainsFunc(q.out.Properties, func(p report.Property) bool { return p.Trace != nil }) {
		key = keys[len(keys)-1]
	}
	if err := suite.Put(c.Cache, key, q.out); err != nil {
		c.cacheFull.Do(func() { c.warnf("cannot write to the result cache: %v", err) })
	}
}

// cacheKeys returns the keys of the outcomes that can answer a question. Its own counterexamples
// get the last one, which keeps them from the checks that need a diagnosis or the shortest trace.
func (q *question) cacheKeys() []string {
	keys := []string{q.cacheKey}
	if q.undiagnosed {
		keys = append(keys, cache.Key(map[string]any{"undiagnosed": q.cacheKey}))
	}
	if q.AnyTrace {
		keys = append(keys, cache.Key(map[string]any{"any trace": q.cacheKey}))
	}
	return keys
}
