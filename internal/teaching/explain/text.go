package explain

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/base/english"
	"mc/internal/base/program"
	"mc/internal/base/term"
	"mc/internal/matrix"
	"mc/internal/teaching/catalog"
	"mc/model"
	"mc/model/profile/wording"
	"mc/model/view/display"
	"mc/traces/explanation/page"
)

// JSON writes the article as mc.explain/2.
func (a *Article) JSON(w io.Writer) error {
	return page.JSON(w, a, "  ")
}

// Text writes the article for a terminal of so many columns; 0 is 96.
func (a *Article) Text(w io.Writer, color bool, width int) error {
	t := &writer{Writer: page.Writer{Color: color, Width: width}, hints: a.hints()}
	t.article(a)
	return t.Flush(w)
}

func (t *writer) article(a *Article) {
	t.caveat(a)
	t.senses(a)
	for i := range a.Symptoms {
		t.symptom(&a.Symptoms[i], a.Match)
	}
	for _, one := range a.Terms {
		if one.Sentence != "" { // what the word is comes before what the model calls so
			t.term(one)
		}
	}
	for i := range a.Protocols {
		t.protocol(&a.Protocols[i])
	}
	for i := range a.Keys {
		t.key(&a.Keys[i])
	}
	for _, r := range a.Rules {
		t.head(strings.Join(append([]string{r.Name}, r.Params...), " "), "an action of the "+r.Model+" model")
		t.Paragraph("", withRef(r.Doc, r.Ref))
	}
	for _, p := range a.Properties {
		name := p.Name
		if aliases := wording.Refs(p.Aliases); len(aliases) > 0 {
			name += " (also called " + strings.Join(aliases, ", ") + ")"
		}
		t.head(name, "a property of the "+p.Model+" model ("+display.Kind(p.Kind)+")")
		t.Paragraph("", withRef(p.Doc, p.Ref))
		if p.Impact != "" {
			t.Paragraph("", p.meaning())
		}
		if a.stated { // A question needs one example, not the list of all specs.
			t.firstExample(p.Broken)
		} else {
			t.mentions("Specs that show a violation of this property:", a.folded(p.Broken))
		}
	}
	for _, f := range a.Fairness {
		t.head(f.Name, "a fairness assumption of the "+f.Model+" model")
		t.Paragraph("", f.Doc)
		t.mentions("Specs with a violation under this assumption:", f.Broken)
	}
	for _, m := range a.Models {
		t.head(m.Name, "a model")
		t.Paragraph("", m.Doc)
		t.names("Constants: ", m.Constants)
		t.names("Actions: ", m.Rules)
		t.names("Properties: ", m.Properties)
	}
	for _, one := range a.Terms {
		if one.Sentence == "" {
			t.term(one)
		}
	}
	for i := range a.Scenarios {
		t.told(&a.Scenarios[i])
	}
	if len(a.Related) > 0 {
		t.line("")
		t.mentions("See also:", a.Related)
	}
	t.hits(a)
}

// senses says what a topic means that is several things.
func (t *writer) senses(a *Article) {
	if len(a.Senses) == 0 {
		return
	}
	t.Paragraph("", a.Topic+" can refer to:")
	for _, s := range a.Senses {
		t.Paragraph("  * ", s.Is)
		t.Paragraph("    ", "Run: "+s.Ask)
	}
}

// hits lists the search results that the article does not explain.
func (t *writer) hits(a *Article) {
	title, found := "Other search results, best match first", a.Hits[min(1, len(a.Hits)):]
	switch a.Match {
	case MatchUnknown:
		title, found = "Guesses from keywords in the message, which may not apply", a.Hits
	case MatchGuess:
		title = "Other guesses, best match first"
	case MatchTemplate, MatchIdentifier:
		return // The symptom lists its related topics.
	}
	if len(found) == 0 {
		return
	}
	t.line("")
	t.line(program.Hint("%s (to read one, run mc explain NAME):"), title)
	for _, f := range found {
		t.Paragraph("  * ", fmt.Sprintf("%s (%s)", a.library.shownName(f), hitKind(f)))
		t.Paragraph("    ", strings.TrimSuffix(f.Title, "."))
	}
}

// writer collects paragraphs.
type writer struct {
	page.Writer
	short bool // abbreviate lists
	hints Hints
}

func (t *writer) line(format string, args ...any) { t.Printf(format+"\n", args...) }

