package suite

// This file answers each search of a command once.

import (
	"context"
	"slices"

	"mc/explorer"
	"mc/internal/check/cache"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/report"
	"mc/internal/report/warning"
	"mc/model/predicate"
)

// Results keeps the outcomes of searches in memory, and in the result cache if there is one.
// It is not safe for concurrent use.
type Results struct {
	cache    *cache.Cache
	outcomes map[string]*report.Outcome
}

// NewResults returns a store for one command. The cache may be nil.
func NewResults(c *cache.Cache) *Results { return &Results{c, map[string]*report.Outcome{}} }

// Search returns the outcome of a job, which the caller must not change.
// The predicates are those with which a TLA+ module was loaded. The log must be the one that receives
// the warnings of that module. Search stores them with a new outcome, and adds those of a stored outcome.
func (s *Results) Search(ctx context.Context, entry *registry.Entry, predicates []predicate.Question, job registry.Job, log *warning.Log) (*report.Outcome, error) {
	key, err := Key(entry, &specfile.Spec{Questions: predicates}, job, false)
	if err != nil {
		return nil, err
	}
	if out, ok := s.outcomes[key]; ok {
		log.Add(out.Warnings...)
		return out, nil
	}
	out, err := GetOutcome(entry, s.cache, key)
	if err != nil { // The search replaces a damaged result.
		if out, err = entry.Check(ctx, job); err != nil {
			return nil, err
		}
		out.Warnings = log.OfModule()
		if s.cache != nil && Keepable(out) {
			_ = Put(s.cache, key, out) // The checks of the specs warn of a cache that cannot be written.
		}
	}
	log.Add(out.Warnings...)
	if isRepeatable(out) {
		s.outcomes[key] = out
	}
	return out, nil
}

// isRepeatable reports whether another search in the same command would end in the same way.
func isRepeatable(out *report.Outcome) bool {
	dependsOnMachine := func(r explorer.Reason) bool { return r.Kind != explorer.MaxStates && r.Kind != explorer.MaxDepth }
	hasEffects := out.Module != nil && out.Module.Effects
	return !hasEffects && !slices.ContainsFunc(out.Cut.Reasons, dependsOnMachine)
}

// GetOutcome returns the cached outcome of a model, with that model's profile. Its errors are those of Get.
func GetOutcome(entry *registry.Entry, c *cache.Cache, key string) (*report.Outcome, error) {
	out, err := Get(c, key)
	if err == nil {
		AttachProfile(out, entry.Profile(nil))
	}
	return out, err
}
