package modes

// This file describes the sizes and the fault bounds of several searches together.

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/english"
)

// CountFaults describes some bounds by their constants, such as "2 expired sessions", in the order of the catalog.
func (c *Catalog) CountFaults(counts map[string]int) (list []string) {
	rank := func(name string) int {
		return slices.IndexFunc(c.Survey.Faults, func(p Parameter) bool { return p.Constant == name })
	}
	inOrder := func(a, b string) int { return cmp.Or(rank(a)-rank(b), strings.Compare(a, b)) }
	for _, name := range slices.SortedFunc(maps.Keys(counts), inOrder) {
		if i := rank(name); i >= 0 {
			list = append(list, c.Survey.Faults[i].Count(counts[name]))
		} else {
			list = append(list, c.Profile.Words.Setting(name, strconv.Itoa(counts[name])))
		}
	}
	return list
}

// SizesOf describes the sizes of some scenarios of one catalog, such as "1 or 2 records".
func SizesOf(scenarios []*Scenario) (list []string) {
	for _, p := range scenarios[0].Catalog.Parameters {
		if p.Fault {
			continue
		}
		seen := map[int]bool{}
		for _, s := range scenarios {
			seen[s.Values[p.Name]] = true
		}
		values := slices.Sorted(maps.Keys(seen))
		var words []string
		for _, n := range values[:len(values)-1] {
			words = append(words, strconv.Itoa(n))
		}
		list = append(list, english.List(append(words, p.Count(values[len(values)-1])), "or"))
	}
	return list
}
