package mctest

// This file ends a test before the deadline of go test, which would print only a dump of goroutines.

import (
	"context"
	"fmt"
	"testing"
	"time"

	"mc/explorer"
	"mc/internal/base/english"
	"mc/model/transition"
)

// beforeDeadline returns a context that ends early enough for the test to report its counts.
func beforeDeadline(t *testing.T) context.Context {
	if inBubble(t) { // The fake clock never reaches the deadline.
		return t.Context()
	}
	deadline, isSet := t.Deadline()
	if !isSet {
		return t.Context()
	}
	ctx, cancel := context.WithDeadline(t.Context(), deadline.Add(-reserve(time.Until(deadline))))
	t.Cleanup(cancel)
	return ctx
}

// reserve returns the part of the remaining time that is kept for the report and the later tests.
func reserve(remaining time.Duration) time.Duration {
	const least, most = 2 * time.Second, 30 * time.Second
	return min(max(remaining/20, least), most, remaining/2)
}

// deadlineError describes the work that a test had done when its time ended.
func deadlineError(counts string) error {
	return fmt.Errorf("stopped shortly before the deadline of go test, after %s; use smaller constants, or raise -timeout", counts)
}

// searchCounts describes a search that has stopped early.
func searchCounts(r *explorer.Result[transition.State]) string {
	return fmt.Sprintf("%s at depth %d, with %d not yet explored", english.Count(r.States.Distinct+r.Beyond, "state"), r.States.Depth, r.Cut.Frontier+r.Beyond)
}
