package modes

// This file relates the specs of a module to the files that earlier releases wrote instead.

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"mc/internal/base/filetree"
)

// FormerFiles returns the names of all files that the catalog's specs replace.
func (c *Catalog) FormerFiles() (files []string) {
	for _, spec := range c.Specs {
		files = append(files, c.Superseded[spec]...)
	}
	return files
}

// Successor takes the path of a file that an earlier release wrote beside a copy of the program's module.
// If that file is missing, Successor returns the spec file that replaces it in the same directory.
// In every other case it returns "". As in TLC, the path may omit the given extension.
func Successor(files fs.FS, path, extension string) string {
	c, _ := ReadModule(files) // The commands that need the catalog report the error.
	if c == nil || !isMissing(path) || !isMissing(path+extension) {
		return ""
	}
	dir, name := filepath.Split(path)
	for spec, former := range c.Superseded {
		if slices.Contains(former, name) || slices.Contains(former, name+extension) {
			return filetree.Existing(filepath.Join(dir, spec+".yaml"))
		}
	}
	return ""
}

// isMissing reports whether a path names nothing, not even a broken link.
func isMissing(path string) bool {
	_, err := os.Lstat(path)
	return errors.Is(err, fs.ErrNotExist)
}
