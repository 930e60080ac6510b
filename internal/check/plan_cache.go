package check

// This file stores the answer of a plan in the result cache.

import (
	"errors"
	"slices"

	"mc/internal/check/cache"
	"mc/internal/check/suite"
	"mc/internal/report"
)

// readCache returns the outcome that the cache has, or nil.
func (p *Plan) readCache() (*report.Outcome, error) {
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
			"further": check.Scenario != nil, "asymmetric": job.NoSymmetry, "limit": requested.MaxStates})
	}
	if requested.Scenario != nil { // The bounds that the user has set decide which other searches run.
		key = cache.Key(map[string]any{"scenario of": key, "written": requested.Written, "limit": requested.MaxStates})
	}
	requested.cacheKey = key
	for _, key := range requested.cacheKeys() {
		out, err := suite.GetOutcome(requested.Entry, c.Cache, key)
		if err == nil {
			return out, nil
		}
		if damaged, ok := errors.AsType[*cache.Damaged](err); ok {
			c.notifyf(CacheProblem, "%s: ignoring a damaged result in the cache (%s)", requested.Spec.Name, damaged.File)
		}
	}
	return nil, nil
}

// writeCache stores the outcome of a question, unless more time or memory could change it.
func (p *Plan) writeCache(q *question) {
	c := p.checker
	isFinal := !p.starved && !q.diagnosisStopped() && q.work.Cuts() == 0
	hasDoubts := len(p.openSuspicions(q.out)) > 0 || p.FailedAudit() || hasGap(q.out)
	if c.Cache == nil || !isFinal || hasDoubts || !suite.Keepable(q.out) {
		return
	}
	key := q.cacheKey
	if keys := q.cacheKeys(); slices.ContainsFunc(q.out.Properties, func(p report.Property) bool { return p.Trace != nil }) {
		key = keys[len(keys)-1]
	}
	if err := suite.Put(c.Cache, key, q.out); err != nil {
		c.cacheFull.Do(func() { c.notifyf(CacheProblem, "cannot write to the result cache: %v", err) })
	}
}

// cacheKeys returns the keys of the outcomes that can answer a question. Its own counterexamples
// get the last one, which keeps them from the checks that need a diagnosis or the shortest trace.
func (q *question) cacheKeys() []string {
	keys := []string{q.cacheKey}
	if q.NoFixes {
		keys = append(keys, cache.Key(map[string]any{"undiagnosed": q.cacheKey}))
	}
	if q.AnyTrace {
		keys = append(keys, cache.Key(map[string]any{"any trace": q.cacheKey}))
	}
	return keys
}
