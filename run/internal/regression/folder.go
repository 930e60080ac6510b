package regression

// This file finds the TLA+ files of a trace in the suite that keeps it. A trace records the paths of
// the check that wrote it, which lead to the original folder after the suite has been copied.

import (
	"cmp"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"mc/internal/builtin"
	"mc/internal/sourcefs"
	"mc/run/internal/filetree"
	"mc/run/specfile"
	"mc/traces"
)

// Folder is the directory of a suite.
type Folder struct {
	dir   string
	files func() []member
}

// A member is a module or configuration that is in a suite's directory, or that one of its specs names.
type member struct {
	path string
	spec *specfile.Spec // the spec that names the file, or nil
}

// NewFolder returns the suite in a directory. It reads the directory when a trace first needs it.
func NewFolder(dir string) *Folder {
	return &Folder{dir, sync.OnceValue(func() []member { return membersOf(dir) })}
}

// membersOf ignores unreadable files, which the check of the suite reports.
func membersOf(dir string) (all []member) {
	for _, entry := range filetree.List(dir, ".tla", ".cfg") {
		if entry.Err == nil {
			all = append(all, member{path: entry.Path})
		}
	}
	for _, entry := range filetree.YAML(dir) {
		if entry.Err != nil {
			continue
		}
		spec, err := specfile.Read(entry.Path)
		if err != nil || !specfile.IsModule(spec.Model) {
			continue
		}
		config := cmp.Or(spec.Config, strings.TrimSuffix(spec.Model, sourcefs.Ext(spec.Model))+".cfg")
		for _, file := range []string{spec.Model, config} {
			if filetree.Existing(file) != "" {
				all = append(all, member{file, spec})
			}
		}
	}
	return all
}

func (m member) isNamedBySpecOf(f *traces.File) bool {
	return m.spec != nil && (m.spec.Name == f.Spec.Name || slices.Contains(m.spec.Formerly, f.Spec.Name))
}

// Has reports whether a file is built in, is in the suite's directory, or is named by one of its specs.
func (s *Folder) Has(file string) bool {
	return builtin.Is(file) || slices.ContainsFunc(s.files(), func(m member) bool { return isSameFile(m.path, file) })
}

// Adopt makes a trace refer to the suite's own module, configuration and libraries.
// It leaves the trace unchanged if the suite has no file that can be its module.
func (s *Folder) Adopt(f *traces.File) {
	if f.Source == nil {
		return
	}
	recorded := f.Source
	located, err := recorded.Find()
	if err != nil {
		located = recorded
	}
	module := located.Module
	if !builtin.Is(module) {
		if module = cmp.Or(s.find(f, recorded.Module), s.renamedModule(f)); module == "" {
			return
		}
	}
	moved := relocation{source: recorded}
	moved.add(recorded.Module, module, s)
	if config := s.findConfig(f, module); config != "" {
		moved.add(recorded.Config, config, s)
	}

	adopted := *located
	adopted.Module, adopted.Config = module, moved.pathOf(recorded.Config, located.Config)
	adopted.Library, adopted.Files = nil, nil
	for i, dir := range recorded.Library {
		adopted.Library = append(adopted.Library, moved.pathOf(dir, located.Library[i]))
	}
	for i, file := range recorded.Files {
		adopted.Files = append(adopted.Files, traces.SourceFile{Path: moved.pathOf(file.Path, located.Files[i].Path), Digest: file.Digest})
	}
	if err == nil && slices.EqualFunc(searchPath(&adopted), searchPath(located), isSameFile) {
		return
	}
	adopted.Dir, f.Source = ".", &adopted // The paths are now relative to the working directory, as in a new trace.
	f.SetPath("")
}

func searchPath(s *traces.Source) []string { return append([]string{s.Module, s.Config}, s.Library...) }

// find returns the member that best matches a recorded path of f, or "" if there is none or the choice is open.
func (s *Folder) find(f *traces.File, recorded string) (file string) {
	parts := partsOf(fromTrace(f.Source, recorded))
	var best []int
	isOpen := false
	for _, m := range s.files() {
		own := partsOf(s.relative(m.path))
		shared := sharedSuffix(own, parts)
		if shared == 0 {
			continue
		}
		rank := []int{count(shared == len(own)), shared, count(m.isNamedBySpecOf(f))}
		switch order := slices.Compare(rank, best); {
		case order > 0:
			file, best, isOpen = m.path, rank, false
		case order == 0 && !isSameFile(file, m.path):
			isOpen = true
		}
	}
	if isOpen {
		return ""
	}
	return file
}

