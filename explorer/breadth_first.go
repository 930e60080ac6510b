package explorer

// This file is the loop of the breadth-first search. Level n has the states whose shortest trace
// has n states, so the first violation has a shortest counterexample.
//
// The set b.set holds every state that the search has seen, in the order of discovery. A level is
// a range of that order, so the set is also the queue.

// visitLevels searches until no new state is left, every property is decided, or a limit is reached.
func (b *breadthFirst) visitLevels() error {
	err := b.startOrResume() // disk_resume.go
	for more := true; more && err == nil && b.hasLevel(); {
		more, err = b.visitLevel()
	}
	return b.finishOrMoveToDisk(err) // disk_spill.go
}

// visitLevel turns the last level into the next one. It reports whether the search continues.
func (b *breadthFirst) visitLevel() (more bool, err error) {
	if err := b.saveIfDue(); err != nil { // disk_resume.go
		return false, err
	}

	// Take a level.
	level, err := b.takeLevel()
	if err != nil {
		return false, err
	}

	// Check each of its states, and offer each successor to the set (visitStates in worker.go).
	if err := b.checkAndExpand(level); err != nil {
		return false, err
	}

	// The set has dropped each successor that it already held (insertAll in
	// explorer/internal/store/ranked_writer.go). The others form the next level.
	if err := b.keepNewStates(); err != nil {
		return false, err
	}

	// Record the violations, and stop or go on. The trace of a violating step ends in the
	// next level, so the search accepts that level even if every property is settled.
	depth := int(b.s.progress.depth.Load())
	longestTrace := b.s.decide(depth, b.takeFind)
	limited, err := b.stopsAtLimit(depth) // level_state_limit.go
	if err != nil {
		return false, err
	}
	if limited || b.s.settled() && longestTrace <= depth {
		return false, b.endAt(depth)
	}
	err = b.acceptLevel()
	return !b.s.settled(), err
}
