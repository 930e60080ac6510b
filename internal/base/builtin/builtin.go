// Package builtin gives paths to the TLA+ files that are embedded in the program.
//
// Loaders, saved traces and reports identify a module by its path. An embedded file has
// a path such as builtin:/tla/Spec.tla, which is valid on every machine. It is not a
// path of the operating system. Package sourcefs handles paths of both kinds.
package builtin

import (
	"io/fs"
	"path"
	"strings"
	"sync/atomic"
)

const prefix = "builtin:/"

var mounted atomic.Pointer[fs.FS]

// Shipped holds the files of package specs, if the program links that package. It never changes after initialization.
var Shipped fs.FS

// Mount makes files the program's embedded files.
func Mount(files fs.FS) {
	if files != nil {
		mounted.Store(&files)
	}
}

// IsMounted reports whether the program has embedded files.
func IsMounted() bool { return embedded() != nil }

// embedded returns the mounted files, or else the shipped ones. The result may be nil.
func embedded() fs.FS {
	if files := mounted.Load(); files != nil {
		return *files
	}
	return Shipped
}

// Path returns the path of an embedded file.
func Path(name string) string { return prefix + name }

// Is reports whether path refers to an embedded file, whether or not that file exists.
func Is(path string) bool { return strings.HasPrefix(path, prefix) }

// Name is the inverse of Path. It reports false for the path of a user's file.
func Name(path string) (name string, ok bool) { return strings.CutPrefix(path, prefix) }

// Open opens the embedded file with the given path.
func Open(file string) (fs.File, error) {
	name, isEmbedded := Name(file)
	files := embedded()
	if name = path.Clean(name); files == nil || !isEmbedded || !fs.ValidPath(name) {
		return nil, &fs.PathError{Op: "open", Path: file, Err: fs.ErrNotExist}
	}
	return files.Open(name)
}

// Exists reports whether path refers to an embedded file that exists.
func Exists(path string) bool {
	f, err := Open(path)
	return err == nil && f.Close() == nil
}

// Modules returns the paths of the embedded TLA+ modules, without those of earlier releases.
func Modules() (paths []string) {
	if files := embedded(); files != nil {
		names, _ := fs.Glob(files, "*/*.tla") // The pattern is valid.
		for _, name := range names {
			paths = append(paths, Path(name))
		}
	}
	return paths
}

// Find returns the name within files of the file with the given base name.
// It ignores the files of earlier releases.
func Find(files fs.FS, base string) (name string, ok bool) {
	if files == nil {
		return "", false
	}
	_ = fs.WalkDir(files, ".", func(file string, d fs.DirEntry, err error) error { // The callback never fails.
		if file == releasedDir {
			return fs.SkipDir
		}
		if err == nil && !d.IsDir() && d.Name() == base {
			name, ok = file, true
			return fs.SkipAll
		}
		return nil
	})
	return name, ok
}
