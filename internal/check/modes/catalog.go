// Package modes turns a short question, such as "this mode with two crashes", into a spec.
//
// A mode is one design of a protocol. A program declares its modes in a [Catalog] among its
// specs, with the numbers that users may choose and the bounds that those numbers need.
// [Catalog.Scenario] completes a [Question], and [Scenario.Spec] writes the spec to check.
package modes

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"sync"

	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/model/profile"
)

// The paths of the catalogs among a program's specs.
const (
	File       = "help/modes.yml"
	ModuleFile = "help/module.yml" // the same modes in a TLA+ module that users can copy and edit
)

// Catalog declares the modes of one model.
type Catalog struct {
	Profile *profile.Profile `yaml:"-"` // of the model
	isCopy  bool             // the model is a renamed copy of the one that the file names

	Model          string               // a model in Go, or the file name of a built-in module
	Specs          []string             // the built-in specs that check a copy of that module
	Superseded     map[string][]string  // for some of Specs, the files that earlier releases wrote instead
	History        []string             // the definitions of that module that record what the main guarantee is about
	Idle           []string             // the actions that none of Specs takes
	Proved         []string             // the actions that only the proofs among Specs take
	Progress       string               // a predicate that every search of that module must reach, or else its guarantees hold vacuously
	Environment    *profile.Environment // the events of that module, by which a replay judges a fix
	Product        string               // precedes the number of a release
	Caveat         string               // how the modes differ from releases, without a final period
	NotChecked     []string             `yaml:"not_checked"` // what a table of the modes leaves out, as noun phrases
	ExampleRelease string               `yaml:"example_release"`
	SpecName       string               `yaml:"spec_name"`  // of a starter spec
	MaxStates      uint64               `yaml:"max_states"` // the default limit of one search

	// A theorem replaces a search of more than AffordableStates, which also limit the search that follows a failure.
	// Unless the conditions Affordable hold, a search with the Smaller value of each parameter predicts the size.
	AffordableStates uint64 `yaml:"affordable_states"`
	Affordable       Conditions
	Growth           Bound // about the least factor by which the defaults multiply the states of the smaller search

	// Unless the conditions Small hold, a search of the coarse model precedes each exhaustive search.
	// For a question that a theorem covers, it also does if the conditions CoarsePays hold.
	Small      Conditions
	CoarsePays Conditions `yaml:"coarse_pays"`

	// OwnPass qualifies a pass, unless its conditions hold.
	OwnPass struct {
		If         Conditions
		Otherwise  string // a sentence, for a user's property
		NotChecked string `yaml:"not_checked"` // a noun phrase, for the other properties
	} `yaml:"own_pass"`

	// TitleWords has the parts of the titles of built-in specs that apply only under a setting.
	TitleWords []StatedSetting `yaml:"title_words"`

	// Unless the conditions Exhaustive hold, a restricted search of at most RestrictedStates comes first.
	Exhaustive       Conditions
	RestrictedStates uint64 `yaml:"restricted_states"`

	// ShallowStates limits a search that looks only for a short counterexample.
	ShallowStates uint64 `yaml:"shallow_states"`

	// If the restricted search finds nothing, each element of FewFaults lowers some constants for a search of at most FewFaultsStates.
	FewFaults       []map[string]int `yaml:"few_faults"`
	FewFaultsStates uint64           `yaml:"few_faults_states"`

	Modes   []Mode    // oldest first; the last one is the default
	Version string    // the protocol version on which the modes are based
	Design  []Setting // changes to that version, which do not apply to a release
	Search  []Setting // settings of every search, which must allow symmetry reduction

	// NeededEvents only add events to the model, so mc sets them for a property that needs them.
	NeededEvents []Setting `yaml:"needed_events"`

	Tracking *Setting // records history and changes no behavior, so mc sets it for a property that needs it; may be nil
	Routine  []Bound  // the bounds of events that happen in every cluster, although the modes omit them

	// FurtherSearches try each open property of a check with higher bounds, in this order.
	FurtherSearches []FurtherSearch `yaml:"further_searches"`

	Corrections []Correction
	Proposal    *Proposal // may be nil

	Prerequisites []Prerequisite

	Renamed []Renamed

	Parameters []Parameter
	Bounds     []Bound

	Guarantees []Guarantee      // the main one comes first
	Permitted  Guarantee        // the goal of a loss that violates no guarantee, which a script still reports
	Rows       []map[string]int // the faults of each row of a comparison
	Proofs     []Proof          // a scenario cites the first one that applies
	Controls   []Control        // a starter spec gets those that apply, up to the first without Also
	Citation   Citation
	Survey     Survey
	Liveness   Liveness

	// LastRow follows Rows under some conditions. Its faults are sums, as in a Bound.
	LastRow struct {
		If     Conditions
		Faults map[string]string
	} `yaml:"last_row"`
}

