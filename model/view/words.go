package view

// This file holds the turns of phrase that errors, stories and pictures of
// traces share.

import (
	"strings"

	"mc/internal/base/english"
)

// OrNothing words an empty value.
func OrNothing(text string) string {
	if text == "" {
		return "nothing"
	}
	return text
}

// List joins items as a sentence does.
func List(items []string) string { return english.List(items, "and") }

// Sentence ends text with a full stop.
func Sentence(text string) string {
	if text == "" || strings.HasSuffix(text, ".") {
		return text
	}
	return text + "."
}

// Name writes the name of a record for a sentence. A name without a digit, such as "a"
// or "new", is quoted so that it is not read as a word.
func Name(name string) string { return english.RecordName(name) }

// RecordName spells out a record in diagram notation: new@e1 becomes "new" (epoch 1).
// A name without an epoch is written as by [Name].
func RecordName(record string) string {
	i := strings.LastIndex(record, "@e")
	if i < 0 {
		return Name(record)
	}
	return Name(record[:i]) + " (epoch " + record[i+len("@e"):] + ")"
}

// Records lists records in the form of [RecordName].
func Records(records []string) string {
	var names []string
	for _, record := range records {
		names = append(names, RecordName(record))
	}
	return RecordList(names)
}
