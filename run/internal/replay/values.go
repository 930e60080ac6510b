package replay

// This file handles a recorded setting whose value has changed or has a new name.
//
// A trace does not say whether a setting came from its spec or from the command line. A fix must
// therefore pass with the recorded values, and the current values can only show that the bug remains.

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"

	"mc/internal/lazyregexp"
	"mc/internal/tlatext"
	"mc/run/internal/load"
	"mc/run/internal/shell"
	"mc/run/registry"
)

// withCurrentValues returns s with an alternative that has the current values in place of the recorded ones.
// That alternative keeps the recorded sizes. ofSpec has the settings of the trace's spec, if the user has edited it.
func (s settings) withCurrentValues(ctx context.Context, l *load.Loader, ofSpec map[string]string) settings {
	f := s.trace
	recorded, current := f.Constants, map[string]string{}
	if f.Source != nil {
		entry, err := l.ModelOf(ctx, f)
		if err != nil { // The replay reports the error.
			return s
		}
		recorded, current = f.Source.Set, registry.Module(entry).Constants()
	}
	maps.Copy(current, ofSpec)

	changed, newNames := map[string]string{}, renamedWords(f.Constants, current)
	for name, was := range recorded {
		if is := renameWords(was, newNames); is != was {
			changed[name] = is
		}
	}
	for _, name := range slices.Sorted(maps.Keys(ofSpec)) {
		switch was, is := f.Constants[name], ofSpec[name]; {
		case was == "" && f.Source == nil:
			changed[name] = is
		case isWord(was) && isWord(is) && was != is:
			changed[name] = is
			s.kept = append(s.kept, fmt.Sprintf("keeps %s=%s, although its spec now sets %s", name, was, is))
		}
	}
	if len(changed) > 0 {
		alternative := s.applying(changed)
		alternative.assumption = "" // It may concern a value that the alternative has replaced.
		s.alternatives = append(s.alternatives, alternative)
	}
	return s
}

// assumeStrings adds an assumption for each recorded string that neither the module nor the spec has.
// Such a string equals nothing in the module, so it can hide the bug.
func (s *settings) assumeStrings(ofSpec map[string]string) {
	if s.trace.Source == nil {
		return
	}
	set := s.trace.Source.Set
	for _, name := range slices.Sorted(maps.Keys(set)) {
		value := set[name]
		if strings.HasPrefix(value, `"`) && value != ofSpec[name] && !mentions(s.trace, value) {
			s.assume(fmt.Sprintf("the replay keeps %s=%s, although the specification does not have that string", name, value))
		}
	}
}

// noteKept explains why the named trace still fails after a change of its spec.
func (s settings) noteKept(l *load.Loader, name string) {
	for _, clause := range s.kept {
		l.Notifyf("%s %s; if that change is the fix, delete the trace", shell.Quote(name), clause)
	}
}

var word = lazyregexp.New(`\w+`)

func wordsOf(value string) (words []string) {
	for _, match := range word.FindAllStringSubmatch(value, -1) {
		words = append(words, match[0])
	}
	return words
}

// isWord reports whether a value is a name, a string or a Boolean, and so cannot be a size.
func isWord(value string) bool {
	return strings.IndexFunc(value, func(r rune) bool { return r == '"' || unicode.IsLetter(r) }) == 0
}

// renamedWords returns the new names of strings and model values. A constant
// reveals a new name if it has as many words as before, and one of them is gone.
func renamedWords(before, after map[string]string) map[string]string {
	newNames := map[string]string{}
	for _, name := range slices.Sorted(maps.Keys(before)) {
		was, is := wordsOf(before[name]), wordsOf(after[name])
		if len(was) != len(is) {
			continue
		}
		for i := range was {
			if tlatext.IsModelValue(was[i]) && tlatext.IsModelValue(is[i]) && !slices.Contains(is, was[i]) {
				newNames[was[i]] = is[i]
			}
		}
	}
	return newNames
}

func renameWords(value string, newNames map[string]string) string {
	return word.ReplaceAllStringFunc(value, func(old string) string { return cmp.Or(newNames[old], old) })
}
