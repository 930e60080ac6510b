package report

// This file words what is specific to a TLA+ specification.

import (
	"slices"
	"strconv"
	"strings"

	"mc/explorer"
	"mc/internal/base/english"
	"mc/model"
	"mc/traces/explanation/page"
)

// Module describes the TLA+ specification of a run.
type Module struct {
	Path        string   `json:"path"`
	Config      string   `json:"config"`
	Assumptions int      `json:"assumptions"`           // the number that were checked
	NoBehavior  bool     `json:"no_behavior,omitempty"` // the configuration names no SPECIFICATION or INIT
	Symmetry    string   `json:"symmetry,omitempty"`
	View        string   `json:"view,omitempty"`
	Constraints []string `json:"constraints,omitempty"`
	Skipped     []string `json:"skipped,omitempty"` // properties of the configuration that were not checked

	// Asymmetry says why the SYMMETRY has failed its audit. Symmetry is empty if the search has dropped it.
	Asymmetry string `json:"asymmetry,omitempty"`
	// ReducedStates is explorer.Result.ReducedStates.
	ReducedStates uint64 `json:"reduced_states,omitempty"`

	Effects  bool         `json:"effects,omitempty"` // the run has effects or observes itself, so its result is never cached
	Order    string       `json:"order,omitempty"`   // the operator that made the search use one worker, in TLC's order
	Exited   bool         `json:"exited,omitempty"`  // the specification ended the search
	Seed     *uint64      `json:"seed,omitempty"`    // of the random operators, if there are any
	Inputs   []string     `json:"inputs,omitempty"`  // the data files and environment variables that were read
	Mismatch *LogMismatch `json:"mismatch,omitempty"`

	// Stale lists the modules whose PlusCal translation does not match their algorithm.
	Stale []string `json:"stale_translations,omitempty"`

	// TranslationWarnings lists the places where a PlusCal translation changes its algorithm's meaning.
	TranslationWarnings []TranslationWarning `json:"translation_warnings,omitempty"`
}

// TranslationWarning is a line of a PlusCal algorithm that the translator gives another meaning.
type TranslationWarning struct {
	File    string `json:"file"`
	Line    int    `json:"line"`
	Message string `json:"message"`

	IsAmbiguity bool `json:"-"` // see transition.SourceWarning
}

// onlyAssumptions reports whether the model has no states to search.
func (o *Outcome) onlyAssumptions() bool { return o.Module != nil && o.Module.NoBehavior }

// assumptions is the verdict of a model without states.
func (m *Module) assumptions() string {
	if m.Assumptions == 0 {
		return "nothing to check: the configuration names no behavior, and the module has no assumptions"
	}
	return page.Count(slices.Repeat([]page.Row{{Verdict: page.Holds, Noun: "assumption"}}, m.Assumptions))
}

// moduleScope names the settings of a TLA+ specification.
func (t *writer) moduleScope() []string {
	m := t.Outcome.Module
	var constants []string
	for _, c := range t.Outcome.Constants {
		if strings.HasPrefix(c.Text, "<-") {
			constants = append(constants, c.Name+" "+c.Text)
		} else if c.Text != c.Name { // A model value of the same name carries no information.
			constants = append(constants, c.Name+" = "+c.Text)
		}
	}
	var seed, order string
	if m.Seed != nil {
		seed = strconv.FormatUint(*m.Seed, 10)
	}
	if m.Order != "" {
		order = "one worker, in TLC's order, because of " + m.Order
	}
	if !t.Outcome.passesAny() && !t.style.Verbose && !t.style.Whole {
		constants = nil
	}
	return slices.Concat(field("Constants", constants...),
		field("Constraints", m.Constraints...), field("Symmetry", m.describeSymmetry()), field("View", m.View),
		field("Inputs", m.Inputs...), field("Random seed", seed), field("Search order", order))
}

// describeSymmetry names the SYMMETRY of the search, and says why it has failed its audit.
func (m *Module) describeSymmetry() string {
	switch {
	case m.Asymmetry == "":
		return m.Symmetry
	case m.Symmetry == "":
		return "not used, because " + m.Asymmetry
	}
	return m.Symmetry + ", which failed its audit because " + m.Asymmetry
}

// FirstSearch describes a complete search with a SYMMETRY that has failed its audit, if a limit has
// stopped the search without it. Otherwise it returns "". The module may be nil.
func (m *Module) FirstSearch() string {
	if m == nil || m.ReducedStates == 0 {
		return ""
	}
	return "the first search was complete with " + english.Count(m.ReducedStates, "distinct state") + ", but its SYMMETRY can hide violations"
}

// passesAny reports whether the result has more than counterexamples, and so depends on the size of the model.
func (o *Outcome) passesAny() bool {
	return len(o.Properties) == 0 || slices.ContainsFunc(o.Properties, func(p Property) bool { return p.Trace == nil && !p.undecided() })
}

// undecided reports whether p is open only because the search stopped at the first violation.
func (p *Property) undecided() bool {
	return p.Verdict == model.Inconclusive && p.Witness == explorer.StoppedAtFirst
}

// undecidedNames lists the properties that the first violation left open.
func (o *Outcome) undecidedNames() (names []string) {
	for p := range slices.Values(o.Properties) {
		if p.undecided() {
			names = append(names, p.Name)
		}
	}
	return names
}
