package syntax

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mc/internal/tla/corpustest"
)

func TestMisalignedBullets(t *testing.T) {
	for _, c := range []struct {
		name, text string
		line       int // of the bullet in text, or 0
	}{
		{"aligned", "A == \\/ \\E m \\in S : W(m)\n     \\/ E", 0},
		{"right, after a quantifier", "A == \\/ \\E m \\in S : W(m)\n      \\/ E\n     \\/ F", 2},
		{"left, after an implication", "A == /\\ a\n    /\\ p => q\n     /\\ b", 2},
		{"right, in an ELSE", "A == /\\ IF p THEN a ELSE b\n       /\\ c", 2},
		{"right, after an implication", "A == /\\ a\n     /\\ p => q\n      /\\ b", 3},
		{"first bullet", "A ==  /\\ a\n     /\\ b\n     /\\ p => q", 2},
		{"inner list", "A == /\\ \\/ a\n        \\/ \\A x \\in S : b\n         \\/ c\n     /\\ d", 3},
		{"same grouping", "A == /\\ a\n      /\\ b\n    /\\ c", 0},
		{"continuation of an item", "A == /\\ \\E m \\in S : W(m)\n            /\\ E", 0},
		{"on the same line", "A == /\\ p => q /\\ b", 0},
		{"in parentheses", "A == /\\ (p => q\n      /\\ b)", 0},
		{"list of another definition", "A == /\\ a\nB ==  p => q\n      /\\ b", 0},
		{"uses the bound identifier", "A == /\\ \\E m \\in S : W(m)\n      /\\ E(m)", 0},
	} {
		for _, newline := range []string{"\n", "\r\n"} {
			m, err := Parse(file(strings.ReplaceAll("---- MODULE M ----\n"+c.text+"\n====", "\n", newline)))
			if err != nil {
				t.Fatalf("%s: %v", c.name, err)
			}
			got := 0
			if len(m.Misaligned) > 0 {
				got = m.Misaligned[0].Bullet.Position().Line - 1
			}
			if got != c.line {
				t.Errorf("%s: the misaligned bullet is in line %d, want %d", c.name, got, c.line)
			}
		}
	}
}

// TestCorpusBullets lists every warning in the public specifications, so that a noisy rule fails.
func TestCorpusBullets(t *testing.T) {
	var got []string
	files := corpustest.Files(t, ".", ".tla")
	for _, f := range files {
		if m, err := Parse(f); err == nil {
			for _, b := range m.Misaligned {
				got = append(got, fmt.Sprintf("%s:%d", filepath.Base(f.Name), b.Bullet.Position().Line))
			}
		}
	}
	if slices.Sort(got); !slices.Equal(got, []string{"C.tla:61"}) {
		t.Errorf("misaligned bullets in %d files: %q", len(files), got)
	}
}
