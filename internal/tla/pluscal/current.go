package pluscal

// This file recognizes an up-to-date translation, including one that an earlier release of mc wrote.

import (
	"slices"
	"strings"
)

// IsWrittenIn reports whether text, from which r was translated, already has the lines of this translation.
func (r *Result) IsWrittenIn(text string) bool {
	if sameLines(text, r.Text) {
		return true
	}
	former := r.formerTranslation(text, 0)
	return former != nil && sameLines(text, former.Text)
}

// formerTranslation returns the translation that mc wrote up to release 6a54cf37, if text seems to have that form.
// Otherwise it returns nil. The text before the offset from is ignored.
func (r *Result) formerTranslation(text string, from int) *Result {
	const filledThen = `THEN /\ TRUE`
	if strings.Count(text, filledThen) <= strings.Count(r.Text, filledThen) {
		return nil
	}
	opts := r.Options
	opts.fillsEmptyThen = true
	former, _ := translateFrom(text, from, opts) // Only the limit on the size can fail, and the result is then nil.
	return former
}

// sameLines ignores spaces at the ends of lines, which the translator writes and many editors remove.
func sameLines(a, b string) bool {
	return slices.EqualFunc(strings.Split(a, "\n"), strings.Split(b, "\n"), func(a, b string) bool {
		return strings.TrimRight(a, " \r") == strings.TrimRight(b, " \r")
	})
}