// head begins a section: a name and what kind of thing it is.
func (t *writer) head(name, kind string) {
	t.Gap()
	t.Paragraph("", t.Paint(term.Bold, name)+": "+kind)
}

// article is a word with its article.
func article(word string) string {
	if strings.ContainsAny(word[:1], "aeiou") {
		return "an " + word
	}
	return "a " + word
}

// firstExample prints the first starter spec of a list, or else its first spec.
func (t *writer) firstExample(list []Mention) {
	if len(list) > 0 {
		i := max(0, slices.IndexFunc(list, func(m Mention) bool { return strings.HasSuffix(m.Name, starterSuffix) }))
		t.Paragraph("Example: ", list[i].Title)
		t.line(program.Hint("Run it:  mc check %s"), list[i].Name)
	}
}

func (t *writer) mentions(title string, list []Mention) {
	if len(list) == 0 {
		return
	}
	if t.short {
		t.firstExample(list)
		return
	}
	t.line("%s", title)
	for _, m := range list {
		t.Paragraph("  * ", strings.TrimSuffix(m.Title, ".")+".")
		t.line("    Spec: %s", m.Name)
		t.expected("    ", m)
	}
}

// expected writes a spec's expected results, with one line for each verdict.
func (t *writer) expected(indent string, m Mention) {
	if m.script {
		t.Paragraph(indent, "This spec runs a fixed sequence of steps.")
		return
	}
	if m.expected == nil {
		return
	}
	var verdicts []model.Verdict
	properties := map[model.Verdict][]string{}
	for _, e := range *m.expected {
		name := e.property
		if e.Length > 0 {
			name += " (" + display.After(e.Length) + ")"
		}
		if properties[e.Verdict] == nil {
			verdicts = append(verdicts, e.Verdict)
		}
		properties[e.Verdict] = append(properties[e.Verdict], name)
	}
	for _, verdict := range verdicts {
		label := cmp.Or(verdictLabels[verdict], "Properties with the verdict "+string(verdict))
		t.Paragraph(indent, label+": "+strings.Join(properties[verdict], ", ")+m.condition+".")
	}
}

var verdictLabels = map[model.Verdict]string{
	model.Holds: "Properties that hold", model.Violated: "Properties that this spec violates", model.Reached: "Reachable goals",
	model.HoldsWithinBounds: "Properties with no violation in a partial search",
}

func (t *writer) values(vocab *wording.Vocabulary, list []Value) {
	for _, v := range list {
		t.Paragraph("  * ", strings.TrimSpace(fmt.Sprintf("%s: %s in that spec, %s in this one. %s", v.Key, v.Value, v.Was, v.conditional())))
	}
}

// conditional returns the constant's description, marked as conditional for an on/off constant.
func (v Value) conditional() string {
	if v.Value == "on" || v.Value == "off" {
		return withRef(wording.WhenOn(v.Doc), v.Ref)
	}
	return withRef(v.Doc, v.Ref)
}

// described says what the system does with the value, or else describes the constant.
func (v Value) described(vocab *wording.Vocabulary) string {
	if clause := vocab.Does(v.Key, v.Value); clause != "" {
		return withRef(english.Capital(clause)+".", v.Ref)
	}
	return v.conditional()
}

func withRef(doc, ref string) string {
	if ref = wording.Ref(ref); ref == "" {
		return doc
	}
	return strings.TrimSuffix(doc, ".") + ". See " + ref + "."
}

// protocolHead names and describes a version, under the name that the user gave.
func (t *writer) protocolHead(p *Protocol) {
	kind := article(p.words.Kind(p.Kind)) + " of " + p.Subject
	if p.label != "" {
		kind = "a " + p.label + " " + p.Kind
	}
	t.head(cmp.Or(p.asked, p.title()), kind)
	if p.asked != "" {
		t.Paragraph("", strings.Join(p.modeled, " "))
	}
	if len(p.differs) > 0 {
		t.Paragraph("", "Differences from "+p.Name+":")
	}
	for _, sentence := range p.differs {
		t.Paragraph("  * ", sentence)
	}
	if p.Doc != "" && !slices.Contains(p.modeled, sentence(p.Doc)) {
		t.Paragraph("", sentence(p.Doc))
	}
}

