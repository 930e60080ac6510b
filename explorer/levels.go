package explorer

import (
	"slices"

	"mc/explorer/internal/store"
)

// run explores level by level until all is decided or nothing is left.
func (s *search) run() error {
	if err := s.begin(); err != nil || s.ended != nil {
		return err
	}
	for s.sizes[len(s.sizes)-1] > 0 && !s.truncated() {
		if err := s.verifyLevel(); err != nil {
			return err
		}
		depth := len(s.sizes)
		if s.open == nil || !s.open.Current() {
			s.open = s.roster()
		}
		if s.opt.MaxDepth > 0 && depth >= s.opt.MaxDepth {
			s.halt(Reason{MaxDepth, uint64(s.opt.MaxDepth)})
		}
		if s.keeper != nil && s.resumed == nil && (s.due() || s.pass.halted()) {
			if err := s.save(nil); err != nil {
				return err
			}
		}
		if err := s.expand(depth); err == errOutgrown {
			return s.runTasks(nil)
		} else if err != nil {
			return err
		}
		depth = int(s.progress.depth.Load()) // Narrow levels are expanded several at a time.
		latest := s.decide(depth)
		if err := s.tooMany(depth); err != nil {
			return err
		}
		if len(s.sizes) == depth || s.pass.overfull || s.settled() && latest <= depth {
			s.forget(depth) // this level was judged, but is not counted as expanded
			if err := s.saveSealed(); err != nil {
				return err
			}
			break
		}
		s.sealed.Set(&s.total)
		if err := s.checkPeriodically(); err != nil {
			return err
		}
		if s.settled() {
			break
		}
	}
	s.finish()
	return nil
}

// tooMany ends a search whose last level exceeds the limit of states. The
// workers notice most of the time, but may miss their last batches.
func (s *search) tooMany(depth int) error {
	if s.opt.MaxStates == 0 || len(s.sizes) == depth || s.distinct() <= s.opt.MaxStates {
		return nil
	}
	s.halt(Reason{MaxStates, s.opt.MaxStates})
	s.pass.overfull = true
	if s.keeper == nil {
		return nil
	}
	return s.save(nil) // the level is whole: what was done for it is not lost
}

// begin makes level 1, or goes back to where a saved run stopped.
func (s *search) begin() error {
	if s.opt.Result != "" {
		return s.restoreResult()
	}
	if s.keeper != nil && s.opt.migration == nil {
		saved, err := s.prepareDir()
		if err != nil {
			return err
		}
		switch {
		case saved != nil && saved.Ended != nil:
			return s.restoreEnd(saved)
		case saved != nil && saved.Tasks != nil:
			s.started, s.naming = s.started.Add(-saved.Elapsed), true
			return s.runTasks(saved.Tasks)
		case saved != nil:
			return s.restore(saved)
		}
	}
	return s.initial()
}

// initial builds level 1.
func (s *search) initial() error {
	w := s.workers[0]
	s.open = s.roster()
	s.pass.begin(len(s.decisions), s.open.Open)
	if s.sequential != nil {
		return s.initialRanked()
	}
	w.begin(1)
	if err := s.start(w.x); err != nil {
		return err
	}
	w.out.Flush()
	if err := s.collect(s.workers[:1]); err != nil {
		return err
	}
	clear(s.total.Created) // no rule is credited with an initial state
	s.decide(0)
	s.sealed = s.total.Clone()
	s.set.Limit(s.memory) // from here on there is a level to report
	return nil
}

// expand judges and expands the states of the given level, which is the last
// one, and adds the level after it, unless that is not wanted any more.
func (s *search) expand(depth int) error {
	frontier := s.sizes[depth-1]
	s.pass.begin(len(s.decisions), s.open.Open)
	s.showLevels(s.sizes[:depth])
	if s.sequential != nil {
		return s.expandRanked()
	}
	if !s.pass.checkOnly.Load() {
		if err := s.reserve(depth); err != nil && !refused(err) { // it is a guess; a writer will see
			return err
		}
	}
	active := s.workers
	if frontier < 256 {
		active = active[:1] // waking others costs more than the work
	}
	if s.resumed != nil {
		active = s.workers
		s.work.fill(s.resumed.frontier, s.resumed.from, len(s.workers))
		s.rebreak()
		s.resumed = nil
	} else {
		s.work.fill(s.levels[depth-1], 0, len(s.workers))
		for _, w := range active {
			w.begin(min(1024, max(16, frontier/uint64(64*len(s.workers)))))
		}
	}
	if err := s.goThrough(active); err != nil || s.pass.checkOnly.Load() {
		return err
	}
	if err := s.collect(active); err != nil {
		return err
	}
	s.cover()
	return nil
}

