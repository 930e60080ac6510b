// Package known finds the fixes of a program's known bugs, which are candidates of package diagnose.
package known

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/base/builtin"
	"mc/internal/base/collect"
	"mc/internal/check/diagnose"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/model"
)

// ScenarioFile lists the scenarios of a program's known bugs. Each is also a row of mc matrix.
const ScenarioFile = "matrix/rows.yml"

// Listed is an entry of the ScenarioFile. Package matrix describes its fields, as those of a Choice.
type Listed struct {
	Spec, Property string
	States         uint64
	Set            map[string]string
	Needs          []string
	Own            map[string]string
	Further        map[string]uint64
	Unreleased     string
}

// List reads the ScenarioFile, which is optional.
func List(specs suite.Specs) (all []Listed, err error) {
	if err := registry.DecodeData(specs.Files, ScenarioFile, specfile.Beside, &all); err != nil {
		return nil, fmt.Errorf("matrix: %s: %w", ScenarioFile, err)
	}
	named := specs.Named()
	for i := range all {
		if _, present := named[all[i].Spec]; !present {
			all[i].Spec = specs.Current(all[i].Spec)
		}
	}
	return all, nil
}

// Scenario is a spec with one of its properties.
type Scenario struct {
	Spec     *specfile.Spec // with the names that its model uses
	Model    string         // as the spec file names it, which is the original if Entry is a renamed copy
	Entry    *registry.Entry
	Property registry.Property
	Fix      map[string]string // the constants that reverse the expected verdict; see FindFixes
}

// NewScenario returns the scenario of a resolved spec.
func NewScenario(entry *registry.Entry, s *specfile.Spec, property string) (Scenario, error) {
	v, err := entry.Vocabulary(s.Constants())
	if err != nil {
		return Scenario{}, err
	}
	p, ok := v.Property(property)
	if !ok {
		return Scenario{}, fmt.Errorf("%s: %s has no property %q%s", s.Name, s.Model, property, model.Nearest(property, v.PropertyNames()))
	}
	return Scenario{Spec: s, Model: s.Model, Entry: entry, Property: p}, nil
}

// IsOptional reports whether a program may skip a spec file that it cannot resolve. That holds for mc's
// own specs, which may need what the program's model lacks, such as the script language.
func IsOptional(file string) bool {
	_, err := registry.ReadData(builtin.Shipped, file)
	return err == nil
}

// Scenarios returns the scenario of each entry of a list, except for optional specs that do not resolve.
func Scenarios(s *suite.Suite, list []Listed) (all []Scenario, err error) {
	reader, named := s.Reader(), s.Specs.Named()
	for _, listed := range list {
		file, exists := named[listed.Spec]
		if !exists {
			_, err := s.Embedded(listed.Spec) // Its error suggests a name.
			return nil, err
		}
		spec, err := s.Specs.Parse(file)
		if err != nil {
			return nil, err
		}
		written := spec.Model
		spec.Model = registry.ModelFor(s.Models, written)
		var one Scenario
		entry, err := reader.Resolve(spec)
		if err == nil {
			entry, err = reader.Load(spec, entry)
		}
		if err == nil {
			one, err = NewScenario(entry, spec, listed.Property)
		}
		if err == nil {
			one.Model, one.Fix = written, listed.Own
			all = append(all, one)
		} else if !IsOptional(file) {
			return nil, err
		}
	}
	return all, nil
}

// Bugs returns the known safety bugs of a model. Smaller fixes come first.
func Bugs(s *suite.Suite, of *registry.Entry) ([]diagnose.Bug, error) {
	if bugs := diagnose.RecordedBugs(of); bugs != nil || of.Variants().Key() == "" {
		return bugs, nil
	}
	return derive(s, of)
}

func derive(s *suite.Suite, of *registry.Entry) (bugs []diagnose.Bug, err error) {
	list, err := List(s.Specs)
	if err != nil {
		return nil, err
	}
	all, err := Scenarios(s, list)
	if err != nil {
		return nil, err
	}
	all = slices.DeleteFunc(all, func(one Scenario) bool { return !registry.Describes(one.Model, of) || one.Property.Temporal })
	err = FindFixes(s, all)
	for _, one := range all {
		bugs = AddBug(bugs, one.Fix, one.Spec.Name, one.Spec.Refs)
	}
	return SmallestFirst(bugs), err
}

// AddBug adds a scenario to the bug that has its fix, or else as a new bug. It ignores an empty fix.
func AddBug(bugs []diagnose.Bug, fix map[string]string, spec string, refs []string) []diagnose.Bug {
	if len(fix) == 0 {
		return bugs
	}
	i := slices.IndexFunc(bugs, func(b diagnose.Bug) bool { return maps.Equal(b.Fix, fix) })
	if i < 0 {
		i, bugs = len(bugs), append(bugs, diagnose.Bug{Fix: fix})
	}
	bugs[i].Add(spec, refs)
	return bugs
}

// SmallestFirst sorts bugs by the number of constants in their fixes.
func SmallestFirst(bugs []diagnose.Bug) []diagnose.Bug {
	slices.SortStableFunc(bugs, func(a, b diagnose.Bug) int { return cmp.Compare(len(a.Fix), len(b.Fix)) })
	return bugs
}

