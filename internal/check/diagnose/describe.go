package diagnose

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/check/modes"
	"mc/internal/check/names"
	"mc/internal/check/registry"
	"mc/model/profile/wording"
	"mc/traces"
	"mc/traces/explanation"
)

// Cure describes the diagnosis for a trace file. It returns nil if d is nil, or turns off a safeguard that later versions keep.
func (d *Diagnosis) Cure(e *registry.Entry) *traces.Fix {
	if d == nil || d.Kind != Released && d.model.weakens(d.Fix) {
		return nil
	}
	cure := &traces.Fix{Rules: d.Rules.String(), Ref: d.Ticket(), Step: max(d.Replay.Parting, 0), Check: d.result()}
	cure.Words = sentences(d.model.statement(d, d.heading(e)), d.effect(), d.coverage(), d.model.remainingBug(d), d.origin())
	return cure
}

// remainingBug names the cause of the counterexample that remains after a fix, or returns "".
func (m *catalog) remainingBug(d *Diagnosis) string {
	if d.Further.Set == nil {
		return ""
	}
	var changes []string
	for _, v := range d.Further.Set {
		text := m.Entry.Words().Setting(v.Name, v.Text)
		if finding, isFinding := m.Entry.Words().FindingFixedBy(v.String()); isFinding {
			text += " (known bug: " + finding.Summary + ")"
		} else if tickets := wording.Refs(Tickets(m.variants, m.constant(v.Name), v.Text)); len(tickets) > 0 {
			text += " (" + tickets[0] + ")"
		}
		changes = append(changes, text)
	}
	return "That trace has another cause, and disappears with " + english.List(changes, "and") + "."
}

// heading names the fix, and says whether a version has it. If a violation remains, the heading covers only this trace.
func (d *Diagnosis) heading(e *registry.Entry) string {
	fixedBy, proposed, avoided := "Fixed by ", "Proposed fix", "it"
	if d.verdict() == traces.FixFails {
		fixedBy, proposed, avoided = onlyThisTrace, "Proposed fix of only this trace", "only this trace"
	}
	name := cmp.Or(d.name, d.Ticket(), d.label())
	switch {
	case d.Kind == Finding:
		return proposed + " (" + d.label() + ")"
	case d.Kind == Unreleased && !d.isDesign():
		text := fmt.Sprintf("No later version fixes %s. The model avoids %s with %s", name, avoided, d.label())
		before := modes.Values(e, d.Replay.File.Constants)
		for _, v := range d.Rules.Set {
			if undone := e.Profile(nil).History.Undoes(v.Name, before[v.Name], v.Text); undone != nil {
				return text + ", which undoes " + english.List(undone, "and")
			}
		}
		return text
	case d.Kind == Setting:
		if setting := d.setting(); setting != "" {
			return fixedBy + setting + " (" + name + ")"
		}
		return fixedBy + "the setting " + name
	}
	return fixedBy + name
}

// onlyThisTrace begins the heading of a fix after which a violation remains.
const onlyThisTrace = "Only this trace is fixed by "

// setting returns the fix as a setting of the modeled system, or "" if it is none.
func (d *Diagnosis) setting() string {
	if d.Rules.As != "" || len(d.Rules.Set) != 1 {
		return ""
	}
	v := d.Rules.Set[0]
	return names.SettingFor(d.model.Entry, d.model.constant(v.Name), v.Text)
}

// origin describes the bug if mc found it.
func (d *Diagnosis) origin() string {
	if d.Kind != Finding {
		return ""
	}
	finding := d.finding()
	return fmt.Sprintf("Known bug: %s (%s; see %s).", finding.Summary, wording.FoundByMC, finding.Page)
}

// sentences joins the texts that are not empty.
func sentences(texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, func(text string) bool { return text == "" }), " ")
}

// Summary describes the fix to a reader who does not see the trace.
func (d *Diagnosis) Summary() string {
	text := "The violation disappears with " + d.label()
	if d.verdict() == traces.FixFails {
		text = onlyThisTrace + d.label()
	}
	if ticket := d.Ticket(); ticket != "" && !strings.EqualFold(ticket, d.Rules.As) {
		text += " (" + ticket + ")"
	}
	return sentences(d.model.statement(d, text), d.coverage())
}

// Ticket returns the ticket to name for a bug: one that the spec cites, if possible.
func (d *Diagnosis) Ticket() string { return d.ticketIn(d.Replay.File.Spec) }

