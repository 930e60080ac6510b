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

// Source describes a model that was loaded from source files. The bytes of its
// states are valid only in one process, so traces store the values of variables.
type Source struct {
	Module  string            // the path of the root module, as the user gave it
	Config  string            // the path of the configuration file
	Library []string          // the module search path
	Files   []SourceFile      // the modules and the configuration
	Stale   []string          // the files whose PlusCal translation does not match their algorithm
	Set     map[string]string // the constants that override the configuration

	// TranslationWarnings lists the places where a PlusCal translation changes its algorithm's meaning.
	TranslationWarnings []SourceWarning
	// Skipped lists the properties of the configuration that the check omits.
	Skipped []string

	// SkippedAssumptions lists the conjuncts of assumptions that were not checked; see tla.Options.ForProof.
	SkippedAssumptions []SourceWarning
	// Slips returns the mistakes that hide something from a search. The argument says that this
	// process has made the whole search. Otherwise Slips may examine some states by itself.
	Slips func(isSearched bool) []LintFinding
	// OpenSuspects returns the mistakes that hide nothing in the states examined so far.
	OpenSuspects func() []LintFinding
	// Ambiguity returns nil unless a check must also cover the System that OtherSide loads.
	Ambiguity func() *Ambiguity
	OtherSide func() (*System, error)
	// Views is nil unless a property may depend on a variable that the VIEW omits.
	Views *Views
	// Mute makes the worker print nothing.
	Mute func()
	// IsFault reports whether an error is a failed assertion or an expression without a value, and not a limit of mc.
	IsFault func(error) bool

	// UnknownStrings lists the strings of Set that are no literals of the modules or the configuration.
	UnknownStrings []UnknownString

	// Unconfigured reports that the module has no configuration and no assertion, and that no property was named.
	Unconfigured bool
	// UsesEnabled reports whether the verdict on a property depends on ENABLED or on a fairness condition.
	UsesEnabled func(property string) bool
	// Redefine returns the model in which the marked rules are defined as FALSE. It has states of its own.
	// The result is nil if skipping those rules has the same effect. Use [System.Without].
	Redefine func(absent []bool) (*System, error)
	// HiddenInputs reports that a check can read files that Inputs does not list after loading.
	HiddenInputs bool

	// Inputs returns the data files that the model has read so far, and a digest of each
	// environment variable that it has read.
	Inputs func() ([]SourceFile, map[string]string)
	Seed   *uint64 // of the random operators; nil if the model has none
	Draws  bool    // a formula that a search evaluates depends on a random operator

	// Postconditions names the formulas that Conclude evaluates.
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
	// Repeatable reports whether the result of a check depends only on the inputs that were
	// known after loading, and whether loading and checking change nothing.
	Repeatable bool
	// Prints reports whether a search may print, so that a user would notice a repeated step.
	Prints bool

	// UseBudget makes the Systems that the specification builds from now on obey the budget of ctx.
	UseBudget func(ctx context.Context)

	// Names lists the variables. System.Digest appends eight bytes for each of them.
	Names []string

	// Variables returns the variables of s in declaration order, in TLA+ syntax.
	// It abbreviates a value whose text is longer than MaxShown bytes.
	Variables func(s Ptr) []model.Field

	// Unabbreviated is like Variables, for the traces of releases that abbreviated nothing.
	Unabbreviated func(s Ptr) []model.Field

	// Alias, if set, returns what a trace shows for s when next follows it.
	Alias func(s, next Ptr) model.View
	// WriteAlias is set if the ALIAS writes files, which Alias skips. It performs those writes for the state at a level.
	WriteAlias func(s, next Ptr, level int) model.View

	// Explain returns the reason why s, or the step from before to s, violates the named
	// property, and the location of the conjunct that is false. The reason is empty if it
	// is not known. In an initial state, before is nil.
	Explain func(property string, before, s Ptr) (reason, location string)

	// Label returns the name and the arguments of an action of a labelled System.
	Label func(a model.Action) Label

	// StepsTo passes the labelled actions of a rule that lead from s to next to accept, until it
	// returns true. It avoids listing the other successors, and ends silently at an evaluation error.
	StepsTo func(s Ptr, rule int, next Ptr, accept func(model.Action) bool)

	// NewScope returns a Scope with the definitions of the root module. Unless readFiles is
	// set, its expressions cannot choose a file to read.
	NewScope func(readFiles bool) Scope

	// Defines reports whether the root module defines or imports a name.
	Defines func(name string) bool

	// Disabled explains the actions that have no step in s. Of an action with very many
	// instances, it omits those with the fewest true conjuncts.
	Disabled func(s Ptr) (list []Disabled, omitted int, err error)

	// WhyDisabled returns a clause that says why an action with the given arguments has no step in s.
	// It also reports whether the quantifiers and guards around the action allow those arguments.
	WhyDisabled func(s Ptr, rule string, args []string) (reason string, exists bool)

	// UnusedSymmetry returns a SYMMETRY that the configuration lacks and that is sound for it, or nil.
	// It may be called during a search.
	UnusedSymmetry func() *SymmetryDefinition

	// Edits compares the specification with some built-in modules. A property may have the definition of any release.
	Edits func(originals, properties []string) Edits

	// Versions compares the specification with another one.
	Versions *Versions

	// Sizes returns the literal numbers, and the sizes of the literal sets, that the behavior uses by name.
	Sizes func() map[string]int
	// PropertyDigests describes the checked properties and some others, by name.
	PropertyDigests func(others ...string) map[string][]PropertyDigest

	// Weakened returns the definition through which a property may require less than before, or "". The constants
	// in parameters may differ if the actions use them, they are not switches of the property, and it reads a variable
	// that is not in same. The definitions in all releases of the built-in modules in originals count as equal.
	Weakened func(property string, before []PropertyDigest, parameters, same, originals []string) string

	// Outline locates the initial predicate and the actions.
	Outline func() Outline

	// Subactions returns the steps from s as TLC names them. After an error, it returns
	// the steps that precede the error.
	Subactions func(s Ptr) ([]Subaction, error)
	// SubactionTo returns the first of those steps that leads to next, without listing the others.
	// It reports false if an error or an interrupt comes first.
	SubactionTo func(s, next Ptr) (_ Subaction, found bool)

	// UseLabels changes a copy of the System that owns this Source to its labelled form.
	UseLabels func(sys *System)

	// KeepArguments makes the labelled System that owns this Source record the arguments of its
	// actions for Arguments, which returns them without abbreviation and with finite sets listed.
	KeepArguments func()
	Arguments     func(a model.Action) []model.Field
	// FormerNames returns a map for each earlier way of naming the actions; see former_names.go. A map has the
	// former names of every action, among which "" stands for the present label.
	FormerNames func() []map[string][]string
	// Reload loads the same text with other constants or properties.
	Reload func(Reload) (*System, error)
	// Constants returns the values that the configuration and Set assign.
	Constants func() map[string]string
	// NextUses reports whether the next-state relation uses a definition, directly or not.
	NextUses func(name string) bool

	// InnerActions, if set, examines the named actions inside the rules after a search.
	InnerActions func(FinishedSearch) InnerActions

	// Excluded returns a clause that names the constraint which excludes s or the step to s, or "" if none does.
	// For an initial state, before is nil.
	Excluded func(before, s Ptr) string

	// ForTests prepares the labelled System that owns this Source for generated tests.
	ForTests func() (*TestSource, error)
	// Whole is like Unabbreviated, but it returns an error if a value is too long even for that.
	Whole func(s Ptr) ([]model.Field, error)
}

