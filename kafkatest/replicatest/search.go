package replicatest

import (
	"context"
	"hash/maphash"
	"slices"

	"mc/explorer"
	"mc/model"
)

const (
	maxBound = 8

	// A search stops after so many states of the cluster, or a tenth as many states of its nodes.
	smallestMaxStates = 50_000
	defaultMaxStates  = 400_000
	explicitMaxStates = 20_000_000

	// maxQueued limits the calls in each queue. Periodic calls would otherwise make the search endless.
	maxQueued = 2
)

// attempt is one search.
type attempt struct {
	Bounds
	maxStates int
}

// ladder returns the searches to try in order. The first one must finish.
func (c Config) ladder() []attempt {
	smallest := attempt{Bounds{Records: 1}, smallestMaxStates}
	switch {
	case c.Bounds != Bounds{}:
		return []attempt{{c.Bounds, explicitMaxStates}}
	case c.Brokers > 3: // One fault exceeds the limit.
		return []attempt{smallest, {Bounds{Records: 2}, defaultMaxStates}}
	}
	return []attempt{smallest, {Bounds{Records: 1, Faults: 1}, defaultMaxStates}}
}

// search presents the table of the code as a model, which mc's engine explores.
type search struct {
	*cluster
	bounds    Bounds
	maxStates int
	steps     []step  // in the order of their ops
	starts    []entry // the initial worlds
	next      world   // a buffer for expand
	recovered world   // a buffer for failsToRecover

	seed       maphash.Seed
	recovering map[uint64]struct{} // the hashes of the worlds that are known to recover

	cancel  context.CancelFunc
	stopped *cannotCheck // from a goroutine of the engine
}

// searchResult describes a search that found no violation.
type searchResult struct {
	bounds       Bounds
	states       uint64
	isComplete   bool
	limitsQueues bool
}

func newSearch(config Config, minISR int) *search {
	c := newCluster(config, minISR)
	c.nodes = newTable(c.newLiveNodes())
	return &search{cluster: c, steps: allSteps(c.all, 2*maxBound), seed: maphash.MakeSeed(), recovering: map[uint64]struct{}{}}
}

// run returns a shortest schedule that violates a property, or nil.
func (s *search) run(bounds Bounds, maxStates int) (failure []step, result searchResult) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	s.bounds, s.maxStates, s.cancel, s.journal = bounds, maxStates, cancel, nil
	found, err := explorer.Check(ctx, s.model(), explorer.Options{Workers: 1, MaxStates: uint64(maxStates)})
	switch {
	case s.stopped != nil:
		panic(*s.stopped)
	case ctx.Err() != nil:
		return nil, searchResult{bounds: bounds}
	case err != nil:
		stop("the exhaustive search fails: %v", err)
	}
	if path := found.Properties[0].Path; path != nil {
		return s.scheduleOf(path), searchResult{}
	}
	return nil, searchResult{bounds, found.States.Distinct, found.Complete, found.Cut.Constraint > 0}
}

func (s *search) model() *model.Model[world] {
	s.starts = nil
	s.addStart(callFault{})
	if s.bounds.Faults > 0 && !s.config.NoLateFetches {
		for _, fault := range callFaults(s.called) {
			s.addStart(fault)
		}
	}
	addStarts := func(add func(world)) {
		for _, start := range s.starts {
			add(start.after)
		}
	}
	return &model.Model[world]{
		Name:       "replicatest",
		Init:       addStarts,
		Rules:      []model.Rule[world]{{Name: "Step", Params: []model.Param{{Name: "op"}, {Name: "broker"}, {Name: "arg"}, {Name: "fault"}}, Expand: s.expand}},
		Within:     s.hasShortQueues,
		Properties: []model.Property[world]{{Name: "guarantees", Kind: model.Always, State: s.check}},
	}
}

func (s *search) addStart(fault callFault) {
	w, first := s.start(fault), step{op: opStart, fault: fault}
	w.outsiders = outsiders{}
	if fault.to != 0 {
		w.faults++
	}
	s.starts = append(s.starts, entry{step: first, after: w})
}

// interrupt ends the search if the deferring function has stopped the check, or the table is too large.
func (s *search) interrupt() {
	if cause := recover(); cause != nil {
		stopped := asCannotCheck(cause)
		s.stopped = &stopped
	}
	if s.isInterrupted() {
		s.cancel()
	}
}

func (s *search) isInterrupted() bool { return s.stopped != nil || len(s.views) > s.maxStates/10 }

