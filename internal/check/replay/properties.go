package replay

// This file finds the properties that are configured beside that of a trace.

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/builtin"
	"mc/internal/base/filetree"
	"mc/internal/check/load"
	"mc/internal/check/names"
	"mc/internal/check/regression"
	"mc/internal/check/specfile"
	"mc/model"
	"mc/traces"
)

// specOf returns the spec that has the name that a trace records, or nil. The spec is built in or in
// a nearby file. It may have changed since the check, or be another spec of that name.
func specOf(l *load.Loader, f *traces.File, name string) *specfile.Spec {
	if f.Spec.Name == "" {
		return nil
	}
	embedded, err := l.Suite.Embedded(f.Spec.Name)
	if err == nil && embedded.Hash == f.Spec.Hash {
		return embedded
	}
	files, dirs := []string{name}, []string{filepath.Dir(name), "."}
	var module string
	if f.Source != nil {
		if source, err := f.Source.Find(); err == nil {
			module, dirs = source.Module, append(dirs, filepath.Dir(source.Module))
		}
	}
	root, isKept := regression.SuiteOf(name)
	if parent := filepath.Dir(dirs[0]); !isKept && filepath.Base(parent) == "testdata" {
		root, isKept = filepath.Dir(parent), true
	}
	if isKept {
		folder := l.Folders.Of(root)
		files, dirs = append(files, specInSuite(folder, f.Spec.Name, module)), slices.DeleteFunc(dirs, folder.Covers)
	}
	for _, dir := range dirs {
		stem := filepath.Join(dir, filepath.Base(f.Spec.Name))
		files = append(files, stem+".yaml", stem+".yml")
	}
	for _, dir := range dirs { // A file need not have the name of its spec.
		entries, _ := os.ReadDir(dir) // An unreadable directory has no specs.
		for _, e := range entries {
			if extension := filepath.Ext(e.Name()); e.Type().IsRegular() && (extension == ".yaml" || extension == ".yml") {
				files = append(files, filepath.Join(dir, e.Name()))
			}
		}
	}
	for _, file := range files {
		if spec := readSpecNamed(file, f.Spec.Name); spec != nil {
			return spec
		}
	}
	if err == nil && f.Source != nil && builtin.Is(f.Source.Module) { // The hash of such a spec also covers its module.
		return embedded
	}
	if err == nil && embedded.Model == f.Model && f.Spec.Hash != "" && mayOmitProperties(l, f) { // An upgrade has changed the spec.
		return embedded
	}
	return nil
}

// readSpecNamed returns the spec in a file if it has or had some name. Otherwise it returns nil.
func readSpecNamed(file, name string) *specfile.Spec {
	if filetree.Existing(file) == "" || !load.IsSpecFile(file) {
		return nil
	}
	if spec, err := specfile.Read(file); err == nil && (spec.Name == name || slices.Contains(spec.Formerly, name)) {
		return spec
	}
	return nil
}

// specInSuite returns the file of the named spec in a suite, or "". Among specs of that name,
// it prefers one that checks module, then one that still has the name, then the one nearest to the suite's directory.
func specInSuite(folder *regression.Folder, name, module string) (file string) {
	type rank struct{ otherModule, formerName, depth int }
	var best rank
	for _, spec := range folder.Named(name) {
		r := rank{depth: strings.Count(spec.File(), string(filepath.Separator))}
		if !isSameFile(spec.Model, module) {
			r.otherModule = 1
		}
		if spec.Name != name {
			r.formerName = 1
		}
		if file == "" || cmp.Or(r.otherModule-best.otherModule, r.formerName-best.formerName, r.depth-best.depth) < 0 {
			file, best = spec.File(), r
		}
	}
	return file
}

// withOwnNames returns a spec, which may be nil, with the model's own names in place of aliases and guarantees.
func withOwnNames(l *load.Loader, spec *specfile.Spec) *specfile.Spec {
	if spec == nil {
		return nil
	}
	resolved := spec.Clone()
	if specfile.IsModule(spec.Model) {
		for i, name := range spec.Check {
			resolved.Check[i] = cmp.Or(names.HintFor(l.Suite.Models, spec.Model, name).Weaker, names.Definition(l.Suite.Models, spec.Model, name)) // The trace lists a stronger form.
		}
	} else if _, err := load.Resolve(&l.Suite, resolved); err != nil {
		return spec // The replay reports each name that the model lacks.
	}
	return resolved
}

// propertiesOf returns the properties that a spec lists, or nil if it is unknown or uses the defaults.
func propertiesOf(spec *specfile.Spec) []string {
	if spec == nil {
		return nil
	}
	return slices.Clone(spec.Check)
}

// guaranteesOf returns the properties of the question, such as a mode, whose check produced f. It returns nil for any other trace.
func guaranteesOf(l *load.Loader, f *traces.File) []string {
	catalog, entry := l.ModesOf(f.Model)
	if catalog == nil || f.Spec.Hash != "" {
		return nil
	}
	return catalog.PropertiesOf(entry, f.Spec.Name, f.Constants)
}

// produced reports whether spec is known to be the spec of f. The hash of a TLA+ spec also covers its module.
func produced(spec *specfile.Spec, f *traces.File) bool {
	return spec != nil && (spec.Hash == f.Spec.Hash || f.Source != nil && builtin.Is(f.Source.Module) && builtin.Is(spec.Model))
}

// isEdited reports whether the user has changed the spec, or its TLA+ modules, since it produced f.
func isEdited(l *load.Loader, spec *specfile.Spec, f *traces.File) bool {
	return spec != nil && f.Spec.Hash != "" && !produced(spec, f) && load.OriginOf(l.Suite.Specs, spec) == load.FromFile
}

// unlisted is the caveat of a replay that cannot tell which properties the check had.
const unlisted = "the trace does not list the properties of its check, and the file that named them has changed or no longer loads"

// mayOmitProperties reports whether f may be from a release whose traces listed no properties.
func mayOmitProperties(l *load.Loader, f *traces.File) bool {
	return f.Spec.Checked == nil && f.MC != l.Version
}

// checkProperties evaluates the named properties in the new run. The spec may be nil.
// The objection says why one of them has no result.
func checkProperties(c *traces.Comparison, names []string, spec *specfile.Spec) (objection string, err error) {
	own := c.Caveat
	if err = c.CheckProperties(names); own == "" {
		objection, c.Caveat = c.Caveat, ""
	}
	for i, v := range c.Others { // A trace that lists its properties also has the expectations.
		if spec != nil && c.File.Spec.Checked == nil && spec.Expect[v.Property].Verdict == model.Violated {
			c.Others[i].Expected = true
		}
	}
	return objection, err
}
