package tla

// This file tells where Options.Lenient gives another model than the one that the user wrote.

import (
	"slices"

	"mc/internal/tla/effect"
	"mc/internal/tla/ir"
	"mc/model/transition"
)

// DiffersFromLenient reports whether [Options.Lenient] may give the specification other states.
func (s *Spec) DiffersFromLenient() bool {
	used, _ := s.program.Uses()
	readsLater := used&effect.Read != 0 && s.System().Source.HiddenInputs
	return readsLater || s.runtime.HasUnfitNumbers.Load() || slices.ContainsFunc(s.resolved.Sources, func(f ir.Source) bool { return f.Stale })
}

// lenientSlips returns a slip for each effect of Options.Lenient, except for a stale translation, which has its own report.
func (s *Spec) lenientSlips() (list []transition.LintFinding) {
	add := func(applies bool, effect string) {
		if applies && s.options.Lenient {
			list = append(list, transition.LintFinding{Summary: "the saved run " + effect,
				Message: "an earlier release of mc saved this run, which " + effect + "; start a new run"})
		}
	}
	add(s.resolved.HasMisspelling, "accepts a misspelled setting")
	add(s.runtime.HasUnfitNumbers.Load(), "reduces JSON numbers to 32-bit integers")
	add(s.asWritten().onlySkips.Load(), "does not define the disabled actions as FALSE")
	return list
}
