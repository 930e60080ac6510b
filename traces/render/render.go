package render

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"mc/internal/base/term"
	"mc/model"
	"mc/model/schedule"
	"mc/model/view/stateview"
	"mc/traces"
	"mc/traces/explanation"
	resultpage "mc/traces/explanation/page"
	"mc/traces/render/itf"
	"mc/traces/tell"
)

// Options go beyond the trace itself.
type Options struct {
	// Comparison puts a second set of rules beside the trace, in the formats
	// that can show it.
	Comparison *traces.Comparison

	Replay string       // the command that takes the steps again; "" says nothing of it
	Text   tell.Options // for the format text

	// Named is the state after step i with the names that its types give, for programs.
	// Nil: there is none, and a state is its numbers.
	Named func(i int) (*traces.NamedState, error)

	// Driver is the course as a driver of a real system, for the format that is one. It is
	// the model's to make; empty: there is none.
	Driver string

	// Choices are what could be done after step i, for pictures of what was possible.
	// Nil: that is not known.
	Choices func(i int) []traces.Choice

	// Watches are expressions that the formats text, markdown and html show at every step.
	Watches []stateview.Watch

	// Commands, if set, replace the names of the actions in the format script.
	Commands []schedule.Command

	// Selections, if set, has the expectations that select each state of a TLA+ trace in the format script.
	// Otherwise the script expects every variable.
	Selections [][]schedule.Want

	// Dir is the directory of a script, from which it names its TLA+ files. The default is the working directory.
	Dir string

	// Outline, if set, has the commands of the script that produced the trace. The format svg and a deck
	// then fold the steps of each command, unless Steps is set.
	Outline []resultpage.ScriptStep

	// Steps, if set, selects the steps that the format svg draws. A single step becomes a 16:9 slide.
	Steps *stateview.Range

	// Background introduces the trace in a deck and in the format html. Each of its fields may be empty.
	Background Background

	frame func(i int) *traces.Frame // of the original file, because a rewritten one may lack states
}

// Background has the facts about a trace that only its model knows.
type Background struct {
	Subject   string      // the mode or the release, such as "legacy mode"
	Guarantee string      // the sentence of the violated property
	Design    string      // the proposals that the compared mode implements
	Fix       *traces.Fix // the fix that a deck presents
}

// Format is one way to write a trace.
type Format struct {
	Name, Doc string
	Extension string // of a file that holds one, with its dot
	Beside    bool   // can show a comparison beside the trace
	Compares  bool   // shows by itself what closes a violation, if the trace knows it
	ReadsBack bool   // what is written is read by Read, and nothing is lost
	Names     bool   // has use for the names in states
	Branches  bool   // has use for what else could be done
	Drives    bool   // is a driver of a real system, which not every model has for every trace

	render func(io.Writer, *traces.File, Options) error
}

// formats are the renderings in the order in which they are listed. One more is
// a line here and a function.
var formats = []Format{
	{Name: "text", Doc: "step-by-step text for a terminal", Extension: ".txt", Beside: true, render: renderText},
	{Name: "markdown", Doc: "step-by-step Markdown for an issue or pull request", Extension: ".md", Beside: true,
		render: renderMarkdown},
	{Name: "json", Doc: "the complete trace in mc's own format", Extension: ".json", ReadsBack: true,
		render: renderJSON},
	{Name: "script", Doc: "an editable YAML spec that replays the same steps", Extension: ".yaml",
		render: renderScript},
	{Name: "itf", Doc: "JSON in the Informal Trace Format (ITF), for test drivers and libraries such as itf-py", Extension: ".itf.json", ReadsBack: true, Names: true,
		render: renderITF},
	{Name: "dot", Doc: "a Graphviz graph of the trace", Extension: ".dot", Branches: true, render: renderDOT},
	{Name: "svg", Doc: "an image with a row per participant and a column per step", Extension: ".svg", Beside: true,
		render: renderSVG},
	{Name: "html", Doc: "a self-contained interactive HTML report", Extension: ".html", Beside: true,
		Compares: true, render: renderHTML},
	{Name: "sequence", Doc: "a Mermaid sequence diagram", Extension: ".mermaid", render: renderMermaid},
	{Name: "plantuml", Doc: "a PlantUML sequence diagram", Extension: ".puml", render: renderPlantUML},
	{Name: "cluster", Doc: "a script that brokers/cluster runs on a real Kafka cluster", Extension: ".driver",
		Drives: true, render: renderDriver},
}

