package specfile

import (
	"errors"
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/goccy/go-yaml/ast"

	"mc/internal/base/collect"
	"mc/internal/report"
	"mc/model"
	"mc/model/predicate"
	"mc/model/schedule"
	"mc/traces"
)

// Toggle is a switch that may be left alone.
type Toggle uint8

const (
	Unset Toggle = iota
	Off
	On
)

// Limits end a run early; zero means no limit.
type Limits struct {
	Time   time.Duration
	Memory report.Size
	States uint64
	Depth  int
}

// Spec is one spec file, or what the command line says in place of one.
type Spec struct {
	Name, Title, Doc, About string

	Formerly []string // names that it had before; they are still understood

	Model   string            // a name, or the path of a TLA+ module
	Variant Variant           // given by a key of its own
	Set     map[string]string // constants, as text
	Without []string          // rules and actions to leave out
	Init    []model.Given     // the state in which runs start; nil means the model's own

	// Mode names the mode that supplies the constants which Set omits. Resolving the spec adds them to Set.
	Mode string
	// DerivesBounds gives a spec without a mode the sizes, the bounds and the search settings that a mode would supply.
	DerivesBounds bool

	// Config and Library are the configuration and the search path of a TLA+ module.
	Config  string
	Library []string

	// Sources lists the TLA+ files that were read. Resolving the spec sets it.
	Sources []string

	// Check names the properties to check, including the predicates. Nil selects the
	// defaults and the predicates, and an empty list selects nothing.
	Check  []string
	Expect map[string]Expectation

	// Dropped names the properties and predicates of the file that flags have replaced.
	// Resolving the spec removes those that it checks nevertheless.
	Dropped []string

	// Unlisted names the default properties of a Go model that Check leaves out. Resolving the spec sets it.
	Unlisted []string

	// NeedsSearch names the properties of a TLC configuration that a script leaves out,
	// because it cannot check them. Resolving the spec sets it.
	NeedsSearch []string

	// ChecksDefaults says that mc has chosen the properties other than the predicates, because the user listed none.
	ChecksDefaults bool

	// Grid lists further searches of a TLA+ module. The constants of each replace those of Set.
	Grid [][]report.Key

	// Controls are the changes under which the check must fail.
	Controls []Control

	// Proof is set if the spec states a proof. Only the commands check and prove accept such a spec.
	Proof *Proof

	// Questions are what the spec asks for beside the properties of its model.
	Questions []predicate.Question

	// Fairness names the set that claims about runs are decided under; empty means
	// each claim's own.
	Fairness string

	// Liveness names claims about progress that the spec is about and that are
	// not checked by it.
	Liveness []string

	Symmetry Toggle
	Limits   Limits
	Refs     []string

	// Steps are the schedule of a script; nil if the spec explores. Clock are
	// the times of its clock; nil if it has none.
	Steps []schedule.Step
	Clock map[string]time.Duration

	// AnyTiming makes a script a search of every run that has its writes and faults in their order.
	AnyTiming bool

	// Incident names a trace or a script of a Go model, whose events a TLA+ module runs with every timing.
	// IncidentTrace is set if the caller has already read that trace.
	Incident      string
	IncidentTrace *traces.File

	// Exported marks the script of a trace. It keeps the bounds of its mode or version if its
	// steps allow that, and a failed step makes it inconclusive.
	Exported bool

	// Asked is the name of a variant that was given and stands for another, "3.9";
	// Taken is what it was taken for, in words: "as 3.7". Both are empty for a
	// name that is a variant's own.
	Asked, Taken string

	// Uncorrected marks a spec that repeats a run or certificate of an earlier mc
	// release. Its variant gets the defaults that it had in that release.
	Uncorrected bool

	// MayTurnOn, unless it is nil, lists the only constants that mc may turn on for a property that needs them.
	// A spec that repeats a stored search thereby keeps its constants.
	MayTurnOn []string

	// BuiltinRelease selects the built-in TLA+ files of an earlier mc, to continue a run that it saved.
	BuiltinRelease string

	// Warnings lists problems that do not prevent a run. Resolving the spec sets it.
	Warnings Problems

	// Suspects lists the constants that the spec sets without a setting that they need. Resolving the spec sets it.
	Suspects []string

	Hash string // of the file's text; empty without a file
	Text string // of the file

	file    string
	places  map[string]Place
	texts   map[string]ast.Node // of questions
	foreign []foreign

	expressions []Expression
}