func (t *writer) protocol(p *Protocol) {
	t.protocolHead(p)
	switch {
	case p.Of != "" && len(p.Changes) == 0:
		t.Paragraph("", "mc models "+p.Name+" in the same way as "+p.Of+".")
	case p.Of != "":
		t.Paragraph("", "mc models "+p.Name+" by applying these changes to "+p.Of+":")
	case p.Since != "" && len(p.Changes) > 0:
		t.Paragraph("", "Changes since "+p.Since+":")
	}
	for _, v := range p.Changes {
		doc := v.described(p.words)
		t.Paragraph("  * ", fmt.Sprintf("%s: %s (was %s). %s", v.Key, v.Value, v.Was, doc))
	}
	if len(p.Hit) > 0 {
		t.Paragraph("", fmt.Sprintf(program.Hint("In this version, %d of the known bug scenarios show no violation (see mc matrix). The following scenarios do show one:"), p.Spared))
	}
	for _, h := range p.Hit {
		t.Paragraph("  * ", strings.TrimSuffix(h.Title, ".")+".")
		t.line("    Scenario: %s", h.Scenario)
		t.Paragraph("    ", fmt.Sprintf("A %s is violated %s%s.", h.noun(), display.After(h.Length), h.supposing(p.words))+h.cause(p.words))
	}
}

// noun names the kind of property that is violated.
func (h *Hit) noun() string {
	if h.Fairness == "" {
		return "property"
	}
	return "liveness property"
}

// supposing is the fairness of a claim about runs that go on for ever.
func (h *Hit) supposing(vocab *wording.Vocabulary) string {
	if h.Fairness == "" {
		return ""
	}
	return ", " + vocab.Assuming(h.Fairness)
}

// cause says what breaks the claim that is not, or not only, what the scenario
// is about.
func (h *Hit) cause(vocab *wording.Vocabulary) string {
	switch h.Credit {
	case matrix.Part:
		return " In this version, that bug is not the only cause of the violation." + h.otherFixes(vocab)
	case matrix.Other:
		return " In this version, a different bug causes the violation." + h.otherFixes(vocab)
	case matrix.Scenario:
		return " In this version, the violation comes from " + h.Blame + h.whose() + "."
	case matrix.Open:
		return " No later Kafka version prevents this violation."
	}
	return ""
}

// otherFixes describes, after a space, the required fixes other than the scenario's own.
func (h *Hit) otherFixes(vocab *wording.Vocabulary) (text string) {
	var settings []string
	for _, k := range h.By {
		if k.Own {
			continue
		}
		settings = append(settings, k.Describe(vocab))
		if fix := vocab.Fix(k.Key, k.Value); fix != "" && k.Undoes == nil {
			lead := " In addition, "
			if text == "" && h.Credit == matrix.Other {
				lead = " To prevent the violation, "
			}
			text += lead + fix + "."
		}
	}
	if settings == nil {
		return ""
	}
	return text + " In the model, set " + strings.Join(settings, " and ") + "."
}

// whose are the scenarios that are about what breaks the claim.
func (h *Hit) whose() string {
	var specs []string
	for _, k := range h.By {
		specs = collect.AppendNew(specs, k.Whose...)
	}
	if len(specs) == 0 {
		return ""
	}
	return " (see " + strings.Join(specs, ", ") + ")"
}

func (t *writer) key(k *Key) {
	t.head(k.Name, "a constant of the "+k.Model+" model")
	if k.isSynonym {
		t.Paragraph("", "The name "+k.formerName+" also selects this constant.")
	} else if k.formerName != "" {
		t.Paragraph("", "This constant replaces "+k.formerName+", which only stored files can use.")
	}
	doc := k.Doc
	if k.Range == (model.Constant{Switch: true}).Range() {
		doc = wording.WhenOn(doc)
	}
	t.Paragraph("", withRef(doc, k.Ref))
	t.Paragraph("", "Values: "+strings.ReplaceAll(k.Range, " | ", ", ")+".")
	if p := k.Prevents; p != nil {
		t.Paragraph("", fmt.Sprintf("Effect of %s=%s: %s", k.Name, p.By, p.Words))
	}
	if k.Default != "" {
		t.Paragraph("", "Default: "+k.Default+".")
	}
	for i, c := range k.Families {
		title := "The value depends on the " + k.words.Kind(c.Family.One) + ": "
		if i > 0 {
			title = "Some " + c.Family.Name + " set their own value: "
		}
		t.Paragraph("", inEach(title, c.Values))
	}
	t.mentions("Specs whose result depends on this constant:", k.Decides)
	if !t.short || len(k.Decides) == 0 {
		title := "Specs that set this constant:"
		if len(k.Decides) > 0 {
			title = "Other specs that set this constant:"
		}
		t.mentions(title, k.Varied)
	}
}

