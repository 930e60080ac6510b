// Package catalog reads the list of built-in specs that users browse. The catalog has one
// entry for each bug or lesson. All other specs are regression variants.
package catalog

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
)

// File is the path of the catalog among a program's specs.
const File = "help/catalog.yml"

// Section is a group of specs about one subject.
type Section struct {
	Name  string   `yaml:"name"`
	Title string   `yaml:"title"`
	Specs []string `yaml:"specs"`

	Series []Series `yaml:"series"`
}

// Series is a group of regression variants that repeat one bug. Their names have the same suffix.
type Series struct {
	Suffix string `yaml:"suffix"`
	Title  string `yaml:"title"`
}

// Catalog lists the sections in reading order. The first section is for new users.
type Catalog []Section

// Read returns the catalog of a program's specs, or nil if the program has none.
func Read(specs suite.Specs) (c Catalog, err error) {
	if err := registry.DecodeData(specs.Files, File, specfile.Beside, &c); err != nil {
		return nil, fmt.Errorf("%s: %w", specs.Shown(File), err)
	}
	return c, nil
}

// Section returns the section that lists a spec, or the zero value for a regression variant.
func (c Catalog) Section(spec string) Section {
	for _, s := range c {
		if slices.Contains(s.Specs, spec) {
			return s
		}
	}
	return Section{}
}

// Fold returns a list in which one entry replaces the specs of each series, if the list has several.
// The function entry makes that entry from the first of them.
func Fold[T any](c Catalog, list []T, name func(T) string, entry func(first T, name, title string) T) []T {
	for _, section := range c {
		for _, s := range section.Series {
			isMember := func(spec T) bool { return strings.HasSuffix(name(spec), s.Suffix) }
			others := slices.DeleteFunc(slices.Clone(list), isMember)
			if n := len(list) - len(others); n > 1 {
				i := slices.IndexFunc(list, isMember)
				list = slices.Insert(others, i, entry(list[i], "*"+s.Suffix, fmt.Sprintf("%s (%d specs)", s.Title, n)))
			}
		}
	}
	return list
}

// Sort orders a list like the catalog. Regression variants come last and keep their order.
func Sort[T any](c Catalog, list []T, name func(T) string) {
	fromEnd := map[string]int{}
	for _, s := range slices.Backward(c) {
		for _, spec := range slices.Backward(s.Specs) {
			fromEnd[spec] = len(fromEnd) + 1
		}
	}
	slices.SortStableFunc(list, func(a, b T) int { return fromEnd[name(b)] - fromEnd[name(a)] })
}
