package check

// This file checks the specs of a batch that state proofs.

import (
	"context"
	"fmt"

	"mc/run/internal/prove"
	"mc/run/specfile"
	"mc/run/verdict"
)

// prove checks a proof, unless a search has violated an invariant of one of the proof's modules.
// That counterexample says more than the failure of the proof would.
func (c *Checker) prove(ctx context.Context, q Request, failed []Result) Result {
	result, p := Result{Name: q.Spec.Name, Request: &q}, *q.Proof
	p.Strict = q.Strict
	for _, search := range failed {
		if search.Report != nil && search.Code == verdict.Safety && specfile.IsModule(search.Request.Spec.Model) && q.Reads(search.Request.Spec.Model) {
			result.Proof, result.Skipped = prove.Skip(p, fmt.Errorf("skipped, because %s has a counterexample", search.Name)), true
			result.Code = verdict.Inconclusive
			return result
		}
	}
	if result.Proof, result.Err = prove.Run(ctx, p); result.Err == nil {
		result.Code = result.Proof.Code
	}
	return result
}
