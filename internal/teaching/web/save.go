package web

import (
	"bytes"
	"cmp"
	"context"
	"fmt"

	"mc/internal/base/program"
	"mc/internal/check/diagnose"
	"mc/internal/check/load"
	"mc/internal/check/replay"
	"mc/traces/render"
)

// media are the types of what a course is saved as; all others are plain text.
var media = map[string]string{".html": "text/html", ".md": "text/markdown", ".svg": "image/svg+xml", ".json": "application/json"}

// save exports the steps of a request. A counterexample ends at its violation, as that of a check does. Only a script continues.
func (e *Engine) save(ctx context.Context, p *place, q Question) (*Saved, error) {
	r, err := e.recordingOf(p, q.Steps)
	if err != nil {
		return nil, err
	}
	if q.Whole {
		r.result = r.whole
	}
	f, note := r.result, ""
	p.modes.Annotate(p.entry, f)
	format, known := render.Find(q.Format)
	if !known {
		return nil, fmt.Errorf("unknown export format %q", q.Format)
	}
	name := cmp.Or(p.spec.Name, "trace")
	o := render.Options{Replay: program.Hint("mc replay ") + name + ".json"}
	if err := e.addFix(ctx, p, f); err != nil {
		return nil, err
	}
	if r.continuesAfterViolation() && format.Name == "script" {
		r.whole.Violation, r.whole.Closed, r.whole.Mode = f, f.Closed, f.Mode
		f = r.whole
	} else if r.continuesAfterViolation() {
		note = fmt.Sprintf("The exported trace ends at step %d, which first violates %s.", len(f.Steps), f.Property.Name)
		q.Steps = q.Steps[:len(f.Steps)]
	}
	if format.Name == "html" && f.Source == nil {
		o.Background = replay.Background(e.loader(load.Request{}, func(string) {}), f)
		if o.Comparison, err = diagnose.ReplayWithFix(ctx, e.suite.Models, p.entry, f); err != nil {
			return nil, err
		}
	}
	if format.Name == "script" && f.Source == nil {
		o.Commands = replay.Commands(p.entry, f)
	}
	for _, text := range q.Watch {
		watch, err := p.watch(ctx, Question{Steps: q.Steps, Text: text})
		if err != nil {
			return nil, err
		}
		o.Watches = append(o.Watches, *watch)
	}
	var out bytes.Buffer
	if err := render.Render(&out, f, format.Name, o); err != nil {
		return nil, err
	}
	return &Saved{Name: name + format.Extension, Type: cmp.Or(media[format.Extension], "text/plain"), Text: out.String(), Note: note}, nil
}
