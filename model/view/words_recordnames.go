package view

import (
	"fmt"
	"regexp"
	"strconv"

	"mc/internal/base/english"
)

// RecordList joins names for a sentence, as in "m1 to m4, m6 and m7". Only consecutive numbers form a range.
func RecordList(names []string) string {
	const minLength = 4
	var items []string
	for len(names) > 0 {
		n := 1
		for n < len(names) && Consecutive(names[n-1], names[n]) {
			n++
		}
		if n >= minLength {
			items = append(items, names[0]+" to "+names[n-1])
		} else {
			items = append(items, names[:n]...)
		}
		names = names[n:]
	}
	return english.List(items, "and")
}

// numbered matches the stem of a name, its number, and an optional remark such as " (epoch 1)".
var numbered = regexp.MustCompile(`^(.*?)(\d+)( \(.*)?$`)

// Consecutive reports whether b is a with the next number.
func Consecutive(a, b string) bool {
	m := numbered.FindStringSubmatch(a)
	if m == nil {
		return false
	}
	n, err := strconv.Atoi(m[2])
	return err == nil && b == fmt.Sprintf("%s%0*d%s", m[1], len(m[2]), n+1, m[3])
}