// WithoutPostconditions returns the system for a search that only serves another check, such as
// the search for a cycle in a random walk. Postconditions can have effects.
func (m *System) WithoutPostconditions() *System {
	if m.Source == nil {
		return m
	}
	system, source := *m, *m.Source
	system.Source, source.Conclude, source.InnerActions = &source, nil, nil
	return &system
}

// SymmetryDefinition defines the permutations of some sets of interchangeable model values.
type SymmetryDefinition struct {
	Sets         []string // their names in the root module
	Permutations int
	Name         string   // of the definition
	Lines        []string // for the end of the root module
}

// TestSource has what generated tests need from a Source. Its actions are inner actions: in
// Next == IF x > 0 THEN A ELSE B, they are A and B, whereas the rule is Next.
type TestSource struct {
	Next   NextFunc
	Names  [][]string            // of the inner actions of each rule
	Calls  map[model.Action]Call // the actions that Next has emitted, and their outer actions
	Fields map[string]bool       // the field names of records, as opposed to the keys of functions
}

// Call is an instance of an action.
type Call struct {
	Name  string
	Outer model.Action // the action that a trace has for the same step
}

// Summary describes a finished search.
type Summary struct {
	Status
	Counterexample *Lasso      // may be nil
	Closing        *Transition // the step back to the start of its cycle, or nil
	Cancelled      func() bool // may be nil
}

// Postcondition is the result of a formula that is evaluated after a search.
type Postcondition struct {
	Name, Location string
	Failure        string // why the formula is false; empty if it is true
	Err            error  // why the formula has no value
}

