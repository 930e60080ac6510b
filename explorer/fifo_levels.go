package explorer

// This file holds the levels of a model whose results depend on the order of the search
// (see core.System.Sequential). With any number of workers, the search keeps the states and
// finds the traces that a single worker with a FIFO queue does, as in TLC. The rank of a
// state is its position in that queue.
//
// Invariants:
//   - Levels hold real states with links to their parents, so a trace needs no search.
//   - A key can hide reachable states, and every result says so.
//   - An option that would ignore the key or the side data is refused.

import (
	"cmp"
	"fmt"
	"sync"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/graph"
	"mc/explorer/internal/limit"
	"mc/explorer/internal/store"
	"mc/internal/core"
)

// fifoLevels is the levelStore for FIFO order.
type fifoLevels struct {
	*breadthFirst
	set    *store.Ranked
	files  *fifoFiles    // see fifo_disk.go
	record *graph.Record // nil unless the search has temporal formulas

	workers     []*fifoWorker // created on demand, because each needs its own evaluator
	running     sync.WaitGroup
	visiting    store.RankRange
	rest        store.RankRange // of a resumed level
	narrowLimit uint64          // see fifo_narrow.go
	cost        stateCost       // see fifo_cost.go
	first       firstEvent      // see fifo_events.go

	encoding              // see fifo_recode.go
	recoder  core.Recoder // may be nil
}

const (
	// recordShare is the ratio of the memory limit to the size of the recorded steps.
	recordShare = 16
	// eagerStates is the number of states in which a liveness check evaluates all fairness conditions.
	// A condition that cannot be evaluated usually fails in one of them.
	eagerStates = 1000
)

func newFIFOLevels(b *breadthFirst) (_ *fifoLevels, err error) {
	s := b.s
	s.limitCaches()
	f := &fifoLevels{breadthFirst: b, cost: stateCost{perState: guessedStateWork}, encoding: newEncoding(s.m)}
	f.set, err = storeNamed(s.opt.Store).fifo(store.RankedOptions{SpillOptions: b.spillOptions(s.m.Words(), s.stateMemory()),
		KeyWords: s.keyWords(s.m), Rules: len(s.m.Rules), Side: s.m.SideData, Committed: f.applyLimits, Decoder: f.newDecoder}, s.opt.Dir)
	if err != nil {
		return nil, err
	}
	if s.m.Temporal != nil && s.m.HasNext() && len(s.temporal()) > 0 {
		f.record = graph.NewRecord((s.limits.Memory + recordShare - 1) / recordShare)
	}
	f.files = f.openFiles()
	f.startRecoder()
	f.addWorker()
	return f, nil
}

func (f *fifoLevels) addWorker() {
	w := newFIFOWorker(f)
	f.workers, f.checkers = append(f.workers, w), append(f.checkers, &w.x.Checker)
}

func (f *fifoLevels) bytes() uint64 { return f.files.Bytes() + f.record.Bytes() }
func (f *fifoLevels) free()         { f.set.Free() }

// applyLimits is called whenever the set has grown.
func (f *fifoLevels) applyLimits() {
	s, set, limits := f.s, f.set, &f.s.limits
	s.progress.states.Store(set.Len())
	f.limitValues()
	switch {
	case set.Err() != nil:
		if !s.haltIfNoRoom(set.Err(), set.Bytes()) {
			limits.Halt(limit.Reason{})
		}
		limits.CheckOnly.Store(true)
	case limits.HaltIfTooMany(set.Len()):
	case f.outgrown():
		limits.Pause.Store(true)
	case set.Full():
		limits.HaltAt(limit.Memory)
	case f.dir.due():
		limits.Pause.Store(true)
	}
	if len(f.sizes) == 0 && limits.Halted() {
		limits.CheckOnly.Store(true) // A checkpoint cannot hold a part of Init.
	}
}

// limitValues gives the values the memory that the states leave, unless the states can move to disk.
func (f *fifoLevels) limitValues() {
	if f.dir == nil {
		f.s.limitValues(f.s.withoutValues(f.bytes()))
	} else {
		f.s.limitValues(0)
	}
}

// spillError returns the error of the set, unless the set only ran out of memory.
func (f *fifoLevels) spillError() error {
	if err := f.set.Err(); err != nil && err != store.ErrFull && !refused(err) {
		return f.dir.failed("moving states to disk", err)
	}
	return nil
}

