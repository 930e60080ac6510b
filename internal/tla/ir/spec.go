package ir

import (
	"slices"

	"mc/internal/tla/source"
)

// Spec is a model: a root module with its configuration applied. Its formulas
// have no free Param.
type Spec struct {
	Name      string      // of the root module
	Variables []*Variable // in the order in which TLC compares states
	Declared  []*Variable // the same variables in the order of declaration
	Abstract  []*Variable // the abstract variables; nil if the model has no ENABLED or fairness
	Constants []Constant  // in the order of the configuration

	// Names lists identifiers and strings in the order in which TLC interns
	// them, without duplicates. It has every string, field name and model value
	// of the formulas. The index of a name is its rank.
	Names       []string
	ModelValues []string // in order of first appearance

	Assumptions []Formula // in the order in which TLC checks them

	// Init and Next are both nil if the model has only assumptions.
	Init, Next *Formula
	// Specification is the definition that SPECIFICATION names, or nil.
	Specification *Def
	// Subscript is the v of the [][Next]_v of a SPECIFICATION, or nil.
	Subscript *Expr
	// Temporal has the other temporal conjuncts of the SPECIFICATION.
	Temporal []Formula

	Invariants                      []Formula
	Properties                      []Formula // whole, as the configuration names them
	Predicates                      []Formula // of resolve.Options, without names
	Constraints                     []Formula
	ActionConstraints               []Formula
	Postconditions                  []Formula
	Possible                        []Formula // the predicates of _POSSIBLE
	Symmetry, View, Alias, Periodic *Formula  // nil if absent
	CheckDeadlock                   bool
	Skipped                         []string // invariants and properties of the configuration that were deselected
	Added                           []string // the checked invariants and properties that the configuration does not list
	HasMisspelling                  bool     // a lenient load has accepted a misspelled setting
	Unconfigured                    bool     // there is no configuration, no named property and no assertion

	// Sources has the root module, the other modules in the order of reading,
	// and then the configuration. It omits built-in modules.
	Sources  []Source
	Warnings []Warning

	UnknownStrings []UnknownString
}

// UnknownString is a string of a setting that is no literal of the modules or the configuration.
type UnknownString struct {
	Setting string
	Literal string // in quotes
}

// Formulas returns every formula of the model.
func (s *Spec) Formulas() []Formula {
	all := slices.Concat(s.Assumptions, s.Temporal, s.Invariants, s.Properties, s.Constraints, s.ActionConstraints, s.Postconditions, s.Possible, s.Predicates)
	for _, f := range []*Formula{s.Init, s.Next, s.Symmetry, s.View, s.Alias, s.Periodic} {
		if f != nil {
			all = append(all, *f)
		}
	}
	return all
}

// Formula is an expression with a role in the model. The Expr of a formula that
// the configuration names is normally a Call of its definition.
type Formula struct {
	Name string      // empty for an unnamed assumption or temporal conjunct
	Span source.Span // in the module
	Use  source.Span // in the configuration; zero for an assumption
	Expr *Expr
}

// Constant is a constant or definition that the configuration sets.
type Constant struct {
	Name string      // "N", "F(1)" for one row of an operator, or "N[M]" within module M
	Text string      // the value in TLA+ syntax, or "<- Name"
	Span source.Span // of the declaration
}

// Source is a file that was read.
type Source struct {
	Module string // empty for the configuration
	Path   string
	Digest string // hexadecimal SHA-256 of the decoded text with LF line ends
	File   *source.File
	Stale  bool // the PlusCal translation does not match the algorithm

	HasAlgorithm bool // the module has a PlusCal algorithm

	// TranslationWarnings lists the places where the PlusCal translation changes the algorithm's meaning.
	TranslationWarnings []Warning

	Ambiguity *Ambiguity // nil unless the user may mean either the algorithm or the translation
}

// Ambiguity describes a PlusCal algorithm and a translation that differ in an unknown way. See transition.Ambiguity.
type Ambiguity struct {
	Warning            // for a check of only one side
	Side, OtherSide    string
	Difference, Remedy string
}

// Warning reports input that TLC accepts but that is probably a mistake.
type Warning struct {
	Span    source.Span
	Message string
}
