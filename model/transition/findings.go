package transition

// This file carries the evidence against a pass from a reduced search to its caller.

import (
	"context"
	"errors"
)

// Doubts is what reduced searches have found against a pass, apart from counterexamples. A search
// that a limit stops has no verdict for that evidence, so a caller that combines searches needs it.
// Only one search at a time may use a Doubts.
type ReductionFindings struct {
	// Suspected names the invariants that an abstract or a coarse model violates.
	Suspected []string

	// Abstract and Coarse are the first failed audits of the two models. A later search of the same
	// rules then accepts no pass of that model, even if its own audit finds nothing.
	Abstract, Coarse error

	// Cycles is the first failed audit of the model's [Cycles].
	Cycles error
}

// CoarseAuditError is a failed audit that concerns only the coarse model. Any
// other failure also concerns the abstract model, whose assumptions the coarse one shares.
type CoarseAuditError struct{ Err error }

func (e *CoarseAuditError) Error() string { return e.Err.Error() }

// FailAudit records a failed audit. It ignores nil.
func (d *ReductionFindings) FailAudit(err error) {
	if d.Coarse == nil {
		d.Coarse = err
	}
	if _, onlyCoarse := errors.AsType[*CoarseAuditError](err); d.Abstract == nil && !onlyCoarse {
		d.Abstract = err
	}
}

type doubtsKey struct{}

// WithDoubts returns a context whose searches read and update d.
func WithReductionFindings(ctx context.Context, d *ReductionFindings) context.Context {
	return context.WithValue(ctx, doubtsKey{}, d)
}

// DoubtsOf returns the Doubts of a context, or new ones.
func ReductionFindingsOf(ctx context.Context) *ReductionFindings {
	if d, ok := ctx.Value(doubtsKey{}).(*ReductionFindings); ok {
		return d
	}
	return new(ReductionFindings)
}
