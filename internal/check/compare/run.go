package compare

// This file searches the cells of a table side by side.

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"

	"mc/explorer"
	"mc/internal/base/ahead"
	"mc/internal/check"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/model"
)

// Run searches the loaded cells until ctx ends. maxStates is the user's limit, or 0.
// begin, if set, is called in the order of the searches, and returns the progress function of each.
func (t Table) Run(ctx context.Context, host load.Host, maxStates uint64, begin func(i int, c *Cell) func(explorer.Progress)) error {
	commands := map[*specfile.Spec]check.Commands{}
	for _, c := range t.Searches() {
		commands[c.Target.Spec] = c.Commands
	}
	checker := &check.Checker{Suite: &host.Suite, History: host.History, Searcher: suite.Searcher{Cache: host.Cache},
		Passes: new(sync.Map), Commands: func(t load.Target) check.Commands { return commands[t.Spec] }}
	r := &run{theorems: citer{host, checker, map[*modes.Proof]string{}}, maxStates: maxStates, begin: begin,
		cells: t.inOrderOfSearch(ctx), queue: ahead.NewQueue[searched](ctx), queued: map[*Cell]*queuedCell{}}
	if err := r.searchAll(ctx, t[0][0]); err != nil {
		return err
	}
	for _, c := range t.Cells() {
		if c.Original != nil {
			if err := c.matchTrials(ctx, checker); err != nil {
				return &SearchError{c.Name(), err}
			}
		}
		if c.Module != "" {
			c.showRaisedBounds()
		}
		if c.Original != nil && c.count(model.Holds) > 0 {
			c.checkProgress(ctx, host, checker)
			c.checkRecovery(ctx, host)
		}
	}
	return nil
}

// A run has the progress of the searches of a table.
type run struct {
	theorems  citer
	maxStates uint64
	begin     func(i int, c *Cell) func(explorer.Progress)

	cells  []*Cell // in the order of their searches
	queue  *ahead.Queue[searched]
	queued map[*Cell]*queuedCell
}

type queuedCell struct {
	*ahead.Task[searched]
	show atomic.Pointer[func(explorer.Progress)] // nil until the turn of the cell
}

// searched is a copy of a cell with its result.
type searched struct {
	Cell
	err error
}

// searchAll gives each cell its result in turn. It searches first even if ctx has ended, because that cell supplies the bounds.
func (r *run) searchAll(ctx context.Context, first *Cell) error {
	defer r.queue.Close()
	for i, c := range r.cells {
		earlier := c.decidedBy(r.cells[:i])
		if ctx.Err() != nil && c != first && earlier == nil {
			continue
		}
		r.lookAhead(i)
		var show func(explorer.Progress)
		if r.begin != nil {
			show = r.begin(i, c)
		}
		if earlier != nil {
			c.Report, c.request = earlier.Report, earlier.request
			continue
		}
		queued := r.queued[c]
		if show != nil {
			queued.show.Store(&show)
		}
		c.Target.Warnings.Release()
		result := queued.Result()
		if *c = result.Cell; result.err != nil {
			return &SearchError{c.Name(), result.err}
		}
	}
	return nil
}

// lookAhead queues the cells that are likely to need a search, and discards those that the first n cells decide.
func (r *run) lookAhead(n int) {
	for i, c := range r.cells[n:] {
		isDecided := c.decidedBy(r.cells[:n]) != nil
		switch queued := r.queued[c]; {
		case queued != nil && isDecided:
			queued.Discard()
			c.Target.Warnings.Drop()
		case queued == nil && !isDecided && !slices.ContainsFunc(r.cells[n:n+i], c.waitsFor):
			r.queued[c] = r.add(*c)
		}
	}
}

// waitsFor reports whether the search of c may use the work of an earlier cell: its pass, its liveness searches or the sample of its theorem.
func (c *Cell) waitsFor(earlier *Cell) bool {
	sharesLiveness := len(c.Predicates.EventuallyAlways) > 0 && earlier.Column() == c.Column()
	return c.passesWith(earlier) || sharesLiveness || c.needsTheorem() && earlier.needsTheorem()
}

// needsTheorem reports whether a theorem answers the cell in place of a search.
func (c *Cell) needsTheorem() bool {
	return c.IsLarge() && c.Scenario.Proof() != nil && !c.HasPredicates()
}

func (r *run) add(c Cell) *queuedCell {
	queued, q := new(queuedCell), c.Target
	q.MaxStates, q.AnyTrace, q.NoFixes = r.maxStates, c.sharesVerdicts(), !c.Explain
	q.Job.Options.Progress = func(p explorer.Progress) {
		if show := queued.show.Load(); show != nil {
			(*show)(p)
		}
	}
	q.Warnings.Hold()
	queued.Task = r.queue.Add(q.Job.Options.Timeout, func(ctx context.Context) searched {
		s := searched{Cell: c}
		switch {
		case check.HasEffects(q) && ahead.ShareOf(ctx).GiveUp():
		case c.needsTheorem():
			s.err = r.theorems.answer(ctx, &s.Cell, q)
		default:
			s.err = s.check(ctx, r.theorems.checker, q)
		}
		return s
	})
	return queued
}

// check gives the cell the result of a target.
func (c *Cell) check(ctx context.Context, checker *check.Checker, t load.Target) error {
	r, err := checker.Check(ctx, t)
	if err != nil {
		return err
	}
	c.Report, c.request, c.guarded = r, &t, r.Outcome.Cited
	return nil
}
