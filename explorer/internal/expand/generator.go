package expand

// This file holds what the two expanders have in common.

import (
	"sync/atomic"

	"mc/explorer/internal/pack"
	"mc/model"
	"mc/model/transition"
)

// Options configure an expander.
type Options struct {
	Model     *transition.System // for the use of the expander's goroutine
	Reduction transition.Reduction
	Decisions []*Decision
	Counts    Counts

	// Packer and Each apply only to an Expander. With Each, the sink receives one successor
	// at a time, and the first find counts. Otherwise the sink receives batches that can
	// span several states, and the least find counts.
	Packer *pack.Packer
	Each   bool

	// Fault converts the description of a defect of the model to an error.
	Fault func(detail string) error

	// Stop, if it becomes true during an expansion, makes Guard return transition.ErrAbandoned.
	Stop *atomic.Bool
}

// Visitor is an Expander or a FIFOExpander.
type Visitor interface {
	Begin(open *Roster)
	Start() error
	Load(state *uint64, rank uint64)
	Check()
	Expand()
	Flush()

	Guard(do func()) error
	Abandon()
	Err() error
}

// generator generates, counts and checks successors.
type generator struct {
	Checker
	steps     *transition.BatchStepper
	in        transition.Ptr // the current state
	visits    uint64         // the number of expansions
	enabledAt []uint64       // by rule, the last expansion in which it was enabled

	err   error
	fault func(detail string) error
	stop  *atomic.Bool
}

func (x *generator) init(o Options, steps *transition.BatchStepper, keep Keep, decided func(int, Where)) {
	x.Checker.init(o.Model, &steps.Stepper, o.Decisions, o.Counts, keep, decided)
	x.steps, x.in, x.fault, x.stop = steps, steps.Current(), o.Fault, o.Stop
	if x.stop == nil {
		x.stop = new(atomic.Bool)
	}
	x.steps.NoteStops(o.Counts.Coverage)
	x.enabledAt = apart(len(x.Tally.Enabled))
	if o.Counts.Coverage && x.m.Conjuncts != nil {
		if _, counters, err := x.m.Conjuncts(); err == nil {
			x.Tally.Conjuncts = apart(1 + counters)
		}
	}
}

// Err returns the first defect of the model that did not panic.
func (x *generator) Err() error { return x.err }

func (x *generator) fail(err error) {
	if x.err == nil {
		x.err = err
	}
}

// Guard runs do and returns a panic of the model as an error. It returns
// transition.ErrAbandoned if Options.Stop or Abandon ended the work on a state.
func (x *generator) Guard(do func()) error { return x.modelError(x.steps.Guard(do)) }

// Abandon ends the work on the current state. It does not return.
func (x *generator) Abandon() { x.steps.Abandon() }

func (x *generator) modelError(err error) error {
	if defect, ok := err.(*transition.Error); ok {
		return x.fault(defect.Detail)
	}
	return err
}

// Check checks the current state.
func (x *generator) Check() { x.CheckState(x.in) }

// count counts steps from the current state.
func (x *generator) count(actions []model.Action) {
	x.Tally.Generated += uint64(len(actions))
	for _, a := range actions {
		x.Tally.Fired[a.Rule]++
	}
	if x.roster.counts.Coverage {
		for _, a := range actions {
			x.cover(a.Rule)
		}
	}
}

// cover counts a rule as enabled in the current state.
func (x *generator) cover(rule uint16) {
	if x.enabledAt[rule] != x.visits {
		x.Tally.Enabled[rule]++
		x.enabledAt[rule] = x.visits
	}
}

// endGather completes the expansion of the current state by its rules.
func (x *generator) endGather(successors int) {
	if !x.Again {
		x.Tally.stopped(x.steps.Stopped())
		x.Tally.held(x.steps.Stops())
		x.countConjuncts()
	}
	x.CheckExpanded(x.in, successors)
	if err := x.steps.Overflow(); err != nil {
		x.fail(x.modelError(err))
	}
}

// countConjuncts counts the conjuncts of the actions in the current state, for coverage.
func (x *generator) countConjuncts() {
	if counters := x.Tally.Conjuncts; counters != nil && x.m.CountConjuncts(x.in, counters[1:]) {
		counters[0]++
	}
}
