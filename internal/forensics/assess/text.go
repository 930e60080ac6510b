package assess

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/base/program"
	"mc/internal/base/term"
	"mc/model/profile/wording"
	"mc/traces/explanation/page"
)

// JSON writes the answer as one object.
func (a *Answer) JSON(w io.Writer) error {
	return page.JSON(w, a, "")
}

var sectionTitles = [...]string{
	avoidableLosses: "Settings to change",
	uncheckedLosses: "Losses that a setting may prevent",
	otherLosses:     "Limitations of the protocol",
	upstreamBugs:    "Upstream bugs",
	otherRisks:      "Other risks",
}

// Text writes the verdict, the extent of the search and a summary of each risk.
func (k *Know) Text(w io.Writer, a *Answer, paint term.Paint, width int) error {
	t := newWriter(k, paint, width)
	t.verdict(a)
	t.setup(a.Setup)
	for _, note := range a.Notes {
		if !slices.Contains(a.Setup.Warnings, note) {
			t.field("Note", note)
		}
	}
	t.extent(a)
	t.otherValue(a.Upgrade)
	for i := range a.Found {
		f := &a.Found[i]
		if i == 0 || k.sectionOf(f) != k.sectionOf(&a.Found[i-1]) {
			t.heading(term.Bold, sectionTitles[k.sectionOf(f)])
		}
		t.summary(i+1, f, k.sectionOf(f) == otherRisks && (!f.Loss || i > 0))
	}
	for i := range a.Beyond {
		if i == 0 {
			t.heading(term.Bold, "Risks that need faults other than those listed")
		}
		t.summary(len(a.Found)+i+1, &a.Beyond[i], true)
	}
	return t.Flush(w)
}

// release names a release with its product, such as "Kafka 3.9".
func (t *writer) release(s *Setup) string {
	_, family, _ := t.know.Entry.Variants().Find(s.Variant)
	name := strings.TrimSpace(family.Label + " " + s.Release)
	if s.Sources[releaseKey].Assumed {
		name += " (assumed)"
	}
	return name
}

// setup lists each setting with its source.
func (t *writer) setup(s *Setup) {
	t.WriteByte('\n')
	rows := []Given{{Name: "release", Value: s.Release}}
	if s.Controller != "" {
		rows = append(rows, Given{Name: "controller", Value: s.Controller})
	}
	for _, g := range append(rows, s.Settled...) {
		setting, source := "  "+g.Name+"="+g.Value, s.Sources[g.Name].From
		if column := 40; len(setting) < column && t.Width >= 2*column && source != "" {
			t.Paragraph(term.Pad(page.OneLine(setting), column), page.OneLine(source))
		} else {
			t.line("%s (%s)", setting, cmp.Or(source, "source unknown"))
		}
	}
	if len(s.Topics) > 0 {
		t.field("Topics", english.Few(s.Topics, 8))
	}
	var ignored []string
	for _, idle := range s.Idle {
		if len(s.Unknown) == 0 && len(s.Idle) <= 2 {
			t.field("Not used", "mc ignored "+idle.Name+". "+idle.Why)
		} else {
			ignored = append(ignored, idle.Name)
		}
	}
	if ignored = append(ignored, s.Unknown...); len(ignored) > 0 {
		t.field("Not used", "mc ignored these settings: "+english.Few(ignored, 2)+".")
	}
}

// faults lists the fault limits, and defines the fault names that are not Kafka terms.
func (t *writer) faults(limits Budgets) {
	text := "mc allowed up to " + t.know.said(limits) + "."
	if t.know.count(limits) == 0 {
		text = "mc simulated no faults."
	}
	for _, e := range t.know.Events {
		if e.Means != "" && limits[e.Budget] > 0 {
			text += " A " + e.Name + " " + e.Means + "."
		}
	}
	t.field("Faults", text)
}

// upTo describes all combinations of up to n faults.
func upTo(n int) string {
	if n == 1 {
		return "each fault on its own"
	}
	return fmt.Sprintf("every combination of up to %d faults", n)
}

