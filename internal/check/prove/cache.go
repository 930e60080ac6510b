package prove

// This file keeps successful proofs in the result cache.

import (
	"time"

	"mc/internal/check/cache"
	"mc/internal/check/registry"
	"mc/internal/check/suite"
	"mc/internal/prover/proof"
	"mc/internal/report/warning"
	"mc/model/transition"
)

// storedProof is the result of the provers, with the bounds at which they ended.
// It has no verdict, which also depends on the expectations of the spec.
type storedProof struct {
	Result            *proof.Result[transition.State]
	MaxInt, MaxLength int
	Seconds           float64
	Warnings          []warning.Warning
}

// inStagesOnce is inStages, unless the cache has the result. It then also returns the entry of the cache.
func (q Request) inStagesOnce(o *proof.Options) (*proof.Result[transition.State], *storedProof, error) {
	if q.Cache == nil || q.Scripts != nil || !q.Module.System().Source.Repeatable {
		result, err := inStages(q.prove, o)
		return result, nil, err
	}
	search, err := suite.Key(registry.OfModule(q.Module), q.Spec, registry.Job{}, false)
	if err != nil {
		return nil, nil, err
	}
	key := cache.Key(map[string]any{"proof of": search, "inductive": o.Invariants, "any": o.Any, "stages": o.Stages,
		"bounds": []int{o.MaxInt, o.MaxLength}})
	var stored storedProof
	if q.Cache.Get(key, &stored) && stored.Result != nil {
		o.MaxInt, o.MaxLength = stored.MaxInt, stored.MaxLength
		q.Warnings.Add(stored.Warnings...)
		return stored.Result, &stored, nil
	}
	began, inputs := time.Now(), q.Module.Digest()
	result, err := inStages(q.prove, o)
	readsNoMore := q.Module.System().Source.Repeatable && q.Module.Digest() == inputs // A lemma can read a data file.
	if err == nil && o.Context.Err() == nil && isFinal(result) && readsNoMore {
		_ = q.Cache.Put(key, storedProof{result, o.MaxInt, o.MaxLength, time.Since(began).Seconds(), q.Warnings.OfModule()}) // The next check proves it again.
	}
	return result, nil, err
}

// isFinal reports whether a proof has succeeded, and no attempt without bounds has ended early.
func isFinal(r *proof.Result[transition.State]) bool {
	ended := func(attempt *proof.Unbounded) bool { return attempt == nil || attempt.Stopped == nil }
	return r.Proved() && ended(r.General) && ended(r.Unbounded)
}