func (f Fix) ticketIn(spec traces.Spec) string {
	tickets := wording.Refs(f.Tickets)
	if len(tickets) == 0 || f.Kind == Finding || f.Kind == Setting {
		return ""
	}
	cited := slices.IndexFunc(tickets, func(ref string) bool { return slices.Contains(spec.Refs, ref) })
	return tickets[max(cited, 0)]
}

// finding returns the bug found by mc that the fix is proposed for, or the zero value.
func (d *Diagnosis) finding() wording.Finding {
	for _, v := range d.Rules.Set {
		if finding, ok := traces.WordsOf(d.Replay.File).FindingFixedBy(v.String()); ok && d.Kind == Finding {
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

// effect says what the fix changes in the trace. A skipped step need not be impossible,
// because a model omits an event that changes nothing.
func (d *Diagnosis) effect() string {
	if mechanism := explanation.Compare(d.Replay).Mechanism(); mechanism != "" {
		return "With this fix, " + mechanism + "."
	}
	if c := d.Replay; c.Parting > 0 && c.Pairs[c.Parting].Kind == traces.NotTaken {
		return fmt.Sprintf("With this fix, step %d is blocked or changes nothing.", c.Parting)
	}
	return "With this fix, the same steps " + effectOfFix(d.Replay)
}

// statement returns a heading, followed by the rule of each change that the fix needs and the names of its prerequisites.
func (m *catalog) statement(d *Diagnosis, heading string) string {
	text := heading + "."
	for i, rule := range m.rulesOf(d) {
		switch i {
		case 0:
			text = heading + ": " + rule + "."
		case 1:
			text += " In addition, " + rule + "."
		default:
			text += " " + english.Capital(rule) + "."
		}
	}
	var required []string
	for _, v := range d.Prerequisites {
		tickets := append(wording.Refs(Tickets(m.variants, m.constant(v.Name), v.Text)), m.Entry.Words().Setting(v.Name, v.Text))
		if !slices.Contains(tickets, d.Ticket()) {
			required = union(required, tickets[:1])
		}
	}
	if slices.Sort(required); required != nil {
		text += " The fix requires " + english.List(required, "and") + "."
	}
	return text
}

// rulesOf returns the rules of a fix, beginning with those of its ticket.
// If a version has no rules for its changes, its description takes their place.
func (m *catalog) rulesOf(d *Diagnosis) (rules []string) {
	if d.rule != "" {
		return []string{d.rule}
	}
	cited, others, _ := m.parts(d.Rules, d.Ticket())
	for _, v := range slices.Concat(cited, others) {
		presumed := d.needed == nil && slices.Contains(cited, v)
		isNeeded := presumed || slices.Contains(d.needed, v) || slices.Contains(d.Rules.Set, v)
		if rule := m.rule(v, d.Ticket()); isNeeded && rule != "" && !slices.Contains(d.Prerequisites, v) {
			rules = append(rules, rule)
		}
	}
	if rules == nil && d.Rules.As != "" {
		if version, _, _ := m.variants.Find(path.Base(d.Rules.As)); version.Doc != "" {
			return []string{clause(version.Doc)}
		}
	}
	return rules
}

// rule returns the clause that states what a value requires, or "". If the value does not belong to
// the named ticket, the clause ends with its own. A model without rules can say what the value prevents.
func (m *catalog) rule(v Value, named string) string {
	c, vocab := m.constant(v.Name), m.Entry.Words()
	rule := cmp.Or(vocab.Fix(v.Name, v.Text), vocab.Does(v.Name, v.Text))
	if v.Text == c.Prevents.By {
		rule = cmp.Or(rule, clause(c.Prevents.Words))
	}
	tickets := wording.Refs(Tickets(m.variants, c, v.Text))
	hasOtherTicket := named != "" && len(tickets) > 0 && !slices.Contains(references(c.Ref), named)
	if rule != "" && hasOtherTicket && m.Entry.Profile(nil).History.Undoes(v.Name, m.values[v.Name], v.Text) == nil {
		rule += " (" + tickets[0] + ")"
	}
	return rule
}

// capitalizedWord matches an ordinary first word, and not a name such as ISR or ZooKeeper.
var capitalizedWord = regexp.MustCompile(`^[A-Z][a-z]*\b`)

// clause makes a model's sentence fit after a colon.
func clause(sentence string) string {
	return capitalizedWord.ReplaceAllStringFunc(strings.TrimSuffix(sentence, "."), strings.ToLower)
}
