package explorer

// This file opens a breadth-first search, and reports its result. The loop is in breadth_first.go.
//
// The files named fifo_* serve only a search in FIFO order (see search.inFIFOOrder), and
// predecessors.go and task_packed.go only the others.

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"

	"mc/explorer/internal/graph"
	"mc/explorer/internal/store"
	"mc/model/transition"
)

// breadthFirst is the engine that searches level by level.
type breadthFirst struct {
	levelCounts
	set    *store.Ranked
	files  *stateFiles   // see disk_spill.go
	record *graph.Record // nil unless the search has temporal formulas

	encoding                     // see tla_fifo_recode.go
	recoder   transition.Recoder // may be nil
	codeBytes atomic.Uint64      // of the encoding, at the last commit

	workers       []*worker // created on demand, because each may need its own evaluator
	headcount     headcount // see options_workers.go
	running       sync.WaitGroup
	work          portions // of the current level
	visiting      store.RankRange
	visitingDepth int             // the level of those states
	rest          store.RankRange // of a resumed level
	haltAbove     uint64          // see level_state_limit.go
	narrowLimit   uint64          // see tla_fifo_narrow.go
	cost          stateCost       // see level_cost.go
	first         firstEvent      // see tla_fifo_events.go

	firstAborted firstEvent // the first state that an abort may have left unchecked; see level_final_check.go

	// A worker that finds the last open property violated stops the expansion of the level.
	decided []atomic.Bool // by property: a state of the current level decides it
	open    atomic.Int64  // the properties that no state has decided

	dir        *runDirectory // nil unless the search can be resumed
	recomputed bool          // this process has recomputed the saved run
	resumed    bool          // the current level was partly expanded before the last checkpoint
	ended      *ending       // set if the search has ended elsewhere: in tasks, or before it was resumed
}

func newBreadthFirst(s *search) (_ *breadthFirst, err error) {
	b := &breadthFirst{levelCounts: levelCounts{s: s}, cost: stateCost{perState: guessedStateWork}}
	if s.opt.Dir != "" && storeNamed(s.opt.Store).Resumes {
		if b.dir, err = openRunDirectory(s.opt, s.header()); err != nil {
			return nil, err
		}
		s.limits.PausesFirst = true
	}
	if err := b.openSet(); err != nil {
		b.dir.close()
		return nil, err
	}
	return b, nil
}

func (b *breadthFirst) close() {
	b.s.unlimitValues()
	b.s.footprint.Close()
	b.set.Free()
	b.dir.close()
}

func (b *breadthFirst) explore(ctx context.Context) error {
	if err := b.migrate(ctx); err != nil {
		return err
	}
	defer b.s.watch(ctx, b.measure)()
	err := b.visitLevels()
	b.releaseIdleWorkers()
	if errors.Is(err, transition.ErrRecoding) && b.dir != nil {
		b.dir.everSaved = false // The saved levels may lack states, so no search may resume from them.
	}
	if err == nil {
		b.saveLevelsIfNeeded()
		err = b.s.checkLiveness(ctx, b, b.expanded(), len(b.sizes))
	}
	if err != nil {
		b.dir.abandon()
	}
	return err
}

// expanded returns the number of states that the finished search has expanded.
func (b *breadthFirst) expanded() uint64 {
	if b.s.record.Complete || len(b.sizes) == 0 {
		return b.distinct()
	}
	return b.distinct() - b.lastSize()
}

func (b *breadthFirst) measure(p *Progress) {
	p.Memory = b.bytes()
	if b.dir != nil {
		p.Disk = b.dir.disk.Bytes()
	}
	if b.dir.external() { // Only the merge at the end of a level shows which states are new.
		p.Rate = float64(p.States) / p.Elapsed.Seconds()
	}
}

func (b *breadthFirst) result() (r *Result[transition.State], err error) {
	s := b.s
	r = &Result[transition.State]{Store: s.opt.Store, Workers: b.usedWorkers(), Beyond: b.beyond, StoreBytes: b.bytes(),
		States: States{Distinct: b.distinct(), Depth: len(b.sizes), Levels: b.sizes}}
	s.opt.Workers = min(s.opt.Workers, b.fittingWorkers()) // for the passes over the stored states
	if b.ended == nil || !b.ended.Rebuilt {
		err = b.trace()
	}
	if err == nil {
		err = s.replayTraces(b.replay)
	}
	if err == nil {
		r.Sums, err = b.digests()
	}
	if err != nil {
		return nil, err
	}
	kept := b.describe(r)
	s.addInnerActions(s.conclude(r, b.byDepth), kept)
	return r, b.leaveDirectory(r)
}
