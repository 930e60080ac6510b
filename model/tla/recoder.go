package tla

// This file decides when a search compiles its model to flat states, widens their layout,
// or returns to the evaluator. The decisions use elapsed time, and never affect a result.

import (
	"errors"
	"fmt"
	"time"

	"mc/internal/core"
	"mc/model/tla/internal/eval"
	"mc/model/tla/internal/flat"
	"mc/model/tla/internal/value"
)

const (
	// A search compiles only if it has this many states, and can afford this much time.
	minCompiledStates = 1000
	minBudget         = 10 * time.Millisecond
	// budgetShare is the ratio of the expected duration of the rest of the search to the budget.
	budgetShare = 4
	// largeLevel is the size of a level that is too large to risk on an untried Program.
	largeLevel = 20_000
	// longChain is the ratio of stored states to a level at which the same holds for their conversion.
	longChain  = 20_000
	tableBytes = 32 << 20 // for each worker
)

// recoder is the core.Recoder of one search.
type recoder struct {
	spec      *Spec
	original  *core.System
	reduction core.Reduction
	sampler   *sampler     // nil until the first compilation
	current   *compilation // nil while the search uses the original System
	layouts   int
	refusal   string // why the search uses the original System
	final     bool   // the search will not compile again

	began, levelBegan time.Time
	frontier          uint64        // of the previous level
	visited           uint64        // the states before that level
	perState          time.Duration // the cost of a state to the original System
	cost              time.Duration // of the last compilation
	reviewAt          time.Duration // the duration of the search at the next review
}

func (s *Spec) newRecoder(original *core.System, r core.Reduction) core.Recoder {
	return &recoder{spec: s, original: original, reduction: r, began: time.Now(), perState: 10 * time.Microsecond}
}

// Recode implements core.Recoder.
func (r *recoder) Recode(p core.Progress) *core.Recoding {
	if r.final || p.Frontier == 0 {
		return nil
	}
	previous, now := r.current, time.Now()
	elapsed := now.Sub(r.began)
	visited := p.States - p.Frontier // A narrow search passes many levels between two calls.
	if previous == nil && r.frontier > 0 && visited > r.visited {
		r.perState = now.Sub(r.levelBegan) / time.Duration(visited-r.visited)
	}
	budget := r.remaining(p, elapsed) / budgetShare
	r.levelBegan, r.frontier, r.visited = now, p.Frontier, visited
	switch {
	case previous == nil:
		if p.States >= minCompiledStates && budget >= max(minBudget, 2*r.cost) {
			r.compile(p, budget, nil)
		}
	case time.Duration(previous.misfits.Load())*r.perState > r.cost+time.Duration(p.States)*r.perState/32 && budget > r.cost:
		r.compile(p, budget, nil)
	case elapsed > r.reviewAt:
		r.review(p, budget)
	default:
		return nil
	}
	if r.levelBegan = time.Now(); r.current == previous {
		return nil
	}
	r.reviewAt = 2 * r.levelBegan.Sub(r.began)
	return r.recoding(previous, r.current)
}

// remaining estimates how long the original System would need for the rest of the search.
func (r *recoder) remaining(p core.Progress, elapsed time.Duration) time.Duration {
	level := float64(p.Frontier) * float64(r.perState)
	if r.frontier == 0 {
		return time.Duration(2 * level)
	}
	growth := float64(p.Frontier) / float64(r.frontier)
	levels := time.Duration(level * min(max(2, 2*growth*growth), 20))
	if growth < 1 {
		return levels
	}
	return max(levels, elapsed)
}

// compile samples the states, and replaces the current Program if it finishes within the budget.
// If accept is not nil, it must also accept the layout.
func (r *recoder) compile(p core.Progress, budget time.Duration, accept func(*flat.Layout) bool) {
	began := time.Now()
	var c *compilation
	err := eval.Catch(func() {
		layout := r.sample(p, effortWithin(budget/4, p), flat.Variation{})
		if layout == nil {
			r.stop(fmt.Sprintf("a packed state would exceed %d bytes", 8*flat.MaxWords))
		} else if accept == nil || accept(layout) {
			c = r.newCompilation(layout, func() bool { return time.Since(began) > budget })
		}
	})
	switch {
	case errors.Is(err, eval.ErrCancelled):
		r.cost, r.refusal = 2*budget, "compiling would have taken longer than it saves"
	case err != nil:
		r.stop(firstLine(err))
	case c != nil:
		r.cost = time.Since(began)
		r.adopt(p, c, budget)
	}
}

// sample extends the sample of the states, and returns a layout for it or nil.
func (r *recoder) sample(p core.Progress, e effort, v flat.Variation) *flat.Layout {
	if r.sampler == nil {
		r.sampler = r.newSampler()
	}
	return r.sampler.layout(p, r.current, e, v)
}