// FindFixes sets each Fix that is nil to the difference from the scenario's counterpart. That is
// the built-in spec that expects the opposite verdict and differs in the fewest constants.
func FindFixes(s *suite.Suite, all []Scenario) error {
	var verdicts []model.Verdict
	for _, v := range model.Expectable() {
		if slices.ContainsFunc(all, func(one Scenario) bool { return one.Fix == nil && Opposite(v, one.expected(one.Spec)) }) {
			verdicts = append(verdicts, v)
		}
	}
	var candidates []*specfile.Spec
	reader := s.Reader()
	for _, file := range SpecsExpecting(s.Specs, verdicts...) {
		spec, err := s.Specs.Parse(file)
		if err != nil {
			return err
		}
		spec.Model = registry.ModelFor(s.Models, spec.Model)
		if slices.ContainsFunc(all, func(one Scenario) bool { return one.Spec.Model == spec.Model }) {
			if _, err := reader.Resolve(spec); err == nil {
				candidates = append(candidates, spec)
			} else if !IsOptional(file) {
				return err
			}
		}
	}
	values := map[*specfile.Spec]map[string]string{}
	for i, one := range all {
		if one.Fix == nil {
			all[i].Fix = one.difference(one.counterpart(candidates, values))
		}
	}
	return nil
}

// SpecsExpecting returns the spec files that may expect one of the verdicts. It
// searches their text, which is much faster than parsing them.
func SpecsExpecting(specs suite.Specs, verdicts ...model.Verdict) []string {
	return slices.DeleteFunc(specs.Paths(), func(file string) bool {
		data, err := specs.Data(file) // Parsing the file reports the error.
		return err == nil && !slices.ContainsFunc(verdicts, func(v model.Verdict) bool { return bytes.Contains(data, []byte(v)) })
	})
}

// Opposite reports whether one verdict is a violation and the other a pass.
func Opposite(a, b model.Verdict) bool {
	holds := func(v model.Verdict) bool { return v == model.Holds || v == model.HoldsWithinBounds }
	return a == model.Violated && holds(b) || holds(a) && b == model.Violated
}

func (s Scenario) expected(by *specfile.Spec) model.Verdict {
	return by.Expect[s.Property.Name].Verdict
}

// counterpart returns the closest candidate, or nil if each differs in more than three of the
// constants that either spec sets. NAME-fixed is never too far from NAME-broken, whose script may
// need other bounds. values caches the results of EffectiveValues.
func (s Scenario) counterpart(candidates []*specfile.Spec, values map[*specfile.Spec]map[string]string) (closest *specfile.Spec) {
	valuesOf := func(spec *specfile.Spec) map[string]string {
		if values[spec] == nil {
			values[spec] = EffectiveValues(s.Entry, spec.Constants())
		}
		return values[spec]
	}
	const maxDifferences = 3
	fewest := maxDifferences + 1
	for _, other := range candidates {
		if other.Model != s.Spec.Model || other.Fairness != s.Spec.Fairness || !slices.Equal(other.Without, s.Spec.Without) ||
			!Opposite(s.expected(other), s.expected(s.Spec)) {
			continue
		}
		a, b, differences := s.Spec.Constants(), other.Constants(), 0
		for name := range collect.Merged(a, b) {
			isVersion := name == s.Entry.Variants().Key() || s.Entry.Variants().Selects(name)
			if isVersion && a[name] != b[name] || valuesOf(s.Spec)[name] != valuesOf(other)[name] {
				differences++
			}
		}
		if name, ok := strings.CutSuffix(s.Spec.Name, "-broken"); ok && other.Name == name+"-fixed" {
			differences = min(differences, maxDifferences)
		}
		if 0 < differences && differences < fewest {
			closest, fewest = other, differences
		}
	}
	return closest
}

// difference returns the constants that have another value in a counterpart, which may be nil.
// It omits bounds, because a smaller scenario is no fix, and constants that do not apply there.
func (s Scenario) difference(counterpart *specfile.Spec) map[string]string {
	fix := map[string]string{}
	if counterpart == nil {
		return fix
	}
	set := counterpart.Constants()
	constants, err := s.Entry.Constants(set)
	if err != nil {
		return fix
	}
	here, there := EffectiveValues(s.Entry, s.Spec.Constants()), EffectiveValues(s.Entry, set)
	for _, c := range constants {
		if set[c.Name] == "" && s.Spec.Set[c.Name] == "" && Protects(s.Entry.Variants(), c, here[c.Name]) {
			continue // A regression in the counterpart's release is not part of the fix.
		}
		if value, known := there[c.Name]; known && value != here[c.Name] && c.Role != model.OfBounds {
			given := maps.Clone(set)
			given[c.Name] = c.Default
			if _, err := s.Entry.Constants(given); err == nil {
				fix[c.Name] = value
			}
		}
	}
	return fix
}

// Protects reports whether a value prevents a failure and the newest protocol still has it.
// A release in between may lack the value because of a regression.
func Protects(versions *model.Variants, c model.Constant, value string) bool {
	if versions == nil || c.Prevents.By != value {
		return false
	}
	protocols := versions.Families[0].List
	newest, _ := versions.Cell(protocols[len(protocols)-1].Name, c.Name)
	return value == newest
}

// EffectiveValues is ResolveValues for the constants under set. It returns nil if the model refuses them.
func EffectiveValues(e *registry.Entry, set map[string]string) map[string]string {
	constants, err := e.Constants(set)
	if err != nil {
		return nil
	}
	values, _ := ResolveValues(e, constants, set)
	return values
}

// ResolveValues returns the values of the constants, except those that act only through the others.
func ResolveValues(e *registry.Entry, constants []model.Constant, set map[string]string) (map[string]string, error) {
	values, err := model.Resolve(constants, set)
	if err != nil {
		return nil, err
	}
	texts := make(map[string]string, len(constants))
	for _, c := range constants {
		text := c.Text(values[c.Name])
		if !e.Variants().Selects(c.Name) && (c.Name != e.Variants().Key() || e.Variants().ByName(text)) {
			texts[c.Name] = text
		}
	}
	return texts, nil
}
