package releases

// This file decides which releases fix a counterexample.

import (
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/check/diagnose"
	"mc/internal/check/registry"
	"mc/model"
	"mc/traces"
)

// FixedIn returns the first release on each branch that has every constant of a fix, and on
// which the steps of f no longer violate their property. It returns nil if there is none.
func FixedIn(e *registry.Entry, f *traces.File, fix map[string]string) (releases []string) {
	for name, value := range fix {
		first := firstWith(e, f.Constants, name, value)
		if len(first) == 0 {
			return nil
		}
		if releases == nil || slices.CompareFunc(first, releases, CompareNames) > 0 {
			releases = first
		}
	}
	releases = slices.DeleteFunc(releases, func(release string) bool { return !Stops(e, f, release) })
	if len(releases) == 0 {
		return nil
	}
	return releases
}

// firstWith returns the releases after that of set in which a constant gets a value, or a successor
// of that value. The releases in between may replace one faulty value by another.
func firstWith(e *registry.Entry, set map[string]string, name, value string) []string {
	constants, _ := e.Constants(set) // Without constants, there is no result.
	i := slices.IndexFunc(constants, func(c model.Constant) bool { return c.Name == name })
	values, err := registry.Values(e, set)
	for i >= 0 && err == nil {
		next := e.Variants().FixedIn(name, values[name], set)
		if len(next) == 0 || len(constants[i].Choices) <= 2 {
			return next
		}
		set = onRelease(e, set, next[len(next)-1])
		values, err = registry.Values(e, set)
		if values[name] == value || diagnose.Superseded(e.Variants(), constants[i], value, values[name]) {
			return next
		}
	}
	return nil
}

// Stops reports whether the steps of f, replayed on an unpatched release, no longer violate their property.
func Stops(e *registry.Entry, f *traces.File, release string) bool {
	replay, err := e.Compare(f, e, onRelease(e, f.Constants, release), [2]string{})
	return err == nil && !replay.Broken[1]
}

// onRelease returns the sizes, faults and settings of set with the protocol of a release.
// It keeps the mode of operation if the release has that mode.
func onRelease(e *registry.Entry, set map[string]string, release string) map[string]string {
	// The caller's next use of the result reports invalid constants.
	protocol, _ := registry.Protocol(e, set)
	values, _ := registry.Values(e, set)
	set = collect.Merged(set)
	for name := range protocol {
		delete(set, name)
	}
	if table := e.Variants().Releases; table != nil && values[table.Mode] != "" {
		set[table.Mode] = values[table.Mode]
	}
	moved, _ := registry.Models{e}.Under(e, release, set)
	return applicable(e, moved.Set)
}

// CompareNames orders two releases by their numbers. It ignores a suffix, as in 4.0-elr.
func CompareNames(a, b string) int { return slices.Compare(numbers(a), numbers(b)) }

func numbers(release string) (list []int) {
	release, _, _ = strings.Cut(release, "-")
	for part := range strings.SplitSeq(release, ".") {
		n, _ := strconv.Atoi(part) // A table of releases has only numbers.
		list = append(list, n)
	}
	return list
}
