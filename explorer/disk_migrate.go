package explorer

// This file makes a run that another build has saved resumable by this build.

import (
	"context"
	"errors"
	"io/fs"
	"math"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	"mc/explorer/internal/runs"
	"mc/model/transition"
)

// manifestSummary is what run.json holds in every version.
type manifestSummary struct {
	baseline
	Run   string
	Note  string
	Begun bool
	Ended *struct {
		Whole   bool
		Reasons []savedReason
	}
	Elapsed time.Duration
	Sources []string // of a sharded run

	ConfiguredView bool // see about
}

// sharded reports whether the manifest is that of a sharded run, which keeps
// its digest in its plans.
func (m *manifestSummary) sharded() bool { return m.Run == "" }

func readSummary(disk runs.Disk, dir string) (*manifestSummary, error) {
	var m manifestSummary
	if err := runs.ReadSummary(disk, filepath.Join(dir, runs.ManifestFile), &m); err != nil {
		return nil, err
	}
	if m.Ended != nil {
		m.whole, m.finished = m.Ended.Whole, len(m.Ended.Reasons) == 0
	}
	if last := len(m.Sizes) - 1; last > 0 && m.Sizes[last] == 0 {
		m.Sizes, m.whole, m.finished = m.Sizes[:last], true, true
	}
	return &m, nil
}

// migration is the state of a search that recomputes a saved run.
type migration struct {
	saved  *baseline
	staged *checkpoint // replaces the manifest once it is verified
}

// changedModel reports that recomputing a saved run gave other results.
type changedModel struct{ difference string }

func (e *changedModel) Error() string { return e.difference }

// migrate recomputes the levels that another build saved next to the old files, compares
// the results and then replaces the manifest in one rename. No old state or verdict is reused,
// so a change that the comparison misses cannot make the result wrong.
func (b *breadthFirst) migrate(ctx context.Context) error {
	s, dir := b.s, b.dir
	if dir == nil {
		return nil
	}
	old, err := readSummary(dir.disk, dir.path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return err
	case old.sharded():
		return dir.foreign("the directory holds a sharded run")
	case !s.opt.Resume:
		return &RunExistsError{Dir: dir.path, Ended: old.Ended != nil}
	}
	if old.Origin != nil {
		dir.superseded = slices.DeleteFunc(old.Origin.Superseded, func(run string) bool { return run == s.digest() })
	}
	if old.Run != s.digest() {
		if differs := s.jobMismatch(&old.baseline); differs != "" && !s.opt.SameQuestion {
			return dir.foreign(differs)
		}
		dir.superseded = append(dir.superseded, old.Run)
		if len(old.Sizes) == 0 {
			err = dir.writeBegun()
		} else {
			err = b.replaceLevels(ctx, old)
		}
		if changed, ok := errors.AsType[*changedModel](err); ok {
			err = dir.restart(old.Run, changed.difference)
		}
		if err != nil {
			return err
		}
		s.started = time.Now()
	}
	return dir.removeSuperseded()
}

// replaceLevels recomputes a saved run in a second search and commits it.
func (b *breadthFirst) replaceLevels(ctx context.Context, old *manifestSummary) error {
	b.s.announceMigration(b.dir.path, &old.baseline)
	opt := b.s.opt
	opt.MaxDepth, opt.MaxStates, opt.Timeout, opt.Checkpoint = old.depth(), 0, 0, math.MaxInt64
	opt.KeepGoing = old.whole || !old.finished
	opt.disk, opt.migration = b.dir.disk, &migration{saved: &old.baseline}
	s, err := newSearch(b.s.m, opt)
	if err != nil {
		return err
	}
	again, err := newBreadthFirst(s)
	if err != nil {
		return err
	}
	defer again.close()
	again.dir.everSaved = true
	if err := again.recompute(ctx); err != nil {
		_ = again.dir.keeper.Clear() // The next attempt sweeps what remains.
		return err
	}
	b.recomputed, opt.migration.staged.Elapsed = true, old.Elapsed
	return b.dir.write(opt.migration.staged)
}

// recompute searches to the saved depth and stages a verified checkpoint.
func (b *breadthFirst) recompute(ctx context.Context) error {
	s, m := b.s, b.s.opt.migration
	if err := b.dir.keeper.Sweep(); err != nil {
		return err
	}
	stop := s.watch(ctx, b.measure)
	err := b.visitLevels()
	stop()
	if _, failed := err.(*transition.Failure); failed && m.staged != nil && !m.saved.finished {
		err = nil // The resumed search checks the last level again, and may end before this error.
	}
	switch {
	case err != nil:
		return err
	case ctx.Err() != nil:
		return migrationStopped(b.dir.path, ctx.Err())
	case s.cut.By(SystemMemory) || s.cut.By(Memory) || s.cut.By(ValueTable):
		return migrationStopped(b.dir.path, syscall.ENOMEM)
	}
	if differs := b.resultMismatch(m.saved); differs != "" {
		return &changedModel{differs}
	}
	if m.staged == nil { // The search ended before its depth limit.
		return b.dir.saveLevels(b.finalCheckpoint())
	}
	return nil
}

// verifyLevel ends a migration whose newest level differs from the saved one.
func (b *breadthFirst) verifyLevel() error {
	if m := b.s.opt.migration; m != nil {
		if differs := b.levelMismatch(m.saved); differs != "" {
			return &changedModel{differs}
		}
	}
	return nil
}
