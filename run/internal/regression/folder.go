package regression

// This file finds the TLA+ files of a trace in the suite that keeps it. A trace records the paths of
// the check that wrote it, which lead to the original folder after the suite has been copied.

import (
	"cmp"
	"fmt"
	"os"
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
	specs func() []*specfile.Spec // those of TLA+ modules
}

// NewFolder returns the suite in a directory. It reads the specs when a trace first needs them.
func NewFolder(dir string) *Folder {
	return &Folder{dir, sync.OnceValue(func() (specs []*specfile.Spec) {
		for _, entry := range filetree.YAML(dir) {
			if entry.Err != nil { // The check of the suite reports unreadable files.
				continue
			}
			if spec, err := specfile.Read(entry.Path); err == nil && specfile.IsModule(spec.Model) {
				specs = append(specs, spec)
			}
		}
		return specs
	})}
}

func moduleOf(spec *specfile.Spec) string { return spec.Model }

func configOf(spec *specfile.Spec) string {
	return cmp.Or(spec.Config, strings.TrimSuffix(spec.Model, sourcefs.Ext(spec.Model))+".cfg")
}

// namedBySpecOf returns the distinct files that the specs with the name of the trace's spec refer to.
func (s *Folder) namedBySpecOf(f *traces.File, fileOf func(*specfile.Spec) string) (files []string) {
	for _, spec := range s.specs() {
		isOwn := spec.Name == f.Spec.Name || slices.Contains(spec.Formerly, f.Spec.Name)
		if file := filetree.Existing(fileOf(spec)); isOwn && file != "" && !containsFile(files, file) {
			files = append(files, file)
		}
	}
	return files
}

// Adopt makes the trace that was read from a file refer to the suite's own module, configuration and libraries.
//
// A recorded file of this suite stays. A file of the suite from which this one was copied or moved gives
// way to the file at the same place here. If that is gone, the trace follows its spec to the new name.
func (s *Folder) Adopt(f *traces.File, file string) {
	if f.Source == nil {
		return
	}
	located, err := f.Source.Find()
	origin := filepath.FromSlash(f.Source.Dir) // the working directory of the check, if the trace has kept its place
	if !filepath.IsAbs(origin) {
		origin = filepath.Join(filetree.RealPath(filepath.Dir(file)), origin)
	}
	recorded := withPaths(f.Source, func(path string) string { return sourcefs.Resolve(origin, path) })
	keptPlace := filetree.Existing(recorded.Module) != "" || s.samePlace(recorded.Module, origin) != ""
	if err == nil && (!keptPlace || builtin.Is(recorded.Module)) {
		recorded = located
	}

	adopted := withPaths(recorded, func(path string) string { return cmp.Or(s.samePlace(path, origin), path) })
	adopted.Module = s.choose(f, recorded.Module, origin, moduleOf)
	adopted.Config = s.choose(f, recorded.Config, origin, configOf)
	isUnchanged := err == nil && slices.EqualFunc(searchPath(adopted), searchPath(located), isSameFile)
	if _, missing := sourcefs.Stat(adopted.Module); isUnchanged || missing != nil {
		return
	}
	f.Source = withPaths(adopted, sourcefs.Portable)
	f.Source.Dir = "." // The paths are now relative to the working directory, as in a new trace.
	f.SetPath("")
}

// choose returns the suite's form of a recorded module or configuration, or else the recorded path.
func (s *Folder) choose(f *traces.File, recorded, origin string, fileOf func(*specfile.Spec) string) string {
	named := s.namedBySpecOf(f, fileOf)
	if recorded == "" || builtin.Is(recorded) || containsFile(named, recorded) {
		return recorded
	}
	if file := s.samePlace(recorded, origin); file != "" {
		return file
	}
	wasInSuite := s.formerSuite(recorded, origin) != ""
	if len(named) == 1 && (wasInSuite || filetree.Existing(recorded) == "") {
		return named[0]
	}
	return recorded
}

// samePlace returns the existing file of this suite that corresponds to a recorded path, or "".
func (s *Folder) samePlace(recorded, origin string) string {
	root := s.formerSuite(recorded, origin)
	if root == "" {
		return ""
	}
	relative, _ := below(root, recorded)
	return filetree.Existing(filepath.Join(s.dir, relative))
}

// formerSuite returns the directory of the suite to which a recorded path belonged, or "". That is this
// suite, another directory with saved traces, or a missing directory as deep below the origin as this suite.
func (s *Folder) formerSuite(recorded, origin string) string {
	if builtin.Is(recorded) {
		return ""
	}
	if _, isInside := below(s.dir, recorded); isInside {
		return s.dir
	}
	depth := func(dir string) int {
		if relative, isInside := below(origin, dir); isInside {
			return len(strings.Split(relative, string(filepath.Separator)))
		}
		return -1
	}
	for dir := sourcefs.Abs(recorded); dir != filepath.Dir(dir) && !s.isAbove(dir); dir = filepath.Dir(dir) {
		hasMoved := filetree.Existing(dir) == "" && depth(dir) > 0 && depth(dir) == depth(s.dir)
		if hasMoved || filetree.IsDir(filepath.Join(dir, filepath.FromSlash(Dir))) {
			return dir
		}
	}
	return ""
}

// isAbove reports whether a directory is that of the suite, or contains it.
func (s *Folder) isAbove(dir string) bool {
	_, isInside := below(dir, s.dir)
	return isInside
}

// Doubts returns a clause if an adopted trace may judge other files than the suite checks.
func (s *Folder) Doubts(f *traces.File) []string {
	if f.Source == nil {
		return nil
	}
	source, err := f.Source.Find()
	if err != nil { // The replay reports the error.
		return nil
	}
	for _, file := range []string{source.Module, source.Config} {
		_, isInside := below(s.dir, file)
		isNamed := func(spec *specfile.Spec) bool { return containsFile([]string{moduleOf(spec), configOf(spec)}, file) }
		if filetree.Existing(file) != "" && !isInside && !slices.ContainsFunc(s.specs(), isNamed) {
			return []string{fmt.Sprintf("the replay reads %s, which is not in the suite and which none of its specs names", file)}
		}
	}
	if named := s.namedBySpecOf(f, moduleOf); named != nil && !containsFile(named, source.Module) {
		return []string{fmt.Sprintf("the replay reads %s, but the spec %s checks %s", source.Module, f.Spec.Name, named[0])}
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

// below returns the path of a file from a directory, and whether the directory contains it.
// The file itself may be a link to another directory.
func below(dir, file string) (relative string, isInside bool) {
	real := filepath.Join(filetree.RealPath(filepath.Dir(sourcefs.Abs(file))), filepath.Base(sourcefs.Abs(file)))
	if filetree.IsDir(file) {
		real = filetree.RealPath(file)
	}
	relative, err := filepath.Rel(filetree.RealPath(dir), real)
	return relative, err == nil && filepath.IsLocal(relative)
}

func containsFile(files []string, file string) bool {
	return slices.ContainsFunc(files, func(other string) bool { return isSameFile(other, file) })
}

func isSameFile(a, b string) bool {
	first, _ := sourcefs.Stat(a) // A missing file is not the same file.
	second, _ := sourcefs.Stat(b)
	return a == b || os.SameFile(first, second)
}
