package explorer

// This file holds the levels of a model in Go. The states are packed normal forms, in no
// particular order within a level and without links to their parents.

import (
	"cmp"
	"fmt"
	"sync"
	"sync/atomic"
	"unsafe"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/graph"
	"mc/explorer/internal/pack"
	"mc/explorer/internal/store"
	"mc/internal/core"
)

// packedLevels is the levelStore for a model whose results do not depend on the order within a level.
type packedLevels struct {
	*breadthFirst
	packer  *pack.Packer
	set     store.Set
	spiller spiller
	memory  uint64        // the size of the set at which the search halts; 0 means no limit
	levels  []store.Level // may include a level that the search has dropped

	workers   []*packedWorker
	active    []*packedWorker // in the current level
	abandonAt uint64          // see statesToAbandonLevel
	running   sync.WaitGroup
	meeting   meeting
	missing   atomic.Bool // the system refused memory, so the next level lacks states

	rest store.Level // of a resumed level
	done int         // the portions of rest that were expanded before the checkpoint
}

// A spiller moves the states of a set to the run directory.
type spiller interface {
	// Pressed reports whether the states should move at the next pause, and Overfull
	// whether they must move at once.
	Pressed() bool
	Overfull() bool
	Relieve(store.Work) (store.Work, error)
	Restore(store.Saved, []store.Writer) (levels []store.Level, frontier store.Level, done int, err error)
}

// inMemory is the spiller of a set whose states never move.
type inMemory struct{ spiller }

func (inMemory) Pressed() bool  { return false }
func (inMemory) Overfull() bool { return false }

func newPackedLevels(b *breadthFirst) (_ *packedLevels, err error) {
	s, kind := b.s, storeNamed(b.s.opt.Store)
	p := &packedLevels{breadthFirst: b, packer: pack.ForMask(s.m.Mask()), spiller: inMemory{}, abandonAt: s.limits.MaxStates}
	if kind.inParts && p.packer.Words() > 1 {
		p.packer = pack.ForMaskInParts(s.m.Mask())
	} else if kind.inParts { // A state of one word has no parts to share.
		kind = storeNamed(StoreExact)
	}
	if b.dir == nil {
		p.memory = s.stateMemory()
		p.set, err = kind.open(p.packer.Words(), s.opt.Dir)
	} else {
		var set *store.Spilling
		set, err = kind.keep(b.spillOptions(p.packer.Words(), s.limits.Memory))
		p.set, p.spiller, b.dir.keeper = set, set, set
	}
	if err != nil {
		return nil, err
	}
	for range s.opt.Workers {
		w := newPackedWorker(p)
		p.workers, b.checkers = append(p.workers, w), append(b.checkers, &w.x.Checker)
	}
	return p, nil
}

func (p *packedLevels) bytes() uint64 { return p.set.Bytes() }
func (p *packedLevels) free()         { p.set.Free() }

// newExpander returns an expander of packed states. See expand.Options for the parameter each.
func (s *search) newExpander(packer *pack.Packer, sink expand.Sink, each bool) *expand.Expander {
	o := s.expanderOptions(s.m)
	o.Packer, o.Each = packer, each
	return expand.New(o, sink)
}

// addInitialStates passes the initial states to the sink of x.
func (s *search) addInitialStates(x *expand.Expander) error {
	x.Begin(s.open)
	err := x.Guard(func() {
		x.Start()
		x.Flush()
	})
	switch err = cmp.Or(err, x.Err()); {
	case err != nil || s.m.HasNext(): // As in TLC, such a model may have no initial state.
		return err
	case x.Tally.Generated == 0:
		return s.fault("Init produces no initial state, so there is nothing to explore")
	case x.Tally.Outside == x.Tally.Generated:
		return s.fault("no initial state satisfies the state constraint, so there is nothing to explore")
	}
	return nil
}

func (p *packedLevels) begin() error {
	s, w := p.s, p.workers[0]
	w.out.Begin(1)
	if err := s.addInitialStates(w.x); err != nil {
		return err
	}
	w.out.Flush()
	if err := p.addLevelOf(p.workers[:1]); err != nil {
		return err
	}
	clear(s.total.Created) // No rule is credited with an initial state.
	s.decide(0, p.takeFind)
	p.seal()
	p.set.Limit(s.stateMemory()) // From now on, the search has a level to report.
	return nil
}

func (p *packedLevels) expand() error {
	const leastShared = 256 // states; waking other workers costs more than a smaller level
	limits, frontier, active := &p.s.limits, p.lastSize(), p.workers
	if !limits.CheckOnly.Load() {
		if err := p.reserve(); err != nil && !refused(err) { // A writer notices if memory is really short.
			return err
		}
	}
	if p.resumed {
		p.work.fill(p.rest, p.done, len(p.workers))
		p.resumed, p.rest = false, nil
	} else {
		if frontier < leastShared {
			active = active[:1]
		}
		p.work.fill(p.levels[len(p.sizes)-1], 0, len(p.workers))
		for _, w := range active {
			w.out.Begin(min(1024, max(16, frontier/uint64(64*len(p.workers)))))
		}
	}
	p.active, p.abandonAt = active, p.statesToAbandonLevel()
	err := p.visitPortions(func() error { return p.runWorkers(active) }, p.atPause)
	if err != nil || limits.CheckOnly.Load() {
		return err
	}
	if err := p.addLevelOf(active); err != nil {
		return err
	}
	p.cover()
	return nil
}

