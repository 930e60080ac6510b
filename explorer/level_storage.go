package explorer

// This file stores the levels of a breadth-first search. With any number of
// workers, the states get the ranks that they would have in the queue of a single worker.
//
// Invariants of a search in FIFO order:
//   - Levels hold real states with links to their parents, so a trace needs no search.
//   - A key can hide reachable states, and every result says so.
//   - An option that would ignore the key or the side data is refused.
//
// The levels of any other search hold packed normal forms.

import (
	"cmp"
	"fmt"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/graph"
	"mc/explorer/internal/limit"
	"mc/explorer/internal/pack"
	"mc/explorer/internal/store"
	"mc/model/transition"
)

const (
	// recordShare is the ratio of the memory limit to the size of the recorded steps.
	recordShare = 16
	// eagerStates is the number of states in which a liveness check evaluates all fairness conditions.
	// A condition that cannot be evaluated usually fails in one of them.
	eagerStates = 1000
)

// openSet creates the empty set of states, and the first worker.
func (b *breadthFirst) openSet() (err error) {
	s, kind := b.s, storeNamed(b.s.opt.Store)
	s.limitCaches()
	b.encoding = newEncoding(s.m)
	o := store.RankedOptions{Memory: b.setMemory(), Beside: b.besideSet, Workers: s.opt.Workers, Seed: seed(), Rules: len(s.m.Rules), Side: s.m.SideData,
		LeastRule: !s.inFIFOOrder(), LeastBuffer: s.opt.leastBuffer, Committed: b.applyLimits, Decoder: b.newDecoder}
	if s.inFIFOOrder() {
		o.KeyWords = s.keyWords(s.m)
	} else if b.packer = pack.ForMask(s.m.Mask()); kind.inParts && b.packer.Words() > 1 {
		b.packer = pack.ForMaskInParts(s.m.Mask())
	}
	if o.Words = b.packer.Words(); b.dir != nil {
		o.Disk, o.Dir, o.Run = b.dir.disk, b.dir.path, s.identity()
	}
	if b.set, err = kind.open(o, s.opt.Dir); err != nil {
		return err
	}
	if s.m.Temporal != nil && s.m.HasNext() && len(s.temporal()) > 0 {
		b.record = graph.NewRecord((s.limits.Memory + recordShare - 1) / recordShare)
	}
	b.files = b.openFiles()
	b.startRecoder()
	b.restartWorkers()
	return nil
}

func (b *breadthFirst) bytes() uint64 { return b.files.Bytes() + b.record.Bytes() }

// applyLimits is called whenever the set has grown.
func (b *breadthFirst) applyLimits() {
	s, set, limits := b.s, b.set, &b.s.limits
	s.progress.states.Store(set.Len())
	b.watchMemory()
	b.limitValues()
	switch {
	case set.Err() == store.ErrFull && b.outgrown():
		limits.Pause.Store(true)
	case set.Err() != nil:
		if !s.haltIfNoRoom(set.Err(), set.Bytes()) {
			limits.Halt(limit.Reason{})
		}
		limits.CheckOnly.Store(true)
	case set.Len() > b.haltAbove:
		limits.HaltAt(limit.States)
	case b.outgrown():
		limits.Pause.Store(true)
	case set.Full():
		limits.HaltAt(limit.Memory)
	case b.dir.due():
		limits.Pause.Store(true)
	}
	if len(b.sizes) == 0 && limits.Halted() {
		limits.CheckOnly.Store(true) // A checkpoint cannot hold a part of Init.
	}
}

// limitValues gives the values the memory that the states leave, unless the states can move to disk.
func (b *breadthFirst) limitValues() {
	if b.dir == nil {
		b.s.limitValues(b.s.withoutValues(b.bytes()))
	} else {
		b.s.limitValues(0)
	}
}

// spillError returns the error of the set, unless the set only ran out of memory.
func (b *breadthFirst) spillError() error {
	if err := b.set.Err(); err != nil && err != store.ErrFull && !refused(err) {
		return b.dir.failed("moving states to disk", err)
	}
	return nil
}

// begin adds the initial states as level 1.
func (b *breadthFirst) begin() error {
	w := b.workers[0]
	b.truncated = !w.start() || b.set.Err() != nil
	if err := cmp.Or(w.failure, b.spillError()); err != nil {
		return err
	}
	if b.outgrown() {
		return errOutgrown
	}
	if err := b.addNewStates(); err != nil {
		return err
	}
	if refused(b.set.Err()) && b.distinct() == 0 {
		return b.set.Err() // The search has nothing to report.
	}
	if b.truncated {
		if b.needsFinalCheck() {
			defer b.beginFinalCheck()()
		}
		if err := b.checkUnreported(b.lastLevel()); err != nil {
			return err
		}
	}
	b.s.decide(0, b.takeFind)
	b.seal()
	return nil
}

// checkUnreported checks states that the result does not count. It records a find among them as a
// successor of the level before.
func (b *breadthFirst) checkUnreported(states store.RankRange) error {
	if b.s.inFIFOOrder() {
		return b.endAtFirstEvent(&states)
	}
	b.s.limits.CheckOnly.Store(true)
	err := b.checkAndExpand(states)
	for i := range b.s.decisions {
		b.workers[0].Finds[i] = asSuccessor(b.takeFind(i))
	}
	return err
}

