// Package english formats numbers and lists.
package english

import (
	"fmt"
	"strings"
	"unicode/utf8"
)

// Count returns a number with a noun whose plural ends in "s", as in "1 step" or "2 steps".
func Count[N int | uint8 | uint64](n N, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}

// Number formats n with thousands separators.
func Number(n uint64) string {
	if n < 1000 {
		return fmt.Sprint(n)
	}
	return fmt.Sprintf("%s,%03d", Number(n/1000), n%1000)
}

// Quantity is like Count, with thousands separators.
func Quantity[N int | int64 | uint64](n N, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return Number(uint64(n)) + " " + noun
}

// List joins items with commas and a conjunction, as in "a, b or c".
func List(items []string, conjunction string) string {
	last := len(items) - 1
	if last < 1 {
		return strings.Join(items, "")
	}
	return strings.Join(items[:last], ", ") + " " + conjunction + " " + items[last]
}

// Abridge returns the first items of a list, and then "and N more" if it has others.
func Abridge(items []string, most int) []string {
	if len(items) <= most {
		return items
	}
	return append(items[:most:most], fmt.Sprintf("and %d more", len(items)-most))
}

// Capital returns text with its first letter in upper case.
func Capital(text string) string {
	_, size := utf8.DecodeRuneInString(text)
	return strings.ToUpper(text[:size]) + text[size:]
}

// Few joins the first items of a list and counts the others, as in "a, b and 3 more".
func Few(items []string, most int) string {
	if len(items) <= most {
		return strings.Join(items, ", ")
	}
	return fmt.Sprintf("%s and %s more", strings.Join(items[:most], ", "), Number(uint64(len(items)-most)))
}

// RecordName quotes the name of a record if it has no digit, so that it is not read as a word.
func RecordName(name string) string {
	if strings.ContainsAny(name, "0123456789") {
		return name
	}
	return `"` + name + `"`
}
