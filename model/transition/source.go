package transition

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/builtin"
	"mc/model"
)

// Source holds the files of a model that was loaded from a TLA+ specification, and the operations
// that only such a model supports. A Go model has no Source. The bytes of a TLA+ state are valid
// only in one process, so traces store the values of the variables instead.
type Source struct {
	// Module is the path of the root module, as the user gave it.
	Module string
	// Config is the path of the configuration file.
	Config string
	// Library is the module search path.
	Library []string
	// Files has the modules and the configuration.
	Files []SourceFile
	// Stale lists the files whose PlusCal translation does not match their algorithm, or could not
	// be compared with it.
	Stale []string
	// Set has the constants that override the configuration, by name.
	Set map[string]string

	// TranslationWarnings lists the places where a PlusCal translation changes its algorithm's meaning.
	TranslationWarnings []SourceWarning
	// Skipped lists the properties of the configuration that the check omits.
	Skipped []string

	// SkippedAssumptions lists the conjuncts of assumptions that were not checked; see tla.Options.ForProof.
	SkippedAssumptions []SourceWarning
	// Slips returns the likely mistakes in the specification that hide steps or violations from a
	// search. Pass true if this process has performed the entire search. Otherwise Slips may
	// examine some states itself.
	Slips func(isSearched bool) []LintFinding
	// OpenSuspects returns the likely mistakes that have hidden nothing in the states examined so
	// far.
	OpenSuspects func() []LintFinding
	// Ambiguity returns nil unless a module's PlusCal algorithm and translation differ in such a
	// way that a check must cover both.
	Ambiguity func() *Ambiguity
	// OtherSide loads the System for the side of that ambiguity that this System does not have.
	OtherSide func() (*System, error)
	// Views describes the additional searches that the VIEW needs. It is nil unless a property or a
	// step may depend on a variable that the VIEW omits.
	Views *Views
	// Mute stops this worker from printing.
	Mute func()
	// IsFault reports whether an error is the specification's own, such as a failed assertion or an
	// expression without a value. It returns false if the error comes from a limit of mc.
	IsFault func(error) bool

	// UnknownStrings lists the strings in Set that occur in neither the modules nor the
	// configuration.
	UnknownStrings []UnknownString

	// Unconfigured is true if there is nothing to check: the module has no configuration and no
	// assertion, and the user has named no property.
	Unconfigured bool
	// UsesEnabled reports whether the verdict on a property may depend on ENABLED or on a fairness
	// condition.
	UsesEnabled func(property string) bool
	// Redefine returns a model in which the rules that absent marks are defined as FALSE. That
	// model has states of its own. The result is nil if skipping those rules has the same effect.
	// Call [System.Without] instead of this function.
	Redefine func(absent []bool) (*System, error)
	// HiddenInputs is true if a check can read files that Inputs does not yet list after loading.
	HiddenInputs bool

	// Inputs returns the data files that the model has read so far, and a digest of each
	// environment variable that it has read.
	Inputs func() ([]SourceFile, map[string]string)
	// Seed is the seed of the random operators, or nil if the model uses none.
	Seed *uint64
	// Draws is true if a formula that a search evaluates depends on a random operator.
	Draws bool

	// Postconditions names the POSTCONDITION formulas. Conclude evaluates them and those of
	// Possible.
	Postconditions []string
	// Possible names the predicates of _POSSIBLE, which some state or step must satisfy.
	Possible []string
	// Conclude, if set, evaluates the postconditions after a search.
	Conclude func(Summary) []Postcondition
	// LikeTLC makes a false postcondition a failure even if a time limit ended the search.
	// It also ends a simulation at the violations after which TLC cannot continue.
	LikeTLC bool
	// Mismatch, if set, returns the entry of a log that no step from s matches, or nil.
	Mismatch func(s Ptr) *Mismatch
	// Repeatable is true if loading and checking have no side effects, and the result of a check
	// depends only on the inputs that were known after loading.
	Repeatable bool
	// Prints is true if a search may print, so that a user would notice a repeated step.
	Prints bool

	// UseBudget applies the time and memory limits that ctx carries to the Systems that the
	// specification builds from now on.
	UseBudget func(ctx context.Context)

	// Names lists the variables. System.Digest appends eight bytes for each of them.
	Names []string

	// Variables returns the variables of s in declaration order, in TLA+ syntax.
	// It abbreviates a value whose text is longer than MaxShown bytes.
	Variables func(s Ptr) []model.Field

	// Unabbreviated is like Variables, but abbreviates only a value whose text is longer than 64
	// MiB. It serves stored traces that have values longer than MaxShown.
	Unabbreviated func(s Ptr) []model.Field

	// Alias, if set, evaluates the configuration's ALIAS. The result is what a trace shows for
	// state s when the state next follows it.
	Alias func(s, next Ptr) model.View
	// WriteAlias is set if the ALIAS writes files. It is like Alias, but also performs those
	// writes, for the state at the given depth.
	WriteAlias func(s, next Ptr, level int) model.View

	// Explain returns the reason why s, or the step from before to s, violates the named
	// property, and the location of the conjunct that is false. The reason is empty if it
	// is not known. In an initial state, before is nil.
	Explain func(property string, before, s Ptr) (reason, location string)

	// Label returns the name and the arguments of an action of a labelled System.
	Label func(a model.Action) Label

	// StepsTo finds the instances of a rule that lead from s to next, and passes their labelled
	// actions to accept until accept returns true. It avoids listing the other successors, and ends
	// silently at an evaluation error.
	StepsTo func(s Ptr, rule int, next Ptr, accept func(model.Action) bool)

	// NewScope returns a Scope with the definitions of the root module. Unless readFiles is
	// set, its expressions cannot choose a file to read.
	NewScope func(readFiles bool) Scope

	// Defines reports whether the root module defines or imports a name.
	Defines func(name string) bool

	// Disabled explains why each action that has no step in s is disabled. If an action has very
	// many instances, the list omits those with the fewest true conjuncts, and omitted counts them.
	Disabled func(s Ptr) (list []Disabled, omitted int, err error)

	// WhyDisabled returns a clause that says why an action with the given arguments has no step in s.
	// It also reports whether the quantifiers and guards around the action allow those arguments.
	WhyDisabled func(s Ptr, rule string, args []string) (reason string, exists bool)

	// UnusedSymmetry suggests a SYMMETRY that would be sound but that the configuration lacks, or
	// returns nil. It may be called during a search.
	UnusedSymmetry func() *SymmetryDefinition

	// Edits compares the specification with the built-in modules that originals names, and returns
	// the changes that can hide a violation. A property counts as unchanged if it has the
	// definition of any release of mc.
	Edits func(originals, properties []string) Edits

	// Versions compares the specification with another version of it.
	Versions *Versions

	// Sizes returns the values of the named numbers, and the sizes of the named sets, that the
	// specification's behavior uses. It covers only literal numbers and sets, and omits the
	// constants that the configuration or Set assigns.
	Sizes func() map[string]int
	// PropertyDigests returns the hashes of the checked properties and of the named other
	// properties, by the name of the property.
	PropertyDigests func(others ...string) map[string][]PropertyDigest

	// Weakened returns the name of a definition through which a property may require less than it
	// did when the hashes in before were taken, or "" if there is none. A constant in parameters
	// may differ if the actions use it, it does not turn a part of the property on or off, and the
	// property reads a variable that is not in same. The definitions in all releases of the
	// built-in modules in originals count as equal.
	Weakened func(property string, before []PropertyDigest, parameters, same, originals []string) string

	// Outline locates the initial predicate and the actions.
	Outline func() Outline

	// Subactions returns the steps from s as TLC names them. After an error, it returns
	// the steps that precede the error.
	Subactions func(s Ptr) ([]Subaction, error)
	// SubactionTo returns the first of the steps of Subactions that leads to next, without listing
	// the others. It returns false if an error or an interrupt comes first.
	SubactionTo func(s, next Ptr) (_ Subaction, found bool)

	// UseLabels converts a copy of the System that owns this Source to its labelled form. Call
	// [System.Labelled] instead of this function.
	UseLabels func(sys *System)

	// KeepArguments makes the labelled System that owns this Source record the arguments of its
	// actions.
	KeepArguments func()
	// Arguments returns the recorded arguments of an action. It abbreviates no value, and lists the
	// elements of finite sets.
	Arguments func(a model.Action) []model.Field
	// FormerNames returns one map for each way in which earlier releases of mc named the actions.
	// Each map gives the former names of every action. An empty name stands for the current one.
	FormerNames func() []map[string][]string
	// Reload loads the same source text again, with other constants or properties.
	Reload func(Reload) (*System, error)
	// Constants returns the values that the configuration and Set assign.
	Constants func() map[string]string
	// NextUses reports whether the next-state relation uses a definition, directly or not.
	NextUses func(name string) bool

	// InnerActions, if set, determines which of the named actions inside the rules a finished
	// search has taken.
	InnerActions func(FinishedSearch) InnerActions

	// Excluded returns a clause that names the constraint which excludes s or the step to s, or ""
	// if none does. It ignores constraints that have side effects. For an initial state, before is
	// nil.
	Excluded func(before, s Ptr) string

	// ForTests returns the data that mc needs to generate tests from the labelled System that owns
	// this Source.
	ForTests func() (*TestSource, error)
	// Whole is like Unabbreviated, but it returns an error instead of abbreviating a value.
	Whole func(s Ptr) ([]model.Field, error)
}

