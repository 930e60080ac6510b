package main

import (
	"slices"
	"strings"
	"testing"

	"mc/internal/test/testtier"
	"mc/model/view/stateview"
)

// TestStartPageEndings checks that each animation ends with no copy on one side, and a copy on every broker on the other.
// The divergence ends with different logs on the first side only.
func TestStartPageEndings(t *testing.T) {
	for _, tab := range startTabs(t) {
		for i, caption := range tab.Captions {
			if caption != "" && slices.Index(tab.Captions, caption) < i {
				t.Errorf("%s repeats the caption %q", tab.Name, caption)
			}
		}
		for i, side := range tab.Film.Sides {
			last := side.Frames[len(tab.Captions)-1].Picture
			nodes, diverges := last.Nodes, tab.Name == "kip-101-divergence"
			if last.Diverged != (diverges && i == 0) {
				t.Errorf("%s, %s: diverged is %t", tab.Name, side.Title, last.Diverged)
			}
			if !slices.ContainsFunc(nodes, func(n stateview.Node) bool { return n.Leader == stateview.Acting }) {
				t.Errorf("%s ends without a leader", side.Title)
			}
			for _, n := range nodes {
				if n.Log != nil && !diverges && (n.Off || n.Log.End != i || n.Log.Records[0].State != []string{stateview.Lost, stateview.Committed}[i]) {
					t.Errorf("%s: %s (%s) ends with the log %+v", side.Title, n.Name, n.Role, n.Log)
				}
			}
		}
	}
}

// TestExportedEndings checks the same for the exports, and that they state only what applies.
func TestExportedEndings(t *testing.T) {
	testtier.Long(t)
	for command, texts := range map[string]map[string]bool{
		"kip-101 --as kip-101":                {"a on 0 of 2": true, "a on 2 of 2": true, "enables unclean": true, "1 unflushed": false},
		"kip-966 --as kip-966":                {"a on 0 of 3": true, "a on 3 of 3": true, "enables unclean": false, "1 unflushed": true, ">min ISR 2<": true},
		"kip-966 --set min_insync_replicas=3": {">min ISR 2<": true, "a on 3 of 3": false},
		"happy-path --as kip-101":             {"(continued)<": false},
	} {
		for _, format := range []string{"svg", "html"} {
			out := typed(t, "mc show lesson-"+command+" --format "+format, t.TempDir())
			for text, want := range texts {
				if strings.Contains(out, text) != want {
					t.Errorf("%s as %s: contains %q is %t", command, format, text, !want)
				}
			}
		}
	}
}
