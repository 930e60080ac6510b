package load

// This file finds the specs that a request names.

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"mc/internal/base/builtin"
	"mc/internal/base/filetree"
	"mc/internal/base/sourcefs"
	"mc/internal/check/modes"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
)

// Find reads the specs of the request and applies the overrides. It builds no model, so the targets
// have no Entry or Job. If some spec files are invalid, Find returns the others with the error.
func (l *Loader) Find() (*Selection, error) {
	if err := l.RefuseModeAsVersion(); err != nil {
		return nil, err
	}
	found := &foundSpecs{overrides: l.Overrides}
	read := l.read
	if l.Question != nil {
		read = l.readQuestion
	}
	err := read(found)
	if err == nil && len(found.problems) == 0 && l.Select != nil {
		found.specs, err = l.Select(found.specs)
	}
	if err != nil {
		return nil, err
	}
	users := suite.UsersOf(found.specs)
	selection := &Selection{Unmatched: slices.DeleteFunc(found.unmatched, users.ReplaceSearch), modules: found.modules}
	if found.hasSuite {
		selection.unsearched = users.Unsearched()
	}
	for _, spec := range found.specs {
		t, err := l.Logging(l.Warnings.Part()).continuedTarget(spec, found.overrides)
		if err != nil {
			return nil, err
		}
		t.Scenario = found.scenario
		selection.Targets = append(selection.Targets, t)
	}
	return selection, found.problems.Err()
}

// RequestFor returns a request that selects a target of Find again, even if its spec file has changed or was a pipe.
func (l *Loader) RequestFor(t Target) Request {
	request := l.Request
	if t.Origin == FromFile {
		request.Supplied = t.written
	}
	return request
}

type foundSpecs struct {
	specs     []*specfile.Spec
	problems  specfile.Problems // of the invalid spec files
	unmatched []string
	modules   []string // of the named directories
	hasSuite  bool     // a named directory also selects its configurations
	scenario  *modes.Scenario
	overrides Overrides // those of the request, and a protocol version that was given as a name
}

func (l *Loader) read(found *foundSpecs) (err error) {
	var spec *specfile.Spec
	switch saved := l.Continues; {
	case l.Supplied != nil:
		spec = l.Supplied.Clone()
	case l.IsRestored && saved.Text != "":
		spec, err = specfile.Parse(saved.File, []byte(saved.Text))
	case l.IsRestored && saved.Module != "":
		spec = specfile.ForModule(saved.copyOf(saved.Module))
	case specfile.IsModule(l.Model):
		return l.readName(found, l.Model)
	case l.Model != "":
		spec = specfile.New(l.Model, specfile.Place{Flag: l.Option("model", l.Model)})
	case len(l.Names) == 0:
		spec, err = l.specOfRelease()
	default:
		for _, name := range l.Names {
			if err := l.readName(found, name); err != nil {
				return err
			}
		}
		return nil
	}
	found.specs = []*specfile.Spec{spec}
	return err
}

// readName adds the specs that a name selects. It reads a file only once, because it may be a pipe.
func (l *Loader) readName(found *foundSpecs, name string) (err error) {
	var named suite.Contents
	if l.WithConfigs && filetree.IsDir(name) {
		found.hasSuite = true
		named, err = l.Suite.ReadAll(name)
	} else {
		named.Specs, err = l.Suite.Find(name)
	}
	found.specs, found.unmatched = append(found.specs, named.Specs...), append(found.unmatched, named.Unmatched...)
	found.modules = append(found.modules, named.Modules...)
	if err == nil {
		return nil
	}
	if spec := l.retiredSpec(name); spec != nil && errors.As(err, new(*suite.Unknown)) {
		found.specs = append(found.specs, spec)
		return nil
	}
	model, assignment, isVersion := l.ProtocolVersion(name)
	catalog, _, _ := l.Modes() // Most programs have none.
	_, isModel := l.Suite.Models.Find(name)
	isMode := catalog.Mode(name) != nil && filetree.Existing(name) == ""
	switch problems := specfile.ProblemsOf(err); {
	case isVersion && len(l.Names) == 1:
		found.specs = []*specfile.Spec{specfile.New(model, specfile.Place{Flag: name})}
		found.overrides.Set = slices.Concat([]string{assignment}, l.Set)
	case isVersion:
		return fmt.Errorf("%s is a protocol version, not a spec; check it separately, or apply it to a spec with %s", name, l.Option("set", assignment))
	case isMode && len(l.Names) == 1 && l.Question == nil:
		asked := *l
		asked.Names, asked.Question = nil, &modes.Question{Mode: name, Release: l.Release}
		return asked.readQuestion(found)
	case isMode:
		return fmt.Errorf("%q is a mode, not a spec; run mc check %s", name, l.Option("mode", name))
	case isModel:
		return fmt.Errorf("%q is a model, not a spec; run mc check %s", name, l.Option("model", name))
	case problems != nil:
		found.problems = append(found.problems, problems...)
	default:
		return err
	}
	return nil
}

