package transition

import "sync/atomic"

// SymmetryAudit records whether one search has found that the Canonical function of its model
// merges states that behave differently. It is safe for concurrent use.
type SymmetryAudit struct{ cause atomic.Pointer[string] }

// Fail records the cause of a failure, such as "the action Elect tells its values apart".
// A remedy may follow it, because a saved run keeps only this text. Fail ignores an empty cause, and keeps the first one.
func (a *SymmetryAudit) Fail(cause string) {
	if cause != "" {
		a.cause.CompareAndSwap(nil, &cause)
	}
}

// Failure returns the cause of the failure, or "" if the audit has not failed.
func (a *SymmetryAudit) Failure() string {
	if cause := a.cause.Load(); cause != nil {
		return *cause
	}
	return ""
}