func (f *fifoLevels) begin() error {
	f.truncated = !f.workers[0].start() || f.set.Err() != nil
	if err := f.spillError(); err != nil {
		return err
	}
	if err := f.addNewStates(); err != nil {
		return err
	}
	if f.truncated {
		if err := f.endAtFirstEvent(new(f.lastLevel())); err != nil {
			return err
		}
	}
	f.s.decide(0, f.takeFind)
	f.seal()
	return nil
}

// expand moves the search to disk if it outgrows memory. The search has then ended when expand returns.
func (f *fifoLevels) expand() error {
	err := f.expandInMemory()
	if err == errOutgrown {
		return f.continueOnDisk(nil)
	}
	return err
}

func (f *fifoLevels) expandInMemory() error {
	frontier := f.lastLevel()
	if f.outgrown() {
		return errOutgrown
	}
	if f.resumed {
		frontier, f.resumed = f.rest, false
	}
	if err := f.recode(); err != nil {
		return err
	}
	if err := f.visit(frontier); err != nil {
		return err
	}
	if err := f.endAtStateLimit(); err != nil {
		return err
	}
	switch first, halted := f.first.Load(), f.s.limits.CheckOnly.Load(); {
	case first != nil:
		if !first.expanding || halted {
			return f.endAtFirstEvent(nil)
		}
		if err := f.set.EndLevel(make([]int64, len(f.s.m.Rules))); err != nil {
			return err
		}
		return f.endAtFirstEvent(new(f.set.Range(f.distinct(), f.set.Len())))
	case halted:
		return nil
	}
	expanded := f.distinct()
	if err := f.addNewStates(); err != nil {
		return err
	}
	f.cover()
	return f.resolveSteps(expanded)
}

// resolveSteps completes the record of the given number of states.
func (f *fifoLevels) resolveSteps(expanded uint64) error {
	if !f.record.Active() {
		return nil
	}
	if f.set.External() {
		f.record.Drop()
		return nil
	}
	index, err := f.set.Index(f.set.Len(), 0)
	if err == nil {
		f.record.Resolve(index, expanded)
	}
	return err
}

// addNewStates adds the states that no level has yet as a level.
func (f *fifoLevels) addNewStates() error {
	return f.endLevel(func() (uint64, error) {
		err := f.set.EndLevel(f.s.total.Created)
		if err != nil && f.dir == nil {
			err = f.dir.failed("moving states to disk", err)
		}
		return f.set.Len() - f.distinct(), err
	})
}

// lastLevel returns the last complete level.
func (f *fifoLevels) lastLevel() store.RankRange {
	return f.set.Range(f.distinct()-f.lastSize(), f.distinct())
}

// visit divides states among the workers. The cost of a state varies by orders of
// magnitude between models, so the division uses the counted cost.
func (f *fifoLevels) visit(level store.RankRange) error {
	const (
		leastShare  = 12_000  // the work that repays waking a worker
		portionWork = 500_000 // about 2 ms
	)
	states := max(1, level.Size())
	workers := min(uint64(f.s.opt.Workers), states, max(1, states/128, uint64(float64(states)*float64(f.cost.perState)/leastShare)))
	for len(f.workers) < int(workers) {
		f.addWorker()
	}
	size := cmp.Or(f.s.opt.portionSize, min(maxPortion, max(1, portionWork/f.cost.perState)))
	f.visiting, f.narrowLimit = level, 0
	if workers > 1 {
		size = min(size, max(1, states/(16*workers)))
	} else if states < size {
		f.narrowLimit = f.limitOfNarrowLevels(size - states)
	}
	f.work.set(store.Work{Level: &f.visiting, List: f.visiting.AppendPortions(f.work.list[:0], min(maxPortion, max(size, states>>18)))})
	f.set.SetWorkers(int(workers))
	before, known, depth := f.workDone(), f.distinct(), len(f.sizes)
	if err := f.visitPortions(func() error { return f.runWorkers(f.workers[:workers]) }, f.atPause); err != nil {
		return err
	}
	f.cost.add(f.workDone()-before, states+f.distinct()-known)
	if len(f.sizes) > depth { // The worker has passed narrow levels.
		f.seal()
		f.s.progress.depth.Store(int64(len(f.sizes)))
	}
	return f.spillError()
}