// extent says what was and was not searched.
func (t *writer) extent(a *Answer) {
	t.faults(a.Survive)
	var searched, omitted []string
	total := t.know.count(a.Survive)
	for i, s := range a.Sweeps {
		switch {
		case s.Searched == total && i > 0 && a.Sweeps[i-1].Searched == total:
			searched[len(searched)-1] = strings.TrimSuffix(searched[len(searched)-1], ".") + " or " + s.Workload + "."
		case s.Searched == total:
			searched = append(searched, "mc tried every combination of these faults while clients wrote "+s.Workload+".")
		case s.Searched > 0:
			searched = append(searched, fmt.Sprintf("mc tried %s while clients wrote %s.", upTo(s.Searched), s.Workload))
		}
		if i == 0 && s.Searched < total {
			omitted = append(omitted, fmt.Sprintf("mc did not try every combination of %d or more faults.", max(1, s.Searched+1)))
		}
	}
	switch {
	case a.Scenarios > 0 && len(searched) == 1 && a.Sweeps[0].Searched > 1 && a.Sweeps[0].Searched < total:
		searched[0] = fmt.Sprintf("mc tried %s and %s with %s.", english.Count(a.Scenarios, "known scenario"), upTo(a.Sweeps[0].Searched), a.Sweeps[0].Workload)
	case a.Scenarios > 0:
		searched = append(searched, "mc ran "+english.Count(a.Scenarios, "known failure scenario")+".")
	}
	if len(a.Sweeps) == 0 {
		searched = append(searched, "mc looked for "+english.Count(len(a.Found)+len(a.Beyond)+len(a.Absent), "known risk")+".")
	}
	if len(a.Sweeps) > 0 && a.Sweeps[0].Tolerated > 0 && a.Sweeps[0].Tolerated < total {
		searched = append(searched, "mc found no loss with fewer than "+english.Count(a.Sweeps[0].Tolerated+1, "fault")+".")
	}
	t.field("Searched", cmp.Or(strings.Join(searched, " "), "nothing"))
	t.field("Not searched", strings.Join(append(omitted, "The assessment leaves out "+cmp.Or(t.know.Omitted, "risks that mc does not know")+"."), " "))
	if len(a.Unchecked) > 0 {
		t.field("Not checked", "mc could not check "+english.Count(len(a.Unchecked), "known risk")+", because "+a.Limit+".")
	}
	var bugs []string
	byNote := map[string][]string{}
	for _, f := range a.Absent {
		if f.Bug && f.Loss {
			note := strings.TrimPrefix(f.Origin+"; ", "; ") + evidenceTexts[f.Evidence]
			if f.Origin == "" && f.Evidence == modelOnly {
				note = f.evidenceText()
			}
			byNote[note] = append(byNote[note], append(wording.Refs(f.Refs), f.Spec)[0])
		}
	}
	for _, note := range slices.Sorted(maps.Keys(byNote)) {
		bugs = append(bugs, strings.Join(byNote[note], ", ")+citation(nil, note))
	}
	if len(a.Sweeps) == 0 {
		bugs = a.OnFile
	}
	if len(bugs) > 0 {
		t.field("Other bugs", "The search did not trigger these data-loss bugs ("+program.Hint("see mc explain NAME")+"): "+
			strings.Join(bugs, "; "))
	}
}

// otherValue says what depends on a setting that the user omitted.
func (t *writer) otherValue(u *Upgrade) {
	if u == nil {
		return
	}
	t.field("Assumed", u.From.chosen()+". "+u.From.choice.Ask)
	for _, c := range slices.Concat(u.Opens, u.Unasked) {
		if c.To[0].Found {
			t.field("Otherwise", fmt.Sprintf("With %s, your cluster has one more risk: %s. Trigger: %s.", u.To[0].chosen(), c.Title, c.To[0].Events))
		}
	}
}

// citation returns " (KAFKA-1, KIP-2)", the origin of a bug without a ticket, or "".
func citation(refs []string, origin string) string {
	if text := cmp.Or(origin, strings.Join(wording.Refs(refs), ", ")); text != "" {
		return " (" + text + ")"
	}
	return ""
}

var timing = map[Likely]string{Window: ", with unlucky timing", Rare: ", with very unlucky timing"}

