package explorer

// This file saves a breadth-first search in its runDirectory, and resumes it from there.

import (
	"path/filepath"
	"slices"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/limit"
	"mc/explorer/internal/runs"
	"mc/model/transition"
)

// startOrResume restores a saved search, or else adds the initial states as the first level.
func (b *breadthFirst) startOrResume() error {
	if restored, err := b.resume(); err != nil || restored {
		return err
	}
	b.beginLevel()
	return b.begin()
}

// saveIfDue verifies the last level. It then writes a checkpoint if one is due, or if the
// search halts before that level, as it does at the depth limit.
func (b *breadthFirst) saveIfDue() error {
	limits := &b.s.limits
	if err := b.verifyLevel(); err != nil {
		return err
	}
	if limits.TooDeep(len(b.sizes)) {
		limits.HaltAt(limit.Depth)
	}
	if b.dir != nil && !b.resumed && (b.dir.due() || limits.Halted()) {
		return b.save(false)
	}
	return nil
}

// save writes a checkpoint. The workers may have paused within the last level.
func (b *breadthFirst) save(withinLevel bool) error {
	b.collectCounts()
	c := b.checkpoint()
	if !withinLevel {
		c.Sealed = c.Total
	}
	for i := range b.s.decisions {
		best := b.takeFind(i)
		b.workers[0].Finds[i] = best
		c.Finds = append(c.Finds, savedOf(best))
	}
	defer b.s.progress.does("saving")()
	return b.dir.save(c)
}

// saveIfRefused saves the complete levels if a refused allocation has prevented the usual checkpoint.
// A resumed search checks the last level again, so the checkpoint omits the finds in that level.
func (b *breadthFirst) saveIfRefused() error {
	if b.dir == nil || !refused(b.set.Err()) || b.s.inFIFOOrder() { // The files of FIFO order may hold a part of the next level.
		return nil
	}
	b.set.DropOpenLevel(b.lastLevel().From)
	c, depth := b.checkpoint(), len(b.sizes)
	c.Total, c.Finds = c.Sealed, make([]savedFind, len(c.Claims))
	for i, d := range b.s.decisions {
		if d.Length > depth || d.Length == depth && d.Find.At == expand.AtState {
			c.Claims[i] = savedDecision{Premise: c.Claims[i].Premise, Waiver: c.Claims[i].Waiver}
		}
	}
	return b.dir.save(c)
}

// saveLevelsIfNeeded saves the levels of a search that has just ended, if the liveness check
// or a kept result needs them. If that fails, an older checkpoint remains.
func (b *breadthFirst) saveLevelsIfNeeded() {
	s := b.s
	if b.dir != nil && b.ended == nil && s.over() && (len(s.temporal()) > 0 || s.opt.Keep && len(s.withTraces()) > 0) {
		b.dir.levelsLost = b.dir.saveLevels(b.finalCheckpoint())
	}
}

// leaveDirectory decides what remains in the directory. A run that can continue leaves its
// checkpoint, and a finished run leaves its result if Options.Keep is set.
func (b *breadthFirst) leaveDirectory(r *Result[transition.State]) error {
	s := b.s
	if b.dir == nil {
		return nil
	}
	r.Files = &FileUse{Peak: b.dir.disk.Peak()}
	r.Files.Levels, r.Files.States = b.dir.keeper.LevelBytes()
	switch {
	case !s.over() || slices.ContainsFunc(s.temporal(), func(f *fate) bool { return f.open != "" || f.stoppedBy != nil }):
		r.Checkpoint = b.dir.path
	case s.opt.Keep:
		r.Kept = b.dir.keep(b.saveResult(r.Sums) == nil)
	default:
		return b.dir.clear()
	}
	return nil
}

// saveResult replaces the levels by the result. The levels stay if a resumed run must decide
// liveness properties on them, or if a trace needs the side data that is saved with them.
func (b *breadthFirst) saveResult(sums []string) error {
	s := b.s
	if b.ended != nil && b.ended.Rebuilt {
		return nil // The last checkpoint is the result.
	}
	if len(s.temporal()) > 0 || s.m.SideData != nil && len(s.withTraces()) > 0 {
		return b.dir.levelsLost
	}
	if err := b.dir.commit(b.resultCheckpoint(sums), false); err != nil {
		return err
	}
	_ = b.dir.keeper.Clear() // Kept.Release removes what remains.
	return nil
}

// resume restores a saved search, and reports whether there was one.
func (b *breadthFirst) resume() (restored bool, err error) {
	s := b.s
	if s.opt.Result != "" {
		return true, b.restoreResult(s.opt.Result)
	}
	if b.dir == nil || s.opt.migration != nil {
		return false, nil
	}
	c, err := b.dir.load(s.opt.Resume)
	if c == nil {
		return false, err
	}
	if !s.fits(c) {
		return true, b.dir.damaged(inconsistent)
	}
	s.started = s.started.Add(-c.Elapsed)
	switch {
	case c.Ended != nil:
		return true, b.restoreEnd(c)
	case c.Tasks == nil:
		b.restorePosition(c)
		for i, f := range c.Finds {
			b.workers[0].Finds[i] = f.restored()
		}
		b.resumed = true
	}
	return true, b.restore(c)
}

func (b *breadthFirst) restorePosition(c *checkpoint) {
	p := &b.s.progress
	b.restoreCounts(c)
	p.states.Store(b.distinct())
	p.restored.Store(b.distinct())
	p.generated.Store(b.s.total.Generated)
}

// restoreEnd restores a search that has ended.
func (b *breadthFirst) restoreEnd(c *checkpoint) error {
	s, e := b.s, c.Ended
	switch manifest := filepath.Join(s.opt.Dir, runs.ManifestFile); {
	case e.AtFirst && !s.opt.StopAtFirst:
		return &RunMismatchError{Path: manifest, What: "the saved run stopped at its first violation, but this run must search further"}
	case s.opt.KeepGoing && !e.KeepGoing && !e.Whole:
		return &RunMismatchError{Path: manifest, What: "the saved run stopped once all properties were decided, but this run must search further"}
	}
	b.ended, b.beyond, s.record.Complete, s.cut = e, e.Beyond, e.Whole, restoreCut(e.Frontier, e.Reasons)
	b.restorePosition(c)
	if !e.Rebuilt {
		return b.restore(c)
	}
	for i, d := range s.decisions {
		d.states = e.Paths[i]
	}
	if e.Hashed {
		if err := s.unhash(e.Failure); err != nil {
			return err
		}
	}
	if b.dir == nil {
		return nil
	}
	b.files.keepLevels(e.Levels)
	return b.dir.keeper.Sweep() // A power failure may have brought back removed files.
}

// restoreResult restores a sharded search from its result file.
func (b *breadthFirst) restoreResult(path string) error {
	s := b.s
	var c checkpoint
	if err := runs.ReadManifest(s.opt.diskOrOS(), path, &c); err != nil {
		return err
	}
	s.adoptBuild(c.Origin)
	if err := checkSameRun(&c, new(s.header()), path); err != nil {
		return err
	}
	if c.Ended == nil || !c.Ended.Rebuilt || c.Tasks != nil || !s.fits(&c) {
		return &Damaged{Path: path, What: inconsistent}
	}
	s.started = s.started.Add(-c.Elapsed)
	return b.restoreEnd(&c)
}
