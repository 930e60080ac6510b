package main

import (
	"html"
	"strings"
	"testing"

	"mc/internal/teaching/lesson"
	"mc/internal/test/testtier"
)

// TestLessonDiagrams checks that every format shows the state that explains each KIP.
func TestLessonDiagrams(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	book := lessons(t)
	for name, wanted := range map[string][]string{
		"kip-101": {"b2's epoch cache (epoch:start offset): 0:0", "message from b2 to b1: OffsetsForLeaderEpoch", "message from b1 to b2: OffsetsForLeaderEpoch"},
		"kip-497": {"b1's ISR: {b1}", "b1's maximal ISR: {b1, b2}", "b1's pending ISR change: ", "controller's AlterPartition in flight: "},
		"kip-966": {"controller's ISR: {b1, b3}", "controller's ELR: {}", "controller's ELR: {b3} (was {})"},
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
