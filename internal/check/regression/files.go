package regression

import (
	"bytes"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/bounded"
	"mc/internal/base/fileguard"
	"mc/internal/base/filetree"
	"mc/traces"
	"mc/traces/render"
)

// Dir is the directory of a suite that holds its regression traces.
const Dir = "testdata/mc"

// IsKept reports whether a file is among the regression traces of a suite. A passing check must not remove it.
func IsKept(file string) bool {
	_, isKept := SuiteOf(file)
	return isKept
}

// SuiteOf returns the directory of the suite that keeps a file among its regression traces.
func SuiteOf(file string) (dir string, isKept bool) {
	absolute, err := filepath.Abs(file)
	absolute = filepath.ToSlash(absolute)
	i := strings.LastIndex(absolute, "/"+Dir+"/")
	if err != nil || i < 0 {
		return "", false
	}
	return filepath.Join(file, strings.Repeat("../", strings.Count(absolute[i:], "/"))), true
}

// FileFor returns the JSON file in which to save f. That is the given file, unless it is a regression
// trace with other steps. The name then gets a number.
func FileFor(file string, f *traces.File) string {
	stem := strings.TrimSuffix(file, ".json")
	for n := 2; f != nil && IsKept(file) && holdsOtherTrace(file, f); n++ {
		file = fmt.Sprintf("%s.%d.json", stem, n)
	}
	return file
}

func holdsOtherTrace(file string, f *traces.File) bool {
	data, err := bounded.ReadRegular(file, 256*bounded.MiB)
	if err != nil {
		return false
	}
	old, err := render.Read(bytes.NewReader(data))
	if err != nil {
		return false
	}
	fileguard.AllowUpdate(file) // Reading the trace has made it an input.
	return !haveSameSteps(old, f)
}

// haveSameSteps reports whether two traces have the same property and the same actions.
func haveSameSteps(a, b *traces.File) bool {
	return a.Property.Name == b.Property.Name && slices.EqualFunc(a.Steps, b.Steps, func(x, y traces.Event) bool { return x.Action == y.Action })
}

// PlaceOfSpec returns the path of a spec file within the suite that keeps a trace, with slashes.
// It returns "" if no suite keeps the trace, or if that suite lacks the file.
func PlaceOfSpec(trace, spec string) string {
	dir, isKept := SuiteOf(trace)
	place, isInside := below(dir, spec)
	if !isKept || !isInside || filetree.Existing(spec) == "" {
		return ""
	}
	return filepath.ToSlash(place)
}