// Mismatch describes the first entry of a log that a specification does not allow.
type Mismatch struct {
	File     string
	Line     int
	Entry    string     // in TLA+ syntax
	Nearest  []Disabled // the actions that got furthest
	Excluded string     // the constraint that excludes the successors, if there are any
}

// AllFiles returns the source files and then the data files, with the environment of Inputs.
func (s *Source) AllFiles() (files []SourceFile, environment map[string]string) {
	if s.Inputs != nil {
		files, environment = s.Inputs()
	}
	return slices.Concat(s.Files, files), environment
}

// WholeEnvironment is the name under which [Source.AllFiles] lists a use of the environment as a whole.
const WholeEnvironment = "*"

// EnvironmentDigest returns the digest of a [WholeEnvironment] with the given entries NAME=VALUE.
func EnvironmentDigest(entries []string) string {
	return fmt.Sprintf("%x", sha256.Sum256([]byte(strings.Join(slices.Sorted(slices.Values(entries)), "\x00"))))
}

// DiagramOperator names the definition with which a module draws its states.
const DiagramOperator = "TraceDiagram"

// MaxShown is the length of the longest value that Source.Variables does not abbreviate.
const MaxShown = 1 << 20

// MaxDataFile limits the bytes of a file that a model reads.
const MaxDataFile = 256 << 20

// SourceFile is a file with its content and the SHA-256 digest of that content.
type SourceFile struct {
	Path, Digest, Text string
	// Copy is set for a data file, which has no Text. It is the name of the file in SourceDir.
	Copy string
}

// Slip is a mistake that hides steps or a violation from a search. One of its first three fields is set.
type LintFinding struct {
	Variable string // an UNCHANGED discards the steps that assign this variable
	Property string // this PROPERTY is a state predicate, which a state after the initial ones violates
	Summary  string // describes any other mistake
	File     string
	Line     int
	Message  string

	IsSuspected bool // mc has examined only some states, and the mistake hides nothing in those
}

// SourceWarning is a warning about a line of a source file.
type SourceWarning struct {
	File    string
	Line    int
	Message string

	IsAmbiguity bool // the warning is that of an [Ambiguity]
}

// UnknownString is a string that only a setting has.
type UnknownString struct {
	Setting string
	Literal string // in quotes
}

// SourceDir is the subdirectory of a sharded run that holds a copy of each SourceFile. A module
// or a configuration keeps its base name.
const SourceDir = "modules"

// IsSourceCopy reports whether a file is in the SourceDir of a sharded run.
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

// Label identifies one instance of an action.
type Label struct {
	Text     string        // "Fetch(b1, 2)"
	Args     []model.Field // the parameters and their values
	Location string        // "Replication.tla:42"
}

// Labelled returns a System in which the Args of an action identify the values of
// its parameters, so that Text can print them. A search does not need those values,
// and a model with a Source is much faster without them. Other models are always labelled.
func (sys *System) Labelled() *System {
	if sys.Source == nil {
		return sys
	}
	return sys.Edit(func(s *System) { s.Source.UseLabels(s) })
}

// Arguments returns the parameters of an action with their values. A TLA+ model must be [System.Labelled].
func (sys *System) Arguments(a model.Action) (args []model.Field) {
	if sys.Source != nil {
		return sys.Source.Label(a).Args
	}
	for i, p := range sys.Rules[a.Rule].Params {
		args = append(args, model.Field{Name: p.Name, Value: p.Text(a.Args[i])})
	}
	return args
}

// Parts returns the property with the given name. A PROPERTY of a TLA+ specification
// consists of one property for each kind of conjunct, and their Family is its name.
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

// PartAt returns the part of the named property that the end of path violates. If there
// is none, it returns the last part, or nil for an unknown name.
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

// WholeName returns the name under which users know p, which may be a part of a property.
func (sys *System) WholeName(p *Property) string {
	if sys.Source != nil {
		return cmp.Or(p.Family, p.Name)
	}
	return p.Name
}

// The kinds of conjunct of a TLA+ PROPERTY.
const (
	InitialPart   = "initial predicate"
	InvariantPart = "invariant"
	ActionPart    = "action property"
	LivenessPart  = "liveness property"
)

// PostconditionPart is the kind of a result that Source.Conclude gives.
const PostconditionPart = "postcondition"

// PartName returns the name of the conjuncts of one kind in a PROPERTY.
func PartName(whole, kind string) string { return whole + " (" + kind + ")" }

// PartKind returns the kind of conjunct that p stands for, or "" if p is not part of a PROPERTY.
func (sys *System) PartKind(p *Property) string {
	return strings.Trim(strings.TrimPrefix(p.Name, sys.WholeName(p)), " ()")
}
