package suite

import (
	"bytes"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/builtin"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/tla"
)

// Suite is what a program can check.
type Suite struct {
	Models registry.Models
	Specs  Specs

	// IsRecorded says that the matrix results in Specs were computed from exactly these Models. Only
	// the mc command sets it, because another program may combine mc's specs with a changed model.
	IsRecorded bool

	// Listing is the command that lists all names of a kind ("rules") that a
	// model has; nil: there is none.
	Listing func(kind, model string) string

	// Renamed is told when a spec is asked for by a name that it had before; nil:
	// nobody is.
	Renamed func(former, now string)

	// Skipped, if set, receives the entries of a directory that Find did not read
	// although they could have been specs. kind describes them in the plural.
	Skipped func(kind string, files []string)

	// Print and Warn, if set, receive the output and the warnings of TLA+ specifications.
	// Different specifications may call them concurrently.
	Print, Warn func(text string)
	// WarnsOfMistakes also sends Warn the mistakes in a module that the result of a check would report.
	WarnsOfMistakes bool
	// NoCompile keeps TLA+ specifications from being compiled to flat states.
	NoCompile bool
	// AdjustModule, if set, may change the options with which a TLA+ specification is loaded.
	AdjustModule func(*tla.Options)
	// Runtime controls the operators of TLA+ specifications that have effects.
	Runtime tla.Runtime
	// Loaded, if set, receives the files of each TLA+ specification and may reject them.
	Loaded func(files []string) error
}

// model returns the named model with its data files.
func (s *Suite) model(name string) (*registry.Entry, bool) {
	entry, ok := s.Models.Find(name)
	return entry.WithFiles(s.Specs.Files), ok
}

// listing is where all names of a kind are, as the end of a sentence.
func (s *Suite) listing(known []string, kind, model string) string {
	if len(known) > 10 && s.Listing != nil {
		return s.Listing(kind, model) + " lists the valid names"
	}
	return "valid names are " + strings.Join(known, ", ")
}

// Specs are the spec files that come with a program. A spec is found by its
// name, which is the name of its file without .yaml; directories only group
// them. The zero value has none.
type Specs struct {
	Files fs.FS

	// Dir is where a reader of the source finds Files; messages begin the
	// names of files with it.
	Dir string
}

// Path is the embedded file of the spec of that name.
func (s Specs) Path(name string) (string, bool) {
	for _, file := range s.Paths() {
		if nameOf(file) == name {
			return file, true
		}
	}
	return "", false
}

// Former is the embedded file of the spec that had a name before.
func (s Specs) Former(name string) (file string, ok bool) {
	for _, file := range s.Paths() {
		data, err := fs.ReadFile(s.Files, file)
		if err != nil || !bytes.Contains(data, []byte(name)) { // most say nothing of it, and need no reading
			continue
		}
		if spec, err := s.Parse(file); err == nil && slices.Contains(spec.Formerly, name) {
			return file, true
		}
	}
	return "", false
}

// Current is the name that a spec has now; of one that never had it, the name itself.
func (s Specs) Current(name string) string {
	if _, ok := s.Path(name); ok {
		return name
	}
	if file, ok := s.Former(name); ok {
		return nameOf(file)
	}
	return name
}

// Paths lists the spec files in the order of their paths.
func (s Specs) Paths() (found []string) {
	if s.Files == nil {
		return nil
	}
	// Walking files that are part of the binary cannot fail.
	_ = fs.WalkDir(s.Files, ".", func(file string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() && path.Ext(file) == ".yaml" {
			found = append(found, file)
		}
		return nil
	})
	return found
}

// Named are the spec files by the names of their specs.
func (s Specs) Named() map[string]string {
	files := map[string]string{}
	for _, file := range s.Paths() {
		if _, first := files[nameOf(file)]; !first {
			files[nameOf(file)] = file
		}
	}
	return files
}

// Names lists the names of the specs.
func (s Specs) Names() (names []string) {
	for _, file := range s.Paths() {
		names = append(names, nameOf(file))
	}
	return names
}

// Shown is the name of a file as messages have it.
func (s Specs) Shown(file string) string { return path.Join(s.Dir, file) }

// Parse reads one of the files that Path or Paths gave.
func (s Specs) Parse(file string) (*specfile.Spec, error) {
	data, err := fs.ReadFile(s.Files, file)
	if err != nil {
		return nil, err
	}
	return s.ParseText(file, data)
}

// ParseText is Parse with another text for the file, such as that of an earlier release.
func (s Specs) ParseText(file string, data []byte) (*specfile.Spec, error) {
	spec, err := specfile.Parse(s.Shown(file), data)
	if err == nil && specfile.IsModule(spec.Model) {
		spec.Model, spec.Config = s.embeddedPath(spec.Model), s.embeddedPath(spec.Config)
		for i, dir := range spec.Library {
			spec.Library[i] = s.embeddedPath(dir)
		}
	}
	return spec, err
}

// embeddedPath converts a path that Shown could return to one that the TLA+ loader can open.
func (s Specs) embeddedPath(shown string) string {
	if builtin.Is(shown) {
		return shown
	}
	name, err := filepath.Rel(filepath.FromSlash(path.Clean(s.Dir)), shown)
	if shown == "" || err != nil || !filepath.IsLocal(name) {
		return shown
	}
	builtin.Mount(s.Files)
	return builtin.Path(filepath.ToSlash(name))
}

// module returns the spec for the embedded TLA+ module with the given name.
func (s Specs) module(name string) (*specfile.Spec, bool) {
	file, ok := builtin.Find(s.Files, name+".tla")
	if !ok {
		return nil, false
	}
	return specfile.ForModule(s.embeddedPath(s.Shown(file))), true
}

// Data reads a file that is no spec, as recorded tables are; it is nil if the
// program brings none. A large one may be there as file.gz alone.
func (s Specs) Data(file string) ([]byte, error) { return registry.ReadData(s.Files, file) }

func nameOf(file string) string { return strings.TrimSuffix(path.Base(file), ".yaml") }
