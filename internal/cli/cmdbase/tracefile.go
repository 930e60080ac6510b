package cmdbase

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

// TraceOutput is the argument of -o: a file, a directory, or "" for no output.
type TraceOutput string

// IsDir reports whether the output is a directory.
func (o TraceOutput) IsDir() bool { return IsDirectory(string(o)) }

// shown returns the name of the output in a message.
func (o TraceOutput) shown() string {
	if o == outfile.Dash {
		return "standard output"
	}
	return string(o)
}

// file returns the file for the trace of a spec. The extension applies only in a directory.
func (o TraceOutput) file(spec, extension string) string {
	if !o.IsDir() {
		return string(o)
	}
	return filepath.Join(string(o), strings.ReplaceAll(spec, "/", "-")+"."+extension)
}

// AddFlags lets a trace of a target follow later edits of its spec, if the output is in the suite of that spec.
// The trace and wider may be nil.
func (o TraceOutput) AddFlags(t *load.Target, f *traces.File, wider *report.Wider) {
	flags := t.TraceFlags(o.file(t.Spec.Name, "json"), cmp.Or(wider, new(report.Wider)).Changed)
	if f != nil && flags != nil {
		f.Spec.Flags = flags
		_ = f.Seal() // Writing the trace reports the error.
	}
}

// SaveReport writes the trace of a report, and records the file in r.Saved if mc can replay it.
// A directory receives the trace and the HTML report of a failure only.
func (o TraceOutput) SaveReport(ctx context.Context, env *Environment, l *load.Loader, r *report.Report, passed bool) error {
	switch {
	case o == "":
		return nil
	case o.IsDir():
		file, err := o.saveFailure(ctx, l, r.Subject.Name, r.Wrong(), passed)
		r.Saved = cmp.Or(file, r.Saved)
		return err
	case r.TraceToSave() == nil:
		return o.RemoveStale(env, l, passed)
	}
	f, format, saved := r.TraceToSave(), FormatOf(string(o)), *r
	if CanReadBack(string(o)) {
		saved.Saved = string(o)
	}
	options := RenderOptions(suggest.Replay(&saved, f))
	if err := AddModelDetails(ctx, l, format, f, &options); err != nil {
		return err
	}
	if format.Compares {
		options.Comparison, options.Background = replay.WithFix(ctx, l, f), replay.Background(l, f)
	}
	if script := r.Outcome.Script; script != nil && script.Outline != nil && f.Source == nil {
		options.Outline = script.Outline.Steps
	}
	if err := env.SaveTrace(string(o), f, "", format.Name, options); err != nil {
		return err // The file may still hold an earlier trace, so the report must not name it.
	}
	r.Saved = saved.Saved
	return nil
}

// saveFailure writes f to a directory, and returns the name of its file. Without a trace, a pass removes the earlier files.
func (o TraceOutput) saveFailure(ctx context.Context, l *load.Loader, name string, f *traces.File, passed bool) (string, error) {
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
		format, options := FormatOf(file), RenderOptions(suggest.Command("replay", trace))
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
	defer func() { NotifyRemoved(l.Notify, removed) }()
	for _, file := range files {
		if gone, err := fileguard.Remove(file, ownfile.Trace); err != nil {
			return exit.IO(err)
		} else if gone {
			removed = append(removed, file)
		}
	}
	return nil
}

// NotifyRemoved names the files of an earlier run that mc has removed.
func NotifyRemoved(notify func(string), files []string) {
	if len(files) > 0 {
		notify("removed " + ListFiles(files) + ", left by an earlier run")
	}
}

// ListFiles names at most two files.
func ListFiles(files []string) string {
	if n := len(files); n > 2 {
		return fmt.Sprintf("%d files from %s to %s", n, files[0], files[n-1])
	}
	return strings.Join(files, " and ")
}

// SaveError writes the trace that leads to an evaluation error, if err has one.
func (o TraceOutput) SaveError(env *Environment, t *load.Target, err error) error {
	e, ok := errors.AsType[*registry.EvaluationError](err)
	if !ok || e.Trace == nil || o == "" {
		return nil
	}
	o.AddFlags(t, e.Trace, nil)
	file := o.file(t.Spec.Name, "json")
	if o.IsDir() {
		file = regression.FileFor(file, e.Trace)
		if err := fileguard.Permit(file, fileguard.Change{Kind: ownfile.Trace}); err != nil {
			return exit.IO(err)
		}
	}
	return env.SaveTrace(file, e.Trace, "", FormatOf(file).Name, RenderOptions(ReplayHint(file)))
}

