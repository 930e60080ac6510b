package cmdbase

import (
	"fmt"
	"io"

	"mc/internal/base/fileguard"
	"mc/internal/base/ownfile"
	"mc/internal/check/load"
	"mc/internal/check/prove"
	"mc/internal/cli/exit"
	"mc/internal/cli/outfile"
	"mc/internal/report/judge"
)

// This file has the outputs of a proof that mc check and mc prove share.

// ProofFlags returns the names by which the messages of a proof refer to its options.
func ProofFlags(maxInt, maxLength string) prove.Flags {
	return prove.Flags{MaxInt: maxInt, MaxLength: maxLength, Strict: "--strict", Timeout: "--timeout", Memory: "--memory", Full: "--full"}
}

// ProofTraces writes the failures of proofs as traces.
type ProofTraces struct {
	TraceOutput
	Env    *Environment
	Loader *load.Loader
	Full   bool // a directory receives every failure, and not only the first
	saved  bool // a trace has been written
}

// Save writes the traces of a report. In a directory, it numbers them as the text
// numbers the failures, adds the counterexample, and removes an earlier run's traces if the proof passes or has new ones.
func (t *ProofTraces) Save(r *prove.Report) error {
	if !t.IsDir() {
		for i := 0; t.TraceOutput != "" && !t.saved && i < len(r.Failures); i++ {
			if err := t.write(r, i, string(t.TraceOutput), t.Env.Create); err != nil {
				return err
			}
		}
		return nil
	}
	path := func(number int) string { return t.file(r.Spec, fmt.Sprint(number, ".json")) }
	series, err := fileguard.NewSeries(ownfile.Trace, path)
	if err != nil {
		return exit.IO(err)
	}
	defer series.Discard()
	failures := 0
	for ; failures < len(r.Failures) && (t.Full || series.Len() == 0); failures++ {
		if err := t.write(r, failures, path(failures+1), series.Write); err != nil {
			return exit.IO(err)
		}
	}
	if file := path(failures + 1); r.Counterexample != nil {
		if err := series.Write(file, traceWriter(file, r.Counterexample, "", FormatOf(file).Name, RenderOptions(""))); err != nil {
			return exit.IO(err)
		}
		r.Search.Trace = file
	}
	if r.Code != judge.OK && series.Len() == 0 {
		notifyKept(t.Loader, r.Spec, series.Earlier()...)
		return nil
	}
	if err := series.Commit(); err != nil {
		return exit.IO(err)
	}
	NotifyRemoved(t.Loader.Notify, series.Earlier())
	return nil
}

func (t *ProofTraces) write(r *prove.Report, i int, file string, write func(string, func(io.Writer) error) error) error {
	f, err := r.Trace(i)
	if err != nil { // The result stands without its trace.
		t.Loader.Warnings.Warnf("%v", err)
	}
	if f == nil {
		return nil
	}
	if err := write(file, traceWriter(file, f, "", FormatOf(file).Name, RenderOptions(""))); err != nil {
		return err
	}
	if t.saved = true; !outfile.IsStream(file) {
		r.Failures[i].Trace = file
	}
	return nil
}

// Finish handles the trace of an earlier run in an output file that received none.
func (t *ProofTraces) Finish(passed bool) error {
	if t.TraceOutput == "" || t.IsDir() || t.saved {
		return nil
	}
	return t.RemoveStale(t.Env, t.Loader, passed)
}