// WithoutPostconditions returns a form of the model after whose search mc neither evaluates
// postconditions nor examines inner actions. Use it for a search that only serves another check,
// such as the search for a cycle in a random walk, because postconditions can have side effects.
func (m *System) WithoutPostconditions() *System {
	if m.Source == nil {
		return m
	}
	system, source := *m, *m.Source
	system.Source, source.Conclude, source.InnerActions = &source, nil, nil
	return &system
}

// SymmetryDefinition is TLA+ text that mc suggests to a user whose configuration could use a
// SYMMETRY. The text defines the permutations of some sets of interchangeable model values.
type SymmetryDefinition struct {
	// Sets names the sets of model values that the definition permutes, as the root module names
	// them.
	Sets []string
	// Permutations is the number of permutations.
	Permutations int
	// Name is the name of the definition.
	Name string
	// Lines is the text to add at the end of the root module.
	Lines []string
}

// TestSource holds the data that mc needs to generate tests from a TLA+ specification. It labels
// steps with inner actions. An inner action is a named action inside a rule. For example, Next ==
// IF x > 0 THEN A ELSE B is one rule with the inner actions A and B.
type TestSource struct {
	// Next generates the successors of a state, labelled with inner actions.
	Next NextFunc
	// Names has the names of the inner actions of each rule.
	Names [][]string
	// Calls describes each action that Next has emitted so far.
	Calls map[model.Action]Call
	// Fields has the field names of records, which distinguishes them from the keys of functions.
	Fields map[string]bool
}

