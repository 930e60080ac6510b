package regression

// This file finds the TLA+ files of a trace in the suite that keeps it. A trace records the paths of
// the check that wrote it, which lead to the original folder after the suite has been copied.

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"mc/internal/base/bounded"
	"mc/internal/base/builtin"
	"mc/internal/base/filetree"
	"mc/internal/base/sourcefs"
	"mc/internal/base/textenc"
	"mc/internal/check/specfile"
	"mc/traces"
)

// Folder is the directory of a suite.
type Folder struct {
	dir  string
	read func() folderSpecs
}

// folderSpecs are the valid specs of a suite.
type folderSpecs struct {
	all, ofModules []*specfile.Spec
	dirs           map[string]bool // the real paths of the directories that have YAML files
}

// NewFolder returns the suite in a directory. It reads the specs when a trace first needs them.
func NewFolder(dir string) *Folder {
	return &Folder{dir, sync.OnceValue(func() folderSpecs { return readSpecs(dir) })}
}

func readSpecs(dir string) folderSpecs {
	specs := folderSpecs{dirs: map[string]bool{}}
	for _, entry := range filetree.YAML(dir) {
		if entry.Err != nil { // The check of the suite reports unreadable files.
			continue
		}
		specs.dirs[filetree.RealPath(filepath.Dir(entry.Path))] = true
		if spec, err := specfile.Read(entry.Path); err == nil {
			specs.all = append(specs.all, spec)
			if specfile.IsModule(spec.Model) {
				specs.ofModules = append(specs.ofModules, spec)
			}
		}
	}
	return specs
}

// specs returns the specs of TLA+ modules.
func (s *Folder) specs() []*specfile.Spec { return s.read().ofModules }

// Named returns the specs that have or had a name. The caller must not change them.
func (s *Folder) Named(name string) (named []*specfile.Spec) {
	for _, spec := range s.read().all {
		if spec.Name == name || slices.Contains(spec.Formerly, name) {
			named = append(named, spec)
		}
	}
	return named
}

// Covers reports whether [Folder.Named] considers the specs of a directory.
func (s *Folder) Covers(dir string) bool { return s.read().dirs[filetree.RealPath(dir)] }

// Folders lets the traces of one command share their suites, so that the cost of a trace
// does not depend on the size of its suite. A nil *Folders shares nothing.
type Folders struct{ byDir sync.Map }

// Of returns the suite in a directory.
func (c *Folders) Of(dir string) *Folder {
	if c == nil {
		return NewFolder(dir)
	}
	folder, _ := c.byDir.LoadOrStore(filepath.Clean(dir), NewFolder(dir))
	return folder.(*Folder)
}

func defaultConfig(module string) string {
	return strings.TrimSuffix(module, sourcefs.Ext(module)) + ".cfg"
}

func configOf(spec *specfile.Spec) string { return cmp.Or(spec.Config, defaultConfig(spec.Model)) }

// specOf returns the spec of a trace, or nil. Of several with its name, that is the one nearest to the
// suite's directory. Among equals, it is the one that checks the given module.
func (s *Folder) specOf(f *traces.File, module string) (own *specfile.Spec) {
	depth := func(spec *specfile.Spec) int { return strings.Count(spec.File(), string(filepath.Separator)) }
	for _, spec := range s.Named(f.Spec.Name) {
		switch {
		case !specfile.IsModule(spec.Model):
		case own == nil, depth(spec) < depth(own), depth(spec) == depth(own) && isSamePath(spec.Model, module):
			own = spec
		}
	}
	return own
}

// Adopt makes the trace that was read from a file refer to the files of this suite.
//
// If the suite has been copied or moved, all recorded paths move with it. The trace then takes
// the module and the libraries of its spec in place of those that are missing or outside the suite.
func (s *Folder) Adopt(f *traces.File, file string) {
	if f.Source == nil {
		return
	}
	located, err := f.Source.Find()
	adopted := s.moved(f, file, located)
	if spec := s.specOf(f, adopted.Module); spec != nil && !builtin.Is(adopted.Module) {
		s.follow(adopted, spec)
	}
	isUnchanged := err == nil && slices.EqualFunc(searchPath(adopted), searchPath(located), isSamePath)
	if _, missing := sourcefs.Stat(adopted.Module); !isUnchanged && missing == nil {
		setSource(f, adopted)
	}
}