// Mode is one design of the protocol. All modes set the same constants.
type Mode struct {
	Name, Summary string
	Heading       string   // a few words above its column
	Ref           string   // the proposal that the mode adds to the previous one
	Rule          string   // what that proposal requires, as a clause
	Warning       *Warning // qualifies a result in which the mode passes
	Set           []Setting

	// Safeguard, if set, turns off a rule that is newer than the mode's design and can hide its loss. Its Doc states that rule.
	Safeguard *Setting
}

// Renamed is a command of scripts that has another meaning in a spec with the mode key.
type Renamed struct {
	Command string
	InMode  string `yaml:"in_mode"` // the command that it means there
	Misuse  string // the error for arguments that only the former meaning takes
	Warning string // for a spec without the key
}

// Prerequisite lists the values on which one value of a constant relies. A fix that sets the value includes them.
type Prerequisite struct {
	Name, Value string
	Needs       map[string]string
}

// Proposal is a change of the last mode that no release has. A diagnosis names it if no mode removes a counterexample.
type Proposal struct{ Name, Ref, Constant, Value string }

// Warning is an omission of a passing result; see judge.Omission.
type Warning struct {
	Text, Detail string
	Command      string // if set, the arguments of a command that follows Detail
}

// Setting is a constant with its value and an optional comment.
type Setting struct{ Name, Value, Doc string }

// Correction is a setting that every mode gained after its release. A stored trace, run or
// spec that lacks the setting keeps its behavior, and still has its mode.
type Correction struct {
	Name, Value, Doc string
	Affects          Setting // the correction has no effect without this setting
}

// design returns the settings that all modes share, with the corrections.
func (c *Catalog) design() []Setting {
	list := slices.Clone(c.Design)
	for _, fix := range c.Corrections {
		list = append(list, Setting{fix.Name, fix.Value, fix.Doc})
	}
	return list
}

// Parameter is a number that users choose.
type Parameter struct {
	Name, Help        string
	Aliases           []string
	Constant          string
	Member            string // if set, the constant is a set of model values, each with this prefix and a number
	Default, Min, Max int
	Smaller           int    // if not 0, replaces the default in a search that precedes a large one
	AtMost            string `yaml:"at_most"` // an earlier parameter that limits this one
	Fault             bool   // choosing any fault sets the defaults of all faults to 0
	One, Many         string // the text for the value 1, and the format for other values
}

// Bound is a constant whose value follows from the parameters.
type Bound struct {
	Name, Doc string
	Largest   []string // sums such as "a + b - 1"; the value is the largest of them
	Warning   *Warning // qualifies a passing result in which the bound prevented a step
}

// Guarantee is an invariant with its English name.
type Guarantee struct {
	Property, Text string
	Failure        string   // a clause that describes a violation
	Effect         string   // names a violation in a table, such as "data loss"
	Related        []string // other properties whose known violations concern the guarantee
	Weaker         Weakening
	Alias          string // the model's name for whichever form applies
	Alone          string // says what a check of Property misses without the other parts of the guarantee

	If        Conditions // the guarantee can fail only under these conditions, and is checked only then
	Otherwise string     // a sentence that says so
	Untested  string     // a noun phrase for what the smaller searches leave out
}

