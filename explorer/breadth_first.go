package explorer

// This file searches breadth-first, one level at a time, with any number of workers.
//
// A levelStore holds the states and runs the workers. With a run directory, the search
// saves itself between levels and whenever the workers pause; see resume.go.

import (
	"context"
	"slices"
	"sync/atomic"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/limit"
	"mc/explorer/internal/store"
	"mc/internal/core"
	"mc/model"
)

// breadthFirst is the engine that searches level by level.
type breadthFirst struct {
	levelCounts
	store    levelStore
	checkers []*expand.Checker // of the store's workers
	work     portions          // of the current level

	// A worker that finds the last open property violated stops the expansion of the level.
	decided []atomic.Bool // by property: a state of the current level decides it
	open    atomic.Int64  // the properties that no state has decided

	dir        *runDirectory // nil unless the search can be resumed
	recomputed bool          // this process has recomputed the saved run
	resumed    bool          // the current level was partly expanded before the last checkpoint
	ended      *ending       // set if the search has ended elsewhere: in tasks, or before it was resumed
}

// A levelStore holds the states of a breadth-first search. It is packedLevels for a model
// in Go, and fifoLevels for a model whose results depend on the order within a level.
// The search calls it once per level, never per state.
type levelStore interface {
	graphSource

	// begin adds the initial states as level 1.
	begin() error
	// expand checks the states of the last level. Unless the search halts or is settled
	// first, it also adds their new successors as the next level.
	expand() error
	// checkExcess checks the level that the state limit has dropped; see state_limit.go.
	checkExcess(ended bool) error
	// end is called if the search stops without expanding its last level.
	end() error
	// restore loads the states of a checkpoint.
	restore(c *checkpoint) error
	// trace sets the states of each decision that has a find.
	trace() error
	// replay is the replayFunc for those states.
	replay(states [][]uint64) (*core.Path, error)

	// level returns a complete level, given its index and the number of states before it.
	level(index int, before uint64) store.Level
	// newReader returns a reader of those levels for one goroutine.
	newReader() levelReader
	// describe adds the size and the encoding of the states to a result.
	describe(r *Result[core.State])
	free()
}

func newBreadthFirst(s *search) (_ *breadthFirst, err error) {
	b := &breadthFirst{levelCounts: levelCounts{s: s}}
	if s.opt.Dir != "" && storeNamed(s.opt.Store).Resumes {
		if b.dir, err = openRunDirectory(s.opt, s.header()); err != nil {
			return nil, err
		}
		s.limits.PausesFirst = true
	}
	if s.m.Sequential() {
		b.store, err = newFIFOLevels(b)
	} else {
		b.store, err = newPackedLevels(b)
	}
	if err != nil {
		b.dir.close()
		return nil, err
	}
	return b, nil
}

func (b *breadthFirst) close() {
	b.s.unlimitValues()
	b.store.free()
	b.dir.close()
}

func (b *breadthFirst) explore(ctx context.Context) error {
	if err := b.migrate(ctx); err != nil {
		return err
	}
	defer b.s.watch(ctx, b.measure)()
	err := b.visitLevels()
	if err == nil {
		b.saveLevelsIfNeeded()
		err = b.s.checkLiveness(ctx, b.store, b.expanded(), len(b.sizes))
	}
	if err != nil {
		b.dir.abandon()
	}
	return err
}

// visitLevels expands levels until none is left, the search is settled, or it halts.
func (b *breadthFirst) visitLevels() error {
	restored, err := b.resume()
	if err == nil && !restored {
		b.beginLevel()
		err = b.store.begin()
	}
	for more := true; more && err == nil && b.ended == nil && b.lastSize() > 0 && !b.truncated; {
		more, err = b.visitLevel()
	}
	if err == nil && b.ended == nil {
		b.finish()
	}
	return err
}

// visitLevel checks and expands the last level. It reports whether the search continues.
func (b *breadthFirst) visitLevel() (more bool, err error) {
	s := b.s
	if err := b.verifyLevel(); err != nil {
		return false, err
	}
	if s.limits.TooDeep(len(b.sizes)) {
		s.limits.HaltAt(limit.Depth)
	}
	if b.dir != nil && !b.resumed && (b.dir.due() || s.limits.Halted()) {
		if err := b.save(nil); err != nil {
			return false, err
		}
	}
	b.beginLevel()
	s.progress.showLevels(b.sizes)
	if err := b.store.expand(); err != nil || b.ended != nil {
		return false, err
	}
	depth := int(s.progress.depth.Load()) // A store may expand several narrow levels at a time.
	longest := s.decide(depth, b.takeFind)

	// The workers can complete a level that exceeds the state limit.
	tooMany := len(b.sizes) > depth && s.limits.HaltIfTooMany(b.distinct())
	if tooMany && b.dir != nil {
		if err := b.save(nil); err != nil { // A resumed search can use the new level.
			return false, err
		}
	}
	if len(b.sizes) == depth || tooMany || s.settled() && longest <= depth {
		b.collectCounts()
		ended := len(b.sizes) > depth
		b.dropAfter(depth)
		if b.hasExcessLevel() {
			if err := b.checkExcessLevel(ended); err != nil {
				return false, err
			}
		}
		return false, b.store.end()
	}
	b.seal()
	if states, due := b.earlyCheckDue(); due {
		err = s.checkLivenessEarly(b.store, states)
	}
	return !s.settled(), err
}

