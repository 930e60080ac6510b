package pluscal

// This file tells an algorithm that mc does not translate from prose about algorithms.

import (
	"regexp"
	"strings"
	"sync"
)

// maxCandidates limits the places at which Unchecked tries to parse an algorithm.
const maxCandidates = 1000

var (
	// The groups of candidatePattern are the hyphens, the keyword in any spelling, and the name.
	candidatePattern = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`([-–—]*)[ \t]*(?i:fair\s*)?((?i:a[a-z]{0,3}[gl][a-z]{0,8}))\s+(\w+)\s*(?:\{|\(\*|\\\*|(?:variables?|define|macro|procedure|fair|process|begin)\b)`)
	})
	looseMarkerPattern = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`(?im)^[\W_]*(?:BEGIN|END)[\W_]*TRANSLATION|chksum\(pcal\)`)
	})
)

// Unchecked returns the offset of an algorithm, however its keyword is spelled, or -1. It is for
// a module that is checked without a translation that Prepare made or compared. An algorithm
// without hyphens counts only if the module has a trace of a translation.
func Unchecked(text string) int {
	translated := looseMarkerPattern().MatchString(text)
	for _, m := range candidatePattern().FindAllStringSubmatchIndex(text, maxCandidates) {
		if m[2] == m[3] && !translated {
			continue
		}
		body := text[m[6]:]
		if end := commentEnd(body); end >= 0 {
			body = body[:end]
		}
		// An algorithm with a syntax error still differs from prose by its statements.
		statements := strings.Contains(body, ":=") || translated && m[2] < m[3] && strings.Contains(body, ";")
		if statements && strings.EqualFold(text[m[4]:m[5]], "algorithm") || parseBody(body) == nil {
			return m[0]
		}
	}
	return -1
}

// parseBody parses an algorithm from its name onwards.
func parseBody(text string) (err error) {
	defer catch(&err)
	p := parser{scanner: *newScanner(text), alg: &algorithm{gotos: map[string]bool{}}, macros: map[string]*macro{}, budget: new(budget)}
	p.algorithm()
	return nil
}
