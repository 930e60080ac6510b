package replay

// This file evaluates expressions in the states of a trace.

import (
	"cmp"
	"context"
	"fmt"

	"mc/internal/base/budget"
	"mc/internal/check/load"
	"mc/internal/check/registry"
	"mc/model/transition"
	"mc/model/view/stateview"
	"mc/traces"
)

// Evaluator returns an evaluator for expressions in the states of a trace.
// The model may have been edited, if it still allows every step.
func Evaluator(ctx context.Context, l *load.Loader, f *traces.File) (*stateview.Evaluator, error) {
	entry, err := l.ModelOf(ctx, f)
	if err != nil {
		return nil, err
	}
	noteEdits(l, entry, f)
	sys, err := systemOf(entry, f)
	if err != nil {
		return nil, err
	}
	replayed, err := traces.ReplaySystem(sys, f)
	if err != nil && (replayed == nil || replayed.Path.Start == transition.State{} || len(replayed.Path.Steps) < len(f.Steps)) {
		kind := "module"
		if f.Source == nil {
			kind = "model"
		}
		return nil, fmt.Errorf("%w; restore the %s that recorded the trace, or record a new trace", err, kind)
	}
	return stateview.OfTrace(sys, stateview.StatesOf(replayed.Path), f.Labels)
}

// systemOf returns the model of a trace.
func systemOf(entry *registry.Entry, f *traces.File) (*transition.System, error) {
	if f.Source != nil {
		return entry.Module().System(), nil
	}
	return entry.System(registry.Job{Set: f.Constants, Without: f.Without})
}

// Watch evaluates expressions after each step of a trace, and of the second run of its comparison if that is not nil.
func Watch(ctx context.Context, l *load.Loader, f *traces.File, c *traces.Comparison, texts []string) (watches []stateview.Watch, err error) {
	if len(texts) == 0 {
		return nil, nil
	}
	if c != nil {
		c = cmp.Or(c.Script, c)
		l = l.Logging(l.Warnings)
		l.Overrides, l.Notify = load.Overrides{Library: l.Library}, func(string) {} // The change applies only to the second run.
		if f.Source == nil && len(c.File.Steps) > len(f.Steps) {                    // The script continues after the trace.
			f = c.File
		}
	}
	first, err := Evaluator(ctx, l, f)
	if err != nil {
		return nil, err
	}
	if watches, err = watchAll(ctx, first, texts); err != nil || c == nil {
		return watches, err
	}
	sys, states := traces.SecondRun(c)
	second, err := stateview.OfTrace(sys, states, f.Labels)
	if err != nil {
		return nil, err
	}
	others, err := watchAll(ctx, second, texts)
	if err != nil {
		return nil, fmt.Errorf("under %s: %w", c.Label(1), err)
	}
	for i := range watches {
		watches[i].Other = others[i].Values
		for len(watches[i].Other) < len(watches[i].Values) { // The comparison may omit the rest of a script.
			watches[i].Other = append(watches[i].Other, stateview.Value{Text: "-"})
		}
	}
	return watches, nil
}

func watchAll(ctx context.Context, e *stateview.Evaluator, texts []string) (watches []stateview.Watch, err error) {
	e.LimitValues(budget.Memory(ctx))
	for _, text := range texts {
		watch, err := e.Watch(ctx, text, 0)
		if err != nil {
			return nil, err
		}
		watches = append(watches, watch)
	}
	return watches, nil
}
