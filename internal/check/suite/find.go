package suite

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"mc/internal/base/builtin"
	"mc/internal/base/sourcefs"
	"mc/internal/check/specfile"
	"mc/internal/tla/config"
	"mc/model"
)

// Find reads what a name stands for: a file, a directory with all specs below
// it, a spec that comes with the program, or all of those that are about
// a ticket (KAFKA-7128) or a proposal (KIP-101). Of a directory in which
// some specs are wrong it gives the others beside the error.
func (s *Suite) Find(name string) ([]*specfile.Spec, error) {
	info, err := sourcefs.Stat(name)
	switch {
	case err == nil && builtin.Is(name) && !specfile.IsModule(name) && sourcefs.Ext(name) != ".cfg":
		return nil, &specfile.Problem{Place: specfile.Place{File: name}, Message: "is not a module or a configuration; select a built-in spec by its name"}
	case err == nil && info.IsDir():
		return s.readDirectory(name)
	case err == nil && specfile.IsModule(name):
		return one(specfile.ForModule(name), nil)
	case err == nil && strings.EqualFold(sourcefs.Ext(name), ".cfg"):
		return one(moduleOfConfig(name))
	case err == nil && config.IsToolboxModel(name):
		return nil, &specfile.Problem{Place: specfile.Place{File: name}, Message: config.ToolboxModelError}
	case err == nil:
		return one(specfile.Read(name))
	}
	if file, ok := s.Path(name); ok {
		return one(s.Specs.Parse(file))
	}
	if found, err := s.about(name); err != nil || len(found) > 0 {
		return found, err
	}
	if isFile(name + ".tla") { // TLC accepts a module without its extension.
		return one(specfile.ForModule(name+".tla"), nil)
	}
	if spec, ok := s.Specs.module(name); ok {
		return one(spec, nil)
	}
	if strings.ContainsAny(name, "/\\.") {
		return nil, specfile.Unreadable(name, err)
	}
	return nil, &Unknown{Name: name, near: model.Nearest(name, s.Specs.Names())}
}

// Path is the embedded file of the spec that has a name, or had it before.
func (s *Suite) Path(name string) (string, bool) {
	if file, ok := s.Specs.Path(name); ok {
		return file, true
	}
	file, ok := s.Specs.Former(name)
	if ok && s.Renamed != nil {
		s.Renamed(name, nameOf(file))
	}
	return file, ok
}

func one(spec *specfile.Spec, err error) ([]*specfile.Spec, error) {
	if err != nil {
		return nil, err
	}
	return []*specfile.Spec{spec}, nil
}

// reference matches a ticket or proposal, which specs list in their refs.
var reference = regexp.MustCompile(`^(?i)([a-z]+-)?\d{2,5}$`)

// about reads the embedded specs that a topic stands for.
func (s *Suite) about(topic string) (found []*specfile.Spec, err error) {
	if !reference.MatchString(topic) {
		return nil, nil
	}
	for _, file := range s.Specs.Paths() {
		spec, err := s.Specs.Parse(file)
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(spec.Refs, func(ref string) bool { return isAbout(ref, topic) }) {
			found = append(found, spec)
		}
	}
	return found, nil
}

// isAbout reports whether a reference is the topic, with or without the name of
// its tracker.
func isAbout(ref, topic string) bool {
	_, number, _ := strings.Cut(ref, "-")
	return strings.EqualFold(ref, topic) || number != "" && number == topic
}

// Unknown is a name that stands for nothing.
type Unknown struct{ Name, near string }

func (e *Unknown) Error() string {
	return fmt.Sprintf("there is no spec %q%s; see mc list specs", e.Name, e.near)
}

// Embedded reads the spec of that name that comes with the program.
func (s *Suite) Embedded(name string) (*specfile.Spec, error) {
	file, ok := s.Path(name)
	if !ok {
		return nil, fmt.Errorf("there is no built-in spec %q%s", name, model.Nearest(name, s.Specs.Names()))
	}
	return s.Specs.Parse(file)
}