func (t *writer) summary(n int, f *Finding, short bool) {
	if short {
		evidence := ""
		if f.Bug && f.Loss {
			evidence = ". Evidence: " + f.evidenceText() + "."
		}
		t.line("%2d. %s (trigger: %s)%s%s", n, f.Title, f.Events, citation(nil, f.Origin), evidence)
		return
	}
	t.line("%2d. %s%s", n, f.Title, citation(f.Refs, f.Origin))
	t.line("    Trigger: %s%s. %s", f.Events, timing[f.Likely], f.Closed.text())
	if f.Bug {
		t.line("    Evidence: %s.", f.evidenceText())
	}
	for _, r := range f.Remedies {
		if r.Open && r.isRecommended() && !f.Avoidable {
			t.line("    %s", r.text())
		}
	}
	for _, r := range f.Remedies {
		if r.Helps && !r.Proposed {
			t.line("    %s", r.text())
			if !r.Partial {
				break
			}
		}
	}
}

// evidenceText says where the loss was reproduced.
func (f *Finding) evidenceText() string {
	text := evidenceTexts[f.Evidence]
	switch {
	case f.EvidenceNote != "":
		text += " (" + f.EvidenceNote + ")"
	case f.Evidence == modelOnly && f.Origin == "" && len(wording.Refs(f.Refs)) > 0:
		text = "reported upstream; mc has reproduced it only in the model"
	}
	return text
}

func (c *Closing) text() string {
	switch {
	case c == nil:
		return ""
	case len(c.Releases) > 0:
		return "Fixed in " + strings.Join(c.Releases, ", ") + "."
	case c.Variant != "" && c.Ported != "":
		return "Fixed in " + c.Variant + ", and in " + c.Ported + "."
	case c.Variant != "" && strings.HasPrefix(c.Says, strings.Split(c.Variant, "-")[0]):
		return "Fixed in " + c.Says + "."
	case c.Variant != "":
		return "Fixed in " + c.Variant + "."
	case c.Cut:
		return "mc did not check whether a later release fixes this."
	}
	return "No release has a fix."
}

func (r *Tested) text() string {
	switch {
	case r.Open:
		return "mc did not check whether " + r.Name + " helps."
	case r.Proposed && r.Helps:
		return "Proposed fix: " + r.Says + "."
	case !r.Helps:
		return "Does not help: " + r.Name + "."
	case r.Optional:
		return fmt.Sprintf("For extra protection, set %s. %s", r.Name, sentence(r.Says))
	case r.Partial:
		return fmt.Sprintf("Set %s to prevent this. %s Even with that setting, the same faults can cause a different kind of data loss.", r.Name, sentence(r.Says))
	}
	return fmt.Sprintf("Set %s to prevent this. %s", r.Name, sentence(r.Says))
}

// RiskText writes the details and the counterexample of one risk. n is the risk's
// number in the output of [Know.Text].
func (k *Know) RiskText(w io.Writer, a *Answer, n int, paint term.Paint, width int) error {
	all := slices.Concat(a.Found, a.Beyond)
	if n < 1 || n > len(all) {
		return &Mistake{fmt.Sprintf("there is no risk %d; the assessment found %s", n, english.Count(len(all), "risk"))}
	}
	t, f := newWriter(k, paint, width), &all[n-1]
	t.verdict(a)
	if len(a.Setup.Topics) > 0 {
		t.field("Topics", english.Few(a.Setup.Topics, 8))
	}
	t.heading(term.Bold, fmt.Sprintf("%d. %s%s", n, f.Title, citation(f.Refs, f.Origin)))
	t.line("%s", f.Story)
	t.field("Impact", k.Entry.Words().Impact(f.Impact))
	t.field("Trigger", f.Events+timing[f.Likely])
	if f.Evidence != "" {
		t.field("Evidence", sentence(f.evidenceText()))
	}
	for _, symptom := range f.Shows {
		t.field("Symptom", symptom)
	}
	if f.Closed != nil {
		t.field("Upgrade", f.Closed.text())
	}
	for _, r := range f.Remedies {
		t.field("Mitigation", r.text())
	}
	if f.Spec != "" {
		t.field("More", program.Hint("mc explain ")+f.Spec)
	}
	if f.trace != nil {
		t.heading(term.Bold, "Counterexample: "+f.trace.Property.Witness)
		for i, step := range f.trace.Steps {
			t.line("%3d. %s", i+1, step.Title)
		}
	}
	if f.Command != "" {
		t.heading(term.Bold, "To search for the shortest counterexample with these faults, run:")
		t.WriteString("  " + f.Command + "\n") // not wrapped, so that it can be copied
	}
	return t.Flush(w)
}
