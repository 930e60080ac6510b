package ci

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf16"

	"mc/internal/report/judge"
)

// maxAnnotation is the number of characters of a message that GitHub's runner keeps.
const maxAnnotation = 4096

// annotations are the commands by which a step of GitHub's runners marks lines:
// https://docs.github.com/actions, "Workflow commands".
func annotations(w io.Writer, s *Suite) error {
	for _, c := range oncePerFailure(s.findings()) {
		if c.omission == judge.SkippedFairness { // It can hide no violation, and nearly every liveness check has it.
			continue
		}
		level, place := "error", ""
		if c.isHarmless {
			level = "notice"
		} else if c.state == open || c.state == observed {
			level = "warning"
		}
		if c.file != "" {
			place = "file=" + property(c.file) + ","
			if c.line > 0 {
				place += fmt.Sprintf("line=%d,", c.line)
			}
		}
		_, err := fmt.Fprintf(w, "::%s %stitle=%s::%s\n", level, place, property(c.title()), message(c.annotation()))
		if err != nil {
			return err
		}
	}
	summary := strings.Join(append([]string{s.Summary()}, s.warnings(isUnmarked)...), "\n")
	_, err := fmt.Fprintf(w, "::notice::%s\n", message(clip(summary, maxAnnotation, escapedSize)))
	return err
}

// annotation returns the text of c. An error stays whole if it fits as the runner counts: unescaped, in UTF-16.
func (c claim) annotation() string {
	if whole := c.said + "\n" + c.details; c.details != "" && len(utf16.Encode([]rune(whole))) <= maxAnnotation {
		return whole
	}
	return c.text(maxAnnotation, escapedSize)
}

// oncePerFailure removes the findings that only follow from a failure, and merges those
// that several specs report at one line. The summary still counts all of them.
func oncePerFailure(findings []claim) (kept []claim) {
	hasFailure := slices.ContainsFunc(findings, claim.isFailure)
	for _, c := range findings {
		isSkippedAfterFailure := hasFailure && c.of.Skipped && !c.isWarning
		if c.state == skipped || isSkippedAfterFailure {
			continue
		}
		if i := slices.IndexFunc(kept, c.repeats); i >= 0 {
			kept[i].said += "\nAlso fails: " + c.title()
		} else {
			kept = append(kept, c)
		}
	}
	return kept
}

func (c claim) isFailure() bool { return c.state >= unmet && !c.of.Skipped }

// repeats reports whether another spec has the same failure at the same line.
func (c claim) repeats(other claim) bool {
	if c.file == "" || c.line == 0 {
		return false
	}
	samePlace := c.file == other.file && c.line == other.line
	sameKind := c.isFailure() && c.state == other.state && c.name == other.name
	return samePlace && sameKind && c.of.Name != other.of.Name
}

// message is the text of a command, which is one line.
func message(text string) string {
	return strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A").Replace(strings.TrimRight(text, "\n"))
}

func escapedSize(text string) int { return len(message(text+".")) - 1 }

// property is a value before the text.
func property(text string) string {
	return strings.NewReplacer(":", "%3A", ",", "%2C").Replace(message(text))
}
