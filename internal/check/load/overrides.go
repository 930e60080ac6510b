package load

// This file applies the overrides of a request to a spec.

import (
	"cmp"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/check/registry"
	"mc/internal/check/regression"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/report"
	"mc/model"
	"mc/model/predicate"
	"mc/traces"
)

// Overrides replace parts of a spec. The values are as the user wrote them.
type Overrides struct {
	Config  string   `json:"config,omitempty"`  // the configuration of a TLA+ module
	Library []string `json:"library,omitempty"` // directories of modules; each may be a list, as in PATH

	Mode    string   `json:"mode,omitempty"` // the loader sets it if a request has both a Question and specs
	Release string   `json:"release,omitempty"`
	Set     []string `json:"set,omitempty"`     // NAME=VALUE
	Without []string `json:"without,omitempty"` // actions to disable

	Check  []string `json:"check,omitempty"`  // properties, or "none"
	Expect []string `json:"expect,omitempty"` // PROPERTY=VERDICT

	// These fields have predicates, each with an optional "NAME:" in front.
	Never            []string `json:"never,omitempty"`
	Goal             []string `json:"goal,omitempty"`
	EventuallyAlways []string `json:"eventually_always,omitempty"`

	AnyTiming  bool   `json:"any_timing,omitempty"` // applies only to scripts
	Deadlock   bool   `json:"deadlock,omitempty"`
	NoDeadlock bool   `json:"no_deadlock,omitempty"`
	Fairness   string `json:"fairness,omitempty"`
	Symmetry   string `json:"symmetry,omitempty"` // "on" or "off"
}

// HasPredicates reports whether the overrides add a predicate to check.
func (o Overrides) HasPredicates() bool { return len(o.Never)+len(o.Goal)+len(o.EventuallyAlways) > 0 }

// ChangesCheck reports whether the overrides can change the model or remove a property.
func (o Overrides) ChangesCheck() bool {
	return o.changesResults() || len(o.Check)+len(o.Library) > 0 || o.NoDeadlock
}

// selectsProperties reports whether the overrides replace the properties of a spec.
func (o Overrides) selectsProperties() bool { return len(o.Check) > 0 || o.HasPredicates() }

// addsProperties reports whether the overrides can check a property that the spec does not.
func (o Overrides) addsProperties() bool {
	return o.selectsProperties() || o.Deadlock || o.Config != ""
}

// changesResults reports whether the results that a spec expects may no longer apply.
func (o Overrides) changesResults() bool {
	return len(o.Set)+len(o.Without) > 0 || o.Config != "" || o.Mode+o.Release != "" || o.Fairness != "" || o.HasPredicates() || o.AnyTiming
}

// requirements returns the expectations that no override cancels. A goal that must be unreachable
// is a requirement like an invariant, so it keeps its expectation as long as it is checked.
func (o Overrides) requirements(expect map[string]specfile.Expectation) map[string]specfile.Expectation {
	kept := map[string]specfile.Expectation{}
	keepsProperties := !o.selectsProperties()
	for name, e := range expect {
		if e.Verdict == model.Unreachable && (keepsProperties || slices.Contains(o.Check, name)) {
			kept[name] = e
		}
	}
	return kept
}

// TraceFlags returns the flags that a counterexample records when it is saved in a file. raised has the constants that mc
// changed to find it. The result is nil unless the suite of that file contains the spec, and the overrides change only single constants.
func (t *Target) TraceFlags(file string, raised []report.Key) *traces.Flags {
	o, place := t.Overrides, regression.PlaceOfSpec(file, t.Spec.File())
	isOwn := t.Spec.Text != "" && place != ""
	if !isOwn || o.Config+o.Mode+o.Release != "" {
		return nil
	}
	set, _ := ParseAssignments("", o.Set) // The target has accepted them.
	for _, k := range raised {
		set[k.Name] = k.Value
	}
	return &traces.Flags{File: place, Set: set}
}

