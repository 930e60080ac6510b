package traces

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/bits"
	"slices"

	"mc/internal/base/budget"
	"mc/model"
	"mc/model/transition"
	"mc/model/view"
)

// MinimizeOptions limits the work of [Minimize]. The zero value is valid.
//
// Minimize first removes and reorders steps, and then searches the model for a simpler trace. If
// that search reaches a limit, Minimize returns the best trace that it has found so far. At the
// memory limit, it may return the original trace instead.
type MinimizeOptions struct {
	// States is the maximum number of states in the search. Zero means 200,000.
	States int

	// Memory is the maximum memory use in bytes. Zero means no limit.
	Memory uint64

	// Context, if set, can cancel the minimization. The result is then the original trace.
	Context context.Context
}

// StopReason says whether [Minimize] finished and, if not, what stopped it.
type StopReason uint8

// The values of [Minimized.Short].
const (
	Complete      StopReason = iota // no limit stopped the minimization
	StateLimit                      // the search reached MinimizeOptions.States
	MemoryLimit                     // the minimization reached its memory limit
	TimeLimit                       // a time limit or an interrupt stopped the minimization
	PathDependent                   // the specification reads a state's depth or predecessors, as TLCGet("level") does
)

// String returns the reason in English, such as "minimization ran out of memory".
func (s StopReason) String() string {
	switch s {
	case StateLimit:
		return "minimization stopped at its state limit"
	case MemoryLimit:
		return "minimization ran out of memory"
	case PathDependent:
		return "mc keeps every step, because the specification reads the level or the predecessors of a state"
	case TimeLimit:
		return "minimization was stopped by the time limit or an interrupt"
	}
	return "every trace was considered"
}

// Minimized is the result of [Minimize].
type Minimized[S comparable] struct {
	Path       model.Path[S] // the simplest counterexample that was found
	exhaustive bool          // every trace of this length was considered, and none shorter exists
	Short      StopReason    // Complete, or the reason why a simpler counterexample may exist
	cost       traceCost
}

// traceCost is what makes a trace harder to follow, the worst first.
type traceCost struct {
	steps   int
	lanes   int // replicas (or other participants) that take part
	faults  int // steps that nobody asked for
	records int
}

func (c traceCost) compare(d traceCost) int {
	return cmp.Or(cmp.Compare(c.steps, d.steps), cmp.Compare(c.lanes, d.lanes), cmp.Compare(c.faults, d.faults),
		cmp.Compare(c.records, d.records))
}

// Minimize looks for the simplest counterexample to the named property, starting from the
// counterexample path. It prefers the fewest steps, then the fewest participants, faults and
// records, and then the model's order of actions.
//
// The result has the same initial state as path, and is never worse than path. Minimize verifies a
// changed trace by taking its steps again. It is an error if path neither ends in a violation of
// the property nor reaches its goal. A result that is [PathDependent] is path itself, unchecked.
func Minimize[S comparable](m *model.Model[S], property string, path *model.Path[S],
	opt MinimizeOptions) (*Minimized[S], error) {
	out, err := MinimizeSystem(transition.Of(m), property, transition.PathOf(path), opt)
	if err != nil {
		return nil, err
	}
	return &Minimized[S]{Path: *transition.TypedPath[S](&out.Path), exhaustive: out.exhaustive, Short: out.Short, cost: out.cost}, nil
}

// MinimizeSystem is [Minimize] for a model of type transition.System, such as a TLA+ specification.
func MinimizeSystem(sys *transition.System, property string, path *transition.Path, opt MinimizeOptions) (*Minimized[transition.State], error) {
	// The search counts its states, but not the values and labels of an interpreted model.
	ctx, stop := budget.Start(cmp.Or(opt.Context, sys.Budget.Context()), budget.Limits{Memory: opt.Memory, Metered: sys.Source == nil})
	defer stop()
	m := newExecutor(sys.WithBudget(ctx))
	out, err := execute(m, func() (*Minimized[transition.State], error) { return minimize(m, property, path, opt) })
	if err == nil || err != budget.Err(ctx) {
		return out, err
	}
	out = &Minimized[transition.State]{Path: *path, Short: TimeLimit}
	if errors.Is(err, transition.ErrMemory) {
		out.Short = MemoryLimit
	}
	return out, m.guard.Guard(func() { out.cost = newWeigher(m).path(path) })
}