// Call describes one instance of an inner action in a [TestSource].
type Call struct {
	// Name is the name of the inner action.
	Name string
	// Outer is the action that an ordinary trace has for the same step.
	Outer model.Action
}

// Summary describes a finished search to the postconditions of a TLA+ specification, which can read
// its statistics and its counterexample.
type Summary struct {
	// Status has the final counts of the search.
	Status
	// Counterexample is the counterexample that the search found, or nil.
	Counterexample *Lasso
	// Closing is the step back to the start of the counterexample's cycle, or nil.
	Closing *Transition
	// Cancelled, if set, reports whether the evaluation of the postconditions must stop.
	Cancelled func() bool
}

// Postcondition is the result of a TLA+ POSTCONDITION, a formula that is evaluated once after a
// search.
type Postcondition struct {
	// Name and Location identify the formula.
	Name, Location string
	// Failure says why the formula is false. It is empty if the formula is true.
	Failure string
	// Err is set if the formula could not be evaluated.
	Err error
}

// Mismatch describes the first entry of a log that a TLA+ specification does not allow. It explains
// why the validation of a real system's log against the specification has failed.
type Mismatch struct {
	// File and Line locate the entry in the log.
	File string
	Line int
	// Entry is the entry in TLA+ syntax.
	Entry string
	// Nearest has the actions that came closest to matching the entry.
	Nearest []Disabled
	// Excluded names the constraint that excludes the matching successors, if there are any.
	Excluded string
}