// sentence gives a description that is not empty a capital letter and a period.
func sentence(doc string) string { return english.Capital(strings.TrimSuffix(doc, ".")) + "." }

func inEach(title string, list []Value) string {
	if len(list) == 0 {
		return ""
	}
	var values []string
	versions := map[string][]string{}
	for _, v := range list {
		if versions[v.Value] == nil {
			values = append(values, v.Value)
		}
		versions[v.Value] = append(versions[v.Value], v.Key)
	}
	for i, value := range values {
		values[i] = strconv.Quote(value) + " for " + strings.Join(versions[value], ", ")
	}
	return title + strings.Join(values, "; ") + "."
}

// changedConstants lists the constants that a spec changes, as the end of a sentence.
func changedConstants(vocab *wording.Vocabulary, list []Value) string {
	text, separator := "", ", but with these constants changed: "
	for _, v := range list {
		text, separator = text+separator+v.Key+"="+v.Value, ", "
	}
	return text + "."
}

func (t *writer) told(s *Told) {
	t.head(s.Name, s.Title)
	t.Paragraph("", s.About)
	if len(s.Formerly) > 0 {
		t.Paragraph("", "Formerly called "+strings.Join(s.Formerly, ", ")+".")
	}
	refs := display.Refs(s.Refs)
	if len(refs) > 0 {
		t.Paragraph("", "See "+strings.Join(refs, ", ")+".")
	}
	if s.Generation != "" {
		t.Paragraph("", "Protocol version: "+s.Generation+changedConstants(s.words(), s.Varies))
	}
	for _, c := range s.Claims {
		expected := ""
		if c.shown != "" {
			expected = " (expected: " + c.shown + ")"
		}
		t.Paragraph("", fmt.Sprintf("Property %s%s: %s", c.Property, expected, c.Doc))
	}
	if s.Impact != "" {
		t.Paragraph("", "Impact: "+s.words().Impact(s.Impact)+".")
	}
	if s.Fairness != "" {
		t.Paragraph("", "mc checks liveness "+s.words().Assuming(s.Fairness)+".")
	}
	if len(s.Liveness) > 0 {
		t.Paragraph("", "Related liveness properties that this spec does not check: "+strings.Join(s.Liveness, ", ")+".")
	}
	if s.Twin != nil {
		t.Paragraph("", "The spec "+s.Twin.Name+" checks the same scenario with different settings.")
		t.expected("  ", s.Twin.Mention)
		t.Paragraph("", "Differences from the spec "+s.Twin.Name+":")
		t.values(s.words(), s.Twin.Differs)
	}
	t.Paragraph("", s.Releases)
	for _, line := range s.Where {
		t.Paragraph("", line)
	}
	if s.Story != nil {
		t.story(s.Story)
	}
	t.line("Run it:")
	for _, c := range s.Commands {
		t.line("  %s", c)
	}
}

func (t *writer) story(s *Story) {
	t.line("")
	if s.None != "" {
		t.Paragraph("", "Counterexample: "+s.None+".")
		return
	}
	t.Paragraph("", fmt.Sprintf("Trace (%d steps):", len(s.Steps)))
	for i, words := range s.Steps {
		t.Paragraph(fmt.Sprintf("%4d. ", i+1), words)
	}
	for _, words := range s.Ending {
		t.Paragraph("", strings.TrimSuffix(words, ".")+".")
	}
	t.line("")
}

// memberKinds are the displayed kinds of the search results that belong to a model.
var memberKinds = map[string]string{"rule": "action", "word": "term used", "constant": "constant", "property": "property checked"}

func hitKind(f Found) string {
	switch {
	case f.of.model != "":
		return memberKinds[f.of.kind] + " in the " + f.of.model + " model"
	case f.Kind == "scenario":
		return "example spec"
	}
	return cmp.Or(kindNames[f.Kind], f.Kind)
}

// title spells a version that is named after a KIP as Kafka does.
func (p *Protocol) title() string {
	if isKIP(p.Name) && strings.Count(p.Name, "-") == 1 {
		return strings.ToUpper(p.Name)
	}
	return p.Name
}

// folded returns some specs with one entry for each series.
func (a *Article) folded(specs []Mention) []Mention {
	if a.library == nil {
		return specs
	}
	return catalog.Fold(a.library.catalog, specs, func(m Mention) string { return m.Name }, func(m Mention, name, title string) Mention {
		return Mention{Name: name, Title: cmp.Or(m.words, wording.None).Title(name, title)}
	})
}
