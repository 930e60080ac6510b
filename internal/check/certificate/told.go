package certificate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/check/registry"
)

// section is a part of what is said of a difference, in whatever format.
type section struct {
	title string
	rows  []row
	note  string
}

// row is one line of it, with more below.
type row struct {
	name, words string
	steps       []string // a schedule
	below       []string // about its end
}

// countLabels maps the JSON names of counts to display text.
var countLabels = map[string]string{
	"states": "distinct states", "generated": "states generated, including duplicates", "depth": "search depth", "deadlocks": "states in which no action is possible",
}

// firstDifference describes the first depth at which two searches differ.
func firstDifference(depth int, sizes [2]uint64) string {
	text := fmt.Sprintf("the models first differ at depth %d, where ", depth)
	if sizes[0] == sizes[1] {
		return text + "their sets of " + english.Quantity(sizes[0], "state") + " are not identical"
	}
	return text + "the first has " + english.Quantity(sizes[0], "state") + " and the second has " + english.Number(sizes[1])
}

// sections are all that is to be said.
func (d *Diff) sections() (all []section) {
	var counts section
	for _, c := range d.Counts {
		counts.rows = append(counts.rows, row{name: cmp.Or(countLabels[c.What], c.What), words: c.words()})
	}
	all = append(all, counts)
	add := func(s section) {
		if len(s.rows) > 0 || s.note != "" {
			all = append(all, s)
		}
	}
	s := section{title: "Constants that differ"}
	for _, c := range d.Constants {
		s.rows = append(s.rows, row{name: c.Name, words: cmp.Or(c.Values[0], "undefined") + " → " + cmp.Or(c.Values[1], "undefined")})
	}
	add(s)
	s = section{title: "Verdicts that differ"}
	for _, p := range d.Properties {
		s.rows = append(s.rows, row{name: p.Name, words: p.words(d.Names)})
	}
	if len(s.rows) == 0 {
		s = section{note: "All verdicts and trace lengths are the same."}
	}
	add(s)
	s = section{title: "Actions that differ"}
	for _, r := range d.Rules {
		s.rows = append(s.rows, row{name: fmt.Sprintf("Action %q", r.Name), words: r.words(d.Names)})
	}
	if len(s.rows) == 0 {
		s = section{note: "Each action is taken equally often in both models."}
	}
	add(s)
	add(d.levels())
	if d.Apart != nil {
		add(d.courses(1, d.Apart.Added))
		add(d.courses(0, d.Apart.Removed))
	}
	if d.Apartness != "" {
		add(section{note: d.Apartness})
	}
	for _, note := range d.Notes {
		add(section{note: note})
	}
	return all
}

// levels says where the levels part: their sums, and what both keep of their states.
func (d *Diff) levels() section {
	if d.Equal {
		return section{note: "Both models reach the same states at every depth."}
	}
	sums := firstDifference(d.Differs, d.Sizes)
	s := section{title: "First depth at which the states differ", rows: []row{{name: "comparing all variables", words: sums}}}
	if d.Apart == nil || d.Apart.Levels == nil {
		return s
	}
	l := d.Apart.Levels
	switch {
	case l.Differs == 0 && l.Cut:
		s.note = fmt.Sprintf("The variables common to both models agree for %s of the search; the comparison then reached its state limit%s.", english.Quantity(uint64(l.Same), "level"), d.more())
		return s
	case l.Differs == 0:
		s.note = "The variables common to both models agree at every depth."
		return s
	case l.Differs < d.Differs:
		s.note = "The differing states cannot be shown because the models have changed since the certificates were written."
		return s
	case l.Differs > d.Differs:
		sizes := [2]uint64{uint64(l.States[0]), uint64(l.States[1])}
		s.rows = append(s.rows, row{name: "comparing only the variables that both models have", words: firstDifference(l.Differs, sizes)})
	}
	for i, c := range l.First {
		if c == nil {
			s.rows = append(s.rows, row{name: "only in " + d.Names[i], words: "no states"})
			continue
		}
		one := row{name: "only in " + d.Names[i], words: english.Quantity(uint64(l.Only[i]), "state") + " at that depth. These steps lead to such a state:"}
		one.below = []string{"The resulting state is:"}
		for part := range strings.SplitSeq(c.State, "; ") {
			one.below = append(one.below, "- "+part)
		}
		for _, step := range c.Steps {
			one.steps = append(one.steps, step.Title)
		}
		s.rows = append(s.rows, one)
	}
	return s
}

// courses are the behaviours that one has and the other has not.
func (d *Diff) courses(i int, all []registry.Course) section {
	whose, other := d.Names[i], d.Names[1-i]
	s := section{title: "Behaviors that only " + whose + " allows"}
	slices.SortStableFunc(all, func(a, b registry.Course) int { return len(a.Steps) - len(b.Steps) })
	for _, c := range all {
		last := c.Steps[len(c.Steps)-1]
		one := row{name: fmt.Sprintf("Action %q", last.Action), words: fmt.Sprintf("%s allows step %d of the trace below, but %s", whose, len(c.Steps), d.refused(other, &c))}
		for _, step := range c.Steps {
			one.steps = append(one.steps, step.Title)
		}
		if len(c.Apart) > 0 {
			one.below = append(one.below, fmt.Sprintf("Before the last step, the two models are already in different states (%s versus %s):", whose, other))
			for _, difference := range c.Apart {
				one.below = append(one.below, "- "+difference)
			}
		}
		s.rows = append(s.rows, one)
	}
	a := d.Apart
	looked := fmt.Sprintf("mc ran both models side by side for up to %s and compared %s", english.Quantity(uint64(a.Deepest), "step"), english.Quantity(uint64(a.Pairs), "pair")+" of states")
	whole := "The comparison is exhaustive"
	if a.Cut {
		whole = "The comparison stopped at its limit, so more actions may differ" + d.more()
	}
	if len(all) == 0 {
		s.note = fmt.Sprintf("None found. %s. %s.", looked, whole)
	} else {
		s.note = fmt.Sprintf("Each trace above is as short as possible. %s. %s.", looked, whole)
	}
	return s
}

// refused says how the other does not take the last step.
func (d *Diff) refused(other string, c *registry.Course) string {
	switch {
	case c.Lacks:
		return other + " has no " + c.Rule + " action."
	case len(c.Apart) == 0:
		return other + " does not. Before that step, both models appear to be in the same state."
	}
	return other + " does not."
}

// more is how to go further.
func (d *Diff) more() string {
	if d.More == "" {
		return ""
	}
	return "; " + d.More
}
