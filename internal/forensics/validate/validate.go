// Package validate checks the logs of a real system against a model, and reports the result.
package validate

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/check/registry"
	"mc/internal/forensics/tracecheck"
	"mc/internal/report"
	"mc/model"
	"mc/model/evidence"
	"mc/model/transition"
	"mc/traces"
	"unsafe"
)

// Options say how a recording is held against a model.
type Options struct {
	evidence.Options
	Places   int    // most places that the search looks at; 0 stands for its default
	Memory   uint64 // bytes that these may take; 0 stands for its default
	Version  string // of the program
	Progress func(told, lines, places int)
}

// recordingReader is the untyped form of evidence.Reader.
type recordingReader func(dir string, o evidence.Options) (*recording, error)

// recording is an untyped recording.
type recording struct {
	*evidence.Recording[transition.Raw]

	// Start shadows the embedded field, which returns a typed state and must not be called.
	Start func(*transition.System) (transition.State, error)
}

// reader is the Logs of an entry.
type reader struct {
	read  recordingReader
	check LogChecker // may be nil
}

// Reads reports whether the logs of a real system can be checked against the model.
func Reads(e *registry.Entry) bool { return e.Logs != nil }

// Validate checks one recording.
func Validate(ctx context.Context, e *registry.Entry, dir string, o Options) (_ *Validation, err error) {
	defer func() { err = registry.ErrorOf(err) }()
	if !Reads(e) {
		return nil, fmt.Errorf("registry: model %s does not support log validation", e.Name())
	}
	r, err := e.Logs.(*reader).read(dir, o.Options)
	if err != nil {
		return nil, &BadRecording{dir, err}
	}
	in, err := e.Instantiate(r.Set, nil)
	if err != nil {
		return nil, &BadRecording{dir, err}
	}
	m := in.System
	start, err := r.Start(m)
	if err != nil {
		return nil, err
	}
	out, err := tracecheck.FindSystem(ctx, m, start.Ptr(), r.Recording, tracecheck.Options{Nodes: o.Places, Memory: o.Memory, Progress: o.Progress})
	if err != nil {
		return nil, err
	}
	v := &Validation{Recording: strings.TrimSuffix(filepath.Base(dir), ".tar.gz"), Model: e.Name(), Profile: e.Profile(nil), Constants: in.Settings, Because: r.Because, Partial: r.Partial, Notes: r.Notes,
		Accepted: out.Found, Cut: out.Cut, Lines: len(r.Lines), Stale: len(out.Stale), Unseen: out.Unseen(), Places: out.Nodes, Memory: report.Size(out.Memory), Full: out.Full}
	if r.Scale != nil {
		v.Scale = &Scale{Of: r.Scale.Of, Numbers: r.Scale.Numbers, Between: r.Scale.Between}
		v.Lines, v.Stale = v.Lines+r.Scale.Idle, v.Stale+r.Scale.Idle
		for _, n := range r.Names(out.Lines) {
			v.Scale.Names = append(v.Scale.Names, Name(n))
		}
	}
	about := traces.Meta{MC: o.Version, Constants: registry.Notable(in.Settings), Verdict: model.Holds}
	if v.Course, err = traces.RecordSystem(m, &out.Path, about); err != nil {
		return nil, err
	}
	v.Trace = v.Course
	for _, lines := range out.Lines {
		var shown []Seen
		for _, i := range lines {
			shown = append(shown, seen(r, i))
		}
		v.Shown = append(v.Shown, shown)
	}
	if out.Found {
		v.Broken = broken(e, m, &out.Path)
		if len(v.Broken) > 0 {
			about.Property, about.Verdict = v.Broken[0].Name, model.Violated
			cut := transition.Path{Start: out.Path.Start, Steps: out.Path.Steps[:v.Broken[0].Step]}
			if v.Trace, err = traces.RecordSystem(m, &cut, about); err != nil {
				return nil, err
			}
		}
	} else if out.Stuck >= 0 {
		at := seen(r, out.Stuck)
		v.Stuck = &at
		for _, could := range out.Could {
			v.Could = append(v.Could, m.Text(could.Action)+": "+r.Told(r.Lines[out.Stuck].Stream, could.Fact))
		}
		v.Could = slices.Compact(slices.Sorted(slices.Values(v.Could)))
	}
	return v, nil
}

// BadRecording is a folder that cannot be held against the model.
type BadRecording struct {
	Dir string
	Err error
}

func (b *BadRecording) Error() string { return fmt.Sprintf("%s: %v", b.Dir, b.Err) }
func (b *BadRecording) Unwrap() error { return b.Err }

func seen(r *recording, i int) Seen {
	l := &r.Lines[i]
	return Seen{File: l.File, Line: l.Number, Text: l.Text, Says: r.Told(l.Stream, l.Fact), At: l.At}
}

// broken are the claims that the course breaks, each where it does so first, the worst first.
func broken(e *registry.Entry, m *transition.System, path *transition.Path) (list []BrokenClaim) {
	for i := range m.Properties {
		p := &m.Properties[i]
		if p.Kind.Temporal() || p.Kind.IsGoal() {
			continue
		}
		for n := range len(path.Steps) + 1 {
			if decided, why := m.DecidedAt(p, transition.Path{Start: path.Start, Steps: path.Steps[:n]}); decided {
				list = append(list, BrokenClaim{Name: p.Name, Impact: p.Impact, Step: n, Witness: why.Error()})
				break
			}
		}
	}
	rank := e.Impacts()
	slices.SortStableFunc(list, func(a, b BrokenClaim) int { return rank.Rank(a.Impact) - rank.Rank(b.Impact) })
	return list
}

// Attach lets mc validate read the logs of e. The checker may be nil.
func Attach[S comparable](e *registry.Entry, read evidence.Reader[S], check LogChecker) *registry.Entry {
	if read == nil {
		return e
	}
	untyped := func(dir string, o evidence.Options) (*recording, error) {
		r, err := read(dir, o)
		if err != nil {
			return nil, err
		}
		start := func(sys *transition.System) (transition.State, error) {
			s, err := r.Start(transition.ModelOf[S](sys))
			return transition.StateOf(&s), err
		}
		// The other fields refer to states only through pointers.
		return &recording{(*evidence.Recording[transition.Raw])(unsafe.Pointer(r)), start}, nil
	}
	e.Logs = &reader{untyped, check}
	return e
}