// IsDefault reports whether a resolved spec checks a property that the user did not name.
func (s *Spec) IsDefault(property string) bool {
	_, isExpected := s.Expect[property]
	return s.ChecksDefaults && !isExpected && !slices.Contains(s.PredicateNames(), property)
}

// PredicateNames returns the names of the predicates of s. The result is never nil.
func (s *Spec) PredicateNames() []string {
	names := []string{}
	for _, q := range s.Questions {
		names = append(names, q.Name)
	}
	return names
}

// SearchesTimings reports whether s searches the timings of some events: those of its script, or of its incident.
func (s *Spec) SearchesTimings() bool { return s.AnyTiming || s.Incident != "" }

// Variant is the constant that names a variant of the model, as a key of its
// own beside set, and its value. Which key that is only the model knows.
type Variant struct{ Constant, Value string }

// foreign is a key that is none of a spec's own: the model's, or a mistake.
type foreign struct {
	key, value string
	mistake    *Problem
}

// releaseKey selects the variant of any model, as the flag --release does.
const releaseKey = "release"

// modeKey selects a mode, as the flag --mode does.
const modeKey = "mode"

// selects reports whether f sets the given constant for variants.
func (f foreign) selects(constant string) bool {
	return constant != "" && (f.key == constant || f.key == releaseKey)
}

// problem reports f as an unknown key of a model with the given constant for variants.
func (f foreign) problem(constant string) *Problem {
	if constant == "" {
		return f.mistake
	}
	known := append(Keys(), constant, releaseKey)
	slices.Sort(known)
	return &Problem{Place: f.mistake.Place, Message: unknownKey(f.key, slices.Compact(known))}
}

// Adopt sets Variant from the key release, or from the key that is named after the model's
// constant for variants. constant is empty if the model has none. Adopt reports all other unknown keys.
func (s *Spec) Adopt(constant string) (problems Problems) {
	if constant == modeKey && s.Mode != "" { // The model has its own meaning for the key.
		s.foreign, s.Mode = append(s.foreign, foreign{key: modeKey, value: s.Mode}), ""
	}
	for _, f := range s.foreign {
		if !f.selects(constant) {
			problems = append(problems, f.problem(constant))
			continue
		}
		if s.Variant.Constant != "" {
			problems = append(problems, s.Complain(f.key, "%s is another name for %s; keep one of them", releaseKey, constant))
		}
		s.Variant, s.places[constant] = Variant{constant, f.value}, s.places[f.key]
		if s.Set[constant] != "" {
			problems = append(problems, s.Complain("set."+constant, "%s is given twice; keep one of %[1]s: and set: {%[1]s: ...}", constant))
		}
	}
	s.foreign = nil
	return problems
}

// Drop forgets the value that a key of its own gives to a constant.
func (s *Spec) Drop(constant string) {
	s.foreign = slices.DeleteFunc(s.foreign, func(f foreign) bool { return f.selects(constant) })
	if constant == modeKey {
		s.Mode = ""
	}
	if s.Variant.Constant == constant {
		s.Variant = Variant{}
	}
}

// Rename gives a constant of the spec its present name.
func (s *Spec) Rename(old, name string) {
	s.Set[name] = s.Set[old]
	delete(s.Set, old)
	if place, known := s.places["set."+old]; known {
		s.places["set."+name] = place
	}
}

// Stand puts the variant that a name stands for in the place of that name.
func (s *Spec) Stand(constant, name string) {
	if s.Variant.Constant == constant {
		s.Variant.Value = name
		return
	}
	s.Set[constant] = name
}

// New is an empty spec of a model that the command line names.
func New(name string, place Place) *Spec {
	return &Spec{Name: name, Model: name, file: place.File, Set: map[string]string{},
		Expect: map[string]Expectation{}, texts: map[string]ast.Node{}, places: map[string]Place{"model": place}}
}

