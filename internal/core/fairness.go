package core

// This file lets mc's commands control and report lazy fairness, which has no public option.

import (
	"context"
	"strings"
)

// SkippedFairness ends the witness of a liveness property that is not violated, if the check
// may have missed an evaluation error in a fairness condition.
const SkippedFairness = "mc skipped fairness conditions where they cannot affect the verdict; mc check --strict evaluates all"

// AddSkippedFairness appends SkippedFairness to a witness, which may be empty.
func AddSkippedFairness(witness string) string {
	return strings.TrimPrefix(witness+"; "+SkippedFairness, "; ")
}

// CutSkippedFairness undoes AddSkippedFairness, and reports whether the witness had that ending.
func CutSkippedFairness(witness string) (_ string, found bool) {
	if witness == SkippedFairness {
		return "", true
	}
	return strings.CutSuffix(witness, "; "+SkippedFairness)
}

type eagerFairnessKey struct{}

// WithEagerFairness returns a context whose searches evaluate every fairness condition in every state.
func WithEagerFairness(ctx context.Context) context.Context {
	return context.WithValue(ctx, eagerFairnessKey{}, true)
}

// HasEagerFairness reports whether ctx derives from a result of WithEagerFairness.
func HasEagerFairness(ctx context.Context) bool { return ctx.Value(eagerFairnessKey{}) != nil }
