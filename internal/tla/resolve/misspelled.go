package resolve

// This file refuses a setting that is almost certainly misspelled. TLC accepts it and checks another model.

import (
	"maps"
	"slices"
	"strings"
	"unicode"

	"mc/internal/tla/config"
	"mc/internal/tla/source"
)

// isNearMiss reports whether word looks like a slip for intended. Short words
// resemble each other by chance, and so do numbered ones such as server1 and server2.
func isNearMiss(word, intended string) bool {
	const shortest, long, longest = 4, 10, 100
	letters := func(s string) string {
		return strings.Map(func(r rune) rune {
			if unicode.IsDigit(r) {
				return -1
			}
			return unicode.ToLower(r)
		}, s)
	}
	a, b := letters(word), letters(intended)
	length := max(len(a), len(b))
	switch {
	case word == intended || length < shortest || length > longest:
		return false
	case a == b:
		return strings.EqualFold(word, intended)
	case isNegation(a, b) || isNegation(b, a):
		return false
	case length >= long:
		return isWithinEdits(a, b, 2)
	}
	return isWithinEdits(a, b, 1)
}

// isNegation reports whether a is b with a prefix that reverses its meaning, as in async.
func isNegation(a, b string) bool {
	prefix, isLonger := strings.CutSuffix(a, b)
	return isLonger && slices.Contains([]string{"a", "un", "in", "no", "de"}, prefix)
}

// isWithinEdits reports whether at most n insertions, deletions, substitutions or swaps of neighbors turn a into b.
func isWithinEdits(a, b string, n int) bool {
	for a != "" && b != "" && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	if a == "" || b == "" || n == 0 {
		return max(len(a), len(b)) <= n
	}
	isSwap := len(a) > 1 && len(b) > 1 && a[0] == b[1] && a[1] == b[0]
	return isWithinEdits(a[1:], b, n-1) || isWithinEdits(a, b[1:], n-1) || isWithinEdits(a[1:], b[1:], n-1) ||
		isSwap && isWithinEdits(a[2:], b[2:], n-1)
}

// refuseMisspelledStrings fails if mc has quoted a word of a setting that is a near miss of a string of the specification.
func refuseMisspelledStrings(key, given, quoted string, literals map[string]bool) {
	for _, word := range leaves(parseSetting(quoted)) {
		if word.Kind != config.String || literals[word.Text] || strings.Contains(given, word.String()) {
			continue
		}
		known := slices.Sorted(maps.Keys(literals))
		if i := slices.IndexFunc(known, func(literal string) bool { return isNearMiss(word.Text, literal) }); i >= 0 {
			d := configError(source.Span{}, "the setting of %s has %s, which the specification does not contain", key, word.Text)
			d.IsUsage = true
			panic(d.WithRemedy("did you mean %q? For a new string, write '%s=%s'", known[i], key, quoted))
		}
	}
}

// refuseSlip fails because of a mistake in the configuration that TLC accepts. A lenient load only warns.
func (l *loader) refuseSlip(at source.Span, format string, args ...any) {
	if !l.Lenient {
		panic(configError(at, format, args...))
	}
	l.hasMisspelling = true
	l.warn(at, format, args...)
}

// refuseMisspelledBooleans reports model values that look like Booleans, unless the configuration declares them, as in true = true.
func (l *loader) refuseMisspelledBooleans(cfg *config.Config) {
	for _, a := range cfg.Constants {
		if slices.Contains(l.Literal, settingKey(a)) {
			continue
		}
		for _, v := range leaves(a.Value) {
			if v.Kind == config.ModelValue && effectiveAssignment(cfg, v.Text) < 0 && spellBoolean(v.Text, false) != v.Text {
				l.refuseSlip(v.Span, "%s is a model value, not a Boolean; write %s for the Boolean", v.Text, spellBoolean(v.Text, false))
			}
		}
	}
}

// intendedDefinition returns the definition of m that an assignment to an unknown name probably means, or "".
// Such a definition has a constant value, and no assignment of its own.
func (b *modelBuilder) intendedDefinition(m *module, a config.Assignment) string {
	isVariable := func(s *symbol) bool { return s.kind == variableSymbol }
	for s := range m.scope.all() {
		isCandidate := s.kind == definitionSymbol && !s.origin().module.library && len(s.params) == len(a.Args)
		if isCandidate && isNearMiss(a.Name.Name, s.name) && effectiveAssignment(b.cfg, s.name) < 0 && !s.dependsOn(isVariable) {
			return s.name
		}
	}
	return ""
}
