package kafkaconfig

// This file collects warnings and storage problems, and merges those that differ only in their locations.

import (
	"fmt"
	"slices"

	"mc/internal/base/collect"
	"mc/internal/base/english"
)

const (
	maxWarnings  = 20
	maxLocations = 8 // that one message lists
)

// A location is an argument of a message that names a place in the input.
type location string

// A message is a warning or a problem that can occur in several places.
type message struct {
	text      string
	locations map[int][]string // by the index of the argument
}

// merge formats a message with the locations of all its occurrences so far. It also returns
// the text that the result replaces, or "". Messages with different changes stay separate.
func (r *reader) merge(change, format string, args ...any) (previous, text string) {
	merged := slices.Clone(args)
	for i, arg := range args {
		if _, ok := arg.(location); ok {
			merged[i] = ""
		}
	}
	key := fmt.Sprintf(format, merged...) + change
	if r.messages == nil {
		r.messages = map[string]*message{}
	}
	m := r.messages[key]
	if m == nil {
		m = &message{locations: map[int][]string{}}
		r.messages[key] = m
	}
	for i, arg := range args {
		if at, ok := arg.(location); ok {
			m.locations[i] = collect.AppendNew(m.locations[i], string(at))
			merged[i] = english.Few(m.locations[i], maxLocations)
		}
	}
	previous, m.text = m.text, fmt.Sprintf(format, merged...)
	return previous, m.text
}

// warn adds a warning, or adds its locations to an equal one.
func (r *reader) warn(format string, args ...any) {
	previous, text := r.merge("", format, args...)
	switch i := slices.Index(r.warnings, previous); {
	case i >= 0:
		r.warnings[i] = text
	case len(r.warnings) < maxWarnings:
		r.warnings = append(r.warnings, text)
	case len(r.warnings) == maxWarnings:
		r.warnings = append(r.warnings, "Further warnings are omitted.")
	}
}

// reportStorage adds a problem, or adds its locations to an equal one.
func (r *reader) reportStorage(change, format string, args ...any) {
	previous, text := r.merge(change, format, args...)
	if i := slices.Index(r.problems, Problem{Text: previous, Change: change}); i >= 0 {
		r.problems[i].Text = text
	} else if len(r.problems) < maxWarnings {
		r.problems = append(r.problems, Problem{Text: text, Change: change})
	}
}
