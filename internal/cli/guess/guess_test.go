package guess

import (
	"strings"
	"testing"
)

func TestBest(t *testing.T) {
	flag := func(name, synonyms, help string) Choice {
		return Choice{Text: name, Names: []string{name}, Synonyms: strings.Fields(synonyms), Help: help}
	}
	choices := []Choice{
		flag("mode", "", "Select a design"), flag("replicas", "nodes", ""), flag("as", "", "Select a version"), flag("dir", "", "Select a directory"),
		flag("max-depth", "", ""), flag("max-states", "", ""), flag("crashes", "faults", ""), flag("power-failures", "faults", ""),
		flag("format", "", "Write text or SVG"), flag("min-isr", "", ""), flag("isr_update", "", ""),
	}
	for guess, want := range map[string]string{
		"--MODE": "mode", "--max_depth": "max-depth", "--maxdepth": "max-depth", "--crash": "crashes", // the same words
		"--node": "replicas", "--faults": "crashes power-failures", // A synonym beats a typing error.
		"--mdoe": "mode", "--replcas": "replicas", "--rep": "replicas",
		"--depth": "max-depth", "--max-crashes": "crashes", "--isr": "min-isr", "--svg": "format",
		"--acks": "", "--elr": "", "--max-size": "", "--select": "", "--": "", "-x": "", "--größe": "",
	} {
		var got []string
		for _, c := range Best(guess, choices) {
			got = append(got, c.Text)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("Best(%q) = %q, want %q", guess, got, want)
		}
	}
}
