package explorer

import (
	"errors"
	"fmt"
	"slices"
	"sync"
	"unsafe"

	"mc/explorer/internal/expand"
	"mc/internal/core"
)

// rebuilt is a counterexample under reconstruction: the unpacked words of its
// states, the last one first.
type rebuilt struct {
	d    *decision
	back [][]uint64
	next int // the level in which the predecessor of the last of back is sought
}

// rebuild finds the path of every decided property.
func (s *search) rebuild() error {
	if s.ended == nil || !s.ended.Rebuilt {
		if err := s.walkBack(); err != nil {
			return err
		}
	}
	for _, d := range s.decisions {
		if d.Length == 0 {
			continue
		}
		if err := s.realise(d); err != nil {
			return err
		}
	}
	return nil
}

// walkBack finds the states of all paths, going through the levels backwards
// once for all of them.
func (s *search) walkBack() error {
	if s.sequential != nil {
		return s.followLinks()
	}
	paths, top := s.traces()
	for level := top; level >= 1; level-- {
		at := passing(paths, level)
		found, err := s.predecessors(level, at)
		if err == nil {
			err = s.extend(level, at, found)
		}
		if err != nil {
			return err
		}
	}
	keepTraces(paths)
	return nil
}

// traces are the paths to be found, and the last level in which there is something to
// be sought.
func (s *search) traces() (paths []*rebuilt, top int) {
	for _, d := range s.decisions {
		if d.Length == 0 {
			continue
		}
		t := &rebuilt{d: d, back: [][]uint64{d.Find.State}, next: d.Length - 1}
		if d.Find.At == expand.AtStep {
			t.next-- // the find is the state before the step
		}
		paths, top = append(paths, t), max(top, t.next)
	}
	return paths, top
}

// passing are the paths of which a state is sought in a level.
func passing(paths []*rebuilt, level int) (at []*rebuilt) {
	for _, t := range paths {
		if t.next == level {
			at = append(at, t)
		}
	}
	return at
}

// keepTraces says what was found.
func keepTraces(paths []*rebuilt) {
	for _, t := range paths {
		t.d.states = slices.Clone(t.back) // a plan may have it as it was found
		slices.Reverse(t.d.states)
	}
}

// predecessors finds, for each path, states of the level that have the path's last
// state as a successor: the least that each worker has met.
func (s *search) predecessors(level int, paths []*rebuilt) ([][][]uint64, error) {
	if len(paths) == 0 {
		return nil, nil
	}
	s.work.fill(s.levels[level-1], 0, len(s.workers))
	return s.seekAll(paths)
}

// seekAll lets all workers go through the portions.
func (s *search) seekAll(paths []*rebuilt) ([][][]uint64, error) {
	found := make([][][]uint64, len(s.workers)) // by worker, then path
	errs := make([]error, len(s.workers))
	var wg sync.WaitGroup
	for i := range s.workers {
		wg.Go(func() { found[i], errs[i] = s.seek(paths) })
	}
	wg.Wait()
	return found, errors.Join(errs...)
}

// least is, for path i, the least of the states that several have found; nil if none
// has.
func (s *search) least(found [][][]uint64, i int) (best []uint64) {
	for _, f := range found {
		if f[i] != nil && (best == nil || slices.Compare(f[i], best) < 0) {
			best = f[i]
		}
	}
	return best
}

// extend extends each path by the least state of the level that leads to its last.
func (s *search) extend(level int, paths []*rebuilt, found [][][]uint64) error {
	for i, t := range paths {
		best := s.least(found, i)
		if best == nil {
			return &ModelError{s.m.Name, fmt.Sprintf("cannot find the predecessor of a state at depth %d; an action is nondeterministic "+
				"(check for map iteration, clocks and global variables)", level+1)}
		}
		t.back, t.next = append(t.back, best), level-1
	}
	return nil
}

