package diagnose

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/wording"
	"mc/run/registry"
	"mc/traces"
	"mc/traces/tell"
)

// Cure describes the diagnosis for a trace file. It returns nil if d is nil.
func (d *Diagnosis) Cure(e registry.Entry) *traces.Cure {
	if d == nil {
		return nil
	}
	cure := &traces.Cure{Rules: d.Rules.String(), Ref: d.ticket(), Step: max(d.Replay.Parting, 0)}
	label, effect, prevents := d.label(), tell.Effect(d.Replay), d.prevents(e)
	switch finding := d.finding(); {
	case d.Kind == Finding:
		cure.Words = fmt.Sprintf("Cause: %s (%s; see %s). With the proposed fix %s, the same steps %s",
			finding.Summary, wording.FoundByMC, finding.Page, label, effect)
		prevents = ""
	case d.Kind == Setting && d.LastResort:
		cure.Words = fmt.Sprintf("A newer %s alone does not prevent this violation; a setting must change. Under %s, the same steps %s",
			wording.Kind(e.Name(), e.Variants().Families[0].One), label, effect)
	case d.Kind == Setting:
		cure.Words = fmt.Sprintf("Cause: the setting %s. Under %s, the same steps %s", d.Replay.Label(0), label, effect)
	case d.Kind == Unreleased:
		cure.Words = fmt.Sprintf("Cause: %s, which no later version fixes. Under %s, the same steps %s", cure.Ref, label, effect)
	case cure.Ref == "":
		cure.Words = fmt.Sprintf("Under %s, the same steps %s", label, effect)
	case d.Search.Remaining > 0:
		cure.Words = fmt.Sprintf("%s removes this counterexample: under %s, the same steps %s", cure.Ref, d.Replay.Label(1), effect)
	case d.Skipped() != nil && !d.confirmed():
		cure.Words = fmt.Sprintf("Probably fixed by %s: under %s, the same steps %s", cure.Ref, d.Replay.Label(1), effect)
	default:
		cure.Words = fmt.Sprintf("Fixed by %s: under %s, the same steps %s", cure.Ref, d.Replay.Label(1), effect)
	}
	cure.Words += prevents
	if evidence := d.evidence(); evidence != "" && (d.Skipped() != nil || d.Search.Remaining > 0 || d.Kind == Setting) {
		cure.Words += " " + evidence
	}
	return cure
}

// ticket returns the ticket to name for a bug: one that the spec cites, if possible.
func (d *Diagnosis) ticket() string {
	tickets := wording.Refs(d.Tickets)
	if len(tickets) == 0 || d.Kind == Finding || d.Kind == Setting {
		return ""
	}
	cited := slices.IndexFunc(tickets, func(ref string) bool { return slices.Contains(d.Replay.File.Spec.Refs, ref) })
	return tickets[max(cited, 0)]
}

// finding returns the bug found by mc that the fix is proposed for, or the zero value.
func (f Fix) finding() wording.Finding {
	for _, v := range f.Rules.Set {
		if finding, ok := wording.FindingFixedBy(v.String()); ok && f.Kind == Finding {
			return finding
		}
	}
	return wording.Finding{}
}

// label names the fix inside a sentence.
func (d *Diagnosis) label() string {
	if d.Rules.Set == nil && d.Replay.Names[1] == d.Rules.String() { // The label of a mode already says what it is.
		return "version " + d.Replay.Label(1)
	}
	return d.Replay.Label(1)
}

// evidence states the result of the search. It returns "" if no search ran.
func (d *Diagnosis) evidence() string {
	switch s := d.Search; {
	case s.States == 0:
		return ""
	case s.Remaining > 0:
		return fmt.Sprintf("Under %s, a different %d-step trace still violates the property.", d.label(), s.Remaining-1)
	case s.Exhaustive:
		return fmt.Sprintf("Under %s, an exhaustive search of %d states finds no violation.", d.label(), s.States)
	case s.Deep:
		return fmt.Sprintf("Under %s, a search of up to %d states finds no violation.", d.label(), s.States)
	default:
		return fmt.Sprintf("Under %s, a search of up to %d states finds no violation, but it stopped before it reached traces as long as this one.", d.label(), s.States)
	}
}

// prevents returns the model's sentence on what the fix prevents, with a leading space, or "".
// Of the constants that a version changes, it describes the first that has the fix's ticket.
func (d *Diagnosis) prevents(e registry.Entry) string {
	f, set := d.Replay.File, map[string]string{}
	if d.Rules.As != "" {
		set[e.Variants().Key()] = d.Rules.As
	}
	before, err := e.Constants(f.Constants)
	after, wrong := e.Constants(set)
	if err != nil || wrong != nil || len(before) != len(after) {
		return ""
	}
	for i, c := range after {
		p := c.Prevents
		changed := slices.Contains(d.Rules.Set, Value{c.Name, p.By}) || d.Rules.As != "" && c.Default == p.By &&
			cmp.Or(f.Constants[c.Name], before[i].Default) != p.By && slices.Contains(references(c.Ref), d.ticket())
		if p.By != "" && changed && len(d.Rules.Set) == 1 {
			return " " + p.Words
		} else if p.By != "" && changed {
			return fmt.Sprintf(" With %s=%s, %s%s", c.Display(), p.By, strings.ToLower(p.Words[:1]), p.Words[1:])
		}
	}
	return ""
}
