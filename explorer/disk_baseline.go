package explorer

import (
	"fmt"
	"slices"

	"mc/explorer/internal/expand"
)

// baseline is the part of a saved search that recomputation must reproduce.
// Manifests and plans of every version decode into it, and none of it depends
// on the state layout.
type baseline struct {
	Origin *origin // nil in older directories
	Counts expand.Counts
	Sizes  []uint64
	Sealed struct{ Fired, Breaks, Enabled []uint64 }
	Claims []struct{ Length int }

	finished bool // the search ended without reaching a limit
	whole    bool // the search visited every reachable state
}

// depth is the level at which recomputation stops. A finished search must end
// by itself before that level.
func (b *baseline) depth() int {
	if b.finished {
		return len(b.Sizes) + 1
	}
	return len(b.Sizes)
}

func totalStates(sizes []uint64) (n uint64) {
	for _, size := range sizes {
		n += size
	}
	return n
}

// jobMismatch describes a difference that shows without a search, or returns "".
func (s *search) jobMismatch(b *baseline) string {
	if b.Origin != nil {
		if differs := s.originMismatch(b.Origin); differs != "" {
			return differs
		}
	} else if len(b.Claims) > len(s.decisions) {
		return fmt.Sprintf("the saved run checks %d properties, not %d", len(b.Claims), len(s.decisions))
	}
	// Older builds omitted Counts when the system ran out of memory.
	saved := expand.Counts{Breaks: b.Counts.Breaks || len(b.Sealed.Breaks) > 0, Coverage: b.Counts.Coverage || len(b.Sealed.Enabled) > 0}
	return countsMismatch(saved, s.counts())
}

const modelChanged = "the model or its constants have changed: "

// levelMismatch compares the newest level with the baseline, so that a changed
// model is refused at the first level that differs.
func (l *levelCounts) levelMismatch(b *baseline) string {
	if i := len(l.sizes) - 1; i >= 0 && i < len(b.Sizes) && l.sizes[i] != b.Sizes[i] {
		return fmt.Sprintf(modelChanged+"level %d had %d states and now has %d", i+1, b.Sizes[i], l.sizes[i])
	}
	return ""
}

// resultMismatch compares a completed recomputation with the baseline.
func (l *levelCounts) resultMismatch(b *baseline) string {
	s := l.s
	if differs := l.levelMismatch(b); differs != "" {
		return differs
	}
	depth := len(b.Sizes)
	if len(l.sizes) < depth || b.whole && (!s.record.Complete || len(l.sizes) > depth) {
		return fmt.Sprintf(modelChanged+"the search reached depth %d and now reaches %d", depth, len(l.sizes))
	}
	for i, claim := range b.Claims {
		var d *decision
		switch {
		case b.Origin != nil && i < len(b.Origin.Properties):
			d = s.decisionNamed(b.Origin.Properties[i])
		case len(b.Claims) == len(s.decisions):
			d = s.decisions[i]
		default:
			continue // The saved decision has no name to match.
		}
		if d == nil { // See Options.SameQuestion.
			continue
		}
		// An unfinished search may have checked only part of its last level.
		certain := func(length int) bool { return b.finished || length > 0 && length < depth }
		if d.Length != claim.Length && (certain(d.Length) || certain(claim.Length)) {
			return fmt.Sprintf(modelChanged+"property %s has a different result in the saved levels", d.Property.Name)
		}
	}
	sameRules := b.Origin != nil || len(b.Sealed.Fired) == len(l.sealed.Fired)
	saved, now := firings(b.Sealed.Fired), firings(l.sealed.Fired)
	if b.Origin != nil && !slices.Equal(b.Origin.Rules, enabledRules(s.m)) { // An earlier release divided the steps into other actions.
		saved, now = []uint64{totalStates(saved)}, []uint64{totalStates(now)}
	}
	if sameRules && len(l.sizes) == depth && !slices.Equal(saved, now) {
		return modelChanged + "the saved levels have different transitions"
	}
	return ""
}

// firings makes per-rule counts independent of rule order and of unused rules.
func firings(fired []uint64) []uint64 {
	return slices.DeleteFunc(slices.Sorted(slices.Values(fired)), func(n uint64) bool { return n == 0 })
}

func (s *search) announceMigration(dir string, b *baseline) {
	s.opt.warn(fmt.Sprintf("%s was saved by another build or spec revision; recomputing its %d states to verify them", dir, totalStates(b.Sizes)))
}

// migrationStopped is the error of a recomputation that could not finish.
func migrationStopped(dir string, cause error) error {
	return fmt.Errorf("verification of %s stopped (%w); the saved run is unchanged, so repeat the command", dir, cause)
}
