package judge

// This file compares the results of a PlusCal algorithm and of a translation that differs from it.

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/model"
	"mc/model/transition"
)

// Side is the result of a check of the algorithm, or of the translation.
type Side struct {
	Verdicts   map[string]model.Verdict // by property
	Error      Code                     // that of a failed assertion or evaluation, or 0
	IsLimited  bool                     // a limit has stopped the search
	IsUnloaded bool
}

func (s Side) fails() bool {
	return s.Error != 0 || slices.Contains(slices.Collect(maps.Values(s.Verdicts)), model.Violated)
}

// agrees reports whether two sides give the same answer. A search that stops at its first violation leaves the other properties open.
func (s Side) agrees(other Side) bool {
	if other.IsUnloaded || s.Error != other.Error || s.IsLimited != other.IsLimited && !s.fails() {
		return false
	}
	sharesViolation := false
	for name, verdict := range s.Verdicts {
		sharesViolation = sharesViolation || verdict == model.Violated && other.Verdicts[name] == verdict
	}
	return s.Error != 0 || maps.EqualFunc(s.Verdicts, other.Verdicts, func(a, b model.Verdict) bool {
		return a == b || sharesViolation && (a == model.Inconclusive || b == model.Inconclusive)
	})
}

// CompareSides returns nil if the two sides of a module agree, and otherwise the omission that keeps the result open.
// It also reports whether the result should show the other side. That side has the error err if it is not loaded.
func CompareSides(a *transition.Ambiguity, first, other Side, err error) (dispute *Omission, showsOther bool) {
	if first.agrees(other) {
		return nil, false
	}
	showsOther = !first.fails() && (other.fails() || other.IsLimited && !first.IsLimited)
	shown := a.Side
	if showsOther {
		shown = a.OtherSide
	}
	text := "the PlusCal algorithm and its translation give different results"
	cause := ""
	switch {
	case other.IsUnloaded:
		firstLine, _, _ := strings.Cut(err.Error(), "\n")
		text, cause = "mc cannot check the PlusCal "+a.OtherSide, fmt.Sprintf(" The %s has an error: %s.", a.OtherSide, firstLine)
	case first.IsLimited || other.IsLimited:
		text = "a limit keeps mc from comparing the PlusCal algorithm with its translation"
	}
	detail := fmt.Sprintf("%s:%d: %s, and the checksums do not show which is meant. This result is that of the %s.%s",
		filepath.Base(a.File), a.Line, a.Difference, shown, cause)
	return &Omission{Kind: AlteredTranslation, Scope: Disputed, File: a.File, Line: a.Line, Text: text, Detail: detail + " " + a.Remedy}, showsOther
}

// SettleSides replaces the gap that a check of only one side has by the result of [CompareSides].
// With several ambiguous modules, the two sides are not all readings, so their agreement closes no gap.
func SettleSides(a *transition.Ambiguity, list Omissions, dispute *Omission) (settled Omissions) {
	if dispute != nil {
		settled = Omissions{*dispute}
	} else if a.IsOnlyOne {
		a.Agree()
	}
	for _, m := range list {
		isListed := slices.ContainsFunc(settled, func(other Omission) bool { return other.IsAmbiguity && other.File == m.File })
		remainsOpen := dispute == nil && !a.IsOnlyOne && !isListed
		if !m.IsAmbiguity || remainsOpen {
			settled = collect.AppendNew(settled, m)
		}
	}
	return settled
}
