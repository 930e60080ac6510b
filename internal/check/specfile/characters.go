package specfile

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

var characterNames = map[rune]string{
	'\t': "a tab", '\f': "a form feed", '\v': "a vertical tab",
	0x00a0: "a no-break space", 0x00ad: "a soft hyphen", 0x2002: "an en space", 0x2003: "an em space",
	0x2009: "a thin space", 0x200b: "a zero-width space", 0x2028: "a line separator",
	0x202f: "a narrow no-break space", 0x3000: "an ideographic space", 0xfeff: "a byte order mark",
	0xff1a: "a full-width colon",
}

// deceptive reports whether r is invisible or only looks like YAML syntax.
func deceptive(r rune) bool {
	return r != ' ' && (characterNames[r] != "" || unicode.In(r, unicode.Z, unicode.Cc, unicode.Cf))
}

// describeCharacter names the first character of text and gives the remedy.
func describeCharacter(text string) string {
	r, _ := utf8.DecodeRuneInString(text)
	remedy := "remove it"
	if unicode.IsSpace(r) {
		remedy = "use ordinary spaces instead"
	} else if unicode.IsPunct(r) {
		remedy = "use an ASCII colon instead"
	}
	return fmt.Sprintf("the line contains %s (%U); %s", cmp.Or(characterNames[r], "an invisible character"), r, remedy)
}

var (
	// freeText matches quoted strings, comments and prose, where any character is valid.
	freeText = regexp.MustCompile(`"(\\.|[^"\\])*"|'[^']*'|(^|\s+)#.*|^(title|doc|about): .*`)
	// blockHeader matches a line that starts a block scalar.
	blockHeader = regexp.MustCompile(`[:-] +[|>][-+\d]*\s*(#.*)?$`)
)

// indexDeceptive returns the offset of the first deceptive character outside the
// free text of a line, or -1.
func indexDeceptive(line string) int {
	masked := freeText.ReplaceAllStringFunc(line, func(text string) string { return strings.Repeat(" ", len(text)) })
	return strings.IndexFunc(masked, deceptive)
}

// characterHint returns a suffix for the message of p that names a deceptive
// character in its line, or "".
func (p *Problem) characterHint() string {
	if i := indexDeceptive(p.Place.Excerpt); i >= 0 && !p.namesCharacter {
		return "; " + describeCharacter(p.Place.Excerpt[i:])
	}
	return ""
}

// nameMisplacedCharacter adds the likely cause to problems reported on other lines.
func (d *decoder) nameMisplacedCharacter() {
	if len(d.problems) == 0 {
		return
	}
	cause := misplacedCharacter(d.file, d.lines)
	if cause != nil && !slices.ContainsFunc(d.problems, func(p *Problem) bool { return p.Place.Line == cause.Place.Line }) {
		d.problems = append(d.problems, cause)
	}
}

// misplacedCharacter returns the deceptive character that is the likely cause of a
// syntax error, or nil. The parser often reports such an error on another line.
func misplacedCharacter(file string, lines []string) *Problem {
	block := -1 // The indentation of the line that started the current block scalar.
	for n, line := range lines {
		indent := len(line) - len(strings.TrimLeft(line, " "))
		if line == "" || block >= 0 && indent > block {
			continue
		}
		if block = -1; blockHeader.MatchString(line) {
			block = indent
		}
		// YAML allows a tab anywhere but in indentation.
		if i := indexDeceptive(line); i >= 0 && (line[i] != '\t' || i == indent) {
			place := Place{File: file, Line: n + 1, Column: utf8.RuneCountInString(line[:i]) + 1, Excerpt: line}
			return &Problem{Place: place, Message: "invalid YAML: " + describeCharacter(line[i:]), namesCharacter: true}
		}
	}
	return nil
}
