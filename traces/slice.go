package traces

import (
	"encoding/binary"
	"slices"

	"mc/internal/base/budget"
	"mc/model/transition"
)

// MarkUnneededSystem sets [Event.Aside] on the steps of f that its violation does not need, and
// returns their number. The violation still occurs if those steps are left out, together with the
// later steps that only they enable. The trace f must be a trace of sys.
//
// A shortest counterexample has no such steps. No step of a lasso is marked, because each one is
// part of the cycle or leads to it.
func MarkUnneededSystem(sys *transition.System, f *File) (int, error) {
	if sys.Source == nil {
		return markAside(sys, f)
	}
	ctx, stop := budget.StartOptional(sys.Budget.Context())
	defer stop()
	aside, err := markAside(sys.WithBudget(ctx), f)
	if err != nil && err == budget.Err(ctx) {
		f.reasons = append(f.reasons, []string{"The steps that the violation does not need are not marked, because " + budget.Omission(err) + "."})
		return 0, nil
	}
	return aside, err
}

func markAside(sys *transition.System, f *File) (int, error) {
	r, err := ReplaySystem(sys, f)
	if err != nil {
		return 0, err
	}
	if f.Loop != nil || sys.Effects != nil && sys.Effects.Positional {
		return 0, nil
	}
	m := newExecutor(sys)
	kept, err := execute(m, func() ([]bool, error) {
		return slice(newAim(m, partOf(m, f.Property.Name, &r.Path, false)), &r.Path), nil
	})
	if err != nil {
		return 0, err
	}
	aside := 0
	for i := range f.Steps {
		f.Steps[i].Aside = !kept[i]
		if !kept[i] {
			aside++
		}
	}
	return aside, nil
}

// aim is what shortened paths must still do: decide a property of a model at
// their end.
type aim struct {
	m *executor
	p *transition.Property // nil: nothing does
}

func newAim(m *executor, name string) aim {
	p, _ := m.Property(name)
	return aim{m, p}
}

func (a aim) met(path *transition.Path) bool {
	met, _ := decided(a.m, a.p, path)
	return met
}

// slice finds a subset of steps that breaks the property by itself: from the last
// step to the first, each is left out for good if the rest still breaks it.
func slice(a aim, path *transition.Path) []bool {
	kept := make([]bool, len(path.Steps))
	for i := range kept {
		kept[i] = true
	}
	if !a.met(path) {
		return kept
	}
	for i := len(kept) - 1; i >= 0; i-- {
		if !kept[i] {
			continue
		}
		kept[i] = false
		if taken, broken := a.retake(path, kept); broken {
			kept = taken
		} else {
			kept[i] = true
		}
	}
	return kept
}

// retake runs the chosen steps of path, passing over those that are not
// enabled, until the property is. It returns the steps that it took.
func (a aim) retake(path *transition.Path, chosen []bool) (taken []bool, broken bool) {
	taken = make([]bool, len(chosen))
	again := &transition.Path{Start: path.Start}
	for i := range path.Steps {
		if !chosen[i] {
			continue
		}
		after, enabled := a.m.repeat(again.Last(), path, i)
		if !enabled {
			continue
		}
		taken[i] = true
		again.Steps = append(again.Steps, transition.Transition{Action: path.Steps[i].Action, After: after})
		if a.met(again) {
			return taken, true
		}
	}
	return taken, false
}

// only is the path of the chosen steps. It returns path itself if they do not violate the property.
func (a aim) only(path *transition.Path, chosen []bool) *transition.Path {
	out := &transition.Path{Start: path.Start}
	for i := range path.Steps {
		if chosen[i] {
			after, enabled := a.m.repeat(out.Last(), path, i)
			if !enabled {
				return path
			}
			out.Steps = append(out.Steps, transition.Transition{Action: path.Steps[i].Action, After: after})
		}
	}
	if !a.met(out) {
		return path
	}
	return out
}

// repeat takes the action of step i of a path from another state. It returns the recorded outcome
// if the action has it, and otherwise the one that resembles it most.
func (m *executor) repeat(from transition.State, path *transition.Path, i int) (after transition.State, enabled bool) {
	recorded := path.Steps[i]
	outcomes := m.outcomes(from, recorded.Action)
	switch {
	case outcomes == nil:
		return after, false
	case len(outcomes) == 1:
		return outcomes[0], true
	case slices.Contains(outcomes, recorded.After):
		return recorded.After, true
	}
	was, is, start := m.components(stateAt(path, i)), m.components(recorded.After), m.components(from)
	distance := func(s transition.State) (n int) {
		for k, value := range m.components(s) {
			if value != is[k] {
				n++
			}
			if changes, changed := value != start[k], is[k] != was[k]; changes != changed {
				n++
			}
		}
		return n
	}
	return slices.MinFunc(outcomes, func(a, b transition.State) int { return distance(a) - distance(b) }), true
}

// components returns a number for each variable of a TLA+ state, or for each byte of another state.
func (m *executor) components(s transition.State) (values []uint64) {
	if m.Source == nil {
		for _, b := range m.Bytes(s.Ptr()) {
			values = append(values, uint64(b))
		}
		return values
	}
	for digest := range slices.Chunk(m.Digest(s.Ptr(), nil), 8) {
		values = append(values, binary.LittleEndian.Uint64(digest))
	}
	return values
}
