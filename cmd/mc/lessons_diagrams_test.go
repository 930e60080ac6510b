package main

import (
	"html"
	"strings"
	"testing"

	"mc/run/lesson"
)

// TestLessonDiagrams checks that every format shows the state that explains each KIP.
func TestLessonDiagrams(t *testing.T) {
	t.Parallel()
	book := lessons(t)
	for name, wanted := range map[string][]string{
		"kip-101": {"epoch cache at b2: 0:0", "message b2 → b1: OffsetsForLeaderEpoch", "message b1 → b2: OffsetsForLeaderEpoch"},
		"kip-497": {"ISR at b1: {b1}", "maximal ISR at b1: {b1, b2}", "pending ISR change at b1: ", "AlterPartition at controller: "},
		"kip-966": {"ISR at controller: {b1, b3}", "ELR at controller: {}", "ELR at controller: {b3} (was {})"},
	} {
		l, ok := book.Find(name)
		if !ok {
			t.Fatalf("no lesson %s", name)
		}
		told, err := book.Tell(l, 0)
		if err != nil {
			t.Fatal(err)
		}
		var terminal, handout strings.Builder
		if err := (&lesson.Teller{Out: &terminal}).Tell(told); err != nil {
			t.Fatal(err)
		}
		if err := lesson.Print(&handout, told); err != nil {
			t.Fatal(err)
		}
		for format, text := range map[string]string{
			"terminal": terminal.String(), "HTML": html.UnescapeString(handout.String()), "Markdown": lessonPage(t, told, map[string]string{}),
		} {
			for _, want := range wanted {
				if !strings.Contains(text, want) {
					t.Errorf("%s, %s: missing %q", name, format, want)
				}
			}
		}
	}
}
