package load

import (
	"strings"

	"mc/explorer"
	"mc/internal/check/cache"
	"mc/internal/check/modes"
	"mc/internal/check/prove"
	"mc/internal/check/registry"
	"mc/internal/check/regression"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/check/tlaload"
	"mc/internal/report/warning"
	"mc/internal/tla"
)

// Host describes the program that loads specs. All fields are required, unless they may be nil.
type Host struct {
	Suite   suite.Suite // the built-in models and specs
	Version string
	History History // required by a check of a model that has versions

	// OptionPrefix precedes the name of an option, such as "set", in messages.
	OptionPrefix string
	// Notify receives notices, one line at a time.
	Notify func(message string)
	// Warnings is the log of the command. If it is nil, a loader starts one that calls Notify.
	Warnings *warning.Log
	// AddHint may add a remedy to an error in a TLA+ specification.
	AddHint func(error) error
	// CheckOutputs returns an error if an output would replace a file that has been read.
	CheckOutputs func() error

	// Modules keeps the modules of replays, and Cache the results of searches and proofs. Both may be nil.
	Modules *tlaload.Modules
	Cache   *cache.Cache

	// Folders keeps the specs of the suites that have saved traces. It may be nil.
	Folders *regression.Folders
}

// Request selects specs and says how to load them.
type Request struct {
	// Names lists files, directories, built-in specs, tickets, or one protocol version. Model names
	// a model to use without a spec. If both are empty, Overrides.Release selects the model.
	Names []string
	Model string

	// Supplied, if set, is the spec that Names or Model stands for. The loader then reads no spec file.
	Supplied *specfile.Spec

	// Question, if set, selects a mode or its parameters. It needs no Names or Model.
	Question *modes.Question

	Overrides
	Choices

	// Search has the options of the search. A limit that is not zero replaces the spec's limit.
	// The limits on time and memory also apply to loading. The spec supplies the properties.
	Search   explorer.Options
	Minimize bool // see [registry.Job]

	// These fields apply to TLA+ specifications; see [tla.Options].
	// A nil Print keeps the function of the host's suite.
	Runtime   tla.Runtime
	NoCompile bool
	Print     func(string)

	WithConfigs  bool // a directory also selects the TLC configurations whose search no spec replaces
	WithControls bool // the controls of each spec are resolved too
	WithProofs   bool // a spec may state a proof

	// Releases lets the TLA+ specifications leave memory while they wait for their search; see [Target.Keeper].
	// The Proof of a target then has no Module.
	Releases bool

	// Select, if set, may replace or refuse the specs before the overrides apply.
	Select func([]*specfile.Spec) ([]*specfile.Spec, error)

	// WarnsLater, if set, reports whether the caller decides which constants of a target have no effect.
	WarnsLater func(Target) bool

	// Args is the command line, which the commands in a result repeat.
	Args []string

	// Continues is the saved run that the request resumes or shows, or nil.
	// IsRestored says that the request itself comes from that run; see [SavedRun.Restore].
	Continues  *SavedRun
	IsRestored bool
}

// Origin says where a spec comes from.
type Origin int

const (
	// FromFile is a user's spec file, or a TLA+ module without a spec file.
	FromFile Origin = iota
	// FromBuiltin is a built-in spec or an exact copy of one.
	FromBuiltin
	// FromModel is a Go model that was named without a spec.
	FromModel
)

// IsBuiltin reports whether the program ships the spec.
func (o Origin) IsBuiltin() bool { return o == FromBuiltin }

// Target is a resolved spec, ready to run.
type Target struct {
	Spec  *specfile.Spec
	Entry *registry.Entry // the model
	Job   registry.Job    // the constants and the options of the search

	Choices

	// Warnings is the log of the target's result. It may be nil.
	Warnings *warning.Log

	// Guarantees says which invariants share the verdict of a guarantee.
	Guarantees modes.GuaranteeSelection

	// Proof is set, and Job is not, if the spec states a proof.
	Proof *prove.Request

	// Scenario is set if Spec was built from a question, or if it is a search with the settings of one.
	Scenario *modes.Scenario
	// Liveness is set if Spec checks a liveness property of a mode or a release.
	Liveness *modes.LivenessCheck
	// Written lists the constants that the user has set, by a flag or in the spec. mc never raises these bounds.
	Written []string

	// Module has the further searches of a cell in the table of a TLA+ module. It is nil for any other target.
	Module *ModuleTrials

	// Fresh is the target of the same request without its saved run. It is nil unless that run keeps former defaults.
	Fresh *Target

	Origin    Origin
	Overrides Overrides // as applied to Spec
	Kept      []string  // NAME=VALUE for each constant by which Spec departs from the selected mode or release

	Grid []Point // the points of the spec's grid that the overrides select

	Controls     []Control
	SkipControls string // if set, the reason why the spec's controls do not apply

	// Switches is like Kept, even if no flag selects a version. It adds the settings that prevent a failure.
	Switches []string

	keepsFormerDefaults bool // a saved run has supplied a value, a spec or a module that mc no longer chooses

	releases bool           // see Request.Releases
	portable bool           // Spec has only the scenario of a built-in spec
	written  *specfile.Spec // Spec before the overrides, with its settings not yet converted to constants
}

// Undiagnosed returns a target whose check does not look for the fixes of its counterexamples.
func (t Target) Undiagnosed() Target {
	t.NoFixes = true
	return t
}

// IsQuestion reports whether the spec was built from a question.
func (t *Target) IsQuestion() bool { return t.Scenario != nil && t.Origin == FromModel }

// KeptNote describes Kept.
func (t *Target) KeptNote() string {
	return "the spec changes the selected version: " + strings.Join(t.Kept, ", ")
}

// Selection is the result of a request.
type Selection struct {
	Targets []Target
	// Unmatched lists the TLC configurations in the named directories whose module is unknown.
	Unmatched []string

	modules    []string // the TLA+ modules in those directories
	unsearched []string // see [suite.ConfigUsers.Unsearched]
}
