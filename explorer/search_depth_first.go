package explorer

// This file searches depth-first or best-first, with one worker. A frontier.Frontier chooses
// the next state, and every state has a link to its parent.
//
// Such a search can find a state on a long path first. Under a depth limit, it therefore
// expands a state again after it has found a shorter path to it.

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"unsafe"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/frontier"
	"mc/explorer/internal/limit"
	"mc/explorer/internal/pack"
	"mc/explorer/internal/store"
	"mc/model/transition"
)

// depthFirst is the engine for depth-first and guided search over packed normal forms.
type depthFirst struct {
	s        *search
	packer   *pack.Packer
	x        *expand.Expander
	set      *store.Numbered
	frontier frontier.Frontier
	score    func(transition.Ptr) int
	ends     []uint64 // by property: the last state of its trace that the set holds
	shown    atomic.Uint64

	current uint64 // the state being expanded, or store.Root
	depth   uint64 // of current
	checked uint64 // the state being checked
	deepest uint64
	stale   bool // a property was decided since the roster was made
	err     error

	tooDeep     uint64 // states that the depth limit left unexpanded
	abandoned   uint64 // states whose expansion is incomplete, or that did not fit in the frontier
	abandonedAt uint64 // the last such state that was being expanded
}

// The marks of a state in a search with a depth limit.
const (
	waiting      = iota // in the frontier
	tooDeep             // left unexpanded
	expanded            // possibly at a greater depth than necessary
	waitingAgain        // expanded, and in the frontier because of a shorter path
)

func newDepthFirst(s *search, order *Search) (*depthFirst, error) {
	if err := s.checkDepthFirstSupport(order); err != nil {
		return nil, err
	}
	d := &depthFirst{s: s, packer: pack.ForMask(s.m.Mask()), score: s.scoring(order), ends: make([]uint64, len(s.decisions)), current: store.Root}
	set, err := store.NewNumbered(d.packer.Words(), seed())
	if err != nil {
		return nil, err
	}
	d.set, d.frontier, d.x = set, order.frontier(), s.newExpander(d.packer, d, true)
	return d, nil
}

func (s *search) checkDepthFirstSupport(order *Search) error {
	switch i := slices.IndexFunc(s.decisions, func(d *decision) bool { return d.fates != nil }); {
	case i >= 0:
		return fmt.Errorf("%s is a liveness property, which %s search cannot check; use %s, or omit the property",
			s.decisions[i].Property.Name, order.Name, BreadthFirst)
	case s.m.Key != nil || len(s.m.Rules) > store.MaxRules:
		return unsupported(s.m, order.Name+" search", fmt.Sprintf("use %s search for a model with a view or more than %d actions", BreadthFirst, store.MaxRules))
	case s.opt.Sums:
		return fmt.Errorf("%s search cannot compute per-level digests; use %s", order.Name, BreadthFirst)
	}
	return nil
}

// scoring returns the heuristic score of a state for the given order. Unless the model has
// its own, the score is the number of false conditions in the open properties.
func (s *search) scoring(order *Search) func(transition.Ptr) int {
	switch {
	case !order.promising:
		return func(transition.Ptr) int { return 0 }
	case s.m.Promise != nil:
		return s.m.Promise
	}
	return func(state transition.Ptr) (score int) {
		for _, d := range s.decisions {
			if d.Length == 0 && d.Property.Parts != nil {
				for _, part := range d.Property.Parts(state) {
					if !part.Holds {
						score++
					}
				}
			}
		}
		return score
	}
}

func (d *depthFirst) close() {
	d.s.unlimitValues()
	d.set.Free()
	d.frontier.Free()
}

func (d *depthFirst) bytes() uint64 { return d.set.Bytes() + d.frontier.Bytes() + d.s.valueBytes() }

// memory returns the limit on bytes. Zero means no limit.
func (d *depthFirst) memory() uint64 {
	const garbage = 2 << 20 // that computing scores leaves to the collector
	memory := d.s.limits.Memory
	if memory > 8*garbage {
		return memory - garbage
	}
	return memory
}

func (d *depthFirst) explore(ctx context.Context) error {
	s := d.s
	defer s.watch(ctx, func(p *Progress) { p.Memory = d.shown.Load() })()
	s.open = s.roster()
	d.x.Begin(s.open)
	err := d.x.Start()
	if err == nil && d.err == nil {
		d.set.Limit(d.memory(), d.bytes)
		err = d.x.Guard(d.visitStates)
	}
	s.abortIfFull(err)
	switch _, failed := err.(*transition.Failure); {
	case failed && !s.limits.Aborted.Load() && !s.settled():
		return s.traceFailure(err, d.pathTo(d.current), s.replayNormal)
	case failed:
		d.abandon()
		err = nil
	case err == transition.ErrAbandoned:
		d.abandon()
		err = errors.Join(d.x.Err(), d.err)
	default:
		err = errors.Join(err, d.x.Err(), d.err)
	}
	if err != nil {
		return err
	}
	s.total.Add(&d.x.Tally)
	s.noteUnexpanded(d.frontier.Len()+d.abandoned, d.tooDeep)
	s.record.Complete = s.cut.Frontier == 0 && !s.settled()
	return nil
}

// noteUnexpanded records why a search without levels has left states unexpanded.
func (s *search) noteUnexpanded(unfinished, tooDeep uint64) {
	s.cut.Frontier, s.record.Aborted = unfinished+tooDeep, s.limits.Aborted.Load()
	if tooDeep > 0 {
		s.cut.Reasons = append(s.cut.Reasons, reasonOf(s.limits.At(limit.Depth)))
	}
	if s.cut.Frontier > 0 {
		s.noteHalt()
	}
}

