package explorer

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"

	"mc/explorer/internal/build"
	"mc/model/former"
	"mc/model/transition"
)

// origin records what a saved run checks and which build computed it.
type origin struct {
	Build      build.Info
	Model      string
	Identity   string
	Symmetry   bool
	Constants  map[string]string
	Rules      []string // those that can fire, sorted
	Properties []string // in the order of the saved decisions
	Defaults   bool     // Properties is the model's default set

	// Sources holds the digests of the model's source files.
	Sources []string `json:",omitempty"`

	// Asymmetry is the cause of a failed audit of the symmetry. If Symmetry is false, the run has dropped it for that reason.
	Asymmetry string `json:",omitempty"`

	// FirstSearch is set if the run has proceeded from the configured VIEW to the extended one.
	// For a model without an extended view, it is set if the run has dropped the symmetry after a complete search.
	FirstSearch *firstSearch `json:",omitempty"`

	// Superseded lists the digests of state files that a migration has replaced.
	Superseded []string `json:",omitempty"`
}

func (s *search) origin() *origin {
	o := &origin{Build: s.build(), Model: s.m.Name, Identity: s.opt.Identity, Symmetry: s.opt.Symmetry,
		Constants: s.opt.Constants, Defaults: s.opt.Check == nil, Asymmetry: s.opt.audit.Failure(), FirstSearch: s.opt.firstSearch}
	o.Rules = enabledRules(s.m)
	for _, f := range s.sources() {
		o.Sources = append(o.Sources, f.Digest)
	}
	for _, d := range s.decisions {
		o.Properties = append(o.Properties, d.Property.Name)
	}
	return o
}

// enabledRules returns the sorted names of the rules that can fire.
func enabledRules(m *transition.System) (names []string) {
	for _, r := range m.Rules {
		if !r.Absent {
			names = append(names, r.Name)
		}
	}
	slices.Sort(names)
	return names
}

// hasFormerRules reports whether another build saved a run with the rules of s under their former names.
func (s *search) hasFormerRules(saved *origin) bool {
	return saved.Build.ID != s.build().ID && s.m.HadActions(saved.Rules)
}

func (s *search) sources() []transition.SourceFile {
	if s.m.Source == nil {
		return nil
	}
	files, environment := s.m.Source.AllFiles()
	for _, name := range slices.Sorted(maps.Keys(environment)) {
		files = append(files, transition.SourceFile{Path: "$" + name, Digest: name + "=" + environment[name]})
	}
	if seed := s.m.Source.Seed; seed != nil {
		files = append(files, transition.SourceFile{Path: "random seed", Digest: fmt.Sprint(*seed)})
	}
	return files
}

func (s *search) build() build.Info {
	if s.opt.build != nil {
		return *s.opt.build
	}
	return build.Current()
}

// adoptBuild lets builds of one release for different platforms share a sharded run.
func (s *search) adoptBuild(saved *origin) {
	if saved != nil && s.build().PortOf(saved.Build) {
		s.opt.build = &saved.Build
	}
}

// identity digests everything that must be equal for a search to use saved
// states without recomputing them.
func (s *search) identity() (id [16]byte) {
	h := sha256.New()
	fmt.Fprintf(h, "mc run 2 %q %q %q %q %q %t\n", s.build().ID, s.opt.Identity, s.opt.Revision, s.opt.Constants, s.m.Name, s.opt.Symmetry)
	for _, r := range s.m.Rules {
		fmt.Fprintln(h, "rule", r.Name, r.Absent)
	}
	for _, d := range s.decisions {
		fmt.Fprintln(h, "claim", d.Property.Name)
		for _, other := range s.decisions {
			if s.prefers(other, d) { // The search stops checking d, so its saved decision depends on the option.
				fmt.Fprintln(h, "superseded by", other.Property.Name)
			}
		}
	}
	for _, f := range s.sources() {
		fmt.Fprintln(h, "source", f.Digest)
	}
	if s.m.Widest != nil {
		h.Write(s.m.Bytes(s.m.Widest))
	}
	copy(id[:], h.Sum(nil))
	return id
}

// digest is the identity in the form that manifests store.
func (s *search) digest() string {
	id := s.identity()
	return hex.EncodeToString(id[:])
}

// originMismatch describes how a saved run checks something else than s does.
// It returns "" if only recomputation could find a difference. That includes
// constants that only one side knows.
func (s *search) originMismatch(saved *origin) string {
	now := s.origin()
	changed := slices.IndexFunc(now.Sources, func(digest string) bool { return !slices.Contains(saved.Sources, digest) })
	switch {
	case saved.Model != now.Model:
		return fmt.Sprintf("the saved run checks model %s, not %s", saved.Model, now.Model)
	case changed >= 0:
		return fmt.Sprintf("%q has changed since the run was saved", s.sources()[changed].Path)
	case saved.Symmetry != now.Symmetry:
		return "the saved run has a different symmetry setting"
	case saved.Identity != now.Identity:
		return "the saved run has a different initial state, predicate or identity"
	}
	constants := former.Of(cmp.Or(s.m.Profile().Model, saved.Model)).Converted(saved.Constants)
	for _, name := range slices.Sorted(maps.Keys(constants)) {
		if value, known := now.Constants[name]; known && value != constants[name] {
			return fmt.Sprintf("the saved run has %s=%s, not %s", name, constants[name], value)
		}
	}
	if s.hasFormerRules(saved) {
		now.Rules = saved.Rules
	}
	for _, name := range slices.Concat(saved.Rules, now.Rules) {
		if slices.Contains(saved.Rules, name) != slices.Contains(now.Rules, name) {
			return fmt.Sprintf("only one of the two runs has action %s", name)
		}
	}
	missing := slices.ContainsFunc(saved.Properties, func(name string) bool { return s.decisionNamed(name) == nil })
	// A later release may add default properties, which recomputation then checks.
	if missing || len(saved.Properties) != len(now.Properties) && !(saved.Defaults && now.Defaults) {
		return "the saved run checks other properties: " + AbbreviateNames(saved.Properties)
	}
	return ""
}

func (s *search) decisionNamed(name string) *decision {
	for _, d := range s.decisions {
		if d.Property.Name == name || slices.Contains(d.Property.Aliases, name) {
			return d
		}
	}
	return nil
}
