package judge

// This file words the omissions that mc's commands and package mctest share.

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/model/transition"
)

// OfWaiver returns the omission for a result of [mc/model.Property.Waived], which may be empty.
// It is a gap if the user asked about both the property and the event that waives it.
func OfWaiver(property, reason string, isAsked bool) Omissions {
	if reason == "" {
		return nil
	}
	m := Omission{Kind: Waiver, Property: property, Text: property + " is waived " + reason, Reason: reason}
	if !isAsked {
		m.Scope = UnlessStrict
	}
	return Omissions{m}
}

// FairnessNote explains the omission SkippedFairness.
const FairnessNote = "mc skipped fairness conditions where they cannot affect the verdict; mc check --strict evaluates all"

// OfFairness returns the omission of a liveness check that skipped fairness conditions.
func OfFairness(property string, skipped bool) Omissions {
	if !skipped {
		return nil
	}
	return Omissions{{Kind: SkippedFairness, Scope: Harmless, Property: property, Text: "unneeded fairness conditions were skipped", Detail: FairnessNote}}
}

// OfTranslations returns the omissions for PlusCal translations that may differ from their algorithms.
func OfTranslations(stale []string, warnings []transition.SourceWarning) (list Omissions) {
	for _, w := range warnings {
		list = append(list, Omission{Kind: AlteredTranslation, File: w.File, Line: w.Line, Detail: w.Message,
			Text: fmt.Sprintf("warning: the PlusCal translation changes the algorithm's meaning at %s:%d", filepath.Base(w.File), w.Line)})
	}
	for _, file := range stale {
		list = append(list, Omission{Kind: StaleTranslation, File: file, Text: "the PlusCal translation is stale"})
	}
	return list
}

// OfConflicts returns an omission for each variable that an action both assigns and lists under UNCHANGED.
func OfConflicts(s *transition.Source) (list Omissions) {
	if s == nil {
		return nil
	}
	for _, c := range s.Conflicts {
		list = append(list, Omission{Kind: AssignedUnchanged, File: c.File, Line: c.Line, Detail: c.Message,
			Text: fmt.Sprintf("warning: %s is both assigned and UNCHANGED at %s:%d", c.Variable, filepath.Base(c.File), c.Line)})
	}
	return list
}

// OfSettings returns a warning for each setting with strings that the specification lacks.
func OfSettings(s *transition.Source) (list Omissions) {
	if s == nil {
		return nil
	}
	literals := map[string][]string{}
	for _, u := range s.UnknownStrings {
		literals[u.Setting] = append(literals[u.Setting], u.Literal)
	}
	for _, setting := range slices.Sorted(maps.Keys(literals)) {
		text := fmt.Sprintf("the setting of %s has %s, which the specification does not contain", setting, english.List(literals[setting], "and"))
		list = append(list, Omission{Kind: UnknownString, Scope: Chosen, Text: "warning: " + text,
			Detail: text + "; correct the setting, or list the valid strings in an ASSUME"})
	}
	return list
}

// OfDoubts returns an omission for each clause that puts the pass of a saved trace in doubt. A doubt is no gap.
func OfDoubts(clauses []string) (list Omissions) {
	for _, clause := range clauses {
		list = append(list, Omission{Kind: DoubtedTrace, Scope: UnlessStrict, Text: "warning: " + clause,
			Detail: "the saved trace may no longer detect its bug: " + clause})
	}
	return list
}

// OfConfiguration returns the omission of a module that has neither a configuration nor named properties.
func OfConfiguration(s *transition.Source) Omissions {
	if s == nil || !s.Unconfigured {
		return nil
	}
	return Omissions{{Kind: MissingConfig, File: s.Module, Text: "no invariant was checked, because the module has no configuration"}}
}

// OfDisabledActions returns the omissions that arise because ENABLED and fairness conditions
// read the module's own definitions, in which no action is disabled. A nil list checks all properties.
func OfDisabledActions(s *transition.Source, disabled, checked []string) (list Omissions) {
	if s == nil || len(disabled) == 0 {
		return nil
	}
	for _, use := range s.EnabledUses() {
		subject := "ENABLED"
		if use.Fairness {
			subject = "fairness"
		}
		if use.Property == "" || checked == nil || slices.Contains(slices.Concat(checked, s.Possible), use.Property) {
			text := subject + " treats the disabled actions as enabled"
			list = append(list, Omission{Kind: DisabledAction, Property: use.Property, File: use.File, Line: use.Line, Text: text,
				Detail: text + "; redefine " + strings.Join(disabled, ", ") + " as FALSE instead"})
		}
	}
	return list
}
