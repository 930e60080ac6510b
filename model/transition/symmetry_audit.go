package transition

import "sync/atomic"

// SymmetryAudit records whether one search has found its symmetry reduction unsound, because the
// model's Canonical function merges states that behave differently. It is safe for concurrent use.
type SymmetryAudit struct{ cause atomic.Pointer[string] }

// Fail records that the symmetry is unsound, with a cause such as "the action Elect tells its
// values apart". The cause may end with a suggested fix, because a saved run keeps only this text.
// Fail keeps the first cause, and ignores an empty one.
func (a *SymmetryAudit) Fail(cause string) {
	if cause != "" {
		a.cause.CompareAndSwap(nil, &cause)
	}
}

// Failure returns the cause that Fail has recorded, or "" if the audit has not failed.
func (a *SymmetryAudit) Failure() string {
	if cause := a.cause.Load(); cause != nil {
		return *cause
	}
	return ""
}