// AllFiles returns all the inputs of the model. The files are the source files, followed by the
// data files that the model has read. The map has a digest of each environment variable that the
// model has read.
func (s *Source) AllFiles() (files []SourceFile, environment map[string]string) {
	if s.Inputs != nil {
		files, environment = s.Inputs()
	}
	return slices.Concat(s.Files, files), environment
}

// WholeEnvironment is the key under which [Source.AllFiles] lists the digest of all environment
// variables. The key is present if a specification reads the entire environment, and not just
// single variables.
const WholeEnvironment = "*"

// EnvironmentDigest returns the SHA-256 digest of a list of environment variables in the form
// NAME=VALUE, regardless of their order. It is the digest for the key [WholeEnvironment].
func EnvironmentDigest(entries []string) string {
	return fmt.Sprintf("%x", sha256.Sum256([]byte(strings.Join(slices.Sorted(slices.Values(entries)), "\x00"))))
}

// DiagramOperator is the name of the operator that a TLA+ module can define to tell mc how to draw
// its states.
const DiagramOperator = "TraceDiagram"

// MaxShown is the length in bytes of the longest TLA+ value that [Source.Variables] prints in full.
// Longer values are abbreviated.
const MaxShown = 1 << 20

// MaxDataFile is the size in bytes of the largest data file that a TLA+ model may read. It also
// limits the size of a value that the model serializes, for example as JSON.
const MaxDataFile = 256 << 20

// SourceFile is one input file of a TLA+ model: a module, the configuration, or a data file that
// the model reads.
type SourceFile struct {
	// Path is the file's path, Digest is the SHA-256 digest of its content, and Text is that
	// content.
	Path, Digest, Text string
	// Copy is the name of the file's copy in [SourceDir]. It is set only for a data file, which has
	// no Text.
	Copy string
}

// LintFinding is a likely mistake in a TLA+ specification that hides steps or a violation from a
// search. It can also report a looser rule that applies to a run because an earlier release of mc
// saved that run. Exactly one of the fields Variable, Property and Summary is set.
type LintFinding struct {
	// Variable names a variable that an action both assigns and declares UNCHANGED, which discards
	// the action's steps.
	Variable string
	// Property names a PROPERTY that is a state predicate, and so applies only to the initial
	// states, although a later state violates it.
	Property string
	// Summary describes any other kind of mistake.
	Summary string
	// File and Line locate the mistake. They are not set for a looser rule of a saved run.
	File string
	Line int
	// Message is the warning for the user.
	Message string

	// IsSuspected is true if mc has examined only some states, and the mistake hides nothing in
	// those.
	IsSuspected bool
}

// SourceWarning is a warning about one line of a TLA+ source file.
type SourceWarning struct {
	// File and Line locate the cause of the warning.
	File string
	Line int
	// Message is the warning for the user.
	Message string

	// IsAmbiguity is true if the warning reports an [Ambiguity].
	IsAmbiguity bool
}

// UnknownString is a string that occurs in a user's override of a constant, but nowhere in the TLA+
// modules or their configuration. Such a string may be misspelled.
type UnknownString struct {
	// Setting is the key of Source.Set whose value contains the string.
	Setting string
	// Literal is the string, in quotes.
	Literal string
}

// SourceDir is the name of the subdirectory in which a sharded run keeps a copy of each
// [SourceFile], for its workers to load. A module or a configuration keeps its base name there.
const SourceDir = "modules"

// IsSourceCopy reports whether path is a sharded run's copy of a source file, which lies in the
// [SourceDir] of the run directory.
func IsSourceCopy(path string) bool {
	const manifest = "run.json"
	if builtin.Is(path) {
		return false
	}
	dir, err := filepath.Abs(filepath.Dir(path))
	if err != nil || filepath.Base(dir) != SourceDir {
		return false
	}
	_, err = os.Stat(filepath.Join(filepath.Dir(dir), manifest))
	return err == nil
}

