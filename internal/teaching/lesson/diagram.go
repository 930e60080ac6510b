package lesson

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/term"
	"mc/model"
	"mc/traces"
	"mc/traces/tell"
)

// Field selects a field of the model's view for a lesson's diagrams.
type Field struct {
	Name  string `yaml:"field"`
	Label string `yaml:"label"` // displayed instead of Name, if set
	Lane  string `yaml:"lane"`  // limits the field to one lane, if set
}

// Diagram is the state after a step, reduced to the logs and the lesson's fields.
type Diagram struct {
	Caption string          `json:"caption"`
	View    model.View      `json:"view"`
	Before  model.View      `json:"before"`
	Changes []traces.Change `json:"changes,omitempty"`
	Arrows  []model.Arrow   `json:"arrows,omitempty"` // the messages of the step
}

// diagram shows the state after a step of f.
func (l *Lesson) diagram(f *traces.File, step int) Diagram {
	if step == 0 {
		return l.transition("Initial state", f.Start.View, f.Start.View, nil)
	}
	return l.transition(fmt.Sprintf("After step %d", step), f.Frame(step-1).View, f.Frame(step).View, &f.Steps[step-1])
}

// termDiagram shows the last state of f. Like [tell.FinalState], it shows the fields that are
// named or that begin with one of the names.
func termDiagram(f *traces.File, names []string) *Diagram {
	selection := Lesson{Show: []Field{}}
	for _, lane := range f.Last().View.Lanes {
		for _, field := range lane.Fields {
			if slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(field.Name+" ", name+" ") }) {
				selection.Show = append(selection.Show, Field{Name: field.Name, Lane: lane.Name})
			}
		}
	}
	d := selection.diagram(f, len(f.Steps))
	if len(f.Steps) > 0 {
		d.Caption, d.Arrows = "Example state (last step: "+f.Title(len(f.Steps))+")", nil
	}
	return &d
}

// diagrams shows both sides of a comparison after a step.
func (l *Lesson) diagrams(c *traces.Comparison, step int, labels []string) []Diagram {
	own, pair := l.diagram(c.File, step), &c.Pairs[step]
	other := l.transition(own.Caption+", "+labels[1], c.Pairs[max(step-1, 0)].Frame.View, pair.Frame.View, pair.Other)
	own.Caption += ", " + labels[0]
	return []Diagram{own, other}
}

func (l *Lesson) transition(caption string, before, after model.View, step *traces.Event) Diagram {
	d := Diagram{Caption: caption, Before: l.reduce(before), View: l.reduce(after)}
	d.Changes = traces.Diff(d.Before, d.View)
	if step != nil {
		d.Arrows = step.Arrows
	}
	return d
}

// reduce keeps the logs and the selected fields. A lesson without a selection keeps all fields.
func (l *Lesson) reduce(v model.View) model.View {
	if l.Show == nil {
		return v
	}
	out := model.View{Picture: v.Picture}
	for _, lane := range v.Lanes {
		all := lane.Fields
		lane.Fields = nil
		for _, want := range l.Show {
			i := slices.IndexFunc(all, func(f model.Field) bool { return f.Name == want.Name })
			if i >= 0 && (want.Lane == "" || want.Lane == lane.Name) {
				lane.Fields = append(lane.Fields, model.Field{Name: cmp.Or(want.Label, want.Name), Value: all[i].Value})
			}
		}
		if lane.Log != nil || lane.Fields != nil {
			out.Lanes = append(out.Lanes, lane)
		}
	}
	return out
}

// text draws the logs, followed by one line per field and per message.
func (d *Diagram) text(width int) ([]string, error) {
	var logs bytes.Buffer
	f := &traces.File{Start: traces.Frame{View: d.Before}, Steps: []traces.Event{{Frame: traces.Frame{View: d.View}}}}
	if err := tell.FinalState(&logs, f, nil, options(width)); err != nil {
		return nil, err
	}
	out := lines(logs.String())
	out[0] = d.Caption + ":" // replaces the step title
	add := func(format string, args ...any) {
		out = slices.AppendSeq(out, term.Wrap("       ", fmt.Sprintf(format, args...), cmp.Or(width, usual)))
	}
	for _, lane := range d.View.Lanes {
		for _, field := range lane.Fields {
			add("%s's %s: %s%s", lane.Name, field.Name, field.Value, d.previous(lane.Name, field.Name))
		}
	}
	for _, a := range d.Arrows {
		add("message from %s to %s: %s", a.From, a.To, a.Text)
	}
	return out, nil
}

// previous notes the old value of a field that the step changed, if that value is short.
func (d *Diagram) previous(lane, field string) string {
	for _, c := range d.Changes {
		if c.Lane == lane && c.Field == field && c.Before != "" && len(c.Before) <= 24 {
			return " (was " + c.Before + ")"
		}
	}
	return ""
}

// draw sets the diagrams of a part and their text form.
func (p *Part) draw(width int, diagrams ...Diagram) error {
	var blocks []string
	for i := range diagrams {
		text, err := diagrams[i].text(width)
		if err != nil {
			return err
		}
		blocks = append(blocks, strings.Join(text, "\n"))
	}
	p.Diagrams, p.Picture = diagrams, lines(strings.Join(blocks, "\n\n"))
	return nil
}
