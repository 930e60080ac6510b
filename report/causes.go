package report

// This file prints the violations of a check grouped by their cause.

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"mc/internal/wording"
	"mc/model"
	"mc/term"
	"mc/traces"
	"mc/traces/tell"
)

// Cause is a group of counterexamples that changes of the same constants remove.
type Cause struct {
	Kind       string   `json:"kind"` // a Diagnosis.Kind, or "unknown"
	Ticket     string   `json:"ticket,omitempty"`
	Summary    string   `json:"summary"`
	Impact     string   `json:"impact,omitempty"` // the worst among Properties
	Properties []string `json:"properties"`

	// The other fields describe one counterexample with that impact.
	Faults  map[string]int `json:"faults"`             // the events that it needs, by bound
	Version string         `json:"version,omitempty"`  // the fix, if it is a whole version
	Keys    []Key          `json:"keys,omitempty"`     // the fix otherwise
	FixedIn []string       `json:"fixed_in,omitempty"` // the first release with the fix on each branch
	Partial bool           `json:"partial,omitempty"`  // the property is still violated in another way with the fix
	Command string         `json:"command,omitempty"`
	Trace   *traces.File   `json:"-"`
}

// Grouped reports whether the text lists causes instead of properties. Counts of
// violations belong to properties, so a search that has them is not grouped.
func (r *Report) Grouped() bool {
	counted := slices.ContainsFunc(r.Outcome.Properties, func(p Property) bool { return p.Breaks != nil })
	return len(r.Causes) > 0 && (r.TracePrinted || r.Outcome.violations() > 1 && !counted)
}

// causeHeadings has the heading for each kind of cause.
var causeHeadings = map[string]string{
	"fixed-bug":   "Bugs that later versions fix",
	"version":     "Bugs that later versions fix",
	"unfixed-bug": "Known bugs without a released fix",
	"finding":     "Bugs " + wording.FoundByMC,
	"setting":     "Settings",
	"unknown":     "No known cause",
}

// detailedCauses is the number of causes that the short form describes in full.
const detailedCauses = 7

// causes prints the causes under their headings, in the order of each heading's first cause.
// The short form describes the first cause of every heading, then the others as space allows.
func (t *writer) causes() {
	var headings []string
	detailed := map[int]bool{}
	for i, c := range t.Causes {
		if heading := causeHeadings[c.Kind]; !slices.Contains(headings, heading) {
			headings, detailed[i] = append(headings, heading), true
		}
	}
	for i := 0; i < len(t.Causes) && (len(detailed) < detailedCauses || t.style.Verbose); i++ {
		detailed[i] = true
	}
	t.workingFixes()
	t.printf("The violations in this version have %s.\n", plural(len(t.Causes), "cause"))
	for _, heading := range headings {
		t.printf("%s:\n", heading)
		var more []string
		for i, c := range t.Causes {
			switch {
			case causeHeadings[c.Kind] != heading:
			case detailed[i]:
				t.cause(c)
			default:
				more = append(more, cmp.Or(c.Ticket, c.change(t.Outcome.Model)))
			}
		}
		if more != nil {
			t.row("* ", with(fmt.Sprintf("%d more: %s", len(more), strings.Join(more, ", ")), t.Advice.Rules))
		}
	}
}

// cause prints one cause. Commands are never wrapped, so they can be copied.
func (t *writer) cause(c Cause) {
	name := t.Outcome.Model
	text := c.Summary + "."
	if c.Ticket != "" {
		text = c.Ticket + ": " + text
	}
	if c.Impact != "" {
		text += " Impact: " + wording.Impact(name, c.Impact) + "."
	}
	text += " Needs " + c.faults(name) + "."
	switch change := c.change(name); {
	case c.Partial && c.FixedIn != nil:
		text += " Version " + c.FixedIn[0] + " removes this trace, but others remain."
	case c.FixedIn != nil:
		text += " Fixed in " + listed(c.FixedIn) + "."
	case c.Kind == "finding":
		text += " Proposed fix: " + change + "."
	case c.Kind == "unfixed-bug":
		text += " The model avoids it with " + change + "."
	case c.Keys != nil && t.Outcome.has(c.Keys): // Only a search with wider bounds lacked the setting.
		text += " This check already has " + change + ", which prevents it."
	case change != "":
		text += " Fix: " + change + "."
	}
	if t.style.Verbose {
		text += " Violates " + listed(c.Properties) + "."
	}
	t.row("* ", text)
	if c.Command != "" {
		t.printf("    %s\n", c.Command)
	}
}

