package tell

import (
	"strings"

	"mc/traces"
)

// Details are what a step changed and the picture after it, as in Text but
// without indent; of the start, what it shows. They are for texts that have
// titles of their own.
func Details(f *traces.File, i int, o Options) string { return newTeller(f, o).details(i) }

func (t *teller) details(i int) string {
	f := t.f
	t.Reset()
	if i == 0 {
		t.fields(f.Start.View)
	} else {
		t.changes(f.Steps[i-1].Changes)
	}
	t.scene(i)
	t.picture(i)
	var out strings.Builder
	for line := range strings.Lines(t.String()) {
		out.WriteString(strings.TrimPrefix(line, "     "))
	}
	return out.String()
}