func (s *search) expand(w *world, out *model.Steps[world]) {
	if s.isInterrupted() {
		return
	}
	defer s.interrupt()
	for _, candidate := range s.steps {
		if candidate.op > opExpire && int(w.faults) >= s.bounds.Faults {
			break // All further steps are faults.
		}
		if !s.isWithinBounds(w, candidate) || !s.isEnabled(w, candidate) {
			continue
		}
		s.addSuccessor(w, candidate, out)
		if s.called == 0 {
			continue
		}
		for _, fault := range callFaults(s.called) {
			if faulty := candidate.withFault(fault); s.isWithinBounds(w, faulty) {
				s.addSuccessor(w, faulty, out)
			}
		}
	}
}

// addSuccessor adds the world after a step, unless the step has no effect.
func (s *search) addSuccessor(w *world, taken step, out *model.Steps[world]) {
	s.next = *w
	s.take(&s.next, taken)
	s.next.outsiders = outsiders{} // This history would multiply the states, so only a recovery check tracks it.
	if isRefused(w, s.next) {
		return
	}
	s.next.faults += uint8(countFaults(w, taken))
	*out.Step(uint8(taken.op), uint8(taken.broker), taken.arg, packFault(taken.fault)) = s.next
}

// packFault stores isLoss in bit 0, which no broker uses.
func packFault(f callFault) uint8 {
	if f.isLoss {
		return uint8(f.to) | 1
	}
	return uint8(f.to)
}

func unpackFault(packed uint8) callFault { return callFault{brokerSet(packed &^ 1), packed&1 != 0} }

// isRefused reports whether a step has had no effect. A refused write then uses up no record.
func isRefused(before *world, after world) bool {
	after.records, after.owed = before.records, before.owed
	return after == *before
}

// countFaults does not count the session of a crashed broker, which must expire.
func countFaults(w *world, s step) (n int) {
	if s.op.isFault() && (s.op != opExpire || !w.down.has(s.broker)) {
		n++
	}
	if s.fault.to != 0 {
		n++
	}
	return n
}

func (s *search) isWithinBounds(w *world, candidate step) bool {
	if candidate.op == opProduce && int(w.records) >= s.bounds.Records {
		return false
	}
	return int(w.faults)+countFaults(w, candidate) <= s.bounds.Faults
}

func (s *search) hasShortQueues(w *world) bool {
	for _, l := range w.links {
		if max(len(s.queues.items[l.requests]), len(s.queues.items[l.answers])) > maxQueued {
			return false
		}
	}
	return true
}

// violation is the error of a world that violates a property or does not recover.
type violation struct{}

func (violation) Error() string { return "a property is violated" }

func (s *search) check(w *world) error {
	if s.isInterrupted() {
		return nil
	}
	defer s.interrupt()
	if w.violated != noViolation {
		return violation{}
	}
	if _, fails := s.failingRecovery(w); fails {
		return violation{}
	}
	return nil
}

// failingRecovery checks that a world recovers. Before the first fault, any followers may also be held back.
func (s *search) failingRecovery(w *world) (recovery step, fails bool) {
	if recovery, fails = s.failsToRecover(w, 0); fails || w.faults > 0 {
		return recovery, fails
	}
	for _, held := range (s.all &^ only(s.currentLeader(w))).subsets()[1:] {
		if recovery, fails = s.failsToRecover(w, held); fails {
			return recovery, true
		}
	}
	return step{}, false
}

// failsToRecover tries both kinds of recovery check.
func (s *search) failsToRecover(w *world, held brokerSet) (recovery step, fails bool) {
	var visited []uint64
	isKnown := func(at *world) bool {
		key := *at
		key.faults, key.stops, key.powerFailures = uint8(held), 0, 0 // A recovery depends on no count of faults.
		for b := range key.links {
			key.links[b].delayed = 0
		}
		hash := maphash.Comparable(s.seed, key)
		_, known := s.recovering[hash]
		if !known {
			visited = append(visited, hash)
		}
		return known
	}
	for _, o := range [...]op{opQuiesce, opSettle} {
		s.recovered, recovery = *w, step{op: o, arg: uint8(held)}
		hasWaited := s.settle(&s.recovered, recovery, isKnown)
		if s.recovered.violated != noViolation {
			return recovery, true
		}
		if !hasWaited {
			break // opSettle would take the same steps.
		}
	}
	for _, hash := range visited {
		s.recovering[hash] = struct{}{}
	}
	return step{}, false
}

func (s *search) scheduleOf(path *model.Path[world]) []step {
	start := slices.IndexFunc(s.starts, func(e entry) bool { return e.after == path.Start })
	steps := []step{}
	if start > 0 {
		steps = append(steps, s.starts[start].step)
	}
	for _, taken := range path.Steps {
		args := taken.Action.Args
		steps = append(steps, step{op(args[0]), ID(args[1]), args[2], unpackFault(args[3])})
	}
	if last := path.Last(); last.violated == noViolation {
		recovery, _ := s.failingRecovery(&last)
		steps = append(steps, recovery)
	}
	return steps
}
