// Package sourcefs handles the paths of modules, configurations and data files.
//
// Such a path names either a file of the operating system or a file in the [fs.FS] of
// package builtin. A built-in path has forward slashes on every system, and is absolute.
// Packages os and filepath would take it for a relative path, so use this package instead.
package sourcefs

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"

	"mc/internal/base/builtin"
	"mc/internal/base/fileguard"
)

// Open opens a file for reading. It records a user's file as an input of the command.
func Open(file string) (fs.File, error) {
	if builtin.Is(file) {
		return builtin.Open(file)
	}
	f, err := fileguard.Open(file)
	if err != nil {
		return nil, err
	}
	return f, nil
}

// Stat describes a file. It follows symbolic links.
func Stat(file string) (fs.FileInfo, error) {
	if !builtin.Is(file) {
		return os.Stat(file)
	}
	f, err := builtin.Open(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return f.Stat()
}

// IsAbs reports whether a path is independent of the working directory.
func IsAbs(file string) bool { return builtin.Is(file) || filepath.IsAbs(file) }

// Abs returns the absolute form of a path, or the path itself if there is no working directory.
func Abs(file string) string {
	if !builtin.Is(file) {
		if full, err := filepath.Abs(file); err == nil {
			return full
		}
	}
	return file
}

// Dir returns the directory of a file.
func Dir(file string) string {
	if name, ok := builtin.Name(file); ok {
		return builtin.Path(path.Dir(name))
	}
	return filepath.Dir(file)
}

// Base returns the last element of a path.
func Base(file string) string {
	if builtin.Is(file) {
		return path.Base(file)
	}
	return filepath.Base(file)
}

// Ext returns the extension of a file's name, with its dot.
func Ext(file string) string {
	if builtin.Is(file) {
		return path.Ext(file)
	}
	return filepath.Ext(file)
}

// Resolve returns the path of a file that is either absolute or relative to dir.
func Resolve(dir, file string) string {
	switch name, dirIsBuiltin := builtin.Name(dir); {
	case builtin.Is(file):
		return file
	case filepath.IsAbs(file):
		return filepath.FromSlash(file)
	case dirIsBuiltin:
		return builtin.Path(path.Join(name, filepath.ToSlash(file)))
	}
	return filepath.Join(dir, file)
}

// Portable returns a path in the form that mc stores. That form has forward slashes, and
// it is relative if the file is below the working directory, by whichever symbolic links.
func Portable(file string) string {
	if builtin.Is(file) {
		return file
	}
	if here, err := os.Stat("."); err == nil && filepath.IsAbs(file) {
		for dir, rest := filepath.Clean(file), "."; ; dir, rest = filepath.Dir(dir), filepath.Join(filepath.Base(dir), rest) {
			if info, err := os.Stat(dir); err == nil && os.SameFile(info, here) {
				return filepath.ToSlash(rest)
			}
			if dir == filepath.Dir(dir) {
				break
			}
		}
	}
	return filepath.ToSlash(file)
}
