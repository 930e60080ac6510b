package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/fileguard"
	"mc/internal/base/filetree"
	"mc/internal/base/ownfile"
	"mc/internal/check/load"
	"mc/internal/check/registry"
	"mc/internal/check/regression"
	"mc/internal/check/replay"
	"mc/internal/cli/exit"
	"mc/internal/cli/outfile"
	"mc/internal/cli/suggest"
	"mc/internal/report"
	"mc/traces"
	"mc/traces/render"
	"mc/traces/tell"
)

// This file writes traces to files.

// traceOutput is the argument of -o: a file, a directory, or "" for no output.
type traceOutput string

func (o traceOutput) isDir() bool { return isDirectory(string(o)) }

// shown returns the name of the output in a message.
func (o traceOutput) shown() string {
	if o == outfile.Dash {
		return "standard output"
	}
	return string(o)
}

// file returns the file for the trace of a spec. The extension applies only in a directory.
func (o traceOutput) file(spec, extension string) string {
	if !o.isDir() {
		return string(o)
	}
	return filepath.Join(string(o), strings.ReplaceAll(spec, "/", "-")+"."+extension)
}

// addFlags lets a trace of a target follow later edits of its spec, if the output is in the suite of that spec.
// The trace and wider may be nil.
func (o traceOutput) addFlags(t *load.Target, f *traces.File, wider *report.Wider) {
	flags := t.TraceFlags(o.file(t.Spec.Name, "json"), cmp.Or(wider, new(report.Wider)).Changed)
	if f != nil && flags != nil {
		f.Spec.Flags = flags
		_ = f.Seal() // Writing the trace reports the error.
	}
}

// saveReport writes the trace of a report, and records the file in r.Saved if mc can replay it.
// A directory receives the trace and the HTML report of a failure only.
func (o traceOutput) saveReport(ctx context.Context, env *environment, l *load.Loader, r *report.Report, passed bool) error {
	switch {
	case o == "":
		return nil
	case o.isDir():
		file, err := o.saveFailure(ctx, l, r.Subject.Name, r.Wrong(), passed)
		r.Saved = cmp.Or(file, r.Saved)
		return err
	case r.TraceToSave() == nil:
		return o.removeStale(env, l, passed)
	}
	f, format, saved := r.TraceToSave(), formatOf(string(o)), *r
	if canReadBack(string(o)) {
		saved.Saved = string(o)
	}
	options := renderOptions(suggest.Replay(&saved, f))
	if err := addModelDetails(ctx, l, format, f, &options); err != nil {
		return err
	}
	if format.Compares {
		options.Comparison, options.Background = replay.WithFix(ctx, l, f), replay.Background(l, f)
	}
	if script := r.Outcome.Script; script != nil && script.Outline != nil && f.Source == nil {
		options.Outline = script.Outline.Steps
	}
	if err := env.saveTrace(string(o), f, "", format.Name, options); err != nil {
		return err // The file may still hold an earlier trace, so the report must not name it.
	}
	r.Saved = saved.Saved
	return nil
}

// saveFailure writes f to a directory, and returns the name of its file. Without a trace, a pass removes the earlier files.
func (o traceOutput) saveFailure(ctx context.Context, l *load.Loader, name string, f *traces.File, passed bool) (string, error) {
	trace := regression.FileFor(o.file(name, "json"), f)
	if f == nil && regression.IsKept(trace) {
		return "", nil
	}
	paths := []string{strings.TrimSuffix(trace, ".json") + ".html", trace}
	if f == nil && !passed {
		notifyKept(l, name, paths...)
		return "", nil
	}
	if f == nil {
		return "", removeTraces(l, paths)
	}
	files := fileguard.Set{Kind: ownfile.Trace}
	defer files.Discard()
	for _, file := range paths {
		format, options := formatOf(file), renderOptions(suggest.Command("replay", trace))
		if format.Compares {
			options.Comparison, options.Background = replay.WithFix(ctx, l, f), replay.Background(l, f)
		}
		if err := files.Write(file, traceWriter(file, f, "", format.Name, options)); err != nil {
			return "", exit.IO(err)
		}
	}
	if err := files.Commit(); err != nil {
		return "", exit.IO(err)
	}
	return trace, nil
}

// removeTraces removes those of the files that hold an earlier run's trace.
func removeTraces(l *load.Loader, files []string) error {
	var removed []string
	defer func() { notifyRemoved(l.Notify, removed) }()
	for _, file := range files {
		if gone, err := fileguard.Remove(file, ownfile.Trace); err != nil {
			return exit.IO(err)
		} else if gone {
			removed = append(removed, file)
		}
	}
	return nil
}

// notifyRemoved names the files of an earlier run that mc has removed.
func notifyRemoved(notify func(string), files []string) {
	if len(files) > 0 {
		notify("removed " + listFiles(files) + ", left by an earlier run")
	}
}

// listFiles names at most two files.
func listFiles(files []string) string {
	if n := len(files); n > 2 {
		return fmt.Sprintf("%d files from %s to %s", n, files[0], files[n-1])
	}
	return strings.Join(files, " and ")
}

// saveError writes the trace that leads to an evaluation error, if err has one.
func (o traceOutput) saveError(env *environment, t *load.Target, err error) error {
	e, ok := errors.AsType[*registry.EvaluationError](err)
	if !ok || e.Trace == nil || o == "" {
		return nil
	}
	o.addFlags(t, e.Trace, nil)
	file := o.file(t.Spec.Name, "json")
	if o.isDir() {
		file = regression.FileFor(file, e.Trace)
		if err := fileguard.Permit(file, fileguard.Change{Kind: ownfile.Trace}); err != nil {
			return exit.IO(err)
		}
	}
	return env.saveTrace(file, e.Trace, "", formatOf(file).Name, renderOptions(replayHint(file)))
}

