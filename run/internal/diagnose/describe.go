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
	cure := &traces.Cure{Rules: d.rules().String(), Ref: d.ticket(), Step: max(d.Replay.Parting, 0)}
	name := cmp.Or(d.name, cure.Ref, d.label())
	switch finding := d.finding(); d.Kind {
	case Finding:
		cure.Words = fmt.Sprintf("Cause: %s (%s; see %s). Proposed fix: %s.", finding.Summary, wording.FoundByMC, finding.Page, d.label())
	case Unreleased:
		cure.Words = fmt.Sprintf("Cause: %s, which no later version fixes. The model avoids it with %s.", name, d.label())
	case Setting:
		cure.Words = fmt.Sprintf("Fixed by the setting %s: %s", name, d.effect(e))
	default:
		cure.Words = fmt.Sprintf("Fixed by %s: %s", name, d.effect(e))
	}
	if d.Also != nil && (d.Kind == Finding || d.Kind == Setting) { // The label has every constant.
		cure.Words += " It also fixes another bug that these faults reach."
	} else if d.Also != nil {
		cure.Words += " The same faults reach another bug, so the fix includes " + wording.Rules(e.Name(), Rules{Set: d.Also}.String()) + "."
	}
	cure.Words = strings.TrimSpace(cure.Words + " " + d.scope)
	return cure
}

// Summary describes the fix to a reader who does not see the trace.
func (d *Diagnosis) Summary(e registry.Entry) string {
	text := "The violation disappears with " + d.label()
	if ticket := d.ticket(); ticket != "" && !strings.EqualFold(ticket, d.Rules.As) {
		text += " (" + ticket + ")"
	}
	rule, _ := d.prevents(e)
	return strings.TrimSpace(strings.TrimSpace(text+". "+rule) + " " + d.scope)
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

// effect completes the sentence that names the fix. It says what changes in the trace if the fix
// is a mode or saves a record from deletion, and otherwise what the fix prevents.
func (d *Diagnosis) effect(e registry.Entry) string {
	saves := slices.ContainsFunc(d.Replay.File.Analysis().Losses, func(l traces.Loss) bool {
		return l.Cut > 0 && l.Cut < len(d.Replay.Pairs) && slices.ContainsFunc(d.Replay.Pairs[l.Cut].Changes, func(c traces.Change) bool {
			return c.What == traces.RecordChanged && c.Lane == l.From
		})
	})
	rule, sole := d.prevents(e)
	switch mechanism := tell.Mechanism(d.Replay); {
	case mechanism != "" && (saves || d.name != "" || !sole):
		return mechanism + "."
	case sole:
		return strings.ToLower(rule[:1]) + rule[1:]
	}
	return "the same steps " + tell.Effect(d.Replay)
}

// prevents returns the model's sentence on what the fix prevents, or "".
// If the fix changes several constants, the sentence describes the first, and sole is false.
func (d *Diagnosis) prevents(e registry.Entry) (text string, sole bool) {
	f, set := d.Replay.File, map[string]string{}
	if d.Rules.As != "" {
		set[e.Variants().Key()] = d.Rules.As
	}
	before, err := e.Constants(f.Constants)
	after, wrong := e.Constants(set)
	if err != nil || wrong != nil || len(before) != len(after) {
		return "", false
	}
	for i, c := range after {
		p := c.Prevents
		changed := slices.Contains(d.Rules.Set, Value{c.Name, p.By}) || d.Rules.As != "" && c.Default == p.By &&
			cmp.Or(f.Constants[c.Name], before[i].Default) != p.By && slices.Contains(references(c.Ref), d.ticket())
		if p.By != "" && changed {
			text, sole = cmp.Or(text, p.Words), text == ""
		}
	}
	return text, sole
}
