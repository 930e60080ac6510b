// Package collect has the operations on maps and slices that the standard library lacks.
package collect

import (
	"maps"
	"slices"
)

// Merged returns a new map with the entries of all the given ones. A later value replaces
// an earlier one. Unlike the result of maps.Clone, the map is never nil.
func Merged[K comparable, V any](sets ...map[K]V) map[K]V {
	all := map[K]V{}
	for _, set := range sets {
		maps.Copy(all, set)
	}
	return all
}

// AppendNew appends each item that the list does not contain yet.
func AppendNew[S ~[]E, E comparable](list S, items ...E) S {
	for _, item := range items {
		if !slices.Contains(list, item) {
			list = append(list, item)
		}
	}
	return list
}
