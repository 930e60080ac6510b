package validate

import (
	"fmt"
	"io"
	"strings"

	"reflect"

	"mc/internal/base/english"
	"mc/internal/base/term"
	"mc/internal/report"
	"mc/model/profile"
	"mc/model/profile/wording"
	"mc/traces"
	"mc/traces/explanation/page"
)

// ValidationSchema names the format of what was found of a recording.
const ValidationSchema = "mc.validate/2"

// Validation is what was found when a recording of a real system was held against a model.
type Validation struct {
	Recording string
	Model     string
	Constants []report.Setting
	Because   []string // why these constants
	Partial   []string // what was not recorded
	Notes     []string // what is odd in the files

	// Accepted says that Course is a run that shows all that was recorded, and Cut that the
	// search was ended before this or its contrary was known. Otherwise Course is the
	// longest part of a run.
	Accepted, Cut bool

	Course *traces.File
	Shown  [][]Seen      // of each step of it
	Broken []BrokenClaim // the worst first
	Trace  *traces.File  // the course; if it breaks claims, up to where it breaks the first of them

	Scale *Scale // nil if the numbers of the model are those of the recording

	Stuck *Seen    // the first line that no run shows
	Could []string // what could have been there in its place

	Lines, Stale, Unseen, Places int

	Memory report.Size // that the places took
	Full   bool        // more would have been needed, which cut the search

	// Logs holds the results per partition, if the model provides them. The fields
	// above then describe the partition Logs.Traced. Course and Trace are nil if no
	// partition has a trace.
	Logs *Logs

	// Profile is that of the model, or nil if only its name is known.
	Profile *profile.Profile `json:"-"`
}

func (v *Validation) words() *wording.Vocabulary { return report.WordsOf(v.Profile, v.Model) }

// Seen is a line of a recording.
type Seen struct {
	File string `json:"file"`
	Line int    `json:"line"`
	Text string `json:"text"`
	Says string `json:"says"` // in words of the model
	At   int64  `json:"at_ms"`
}

// BrokenClaim is a claim that the course breaks.
type BrokenClaim struct {
	Name    string `json:"name"`
	Impact  string `json:"impact,omitempty"`
	Step    int    `json:"step"`
	Witness string `json:"witness"`
}

// Word is the verdict in a word. Logs that may hide a loss, or show a loss that
// Broken omits, are never accepted.
func (v *Validation) Word() string {
	accepted, undecided := v.Accepted, v.Cut
	if l := v.Logs; l != nil {
		accepted = l.Conformance() == Explained && (l.Data() == NoLossSeen || len(v.Broken) > 0)
		undecided = l.Conformance() != Contradicted
	}
	switch {
	case accepted:
		return "accepted"
	case undecided:
		return "undecided"
	}
	return "refused"
}

// Text writes the result. If steps is true, it adds each step of the trace with its log lines.
func (v *Validation) Text(w io.Writer, style report.Style, steps bool) error {
	t := &validated{Validation: v, style: style}
	if v.Logs == nil {
		t.recording()
	} else {
		t.logs()
		if v.Course != nil && (steps || style.Verbose) {
			t.Printf("\nTrace of %s:\n", page.OneLine(v.Logs.Traced))
			t.legend("")
			t.search()
		}
	}
	if steps && v.Course != nil {
		t.course()
	}
	return t.Flush(w)
}

// recording writes a result that has no partitions.
func (t *validated) recording() {
	t.head()
	t.search()
	switch {
	case t.Accepted:
		t.broken()
	case t.Cut:
		t.cut()
		t.stuck()
	default:
		t.Printf("\nNo trace within the bounds explains this line (%s searched).\n", english.Quantity(t.Places, "state"))
		t.coarse()
		t.stuck()
	}
}

// validated writes a validation as text.
type validated struct {
	*Validation
	style report.Style
	page.Writer
}

func (t *validated) head() {
	colour := term.BoldGreen
	switch {
	case !t.Accepted && !t.Cut:
		colour = term.BoldRed
	case t.Cut || len(t.Broken) > 0:
		colour = term.BoldAmber
	}
	t.Printf("%s: %s\n\n", t.style.Paint(term.Bold, page.OneLine(t.Recording)), t.style.Paint(colour, t.Word()))
}

// search describes the model and the trace that was found in it.
func (t *validated) search() {
	if constants := report.Under(t.words(), t.Constants); constants != "" {
		t.line("mc ran the %s model with these constants%s", t.Model, constants)
	} else {
		t.line("mc ran the %s model.", t.Model)
	}
	for _, why := range t.Because {
		t.line("%s", why)
	}
	t.line("The trace has %s. The logs do not show %d of these steps, so mc inferred them.", english.Count(len(t.Course.Steps), "step"), t.Unseen)
	for _, note := range t.Notes {
		t.line("Note: %s", note)
	}
	if len(t.Partial) > 0 {
		t.line("Not recorded, and therefore not checked: %s", strings.Join(t.Partial, "; "))
	}
	t.scale()
}

// broken lists the violated invariants.
func (t *validated) broken() {
	t.Printf("\n")
	if len(t.Broken) == 0 {
		t.line("The trace violates no invariant.")
	}
	for _, b := range t.Broken {
		t.Printf("%s  %s\n", t.style.Paint(term.BoldRed, "VIOLATED"), t.violation(b, true))
	}
	t.named(t.Broken)
}