// Formats are all formats that Render knows.
func Formats() []Format { return slices.Clone(formats) }

// Names are those of the formats for which every filter holds.
func Names(filters ...func(Format) bool) (names []string) {
	for _, f := range formats {
		if !slices.ContainsFunc(filters, func(holds func(Format) bool) bool { return !holds(f) }) {
			names = append(names, f.Name)
		}
	}
	return names
}

// Find is the format of that name.
func Find(name string) (Format, bool) {
	i := slices.IndexFunc(formats, func(f Format) bool { return f.Name == name })
	if i < 0 {
		return Format{}, false
	}
	return formats[i], true
}

// For is the format that the name of a file asks for by its extension.
func For(file string) (found Format, ok bool) {
	for _, f := range formats {
		if strings.HasSuffix(file, f.Extension) && len(f.Extension) > len(found.Extension) {
			found, ok = f, true
		}
	}
	return found, ok
}

// Render writes f in the named format.
func Render(w io.Writer, f *traces.File, name string, o Options) error {
	format, ok := Find(name)
	if !ok {
		return fmt.Errorf("unknown format %q%s; choose from %s", name, model.DidYouMean(name, Names()),
			strings.Join(Names(), ", "))
	}
	if c := o.Comparison; c != nil && c.Script != nil && f.Violation != nil && format.Name != "text" {
		whole := *c.Script // Only the text continues a comparison after its violation.
		whole.Broken, whole.Verdict, whole.Caveat, whole.Remaining = c.Broken, c.Verdict, c.Caveat, c.Remaining
		o.Comparison = &whole
	}
	if o.Comparison != nil && f.Source != nil {
		f = o.Comparison.File
	} else if listsVariables := format.Name == "html" && len(o.Watches) > 0; !format.ReadsBack && !listsVariables {
		f, _ = f.Diagram() // The text and the page report the error.
	}
	o.frame, o.Text.Watched = f.Frame, explanation.Watch(o.Watches, o.Comparison)
	if !format.ReadsBack { // for people, not for programs
		f, o.Comparison = f.Rewritten(oneLine), o.Comparison.Rewritten(oneLine)
		o.Replay, o.Text.Replay = oneLine(o.Replay), oneLine(o.Text.Replay)
	}
	return format.render(w, f, o)
}

var spaced = strings.NewReplacer("\n", " ", "\t", " ")

// oneLine is a text that ends no line and moves no cursor.
func oneLine(text string) string { return term.Visible(spaced.Replace(text)) }

// Read reads a trace in any format that reads back.
func Read(r io.Reader) (*traces.File, error) { return itf.Read(r) }

func renderText(w io.Writer, f *traces.File, o Options) error {
	if o.Text.Replay == "" {
		o.Text.Replay = o.Replay
	}
	if o.Comparison != nil {
		return tell.Comparison(w, o.Comparison, o.Text)
	}
	return tell.Text(w, f, o.Text)
}

// renderDriver writes what the model has made.
func renderDriver(w io.Writer, f *traces.File, o Options) error {
	if o.Driver == "" {
		return fmt.Errorf("the cluster format does not support model %s", f.Model)
	}
	_, err := io.WriteString(w, o.Driver)
	return err
}

func renderJSON(w io.Writer, f *traces.File, _ Options) error { return f.Write(w) }

func renderITF(w io.Writer, f *traces.File, o Options) error {
	return itf.WriteNamed(w, f, o.Named)
}
