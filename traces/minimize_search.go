package traces

import (
	"slices"

	"mc/model"
	"mc/model/transition"
)

// search considers every shortest trace from start, of at most limit steps,
// that breaks the property, and returns the one that costs least of those that
// it came to, if any. It says what kept it from considering all.
func (a aim) search(w *weigher, start transition.State, limit int, left *allowance) (*transition.Path, StopReason) {
	g := &shortestGraph{aim: a, states: transition.NewSet(a.m.Size()), last: map[int][]transition.Transition{}, left: left}
	if !g.grow(start, limit) {
		return nil, left.short
	}
	g.prune()
	d := &descent{g: g, w: w, seen: map[stop]bool{}}
	d.down(0, load{})
	if d.best == nil {
		return nil, left.short
	}
	return &transition.Path{Start: start, Steps: d.best}, left.short
}

// allowance is what a search may still take.
type allowance struct {
	states int
	bytes  uint64
	short  StopReason // what there was too little of
}

// newAllowance is what the options allow. The collector lets the heap grow to
// twice of what is in use.
func newAllowance(o MinimizeOptions) *allowance {
	left := &allowance{states: o.States, bytes: o.Memory / 2}
	if left.states == 0 {
		left.states = 200_000
	}
	if o.Memory == 0 {
		left.bytes = 1 << 62
	}
	return left
}

// take takes something, and tells whether it was there.
func (l *allowance) take(states int, bytes uint64) bool {
	switch {
	case states > l.states:
		l.short = StateLimit
	case bytes > l.bytes:
		l.short = MemoryLimit
	default:
		l.states, l.bytes = l.states-states, l.bytes-bytes
	}
	return l.short == Complete
}

// shortestGraph holds the states by the fewest steps that lead to them, up to
// the level in which the property is first broken.
type shortestGraph struct {
	aim
	states *transition.Set
	level  []int32 // by state
	levels [][]int
	last   map[int][]transition.Transition // from the last level but one: the steps that break it
	useful []bool                          // by state: such a step can be reached in time
	left   *allowance
}

// entryBytes estimates the memory for one small entry in a map or a growing slice.
const entryBytes = 64

// stateBytes estimates the memory for one state and its bookkeeping.
func (g *shortestGraph) stateBytes() uint64 { return uint64(g.m.Size()) + 2*entryBytes }

// grow explores level by level until the property is broken.
func (g *shortestGraph) grow(start transition.State, limit int) bool {
	g.states.Add(start.Ptr(), -1, model.Action{})
	g.level = append(g.level, 0)
	g.levels = [][]int{{0}}
	for depth := 1; depth <= limit; depth++ {
		next := g.expand(depth)
		if g.left.short != Complete {
			return false
		}
		if len(g.last) > 0 {
			return true
		}
		g.levels = append(g.levels, slices.DeleteFunc(next, func(n int) bool {
			return !g.m.guard.Within(g.states.At(n))
		}))
	}
	return false
}

// expand finds the states of a level, as far as there is room for them.
func (g *shortestGraph) expand(depth int) (next []int) {
	for _, from := range g.levels[depth-1] {
		before := g.m.State(g.states.At(from))
		steps := g.m.successors(before.Ptr())
		for i, step := range steps {
			if g.m.overBudget() {
				return nil
			}
			if g.met(&transition.Path{Start: before, Steps: steps[i : i+1]}) && g.left.take(0, g.stateBytes()) {
				g.last[from] = append(g.last[from], step)
			}
			if number, added := g.states.Add(step.After.Ptr(), from, step.Action); added {
				g.level, next = append(g.level, int32(depth)), append(next, number)
				g.left.take(1, g.stateBytes())
			}
		}
		if g.left.short != Complete {
			break
		}
	}
	return next
}

// prune finds the states that lie on a shortest trace.
func (g *shortestGraph) prune() {
	g.useful = make([]bool, g.states.Len())
	for s := range g.last {
		g.useful[s] = true
	}
	for depth := len(g.levels) - 2; depth >= 0; depth-- {
		for _, s := range g.levels[depth] {
			g.useful[s] = g.useful[s] || len(g.next(s)) > 0
		}
	}
}

// next are the steps from a state that stay on shortest traces, in the order of
// their actions.
func (g *shortestGraph) next(from int) (steps []transition.Transition) {
	g.m.visitSuccessors(g.states.At(from), func(step *transition.Step) {
		if n, known := g.states.Find(step.State); known && g.useful[n] && g.level[n] == g.level[from]+1 {
			steps = append(steps, g.m.transition(step))
		}
	})
	slices.SortStableFunc(steps, func(x, y transition.Transition) int { return compareActions(x.Action, y.Action) })
	return steps
}

// stop is a state on the way down with what was used on the way to it.
type stop struct {
	at int
	load
}

// descent walks down the graph, keeping the cheapest trace. Of two ways to
// the same state that have used the same, only the first is followed.
type descent struct {
	g    *shortestGraph
	w    *weigher
	seen map[stop]bool
	path []transition.Transition
	best []transition.Transition
	cost traceCost
}

func (d *descent) down(at int, l load) {
	here := stop{at, l}
	if d.g.m.overBudget() || d.seen[here] || d.best != nil && l.cost(len(d.best)).compare(d.cost) >= 0 || !d.g.left.take(0, 2*entryBytes) {
		return
	}
	d.seen[here] = true
	s := d.g.states.At(at)
	for _, step := range d.g.last[at] {
		d.keep(step, d.w.add(l, s, &step))
	}
	if int(d.g.level[at]) == len(d.g.levels)-1 {
		return
	}
	for _, step := range d.g.next(at) {
		number, _ := d.g.states.Find(step.After.Ptr())
		d.path = append(d.path, step)
		d.down(number, d.w.add(l, s, &step))
		d.path = d.path[:len(d.path)-1]
	}
}

func (d *descent) keep(step transition.Transition, l load) {
	cost := l.cost(len(d.path) + 1)
	if d.best == nil || cost.compare(d.cost) < 0 {
		d.best, d.cost = append(slices.Clone(d.path), step), cost
	}
}
