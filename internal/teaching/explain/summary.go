package explain

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/base/program"
	"mc/internal/matrix"
	"mc/model/view/display"
	"mc/traces/explanation/page"
)

// summaryLines is the height of a summary, including its footer.
const summaryLines = 45

// Summary writes the short form of the article. It needs no call to Tell and runs no search.
// A width of 0 selects the default width.
func (a *Article) Summary(w io.Writer, color bool, width int) error {
	if err := a.prepare(); err != nil {
		return err
	}
	var sections []string
	caveat := &writer{Writer: page.Writer{Width: width}}
	caveat.caveat(a)
	room := summaryLines - 1 - strings.Count(caveat.String(), "\n")
	// The first section is always printed, and later ones only if they fit.
	add := func(write func(*writer)) {
		t := &writer{Writer: page.Writer{Color: color, Width: width}, short: true, hints: a.hints()}
		write(t)
		text := t.String()
		if n := strings.Count(text, "\n") + 1; text != "" && (n <= room || sections == nil) {
			sections, room = append(sections, text), room-n
		}
	}
	for i := range a.Symptoms {
		add(func(t *writer) { t.symptom(&a.Symptoms[i], a.Match) })
	}
	for _, one := range a.Terms {
		add(func(t *writer) { t.term(one) })
	}
	example := a.example()
	if len(a.Protocols) > 0 {
		add(func(t *writer) { t.version(&a.Protocols[0], example == nil) })
	}
	if example != nil {
		add(func(t *writer) { t.example(a, example) })
		add(func(t *writer) { t.secondExample(a, example) })
	}
	for _, part := range a.definitions(example == nil) {
		add(func(t *writer) { t.article(&part) })
	}
	add(func(t *writer) { t.hits(a) })
	if footer := a.hints().Footer; footer != "" {
		sections = append(sections, footer+"\n")
	}
	text := caveat.String() + strings.Join(sections, "\n")
	_, err := io.WriteString(w, strings.ReplaceAll(text, "\n\n\n", "\n\n"))
	return err
}

// definitions returns one article for each definition that the topic names.
// With all, it includes those that only refer to the topic.
func (a *Article) definitions(all bool) (parts []Article) {
	wanted := func(name string) bool { return all || strings.EqualFold(name, a.name) }
	for _, k := range a.Keys {
		if len(a.Protocols) > 0 && slices.Contains(strings.Split(k.Range, " | "), a.name) && a.Protocols[0].label != "" {
			continue // The summary of a release omits the constant that selects the release.
		}
		if wanted(k.Name) || k.formerName != "" {
			parts = append(parts, Article{Keys: []Key{k}})
		}
	}
	for _, r := range a.Rules {
		if wanted(r.Name) {
			parts = append(parts, Article{Rules: []Rule{r}})
		}
	}
	for _, p := range a.Properties {
		if wanted(p.Name) {
			parts = append(parts, Article{Properties: []Property{p}})
		}
	}
	return append(parts, Article{Fairness: a.Fairness}, Article{Models: a.Models})
}

// starterSuffix follows the KIP in the name of a starter spec.
const starterSuffix = "-data-loss"

// example selects the spec that best illustrates the topic, or nil.
func (a *Article) example() *Scenario {
	if a.library == nil || a.name == "" || len(a.Properties) > 0 && strings.EqualFold(a.Properties[0].Name, a.name) {
		return nil
	}
	name := strings.ToLower(a.name)
	if s := a.library.scenario(name + starterSuffix); s != nil {
		return s
	}
	specs, related := a.library.about(a.name)
	if len(specs) == 0 || reference.MatchString(name) && len(related) > 0 {
		specs = related
	}
	if len(specs) == 0 {
		return nil
	}
	rank := func(s *Scenario) (n int) {
		_, violates := s.broken()
		_, row := a.library.releaseRow(s)
		for _, preferred := range []bool{violates, !isKIP(name) && s.mainlyAbout(name), row != nil, s.mainlyAbout(name), s.Spec.Fairness == ""} {
			if n *= 2; preferred {
				n++
			}
		}
		return n
	}
	return slices.MaxFunc(specs, func(x, y *Scenario) int { return rank(x) - rank(y) })
}

// mainlyAbout reports whether a topic is in the spec's name or is its first reference.
func (s *Scenario) mainlyAbout(topic string) bool {
	refs := display.Refs(s.Spec.Refs)
	return strings.Contains(s.Spec.Name+"-", strings.ToLower(topic)+"-") || len(refs) > 0 && covers(refs[0], topic)
}

// releaseRow finds the precomputed results for a spec. A starter spec uses the first row about its KIP.
func (l *Library) releaseRow(s *Scenario) (*matrix.Table, *matrix.Line) {
	kip, starter := strings.CutSuffix(s.Spec.Name, starterSuffix)
	for _, t := range l.Matrix.Tables {
		for i, r := range t.Rows {
			if r.Spec == s.Spec.Name || starter && covers(strings.Join(r.Refs, ","), kip) {
				return t, &t.Rows[i]
			}
		}
	}
	return nil, nil
}