// violation describes b. If traced is true, b refers to a step of t.Course.
func (t *validated) violation(b BrokenClaim, traced bool) string {
	text := b.Name
	if traced {
		text += fmt.Sprintf(", at step %d%s", b.Step, t.place(b.Step))
	}
	if b.Impact != "" {
		text += ". Impact: " + t.words().Impact(b.Impact)
	}
	return text + ". Details: " + b.Witness
}

// place is the line that shows a step, if one does.
func (t *validated) place(step int) string {
	if step == 0 || len(t.Shown[step-1]) == 0 {
		return ""
	}
	s := t.Shown[step-1][0]
	return fmt.Sprintf(" (%s:%d)", s.File, s.Line)
}

func (t *validated) stuck() {
	if t.Stuck == nil {
		return
	}
	t.line("  %s  %s", t.position(t.Stuck.File, t.Stuck.Line), strings.TrimSpace(t.Stuck.Text))
	t.line("  The line says: %s", t.Stuck.Says)
	if len(t.Could) == 0 {
		t.line("  The model allows no event of this type after the longest matching trace.")
		return
	}
	t.line("  After the longest matching trace, the model allows:")
	t.list("    ", "event", len(t.Could), maxCitations, func(i int) { t.line("    %s", t.Could[i]) })
}

// course tells every step with the lines that show it.
func (t *validated) course() {
	t.Printf("\n")
	for i := range t.Course.Steps {
		e := &t.Course.Steps[i]
		t.Printf("%4d  %s", i+1, e.Title)
		if len(t.Shown[i]) == 0 {
			t.Printf("  (inferred)")
		}
		t.Printf("\n")
		for _, s := range t.Shown[i] {
			t.line("        %s  %s  %s", clock(s.At), t.position(s.File, s.Line), s.Says)
		}
	}
}

// clock is a time of the day.
func clock(ms int64) string {
	return fmt.Sprintf("%02d:%02d:%02d.%03d", ms/3_600_000%24, ms/60_000%60, ms/1000%60, ms%1000)
}

// validation is the JSON of a validation.
type validation struct {
	Schema    string            `json:"schema"`
	Recording string            `json:"recording"`
	Verdict   string            `json:"verdict"` // accepted, refused or undecided
	Model     string            `json:"model"`
	Constants map[string]string `json:"constants"`
	Because   []string          `json:"because"`
	Partial   []string          `json:"not_recorded"`
	Notes     []string          `json:"notes"`
	Lines     int               `json:"lines"`
	Stale     int               `json:"lines_without_news"`
	Unseen    int               `json:"steps_inferred"`
	Places    int               `json:"places"`
	Memory    report.Size       `json:"memory_bytes"`
	Scale     *Scale            `json:"scale,omitempty"`
	Broken    []BrokenClaim     `json:"broken"`
	Stuck     *Seen             `json:"refused_at,omitempty"`
	Could     []string          `json:"instead,omitempty"`
	Steps     []validatedStep   `json:"steps"`

	// The remaining fields come from Logs.
	Data        DataResult  `json:"data,omitempty"`
	Conformance Conformance `json:"conformance,omitempty"`
	Stopped     bool        `json:"stopped_at_limit,omitempty"`
	Partitions  []Partition `json:"partitions,omitempty"`
	Traced      string      `json:"trace_partition,omitempty"`
	Legend      []Name      `json:"legend,omitempty"`
	Caveats     []string    `json:"caveats,omitempty"`
	Input       *LogInput   `json:"input,omitempty"`
}

// validatedStep is one step of the course, with the lines that show it.
type validatedStep struct {
	Action string `json:"action"`
	Title  string `json:"title"`
	Lines  []Seen `json:"lines"`
}

// JSON writes the same as one object.
func (v *Validation) JSON(w io.Writer) error {
	out := validation{Schema: ValidationSchema, Recording: v.Recording, Verdict: v.Word(), Model: v.Model, Constants: map[string]string{},
		Because: orEmpty(v.Because), Partial: orEmpty(v.Partial), Notes: orEmpty(v.Notes), Lines: v.Lines, Stale: v.Stale, Unseen: v.Unseen,
		Places: v.Places, Memory: v.Memory, Scale: v.Scale, Broken: orEmpty(v.Broken), Stuck: v.Stuck, Could: v.Could, Steps: []validatedStep{}}
	for _, c := range v.Constants {
		if c.Notable {
			out.Constants[c.Name] = c.Text
		}
	}
	if v.Course != nil {
		for i := range v.Course.Steps {
			e := &v.Course.Steps[i]
			out.Steps = append(out.Steps, validatedStep{e.Action, e.Title, orEmpty(v.Shown[i])})
		}
	}
	if l := v.Logs; l != nil {
		out.Data, out.Conformance, out.Stopped, out.Partitions = l.Data(), l.Conformance(), l.Stopped, l.Partitions
		out.Traced, out.Legend, out.Caveats, out.Input = l.Traced, l.Legend, l.Caveats, &l.Input
	}
	return page.JSON(w, out, "")
}

func orEmpty[T any](list []T) []T {
	if list == nil {
		return []T{}
	}
	return list
}

// Shape returns the type of the JSON of a validation.
func Shape() reflect.Type { return reflect.TypeFor[validation]() }
