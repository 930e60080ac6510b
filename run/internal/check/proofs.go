package check

// This file checks the specs of a batch that state proofs.

import (
	"context"
	"errors"
	"fmt"

	"mc/run/internal/prove"
	"mc/run/registry"
	"mc/run/specfile"
	"mc/run/verdict"
)

// prove checks a proof, unless a search of one of the proof's modules has found a counterexample
// or an evaluation error. That trace says more than the failure of the proof would.
func (c *Checker) prove(ctx context.Context, q Request, failed []Result) Result {
	result, p := Result{Name: q.Spec.Name, Request: &q}, *q.Proof
	p.Strict = q.Strict
	for _, search := range failed {
		finding := "a counterexample"
		_, erred := errors.AsType[*registry.EvaluationError](search.Err)
		if erred {
			finding = "an evaluation error"
		}
		if (erred || search.Report != nil && search.Code == verdict.Safety) && specfile.IsModule(search.Request.Spec.Model) && q.Reads(search.Request.Spec.Model) {
			result.Proof, result.Skipped = prove.Skip(p, fmt.Errorf("skipped, because %s has %s", search.Name, finding)), true
			result.Code = verdict.Inconclusive
			return result
		}
	}
	if result.Proof, result.Err = prove.Run(ctx, p); result.Err == nil {
		result.Code = result.Proof.Code
	}
	return result
}
