package report

// This file prints the violations of a check grouped by their cause.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/model/profile/wording"
	"mc/traces"
	"mc/traces/explanation/page"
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

	Settings []Key  `json:"settings,omitempty"` // the sizes and settings that it needs, if the check has others
	File     string `json:"file,omitempty"`     // the saved trace
}

// Grouped reports whether the text lists causes instead of properties. Counts of
// violations belong to properties, so a search that has them is not grouped.
func (r *Report) Grouped() bool {
	counted := slices.ContainsFunc(r.Outcome.Properties, func(p Property) bool { return p.Breaks != nil })
	return len(r.Causes) > 0 && (r.TracePrinted || r.Outcome.violations() > 1 && !counted)
}

// byCause reports whether the causes replace the rows of the violated properties.
func (t *writer) byCause() bool {
	const mostViolations = 4
	return t.Grouped() && !t.style.Verbose && (t.TracePrinted || t.ViolatedBeyond || t.Outcome.violations() > mostViolations)
}

// causeRows returns a row for each cause.
func (t *writer) causeRows() (rows []page.Row) {
	for _, c := range t.Causes {
		row := page.Row{Verdict: page.Fails, Text: t.cause(c)}
		if t.style.Verbose {
			row.Text += " Violates " + listed(c.Properties) + ".\n" + c.Command
		}
		if t.byCause() || t.Grouped() && t.style.Verbose {
			rows = append(rows, row)
		}
	}
	return rows
}

// cause describes a cause, its impact, the faults that it needs, and its fix.
func (t *writer) cause(c Cause) string {
	vocab, text := t.Outcome.words(), c.Summary
	if c.Ticket != "" {
		text = c.Ticket + ": " + text
	} else if c.Kind == "finding" {
		text += " (" + wording.FoundByMC + ")"
	}
	text += "." + t.impactOf(c)
	switch change := c.change(vocab); {
	case c.Partial && c.FixedIn != nil:
		text += " Version " + c.FixedIn[0] + " removes this trace, but others remain."
	case c.FixedIn != nil:
		text += " Fixed in " + listed(c.FixedIn) + "."
	case c.Kind == "finding":
		text += " Proposed fix: " + c.rule(vocab) + "."
	case c.Kind == "unfixed-bug" && t.Outcome.undoneBy(c.Keys) != nil:
		text += " This is a side effect of " + listed(t.Outcome.undoneBy(c.Keys)) + ", and no release has a fix."
	case c.Kind == "unfixed-bug":
		text += " No release has the fix: " + c.rule(vocab) + "."
	case c.Keys != nil && t.Outcome.has(c.Keys): // Only a search with wider bounds lacked the setting.
		text += " This check already has " + change + ", which prevents it."
	case change != "":
		text += " Fix: " + c.rule(vocab) + "."
	}
	if c.Partial && c.FixedIn == nil {
		text += " Other traces remain."
	}
	return text
}

// impactOf returns the sentence on the impact of a cause and its faults. A long list has it only for
// the loss of committed records, and otherwise names just the settings.
func (t *writer) impactOf(c Cause) string {
	const mostDetailed = 12
	vocab, isLong := t.Outcome.words(), len(t.Causes) > mostDetailed && !t.style.Verbose
	if isLong && !t.Outcome.profile().IsLoss(c.Impact) {
		if c.Settings == nil {
			return ""
		}
		return " It needs " + listed(assignments(vocab, c.Settings)) + "."
	}
	text := " Impact: " + cmp.Or(vocab.Impact(c.Impact), "a violation") + " after " + c.faults(vocab)
	if c.Settings != nil {
		text += ", with " + listed(assignments(vocab, c.Settings))
	}
	return text + "."
}

// has reports whether the run's constants already have all these values.
func (o *Outcome) has(keys []Key) bool {
	return !slices.ContainsFunc(keys, func(k Key) bool {
		return !slices.ContainsFunc(o.Constants, func(c Setting) bool { return c.Name == k.Name && c.Text == k.Value })
	})
}

// undoneBy returns the tickets of the released changes that these values would revert.
func (o *Outcome) undoneBy(keys []Key) (tickets []string) {
	for _, k := range keys {
		if i := slices.IndexFunc(o.Constants, func(c Setting) bool { return c.Name == k.Name }); i >= 0 {
			tickets = append(tickets, o.profile().History.Undoes(k.Name, o.Constants[i].Text, k.Value)...)
		}
	}
	return tickets
}

// rule states what the fix requires, followed by its constants. A redesign has too many rules for one sentence.
func (c Cause) rule(vocab *wording.Vocabulary) string {
	const mostRules = 3
	var rules []string
	for _, k := range c.Keys {
		rules = append(rules, vocab.Fix(k.Name, k.Value))
	}
	if rules == nil || len(rules) > mostRules || slices.Contains(rules, "") {
		return c.change(vocab)
	}
	return strings.Join(rules, ", and ") + " (" + c.change(vocab) + ")"
}

func (c Cause) change(vocab *wording.Vocabulary) string {
	if c.Version != "" {
		return "version " + c.Version
	}
	return strings.Join(assignments(vocab, c.Keys), " ")
}

func (c Cause) faults(vocab *wording.Vocabulary) string {
	var counts []string
	for bound, n := range c.Faults {
		count := vocab.Setting(bound, fmt.Sprint(n))
		if nouns := vocab.Counts([]string{fmt.Sprintf("%s <= %d", bound, n)}); nouns != nil {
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
