package judge

// This file words the omissions that mc's commands and package mctest share.

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"mc/explorer"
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

// OfSkippedLiveness returns the omission for a liveness property that a simulation cannot decide.
// It is a gap if the user asked about the property.
func OfSkippedLiveness(property string, isAsked bool) Omission {
	m := Omission{Kind: UncheckedProperty, Scope: UnlessStrict, Property: property, Text: "liveness was not checked"}
	if isAsked {
		m.Scope, m.Separate = Gap, true
		m.Accept = "To simulate only the other properties, select them with --check, and leave out " + property + "."
	}
	return m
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

// OfView returns the omission of a property whose further search has stopped at its limit, which may be nil.
// It is a gap if the user has added the property, because the VIEW was chosen for other properties.
func OfView(property string, limit *explorer.ViewLimit) Omissions {
	if limit == nil {
		return nil
	}
	variables := english.Few(limit.Variables, 5)
	m := Omission{Kind: NarrowView, Scope: Chosen, Property: property, Text: fmt.Sprintf("the VIEW %s omits %s", limit.View, variables)}
	m.Detail = fmt.Sprintf("The VIEW %s omits %s, on which the result can depend. A further search with a wider view found no trace, and was stopped by %s.",
		limit.View, variables, limit.Cause)
	if limit.IsAdded {
		m.Scope = Gap
	}
	if limit.IsAdded && limit.IsRaisable {
		m.Detail += " To search further, raise --max-states."
	}
	if limit.IsGoal {
		m.Accept = AcceptUnreachedGoal
	}
	return Omissions{m}
}

// OfTranslations returns a gap for each place where the checked formulas differ from a PlusCal algorithm.
func OfTranslations(warnings []transition.SourceWarning) (list Omissions) {
	for _, w := range warnings {
		place := fmt.Sprintf("%s:%d", filepath.Base(w.File), w.Line)
		m := Omission{Kind: AlteredTranslation, File: w.File, Line: w.Line, Detail: place + ": " + w.Message, IsAmbiguity: w.IsAmbiguity,
			Text: "the PlusCal translation changes the algorithm's meaning at " + place}
		if w.IsAmbiguity {
			m.Scope, m.Text = Disputed, "the PlusCal algorithm and its translation differ at "+place
		}
		list = append(list, m)
	}
	return list
}

// OfSlips returns a gap for each result of [transition.Source.Slips]. The source may be nil.
func OfSlips(s *transition.Source, isSearched bool) Omissions {
	if s == nil {
		return nil
	}
	return ofSlips(s.Slips(isSearched))
}

// OfSlipsInActions is OfSlips for a caller that has made no search and checks no PROPERTY.
func OfSlipsInActions(s *transition.Source) Omissions {
	if s == nil {
		return nil
	}
	needsStates := slices.ContainsFunc(s.OpenSuspects(), func(slip transition.LintFinding) bool { return slip.Property == "" })
	return slices.DeleteFunc(OfSlips(s, !needsStates), func(m Omission) bool { return m.Property != "" })
}

// OfOpenSuspects returns the mistakes that may matter in the states beyond a partial search.
func OfOpenSuspects(s *transition.Source) Omissions {
	list := ofSlips(s.OpenSuspects())
	for i := range list {
		list[i].Scope = UnlessStrict
		if list[i].Property != "" { // A PROPERTY claims nothing about later states.
			list[i].Scope = Chosen
		}
	}
	return list
}

func ofSlips(slips []transition.LintFinding) (list Omissions) {
	for _, slip := range slips {
		place := fmt.Sprintf("%s:%d", filepath.Base(slip.File), slip.Line)
		m := Omission{Kind: AssignedUnchanged, Property: slip.Property, File: slip.File, Line: slip.Line, Detail: place + ": " + slip.Message}
		if slip.File == "" {
			m.Detail = slip.Message
		}
		switch {
		case slip.Summary != "":
			m.Kind, m.Text = UncheckedProperty, slip.Summary
		case slip.Property == "":
			m.Text = slip.Variable + " is both assigned and UNCHANGED at " + place
		case slip.IsSuspected:
			m.Kind, m.Text = UncheckedProperty, slip.Property+" was checked only in the initial states"
		default:
			m.Kind, m.Text = UncheckedProperty, slip.Property+" holds in the initial states, but not in a later state"
		}
		list = append(list, m)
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

// OfConfiguration returns the gap of a module that has no configuration, no assertion and no named property.
func OfConfiguration(s *transition.Source) Omissions {
	if s == nil || !s.Unconfigured {
		return nil
	}
	return Omissions{{Kind: MissingConfig, File: s.Module, Text: "no invariant was checked, because the module has no configuration",
		Detail: strings.TrimSuffix(s.Module, filepath.Ext(s.Module)) + ".cfg does not exist, so no invariant was checked; create the file with lines such as SPECIFICATION Spec and INVARIANT TypeOK",
		Accept: "To check without that file, name a property with --check. To check only for deadlocks, add --check deadlock."}}
}
