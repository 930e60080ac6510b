package web

import (
	"bytes"
	"cmp"
	"context"
	"fmt"

	"mc/internal/base/program"
	"mc/internal/check/diagnose"
	"mc/internal/check/replay"
	"mc/traces/render"
)

// media are the types of what a course is saved as; all others are plain text.
var media = map[string]string{".html": "text/html", ".md": "text/markdown", ".svg": "image/svg+xml", ".json": "application/json"}

// save is a course as a file.
func (e *Engine) save(ctx context.Context, p *place, q Question) (*Saved, error) {
	f, _, err := p.record(e, q.Steps)
	if err != nil {
		return nil, err
	}
	f = cmp.Or(e.openedAt(p, q.Steps), f)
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
	if format.Name == "html" && f.Source == nil {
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
	return &Saved{Name: name + format.Extension, Type: cmp.Or(media[format.Extension], "text/plain"), Text: out.String()}, nil
}
