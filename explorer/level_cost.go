package explorer

// This file estimates the cost of a state for a breadth-first search. It counts work in the unit
// of transition.System.Work. The estimate decides how a search divides its levels, and affects no result.

const (
	// guessedStateWork is the cost of a state until one is known.
	guessedStateWork = 2500
	// successorWork is the cost of storing a successor.
	successorWork = 16
)

// stateCost is the work per state of the latest visits.
type stateCost struct {
	perState     uint64 // at least 1
	work, states uint64 // since perState was set
}

// add counts visits. A model reports its work late, so an estimate needs enough states or work.
func (c *stateCost) add(work, states uint64) {
	const enoughStates, enoughWork = 256, 1 << 17
	if c.work, c.states = c.work+work, c.states+states; c.states >= enoughStates || c.work >= enoughWork {
		*c = stateCost{perState: max(1, c.work/c.states)}
	}
}

// workDone returns the work of the search. Only values for the same encoding are comparable.
func (b *breadthFirst) workDone() uint64 {
	work := successorWork * b.s.progress.generated.Load()
	if b.system.Work != nil {
		work += uint64(b.system.Work())
	}
	return work
}