// hasLevel reports whether a level remains to be visited.
func (b *breadthFirst) hasLevel() bool { return b.ended == nil && b.lastSize() > 0 && !b.truncated }

// takeLevel returns the states to visit next, and prepares the workers and the set for them.
func (b *breadthFirst) takeLevel() (store.RankRange, error) {
	b.beginLevel()
	b.s.progress.showLevels(b.sizes)
	level := b.lastLevel()
	if b.outgrown() {
		return level, errOutgrown
	}
	if b.resumed {
		level, b.resumed = b.rest, false
	}
	if err := b.recode(); err != nil {
		return level, err
	}
	if !b.s.inFIFOOrder() && !b.s.limits.CheckOnly.Load() { // In FIFO order, a new encoding may replace the table.
		b.set.Reserve(b.expectedStates())
	}
	return level, nil
}

// keepNewStates adds the new successors as the next level, unless the search has halted or is settled.
func (b *breadthFirst) keepNewStates() error {
	if err := b.endAtStateLimit(); err != nil {
		return err
	}
	// A set with an error has discarded states, so its open level must never count as complete.
	switch first, halted := b.first.Load(), b.s.limits.CheckOnly.Load() || b.set.Err() != nil; {
	case first != nil:
		if !first.expanding || halted {
			return b.endAtFirstEvent(nil)
		}
		if err := b.set.EndLevel(make([]int64, len(b.s.m.Rules))); err != nil {
			return err
		}
		return b.endAtFirstEvent(new(b.set.Range(b.distinct(), b.set.Len())))
	case halted:
		return nil
	}
	expanded := b.distinct()
	if err := b.addNewStates(); err != nil {
		if b.dir == nil && b.s.haltIfNoRoom(err, b.set.Bytes()) { // The table of fingerprints cannot grow.
			return nil
		}
		return err
	}
	b.cover()
	return b.resolveSteps(expanded)
}

// acceptLevel counts the new level in the result. From time to time, it looks for a violation of liveness.
func (b *breadthFirst) acceptLevel() error {
	b.seal()
	if states, due := b.earlyCheckDue(); due {
		b.releaseIdleWorkers()
		return b.s.checkLivenessEarly(b, states)
	}
	return nil
}

// endAt ends the search, and drops any level beyond a depth.
func (b *breadthFirst) endAt(depth int) error {
	b.collectCounts()
	b.dropAfter(depth)
	if b.needsFinalCheck() {
		if err := b.checkStoredStates(); err != nil {
			return err
		}
	}
	return b.saveIfRefused()
}

// expectedStates estimates the states of the next two levels from the last two.
func (b *breadthFirst) expectedStates() (next, later uint64) {
	last, growth := float64(b.lastSize()), 4.0
	if depth := len(b.sizes); depth >= 2 {
		growth = min(growth, last/float64(b.sizes[depth-2]))
	}
	both := min(uint64(1.1*last*growth*(1+growth)), b.haltAbove-min(b.haltAbove, b.distinct()))
	next = min(uint64(last*growth), both)
	return next, both - next
}

// resolveSteps completes the record of the given number of states.
func (b *breadthFirst) resolveSteps(expanded uint64) error {
	if !b.record.Active() {
		return nil
	}
	if b.set.External() {
		b.record.Drop()
		return nil
	}
	index, err := b.set.Index(b.set.Len(), 0)
	if err == nil {
		b.record.Resolve(index, expanded, len(b.workers))
	}
	return err
}

// addNewStates adds the states that no level has yet as a level.
func (b *breadthFirst) addNewStates() error {
	b.collectCounts()
	if b.dir.external() {
		defer b.s.progress.does("merging")()
	}
	if err := b.set.EndLevel(b.s.total.Created); err != nil && b.dir == nil {
		return b.dir.failed("moving states to disk", err)
	} else if err != nil {
		return err
	}
	b.addLevel(b.set.Len() - b.distinct())
	b.s.progress.states.Store(b.distinct())
	return nil
}

// levels returns the complete levels.
func (b *breadthFirst) levels() []store.Level {
	list, before := make([]store.Level, len(b.sizes)), uint64(0)
	for i, size := range b.sizes {
		list[i], before = new(b.set.Range(before, before+size)), before+size
	}
	return list
}

// lastLevel returns the last complete level.
func (b *breadthFirst) lastLevel() store.RankRange {
	return b.set.Range(b.distinct()-b.lastSize(), b.distinct())
}

// restore loads the states of a checkpoint. It also completes a search that had moved to disk.
func (b *breadthFirst) restore(c *checkpoint) (err error) {
	if b.recomputed {
		b.set.AssumeSideLoaded()
	}
	switch {
	case c.Tasks != nil:
		return b.continueOnDisk(c.Tasks)
	case c.Ended != nil:
		err = b.set.Reopen(c.Store)
	default:
		defer b.limitConversion()()
		b.rest, err = b.set.Restore(c.Store, b.lastLevel().Portion)
	}
	if err == nil && b.set.Len() < b.distinct() {
		return b.dir.damaged(fmt.Sprintf("its files have %d states, not %d", b.set.Len(), b.distinct()))
	}
	return err
}