// Override notes that the value at path comes from a flag.
func (s *Spec) Override(path, flag string) { s.places[path] = Place{Flag: flag} }

// Complain is a problem with the value at path ("set.replicas"); a path that
// the spec does not have is looked for at its parent, then at the file.
func (s *Spec) Complain(path, format string, args ...any) *Problem {
	message := fmt.Sprintf(format, args...)
	parent, _, _ := strings.Cut(path, ".")
	for _, p := range []string{path, parent} {
		if place, known := s.places[p]; known && p != "" {
			return &Problem{Place: place, Message: message}
		}
	}
	if s.file == "" {
		return &Problem{Place: s.places["model"], Message: message} // what stands for a file
	}
	return &Problem{Place: Place{File: s.file}, Message: message}
}

// File is where the spec was read from.
func (s *Spec) File() string { return s.file }

// Line is that of the file where the first of some paths that it has is given; 0 if
// it has none of them.
func (s *Spec) Line(paths ...string) int {
	for _, path := range paths {
		if place, known := s.places[path]; known && place.Flag == "" {
			return place.Line
		}
	}
	return 0
}

// Constants are the values that the spec gives to the constants of its model,
// the variant included.
func (s *Spec) Constants() map[string]string {
	set := collect.Merged(s.Set)
	if s.Variant.Constant != "" {
		set[s.Variant.Constant] = s.Variant.Value
	}
	return set
}

// ConstantPath finds the path under which a constant was given.
func (s *Spec) ConstantPath(name string) string {
	if name == s.Variant.Constant {
		return name
	}
	return "set." + name
}

// Read parses the spec in a file, a device or a pipe.
func Read(file string) (*Spec, error) {
	data, err := readBounded(file)
	if err != nil {
		return nil, err
	}
	return Parse(file, data)
}

// Unreadable words an error of opening a file that the user named.
func Unreadable(file string, err error) *Problem {
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return &Problem{Place: Place{File: file}, Message: "no such file; check the path"}
	case errors.Is(err, fs.ErrPermission):
		return &Problem{Place: Place{File: file}, Message: "permission denied; make it readable"}
	}
	var path *fs.PathError
	if errors.As(err, &path) {
		err = path.Err
	}
	return &Problem{Place: Place{File: file}, Message: err.Error()}
}

var nameForm = regexp.MustCompile(`^[a-z0-9][a-z0-9-]*$`)

// validate complains of what can be seen without knowing the model.
func (s *Spec) validate() (problems Problems) {
	complain := func(path, format string, args ...any) {
		problems = append(problems, s.Complain(path, format, args...))
	}
	switch {
	case s.Name == "":
		complain("name", "has no name; add name: followed by the name of the file without .yaml")
	case !nameForm.MatchString(s.Name):
		complain("name", "%q is not a valid name; use lower-case letters, digits and hyphens", s.Name)
	}
	for _, q := range s.Questions {
		if !nameForm.MatchString(q.Name) {
			complain(QuestionPath(q.Name), "%q is not a valid name; use lower-case letters, digits and hyphens", q.Name)
		}
	}
	if s.Check != nil {
		s.Check = append(s.PredicateNames(), s.Check...) // what is asked comes first
	}
	if s.Grid != nil && (s.Proof != nil || !IsModule(s.Model)) {
		complain("grid", "only the search of a TLA+ module can have a grid; write one spec for each point")
	}
	if s.Incident != "" && !IsModule(s.Model) {
		complain("incident", "only a TLA+ module runs an incident; for a Go model, write a script with any_timing: true")
	}
	if s.DerivesBounds && IsModule(s.Model) {
		complain("derive_bounds", "mc derives no bounds of a TLA+ module; remove derive_bounds")
	}
	if s.Mode != "" && IsModule(s.Model) {
		complain("mode", "a TLA+ module has no mode key; select its protocol with constants under set")
	}
	if s.Model == "" {
		complain("model", "has no model; add model: followed by a name from mc list models")
	}
	return problems
}