// beginLevel prepares the workers for the next level.
func (b *breadthFirst) beginLevel() {
	s := b.s
	if s.open == nil || !s.open.Current() {
		s.open = s.roster()
	}
	b.decided = slices.Grow(b.decided[:0], len(s.decisions))[:len(s.decisions)]
	clear(b.decided)
	b.open.Store(int64(s.open.Open))
	s.limits.BeginLevel()
	if b.resumed {
		for i, f := range b.checkers[0].Finds {
			b.noteFind(i, f.At)
		}
	}
}

// visitPortions runs the workers until they have visited every portion of b.work. When they
// pause before that, atPause can move states to disk. It reports whether the search can be saved.
func (b *breadthFirst) visitPortions(runWorkers func() error, atPause func() (canSave bool, err error)) error {
	limits := &b.s.limits
	for {
		if err := runWorkers(); err != nil {
			return err
		}
		if !limits.Pause.Load() || !limits.Pause.Swap(false) || b.work.position().Finished() {
			return nil
		}
		if limits.CheckOnly.Load() {
			continue // A checkpoint would count states as expanded that were only checked.
		}
		canSave, err := atPause()
		if err == nil && canSave && (b.dir.due() || limits.Halted()) {
			err = b.save(new(b.work.position()))
		}
		if err != nil {
			return err
		}
		if limits.Halted() {
			limits.CheckOnly.Store(true)
		}
	}
}

// noteFind stops the expansion of the level once no remaining state can change the result.
// A deadlock does not count, because only an expansion can find the least one.
func (b *breadthFirst) noteFind(i int, at expand.Where) {
	s := b.s
	if at != expand.AtState || s.decisions[i].Property.Kind.Subject() == model.OfSuccessors {
		return
	}
	if b.decided[i].CompareAndSwap(false, true) && b.open.Add(-1) == 0 && !s.opt.KeepGoing {
		s.limits.CheckOnly.Store(true)
	}
}

// takeFind removes the workers' finds for property i, and returns the best one.
func (b *breadthFirst) takeFind(i int) (best expand.Find) {
	for _, c := range b.checkers {
		best.Merge(&c.Finds[i])
		c.Finds[i].At = expand.Nowhere
	}
	return best
}

// collectCounts moves the workers' counts to the search.
func (b *breadthFirst) collectCounts() {
	for _, c := range b.checkers {
		b.s.total.Add(&c.Tally)
		c.Tally.Reset()
	}
}

// endLevel adds the level that the store completes, and whose size it returns.
func (b *breadthFirst) endLevel(complete func() (size uint64, err error)) error {
	b.collectCounts()
	if b.dir.external() {
		defer b.s.progress.does("merging")()
	}
	size, err := complete()
	if err != nil {
		return err
	}
	b.addLevel(size)
	b.s.progress.states.Store(b.distinct())
	return nil
}

// expanded returns the number of states that the finished search has expanded.
func (b *breadthFirst) expanded() uint64 {
	if b.s.record.Complete || len(b.sizes) == 0 {
		return b.distinct()
	}
	return b.distinct() - b.lastSize()
}

func (b *breadthFirst) measure(p *Progress) {
	p.Memory = b.store.bytes()
	if b.dir != nil {
		p.Disk = b.dir.disk.Bytes()
	}
	if b.dir.external() { // Only the merge at the end of a level shows which states are new.
		p.Rate = float64(p.States) / p.Elapsed.Seconds()
	}
}

func (b *breadthFirst) result() (r *Result[core.State], err error) {
	s := b.s
	r = &Result[core.State]{Store: s.opt.Store, Workers: s.opt.Workers, Beyond: b.beyond, StoreBytes: b.store.bytes(),
		States: States{Distinct: b.distinct(), Depth: len(b.sizes), Levels: b.sizes}}
	if b.ended == nil || !b.ended.Rebuilt {
		err = b.store.trace()
	}
	if err == nil {
		err = s.replayTraces(b.store.replay)
	}
	if err == nil {
		r.Sums, err = b.sums()
	}
	if err != nil {
		return nil, err
	}
	b.store.describe(r)
	s.conclude(r, b.byDepth)
	return r, b.leaveDirectory(r)
}
