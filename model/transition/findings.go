package transition

// This file carries the evidence against a pass from a reduced search to its caller.

import (
	"context"
	"errors"
)

// ReductionFindings records the evidence that searches of abstract and coarse models have found
// against a passing verdict, other than counterexamples. A search that a limit stops has no verdict
// that shows this evidence, so a caller that combines several searches needs the record. Only one
// search at a time may use it.
type ReductionFindings struct {
	// Suspected names the invariants that an abstract or a coarse model violates.
	Suspected []string

	// Abstract and Coarse are the errors of the first failed audits of the abstract and the coarse
	// model. Once one is set, a later search of the same rules does not accept a pass from that
	// model, even if its own audit finds nothing.
	Abstract, Coarse error

	// Cycles is the error of the first failed audit of the model's [Cycles] declarations.
	Cycles error
}

// CoarseAuditError wraps the error of a failed audit that invalidates only the coarse model. Any
// other audit error also invalidates the abstract model, whose assumptions the coarse model shares.
// See [Abstraction].
type CoarseAuditError struct{ Err error }

// Error returns the message of the wrapped error.
func (e *CoarseAuditError) Error() string { return e.Err.Error() }

// FailAudit records the error of a failed audit in Coarse, and also in Abstract unless it is a
// [*CoarseAuditError]. Each field keeps its first error. FailAudit ignores nil.
func (d *ReductionFindings) FailAudit(err error) {
	if d.Coarse == nil {
		d.Coarse = err
	}
	if _, onlyCoarse := errors.AsType[*CoarseAuditError](err); d.Abstract == nil && !onlyCoarse {
		d.Abstract = err
	}
}

type doubtsKey struct{}

// WithReductionFindings returns a context that carries d. Searches that run with this context read
// and update d.
func WithReductionFindings(ctx context.Context, d *ReductionFindings) context.Context {
	return context.WithValue(ctx, doubtsKey{}, d)
}

// ReductionFindingsOf returns the findings that [WithReductionFindings] has attached to ctx, or an
// empty record if there are none.
func ReductionFindingsOf(ctx context.Context) *ReductionFindings {
	if d, ok := ctx.Value(doubtsKey{}).(*ReductionFindings); ok {
		return d
	}
	return new(ReductionFindings)
}