// reserve makes room for the next two levels. It estimates their sizes from the last two.
func (p *packedLevels) reserve() error {
	last, growth := float64(p.lastSize()), 4.0
	if depth := len(p.sizes); depth >= 2 {
		growth = min(4, last/float64(p.sizes[depth-2]))
	}
	next := 1.1 * growth * last
	return p.set.Reserve(uint64(next), uint64(growth*next), len(p.workers))
}

func (p *packedLevels) runWorkers(active []*packedWorker) error {
	p.meeting.begin(len(active))
	for _, w := range active[1:] {
		p.running.Go(w.run)
	}
	active[0].run()
	p.running.Wait()
	for _, w := range active {
		if w.failure != nil {
			return w.failure
		}
	}
	return nil
}

func (p *packedLevels) atPause() (canSave bool, err error) {
	if p.spiller.Pressed() {
		err = p.spill()
	}
	return true, err
}

// spill moves states from memory to disk. No worker may be inserting states.
func (p *packedLevels) spill() error {
	defer p.s.progress.does("writing to disk")()
	work, err := p.spiller.Relieve(p.work.position())
	if err != nil {
		return p.dir.failed("moving states to disk", err)
	}
	p.work.set(work)
	return nil
}

// addLevelOf adds the states that the given workers have found as a level.
func (p *packedLevels) addLevelOf(workers []*packedWorker) error {
	return p.endLevel(func() (uint64, error) {
		writers := make([]store.Writer, len(workers))
		for i, w := range workers {
			if err := cmp.Or(w.out.End(), w.failure); err != nil {
				return 0, err
			}
			writers[i] = w.out
		}
		level, created, err := p.set.EndLevel(writers)
		if err != nil {
			return 0, err
		}
		for i, n := range created {
			p.s.total.Created[i] += n
		}
		p.levels = append(p.levels, level)
		return level.Size(), nil
	})
}

// haltIfNoRoom is search.haltIfNoRoom for an error of the set.
func (p *packedLevels) haltIfNoRoom(err error) bool {
	if refused(err) {
		p.missing.Store(true)
	}
	return p.s.haltIfNoRoom(err, p.set.Bytes())
}

// end saves the complete levels if a refused allocation prevented the usual checkpoint.
func (p *packedLevels) end() error {
	if p.dir == nil || !p.missing.Load() {
		return nil
	}
	return p.saveSealed()
}

func (p *packedLevels) restore(c *checkpoint) (err error) {
	switch {
	case c.Tasks != nil:
		return p.dir.damaged(inconsistent)
	case c.Ended != nil:
		p.levels, err = p.dir.keeper.Reopen(c.Store)
	default:
		writers := make([]store.Writer, len(p.workers))
		for i, w := range p.workers {
			writers[i] = w.out
		}
		p.levels, p.rest, p.done, err = p.spiller.Restore(c.Store, writers)
	}
	for i := 0; i < len(p.levels) && err == nil; i++ {
		if size := p.levels[i].Size(); size != p.sizes[i] {
			err = p.dir.damaged(fmt.Sprintf("level %d has %d states, not %d", i+1, size, p.sizes[i]))
		}
	}
	return err
}

func (p *packedLevels) trace() error {
	paths, top := p.s.partialTraces()
	for level := top; level >= 1; level-- {
		passing := tracesAt(paths, level)
		if len(passing) == 0 {
			continue
		}
		p.work.fill(p.levels[level-1], 0, len(p.workers))
		found, err := p.s.findPredecessors(p.packer, &p.work, passing)
		if err == nil {
			err = p.s.extendTraces(level, passing, found)
		}
		if err != nil {
			return err
		}
	}
	keepTraces(paths)
	return nil
}

func (p *packedLevels) replay(states [][]uint64) (*core.Path, error) { return p.s.replayNormal(states) }

func (p *packedLevels) level(index int, _ uint64) store.Level { return p.levels[index] }

func (p *packedLevels) newReader() levelReader {
	words, state := p.packer.Words(), p.s.m.New()
	buf := make([]uint64, maxPortion*words)
	return func(level store.Level, portion store.Portion, visit func(core.Ptr)) error {
		states, err := level.Read(portion, buf)
		for ; len(states) > 0 && err == nil; states = states[words:] {
			p.packer.Unpack(unsafe.Pointer(state), &states[0])
			visit(state)
		}
		return err
	}
}

func (p *packedLevels) describe(r *Result[core.State]) {
	r.CollisionProbability, r.PackedBytes, r.PackedBits = p.set.Omission(), 8*p.packer.Words(), p.packer.Bits()
}

// expandedStates implements graphSource. The graph finds states by number, so it needs a
// copy of any set other than the exact one.
func (p *packedLevels) expandedStates(_, memory uint64) (*expandedStates, error) {
	s, levels := p.s, p.levels[:len(p.sizes)]
	if !s.record.Complete {
		levels = levels[:len(levels)-1]
	}
	e := &expandedStates{Options: graph.Options{Model: s.m, Packer: p.packer, Levels: levels, Steps: s.total.Generated, Workers: len(p.workers)}}
	if s.m.NewWorker != nil {
		e.Workers = 1 // The properties and fairness conditions use the context of s.m.
	}
	if exact, ok := p.set.(*store.Exact); ok {
		e.States = exact
		return e, nil
	}
	exact, levels, err := store.Copy(levels, p.packer.Words(), memory)
	e.States, e.copy, e.Levels = exact, exact, levels
	return e, err
}
