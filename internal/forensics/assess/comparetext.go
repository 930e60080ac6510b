package assess

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"

	"mc/internal/base/english"
	"mc/internal/base/term"
)

// UpgradeText writes the risks that an upgrade fixes, introduces and leaves unchanged.
func (k *Know) UpgradeText(w io.Writer, u *Upgrade, paint term.Paint, width int) error {
	t := newWriter(k, paint, width)
	sections := []struct {
		title   string
		changes []Change
	}{{"Fixed", u.Closes}, {"Introduced", u.Opens}, {"Unchanged", u.Leaves}, {"Not decided", u.Unasked}}
	count := func(changes []Change) int {
		return len(slices.DeleteFunc(slices.Clone(changes), func(c Change) bool { return c.Under != nil }))
	}
	headline := fmt.Sprintf("With the settings below, upgrading from %s to %s fixes %s, introduces %d and leaves %d unchanged.",
		t.release(u.From), u.To[0].Release, english.Count(count(u.Closes), "risk"), count(u.Opens), count(u.Leaves))
	if n := count(u.Unasked); n > 0 {
		headline += " mc could not tell how the upgrade affects " + english.Count(n, "other risk") + "."
	}
	if u.Outcome() == LacksInput {
		headline = "INCOMPLETE: the input lacks a deciding setting. " + headline
	}
	t.headline(term.Bold, headline, u.Outcome(), u.Limit)
	t.problems(u.From)
	t.steps(k.steps(&Answer{Setup: u.From}))
	t.warnings(u.From)
	t.setup(u.From)
	printed := slices.Clone(u.From.Warnings)
	for _, to := range u.To {
		for _, warning := range to.Warnings {
			if !slices.Contains(printed, warning) {
				t.field("Warning", warning)
				printed = append(printed, warning)
			}
		}
	}
	t.faults(u.Survive)
	if u.Searched > 0 {
		t.field("Searched", "In both releases, mc tried "+upTo(u.Searched)+" and ran the known failure scenarios.")
	} else if !u.Expired {
		t.field("Searched", "mc ran only the known failure scenarios.")
	}
	if choice := u.To[0].choice; choice != nil {
		t.field("Compared", "mc assessed "+u.To[0].Release+" with each value of "+choice.Names[0]+". "+choice.Ask)
	}
	for _, s := range sections {
		if len(s.changes) > 0 {
			t.heading(term.Bold, s.title)
		}
		for _, c := range s.changes {
			t.change(u, c)
		}
	}
	if len(u.Brings) > 0 {
		t.heading(term.Bold, "Other changes in "+u.To[0].Release)
	}
	for _, note := range u.Brings {
		t.line(" * %s", note)
	}
	return t.Flush(w)
}

func (t *writer) change(u *Upgrade, c Change) {
	t.line(" * %s%s", c.Title, citation(c.Refs, c.Origin))
	for _, name := range slices.Sorted(maps.Keys(c.Under)) {
		condition := cmp.Or(t.know.Conditions[name+"="+c.Under[name]], "with "+name+"="+c.Under[name])
		t.line("     Your settings avoid this risk. The results below apply only %s.", condition)
	}
	if f := (Finding{Evidence: c.Evidence, EvidenceNote: c.EvidenceNote, Origin: c.Origin, Refs: c.Refs}); c.Evidence != "" {
		t.line("     Evidence: %s.", f.evidenceText())
	}
	alike := !slices.ContainsFunc(c.To, func(s Seen) bool { return s.text() != c.To[0].text() })
	if alike && c.From.text() == c.To[0].text() {
		t.line("     In %s and %s, %s.", u.From.name(), u.To[0].Release, c.From.text())
		return
	}
	t.line("     In %s, %s.", u.From.name(), c.From.text())
	if alike {
		t.line("     In %s, %s.", u.To[0].Release, c.To[0].text())
		return
	}
	for i, to := range c.To {
		t.line("     In %s, %s.", u.To[i].name(), to.text())
	}
}

// chosen returns the value that was chosen for an omitted setting, as name=value.
func (s *Setup) chosen() string { return s.choice.Names[0] + "=" + s.Value(s.choice.Names[0]) }

func (s *Setup) name() string {
	if s.choice == nil {
		return s.Release
	}
	return s.Release + " with " + s.chosen()
}

func (s *Seen) text() string {
	switch {
	case s.Found:
		return "this can happen after " + s.Events
	case s.RuledOut != "":
		return "this risk does not apply"
	case s.Why != "":
		return "the result is unknown: " + s.Why
	}
	return "mc did not find this risk with the listed faults"
}
