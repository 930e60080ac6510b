// Package filetree lists the files below a directory, following symbolic links.
package filetree

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// Entry is a file, or an entry that could not be examined.
type Entry struct {
	Path string
	Err  error
}

// ErrBrokenLink marks a link without a target whose name has none of the wanted
// extensions. Its target may have been a directory.
var ErrBrokenLink = errors.New("broken symbolic link")

// List returns, in lexical order, the files below dir that have one of the
// extensions in any letter case, and every entry that could hide such a file.
// Without extensions, it returns all files.
// It visits each directory once, so link cycles are harmless.
func List(dir string, extensions ...string) []Entry {
	l := lister{extensions: extensions, visited: map[string]bool{}}
	// filepath.Join would shorten "link/.." to a different directory.
	if real, err := filepath.EvalSymlinks(dir); err == nil && slices.Contains(strings.Split(filepath.ToSlash(dir), "/"), "..") {
		dir = real
	}
	l.visit(dir)
	return l.entries
}

// YAML lists the YAML files below dir.
func YAML(dir string) []Entry { return List(dir, ".yaml", ".yml") }

type lister struct {
	extensions []string
	visited    map[string]bool
	entries    []Entry
}

func (l *lister) visit(dir string) {
	if real := RealPath(dir); !l.visited[real] {
		l.visited[real] = true
		children, err := os.ReadDir(dir)
		if err != nil {
			l.entries = append(l.entries, Entry{dir, err})
		}
		for _, child := range children {
			l.add(filepath.Join(dir, child.Name()), child)
		}
	}
}

func (l *lister) add(path string, entry os.DirEntry) {
	wanted := len(l.extensions) == 0 || slices.Contains(l.extensions, strings.ToLower(filepath.Ext(path)))
	if !wanted && entry.Type().IsRegular() {
		return
	}
	info, err := os.Stat(path)
	switch {
	case err != nil && !wanted && !errors.Is(err, os.ErrPermission):
		err = ErrBrokenLink
	case err != nil:
	case info.IsDir():
		l.visit(path)
		return
	case !wanted:
		return
	case !info.Mode().IsRegular():
		err = &os.PathError{Op: "open", Path: path, Err: errors.New("not a regular file")}
	}
	l.entries = append(l.entries, Entry{path, err})
}
