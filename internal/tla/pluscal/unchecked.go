package pluscal

// This file tells an algorithm that mc does not translate from prose about algorithms.

import (
	"regexp"
	"strings"
	"sync"
)

// maxExamined limits the bytes that Unchecked tries to parse. The place at which it gives up counts as an algorithm.
const maxExamined = 32 << 20

var (
	// The groups of candidatePattern are the hyphens, the keyword in any spelling, and the name.
	candidatePattern = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`([-–—]*)[\pZ\t]*(?i:fair[\s\pZ]*)?((?i:a[a-z]{0,3}[gl][a-z]{0,8}))[\s\pZ]+(\w+)[\s\pZ]*(?:\{|\(\*|\\\*|(?:variables?|define|macro|procedure|fair|process|begin)\b)`)
	})
	leadingCandidatePattern = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile("^" + candidatePattern().String()) })
	looseMarkerPattern      = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`(?im)^[\W_]*(?:BEGIN|END)[\W_]*TRANSLATION|chksum\(pcal\)`)
	})
)

// Unchecked returns the offset of an algorithm, however its keyword is spelled, or -1. It is for
// a module that is checked without a translation that Prepare made or compared. An algorithm
// without hyphens counts only if the module has a trace of a translation.
func Unchecked(text string) int {
	lower, examined := strings.ToLower(text), 0
	translated := (strings.Contains(lower, "translation") || strings.Contains(lower, "chksum")) && looseMarkerPattern().MatchString(text)
	for _, m := range candidates(text, translated) {
		body := text[m[6]:]
		if end := commentEnd(body); end >= 0 {
			body = body[:end]
		}
		if examined += len(body); examined > maxExamined {
			return m[0]
		}
		// An algorithm with a syntax error still has statements. So can prose, which has neither the keyword nor a translation.
		keyword, _ := findAlgorithm(text[m[0]:m[5]], 0)
		statements := (translated || keyword >= 0) && strings.Contains(body, ":=") || translated && m[2] < m[3] && strings.Contains(body, ";")
		if statements && strings.EqualFold(text[m[4]:m[5]], "algorithm") || parseBody(body) == nil {
			return m[0]
		}
	}
	return -1
}

// candidates returns the matches of candidatePattern, or only those with hyphens. The pattern is
// slow, so the latter search tries it only at each run of hyphens.
func candidates(text string, all bool) (matches [][]int) {
	if all {
		return candidatePattern().FindAllStringSubmatchIndex(text, -1)
	}
	const hyphens = "-–—"
	for rest := text; strings.ContainsAny(rest, hyphens); rest = strings.TrimLeft(rest, hyphens) {
		rest = rest[strings.IndexAny(rest, hyphens):]
		if m := leadingCandidatePattern().FindStringSubmatchIndex(rest); m != nil {
			for i := range m {
				m[i] += len(text) - len(rest)
			}
			matches = append(matches, m)
		}
	}
	return matches
}

// parseBody parses an algorithm from its name onwards.
func parseBody(text string) (err error) {
	defer catch(&err)
	p := parser{scanner: *newScanner(text), alg: &algorithm{gotos: map[string]bool{}}, macros: map[string]*macro{}, budget: new(budget)}
	p.algorithm()
	return nil
}