func (t *writer) version(p *Protocol, withResults bool) {
	t.protocolHead(p)
	if p.Of != "" {
		t.Paragraph("", fmt.Sprintf("In mc, version %s is protocol version %s with some changes.", p.Name, p.Of))
	}
	if withResults && len(p.Hit) > 0 {
		t.Paragraph("", fmt.Sprintf(program.Hint("Of the %d bug scenarios that mc matrix checks for version %s, %d show a violation. In %d of them, the cause is the scenario's own bug."),
			len(p.Hit)+p.Spared, cmp.Or(p.asked, p.Name), len(p.Hit), len(slices.DeleteFunc(slices.Clone(p.Hit), func(h Hit) bool { return !h.affected }))))
		if t.hints.Matrix != "" {
			t.line("Run it: %s %s", t.hints.Matrix, cmp.Or(p.asked, p.Name))
		}
	}
}

func (t *writer) example(a *Article, s *Scenario) {
	told := a.library.told(s)
	_, violates := s.broken()
	_, row := a.library.releaseRow(s)
	label := "Problem:  "
	if !violates || isKIP(a.name) && row == nil || reference.MatchString(a.name) && !s.mainlyAbout(a.name) {
		label = "Example:  "
	}
	t.Paragraph(label, told.Title)
	t.Paragraph("          ", opening(told.About))
	t.Paragraph("Impact:   ", s.Entry.Words().Impact(told.Impact))
	if s.Spec.Script() == nil {
		var results []string
		for _, e := range s.expected() {
			results = append(results, e.property+" "+e.shown())
		}
		t.Paragraph("Result:   ", strings.Join(results, "; "))
	}
	if violates {
		t.Paragraph("Fix:      ", a.library.fix(s))
	}
	t.Paragraph("Releases: ", told.Releases)
	t.Paragraph("See:      ", strings.Join(display.Refs(told.Refs), ", "))
	if len(told.Commands) > 0 {
		t.line("Run it:   %s", told.Commands[0])
	}
}

// secondExample describes one more trace of the catalog whose title begins with the topic, such as a KIP's second scenario.
func (t *writer) secondExample(a *Article, example *Scenario) {
	_, related := a.library.about(a.name)
	for _, s := range related {
		topic, _, _ := strings.Cut(s.Spec.Title, ":")
		_, violates := s.broken()
		if s == example || !strings.EqualFold(topic, a.name) || a.library.catalog.Section(s.Spec.Name).Name == "" || !violates && s.Spec.Script() == nil {
			continue
		}
		told := a.library.told(s)
		t.Paragraph("Also:     ", told.Title)
		t.Paragraph("          ", opening(told.About))
		t.line("Run it:   %s", program.Hint("mc show ")+s.Spec.Name)
		return
	}
}

// modeled summarizes the searches of a matrix row. It omits the violations that other bugs cause.
func modeled(t *matrix.Table, row *matrix.Line) string {
	sentence := func(start string, has func(matrix.Cell) bool) string {
		var names []string
		for j, c := range row.Cells {
			if has(c) && c.Discrepancy == "" {
				names = append(names, t.Columns[j].Name)
			}
		}
		if names == nil {
			return ""
		}
		return " " + start + " in " + strings.Join(names, ", ") + "."
	}
	return sentence("The model shows this problem", func(c matrix.Cell) bool { return c.Affected == "yes" }) +
		sentence("An exhaustive search of this scenario finds no violation", func(c matrix.Cell) bool { return c.Verdict == matrix.Holds }) +
		sentence("The search was inconclusive", func(c matrix.Cell) bool { return c.Affected == "unknown" })
}

// releases names the releases that have the bug that a spec reproduces, or returns "".
func (l *Library) releases(s *Scenario) string {
	if _, violates := s.broken(); !violates && s.Spec.Script() == nil {
		return ""
	}
	table, row := l.releaseRow(s)
	if row != nil {
		return strings.TrimSpace(row.Releases + modeled(table, row))
	}
	_, values := s.resolved()
	bug := s.Entry.Profile(nil).History.Bug(s.Spec.Refs, func(constant, value string) bool { return values[constant] == value })
	if bug == nil {
		return ""
	}
	return bug.Releases
}

// opening returns the first sentences of a text, about eight lines at most.
func opening(text string) (out string) {
	const limit = 680
	for sentence := range strings.SplitAfterSeq(strings.Join(strings.Fields(text), " "), ". ") {
		if out != "" && len(out)+len(sentence) > limit {
			return out + "[...]"
		}
		out += sentence
	}
	return out
}

// names prints a list, which a summary abbreviates.
func (t *writer) names(title string, all []string) {
	const limit = 12
	if t.short {
		all = english.Abridge(all, limit)
	}
	t.Paragraph("", title+cmp.Or(strings.Join(all, ", "), "none")+".")
}

func isKIP(topic string) bool { return strings.HasPrefix(strings.ToLower(topic), "kip-") }