// removeStale reports that there is no trace. After a pass, it removes the trace of an earlier run,
// which could be mistaken for a new one.
func (o traceOutput) removeStale(env *environment, l *load.Loader, passed bool) error {
	if outfile.IsStream(string(o)) {
		env.outputs.Skip(string(o))
		l.Notifyf("the check produced no trace, so nothing was written to %s", o.shown())
		return nil
	}
	if !passed && notifyKept(l, "the check", string(o)) {
		return nil
	}
	if regression.IsKept(string(o)) && filetree.Existing(string(o)) != "" {
		l.Notifyf("the check produced no trace; %s is kept as a regression test", o)
		return nil
	}
	removed, err := fileguard.Remove(string(o), ownfile.Trace)
	switch {
	case err != nil:
		return exit.IO(err)
	case removed:
		l.Notifyf("the check produced no trace; removed %s, left by an earlier run", o)
	case ownfile.Sealed.Matches(string(o)):
		l.Notifyf("the check produced no trace; %s is unchanged, because mc never deletes a script", o)
	case fileguard.Permit(string(o), fileguard.Change{Kind: ownfile.Trace}) != nil:
		l.Notifyf("the check produced no trace; %s is unchanged, because mc does not recognize it as its own", o)
	default:
		l.Notifyf("the check produced no trace, so %s was not written", o)
	}
	return nil
}

// notifyKept names those of the files that hold an earlier run's trace, and reports whether there are any. The subject has produced no trace.
func notifyKept(l *load.Loader, subject string, files ...string) bool {
	kept := slices.DeleteFunc(slices.Clone(files), func(file string) bool { return !ownfile.Trace.Matches(file) })
	if len(kept) > 0 {
		l.Notifyf("%s produced no trace, but did not pass in full; kept %s, left by an earlier run", subject, listFiles(kept))
	}
	return len(kept) > 0
}

// formatOf returns the format that the extension of a file selects. The default is JSON.
func formatOf(file string) render.Format {
	format, known := render.For(file)
	if !known {
		format, _ = render.Find("json")
	}
	return format
}

// imageExtensions name the picture formats that mc cannot write.
var imageExtensions = []string{".png", ".jpg", ".jpeg", ".gif", ".webp", ".avif", ".bmp", ".tif", ".tiff", ".eps", ".pdf"}

// warnOfImageNames warns of each output file whose name promises such a format.
func (env *environment) warnOfImageNames() {
	for _, file := range env.files.Outputs {
		if extension := strings.ToLower(filepath.Ext(file)); slices.Contains(imageExtensions, extension) && !isDirectory(file) {
			env.Warn("mc cannot write " + extension + " files, so the output for " + file + " is text; for a picture of a trace, use the extension .svg")
		}
	}
}

// replayHint returns the command that replays the trace in an output, or "" for a stream.
func replayHint(file string) string {
	if outfile.IsStream(file) {
		return ""
	}
	return suggest.Command("replay", file)
}

func renderOptions(replay string) render.Options {
	return render.Options{Replay: replay, Text: tell.Options{Unicode: true}}
}

// addModelDetails replays a trace if its format shows details that only the model knows.
func addModelDetails(ctx context.Context, l *load.Loader, format render.Format, f *traces.File, o *render.Options) error {
	if format.Names && f.Source == nil || format.Name == "script" || format.Branches || format.Drives {
		return replay.AddDetails(ctx, l, f, cmp.Or(f.Spec.Name, "the trace"), format, o)
	}
	return nil
}

// saveTrace writes f to a file. from is the file that f was read from, or "".
func (env *environment) saveTrace(file string, f *traces.File, from, format string, o render.Options) error {
	return env.create(file, traceWriter(file, f, from, format, o))
}

// saveExport writes an export of the explorer. A JSON trace names its modules relative to its own directory.
func (env *environment) saveExport(file, text string) error {
	if formatOf(file).Name != "json" {
		return env.outputs.WriteBytes(file, []byte(text))
	}
	f, err := render.Read(strings.NewReader(text))
	if err != nil {
		return err
	}
	return env.saveTrace(file, f, "", "json", render.Options{})
}

// traceWriter returns the function that writes the content of the file for saveTrace.
func traceWriter(file string, f *traces.File, from, format string, o render.Options) func(io.Writer) error {
	if s := f.Source; format == "script" {
		o.Dir = traceDir(file)
	} else if s != nil && s.Dir != "" {
		trace, source := *f, *s
		dir := filepath.FromSlash(s.Dir)
		if !filepath.IsAbs(dir) {
			dir = filepath.Join(filetree.RealPath(traceDir(from)), dir)
		}
		source.Dir = relativeDir(filetree.RealPath(traceDir(file)), filetree.RealPath(dir))
		trace.Source, f = &source, &trace
	}
	return func(out io.Writer) error { return render.Render(out, f, format, o) }
}

// traceDir returns the directory from which a trace in a file locates its modules.
// For a descriptor, it is the working directory.
func traceDir(file string) string {
	if _, isDescriptor := fileguard.DescriptorOf(file); isDescriptor {
		return "."
	}
	return filepath.Dir(file)
}

// relativeDir returns the path from base to dir. It returns "" if that path would spell
// out all of dir, because a trace must not depend on where a project is checked out.
func relativeDir(base, dir string) string {
	relative, err := filepath.Rel(base, dir)
	if err != nil || strings.HasSuffix(relative, ".."+dir[len(filepath.VolumeName(dir)):]) || base == filepath.Dir(base) && base != dir {
		return ""
	}
	return filepath.ToSlash(relative)
}
