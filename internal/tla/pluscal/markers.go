package pluscal

import (
	"regexp"
	"strings"
	"sync"
)

// module is the text of a module, divided at the lines that enclose the translation.
type module struct {
	before, begin string
	translation   []string
	end, after    string
	eol           string
}

// marker returns the text before "BEGIN TRANSLATION" or "END TRANSLATION" in a line.
func marker(line, word string) (prefix string, found bool) {
	prefix, rest, found := strings.Cut(line, word+" ")
	return prefix, found && strings.HasPrefix(strings.TrimLeft(rest, " "), "TRANSLATION")
}

var translationStart = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`^\s*(\\\* .* col \d+ changed to |(CONSTANT defaultInitValue\s+)?(VARIABLES? +\w+(\s*,\s*\w+)*\s+)?(vars ==|\(\* define statement)|\W*END +TRANSLATION)`)
})

// beginsTranslation tells a BEGIN TRANSLATION line from a comment that mentions one,
// which pcal.trans does not. The marker either starts its line, or precedes a translation.
func beginsTranslation(line, rest string) bool {
	prefix, found := marker(line, "BEGIN")
	if _, both := marker(line, "END"); !found || both {
		return false
	}
	return !strings.ContainsFunc(prefix, func(r rune) bool { return r > '~' || r == '"' || isLetter(byte(r)) }) || translationStart().MatchString(rest)
}

// splitModule divides a text at the first pair of markers after the offset from.
func splitModule(text string, from int) module {
	m := module{before: text, eol: "\n"}
	if i := strings.IndexByte(text, '\n'); i > 0 && text[i-1] == '\r' {
		m.eol = "\r\n"
	}
	offset := from
	for line := range strings.Lines(text[from:]) {
		rest := text[offset+len(line):]
		switch _, ends := marker(line, "END"); {
		case beginsTranslation(line, rest):
			m.before, m.begin, m.translation, m.after = text[:offset], line, nil, rest
		case m.begin == "":
		case ends:
			m.end, m.after = line, rest
			return m
		default:
			m.translation = append(m.translation, strings.TrimRight(line, "\r\n"))
		}
		offset += len(line)
	}
	return m
}

// checkMarkers fails unless a translation can replace the lines between the markers.
// The algorithm starts at the given offset of the text.
func (m *module) checkMarkers(text string, algorithm int) {
	switch at := positionOf(m.before, len(m.before)); {
	case m.begin == "":
	case m.end == "":
		failAt(at, `no "\* END TRANSLATION" line follows this line; add one after the translation`)
	case algorithm > len(m.before) && algorithm < len(text)-len(m.after):
		failAt(at, `the algorithm is between this line and "END TRANSLATION", so a translation would replace it; move both lines below the algorithm`)
	}
}

// hasTranslation reports whether anything but comments follows the BEGIN TRANSLATION line in the module.
func (m module) hasTranslation() bool {
	s := newScanner(strings.Join(m.translation, "\n"))
	err := func() (err error) {
		defer catch(&err)
		s.skipSpace()
		return nil
	}()
	return err != nil || s.rest != "" && !strings.HasPrefix(s.rest, "====")
}

func (m module) stored() string { return strings.Join(m.translation, "\n") }

// isGenerated reports whether the old translation is empty or has its original checksum.
func (m *module) isGenerated() bool {
	text := strings.Join(m.translation, "")
	sums := checksumPattern().FindStringSubmatch(m.begin)
	return strings.TrimSpace(text) == "" || sums != nil && sums[2] == checksum(text)
}

// insertMarkers makes room for a first translation after the comment that
// contains the algorithm. The algorithm ends at the given offset.
func (m *module) insertMarkers(offset int) {
	text := m.before
	n := commentEnd(text[offset:])
	if n < 0 {
		failAt(positionOf(text, offset), `no "*)" follows the algorithm; put the algorithm in a comment, between "(*" and "*)"`)
	}
	offset += n
	line, after, _ := strings.Cut(text[offset:], "\n")
	if strings.TrimSpace(line) != "" {
		failAt(positionOf(text, offset), `text follows the "*)" that ends the algorithm's comment; move it to the next line`)
	}
	m.before, m.after = text[:offset]+strings.TrimSuffix(line, "\r")+m.eol, after
	m.begin, m.end = `\* BEGIN TRANSLATION (chksum(pcal) = "0" /\ chksum(tla) = "0")`+m.eol, `\* END TRANSLATION `+m.eol
}

var checksumPattern = sync.OnceValue(func() *regexp.Regexp {
	const value = `\s*(?:=\s*"(\w*)"|\\in\s*STRING)\s*`
	return regexp.MustCompile(`(?i)TRANSLATION\s*\(\s*ch(?:ec)?ksum\(p(?:lus)?cal\)` + value + `/\\\s*ch(?:ec)?ksum\(tla\+?\)` + value + `\)`)
})

// withChecksums updates the checksums that a BEGIN TRANSLATION line has. It adds
// none, because removing a checksum is how users turn off the TLA+ tools' warnings.
func withChecksums(line, algorithm, translation string) string {
	m := checksumPattern().FindStringSubmatchIndex(line)
	if m != nil && m[4] >= 0 {
		line = line[:m[4]] + translation + line[m[5]:]
	}
	if m != nil && m[2] >= 0 {
		line = line[:m[2]] + algorithm + line[m[3]:]
	}
	return line
}
