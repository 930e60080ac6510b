package explorer

// This file divides a level among the workers, and collects what they find.

import (
	"cmp"
	"slices"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/store"
	"mc/model"
)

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
	b.haltAbove = b.statesToHalt()
	if b.resumed {
		for i, f := range b.workers[0].Finds {
			b.noteFind(i, f.At)
		}
	}
}

// checkAndExpand divides states among the workers. The cost of a state varies by orders of
// magnitude between models, so the division uses the counted cost.
func (b *breadthFirst) checkAndExpand(level store.RankRange) error {
	const (
		leastShare  = 12_000  // the work that repays waking a worker
		portionWork = 500_000 // about 2 ms
	)
	states := max(1, level.Size())
	workers := min(uint64(b.s.opt.Workers), states, max(1, states/128, uint64(float64(states)*float64(b.cost.perState)/leastShare)))
	workers = uint64(b.provideWorkers(b.s.opt.share.Workers(int(workers))))
	size := cmp.Or(b.s.opt.portionSize, min(maxPortion, max(1, portionWork/b.cost.perState)))
	b.visiting, b.visitingDepth, b.narrowLimit = level, len(b.sizes), 0
	if level.From >= b.distinct() { // The states belong to the unfinished level.
		b.visitingDepth++
	}
	if workers > 1 {
		size = min(size, max(1, states/(16*workers)))
	} else if states < size {
		b.narrowLimit = b.limitOfNarrowLevels(size - states)
	}
	b.work.set(&b.visiting, b.visiting.Append(b.work.list[:0], min(maxPortion, max(size, states>>18))))
	b.set.SetWorkers(int(workers))
	before, known, depth := b.workDone(), b.distinct(), len(b.sizes)
	if err := b.visitPortions(int(workers)); err != nil {
		return err
	}
	b.cost.add(b.workDone()-before, states+b.distinct()-known)
	if len(b.sizes) > depth { // The worker has expanded several narrow levels at a time.
		b.seal()
		b.s.progress.depth.Store(int64(len(b.sizes)))
	}
	return b.spillError()
}

func (b *breadthFirst) runWorkers(active []*worker) error {
	for _, w := range active[1:] {
		b.running.Go(w.run)
	}
	active[0].run()
	b.running.Wait()
	for _, w := range active {
		if w.failure == nil {
			w.failure = w.restoreFinds()
		}
		if w.failure != nil {
			return w.failure
		}
	}
	return nil
}

// visitPortions runs the workers until they have visited every portion of b.work. When they
// pause before that, the search can release workers, save itself or move to disk.
func (b *breadthFirst) visitPortions(workers int) error {
	limits := &b.s.limits
	for {
		if err := b.runWorkers(b.workers[:min(workers, len(b.workers))]); err != nil {
			return err
		}
		if b.outgrown() {
			return errOutgrown
		}
		if b.releaseExcess() && !limits.Pause.Load() && !b.work.finished() {
			continue
		}
		if !limits.Pause.Load() || !limits.Pause.Swap(false) || b.work.finished() {
			return nil
		}
		if limits.CheckOnly.Load() {
			continue // A checkpoint would count states as expanded that were only checked.
		}
		if b.first.Load() == nil && (b.dir.due() || limits.Halted()) { // A checkpoint cannot hold the event that ends the search.
			if err := b.save(true); err != nil {
				return err
			}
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
	if at != expand.AtState || s.decisions[i].Property.Kind.Subject() == model.OfSuccessors || s.superseded(s.decisions[i]) {
		return
	}
	if b.decided[i].CompareAndSwap(false, true) && b.open.Add(-1) == 0 && !s.opt.KeepGoing {
		s.limits.CheckOnly.Store(true)
	}
	for j, d := range s.decisions {
		if d.Length == 0 && s.prefers(s.decisions[i], d) {
			b.noteFind(j, at)
		}
	}
}

// takeFind removes the workers' finds for property i, and returns the best one.
func (b *breadthFirst) takeFind(i int) (best expand.Find) {
	for _, w := range b.workers {
		best.Merge(&w.Finds[i])
		w.Finds[i].At = expand.Nowhere
	}
	return best
}

// collectCounts moves the workers' counts to the search.
func (b *breadthFirst) collectCounts() {
	for _, w := range b.workers {
		b.s.total.Add(&w.Tally)
		w.Tally.Reset()
	}
}
