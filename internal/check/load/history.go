package load

import (
	"context"

	"mc/internal/check/registry"
	"mc/internal/check/widen"
	"mc/internal/report"
)

// History has the results of earlier searches with other bounds.
type History interface {
	// Failures returns the scenarios that are known to fail under the protocol that set selects, the smallest first.
	Failures(e *registry.Entry, set map[string]string) ([]Failure, error)
	// Fixed returns the tickets that the protocol includes, and whose scenarios for the properties (nil: all) hold.
	Fixed(e *registry.Entry, set map[string]string, properties []string) ([]string, error)
	// Violations returns the known violations of some properties under the protocol of a request.
	// The searches that confirm them visit at most the given number of states.
	Violations(ctx context.Context, t Target, properties []string, states uint64) ([]Violation, error)
	// Stalls is Violations for all liveness properties that the record has.
	Stalls(ctx context.Context, t Target, states uint64) ([]Violation, error)
}

// Failure is a scenario that is known to fail.
type Failure struct {
	widen.Failure
	Fix []report.Key // the scenario's own fix, if it is recorded
}

// Violation is a known violation.
type Violation struct {
	report.KnownViolation
	IsBug bool   // no mere setting removes it, as one does for an unclean leader election
	Name  string // its ticket, or else its spec
}
