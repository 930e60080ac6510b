package batch_test

import (
	"context"
	"testing"

	"mc/internal/check"
	"mc/internal/check/batch"
	"mc/internal/check/load"
	"mc/internal/check/regression"
	"mc/internal/check/replay"
	"mc/internal/report/judge"
	"mc/traces"
)

// The first trace has no model, so it is inconclusive. The interrupt follows its result.
func TestInterruptSkipsSavedTraces(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	saved := regression.Saved{File: "t.json", Trace: &traces.File{}}
	b := batch.Batch{Traces: []regression.Saved{saved, saved, saved}}
	loader := load.New(load.Host{Notify: func(string) {}, AddHint: func(err error) error { return err }}, load.Request{})
	s, err := b.Run(ctx, loader, &check.Checker{Suite: &loader.Suite}, func(r batch.Result) error {
		if isInterrupted := ctx.Err() != nil; r.Skipped != isInterrupted || (r.Err == replay.ErrInterrupted) != isInterrupted {
			t.Errorf("got the result %+v", r)
		}
		cancel()
		return nil
	})
	if err != nil || s.Code != judge.Interrupted || s.TracesNotRun != 2 {
		t.Errorf("got %+v, %v", s, err)
	}
}
