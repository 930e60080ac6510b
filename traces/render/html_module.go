package render

// This file writes the HTML page of a TLA+ trace.

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"html/template"
	"io"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"mc/model"
	"mc/model/profile/wording"
	"mc/model/view/stateview"
	"mc/traces"
	"mc/traces/internal/delta"
	"mc/traces/tell"
)

var (
	//go:embed page/module.html
	moduleHTML string
	//go:embed page/module.css
	moduleCSS string
	//go:embed page/module.js
	moduleJS string
)

type modulePage struct {
	MC, Name, Title, Verdict, Property, Origin, Settings, Good, Replay string

	Refs, Summary, Fair []string
	Data                moduleData
	Script, Style       string // the digests of JS and CSS
	CSS                 template.CSS
	JS                  template.JS
}

type moduleData struct {
	Steps   []moduleStep      `json:"steps"`
	Watches []stateview.Watch `json:"watches,omitempty"`
}

type moduleStep struct {
	Title string     `json:"title"`
	Ref   string     `json:"ref,omitempty"`
	Mark  string     `json:"mark,omitempty"`
	Edit  delta.Edit `json:"edit,omitzero"` // from the stateText of the previous step
}

func renderModuleHTML(w io.Writer, f *traces.File, o Options) error {
	page, err := template.New("module").Parse(moduleHTML)
	if err != nil {
		return err
	}
	js, css := sharedView("stateview")
	p := modulePage{
		MC: f.MC, Name: f.Model, Title: tell.Heading(f), Verdict: string(f.Verdict), Property: f.Property.Name, Replay: o.Replay,
		Origin: tell.Source(f) + found(f), Settings: tell.Settings(f), Refs: wording.Refs(f.Spec.Refs), Summary: tell.Finding(f), Fair: tell.Evidence(f),
		Data: moduleData{Steps: moduleSteps(f, o.frame), Watches: o.Watches},
		CSS:  template.CSS(strings.Replace(moduleCSS, "{{variables}}", variables(), 1) + css),
		JS:   template.JS(js + moduleJS),
	}
	if f.Verdict != model.Violated {
		p.Good = "good"
	}
	if loop := tell.Loop(f); loop != nil && !strings.Contains(strings.Join(p.Summary, " "), loop[0]) {
		p.Summary = append(p.Summary, loop...)
	}
	if _, err := f.Diagram(); err != nil {
		p.Summary = append(p.Summary, "Warning: "+err.Error())
	}
	p.Script, p.Style = digest(string(p.JS)), digest(string(p.CSS))
	return page.Execute(w, p)
}

// moduleSteps returns the steps of a trace, followed by the step that closes its cycle.
func moduleSteps(f *traces.File, frame func(int) *traces.Frame) (steps []moduleStep) {
	previous := ""
	add := func(title, ref string, view model.View) {
		text := stateText(view)
		steps, previous = append(steps, moduleStep{Title: title, Ref: ref, Edit: delta.Between(previous, text)}), text
	}
	add(strings.ToUpper(f.Title(0)[:1])+f.Title(0)[1:], "", frame(0).View)
	for i := range f.Steps {
		add(f.Steps[i].Title, f.Steps[i].Ref, frame(i+1).View)
	}
	switch last, l := &steps[len(f.Steps)], f.Loop; {
	case l != nil && l.Stays():
		last.Mark = "stuttering from here"
	case l != nil:
		view := frame(l.To).View
		if l.View != nil {
			view = *l.View
		}
		add(l.Title, l.Ref, view)
		steps[l.To+1].Mark, steps[len(steps)-1].Mark = "cycle starts", "cycle ends"
	case f.Verdict == model.Violated:
		last.Mark = "violation"
	}
	return steps
}

// stateText returns the [name, value] pairs of a view as JSON. The text is ASCII, so that the
// offsets of an edit mean the same in Go and in JavaScript.
func stateText(view model.View) string {
	pairs := [][2]string{}
	for _, lane := range view.Lanes {
		for _, field := range lane.Fields {
			pairs = append(pairs, [2]string{oneLine(field.Name), oneLine(field.Value)})
		}
	}
	var encoded, text strings.Builder
	encoder := json.NewEncoder(&encoded)
	encoder.SetEscapeHTML(false) // The template escapes the edits.
	_ = encoder.Encode(pairs)    // Strings can always be encoded.
	rest := encoded.String()
	for {
		i := strings.IndexFunc(rest, func(r rune) bool { return r > '~' })
		if i < 0 {
			return text.String() + rest
		}
		r, size := utf8.DecodeRuneInString(rest[i:])
		text.WriteString(rest[:i])
		for _, unit := range utf16.Encode([]rune{r}) {
			fmt.Fprintf(&text, `\u%04x`, unit)
		}
		rest = rest[i+size:]
	}
}
