package itfvalue

// This file chooses one JSON form for each place in the states of a TLA+ trace.
//
// In TLA+, sequences and records are functions, so one variable can print as any of the
// three in the course of a trace. Readers of ITF expect the same form in every state.

import (
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/tlatext"
)

// maxTuple is the greatest length at which the items of a sequence can have forms of their own.
const maxTuple = 8

// shape summarizes the values that occur at one place, such as the elements of a set.
type shape struct {
	kinds      [tlatext.Function + 1]bool
	length     int  // of the latest sequence
	notTuple   bool // the sequences have different lengths, or are long
	parts      map[string]*shape
	strings    map[string]bool // true for a string, false for a model value
	collisions []string        // model values that are spelled like a string at this place
}

// The keys of parts, besides field names and the indexes of a tuple.
const (
	anyElement = "{}"
	anyKey     = ":>"
	anyValue   = "[]"
)

func (s *shape) part(key string) *shape {
	if s.parts == nil {
		s.parts = map[string]*shape{}
	}
	if s.parts[key] == nil {
		s.parts[strings.Clone(key)] = &shape{}
	}
	return s.parts[key]
}

// isMap reports whether the values are written as #map.
func (s *shape) isMap() bool {
	return s.kinds[tlatext.Function] || s.kinds[tlatext.Sequence] && s.kinds[tlatext.Record]
}

// item returns the shape of item i of v.
func (s *shape) item(v tlatext.Value, i int) *shape {
	switch {
	case v.Kind == tlatext.Set:
		return s.part(anyElement)
	case s.isMap() || v.Kind == tlatext.Sequence && s.notTuple:
		return s.part(anyValue)
	case v.Kind == tlatext.Record:
		return s.part(v.Keys[i])
	}
	return s.part(strconv.Itoa(i + 1))
}

// observe adds a value to a shape. A repetition changes nothing.
func (e *Encoder) observe(s *shape, text string, depth int) {
	if _, seen := e.known.Get(placedValue{s, text}); seen {
		return
	}
	e.remember(s, text, nil)
	v := tlatext.Parse(text, depth)
	if v.Kind == tlatext.Sequence {
		s.noteLength(len(v.Items))
	}
	s.kinds[v.Kind] = true
	if v.Kind == tlatext.Record && e.Fields != nil && slices.ContainsFunc(v.Keys, func(key string) bool { return !e.Fields[key] }) {
		s.kinds[tlatext.Function] = true
	}
	if content, err := strconv.Unquote(text); v.Kind == tlatext.Atom && err == nil {
		s.noteString(content, true)
	} else if v.Kind == tlatext.Atom && tlatext.IsModelValue(text) {
		s.noteString(text, false)
	}
	for i, item := range v.Items {
		e.observe(s.item(v, i), item, depth+1)
		if v.Kind == tlatext.Function {
			e.observe(s.part(anyKey), v.Keys[i], depth+1)
		}
	}
}

func (s *shape) noteLength(length int) {
	s.notTuple = s.notTuple || length > maxTuple || s.kinds[tlatext.Sequence] && length != s.length
	s.length = length
}

func (s *shape) noteString(text string, quoted bool) {
	if s.strings == nil {
		s.strings = map[string]bool{}
	}
	if was, known := s.strings[text]; !known {
		s.strings[strings.Clone(text)] = quoted
	} else if was != quoted && !slices.Contains(s.collisions, text) {
		s.collisions = append(s.collisions, strings.Clone(text))
	}
}

// merge adds everything that other has observed.
func (s *shape) merge(other *shape) {
	if other.kinds[tlatext.Sequence] {
		s.noteLength(other.length)
	}
	s.notTuple = s.notTuple || other.notTuple
	for kind, seen := range other.kinds {
		s.kinds[kind] = s.kinds[kind] || seen
	}
	for key, part := range other.parts {
		s.part(key).merge(part)
	}
	for text, quoted := range other.strings {
		s.noteString(text, quoted)
	}
	s.collisions = append(s.collisions, other.collisions...)
}

// settle gives all items of a map or list one shape, once every value has been observed.
// It adds the model values that need another name to ambiguous.
func (s *shape) settle(ambiguous map[string]bool) {
	for key, part := range s.parts {
		if (s.isMap() || s.notTuple) && key != anyElement && key != anyKey && key != anyValue {
			s.part(anyValue).merge(part)
			delete(s.parts, key)
		}
	}
	for _, name := range s.collisions {
		ambiguous[name] = true
	}
	for _, part := range s.parts {
		part.settle(ambiguous)
	}
}
