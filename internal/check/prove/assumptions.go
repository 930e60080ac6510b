package prove

// This file handles what a module or its configuration says about infinite sets.

import (
	"fmt"

	"mc/internal/base/english"
	"mc/internal/base/sourcefs"
	"mc/internal/report/judge"
)

func (r *Report) skippedAssumptions() (list judge.Omissions) {
	for _, e := range r.source.SkippedAssumptions {
		text := fmt.Sprintf("the assumption at %s:%d was not checked", sourcefs.Base(e.File), e.Line)
		list = append(list, judge.Omission{Kind: judge.UncheckedAssumption, Scope: judge.UnlessStrict, File: e.File, Line: e.Line, Text: text, Detail: text + ": " + e.Message})
	}
	return list
}

// replacedSets returns the infinite sets that the configuration replaces.
func (r *Report) replacedSets() (names []string) {
	for _, name := range []string{"Nat", "Int", "Seq"} {
		if r.Constants[name] != "" {
			names = append(names, name)
		}
	}
	return names
}

// replacementAdvice names the infinite sets that the configuration replaces, or returns "".
func (r *Report) replacementAdvice() string {
	names := r.replacedSets()
	if names == nil {
		return ""
	}
	return fmt.Sprintf(" The configuration replaces %s, so a step that leaves the replacement breaks the type invariant."+
		" In that case, remove the replacement; %s and %s bound a proof instead.", english.List(names, "and"), r.request.Flags.MaxInt, r.request.Flags.MaxLength)
}