func minimize(m *executor, property string, path *transition.Path, opt MinimizeOptions) (*Minimized[transition.State], error) {
	if m.Effects != nil && m.Effects.Positional {
		return &Minimized[transition.State]{Path: *path, Short: PathDependent, cost: newWeigher(m).path(path)}, nil
	}
	a, path := newAim(m, partOf(m, property, path, false)), withArguments(m, nil, path)
	if !a.met(path) {
		return nil, fmt.Errorf("the trace does not end in a violation of %s, so it cannot be minimized", property)
	}
	w := newWeigher(m)
	for steps := len(path.Steps) + 1; len(path.Steps) < steps; { // Without some steps, another outcome may make further ones needless.
		steps, path = len(path.Steps), a.only(path, slice(a, path))
	}
	best := a.reorder(path)
	out := &Minimized[transition.State]{Path: *best, cost: w.path(best)}
	other, short := a.search(w, best.Start, len(best.Steps), newAllowance(opt))
	out.Short, out.exhaustive = short, short == Complete && other != nil
	if other != nil {
		if cost := w.path(other); cost.compare(out.cost) <= 0 {
			out.Path, out.cost = *other, cost
		}
	}
	return out, a.verify(&out.Path)
}

// verify takes every step again.
func (a aim) verify(path *transition.Path) error {
	before := path.Start
	for i := range path.Steps {
		if !canStep(a.m, before.Ptr(), &path.Steps[i]) {
			return fmt.Errorf("step %d of the minimized trace does not match %s; the model is not deterministic",
				i+1, a.m.Name)
		}
		before = path.Steps[i].After
	}
	if !a.met(path) {
		return fmt.Errorf("the minimized trace does not violate %s", a.p.Name)
	}
	return nil
}

// reorder puts neighbours that do not depend on each other into the model's
// order: a pair is swapped if both orders lead to the same state.
func (a aim) reorder(path *transition.Path) *transition.Path {
	out := &transition.Path{Start: path.Start, Steps: slices.Clone(path.Steps)}
	for swapped := true; swapped; {
		swapped = false
		for i := 0; i+1 < len(out.Steps); i++ {
			swapped = a.swap(out, i) || swapped
		}
	}
	return out
}

func (a aim) swap(path *transition.Path, i int) bool {
	first, second := path.Steps[i], path.Steps[i+1]
	if compareActions(second.Action, first.Action) >= 0 {
		return false
	}
	middles := a.m.outcomes(stateAt(path, i), second.Action)
	k := slices.IndexFunc(middles, func(s transition.State) bool { return slices.Contains(a.m.outcomes(s, first.Action), second.After) })
	if k < 0 {
		return false
	}
	old := path.Steps
	path.Steps = slices.Clone(old)
	path.Steps[i], path.Steps[i+1] = transition.Transition{Action: second.Action, After: middles[k]},
		transition.Transition{Action: first.Action, After: second.After}
	if !a.met(path) { // a property of the last step may mind
		path.Steps = old
		return false
	}
	return true
}

func compareActions(a, b model.Action) int {
	return cmp.Or(cmp.Compare(a.Rule, b.Rule), slices.Compare(a.Args[:], b.Args[:]))
}

// weigher measures paths.
type weigher struct {
	m       *executor
	lanes   map[string]int // numbered as they are met
	records map[string]int
}

func newWeigher(m *executor) *weigher {
	return &weigher{m: m, lanes: map[string]int{}, records: map[string]int{}}
}

// load is what a prefix of a path has used so far. Lanes and records beyond
// the 64th share a bit: traces that large are not told apart.
type load struct {
	lanes, records uint64
	faults         int
}

func (l load) cost(steps int) traceCost {
	return traceCost{steps, bits.OnesCount64(l.lanes), l.faults, bits.OnesCount64(l.records)}
}

func (w *weigher) path(path *transition.Path) traceCost {
	var l load
	before := path.Start
	for i := range path.Steps {
		l = w.add(l, before.Ptr(), &path.Steps[i])
		before = path.Steps[i].After
	}
	return l.cost(len(path.Steps))
}

// add takes one more step into account.
func (w *weigher) add(l load, before transition.Ptr, step *transition.Transition) load {
	shown := w.m.Describe(step.After.Ptr())
	replicas := view.HasLogs(shown)
	for _, c := range Diff(w.m.Describe(before), shown) {
		if !replicas || view.Lane(shown, c.Lane).Log != nil {
			l.lanes |= bit(w.lanes, c.Lane)
		}
	}
	for _, lane := range shown.Lanes {
		for _, cell := range view.Log(lane).Cells {
			l.records |= bit(w.records, cell.Text)
		}
	}
	if w.m.Rules[step.Action.Rule].Fault {
		l.faults++
	}
	return l
}

func bit(numbers map[string]int, name string) uint64 {
	n, known := numbers[name]
	if !known {
		n = min(len(numbers), 63)
		numbers[name] = n
	}
	return 1 << n
}