// Weakening replaces an invariant that no mode can keep under some fault.
type Weakening struct {
	With     string // the parameter of that fault
	Property string
	Note     string // states the difference
}

// Fault names the fault in a sentence.
func (w Weakening) Fault() string { return strings.ReplaceAll(w.With, "-", " ") }

// Control is a change of constants that violates a guarantee.
type Control struct {
	Name     string
	Modes    []string // the modes to which it applies; nil means all modes and releases
	If       Conditions
	Set      string // a YAML mapping
	Violates string // an invariant; the default is that of the main guarantee
	Also     bool   // the spec gets a later control too
}

// Read returns the modes that describe a model, or nil. The model may be nil.
// A renamed copy has the modes of its original, but none of the theorems.
func Read(e *registry.Entry) (*Catalog, error) {
	shared, err := readFile(e.Files(), File)
	if shared == nil || !registry.Describes(shared.Model, e) {
		return nil, err
	}
	c := *shared
	c.Model, c.Profile, c.isCopy = e.Name(), e.Profile(nil), shared.Model != e.Name()
	if c.isCopy {
		c.Proofs = nil
	}
	return &c, nil
}

// Of is Read without the error, which the commands that need the modes report.
func Of(e *registry.Entry) *Catalog {
	c, _ := Read(e)
	return c
}

// DefaultModel returns the name of the model whose mode a command selects if it names no model, or "".
func DefaultModel(files fs.FS) (string, error) {
	c, err := readFile(files, File)
	if c == nil {
		return "", err
	}
	return c.Model, nil
}

// ReadModule returns the catalog of a program's TLA+ module, or nil.
func ReadModule(files fs.FS) (*Catalog, error) { return readFile(files, ModuleFile) }

// OnDemand returns copies of the Tracking and the NeededEvents of a model, which may have neither.
func OnDemand(e *registry.Entry) (history, events []Setting) {
	c := Of(e)
	if c == nil {
		return nil, nil
	}
	if c.Tracking != nil {
		history = []Setting{*c.Tracking}
	}
	return history, slices.Clone(c.NeededEvents)
}

// parsed has the catalogs by the text of their files. Parsing one takes as long as a small search.
var parsed sync.Map

func readFile(files fs.FS, file string) (*Catalog, error) {
	data, err := registry.ReadData(files, file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if c, ok := parsed.Load(string(data)); ok && err == nil {
		return c.(*Catalog), nil
	}
	c := &Catalog{Profile: profile.None}
	if err == nil {
		err = specfile.Beside(data, c)
	}
	if err == nil && (len(c.Modes) == 0 || len(c.Guarantees) == 0) {
		err = errors.New("the file must list modes and guarantees")
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	parsed.Store(string(data), c)
	return c, nil
}

// Names returns the names of the modes.
func (c *Catalog) Names() (list []string) {
	for _, m := range c.Modes {
		list = append(list, m.Name)
	}
	return list
}

// Mode returns the mode with the given name, or nil. A nil catalog has no modes.
func (c *Catalog) Mode(name string) *Mode {
	if c == nil {
		return nil
	}
	if i := slices.Index(c.Names(), strings.ToLower(name)); i >= 0 {
		return &c.Modes[i]
	}
	return nil
}

// After returns the modes that follow the named one.
func (c *Catalog) After(name string) []Mode { return c.Modes[slices.Index(c.Names(), name)+1:] }

// ConstantFor returns the constant of the parameter with the given name or alias, or "".
func (c *Catalog) ConstantFor(name string) string {
	name = strings.ReplaceAll(name, "_", "-")
	for _, p := range c.Parameters {
		if p.Name == name || slices.Contains(p.Aliases, name) {
			return p.Constant
		}
	}
	return ""
}