// setSource gives a trace paths that are relative to the working directory, as those of a new trace are.
func setSource(f *traces.File, source *traces.Source) {
	f.Source = withPaths(source, sourcefs.Portable)
	f.Source.Dir = "."
	f.SetPath("")
}

// moved returns the source of a trace with the paths that follow from the place of its file.
// located has the paths that [traces.Source.Find] returns, or is nil.
func (s *Folder) moved(f *traces.File, file string, located *traces.Source) *traces.Source {
	origin := filepath.FromSlash(f.Source.Dir) // the working directory of the check, if the trace has kept its place
	if !filepath.IsAbs(origin) {
		origin = filepath.Join(filetree.RealPath(filepath.Dir(file)), origin)
	}
	source := withPaths(f.Source, func(path string) string { return sourcefs.Resolve(origin, path) })
	root := s.formerRoot(f, file, source, origin)
	switch isInPlace := root != "" || filetree.Existing(source.Module) != ""; {
	case located == nil:
	case !isInPlace:
		source, root = located, s.formerRoot(f, file, located, "")
	case builtin.Is(source.Module):
		source.Module = located.Module // It may be that of an earlier release.
	}
	if root == "" {
		return source
	}
	return withPaths(source, func(path string) string {
		relative, err := filepath.Rel(root, sourcefs.Abs(path))
		if builtin.Is(path) || err != nil {
			return path
		}
		if moved := filepath.Join(s.dir, relative); filepath.IsLocal(relative) || filetree.Existing(moved) != "" {
			return moved
		}
		return path
	})
}

// formerRoot returns the directory from which the suite was copied or moved, or "". That directory contains
// the recorded module or configuration. It still has the same trace, or else it is gone and lay as deep below the origin.
func (s *Folder) formerRoot(f *traces.File, file string, source *traces.Source, origin string) string {
	place, _ := below(s.dir, file)
	depth := func(dir string) int {
		if relative, isInside := below(origin, dir); isInside && origin != "" {
			return len(strings.Split(relative, string(filepath.Separator)))
		}
		return -1
	}
	for _, path := range []string{source.Module, source.Config} {
		if _, isInside := below(s.dir, path); isInside || path == "" || builtin.Is(path) {
			continue
		}
		for dir := filepath.Dir(sourcefs.Abs(path)); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
			isGone := filetree.Existing(dir) == "" && depth(dir) > 0 && depth(dir) == depth(s.dir)
			if isGone || holdsTrace(filepath.Join(dir, place), f) {
				return dir
			}
		}
	}
	return ""
}

// holdsTrace reports whether a file has a trace with the module, the property and the steps of f.
func holdsTrace(file string, f *traces.File) bool {
	other, err := readTrace(file)
	return err == nil && other.Source != nil && other.Source.Module == f.Source.Module && haveSameSteps(other, f)
}

// follow gives a source the files of its spec in place of those that are missing or outside the suite.
// A configuration has the constants of the trace, so it follows only under a new name.
func (s *Folder) follow(source *traces.Source, spec *specfile.Spec) {
	isOwn := func(path string) bool {
		_, isInside := below(s.dir, path)
		return isInside && filetree.Existing(path) != ""
	}
	config, hadDefault := configOf(spec), source.Config == defaultConfig(source.Module)
	hasNewModule := !isOwn(source.Module) && !isSamePath(source.Module, spec.Model)
	if hasNewModule {
		source.Module = spec.Model
	}
	followsModule := hadDefault && hasNewModule && spec.Config == ""
	if source.Config != "" && !isOwn(source.Config) && (followsModule || isRecorded(source, config)) {
		source.Config = config
	}
	isUnnamed := func(dir string) bool {
		return !isOwn(dir) && !slices.ContainsFunc(spec.Library, func(named string) bool { return isSamePath(named, dir) })
	}
	// The first directory that has a module wins, so a recorded library that the spec does not name comes last.
	own := slices.DeleteFunc(slices.Clone(source.Library), isUnnamed)
	for _, dir := range slices.Concat(spec.Library, source.Library) {
		if filetree.IsDir(dir) && !slices.ContainsFunc(own, func(other string) bool { return isSamePath(other, dir) }) {
			own = append(own, dir)
		}
	}
	source.Library = own
}