// seek goes through portions of a level and returns, for each path, the
// least state that leads to the last one of it.
func (s *search) seek(paths []*rebuilt) (least [][]uint64, err error) {
	least = make([][]uint64, len(paths))
	n := s.packer.Words()
	m := s.m.ForWorker()
	g, in := m.NewStepper(s.reduction()), m.New()
	buf := make([]uint64, maxPortion*n)
	visit := func(st *core.Step) {
		g.Normalize(st.State)
		for i, t := range paths {
			if slices.Equal(m.WordsOf(st.State), t.back[len(t.back)-1]) &&
				(least[i] == nil || slices.Compare(m.WordsOf(in), least[i]) < 0) {
				least[i] = slices.Clone(m.WordsOf(in))
			}
		}
	}
	for portion, more := s.work.take(); more; portion, more = s.work.take() {
		level, err := s.work.level.Read(portion, buf)
		if err != nil {
			return nil, err
		}
		for ; len(level) > 0; level = level[n:] {
			s.packer.Unpack(unsafe.Pointer(in), &level[0])
			// A state that the search left unexpanded may overflow without harm to the trace.
			if err := g.Successors(in, visit); err != nil && !overflowed(err) {
				return nil, modelError(err)
			}
		}
	}
	return least, nil
}

// realise turns a path of representatives into a run: from a real initial
// state, the first action that leads to the next representative, and so on.
func (s *search) realise(d *decision) error {
	path, err := s.replay(d.states)
	if err == errNoStep {
		return &ModelError{s.m.Name, "a counterexample cannot be replayed: " + s.mistaken("that behave differently")}
	} else if err != nil {
		return modelError(err)
	}
	g := s.m.NewStepper(s.reduction())
	if d.Find.At == expand.AtStep {
		before := path.Last().Ptr()
		err := s.appendStep(g, path, func(st *core.Step) bool {
			decided, _ := g.DecidedBy(d.Property, before, st.Action, st.State)
			return decided
		})
		if err == errNoStep {
			return s.unsymmetric(d)
		} else if err != nil {
			return modelError(err)
		}
	}
	var decided bool
	var why error
	g.Evaluating(d.Property, path.Last().Ptr())
	if err := g.Guard(func() { decided, why = s.m.DecidedAt(d.Property, *path) }); err != nil {
		return modelError(err)
	}
	if !decided {
		return s.unsymmetric(d)
	}
	if why != nil {
		d.witness = why.Error()
	}
	d.path = path
	return nil
}

func (s *search) unsymmetric(d *decision) error {
	return &ModelError{s.m.Name, fmt.Sprintf("property %s cannot be decided: %s", d.Property.Name, s.mistaken("that the property distinguishes"))}
}

// mistaken says of states that one stands for another, and which should not.
func (s *search) mistaken(which string) string {
	if s.m.Forgets != nil {
		return "Forgets merges states " + which + "; correct Forgets, or run without it"
	}
	return "Canonical merges states " + which + "; run with symmetry off"
}

// errNoStep reports that the model does not reproduce a step that the search took.
var errNoStep = errors.New("explorer: no matching step")

// overflowed reports whether a rule could not encode a successor.
func overflowed(err error) bool {
	defect, ok := err.(*core.Error)
	return ok && defect.Overflow
}

// replay returns a path whose states have the given normal forms. It takes the
// first matching initial state and the first matching action at each step.
func (s *search) replay(states [][]uint64) (*core.Path, error) {
	reduction := s.reduction()
	if s.sequential != nil {
		reduction = core.Exact // The states are real.
	}
	g, path, target := s.m.NewStepper(reduction), new(core.Path), states[0]
	matches := func(st *core.Step) bool { return slices.Equal(s.m.WordsOf(st.Normal()), target) }
	var err error
	if s.sequential != nil {
		path.Start = s.m.State(core.PtrOf(&target[0]))
	} else {
		err = g.Initial(func(st *core.Step) {
			if path.Start.IsZero() && matches(st) {
				path.Start = s.m.State(st.State)
			}
		})
	}
	if _, failed := err.(*core.Failure); failed && !path.Start.IsZero() {
		err = nil
	}
	if err == nil && path.Start.IsZero() {
		err = errNoStep
	}
	for i := 1; i < len(states) && err == nil; i++ {
		target = states[i]
		err = s.appendStep(g, path, matches)
	}
	return path, err
}

// appendStep extends a path by the first wanted step. If there is such a step, an
// overflow in another step is not an error.
func (s *search) appendStep(g *core.Stepper, path *core.Path, wanted func(*core.Step) bool) error {
	found := false
	err := g.Successors(path.Last().Ptr(), func(st *core.Step) {
		if !found && wanted(st) {
			path.Steps, found = append(path.Steps, core.Transition{Action: st.Action, After: s.m.State(st.State)}), true
			if s.m.HasNext() {
				g.Abandon() // A later successor may fail to evaluate.
			}
		}
	})
	switch {
	case found && (overflowed(err) || err == core.ErrAbandoned):
		return nil
	case !found && err == nil:
		return errNoStep
	}
	return err
}