func (f *fifoLevels) runWorkers(active []*fifoWorker) error {
	for _, w := range active[1:] {
		f.running.Go(w.run)
	}
	active[0].run()
	f.running.Wait()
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

func (f *fifoLevels) atPause() (canSave bool, err error) {
	if f.outgrown() {
		return false, errOutgrown
	}
	return f.first.Load() == nil, nil // A checkpoint cannot hold the event that ends the search.
}

func (f *fifoLevels) end() error { return nil }

// restore also completes a search that had moved to disk.
func (f *fifoLevels) restore(c *checkpoint) (err error) {
	if f.recomputed {
		f.set.AssumeSideLoaded()
	}
	switch {
	case c.Tasks != nil:
		return f.continueOnDisk(c.Tasks)
	case c.Ended != nil:
		_, err = f.set.Reopen(c.Store)
	default:
		defer f.limitConversion()()
		f.rest, err = f.set.Restore(c.Store, f.lastLevel().Portion)
	}
	if err == nil && f.set.Len() < f.distinct() {
		return f.dir.damaged(fmt.Sprintf("its files have %d states, not %d", f.set.Len(), f.distinct()))
	}
	return err
}

func (f *fifoLevels) trace() (err error) {
	for _, d := range f.s.withTraces() {
		if d.states, err = f.pathTo(d.Find.Rank); err != nil {
			return err
		}
		if d.Find.At == expand.Outside {
			d.states = append(d.states, d.Find.State)
		}
	}
	return nil
}

func (f *fifoLevels) replay(states [][]uint64) (*core.Path, error) { return f.s.replayReal(states) }

// traceFailure completes an evaluation error in the state with the given rank, or in one of its steps.
func (f *fifoLevels) traceFailure(err error, rank uint64) error {
	states, unreadable := f.pathTo(rank)
	if unreadable != nil {
		return unreadable
	}
	if failure, ok := err.(*core.Failure); ok && !failure.Successor.IsZero() {
		successor, err := f.original(failure.Successor.Words())
		if err != nil {
			return err
		}
		failure.Successor = f.s.m.State(core.PtrOf(&successor[0]))
	}
	return f.s.traceFailure(err, states, f.replay)
}

func (f *fifoLevels) level(index int, before uint64) store.Level {
	return new(f.set.Range(before, before+f.sizes[index]))
}

func (f *fifoLevels) describe(r *Result[core.State]) {
	s := f.s
	r.PackedBytes, r.PackedBits = 8*f.packer.Words(), f.packer.Bits()
	if f.ended != nil && f.ended.Hashed {
		n := float64(f.distinct())
		r.Store, r.CollisionProbability, r.Values = StoreFP128, n*max(0, n-1)/0x1p129, s.countValues(f.ended.Values, 0)
		r.Encoding = f.ended.Encoding.notes(s.m)
		return
	}
	r.CollisionProbability, r.Encoding = f.set.Omission(), f.encodingNotes()
	all, buf := f.set.Range(0, f.distinct()), make([]uint64, f.packer.Words())
	r.Values = s.sampleValues(f.system, f.distinct(), func(rank uint64) ([]uint64, error) {
		return all.Read(store.Portion{From: rank, To: rank + 1}, buf)
	})
}

// expandedStates implements graphSource.
func (f *fifoLevels) expandedStates(states, memory uint64) (*expandedStates, error) {
	s := f.s
	index, err := f.set.Index(states, memory)
	if err != nil {
		return nil, err
	}
	return &expandedStates{copy: index, behaviors: f, Options: graph.Options{Model: f.system, Packer: f.packer, States: index,
		Levels: []store.Level{index.Level()}, Steps: s.total.Generated, Workers: s.opt.Workers, Reduction: s.reduction(),
		Record: f.record, Eager: cmp.Or(s.opt.eagerStates, eagerStates)}}, nil
}

// The remaining methods and traceFailure implement behaviorSource.

func (f *fifoLevels) evaluator() *core.System { return f.s.m }
func (f *fifoLevels) initialStates() uint64   { return f.sizes[0] }

func (f *fifoLevels) storedState(rank uint32) (core.State, error) {
	state, _, err := f.set.State(uint64(rank))
	if err == nil {
		state, err = f.original(state)
	}
	if err != nil {
		return core.State{}, err
	}
	return f.s.m.State(core.PtrOf(&state[0])), nil
}

func (f *fifoLevels) appendEdge(g *core.Stepper, path *core.Path, _, to uint32) error {
	target, err := f.storedState(to)
	if err != nil {
		return err
	}
	return f.s.appendStepLike(g, path, target.Ptr())
}
