package pluscal

import (
	"errors"
	"strings"
	"testing"
)

// compareText stands in for the comparison of syntax trees, which package resolve tests.
func compareText(stored, fresh string) string {
	if stored != fresh {
		return "the texts differ"
	}
	return ""
}

func TestProseIsNotAnAlgorithm(t *testing.T) {
	for _, text := range []string{"", `\* Start it with "--algorithm" or "--fair".`, `\* --fairness begin`, "(* --algorithm is the keyword *)"} {
		if _, err := Prepare(text, compareText, asWritten); !errors.Is(err, ErrNoAlgorithm) {
			t.Errorf("%q: got %v", text, err)
		}
	}
}

func TestLocate(t *testing.T) {
	stored := goldenModules(t)["Procedures.tla"] + "the end"
	for _, text := range []string{stored, withoutTranslation(stored)} {
		p, err := Prepare(text, compareText, asWritten)
		if err != nil {
			t.Fatal(err)
		}
		for translated, want := range map[string]string{
			"EXTENDS Integers":   "EXTENDS Integers",
			"the end":            "the end",
			"round[self] < 2":    "round < 2",
			"total + step[self]": "total + step",
			"total' = j":         "total := j",
			"pause(self) ==":     "pause:-",
		} {
			start := strings.Index(p.Text, translated)
			from, to := p.Locate(start, start+len(translated))
			if start < 0 || !strings.HasPrefix(text[from:], want) || to-from != len(want) && to != from {
				t.Errorf("%q is located at %q, want %q", translated, text[from:to], want)
			}
		}
	}
}

func TestMisspelledStartOfTranslatedAlgorithm(t *testing.T) {
	plain := "---- MODULE M ----\n" + smallAlgorithm + "====\n"
	for _, start := range []string{"-- algorithm", "--Algorithm", "-algorithm", "—algorithm", "-- fair algorithm"} {
		text := strings.Replace(translate(t, plain), "--algorithm", start, 1)
		if got := Unchecked(text); got < 0 || positionOf(text, got).Line != 2 || MarkerHint(text) == "" {
			t.Errorf("%s: got the offset %d and the hint %q", start, got, MarkerHint(text))
		}
		if got := Unchecked(strings.Replace(plain, "--algorithm", start, 1)); got < 0 {
			t.Errorf("%s without a translation: got the offset %d", start, got)
		}
	}
}

func asWritten(*Difference) Side { return Translation }
