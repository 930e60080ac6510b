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

// Options has the optional inputs of [Render] and [Deck]. The zero value suits every format except
// "cluster", which needs Driver. A format ignores the fields that it cannot show.
type Options struct {
	// Comparison, if set, shows the same steps on a second model beside the trace. It applies to
	// a deck and to the formats that have [Format.Beside]. The format "dot" draws it as a branch.
	Comparison *traces.Comparison

	Replay string       // a command that replays the trace, for the output to mention; may be empty
	Text   tell.Options // the options of the format "text"

	// Named, if set, returns the state after step i with sets, maps and names, as
	// traces.Replayed.Named does. The format "itf" uses it. Without it, that format has the numbers
	// that a Go model stores.
	Named func(i int) (*traces.NamedState, error)

	// Driver is the output of the format "cluster": a script that reproduces the trace on a real
	// Kafka cluster. Only the model can produce that script. If Driver is empty, the format returns
	// an error.
	Driver string

	// Choices, if set, returns the actions that are enabled after step i, as traces.ChoicesSystem
	// does. The format "dot" draws them as branches.
	Choices func(i int) []traces.Choice

	// Watches are expressions whose values the formats "text", "markdown" and "html" show at every
	// step.
	Watches []stateview.Watch

	// Commands, if set, are the script commands that the format "script" writes in place of the
	// names of the actions.
	Commands []schedule.Command

	// Selections, if set, applies to a TLA+ trace in the format "script". It has the expectations
	// that identify each state among the possible ones. Without it, the script states the expected
	// value of every variable.
	Selections [][]schedule.Want

	// Dir is the directory in which the output of the format "script" will be saved. The script's
	// paths to TLA+ files are relative to Dir. The default is the working directory.
	Dir string

	// Outline, if set, has the commands of the script that produced the trace. The format svg and a deck
	// then fold the steps of each command, unless Steps is set.
	Outline []resultpage.ScriptStep

	// Steps, if set, selects the steps that the format svg draws. A single step becomes a 16:9 slide.
	Steps *stateview.Range

	// Background introduces the trace in a deck. The format html uses only its Subject. Each of its
	// fields may be empty.
	Background Background

	frame func(i int) *traces.Frame // of the original file, because a rewritten one may lack states
}

// Background has the facts with which a slide deck or an HTML report introduces a trace. A trace
// file does not store all of them, so the caller supplies them in [Options.Background].
type Background struct {
	Subject   string      // the mode or the release that was checked, such as "legacy mode"
	Guarantee string      // the violated guarantee, as a sentence
	Design    string      // the proposals that the second model of a comparison implements
	Fix       *traces.Fix // the fix that a deck presents
}

// Format describes one output format of [Render]. Its Boolean fields tell a caller which [Options]
// are worth computing.
type Format struct {
	Name, Doc string // the name to pass to Render, and a one-line description
	Extension string // the file extension, with its dot
	Beside    bool   // the format can show Options.Comparison beside the trace
	Compares  bool   // by default, mc passes the format a comparison with the trace's known fix
	ReadsBack bool   // Read accepts the output, and recovers the whole trace from it
	Names     bool   // the format uses Options.Named
	Branches  bool   // the format uses Options.Choices
	Drives    bool   // the format needs Options.Driver, which not every model or trace has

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

// Formats returns all formats that [Render] supports.
func Formats() []Format { return slices.Clone(formats) }

// Names returns the names of the formats that satisfy every filter. Without filters, it returns the
// names of all formats.
func Names(filters ...func(Format) bool) (names []string) {
	for _, f := range formats {
		if !slices.ContainsFunc(filters, func(holds func(Format) bool) bool { return !holds(f) }) {
			names = append(names, f.Name)
		}
	}
	return names
}

// Find returns the format with the given name, such as "svg", and reports whether it exists.
func Find(name string) (Format, bool) {
	i := slices.IndexFunc(formats, func(f Format) bool { return f.Name == name })
	if i < 0 {
		return Format{}, false
	}
	return formats[i], true
}

// For returns the format that matches the extension of a file name, and reports whether there is
// one. The longest extension wins, so "t.itf.json" selects "itf" and not "json".
func For(file string) (found Format, ok bool) {
	for _, f := range formats {
		if strings.HasSuffix(file, f.Extension) && len(f.Extension) > len(found.Extension) {
			found, ok = f, true
		}
	}
	return found, ok
}

// Render writes f to w in the named format, such as "markdown" or "svg". It returns an error if the
// name is not one of [Names].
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

// Read reads a trace that [Render] wrote in the format "json" or "itf" (the Informal Trace Format).
// It detects the format from the content.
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
