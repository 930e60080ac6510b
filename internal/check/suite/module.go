package suite

// This file finds and resolves the specs of TLA+ modules.

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"mc/internal/base/sourcefs"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/tlaload"
	"mc/internal/tla"
)

func isFile(path string) bool {
	info, err := sourcefs.Stat(path)
	return err == nil && !info.IsDir()
}

// moduleOfConfig returns the spec for a TLC configuration, whose module has the same name.
func moduleOfConfig(config string) (*specfile.Spec, error) {
	module := strings.TrimSuffix(config, sourcefs.Ext(config)) + ".tla"
	if !isFile(module) {
		return nil, &specfile.Problem{Place: specfile.Place{File: config},
			Message: fmt.Sprintf("is a TLC configuration, and %s does not exist; name the module, and this file as its configuration", module)}
	}
	spec := specfile.ForModule(module)
	spec.Config = config
	return spec, nil
}

// resolveModule is Resolve for a spec whose model is a TLA+ module. The configuration
// supplies the properties and the symmetry, unless the spec names its own.
func (s *Suite) resolveModule(spec *specfile.Spec) (*registry.Entry, error) {
	r := &resolver{suite: s, spec: spec, problems: spec.Adopt("")}
	r.useBuiltinFiles()
	for i, name := range spec.Check {
		spec.Check[i] = r.definition(name)
	}
	r.useEarlierRelease()
	r.warnAboutDefaults()
	if r.refuseGoFeatures(); len(r.problems) > 0 {
		return nil, r.problems.Err()
	}
	module, err := s.load(spec)
	if err := cmp.Or(refuseChangedExpressions(spec, module), err); err != nil {
		return nil, err
	}
	warnings := module.Warnings()
	if s.WarnsOfMistakes {
		warnings = append(warnings, module.Mistakes()...)
	}
	for _, warning := range warnings {
		if s.Warn != nil {
			s.Warn(warning)
		}
	}
	if spec.Sources = module.Files(); s.Loaded != nil {
		if err := s.Loaded(spec.Sources); err != nil {
			return nil, err
		}
	}
	spec.Hash = fmt.Sprintf("sha256:%x", sha256.Sum256([]byte(spec.Text+module.Digest())))
	selectModuleProperties(spec, module)
	switch symmetric := module.Symmetry() != ""; {
	case spec.Steps != nil: // A script takes exact steps.
	case spec.Symmetry == specfile.Unset && symmetric && len(spec.Questions) == 0: // A predicate need not be symmetric.
		spec.Symmetry = specfile.On
	case spec.Symmetry == specfile.On && !symmetric:
		r.complain("symmetry", "%s has no SYMMETRY; add one to the configuration, or turn symmetry off", module.Config())
	}
	entry, source := registry.OfModule(module), module.System().Source
	for name := range spec.Set { // The load has put quotes around the strings.
		spec.Set[name] = cmp.Or(source.Set[name], spec.Set[name])
	}
	r.profile = entry.Profile(nil)
	if r.vocabulary, err = entry.Vocabulary(spec.Constants()); err != nil {
		return nil, err
	}
	r.postconditions = slices.Concat(source.Possible, source.Postconditions)
	r.check()
	r.expect()
	r.without()
	r.dropped()
	r.script(entry)
	r.start(entry)
	return entry, r.problems.Err()
}

// load loads the module of a spec within the spec's limits on time and memory.
func (s *Suite) load(spec *specfile.Spec) (*tla.Spec, error) {
	o := tla.Options{Config: spec.Config, Library: spec.Library, Set: spec.Set, Check: spec.Check, Print: s.Print, Warn: s.Warn,
		Memory: uint64(spec.Limits.Memory), NoCompile: s.NoCompile, Runtime: s.Runtime, ForProof: spec.Proof != nil}
	if s.AdjustModule != nil {
		s.AdjustModule(&o)
	}
	for _, q := range spec.Questions {
		o.Predicates = append(o.Predicates, tla.Predicate(q))
	}
	return tlaload.Load(spec.Model, o, spec.Limits.Time)
}

// refuseGoFeatures complains about a missing module, and about keys that need a model in Go.
func (r *resolver) refuseGoFeatures() {
	spec := r.spec
	if _, err := sourcefs.Stat(spec.Model); errors.Is(err, os.ErrNotExist) {
		r.complain("model", "the module %s does not exist; check the path", spec.Model)
	}
	for _, key := range []struct {
		name, remedy string
		given        bool
	}{
		{"clock", "remove it", spec.Clock != nil},
		{"any_timing", "write a script of the Go model, and name it under incident", spec.AnyTiming},
		{"init", "edit the initial predicate instead", spec.Init != nil},
		{"fairness", "put the fairness conditions in the SPECIFICATION, or write fair before a PlusCal process", spec.Fairness != ""},
		{"liveness", "list the property under PROPERTY in the configuration", spec.Liveness != nil},
	} {
		if key.given {
			r.complain(key.name, "the %s setting does not apply to a TLA+ specification; %s", key.name, key.remedy)
		}
	}
}

// refuseModuleKeys complains about keys that need a TLA+ module.
func (r *resolver) refuseModuleKeys() {
	if r.spec.Config != "" {
		r.complain("config", "only a TLA+ module has a configuration, and %s is a model in Go; remove config", r.spec.Model)
	}
	if r.spec.Proof != nil {
		r.complain("prove", "a proof needs a TLA+ module, and %s is a model in Go; remove prove", r.spec.Model)
	}
	if r.spec.Library != nil {
		r.complain("library", "only a TLA+ module has a search path, and %s is a model in Go; remove library", r.spec.Model)
	}
}
