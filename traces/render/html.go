package render

import (
	"cmp"
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"fmt"
	"html/template"
	"io"
	"slices"
	"strconv"
	"strings"

	"mc/model"
	"mc/model/profile/wording"
	"mc/model/view"
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/explanation/storyboard"
	"mc/traces/tell"
)

var (
	//go:embed page/page.html
	pageHTML string
	//go:embed page/page.css
	pageCSS string
	//go:embed page/page.js
	pageJS string
)

var pageTemplate = template.Must(template.New("page").Parse(pageHTML))

// page is what the template shows. Everything is plain text to it but what is
// made here: the drawing, the style and the script.
type page struct {
	MC, Name, Title, Verdict, Property, Origin, Settings string
	Subject                                              string // the mode or the release
	Good                                                 string // "good" if nothing is wrong
	Refs, Losses, Why, Closed, Summary                   []string
	Answer                                               []string // of a comparison with another change than the fix
	Fair                                                 []string // why a run that goes on for ever counts
	Under                                                []string // what rules, beside the steps
	Recovery                                             []string // the steps that continue the other version's run
	Lead                                                 string   // what went wrong, above the picture
	Other, Lesson, Ending                                string
	Sides                                                []pageSide
	WrongLabel, EndLabel, Replay                         string
	Last, States, Width, Height, Names                   int
	Logs, Acks, Kept                                     bool          // there is something to explain the pictures of
	Lanes                                                template.HTML // their names, beside the steps
	Bands                                                template.HTML // the lanes where steps are folded
	Chapters                                             []pageChapter
	Watched                                              *pageWatched
	Data                                                 pageData
	Script, Style                                        string // the only ones that a browser runs and follows
	CSS                                                  template.CSS
	JS                                                   template.JS
	Hatch                                                template.HTML
}

// pageSide is the verdict on the property under one of two sets of rules.
type pageSide struct{ Text, Good string }

// rejected labels a second run that has no violation and yet shows no fix. Otherwise it returns "".
func rejected(c *traces.Comparison) string {
	if c.Verdict == "" && (c.Inconclusive() || c.Remains) {
		return explanation.VerdictLabel(explanation.Inconclusive)
	}
	return explanation.VerdictLabel(c.Verdict)
}

func sides(c *traces.Comparison) (out []pageSide) {
	if c.File.Property.Name == "" {
		return nil
	}
	for i := range c.Names {
		name := c.Label(i)
		if c.Broken[i] {
			out = append(out, pageSide{"violated under " + name, ""})
		} else if i == 1 && rejected(c) != "" {
			out = append(out, pageSide{rejected(c) + " under " + name, ""})
		} else {
			out = append(out, pageSide{"not violated under " + name, "good"})
		}
	}
	for _, v := range c.Others {
		out = append(out, pageSide{v.Property + " violated under " + c.Label(1), ""})
	}
	return out
}

// found says how far the search went that found the trace.
func found(f *traces.File) string {
	if f.Explored == nil {
		return ""
	}
	return fmt.Sprintf(" The search explored %d states to depth %d.", f.Explored.Distinct, f.Explored.Depth)
}

// pageChapter is a part of the timeline; a short trace is one without heading.
type pageChapter struct {
	Heading string
	Steps   []pageColumn
}

// pageColumn is one step of the picture.
type pageColumn struct {
	Step          int
	Number, Title string
	Tag, Class    string // what was committed, acknowledged or lost
	Changes       string // for those who cannot see the picture
	SVG           template.HTML

	Row     bool   // begins a row where the timeline is printed
	Quiet   bool   // without news in a long trace: folded
	Folding string // what stands for it and those up to Until, if it is the first of them
	Until   int
}

// chapters are the steps of the picture, those of a long trace in chapters.
func chapters(f *traces.File, d *drawing) []pageChapter {
	begins := map[int]string{}
	for _, c := range f.Chapters() {
		begins[begin(c)] = tell.Chapter(c)
	}
	out := []pageChapter{{Heading: begins[0]}}
	quiet, until := tell.CollapsedRanges(f), 0
	for i := range d.f.States() {
		if begins[i] != "" && i > 0 {
			out = append(out, pageChapter{Heading: begins[i]})
		}
		at := &out[len(out)-1]
		c := newPageColumn(d.f, d, i)
		c.Row = len(at.Steps)%d.perPrintedRow() == 0
		if c.Until = quiet[i]; c.Until > 0 {
			until = c.Until
			c.Folding = tell.CollapsedLine(f, i, until)
		}
		c.Quiet = i > 0 && i <= until
		at.Steps = append(at.Steps, c)
	}
	return out
}