// KeepsExpectationsOfFile reports whether the spec is a user's file, and no override cancels the expectations in it.
func (t *Target) KeepsExpectationsOfFile() bool {
	return t.Origin == FromFile && !t.Overrides.changesResults() && len(t.Overrides.Check) == 0
}

// IsPortable reports whether the overrides have moved a built-in spec to another mode or release.
func (t *Target) IsPortable() bool { return t.portable }

// Unchecked returns the properties that a list has removed from the question of a target.
// The list of a built-in spec is its question, so it removes nothing.
func (t *Target) Unchecked() []string {
	names, written := slices.Clone(t.Spec.Dropped), t.written
	isOwnList := written != nil && written.Check != nil && (written.ChecksDefaults || t.Origin.IsBuiltin())
	if isOwnList {
		return names
	}
	return collect.AppendNew(names, t.Spec.Unlisted...)
}

// SearchPath returns the directories of Library.
func (o Overrides) SearchPath() (dirs []string) {
	for _, list := range o.Library {
		dirs = append(dirs, filepath.SplitList(list)...)
	}
	return dirs
}

// ParseAssignments parses the NAME=VALUE arguments of an option.
func ParseAssignments(option string, assignments []string) (map[string]string, error) {
	values := map[string]string{}
	for _, text := range assignments {
		name, value, _ := strings.Cut(text, "=")
		if name == "" || value == "" {
			return nil, fmt.Errorf("%s %s: write it as NAME=VALUE", option, text)
		}
		if old, repeated := values[name]; repeated && old != value {
			return nil, fmt.Errorf("%s %s: %s is already set to %s; give it once", option, text, name, old)
		}
		values[name] = value
	}
	return values, nil
}

// apply changes an unresolved spec. Each call of s.Override records the option that later errors blame.
func (l *Loader) apply(o Overrides, s *specfile.Spec) error {
	if o.changesResults() || len(o.Check) > 0 {
		s.Expect = o.requirements(s.Expect)
	}
	// A title states a result, which other inputs can overturn. Checking fewer properties cannot.
	if o.changesResults() || slices.ContainsFunc(o.Check, func(name string) bool { return !slices.Contains(s.Check, name) }) {
		s.Title = ""
	}
	if o.Config != "" {
		s.Config = FindConfig(o.Config, s.Model)
		s.Override("config", l.Option("config", o.Config))
	}
	if len(o.Library) > 0 {
		s.Library = slices.Concat(o.SearchPath(), s.Library)
		s.Override("library", l.Option("library", o.Library[0]))
	}
	for _, action := range o.Without {
		s.Without = append(s.Without, action)
		s.Override("without."+action, l.Option("without", action))
	}
	if o.AnyTiming {
		s.AnyTiming = true
		s.Override("any_timing", l.Option("any-timing"))
	}
	if o.Fairness != "" {
		s.Fairness = o.Fairness
		s.Override("fairness", l.Option("fairness", o.Fairness))
	}
	if o.Symmetry != "" {
		s.Symmetry = map[string]specfile.Toggle{"on": specfile.On, "off": specfile.Off}[o.Symmetry]
		s.Override("symmetry", l.Option("symmetry", o.Symmetry))
	}
	if err := l.applyConstants(o, s); err != nil {
		return err
	}
	l.applyProperties(o, s)
	return l.applyExpectations(o, s)
}

func (l *Loader) applyConstants(o Overrides, s *specfile.Spec) error {
	set, err := ParseAssignments(l.Option("set"), o.Set)
	if err == nil && o.Mode != "" {
		err = l.applyMode(o.Mode, s)
	}
	if err == nil && o.Release != "" {
		err = l.applyRelease(o.Release, set, s)
	}
	if err != nil {
		return err
	}
	if err := l.Suite.Override(s, set, func(name string) string { return l.Option("set", name+"="+set[name]) }); err != nil {
		return fmt.Errorf("%s %v", l.Option("set"), err)
	}
	return nil
}