func (d *depthFirst) visitStates() {
	s := d.s
	for d.frontier.Len() > 0 && d.x.Err() == nil && d.err == nil {
		if d.stale {
			d.stale, s.open = false, s.roster()
			d.x.Begin(s.open)
		}
		if s.settled() || !d.withinLimits() {
			return
		}
		number, _ := d.frontier.Pop()
		d.visit(number)
	}
}

// withinLimits reports whether the search may continue, and updates its progress.
func (d *depthFirst) withinLimits() bool {
	s, states, bytes := d.s, d.set.Len(), d.bytes()
	s.progress.frontier.Store(d.frontier.Len())
	s.progress.states.Store(states)
	s.progress.generated.Store(d.x.Tally.Generated)
	d.shown.Store(bytes)
	s.limitValues(d.set.Bytes())
	s.limits.HaltIfTooMany(states)
	s.limits.HaltIfFull(bytes, d.memory())
	return !s.limits.CheckOnly.Load()
}

// visit expands a state, unless it is too deep.
func (d *depthFirst) visit(number uint64) {
	s := d.s
	d.current, d.checked, d.depth = number, number, d.set.Depth(number)
	s.progress.depth.Store(int64(d.depth))
	if s.limits.TooDeep(int(d.depth)) {
		d.set.SetMark(number, tooDeep)
		d.tooDeep++
		return
	}
	d.x.Again = d.set.Mark(number) == waitingAgain
	if s.limits.MaxDepth > 0 {
		d.set.SetMark(number, expanded)
	}
	d.x.Load(&d.set.State(number)[0], 0)
	d.x.Expand()
}

// Add implements expand.Sink. It checks a new state and adds it to the frontier.
func (d *depthFirst) Add(b *store.Batch) {
	empty := b.N == 0
	b.N = 0
	if empty || d.err != nil {
		return
	}
	number, fresh, err := d.set.Number(b.State(0), d.current, d.depth+1)
	switch {
	case err != nil:
		d.fail(err)
		return
	case !fresh:
		d.shortenPath(number)
		return
	}
	d.deepest = max(d.deepest, d.depth+1)
	if d.current != store.Root {
		d.x.Tally.Created[b.Rules[0]]++
	}
	d.checked = number
	d.x.CheckState(d.x.Found())
	d.checked = d.current
	d.push(number)
}

// shortenPath returns a known state to the frontier if the current step is a shorter path to it.
func (d *depthFirst) shortenPath(number uint64) {
	if d.s.limits.MaxDepth == 0 || d.current == store.Root || !d.set.Nearer(number, d.current, d.depth+1) {
		return
	}
	switch d.set.Mark(number) {
	case tooDeep:
		d.tooDeep--
		d.set.SetMark(number, waiting)
	case expanded:
		d.set.SetMark(number, waitingAgain)
	default:
		return // The state is still in the frontier.
	}
	d.push(number)
}

func (d *depthFirst) push(number uint64) {
	if err := d.frontier.Push(number, d.score(d.x.Found())); err != nil {
		d.abandoned++
		d.fail(err)
	}
}

// fail ends the search at an error of the set or the frontier.
func (d *depthFirst) fail(err error) {
	if d.s.haltIfNoRoom(err, d.bytes()) {
		d.abandon()
	} else {
		d.err = err
	}
}

// abandon counts the current state, once, as incompletely expanded.
func (d *depthFirst) abandon() {
	if d.abandonedAt != d.current || d.abandoned == 0 {
		d.abandoned, d.abandonedAt = d.abandoned+1, d.current
	}
}

// Decided implements expand.Sink.
func (d *depthFirst) Decided(i int, at expand.Where) {
	last, length := d.current, int(d.depth)+1
	if at == expand.AtState {
		last, length = d.checked, int(d.set.Depth(d.checked))
	}
	c := d.s.decisions[i]
	c.Find, c.Length = d.x.Finds[i], length
	d.s.showViolation()
	d.ends[i], d.stale = last, true
}

// pathTo returns the states from an initial state to the given one, or none for store.Root.
func (d *depthFirst) pathTo(number uint64) (states [][]uint64) {
	for ; number != store.Root; number = d.set.Parent(number) {
		states = append(states, d.state(number))
	}
	slices.Reverse(states)
	return states
}

func (d *depthFirst) state(number uint64) []uint64 {
	state := d.s.m.New()
	d.packer.Unpack(unsafe.Pointer(state), &d.set.State(number)[0])
	return d.s.m.WordsOf(state)
}

func (d *depthFirst) result() (*Result[transition.State], error) {
	s := d.s
	r := &Result[transition.State]{Store: s.opt.Store, StoreBytes: d.bytes(), Workers: 1, PackedBytes: 8 * d.packer.Words(), PackedBits: d.packer.Bits(),
		States: States{Distinct: d.set.Len(), Depth: int(d.deepest)}}
	s.unlimitValues()
	for i, c := range s.decisions {
		if c.Length == 0 {
			continue
		}
		c.states = d.pathTo(d.ends[i])
		if c.Find.At == expand.Outside {
			c.states = append(c.states, c.Find.State)
		}
		c.Length = len(c.states) // The path may have become shorter since the find.
		if c.Find.At == expand.AtStep {
			c.Length++
		}
	}
	if err := s.replayTraces(s.replayNormal); err != nil {
		return nil, err
	}
	r.Encoding = s.m.EncodingNotes(nil, onlyBreadthFirst)
	read := func(number uint64) ([]uint64, error) { return d.state(number), nil }
	r.Values, r.Bottlenecks = s.sampleValues(s.m, d.set.Len(), read), s.bottlenecks(r.States, read)
	s.addInnerActions(s.conclude(r, nil), s.keptSingly(read, false))
	return r, nil
}
