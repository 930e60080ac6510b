package tell

import (
	"mc/traces"
	"mc/traces/explanation"
)

// Step tells step i of f alone, the start if it is 0; after the last the
// property that is broken.
func Step(f *traces.File, i int, o Options) string {
	t := tellerOf(explanation.OfTrace(f), o)
	if i == 0 {
		t.start()
	} else {
		t.step(i)
	}
	if t.watchLines(i); i == len(f.Steps) {
		t.end()
	}
	return t.String()
}

// Pair prints one step of a comparison in detail. The answer follows the last step.
func Pair(c *traces.Comparison, i int, o Options) string {
	x := explanation.Compare(c)
	t := pairTeller(c, o)
	t.pair(x, i, true)
	if t.watchLines(i); i == len(c.Pairs)-1 {
		t.line("")
		t.answer(x)
	}
	return t.String()
}

// State lists everything that the view shows after step i.
func State(f *traces.File, i int, o Options) string {
	t := newTeller(f, o)
	if f.Source != nil {
		t.variables(f.Frame(i).View)
		return t.String()
	}
	for _, lane := range f.Frame(i).View.Lanes {
		for _, row := range Rows(lane, lane) {
			t.Paragraph("     ", lane.Name+": "+row.Name+" "+t.value(row.Is))
		}
	}
	return t.String()
}

// Wrap breaks sentences into lines as Text does.
func Wrap(sentences []string, o Options) string {
	t := newTeller(&traces.File{}, o)
	t.Wrap("  ", sentences...)
	return t.String()
}