// namedPredicate matches "NAME: PREDICATE".
var namedPredicate = regexp.MustCompile(`^\s*([a-z0-9][a-z0-9-]*)\s*:\s*([^\s>].*)$`)

func (l *Loader) applyProperties(o Overrides, s *specfile.Spec) {
	if o.selectsProperties() {
		s.Dropped, s.ChecksDefaults = collect.AppendNew(s.PredicateNames(), s.Check...), false
	}
	if len(o.Check) > 0 {
		s.Check = slices.DeleteFunc(slices.Clone(o.Check), func(name string) bool { return name == "none" })
		s.Override("check", l.Option("check", strings.Join(o.Check, ",")))
	} else if o.HasPredicates() {
		s.Check = []string{}
	}
	add := func(q predicate.Question, predicates []string) {
		for _, given := range predicates {
			q.Name, q.Text = "", given
			if parts := namedPredicate.FindStringSubmatch(given); parts != nil {
				q.Name, q.Text = parts[1], parts[2]
			}
			s.Ask(q.Goal, cmp.Or(q.Name, freeName(s, q.Verb())), q.Text, l.Option(q.Verb(), given))
			s.Questions[len(s.Questions)-1].EventuallyAlways = q.EventuallyAlways
		}
	}
	add(predicate.Question{}, o.Never)
	add(predicate.Question{Goal: true}, o.Goal)
	add(predicate.Question{EventuallyAlways: true}, o.EventuallyAlways)
}

// freeName returns verb, with a number if a predicate of the spec already has that name.
func freeName(s *specfile.Spec, verb string) string {
	name := verb
	for i := 2; slices.ContainsFunc(s.Questions, func(q predicate.Question) bool { return q.Name == name }); i++ {
		name = fmt.Sprint(verb, "-", i)
	}
	return name
}

func (l *Loader) applyExpectations(o Overrides, s *specfile.Spec) error {
	verdicts, err := ParseAssignments(l.Option("expect"), o.Expect)
	if err != nil {
		return err
	}
	for property, text := range verdicts {
		option := l.Option("expect", property+"="+text)
		if s.Expect[property], err = specfile.ParseExpectation(text); err != nil {
			return fmt.Errorf("%s: %v", option, err)
		}
		s.Override("expect."+property, option)
	}
	return nil
}

// resolveSpec resolves a spec and applies Deadlock or NoDeadlock. They change the default
// properties, which are known only after the spec is resolved.
func (l *Loader) resolveSpec(models *suite.Suite, s *specfile.Spec) (*registry.Entry, error) {
	if !l.Deadlock && !l.NoDeadlock {
		return models.Resolve(s)
	}
	expectation, expected := s.Expect[model.DeadlockName]
	delete(s.Expect, model.DeadlockName)
	entry, err := models.Resolve(s)
	if err != nil {
		return nil, err
	}
	if l.NoDeadlock {
		s.Check = slices.DeleteFunc(s.Check, func(name string) bool { return name == model.DeadlockName })
		return entry, nil
	}
	if expected {
		s.Expect[model.DeadlockName] = expectation
	}
	if s.Check, err = checkedProperties(entry, s); err != nil {
		return nil, s.Complain("model", "%v", err)
	}
	s.Check = collect.AppendNew(s.Check, model.DeadlockName)
	return entry, nil
}

// checkedProperties returns the properties that a resolved spec lists, or else the defaults of its model.
func checkedProperties(entry *registry.Entry, s *specfile.Spec) (list []string, err error) {
	if s.Check != nil {
		return s.Check, nil
	}
	vocabulary, err := entry.Vocabulary(s.Constants())
	if err != nil {
		return nil, err
	}
	for _, p := range vocabulary.Properties {
		if !p.OnRequest {
			list = append(list, p.Name)
		}
	}
	return list, nil
}
