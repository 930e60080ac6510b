package kafkaconfig

// This file refuses a setting that looks right on a screen but that Kafka reads differently.

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// otherUsedSettings identify a node, locate its data or qualify a relevant setting.
var otherUsedSettings = slices.Concat(serverSettings, springAcks, []string{logDir, metadataDir, autoCreate})

// isUsed reports whether the value of a setting can affect an assessment.
func isUsed(name string) bool { return relevant(name) || slices.Contains(otherUsedSettings, name) }

func isInvisible(c rune) bool {
	return unicode.In(c, unicode.Cf, unicode.Z) && c != ' '
}

// visible removes the color codes and invisible characters that text from a terminal or a web page has.
func visible(text string) string {
	return strings.Map(func(c rune) rune {
		switch {
		case !isInvisible(c):
			return c
		case unicode.IsSpace(c):
			return ' '
		}
		return -1
	}, colorCode.ReplaceAllString(text, ""))
}

func hiddenError(at, name string) error {
	return fmt.Errorf("%s: an invisible character, such as a no-break space or a byte order mark, hides %s from Kafka; "+
		"retype the line, and save the file as UTF-8 without a byte order mark", at, name)
}

// checkVisible checks the text of a manifest, a script or an environment file.
func checkVisible(file, text string) error {
	for i, line := range strings.Split(text, "\n") {
		if !strings.ContainsFunc(lineComment.ReplaceAllString(line, ""), isInvisible) {
			continue
		}
		for _, c := range findClues(visible(line), "") {
			isSetting := settingNamed(c.subject) != nil && c.value != "" && resemble(c.word).exact
			if isSetting && !isIntact(line, c) {
				return hiddenError(place(file, i+1), c.word)
			}
		}
	}
	return nil
}

// isIntact reports whether a line has a definition with no invisible character in it or next to it.
func isIntact(line string, c clue) bool {
	const gap, other = `[ \t"']*`, `[^\s\pZ\p{Cf}"']`
	definition := regexp.QuoteMeta(c.word) + `[ \t"'=:]+` + regexp.QuoteMeta(c.value)
	return regexp.MustCompile(`(?i)(^|` + other + `)` + gap + definition + gap + `(\r?$|` + other + `)`).MatchString(line)
}

// checkProperty checks a setting of a properties file. Java reads each byte as one character,
// so an invisible character can be any run of bytes outside printable ASCII.
func checkProperty(p Property) error {
	unprintable := func(c rune) bool { return c != '\t' && (c < ' ' || c > '~') }
	value, _, _ := strings.Cut(p.Value, "#") // A comment after the value has its own error.
	value = strings.TrimRight(value, "\f\v") // Kafka trims a value.
	if relevant(p.Name) && strings.ContainsFunc(value, unprintable) {
		return fmt.Errorf("%s: an invisible character or a character outside ASCII is part of the value of %s; retype the line", p.Place, p.Name)
	}
	if !strings.ContainsFunc(p.Name, unprintable) {
		return nil
	}
	parts := strings.FieldsFunc(colorCode.ReplaceAllString(p.Name+" "+p.Value, "\x1b"), unprintable)
	for _, separator := range []string{"", " "} {
		name, _, _ := strings.Cut(strings.TrimSpace(strings.Join(parts, separator)), " ")
		name, _, _ = strings.Cut(name, "=")
		if isUsed(name) {
			return hiddenError(p.Place, name)
		}
	}
	return nil
}