// isRecorded reports whether a file has the text of one that the trace has recorded.
func isRecorded(source *traces.Source, file string) bool {
	data, err := bounded.ReadRegular(file, 16*bounded.MiB)
	digest := textenc.Digest(data)
	return err == nil && slices.ContainsFunc(source.Files, func(f traces.SourceFile) bool { return f.Digest == digest })
}

// Compare relates an adopted trace to the files that the suite checks. It returns a clause if the trace
// may judge other files. If its spec reads other files, it also returns a copy of the trace that reads those.
func (s *Folder) Compare(f *traces.File) (doubts []string, asInSpec *traces.File) {
	if f.Source == nil {
		return nil, nil
	}
	source, err := f.Source.Find()
	if err != nil || builtin.Is(source.Module) { // The replay reports the error.
		return nil, nil
	}
	spec := s.specOf(f, source.Module)
	if spec == nil {
		return append(s.foreignFile(source.Module, source.Config), s.formerLibrary(source)...), nil
	}
	named := *source
	named.Module, named.Config, named.Library = spec.Model, filetree.Existing(configOf(spec)), spec.Library
	if !isSamePath(source.Module, named.Module) {
		doubts = []string{fmt.Sprintf("the replay reads %s, but the spec %s checks %s", source.Module, spec.Name, named.Module)}
	} else if !isSamePath(source.Config, named.Config) {
		doubts = s.foreignFile(source.Config)
	}
	if slices.EqualFunc(searchPath(source), searchPath(&named), isSamePath) {
		return doubts, nil
	}
	asInSpec = new(*f)
	setSource(asInSpec, &named)
	return doubts, asInSpec
}

// foreignFile returns a clause for the first of some files that is outside the suite.
func (s *Folder) foreignFile(files ...string) []string {
	for _, file := range files {
		isNamed := func(spec *specfile.Spec) bool {
			return isSamePath(spec.Model, file) || isSamePath(configOf(spec), file)
		}
		if _, isInside := below(s.dir, file); filetree.Existing(file) != "" && !isInside && !slices.ContainsFunc(s.specs(), isNamed) {
			return []string{fmt.Sprintf("the replay reads %s, which is not in the suite and which none of its specs names", file)}
		}
	}
	return nil
}

// formerLibrary returns a clause if the specs of a trace's module name libraries, but not one of the trace's.
// If they name none, the libraries come from the command line.
func (s *Folder) formerLibrary(source *traces.Source) []string {
	var named []string
	for _, spec := range s.specs() {
		if isSamePath(spec.Model, source.Module) {
			named = append(named, spec.Library...)
		}
	}
	for _, dir := range source.Library {
		if named != nil && !slices.ContainsFunc(named, func(other string) bool { return isSamePath(other, dir) }) {
			return []string{fmt.Sprintf("the replay reads the library %s, which no spec of its module names", dir)}
		}
	}
	return nil
}

// withPaths returns a copy of a source in which the path of each file and library is converted.
func withPaths(s *traces.Source, convert func(string) string) *traces.Source {
	out := *s
	out.Module, out.Library, out.Files = convert(s.Module), nil, nil
	if s.Config != "" {
		out.Config = convert(s.Config)
	}
	for _, dir := range s.Library {
		out.Library = append(out.Library, convert(dir))
	}
	for _, f := range s.Files {
		out.Files = append(out.Files, traces.SourceFile{Path: convert(f.Path), Digest: f.Digest})
	}
	return &out
}

func searchPath(s *traces.Source) []string { return append([]string{s.Module, s.Config}, s.Library...) }

// below returns the path of a file from a directory, and whether the directory contains it, if only through a link.
func below(dir, file string) (relative string, isInside bool) {
	for _, from := range []string{sourcefs.Abs(dir), filetree.RealPath(dir)} {
		for _, to := range []string{sourcefs.Abs(file), placeOf(file)} {
			if relative, err := filepath.Rel(from, to); err == nil && filepath.IsLocal(relative) {
				return relative, true
			}
		}
	}
	return "", false
}

// placeOf resolves the links in the directory of a file. A link to a module imports from its own directory, so it stays.
func placeOf(file string) string {
	if filetree.IsDir(file) {
		return filetree.RealPath(file)
	}
	return filepath.Join(filetree.RealPath(filepath.Dir(sourcefs.Abs(file))), filepath.Base(file))
}

func isSamePath(a, b string) bool { return a == b || a != "" && b != "" && placeOf(a) == placeOf(b) }
