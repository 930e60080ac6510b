package assess

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"mc/internal/wording"
	"mc/term"
)

// UpgradeText writes the risks that an upgrade fixes, introduces and leaves unchanged.
func (k *Know) UpgradeText(w io.Writer, u *Upgrade, paint term.Paint, width int) error {
	t := &writer{know: k, paint: paint, width: columns(width)}
	sections := []struct {
		title   string
		changes []Change
	}{{"Fixed", u.Closes}, {"Introduced", u.Opens}, {"Unchanged", u.Leaves}, {"Not decided", u.Unasked}}
	var counts []string
	for _, s := range sections {
		own := slices.DeleteFunc(slices.Clone(s.changes), func(c Change) bool { return c.Under != nil })
		counts = append(counts, itoa(len(own))+" "+strings.ToLower(s.title))
	}
	t.headline(term.Bold, fmt.Sprintf("Risks in an upgrade from %s to %s with these settings: %s.", t.release(u.From), u.To[0].Release,
		strings.Join(counts, ", ")), u.Expired, u.Limit)
	t.setup(u.From)
	for _, warning := range u.To[0].Warnings {
		if !slices.Contains(u.From.Warnings, warning) {
			t.field("Warning", warning)
		}
	}
	t.faults(u.Survive)
	if u.Searched > 0 {
		t.field("Searched", "all runs that have at most "+quantity(u.Searched, "fault")+", and the known scenarios, in both releases")
	} else if !u.Expired {
		t.field("Searched", "only the known scenarios")
	}
	if choice := u.To[0].choice; choice != nil {
		t.field("Compared", u.To[0].Release+" with each value of "+choice.Names[0]+". "+choice.Ask)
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
	return t.flush(w)
}

func (t *writer) change(u *Upgrade, c Change) {
	t.line(" * %s%s", c.Title, citation(c.Refs, c.Origin))
	for _, name := range slices.Sorted(maps.Keys(c.Under)) {
		t.line("     This risk applies only with %s=%s, not with your settings.", wording.Constant(t.know.Model, name), c.Under[name])
	}
	alike := !slices.ContainsFunc(c.To, func(s Seen) bool { return s.text() != c.To[0].text() })
	if alike && c.From.text() == c.To[0].text() {
		t.line("     %s and %s: %s", u.From.name(), u.To[0].Release, c.From.text())
		return
	}
	t.line("     %s: %s", u.From.name(), c.From.text())
	if alike {
		t.line("     %s: %s", u.To[0].Release, c.To[0].text())
		return
	}
	for i, to := range c.To {
		t.line("     %s: %s", u.To[i].name(), to.text())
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
		return "occurs with " + s.Events
	case s.RuledOut != "":
		return "not affected"
	case s.Why != "":
		return s.Why
	}
	return "not found with these faults"
}