// begin is the state that a chapter begins with: the start belongs to the first.
func begin(c traces.Chapter) int {
	if c.From == 1 {
		return 0
	}
	return c.From
}

func newPageColumn(f *traces.File, d *drawing, i int) pageColumn {
	t := d.tag(d.columns[i])
	c := pageColumn{Step: i, Number: "step 0", Title: f.Title(i), Tag: t.text, Class: t.class, SVG: template.HTML(d.draw(i))}
	if i == 0 {
		return c
	}
	c.Number, c.Changes = fmt.Sprintf("step %d", i), changesLabel(f, i)
	if f.Steps[i-1].Aside {
		c.Number += " (incidental)"
	} else if i > d.end {
		c.Number += " (continued)"
	}
	return c
}

// The width of a printed page, in the pixels of a timeline at the scale at which it is
// printed (--z in page.css).
const printedWidth = 1050

// perPrintedRow is how many columns stand beside the names on a printed page.
func (d *drawing) perPrintedRow() int {
	return max(1, (printedWidth-d.names)/(d.width+1))
}

// renderHTML writes one page that needs nothing but itself.
func renderHTML(w io.Writer, f *traces.File, o Options) error {
	if f.Source != nil && o.Comparison == nil && !view.HasLogs(f.Start.View) {
		return renderModuleHTML(w, f, o)
	}
	played, compared := playedOut(f, o.Comparison)
	d := newDrawing(played, compared, true)
	d.markSteps(f, o.Comparison)
	js, css := sharedView("picture")
	d.quiet = map[string]string{}
	p := page{
		MC: f.MC, Name: f.Spec.Name, Title: tell.Heading(f), Verdict: string(f.Verdict), Property: explanation.PropertyLabel(f),
		Subject: o.Background.Subject, Origin: tell.Source(f) + found(f), Settings: tell.Settings(f),
		Refs: wording.Refs(f.Spec.Refs), Losses: tell.Losses(f), Why: tell.Cause(f), Closed: tell.Fix(f), Summary: tell.Finding(f), Fair: tell.Evidence(f),
		WrongLabel: "Go to cause", EndLabel: "Last step", Replay: o.Replay,
		Ending: d.endingNote(), Last: len(played.Steps), States: f.States(), Width: d.width, Height: d.height, Names: d.names, Data: newPageData(f, o.Comparison, d),
		Logs: d.logs, Acks: acknowledges(f), Kept: len(f.Analysis().Losses) > 0, Lanes: template.HTML(d.drawNames()), Bands: template.HTML(d.drawBands(10)),
		CSS: template.CSS(css + pageStyle(d)), JS: template.JS(js + pageJS), Hatch: template.HTML(hatch),
	}
	if strings.Contains(p.Title, p.Subject) {
		p.Subject = ""
	}
	if f.Verdict == model.Violated && f.Source != nil && len(p.Losses) > 0 {
		p.Lead = p.Losses[0] // It says more than the false conjunct.
		p.Losses = p.Losses[1:]
	} else if f.Verdict == model.Violated && f.Property.Witness != "" {
		p.Lead = view.Sentence(f.Property.Witness)
		p.Summary = slices.DeleteFunc(p.Summary, func(s string) bool { return strings.HasSuffix(s, p.Lead) })
	}
	if p.Name == "" {
		p.Name = f.Model
	}
	if f.Verdict == model.Violated {
		p.EndLabel = "Violation"
	} else {
		p.Good = "good"
	}
	if c := o.Comparison; c != nil {
		p.Under, p.Other, p.Lesson, p.Sides = d.under(c.Label(0)), c.Label(1), tell.ComparisonSummary(c), sides(c)
		if x := explanation.Compare(c); p.Closed == nil {
			p.Answer = append([]string{x.Answer}, x.Qualifications...)
		}
		leadLacksFix := p.Closed == nil && p.Lead != ""
		otherSidePasses := len(p.Sides) == 2 && p.Sides[1].Good != ""
		if how := explanation.Compare(c).Mechanism(); how != "" && leadLacksFix && otherSidePasses {
			p.Lead += fmt.Sprintf(" Under %s, in contrast, %s.", p.Other, how)
		}
		for i := 0; c.Recovery != nil && i < len(c.Recovery.Steps); i++ {
			p.Recovery = append(p.Recovery, explanation.Account(&c.Recovery.Steps[i]))
		}
	}
	p.Chapters, p.Watched = chapters(f, d), newPageWatched(f, o.Comparison, o.Text.Watched)
	p.Script, p.Style = digest(string(p.JS)), digest(string(p.CSS))
	return pageTemplate.Execute(w, p)
}

