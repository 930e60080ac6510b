package specs

import (
	"io/fs"
	"path"
	"slices"
	"strings"
)

// Paths returns the sorted paths of the embedded specs.
//
// Deprecated: Use [fs.WalkDir] on [Files].
func Paths() []string {
	// Glob fails only on a malformed pattern.
	top, _ := fs.Glob(files, "*.yaml")
	nested, _ := fs.Glob(files, "*/*.yaml")
	return slices.Sorted(slices.Values(append(top, nested...)))
}

// Names returns the names of the embedded specs, in the order of [Paths].
//
// Deprecated: Use [fs.WalkDir] on [Files].
func Names() []string {
	names := Paths()
	for i, file := range names {
		names[i] = strings.TrimSuffix(path.Base(file), ".yaml")
	}
	return names
}

// Path returns the path of the embedded spec with the given name.
//
// Deprecated: Use Specs in package mc/run/suite.
func Path(name string) (string, bool) {
	if i := slices.Index(Names(), renamed.Replace(name)); i >= 0 {
		return Paths()[i], true
	}
	return "", false
}

// Read returns the spec at a path from [Path] or [Paths].
//
// Deprecated: Use [fs.ReadFile] on [Files].
func Read(file string) ([]byte, error) { return files.ReadFile(renamed.Replace(file)) }

// renamed maps the spec names of release c89cdd8 to the current ones.
var renamed = strings.NewReplacer(
	"r02-kip-101-fork-", "r02-fork-after-power-failure-",
	"r24-kip-966-", "r24-last-replica-standing-",
	"r38-kip-207-", "r38-latest-offset-goes-back-",
)