// newCompilation compiles the model for a layout. It panics like flat.Compile, and cancelled may be nil.
func (r *recoder) newCompilation(layout *flat.Layout, cancelled func() bool) *compilation {
	o := flat.Options{Predicates: r.spec.predicates(), Symmetry: r.symmetry(), TableBytes: tableBytes, Cancelled: cancelled}
	return &compilation{spec: r.spec, original: r.original, reduction: r.reduction, program: flat.Compile(r.spec.program, layout, o)}
}

// adopt makes c the current compilation, unless it fails a trial.
func (r *recoder) adopt(p core.Progress, c *compilation, budget time.Duration) {
	timed := p.Frontier >= largeLevel || p.States/p.Frontier >= longChain
	if !timed {
		budget = 0
	}
	switch outcome := r.sampler.trial(p, r.current, c, budget/16); {
	case outcome.differs:
		r.stop("the compiled model gave other successors than the evaluator; please report this")
	case outcome.slower && timed:
		r.stop(evaluatorIsFaster)
	default:
		r.current, r.layouts = c, r.layouts+1
	}
}

const evaluatorIsFaster = "the evaluator is faster for this model"

// review checks that the current Program pays, and whether a larger sample gives a better layout.
func (r *recoder) review(p core.Progress, budget time.Duration) {
	c := r.current
	r.reviewAt *= 3
	if expanded, slow := c.program.Misses(); 2*slow > expanded && r.sampler.trial(p, c, c, budget/16).slower {
		r.stop(evaluatorIsFaster)
	} else if handles := c.program.Layout().Handles(); handles > 0 && budget > 16*r.cost {
		r.compile(p, budget/8, func(l *flat.Layout) bool { return l.Handles() < handles })
	}
}

// stop returns to the original System for the rest of the search.
func (r *recoder) stop(reason string) {
	if r.refusal = reason + "."; r.current != nil {
		for _, note := range r.current.program.Notes() {
			r.refusal += " " + note + "."
		}
	}
	r.current, r.final = nil, true
}

// symmetry returns the group under which a Program can find representatives, or nil. With a
// view, the result of a search depends on which image is the representative.
func (r *recoder) symmetry() *value.Group {
	if r.reduction != core.Symmetry || r.original.Key != nil {
		return nil
	}
	return r.spec.symmetry
}

// recoding returns the conversion between two compilations, where nil stands for the original System.
func (r *recoder) recoding(from, to *compilation) *core.Recoding {
	switch {
	case from == nil && to == nil:
		return &core.Recoding{System: r.original, NewConverter: func() func(a, b core.Ptr) {
			return func(a, b core.Ptr) { r.original.Copy(b, a) }
		}}
	case to == nil:
		return &core.Recoding{System: r.original, NewConverter: func() func(a, b core.Ptr) {
			w := from.newWorker(nil)
			return func(a, b core.Ptr) { w.decodeTo(r.spec.state(b), a) }
		}}
	case from == nil:
		return &core.Recoding{System: to.system(), NewConverter: func() func(a, b core.Ptr) {
			w := to.newWorker(nil)
			return func(a, b core.Ptr) { w.encode(w.packed(b), a) }
		}}
	}
	return &core.Recoding{System: to.system(), NewConverter: func() func(a, b core.Ptr) {
		old, w := from.newWorker(nil), to.newWorker(nil)
		converter := w.machine.NewConverter(old.program.Layout())
		return func(a, b core.Ptr) {
			w.convert(func() { converter.Convert(w.packed(b), old.packed(a)) })
		}
	}}
}

// Restore implements core.Recoder.
func (r *recoder) Restore() *core.Recoding { return r.recoding(r.current, nil) }

// Notes implements core.Recoder.
func (r *recoder) Notes() []string {
	c := r.current
	switch {
	case c == nil && r.refusal == "":
		return []string{"The search was too short to compile the model to flat states."}
	case c == nil:
		return []string{"The search did not use flat states to its end, because " + r.refusal}
	}
	layout := c.program.Layout()
	notes := []string{fmt.Sprintf("The model was compiled to flat states of %d bytes (layout %d).", 8*layout.Words, r.layouts)}
	for _, i := range layout.WithHandles() {
		notes = append(notes, fmt.Sprintf("The variable %s is not flat, because it has too many different values.", r.spec.resolved.Variables[i].Name))
	}
	for _, note := range c.program.Notes() {
		notes = append(notes, note+".")
	}
	if n := c.givenUp.Load(); n > 0 {
		notes = append(notes, fmt.Sprintf("States that the evaluator expanded in this layout: %d.", n))
	}
	return notes
}
