// Package recordnames words a sequence of records.
package recordnames

import (
	"strconv"
	"strings"

	"mc/internal/wording"
)

// List joins names for a sentence, as in "m1 to m4, m6 and m7".
func List(names []string) string { return wording.List(Ranges(names, 4, " to "), "and") }

// Ranges replaces each series of at least minLength consecutively numbered names by its first and last name.
func Ranges(names []string, minLength int, separator string) (items []string) {
	for len(names) > 0 {
		n := 1
		for n < len(names) && Consecutive(names[n-1], names[n]) {
			n++
		}
		if n >= minLength {
			items = append(items, names[0]+separator+names[n-1])
		} else {
			items = append(items, names[:n]...)
		}
		names = names[n:]
	}
	return items
}

// Consecutive reports whether b is a with the next number.
func Consecutive(a, b string) bool {
	stem := strings.TrimRight(a, "0123456789")
	first, errA := strconv.Atoi(a[len(stem):])
	second, errB := strconv.Atoi(strings.TrimPrefix(b, stem))
	return errA == nil && errB == nil && strings.HasPrefix(b, stem) && second == first+1
}
