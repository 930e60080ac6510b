package main

import (
	"os"
	"strings"
	"testing"

	"mc/internal/teaching/lesson"
	"mc/internal/test/testtier"
)

// The README, the first guide, the first lesson and the start page's table have the same names.
func TestIntroductionsShareTheirWords(t *testing.T) {
	words := []string{
		"Committed offsets are never lost",
		"The high watermark never exceeds an ISR member's log end offset",
		"Replicas never disagree below their high watermarks",
		"legacy mode", "elr mode", "crash", "power failure",
	}
	for _, file := range []string{"README.md", "docs/getting-started.md", "specs/lessons/words.yml", "specs/help/compare.json"} {
		text, err := os.ReadFile("../../../" + file)
		if err != nil {
			t.Fatal(err)
		}
		for _, word := range words {
			if !strings.Contains(oneLine(string(text)), word) {
				t.Errorf("%s lacks %q", file, word)
			}
		}
	}
}

func TestLessonsNameTheViolatedGuarantee(t *testing.T) {
	testtier.Long(t)
	book, err := lesson.Open(shipped)
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range book.Lessons[1:] { // The first lesson violates nothing.
		if text := oneLine(viewOutput(t, "learn --all "+l.Name)); !strings.Contains(text, `the guarantee "Committed offsets are never lost" (committed-on-leader)`) {
			t.Errorf("the lesson %s does not name the guarantee:\n%s", l.Name, text)
		}
	}
}
