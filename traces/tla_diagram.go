package traces

// This file adds the replica diagram to a TLA+ trace.
//
// Invariant: a trace file does not store the diagram. Recording and replaying compute it, and
// no problem with it is an error of theirs.

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/budget"
	"mc/model"
	"mc/model/transition"
	"mc/model/view"
	"mc/model/view/diagram"
)

// Limits on the diagram of one trace.
const (
	maxDiagramStates = 2000
	maxDiagramBytes  = 4 << 20
)

// drawing is the result of a module's diagram operator: a view for each state, an error, or neither.
type drawing struct {
	views []model.View
	err   error
	steps []Event // today's titles of a stored trace of a Go model
}

// redraw returns today's views and titles of a Go model's trace, or nil if the trace has them.
func redraw(m *executor, f *File, path *transition.Path) *drawing {
	current := refreshed(m, f, path)
	if current == f {
		return nil
	}
	d := &drawing{steps: current.Steps}
	for i := range current.States() {
		d.views = append(d.views, current.Frame(i).View)
	}
	return d
}

// draw evaluates the diagram operator along a path. An ALIAS takes precedence over it.
func draw(m *executor, path *transition.Path) *drawing {
	if m.Source == nil || m.Source.LikeTLC || m.Source.Alias != nil || !m.Source.Defines(diagram.Operator) {
		return &drawing{}
	}
	var all []model.View
	var err error
	sys := m.ForWorker().Labelled()
	if stopped := sys.Optionally(func() { all, err = evaluateDiagram(sys, path) }); stopped != nil {
		err = errors.New(budget.Omission(stopped))
	}
	if err != nil {
		cause, _, _ := strings.Cut(err.Error(), "\n")
		return &drawing{err: fmt.Errorf("cannot draw the operator %s: %s", diagram.Operator, cause)}
	}
	return &drawing{views: all}
}

func evaluateDiagram(sys *transition.System, path *transition.Path) (all []model.View, err error) {
	if len(path.Steps) >= maxDiagramStates {
		return nil, fmt.Errorf("the trace has more than %d states", maxDiagramStates)
	}
	x, err := sys.Source.NewScope(false).Compile("diagram", diagram.Operator)
	if err != nil {
		return nil, err
	}
	if x.States > 1 || x.Follow != nil {
		return nil, fmt.Errorf("it must depend only on the current state; remove its primes and TLCGet")
	}
	size := 0
	for i := range len(path.Steps) + 1 {
		text, err := x.Value(stateAt(path, i).Ptr(), nil)
		if size += len(text); size > maxDiagramBytes {
			return nil, fmt.Errorf("its values exceed %d MiB", maxDiagramBytes>>20)
		}
		var view model.View
		if err == nil {
			view, err = diagram.Parse(text)
		}
		if err != nil {
			return nil, fmt.Errorf("%s, %w", whichState(i), err)
		}
		all = append(all, view)
	}
	return all, nil
}

func whichState(i int) string {
	if i == 0 {
		return "in the initial state"
	}
	return fmt.Sprint("after step ", i)
}

// Diagram returns the form of f that reports draw. For a TLA+ trace whose module defines the
// operator TraceDiagram, that is a copy whose views show replicas and logs instead of variables.
// An ALIAS in the configuration disables that operator. For a saved trace of a Go model with logs,
// it is a copy with the current model's views and titles, if those have changed.
//
// In all other cases Diagram returns f itself, with an error if the operator could not be
// evaluated. A trace that was read from a file has a diagram only after a replay.
func (f *File) Diagram() (*File, error) {
	switch d := f.drawing; {
	case d == nil:
		return f, nil
	case len(d.views) != f.States():
		return f, d.err
	}
	out := f.withViews(f.drawing.views)
	for i, step := range f.drawing.steps {
		out.Steps[i].Title = step.Title
	}
	if leader := diagram.LeaderIn(out.Last().View); leader != "" && f.Source != nil {
		about := model.Witness{Lanes: []string{leader}}
		for _, lane := range slices.Concat(out.lanes()...) {
			for len(about.Offsets) < view.Log(lane).HighWatermark {
				about.Offsets = append(about.Offsets, len(about.Offsets))
			}
		}
		out.Property.About = about // The analysis reports the committed records that the leader lacks.
	}
	return out, nil
}

// DropDiagram discards the views that [File.Diagram] would return, so that reports show the
// variables of a TLA+ trace instead.
func (f *File) DropDiagram() { f.drawing = &drawing{} }

func (f *File) lanes() (all [][]model.Lane) {
	for i := range f.States() {
		all = append(all, f.Frame(i).View.Lanes)
	}
	return all
}

// withViews returns a copy of f with another view of each state.
func (f *File) withViews(all []model.View) *File {
	out := *f
	out.Steps, out.Start.View = slices.Clone(f.Steps), all[0]
	out.analysis, out.history, out.drawing = nil, nil, &drawing{}
	for i := range out.Steps {
		e := &out.Steps[i]
		e.State, e.View, e.Changes = f.Frame(i+1).State, all[i+1], Diff(all[i], all[i+1])
	}
	if f.Loop != nil && f.Loop.View != nil {
		out.Loop = new(*f.Loop)
		out.Loop.View = &all[f.Loop.To]
	}
	return &out
}
