package compiler

// This file alone may use the fields of an attempt, and only an exported method of a
// Machine or Converter may begin one. TestOnlyAnAttemptRecordsGivingUp enforces both rules.

// An attempt is the work of a Machine on one state. Once the Machine has given up, nothing
// undoes that before the next attempt begins.
type attempt struct {
	abandoned   bool
	speculative bool
}

// begin starts the work on a state.
func (a *attempt) begin() { *a = attempt{} }

// failed reports whether the Machine has given up.
func (a *attempt) failed() bool { return a.abandoned }

// require gives up unless a condition is true.
func (a *attempt) require(condition bool) {
	if !condition {
		a.abandoned = true
	}
}

// try calls run as a nested attempt, and reports whether that succeeded. Its failure does not
// fail a, so the caller must then get the result, and any error, in another way.
// If a has already failed, try does not call run, and a stays failed.
func (a *attempt) try(run func()) (succeeded bool) {
	outer := *a
	if outer.abandoned {
		return false
	}
	run()
	succeeded, *a = !a.abandoned, outer
	return succeeded
}

// speculate is try for work that package eval might not start, and that is therefore limited.
func (a *attempt) speculate(run func()) (succeeded bool) {
	return a.try(func() {
		a.speculative = true
		run()
	})
}

// workLimit returns the limit for one evaluation, or 0 if there is none.
func (a *attempt) workLimit() int64 {
	if a.speculative {
		return speculativeWork
	}
	return 0
}