// renamedModule returns the module of the trace's spec, unless several specs of that name have different modules.
func (s *Folder) renamedModule(f *traces.File) (module string) {
	for _, m := range s.files() {
		if !m.isNamedBySpecOf(f) || m.path != m.spec.Model {
			continue
		}
		if module != "" && !isSameFile(module, m.path) {
			return ""
		}
		module = m.path
	}
	return module
}

// findConfig returns the suite's form of the trace's configuration, or "".
func (s *Folder) findConfig(f *traces.File, module string) string {
	recorded := f.Source
	if recorded.Config == "" || builtin.Is(recorded.Config) {
		return ""
	}
	stem := func(file string) string { return strings.TrimSuffix(file, sourcefs.Ext(file)) }
	if stem(recorded.Config) == stem(recorded.Module) { // The default configuration follows its module.
		if config := filetree.Existing(stem(module) + ".cfg"); config != "" {
			return config
		}
	}
	return s.find(f, recorded.Config)
}

// relative returns the path of a file from the suite's directory, with forward slashes.
func (s *Folder) relative(file string) string {
	relative, err := filepath.Rel(sourcefs.Abs(s.dir), sourcefs.Abs(file))
	if err != nil {
		return filepath.ToSlash(file)
	}
	return filepath.ToSlash(relative)
}

// A relocation derives the places of a trace's files from those of its module and its configuration.
type relocation struct {
	source *traces.Source
	moves  []move
}

// A move leads from a recorded path, as fromTrace returns it, to a current one.
type move struct{ from, to string }

// add notes where a recorded file is now. If the file has kept its place in the suite, the whole suite has moved with it.
func (r *relocation) add(recorded, current string, s *Folder) {
	if builtin.Is(recorded) {
		return
	}
	from, inSuite := fromTrace(r.source, recorded), s.relative(current)
	dir := move{path.Dir(from), filepath.Dir(current)}
	if root, ok := strings.CutSuffix(from, "/"+inSuite); ok {
		dir = move{root, s.dir}
	}
	r.moves = append(r.moves, move{from, current}, dir)
}

// pathOf returns the current place of a recorded path. A file that belonged to a moved directory is
// there, even if it has been deleted. Any other file keeps its relative place if it exists there.
func (r *relocation) pathOf(recorded, otherwise string) string {
	if recorded == "" || builtin.Is(recorded) {
		return otherwise
	}
	from := fromTrace(r.source, recorded)
	var inside, outside string
	for _, m := range r.moves {
		relative, err := filepath.Rel(filepath.FromSlash(m.from), filepath.FromSlash(from))
		switch moved := filepath.Join(m.to, relative); {
		case err != nil:
		case relative == ".":
			return m.to
		case filepath.IsLocal(relative):
			inside = cmp.Or(filetree.Existing(inside), moved)
		default:
			outside = cmp.Or(outside, filetree.Existing(moved))
		}
	}
	return cmp.Or(inside, outside, otherwise)
}

// aboveTrace stands for the directory of a trace, and for those above it, whose names the trace does not record.
var aboveTrace = strings.Repeat("/?", 64)

// fromTrace returns a recorded path in absolute form.
func fromTrace(s *traces.Source, recorded string) string {
	switch {
	case filepath.IsAbs(filepath.FromSlash(recorded)):
		return recorded
	case filepath.IsAbs(filepath.FromSlash(s.Dir)):
		return path.Join(s.Dir, recorded)
	}
	return path.Join(aboveTrace, s.Dir, recorded)
}

// partsOf returns the names in a path.
func partsOf(file string) []string {
	return slices.DeleteFunc(strings.Split(file, "/"), func(name string) bool { return name == "" || name == ".." })
}

func sharedSuffix(a, b []string) (n int) {
	for n < len(a) && n < len(b) && a[len(a)-1-n] == b[len(b)-1-n] {
		n++
	}
	return n
}

func count(condition bool) int {
	if condition {
		return 1
	}
	return 0
}

func isSameFile(a, b string) bool {
	first, _ := sourcefs.Stat(a) // A missing file is not the same file.
	second, _ := sourcefs.Stat(b)
	return a == b || os.SameFile(first, second)
}
