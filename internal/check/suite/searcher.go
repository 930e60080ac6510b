package suite

// This file runs the searches of a command, and answers each one at most once.

import (
	"context"
	"slices"
	"sync"

	"mc/explorer"
	"mc/internal/check/cache"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/report"
	"mc/internal/report/warning"
)

// A Searcher runs searches. All of its fields are optional, and it is safe for concurrent use unless it has a RunDir.
type Searcher struct {
	Cache  *cache.Cache // stores outcomes for later commands
	RunDir *RunDir      // stores every finished search of one check

	shared sync.Map // the outcomes of shared searches, by key
}

// A Search is one search of a model, or one run of a script.
type Search struct {
	Entry *registry.Entry
	Spec  *specfile.Spec // has the script, the predicates and the initial state
	registry.Job

	// Log receives the warnings of a TLA+ module. The searcher stores them with the outcome.
	Log *warning.Log

	// IsShared says that other checks may ask for the same search. The searcher then keeps the
	// outcome in memory and in the cache, and the caller must not change it.
	IsShared bool

	// UsesHalf ends the search once half of the time of the context's clock has passed.
	UsesHalf bool
}

// Search returns the stored outcome of a search, or else runs it.
// If ctx has a clock, the time that it has left replaces the timeout of the job.
func (s *Searcher) Search(ctx context.Context, search Search) (*report.Outcome, error) {
	if c := ClockOf(ctx); c != nil {
		return s.timed(ctx, c, search)
	}
	return s.answer(ctx, search)
}

func (s *Searcher) answer(ctx context.Context, search Search) (out *report.Outcome, err error) {
	var keys searchKeys
	if search.IsShared || s.RunDir != nil {
		if keys, err = keysOf(search); err != nil {
			return nil, err
		}
	}
	turn := s.RunDir.nextTurn(search.Options)
	if out := s.stored(search, keys); out != nil {
		search.Log.Add(out.Warnings...)
		s.RunDir.noteInputs(out)
		return out, nil
	}
	if err := turn.begin(&search.Options); err != nil {
		return nil, err
	}
	if out, err = Run(ctx, search.Entry, search.Spec, search.Job); err != nil {
		return nil, err
	}
	out.Warnings = search.Log.OfModule()
	turn.end(out)
	s.RunDir.noteInputs(out)
	s.store(search, keys, out)
	return out, nil
}

// searchKeys identify a search. An outcome that no limit has cut answers the same search under any limits.
type searchKeys struct{ withLimits, withoutLimits string }

func keysOf(search Search) (searchKeys, error) {
	job, spec := search.Job, search.Spec
	job.Options.MaxStates, job.Options.MaxDepth = 0, 0
	key, err := Key(search.Entry, &specfile.Spec{Questions: spec.Questions, Sources: spec.Sources}, job, false)
	whole := cache.Key([]any{key, spec.Init, spec.Script(), search.Entry.Questions()})
	return searchKeys{cache.Key([]any{whole, search.Options.MaxStates, search.Options.MaxDepth}), whole}, err
}

// stored returns the outcome of an earlier search, or nil. A new search replaces a damaged outcome.
func (s *Searcher) stored(search Search, keys searchKeys) *report.Outcome {
	if search.IsShared {
		if out, isKnown := s.shared.Load(keys.withLimits); isKnown {
			return out.(*report.Outcome)
		}
		if out, err := GetOutcome(search.Entry, s.Cache, keys.withLimits); err == nil {
			s.shared.Store(keys.withLimits, out)
			return out
		}
	}
	return s.RunDir.finishedSearch(search.Entry, keys)
}

func (s *Searcher) store(search Search, keys searchKeys, out *report.Outcome) {
	if !isRepeatable(out) {
		return
	}
	if search.IsShared {
		s.shared.Store(keys.withLimits, out)
	}
	if search.IsShared && s.Cache != nil && isStorable(out) {
		_ = Put(s.Cache, keys.withLimits, out) // The check of a spec warns of a cache that cannot be written.
	}
	s.RunDir.addSearch(keys, out)
}

// isRepeatable reports whether the same search would end in the same way on any machine.
func isRepeatable(out *report.Outcome) bool {
	hasEffects := out.Module != nil && out.Module.Effects
	return !hasEffects && !out.InnerActions.Stopped && !RanOutOfResources(out)
}

// RanOutOfResources reports whether anything but a limit on depth or states has stopped a search.
// No cache may keep such an outcome, or anything that derives from it.
func RanOutOfResources(out *report.Outcome) bool {
	return slices.ContainsFunc(out.Cut.Reasons, func(r explorer.Reason) bool { return r.Kind != explorer.MaxStates && r.Kind != explorer.MaxDepth })
}

// GetOutcome returns the cached outcome of a model, with that model's profile. Its errors are those of Get.
func GetOutcome(entry *registry.Entry, c *cache.Cache, key string) (*report.Outcome, error) {
	out, err := Get(c, key)
	if err == nil {
		AttachProfile(out, entry.Profile(nil))
	}
	return out, err
}
