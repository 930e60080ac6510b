package filetree

import (
	"os"
	"path/filepath"
	"strings"

	"mc/internal/base/builtin"
)

const separator = string(filepath.Separator)

// maxLinks is the number of symbolic links after which a path counts as a cycle.
const maxLinks = 40

// RealPath returns the absolute form of path with all symbolic links resolved.
// Neither the path nor the targets of its links need to exist.
func RealPath(path string) string {
	real, _ := Resolve(path)
	return real
}

// Resolve returns the RealPath of path and the locations of the links on the way.
func Resolve(path string) (real string, links []string) {
	if builtin.Is(path) {
		return path, nil
	}
	if filepath.Separator != '/' { // Windows removes ".." before it resolves links.
		path, _ = filepath.Abs(path)
	} else if wd, err := os.Getwd(); err == nil && !filepath.IsAbs(path) {
		path = wd + separator + path
	}
	for path != "" {
		if filepath.IsAbs(path) {
			volume := filepath.VolumeName(path)
			real, path = volume+separator, path[len(volume):]
		}
		name, rest, _ := strings.Cut(path, separator)
		path = strings.TrimLeft(rest, separator)
		next := filepath.Join(real, name)
		if target, err := os.Readlink(next); err == nil && len(links) < maxLinks {
			links, path = append(links, next), target+separator+path
		} else {
			real = next
		}
	}
	return real, links
}
