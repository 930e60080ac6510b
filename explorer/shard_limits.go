package explorer

import (
	"cmp"
	"path/filepath"
	"slices"
	"time"

	"mc/explorer/internal/limit"
	"mc/explorer/internal/runs"
)

// shardLimits replace the limits that a sharded run began with. Zero keeps a limit.
type shardLimits struct {
	MaxDepth  int
	MaxStates uint64
	Timeout   time.Duration
}

// loadLimits applies the limits given to this call of Next and to earlier ones.
// It returns the new contents of run.json if they have changed.
func (r *sharded) loadLimits() (changed *about, err error) {
	var a about
	o := &r.s.limits
	if err := runs.ReadSummary(r.folder.Disk, filepath.Join(r.dir, aboutFile), &a); err != nil {
		return nil, err
	}
	l := shardLimits{
		MaxDepth:  cmp.Or(r.inline.MaxDepth, a.Limits.MaxDepth),
		MaxStates: cmp.Or(r.inline.MaxStates, a.Limits.MaxStates),
		Timeout:   cmp.Or(r.inline.Timeout, a.Limits.Timeout),
	}
	o.MaxDepth, o.MaxStates, o.Timeout = cmp.Or(l.MaxDepth, o.MaxDepth), cmp.Or(l.MaxStates, o.MaxStates), cmp.Or(l.Timeout, o.Timeout)
	if l == a.Limits {
		return nil, nil
	}
	a.Limits = l
	return &a, nil
}

// stopAt halts the search at a limit and records where it can continue. The
// newest level must be complete and not yet checked.
func (r *sharded) stopAt(why limit.Reason) {
	if r.s.limits.Halted() {
		return
	}
	at := r.saved()
	at.Origin, at.Sealed = nil, at.Total.Clone()
	r.resume = &at
	r.s.limits.Halt(why)
}

// resumable reports whether a limit stopped the search with work left.
func (r *sharded) resumable() bool { return r.resume != nil && !r.s.over() }

// usage returns how much a resumable search has used of the limit that stopped it, and
// whether that reaches the current value of the limit.
func (r *sharded) usage() (used uint64, reached bool) {
	limits, at := &r.s.limits, r.resume
	switch why, _ := limits.Reason(); why.Kind {
	case limit.Depth:
		return uint64(len(at.Sizes)), limits.TooDeep(len(at.Sizes))
	case limit.States:
		return totalStates(at.Sizes), limits.TooMany(totalStates(at.Sizes))
	}
	return uint64(at.Worked), limits.TooLate(at.Worked)
}

// reopen continues a stopped search whose limit has been raised. It returns the
// next plan, not yet published, or p if the search cannot continue.
func (r *sharded) reopen(p *plan) (*plan, error) {
	if !r.resumable() {
		return p, nil
	}
	if _, reached := r.usage(); reached {
		return p, nil
	}
	next := &plan{Number: p.Number + 1, Level: len(r.resume.Sizes), Segments: p.Segments, Search: *r.resume}
	if len(next.Segments) == 0 {
		return nil, &Damaged{Path: filepath.Join(r.dir, aboutFile), What: "the latest plan lists no levels"}
	}
	if err := r.restore(next); err != nil {
		return nil, err
	}
	return r.expansion(next)
}

// busyTime is the time during which at least one of the tasks was running.
func busyTime(done []*report) (busy time.Duration) {
	var covered int64
	for _, one := range slices.SortedFunc(slices.Values(done), func(a, b *report) int { return cmp.Compare(a.Search.Start, b.Search.Start) }) {
		if end := one.Search.Start + int64(one.Search.Took); end > covered {
			busy += time.Duration(end - max(covered, one.Search.Start))
			covered = end
		}
	}
	return busy
}