// trace sets the states of each decision that has a find.
func (b *breadthFirst) trace() (err error) {
	if !b.s.inFIFOOrder() {
		return b.traceBackward()
	}
	for _, d := range b.s.withTraces() {
		if d.states, err = b.pathTo(d.Find.Rank); err != nil {
			return err
		}
		if d.Find.At == expand.Outside {
			d.states = append(d.states, d.Find.State)
		}
	}
	return nil
}

// replay is the replayFunc for the states of a trace.
func (b *breadthFirst) replay(states [][]uint64) (*transition.Path, error) {
	if b.s.inFIFOOrder() {
		return b.s.replayReal(states)
	}
	return b.s.replayNormal(states)
}

// traceFailure completes an evaluation error in the state with the given rank, or in one of its steps.
func (b *breadthFirst) traceFailure(err error, rank uint64) error {
	states, unreadable := b.pathTo(rank)
	if unreadable != nil {
		return unreadable
	}
	if failure, ok := err.(*transition.Failure); ok && !failure.Successor.IsZero() {
		successor, err := b.original(failure.Successor.Words())
		if err != nil {
			return err
		}
		failure.Successor = b.s.m.State(transition.PtrOf(&successor[0]))
	}
	return b.s.traceFailure(err, states, b.replay)
}

// describe adds the size and the encoding of the states to a result. It returns
// the states, unless the search has kept only fingerprints or its traces.
func (b *breadthFirst) describe(r *Result[transition.State]) keptStates {
	s := b.s
	r.PackedBytes, r.PackedBits = 8*b.packer.Words(), b.packer.Bits()
	if b.ended != nil && b.ended.Hashed {
		n := float64(b.distinct())
		r.Store, r.CollisionProbability, r.Values = StoreFP128, n*max(0, n-1)/0x1p129, s.countValues(b.ended.Values, 0)
		r.Encoding, r.Bottlenecks = b.ended.Encoding.notes(s.m), s.bottlenecks(r.States, nil)
		return keptStates{}
	}
	r.CollisionProbability, r.Encoding = b.set.Omission(), b.encodingNotes()
	if b.ended != nil && b.ended.Rebuilt {
		r.Bottlenecks = s.bottlenecks(r.States, nil)
		return keptStates{}
	}
	all, buf := b.set.Range(0, b.distinct()), make([]uint64, b.packer.Words())
	read := func(rank uint64) ([]uint64, error) { return all.Read(store.Portion{From: rank, To: rank + 1}, buf) }
	r.Values = s.sampleValues(b.system, b.distinct(), read)
	readOriginal := func(rank uint64) ([]uint64, error) {
		state, err := read(rank)
		if err != nil || len(state) == 0 {
			return nil, err
		}
		return b.original(state)
	}
	r.Bottlenecks = s.bottlenecks(r.States, readOriginal)
	workers := min(b.headcount.busiest, s.opt.share.Workers(s.opt.Workers)) // The search may have released its own.
	return keptStates{newReader: b.newStateReader, workers: max(1, workers), compiled: b.restoring != nil}
}

// expandedStates implements graphSource.
func (b *breadthFirst) expandedStates(states, memory uint64) (_ *expandedStates, err error) {
	s := b.s
	var index *store.RankedIndex
	if b.ended != nil && b.ended.Rebuilt {
		index, err = b.loadLevels(states, memory)
	} else {
		index, err = b.set.Index(states, memory)
	}
	if err != nil {
		return nil, err
	}
	e := &expandedStates{copy: index, behaviors: b, Options: graph.Options{Model: b.system, Packer: b.packer, States: index,
		Level: index.Level(), Steps: s.total.Generated, Workers: s.opt.share.Workers(s.opt.Workers),
		WorkerBytes: s.footprint.WorkerBytes(), Reduction: s.reduction(),
		Record: b.record, Eager: cmp.Or(s.opt.eagerStates, eagerStates)}}
	if s.m.Temporal == nil && s.m.NewWorker != nil {
		e.Workers = 1 // The properties and fairness conditions use the context of s.m.
	}
	return e, nil
}

// The remaining methods and traceFailure implement behaviorSource.

func (b *breadthFirst) evaluator() *transition.System { return b.s.m }
func (b *breadthFirst) initialStates() uint64         { return b.sizes[0] }

func (b *breadthFirst) storedState(rank uint32) (transition.State, error) {
	state, _, err := b.set.State(uint64(rank))
	if err == nil {
		state, err = b.original(state)
	}
	if err != nil {
		return transition.State{}, err
	}
	return b.s.m.State(transition.PtrOf(&state[0])), nil
}

func (b *breadthFirst) appendEdge(g *transition.Stepper, path *transition.Path, _, to uint32) error {
	target, err := b.storedState(to)
	if err != nil {
		return err
	}
	return b.s.appendStepLike(g, path, target.Ptr())
}
