package tell

import (
	"mc/traces"
	"mc/traces/explanation"
)

// Step returns the text that [Text] prints for step i of f, or for the initial state if i is 0. The
// text of the last step ends with the violation. Use it to show a trace one step at a time.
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

// Pair returns a detailed description of step i in both runs of a comparison. The text of the last
// step ends with the result of the comparison. Use it to show a comparison one step at a time.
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

// State returns every value in the view after step i of f, one per line. For a TLA+ trace, those
// are the variables, or the fields of the ALIAS.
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

// Wrap returns the sentences as indented paragraphs, wrapped at o.Width columns as in [Text].
func Wrap(sentences []string, o Options) string {
	t := newTeller(&traces.File{}, o)
	t.Wrap("  ", sentences...)
	return t.String()
}
