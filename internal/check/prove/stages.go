package prove

// This file chooses the bounds with which the provers run.

import (
	"context"
	"math"
	"slices"

	"mc/internal/prover"
	"mc/internal/prover/proof"
	"mc/model/transition"
)

// followUpWork limits all attempts with larger bounds together, in the units of proof.Options.WorkLimit.
const followUpWork = 20_000_000

// proveFunc is [prover.Prove] for one specification.
type proveFunc func(proof.Options) (*proof.Result[transition.State], error)

// inStages runs the provers, and sets the bounds of o to those of the result.
func inStages(prove proveFunc, o *proof.Options) (*proof.Result[transition.State], error) {
	result, err := withinBounds(prove, o)
	if err != nil || len(result.Failures) > 0 || result.Stopped != nil || !result.UsesMaxInt && !result.UsesMaxLength ||
		result.Unbounded == nil || result.Unbounded.Proved() {
		return result, err
	}
	return followUp(prove, o, result)
}

// withinBounds runs the provers up to the bounds of o. A proof without bounds makes a costly bound needless,
// so the bounded prover starts with the default one, and uses o.MaxInt only if that decides nothing.
func withinBounds(prove proveFunc, o *proof.Options) (*proof.Result[transition.State], error) {
	if o.Stages == proof.OnlyBounded || o.MaxInt <= DefaultBound {
		return prove(*o)
	}
	small := *o
	small.MaxInt = DefaultBound
	first, err := prove(small)
	if err != nil || len(first.Failures) > 0 || first.Stopped != nil || first.General.Proved() || first.Unbounded.Proved() {
		o.MaxInt = small.MaxInt
		return first, err
	}
	o.UnboundedOptions = proof.UnboundedOptions{}
	result, err := prove(*o)
	if err == nil {
		result.General, result.Unbounded = first.General, first.Unbounded
	}
	return result, err
}

// followUp looks for a counterexample to the obligations that are proved only within bounds.
// It doubles the bounds until it finds one or no execution leaves them, and otherwise returns the first result.
func followUp(prove proveFunc, o *proof.Options, first *proof.Result[transition.State]) (*proof.Result[transition.State], error) {
	// An overflow does not refute an obligation about mathematical integers.
	refutes := func(f proof.Failure[transition.State]) bool { return !f.Overflow }
	larger, attempt := *o, first.Unbounded
	larger.UnboundedOptions, larger.WorkLimit, larger.PastOverflows = proof.UnboundedOptions{}, followUpWork, true
	isDone := func() bool {
		return larger.WorkLimit <= 0 || max(larger.MaxInt, larger.MaxLength) > math.MaxInt32/2
	}
	for attempt.Searched = 1; !isDone(); attempt.Searched *= 2 {
		larger.MaxInt, larger.MaxLength = max(1, 2*larger.MaxInt), max(1, 2*larger.MaxLength)
		result, err := prove(larger)
		switch {
		case err == nil && slices.ContainsFunc(result.Failures, refutes):
			o.MaxInt, o.MaxLength = larger.MaxInt, larger.MaxLength
			return result, nil
		case o.Context.Err() != nil:
			attempt.Stopped = context.Cause(o.Context)
			return first, nil
		case err != nil || result.Stopped != nil:
			return first, err
		case result.StaysInBounds:
			o.MaxInt, o.MaxLength = larger.MaxInt, larger.MaxLength
			result.General = first.General
			return result, nil
		}
		larger.WorkLimit -= result.Work
	}
	return first, nil
}

func (q Request) prove(o proof.Options) (*proof.Result[transition.State], error) {
	return prover.Prove(q.Module, o)
}