// Label describes one instance of a TLA+ action for users.
type Label struct {
	// Text is the action with its arguments, such as "Fetch(b1, 2)".
	Text string
	// Args has the action's parameters and their values.
	Args []model.Field
	// Location is the action's position in the source, such as "Replication.tla:42".
	Location string
}

// Labelled returns a form of sys whose actions carry the values of their parameters, so that Text
// can print them. Use it to record or replay a trace. A search does not need those values, and a
// TLA+ model is much faster without them. A Go model is always labelled, so Labelled returns it
// unchanged.
func (sys *System) Labelled() *System {
	if sys.Source == nil {
		return sys
	}
	return sys.Edit(func(s *System) { s.Source.UseLabels(s) })
}

// Arguments returns the names and the values of the parameters of action a. For a TLA+ model, sys
// must come from [System.Labelled].
func (sys *System) Arguments(a model.Action) (args []model.Field) {
	if sys.Source != nil {
		return sys.Source.Label(a).Args
	}
	for i, p := range sys.Rules[a.Rule].Params {
		args = append(args, model.Field{Name: p.Name, Value: p.Text(a.Args[i])})
	}
	return args
}

// Parts returns the properties that make up the named property, or nil if the name is unknown. Most
// properties have one part. mc splits a TLA+ PROPERTY into one part for each kind of conjunct, such
// as [InvariantPart], and the Family field of each part is the PROPERTY's name.
func (sys *System) Parts(name string) (parts []*Property) {
	if p, known := sys.Property(name); known {
		return []*Property{p}
	}
	for i := range sys.Properties {
		if p := &sys.Properties[i]; sys.Source != nil && name != "" && p.Family == name {
			parts = append(parts, p)
		}
	}
	return parts
}

// PartAt returns the part of the named property (see [System.Parts]) that the end of path violates.
// If no part is violated there, it returns the last part. It returns nil for an unknown name.
func (sys *System) PartAt(name string, path Path) (p *Property) {
	parts := sys.Parts(name)
	for _, p = range parts {
		if len(parts) > 1 && !p.Kind.Temporal() {
			if violated, _ := sys.DecidedAt(p, path); violated {
				break
			}
		}
	}
	return p
}

// WholeName returns the name under which users know p. If p is a part of a TLA+ PROPERTY (see
// [System.Parts]), the result is the name of that PROPERTY.
func (sys *System) WholeName(p *Property) string {
	if sys.Source != nil {
		return cmp.Or(p.Family, p.Name)
	}
	return p.Name
}

// These constants name the kinds of conjunct into which mc splits a TLA+ PROPERTY. See
// [System.Parts] and [PartName].
const (
	// InitialPart is the kind of a state predicate, which must hold in the initial states.
	InitialPart = "initial predicate"
	// InvariantPart is the kind of a conjunct []P, where P is a state predicate.
	InvariantPart = "invariant"
	// ActionPart is the kind of a conjunct [][A]_v, which every step must satisfy.
	ActionPart = "action property"
	// LivenessPart is the kind of any other temporal formula.
	LivenessPart = "liveness property"
)

// PostconditionPart is the kind that results give to a TLA+ postcondition, which is evaluated once
// after a search. It is used like [InvariantPart] and the other kinds of part.
const PostconditionPart = "postcondition"

// PartName returns the name of the part of the TLA+ PROPERTY whole that has the conjuncts of one
// kind, such as "Spec (invariant)". See [System.Parts].
func PartName(whole, kind string) string { return whole + " (" + kind + ")" }

// PartKind returns the kind of conjunct that p stands for, such as [InvariantPart]. It returns ""
// if p is not a part of a TLA+ PROPERTY.
func (sys *System) PartKind(p *Property) string {
	return strings.Trim(strings.TrimPrefix(p.Name, sys.WholeName(p)), " ()")
}
