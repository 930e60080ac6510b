package report

// This file words the results of a spec's grid.

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/base/term"
	"mc/model"
)

// GridPoint is the result of a search with some of the spec's constants replaced.
type GridPoint struct {
	Changes  []Key         `json:"changes"`
	Verdict  model.Verdict `json:"verdict"`
	States   uint64        `json:"states"`
	Seconds  float64       `json:"seconds"`
	Reported bool          `json:"reported,omitempty"` // the report's Outcome is that of this search
	Unfired  []string      `json:"-"`                  // see [Report.Unfired]
}

// String returns the constants of the point.
func (p GridPoint) String() string { return term.Visible(changesText(p.Changes)) }

func changesText(keys []Key) string {
	var words []string
	for _, k := range keys {
		words = append(words, k.Name+"="+k.Value)
	}
	return strings.Join(words, " ")
}

// gridInLine says to which points of the grid the verdict applies.
func (r *Report) gridInLine() string {
	if i := slices.IndexFunc(r.Grid, func(p GridPoint) bool { return p.Reported }); i >= 0 {
		return "; at the grid point " + r.Grid[i].String()
	}
	if len(r.Grid) == 0 || !r.propertiesMet() {
		return ""
	}
	return "; also at " + english.Count(len(r.Grid), "grid point")
}

// work returns the states and the time of the reported search and the grid together.
func (r *Report) work() (states uint64, seconds float64) {
	states, seconds = r.Outcome.States.Distinct, r.Outcome.Run.Seconds
	for _, p := range r.Grid {
		if !p.Reported {
			states, seconds = states+p.States, seconds+p.Seconds
		}
	}
	return states, seconds
}

// grid prints the size of the grid and each of its points in a verbose report.
func (t *writer) grid() {
	if len(t.Grid) == 0 || !t.style.Verbose {
		return
	}
	states, seconds := t.work()
	t.Printf("With the grid: %s, %.1fs\n", english.Count(states, "state"), seconds)
	for _, p := range t.Grid {
		t.Wrap("  ", fmt.Sprintf("%s: %s (%s, %.2fs)", p, p.Verdict, english.Count(p.States, "state"), p.Seconds))
	}
}