// goThrough lets the workers go through the portions, with the pauses they need.
func (s *search) goThrough(active []*worker) error {
	for {
		s.meeting.begin(len(active))
		for _, w := range active[1:] {
			s.running.Go(w.run)
		}
		active[0].run()
		s.running.Wait()
		for _, w := range active {
			if w.ranked != nil && w.failure == nil {
				w.failure = w.ranked.restoreFinds()
			}
			if w.failure != nil {
				return w.failure
			}
		}
		if !s.pass.pause.Load() || !s.pass.pause.Swap(false) || s.work.stand().Finished() {
			return nil
		}
		if err := s.paused(); err != nil {
			return err
		}
	}
}

// paused does what the workers were sent home for. Not if some states have
// been judged only: then this level is the last, and must not be saved as if
// they had been expanded.
func (s *search) paused() error {
	if s.pass.checkOnly.Load() {
		return nil
	}
	if s.outgrown() {
		return errOutgrown
	}
	if s.spilling != nil && s.spilling.Pressed() {
		if err := s.relieve(); err != nil {
			return err
		}
	}
	ending := s.sequential != nil && s.sequential.first.Load() != nil
	if !ending && (s.due() || s.pass.halted()) {
		work := s.work.stand()
		if err := s.save(&work); err != nil {
			return err
		}
	}
	if s.pass.halted() {
		s.pass.checkOnly.Store(true)
	}
	return nil
}

// relieve moves states from memory to disk. No worker is inserting.
func (s *search) relieve() error {
	defer s.progress.does("writing to disk")()
	work, err := s.spilling.Relieve(s.work.stand())
	if err != nil {
		return s.unsaved("moving states to disk", err)
	}
	s.work.set(work)
	return nil
}

// rebreak notes the properties that a restored level has decided already.
func (s *search) rebreak() {
	for i := range s.decisions {
		s.decides(i, s.workers[0].c.Finds[i].At)
	}
}

// reserve makes room for the level after the given one and the one after that;
// how large they will be is a guess from the last two.
func (s *search) reserve(depth int) error {
	now, growth := float64(s.sizes[depth-1]), 4.0
	if depth >= 2 {
		growth = min(4, now/float64(s.sizes[depth-2]))
	}
	next := 1.1 * growth * now
	return s.set.Reserve(uint64(next), uint64(growth*next), len(s.workers))
}

// collect makes a level of what the workers found.
func (s *search) collect(workers []*worker) error {
	for _, w := range workers {
		s.total.Add(&w.c.Tally)
		w.c.Tally.Reset()
	}
	if s.keeper != nil && s.keeper.External() {
		defer s.progress.does("merging")()
	}
	size, err := s.endLevel(workers)
	if err != nil {
		return err
	}
	s.addLevel(size)
	s.progress.states.Store(s.distinct())
	return nil
}

func (s *search) addLevel(size uint64) {
	if len(s.sizes) == cap(s.sizes) {
		s.sizes = slices.Grow(s.sizes, 3*len(s.sizes)) // There may be millions of levels.
	}
	s.sizes = append(s.sizes, size)
}

// endLevel completes the new level in the store and returns its size.
func (s *search) endLevel(workers []*worker) (uint64, error) {
	if q := s.sequential; q != nil {
		err := q.set.EndLevel(s.total.Created)
		return q.set.Len() - s.distinct(), err
	}
	writers := make([]store.Writer, len(workers))
	for i, w := range workers {
		if w.end(); w.failure != nil {
			return 0, w.failure
		}
		writers[i] = w.out
	}
	level, created, err := s.set.EndLevel(writers)
	if err != nil {
		return 0, err
	}
	for i, n := range created {
		s.total.Created[i] += n
	}
	s.levels = append(s.levels, level)
	return level.Size(), nil
}

// level returns the complete level with the given index, which the given number of states precede.
func (s *search) level(i int, before uint64) store.Level {
	if s.sequential != nil {
		return new(s.sequential.set.Range(before, before+s.sizes[i]))
	}
	return s.levels[i]
}
