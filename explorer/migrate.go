package explorer

import (
	"context"
	"encoding/hex"
	"errors"
	"io/fs"
	"math"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	"mc/explorer/internal/runs"
	"mc/internal/core"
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

// migrate makes a run that another build saved resumable by this one. It
// recomputes the saved levels next to the old files, compares the results and
// then replaces the manifest in one rename. No old state or verdict is reused,
// so a change that the comparison misses cannot make the result wrong.
func (s *search) migrate(ctx context.Context) error {
	if s.keeper == nil {
		return nil
	}
	old, err := readSummary(s.opt.disk, s.opt.Dir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return err
	case old.sharded():
		return &Foreign{Path: s.manifest(), What: "the directory holds a sharded run"}
	case !s.opt.Resume:
		return &Occupied{Dir: s.opt.Dir, Ended: old.Ended != nil}
	}
	if old.Origin != nil {
		s.superseded = slices.DeleteFunc(old.Origin.Superseded, func(run string) bool { return run == s.digest() })
	}
	if old.Run != s.digest() {
		if differs := s.jobMismatch(&old.baseline); differs != "" {
			return &Foreign{Path: s.manifest(), What: differs}
		}
		s.superseded = append(s.superseded, old.Run)
		if len(old.Sizes) == 0 {
			err = s.writeBegun()
		} else {
			err = s.replaceLevels(ctx, old)
		}
		if changed, ok := errors.AsType[*changedModel](err); ok {
			err = s.restart(old, changed)
		}
		if err != nil {
			return err
		}
		s.started = time.Now()
	}
	return s.removeSuperseded()
}

// replaceLevels recomputes a saved run in a second search and commits it.
func (s *search) replaceLevels(ctx context.Context, old *manifestSummary) error {
	s.announceMigration(s.opt.Dir, &old.baseline)
	opt := s.opt
	opt.MaxDepth, opt.MaxStates, opt.Timeout, opt.Checkpoint = old.depth(), 0, 0, math.MaxInt64
	opt.KeepGoing = old.whole || !old.finished
	opt.migration = &migration{saved: &old.baseline}
	again, err := newSearch(s.m, opt)
	if err != nil {
		return err
	}
	defer again.close()
	again.superseded, again.everSaved = s.superseded, true
	if err := again.recompute(ctx); err != nil {
		_ = again.keeper.Clear() // The next attempt sweeps what remains.
		return err
	}
	if s.sequential != nil {
		s.sequential.set.AssumeSideLoaded()
	}
	opt.migration.staged.Elapsed = old.Elapsed
	return s.writeCheckpoint(opt.migration.staged)
}

// recompute searches to the saved depth and stages a verified checkpoint.
func (s *search) recompute(ctx context.Context) error {
	if err := s.keeper.Sweep(); err != nil {
		return err
	}
	stop := s.watch(ctx)
	err := s.run()
	stop()
	if _, failed := err.(*core.Failure); failed && s.opt.migration.staged != nil && !s.opt.migration.saved.finished {
		err = nil // The resumed search checks the last level again, and may end before this error.
	}
	switch {
	case err != nil:
		return err
	case ctx.Err() != nil:
		return migrationStopped(s.opt.Dir, ctx.Err())
	case s.cut.By(SystemMemory) || s.cut.By(Memory):
		return migrationStopped(s.opt.Dir, syscall.ENOMEM)
	}
	if differs := s.resultMismatch(s.opt.migration.saved); differs != "" {
		return &changedModel{differs}
	}
	if s.opt.migration.staged == nil { // The search ended before its depth limit.
		return s.keepLevels()
	}
	return nil
}

// verifyLevel ends a migration whose newest level differs from the saved one.
func (s *search) verifyLevel() error {
	if m := s.opt.migration; m != nil {
		if differs := s.levelMismatch(m.saved); differs != "" {
			return &changedModel{differs}
		}
	}
	return nil
}

// writeCheckpoint replaces the manifest. During a migration it only stages c.
func (s *search) writeCheckpoint(c *checkpoint) error {
	c.Origin = s.origin()
	if m := s.opt.migration; m != nil {
		c.Total, c.Sealed = c.Total.Clone(), c.Sealed.Clone()
		m.staged = c
		return nil
	}
	return runs.WriteManifest(s.opt.disk, s.manifest(), c)
}

// removeSuperseded deletes the state files that a migration has replaced.
func (s *search) removeSuperseded() error {
	if len(s.superseded) == 0 {
		return nil
	}
	// The process that renamed the manifest may have ended before making that durable.
	if err := s.opt.disk.SyncDir(s.opt.Dir); err != nil {
		return err
	}
	there, err := runs.Look(s.opt.disk, s.opt.Dir)
	if err != nil {
		return err
	}
	for _, f := range there.Files {
		if slices.Contains(s.superseded, hex.EncodeToString(f.Run[:])) {
			if err := s.opt.disk.Remove(filepath.Join(s.opt.Dir, f.Name)); err != nil {
				return err
			}
		}
	}
	s.superseded = nil
	return s.opt.disk.SyncDir(s.opt.Dir)
}
