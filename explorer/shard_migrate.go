package explorer

import (
	"context"
	"errors"
	"io/fs"
	"maps"
	"path/filepath"
	"time"

	"mc/explorer/internal/shards"
)

// searchSummary is what the plans of every version say about the search.
type searchSummary struct {
	baseline
	Why           *savedReason
	Whole, Ending bool
	Worked        time.Duration
}

type planSummary = shards.Summary[searchSummary]

// outdated returns the latest plan if another build wrote it, and nil if this
// build can use the directory as it is. It refuses the run of another job.
func (r *sharded) outdated() (*planSummary, error) {
	old, err := shards.LatestSummary[searchSummary](r.folder)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, &NothingToResume{r.dir}
	} else if err != nil {
		return nil, err
	}
	saved, own := &old.Search, r.s.opt.build
	if r.s.adoptBuild(saved.Origin); old.Run == r.s.digest() {
		r.folder.Run = r.s.identity()
		return nil, nil
	}
	r.s.opt.build = own
	if differs := r.s.jobMismatch(&saved.baseline); differs != "" {
		return nil, r.foreign(differs)
	}
	saved.whole, saved.finished = saved.Whole, saved.Ending && saved.Why == nil
	return old, nil
}

func (r *sharded) foreign(what string) error {
	return &RunMismatchError{Path: filepath.Join(r.dir, aboutFile), What: what}
}

// lockAndMigrate is migrate for callers other than the planner.
func (r *sharded) lockAndMigrate(ctx context.Context, extra int) error {
	unlock, err := r.lock()
	if err != nil {
		return err
	}
	defer unlock()
	if _, err := r.loadLimits(); err != nil {
		return err
	}
	return r.migrate(ctx, extra)
}

// migrate recomputes the levels that another build saved, and extra more. If
// they match, it publishes them as the next plan, which supersedes all pending
// tasks. Otherwise it removes what it wrote. The caller holds the lock.
func (r *sharded) migrate(ctx context.Context, extra int) error {
	old, err := r.outdated()
	if old == nil {
		return err
	}
	r.s.announceMigration(r.dir, &old.Search.baseline)
	s, err := newSearch(r.s.m, r.s.opt)
	if err != nil {
		return err
	}
	s.limits.Limits = r.s.limits.Limits
	m := shardMigration{old: old, files: map[string]bool{}, sharded: openSharded(s, r.dir)}
	defer m.Close()
	m.inline, m.began = r.inline, time.Now()
	if err := m.recompute(ctx, extra); err != nil {
		m.removeExcept(nil)
		return err
	}
	if m.at.Work == shards.Ended {
		err = m.end(m.at, false)
	} else {
		err = m.write(m.at)
	}
	if err != nil {
		return err
	}
	return r.folder.Forget(old.Number, len(old.Tasks))
}

// shardMigration is a search whose plans stay unpublished.
type shardMigration struct {
	*sharded
	old   *planSummary
	at    *plan
	files map[string]bool // state files that the migration has written
}

func (m *shardMigration) recompute(ctx context.Context, extra int) (err error) {
	s, saved, limits := m.s, &m.old.Search, m.s.limits.Limits
	s.limits.MaxDepth, s.limits.MaxStates, s.limits.Timeout = 0, 0, 0
	if m.at, err = m.begin(m.old.Number); err != nil {
		return err
	}
	m.files = m.at.Files()
	if err := m.advance(ctx, saved.depth()); err != nil {
		return err
	}
	if differs := m.resultMismatch(&saved.baseline); differs != "" {
		return m.foreign(differs)
	}
	if m.at.Work == shards.Ended {
		return nil
	}
	s.limits.Limits, m.worked = limits, saved.Worked
	if why := saved.Why; why != nil { // Stop where the saved run stopped.
		extra = 1
		if why.Kind == MaxStates {
			s.limits.MaxStates, s.limits.Timeout = why.Limit, 0
		} else {
			m.stopAt(why.limit())
		}
	}
	if m.at, err = m.expansion(m.at); err != nil {
		return err
	}
	return m.advance(ctx, saved.depth()+extra)
}

// advance performs tasks until the search has ended or is about to expand a level.
func (m *shardMigration) advance(ctx context.Context, level int) (err error) {
	for p := m.at; p.Work != shards.Ended && (p.Work != shards.Expand || p.Level < level); p = m.at {
		if differs := m.levelMismatch(&m.old.Search.baseline); differs != "" {
			return m.foreign(differs)
		}
		done := make([]*report, len(p.Tasks))
		for i := range done {
			if ctx.Err() != nil {
				return migrationStopped(m.dir, ctx.Err())
			}
			if done[i], err = m.perform(p, i); err != nil {
				return err
			}
			keepReported(m.files, done[i:i+1])
		}
		if m.at, err = m.follow(p, done); err != nil {
			return err
		}
		m.at.Number = p.Number
		m.removeExcept(m.at.Files())
	}
	return nil
}

func (m *shardMigration) removeExcept(needed map[string]bool) {
	for name := range m.files {
		if !needed[name] {
			_ = m.folder.Disk.Remove(filepath.Join(m.dir, name)) // A later plan sweeps what remains.
		}
	}
	m.files = maps.Clone(needed)
}
