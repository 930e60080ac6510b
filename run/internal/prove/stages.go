package prove

// This file chooses the bounds with which the provers run.

import (
	"context"
	"slices"

	"mc/internal/core"
	"mc/internal/proof"
)

const (
	// followUpWork limits all attempts with larger bounds together, in the units of proof.Options.WorkLimit.
	followUpWork = 20_000_000
	// followUpMargin is the factor by which those bounds may exceed the numbers of the model.
	followUpMargin = 4
)

// inStages runs the provers, and sets the bounds of o to those of the result.
func inStages(source *core.Source, o *proof.Options) (*proof.Result[core.State], error) {
	result, err := withinBounds(source, o)
	if err != nil || len(result.Failures) > 0 || result.Stopped != nil || !result.UsesMaxInt && !result.UsesMaxLength ||
		result.Unbounded == nil || result.Unbounded.Proved() {
		return result, err
	}
	return followUp(source, o, result)
}

// withinBounds runs the provers up to the bounds of o. A proof without bounds makes a costly bound needless,
// so the bounded prover starts with the default one, and uses o.MaxInt only if that decides nothing.
func withinBounds(source *core.Source, o *proof.Options) (*proof.Result[core.State], error) {
	if o.Stages == proof.OnlyBounded || o.MaxInt <= DefaultBound {
		return source.Prove(*o)
	}
	small := *o
	small.MaxInt = DefaultBound
	first, err := source.Prove(small)
	if err != nil || len(first.Failures) > 0 || first.Stopped != nil || first.General.Proved() || first.Unbounded.Proved() {
		o.MaxInt = small.MaxInt
		return first, err
	}
	o.UnboundedOptions = proof.UnboundedOptions{}
	result, err := source.Prove(*o)
	if err == nil {
		result.General, result.Unbounded = first.General, first.Unbounded
	}
	return result, err
}

// followUp looks for a counterexample to the obligations that are proved only within bounds.
// It doubles the bounds until it finds one, and otherwise returns the first result.
func followUp(source *core.Source, o *proof.Options, first *proof.Result[core.State]) (*proof.Result[core.State], error) {
	larger := *o
	larger.UnboundedOptions, larger.WorkLimit = proof.UnboundedOptions{}, followUpWork
	enough := followUpMargin * max(DefaultBound, first.LargestNumber)
	for int64(min(larger.MaxInt, larger.MaxLength)) < enough && larger.WorkLimit > 0 {
		larger.MaxInt, larger.MaxLength = max(1, 2*larger.MaxInt), max(1, 2*larger.MaxLength)
		result, err := source.Prove(larger)
		switch {
		case err == nil && slices.ContainsFunc(result.Failures, func(f proof.Failure[core.State]) bool { return refutes(f, first.Unbounded) }):
			o.MaxInt, o.MaxLength = larger.MaxInt, larger.MaxLength
			return result, nil
		case o.Context.Err() != nil:
			first.Unbounded.Stopped = context.Cause(o.Context)
			return first, nil
		case err != nil || result.Stopped != nil || result.StaysInBounds:
			return first, err
		}
		larger.WorkLimit -= result.Work
	}
	return first, nil
}

// refutes reports whether a failure shows that the attempt without bounds could not succeed.
// An evaluation error does so only for an open obligation, because it may be an overflow.
func refutes(f proof.Failure[core.State], attempt *proof.Unbounded) bool {
	return f.Err == nil || slices.Contains(attempt.Open, proof.Cell{Obligation: f.Obligation, Action: f.Action, Formula: f.Formula}) ||
		slices.Contains(attempt.Open, proof.Cell{Obligation: proof.Definedness, Formula: f.Formula}) ||
		slices.Contains(attempt.Open, proof.Cell{Obligation: proof.Implication, Formula: f.Formula})
}
