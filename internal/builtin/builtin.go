// Package builtin gives paths to the TLA+ files that are embedded in the program.
//
// Loaders, saved traces and reports identify a module by its path. An embedded file has
// a path such as builtin:/tla/Spec.tla, which is valid on every machine.
package builtin

import (
	"io/fs"
	"path/filepath"
	"strings"
	"sync/atomic"
)

const prefix = "builtin:/"

var mounted atomic.Pointer[fs.FS]

// Mount makes files the program's embedded files.
func Mount(files fs.FS) {
	if files != nil {
		mounted.Store(&files)
	}
}

// Path returns the path of an embedded file.
func Path(name string) string { return prefix + name }

// Is reports whether path refers to an embedded file, whether or not that file exists.
func Is(path string) bool { return strings.HasPrefix(filepath.ToSlash(path), prefix) }

// Open opens the embedded file that path refers to.
func Open(path string) (fs.File, error) {
	name, files := strings.TrimPrefix(filepath.ToSlash(path), prefix), mounted.Load()
	if files == nil || !Is(path) {
		return nil, &fs.PathError{Op: "open", Path: path, Err: fs.ErrNotExist}
	}
	return (*files).Open(name)
}

// Exists reports whether path refers to an embedded file that exists.
func Exists(path string) bool {
	f, err := Open(path)
	return err == nil && f.Close() == nil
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