// has reports whether the run's constants already have all these values.
func (o *Outcome) has(keys []Key) bool {
	return !slices.ContainsFunc(keys, func(k Key) bool {
		return !slices.ContainsFunc(o.Constants, func(c Setting) bool { return c.Name == k.Name && c.Text == k.Value })
	})
}

func (c Cause) change(modelName string) string {
	if c.Version != "" {
		return "version " + c.Version
	}
	return strings.Join(assignments(modelName, c.Keys), " ")
}

func (c Cause) faults(modelName string) string {
	var counts []string
	for bound, n := range c.Faults {
		count := wording.Setting(modelName, bound, fmt.Sprint(n))
		if nouns := wording.Counts(modelName, []string{fmt.Sprintf("%s <= %d", bound, n)}); nouns != nil {
			count = nouns[0]
		}
		counts = append(counts, count)
	}
	if counts == nil {
		return "no faults"
	}
	slices.Sort(counts)
	return listed(counts)
}

// workingFixes names the earlier bugs that this version has fixed.
func (t *writer) workingFixes() {
	if len(t.Includes) == 0 {
		return
	}
	text := "Fixes included since the oldest modeled version: " + listed(t.Includes) + "."
	others := slices.DeleteFunc(slices.Clone(t.Fixed), func(ref string) bool { return slices.Contains(t.Includes, ref) })
	if len(others) > 0 && t.style.Verbose {
		text += " Exhaustive searches also confirm these fixes: " + listed(others) + "."
	} else if len(others) > 0 {
		text += " " + with(fmt.Sprintf("Exhaustive searches confirm %d other fixes", len(others)), t.Advice.Rules) + "."
	}
	t.labeled(text)
}

// Interim prints the counterexample of the first cause while the search for others continues.
func (r *Report) Interim(w io.Writer, style Style) error {
	t, c := &writer{Report: r, style: style}, r.Causes[0]
	verdict := fmt.Sprintf("%s violated (%s)", c.Properties[0], wording.Impact(r.Outcome.Model, c.Impact))
	t.printf("%s: %s; searching for other causes\n", style.paint(term.Bold, strings.TrimSpace(r.Subject.Name+" "+r.Subject.Changed)), style.paint(term.BoldRed, verdict))
	t.workingFixes()
	t.printf("\n")
	o := tell.Options{Color: style.Color, Width: style.Width, Unicode: true, Unfolded: true}
	if r.Advice.Compare != nil && c.Trace.Closed != nil {
		o.Compare = r.Advice.Compare(r, c.Trace)
	}
	if err := tell.Brief(&t.out, c.Trace, o); err != nil {
		return err
	}
	_, err := fmt.Fprintln(w, t.out.String())
	return err
}

// omitted summarizes what the short form of a grouped report leaves out.
func (t *writer) omitted() {
	text := with("Properties that hold were checked only within bounds", t.Advice.Rules) + "."
	if !slices.ContainsFunc(t.Outcome.Properties, func(p Property) bool { return p.Verdict != model.Violated }) {
		text = ""
	}
	if len(t.Beyond) > 0 {
		text += " " + with(fmt.Sprintf("The bounds and settings of this check exclude %s", plural(len(t.Beyond), "known violation")), t.Advice.Rules) + "."
	}
	t.wrap("", strings.TrimSpace(text))
}