// digest names a text in a page's security policy.
func digest(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "sha256-" + base64.StdEncoding.EncodeToString(sum[:])
}

// acknowledges reports that the run has acknowledgements to show.
func acknowledges(f *traces.File) bool {
	return slices.ContainsFunc(f.Analysis().Timeline, func(m traces.Moment) bool { return m.What == traces.MomentAcked })
}

// pageStyle is the style of a page with a drawing of this size.
func pageStyle(d *drawing) string {
	return strings.NewReplacer("{{variables}}", variables(), "{{width}}", strconv.Itoa(d.width),
		"{{height}}", strconv.Itoa(d.height), "{{names}}", strconv.Itoa(d.names)).Replace(pageCSS) + pictureCSS
}

// pageData is what the script needs, as one JSON value.
type pageData struct {
	Disallowed []string `json:"-"` // paragraphs on the steps that the original of an edited module does not allow

	Steps    []pageStep   `json:"steps"`
	Timeline []pageMoment `json:"timeline"`
	Width    int          `json:"width"`   // of a column
	Wrong    int          `json:"wrong"`   // the step that causes the violation
	End      int          `json:"end"`     // the last step of the trace itself, at which the page opens
	Parting  int          `json:"parting"` // -1 without a comparison
	Names    [2]string    `json:"names"`

	CauseStep int    `json:"causeStep,omitempty"` // 0 if no cause is known, in which case Wrong is End
	Cause     string `json:"cause,omitempty"`

	Pictures *packedPictures `json:"pictures,omitempty"`
}

type pageStep struct {
	Title  string       `json:"title"`
	Event  string       `json:"event,omitempty"`  // replaces Title above two runs that differ
	Runs   []string     `json:"runs,omitempty"`   // the outcome in each of those runs
	Begins string       `json:"begins,omitempty"` // the chapter that begins with it
	Words  string       `json:"words,omitempty"`
	Action string       `json:"action,omitempty"`
	Ref    string       `json:"ref,omitempty"`
	Aside  bool         `json:"aside,omitempty"`
	Lanes  []pageLane   `json:"lanes"`
	Scene  []string     `json:"scene,omitempty"` // the model's own picture
	Parts  []model.Part `json:"parts,omitempty"`
	Other  *pageOther   `json:"other,omitempty"`
}

// pageLane is one participant: name, value before and value after of
// everything that it has.
type pageLane struct {
	Name string      `json:"name"`
	Off  bool        `json:"off,omitempty"`
	Rows [][3]string `json:"rows"`
}

type pageOther struct {
	Title   string          `json:"title,omitempty"`
	Words   string          `json:"words"`
	Extra   []string        `json:"extra,omitempty"`
	Changes []traces.Change `json:"changes,omitempty"`
}

type pageMoment struct {
	Step  int    `json:"step"`
	Words string `json:"words"`
	Class string `json:"class,omitempty"`
}

