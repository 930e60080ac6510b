package widen

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/traces/explanation/page"
)

// Told is a result for its readers.
type Told struct {
	*Result

	// Command explores with these budgets, checking a property if one is named.
	// TriedCommand shows what a failure on record does.
	Command      func(raised []Raise, property string) string
	TriedCommand func(t *Tried) string
}

// words are raised budgets as a table has them.
func words(raised []Raise) string {
	if len(raised) == 0 {
		return "the original bounds"
	}
	text := make([]string, len(raised))
	for i, r := range raised {
		text[i] = fmt.Sprintf("%s=%d", r.Constant, r.To)
	}
	return strings.Join(text, " ")
}

// Words are what a run covered, on a line.
func (r Run) Words() string {
	return fmt.Sprintf("%s: %d states, %s", words(r.Raised), r.States, r.found())
}

// found is what came of a run.
func (r Run) found() string {
	switch {
	case len(r.Broken) > 0:
		return "violates " + strings.Join(r.Broken, ", ")
	case r.Whole:
		return "no violation"
	}
	return "no violation so far"
}

// Words are what came of a failure on record, on a line.
func (t *Tried) Words() string {
	return fmt.Sprintf("%s: %d states, %s %s", t.Name, t.Visited, t.Property, t.became())
}

// became is what came of it.
func (t *Tried) became() string {
	switch {
	case t.Found():
		return fmt.Sprintf("%s (%s)", page.Fails, english.Count(t.Length()-1, "step"))
	case t.Refused != "":
		return "cannot be checked: " + t.Refused
	case t.Whole:
		return fmt.Sprintf("not reproduced (all %d states checked)", t.Visited)
	}
	return string(page.Incomplete)
}

// Text writes what came of what is on record, the table of what was covered, then what
// breaks with the least raised, and the command for each. Only a verbose text has that table.
func (t *Told) Text(w io.Writer, verbose bool) error {
	var out page.Writer
	out.Printf("\n--widen ran %s for more violations (%d states, %.0fs). It stopped because %s.\n",
		counted(t.runs(), "search", "searches"), t.States, t.Took.Seconds(), t.end())
	t.tried(&out)
	t.covered(&out, verbose)
	for _, b := range t.Breaks {
		out.Printf("\n%s is violated after %s with %s", b.Property, english.Count(b.Length-1, "step"), words(b.Raised))
		if command := t.Command(b.Raised, b.Property); command != "" {
			out.Printf(":\n  %s", command)
		}
		out.Printf("\n")
	}
	if ended := t.ended(); len(ended) > 0 {
		out.Printf("\nfinal bounds: %s\n", words(ended))
	}
	return out.Flush(w)
}

// runs counts those of failures on record, too, that were begun.
func (t *Told) runs() int {
	n := len(t.Runs)
	for _, s := range t.Tried {
		if s.Visited > 0 {
			n++
		}
	}
	return n
}

// tried writes what came of each failure on record: what breaks first, in the order in which
// it was tried.
func (t *Told) tried(out *page.Writer) {
	if len(t.Tried) == 0 {
		return
	}
	found, missed, refused := 0, 0, 0
	for i := range t.Tried {
		if s := &t.Tried[i]; s.Found() {
			found++
		} else if !s.Reached() {
			missed++
		} else if s.Refused != "" {
			refused++
		}
	}
	out.Printf("\n%s known for this protocol version: %d reproduced, %d incomplete",
		english.Count(len(t.Tried), "failure"), found, missed)
	if refused > 0 {
		out.Printf(", %d not checked", refused)
	}
	if rest := len(t.Tried) - found - missed - refused; rest > 0 {
		out.Printf(", %d not reproducible with these settings", rest)
	}
	out.Printf("\nEach row tries to reproduce a known failure, using the bounds of the spec that demonstrates it.\n\n")
	table := page.Table{{"known failure (spec)", "property", "result", "command to repeat the search"}}
	rank := func(s Tried) int { return slices.Index([]bool{s.Found(), !s.Reached(), true}, true) }
	for _, s := range slices.SortedStableFunc(slices.Values(t.Tried), func(a, b Tried) int { return rank(a) - rank(b) }) {
		name := s.Name
		if s.Cause != "" {
			name += " (" + s.Cause + ")"
		}
		table.Add(name, s.Property, s.became(), t.TriedCommand(&s))
	}
	out.Table("", table, 0)
}

func counted(n int, one, many string) string {
	if n == 1 {
		many = one
	}
	return fmt.Sprintf("%d %s", n, many)
}

// covered is the table of runs with more of some budgets.
func (t *Told) covered(out *page.Writer, verbose bool) {
	table, cut := page.Table{{}, {"bounds", "states", "result"}}, len(t.Runs)
	for _, r := range t.Runs {
		if r.Whole || len(r.Broken) > 0 {
			table.Add(words(r.Raised), r.States, r.found())
			cut--
		}
	}
	if verbose && cut < len(t.Runs) {
		out.Table("", table, 0)
	}
	if cut > 0 {
		out.Printf("\n%s too large to finish; the explored states contain no violation\n",
			counted(cut, "search with higher bounds was", "searches with higher bounds were"))
	}
}

// end is why it ended.
func (t *Told) end() string {
	switch {
	case len(t.Open) == 0 && t.runs() == 0:
		return "every property was already decided"
	case len(t.Open) == 0:
		return "every property is violated"
	case t.Spent && t.Left > 0:
		return fmt.Sprintf("it reached the time or state limit, leaving %s unfinished", counted(t.Left, "search", "searches"))
	case len(t.Open) == len(t.Idle):
		return fmt.Sprintf("higher bounds cannot change the result for %s", strings.Join(t.Idle, ", "))
	case t.Left > 0:
		return fmt.Sprintf("the memory or depth limit was too low for %s", counted(t.Left, "search", "searches"))
	}
	return "no bound can be raised to reach more states"
}

// ended are the budgets of the largest run that saw its whole space and in which
// nothing broke; those of 0 are left out.
func (t *Told) ended() (budgets []Raise) {
	var last *Run
	for i := range t.Runs {
		if r := &t.Runs[i]; r.Whole && len(r.Broken) == 0 && (last == nil || r.States >= last.States) {
			last = r
		}
	}
	for _, b := range t.First {
		if last != nil {
			if i := slices.IndexFunc(last.Raised, func(r Raise) bool { return r.Constant == b.Constant }); i >= 0 {
				b = last.Raised[i]
			}
		}
		if b.To > 0 {
			budgets = append(budgets, b)
		}
	}
	return budgets
}