// RemoveStale reports that there is no trace. After a pass, it removes the trace of an earlier run,
// which could be mistaken for a new one.
func (o TraceOutput) RemoveStale(env *Environment, l *load.Loader, passed bool) error {
	if outfile.IsStream(string(o)) {
		env.Outputs.Skip(string(o))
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
		l.Notifyf("%s produced no trace, but did not pass in full; kept %s, left by an earlier run", subject, ListFiles(kept))
	}
	return len(kept) > 0
}

// FormatOf returns the format that the extension of a file selects. The default is JSON.
func FormatOf(file string) render.Format {
	format, known := render.For(file)
	if !known {
		format, _ = render.Find("json")
	}
	return format
}

// imageExtensions name the picture formats that mc cannot write.
var imageExtensions = []string{".png", ".jpg", ".jpeg", ".gif", ".webp", ".avif", ".bmp", ".tif", ".tiff", ".eps", ".pdf"}

// WarnOfImageNames warns of each output file whose name promises such a format.
func (env *Environment) WarnOfImageNames() {
	for _, file := range env.Files.Outputs {
		if extension := strings.ToLower(filepath.Ext(file)); slices.Contains(imageExtensions, extension) && !IsDirectory(file) {
			env.Warn("mc cannot write " + extension + " files, so the output for " + file + " is text; for a picture of a trace, use the extension .svg")
		}
	}
}

// ReplayHint returns the command that replays the trace in an output, or "" for a stream.
func ReplayHint(file string) string {
	if outfile.IsStream(file) {
		return ""
	}
	return suggest.Command("replay", file)
}

// RenderOptions returns the options of an exported trace that the given command replays.
func RenderOptions(replay string) render.Options {
	return render.Options{Replay: replay, Text: tell.Options{Unicode: true}}
}

// AddModelDetails replays a trace if its format shows details that only the model knows.
func AddModelDetails(ctx context.Context, l *load.Loader, format render.Format, f *traces.File, o *render.Options) error {
	if format.Names && f.Source == nil || format.Name == "script" || format.Branches || format.Drives {
		return replay.AddDetails(ctx, l, f, cmp.Or(f.Spec.Name, "the trace"), format, o)
	}
	return nil
}

// SaveTrace writes f to a file. from is the file that f was read from, or "".
func (env *Environment) SaveTrace(file string, f *traces.File, from, format string, o render.Options) error {
	return env.Create(file, traceWriter(file, f, from, format, o))
}

// SaveExport writes an export of the explorer. A JSON trace names its modules relative to its own directory.
func (env *Environment) SaveExport(file, text string) error {
	if FormatOf(file).Name != "json" {
		return env.Outputs.WriteBytes(file, []byte(text))
	}
	f, err := render.Read(strings.NewReader(text))
	if err != nil {
		return err
	}
	return env.SaveTrace(file, f, "", "json", render.Options{})
}

// traceWriter returns the function that writes the content of the file for SaveTrace.
func traceWriter(file string, f *traces.File, from, format string, o render.Options) func(io.Writer) error {
	if s := f.Source; format == "script" {
		o.Dir = traceDir(file)
	} else if s != nil && s.Dir != "" {
		trace, source := *f, *s
		dir := filepath.FromSlash(s.Dir)
		if !filepath.IsAbs(dir) {
			dir = filepath.Join(filetree.RealPath(traceDir(from)), dir)
		}
		source.Dir = RelativeDir(filetree.RealPath(traceDir(file)), filetree.RealPath(dir))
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

// RelativeDir returns the path from base to dir. It returns "" if that path would spell
// out all of dir, because a trace must not depend on where a project is checked out.
func RelativeDir(base, dir string) string {
	relative, err := filepath.Rel(base, dir)
	if err != nil || strings.HasSuffix(relative, ".."+dir[len(filepath.VolumeName(dir)):]) || base == filepath.Dir(base) && base != dir {
		return ""
	}
	return filepath.ToSlash(relative)
}