// newPageData describes the steps of a drawing, which may continue the trace and its comparison.
func newPageData(trace *traces.File, comparison *traces.Comparison, drawn *drawing) pageData {
	f, c := drawn.f, drawn.c
	why := explanation.OfTrace(trace).Cause
	d := pageData{Width: drawn.width, Wrong: cmp.Or(why.Step, drawn.end), CauseStep: why.Step, Cause: why.Text, End: drawn.end, Parting: -1,
		Pictures: pack(pagePictures(f, c, storyboard.Fields(trace, comparison)))}
	for i := range f.States() {
		s := pageStep{Title: f.Title(i), Parts: f.Frame(i).Parts, Lanes: pageLanes(f, i), Scene: f.Frame(i).View.Picture}
		if i > 0 {
			e := &f.Steps[i-1]
			s.Words, s.Action, s.Ref, s.Aside = e.Words, e.Action, e.Ref, e.Aside
		}
		if c != nil {
			s.Other = newPageOther(&c.Pairs[i], drawn.table.Steps[i].Kind)
			if row := drawn.rowOf(i); row.Outcomes != [2]string{} {
				s.Event, s.Runs = row.Event, row.Outcomes[:]
			}
		}
		d.Steps = append(d.Steps, s)
	}
	d.addDisallowed(explanation.OfTrace(trace))
	if c != nil {
		d.Parting, d.Names = drawn.table.Parting, [2]string{c.Label(0), c.Label(1)}
	}
	for _, chapter := range trace.Chapters() {
		d.Steps[begin(chapter)].Begins = tell.Chapter(chapter)
	}
	d.Timeline = pageTimeline(trace, comparison, d.Parting)
	return d
}

// pageLanes are the participants after step i, with what they were before it.
func pageLanes(f *traces.File, i int) []pageLane {
	before := f.Frame(max(i-1, 0)).View
	out := []pageLane{}
	for _, is := range f.Frame(i).View.Lanes {
		was := view.Lane(before, is.Name)
		if i == 0 {
			was = model.Lane{} // so that the start shows everything
		}
		lane := pageLane{Name: is.Name, Off: is.Off, Rows: [][3]string{}}
		for _, row := range tell.Rows(was, is) {
			lane.Rows = append(lane.Rows, [3]string{row.Name, row.Was, row.Is})
		}
		out = append(out, lane)
	}
	return out
}

func newPageOther(p *traces.Pair, kind string) *pageOther {
	o := &pageOther{Changes: p.Changes}
	for _, e := range p.Extra {
		o.Extra = append(o.Extra, explanation.Account(&e))
	}
	switch {
	case kind == traces.Same:
		o.Words = "No difference."
	case kind == traces.NotTaken:
		o.Words = "This step is not enabled in this version and is skipped."
	case p.Other != nil:
		o.Title, o.Words = p.Other.Title, explanation.Account(p.Other)
	}
	return o
}

// pageTimeline lists what was committed and cut, where the two part, and what
// was violated.
func pageTimeline(f *traces.File, c *traces.Comparison, parting int) []pageMoment {
	out := []pageMoment{}
	for i, moments := range byStep(f) {
		for _, m := range moments {
			class := "good"
			if m.What == traces.MomentRemoved || m.What == traces.MomentLost {
				class = "bad"
			}
			words := m.Words()
			if i > 0 {
				words += " (" + f.Steps[i-1].Action + ")"
			}
			out = append(out, pageMoment{i, words, class})
		}
		if i == parting {
			out = append(out, pageMoment{i, fmt.Sprintf("%s and %s diverge", c.Label(0), c.Label(1)), ""})
		}
	}
	for _, sentence := range tell.Loop(f) {
		out = append(out, pageMoment{len(f.Steps), sentence, ""})
	}
	if f.Property.Name != "" {
		out = append(out, pageMoment{len(f.Steps), f.Property.Name + " " + string(f.Verdict), "bad"})
	}
	return out
}

func byStep(f *traces.File) [][]traces.Moment {
	out := make([][]traces.Moment, f.States())
	for _, m := range f.Analysis().Timeline {
		out[m.Step] = append(out[m.Step], m)
	}
	return out
}

// addDisallowed adds the steps that the original of an edited module does not allow, unless the cause has the only one.
func (d *pageData) addDisallowed(t *explanation.Trace) {
	if t.Disallowed == nil || t.Cause.Step > 0 {
		return
	}
	d.Disallowed = t.Disallowed.Paragraphs
	for _, step := range t.Disallowed.Steps {
		if step < len(d.Steps) {
			d.Steps[step].Words = "This is " + t.Disallowed.Mark() + "."
		}
	}
}