// warnOfUnreadModules names the modules of the named directories that no resolved spec checks or imports.
func (l *Loader) warnOfUnreadModules(s *Selection) {
	if len(s.modules) == 0 {
		return
	}
	isRead := map[string]bool{}
	for _, t := range s.Targets {
		for _, file := range t.Spec.Sources {
			isRead[filetree.RealPath(file)] = true
		}
	}
	unread := slices.DeleteFunc(slices.Clone(s.modules), func(file string) bool { return isRead[filetree.RealPath(file)] })
	if len(unread) > 0 {
		l.Warnings.Warn("TLA+ modules that were not checked, because no selected spec or configuration uses them: " + strings.Join(unread, ", "))
	}
}

// warnOfUnsearchedConfigs names the configurations that a suite uses without a search. They are outside its directories, or have no file.
func (l *Loader) warnOfUnsearchedConfigs(s *Selection) {
	if len(s.unsearched) > 0 {
		l.Warnings.Warn("no spec searches the properties of " + strings.Join(s.unsearched, ", ") + "; to check them in every state, add a spec that names only the module and its configuration")
	}
}

// ProtocolVersion returns the model that has a version with the given name, and the
// assignment that selects that version. A file of the same name hides the version.
func (h Host) ProtocolVersion(name string) (model, assignment string, ok bool) {
	if catalog, _, _ := h.Modes(); filetree.Existing(name) != "" || catalog.Mode(name) != nil {
		return "", "", false
	}
	model, key, err := h.modelWithVersion(name)
	return model, key + "=" + name, err == nil
}

// modelWithVersion returns the first model that has the version, and the constant that selects its versions.
func (h Host) modelWithVersion(version string) (model, key string, err error) {
	for _, e := range h.Suite.Models {
		if key := e.Variants().Key(); key != "" {
			_, unknown := e.Variants().Resolve(version)
			if unknown == nil {
				return e.Name(), key, nil
			}
			err = cmp.Or(err, unknown)
		}
	}
	return "", "", cmp.Or(err, errors.New("no model in this program has releases"))
}

func (l *Loader) specOfRelease() (*specfile.Spec, error) {
	option := l.Option("release", l.Release)
	model, _, err := l.modelWithVersion(l.Release)
	if err != nil {
		return nil, fmt.Errorf("%s: %v", option, err)
	}
	return specfile.New(model, specfile.Place{Flag: option}), nil
}

func (l *Loader) newTarget(spec *specfile.Spec, origin Origin, o Overrides) (Target, error) {
	o.AnyTiming = o.AnyTiming && spec.Script() != nil // The searches of a suite try every timing anyway.
	t := Target{Spec: spec, Origin: origin, Overrides: o, Choices: l.Choices, Warnings: l.Warnings, written: spec.Clone()}
	if err := l.selectModuleParameters(spec, &t.Overrides); err != nil {
		return t, err
	}
	err := l.makePortable(&t)
	if o.Mode != "" && specfile.IsModule(spec.Model) {
		err = l.selectModuleMode(&t.Overrides)
	}
	if err != nil {
		return t, err
	}
	if o.AnyTiming && origin.IsBuiltin() && len(spec.Check) == 0 { // A search needs the properties that the script only observes.
		spec.Check = nil
	}
	l.Continues.keepProperties(spec)
	return t, l.apply(t.Overrides, spec)
}

// OriginOf classifies a spec. An edited copy of a built-in spec is a user's file, whatever its name.
func OriginOf(builtin suite.Specs, spec *specfile.Spec) Origin {
	if spec.Text == "" {
		if specfile.IsModule(spec.Model) {
			return FromFile
		}
		return FromModel
	}
	if file, ok := builtin.Path(spec.Name); ok {
		if text, err := fs.ReadFile(builtin.Files, file); err == nil && string(text) == spec.Text {
			return FromBuiltin
		}
	}
	return FromFile
}

// FindConfig finds a configuration as TLC does: the extension is optional, and the path may
// be relative to the module. If there is no such file, FindConfig returns given.
func FindConfig(given, module string) string {
	if given == "" {
		return ""
	}
	dir := sourcefs.Dir(module)
	if builtin.Is(dir) {
		dir = "." // A built-in file must not take the place of a missing one.
	}
	for _, path := range []string{given, given + ".cfg"} {
		for _, candidate := range []string{path, sourcefs.Resolve(dir, path)} {
			if info, err := sourcefs.Stat(candidate); err == nil && !info.IsDir() {
				return candidate
			}
		}
	}
	return given
}

// RequireGoModel returns an error if a feature that needs a Go model is applied to a TLA+ specification.
func RequireGoModel(spec *specfile.Spec, feature, remedy string) error {
	if !specfile.IsModule(spec.Model) {
		return nil
	}
	return fmt.Errorf("%s: TLA+ specifications do not support %s; %s", spec.Model, feature, remedy)
}
