package simulate

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	"mc/model"
	"mc/model/transition"
)

// Options say how to walk. The zero value takes one round of walks of
// DefaultDepth steps.
type Options struct {
	Seed    uint64
	Walks   uint64        // how many; 0 means until Timeout, or one round
	Only    *uint64       // the number of the one walk to take
	Depth   int           // most steps of a walk; 0 means DefaultDepth
	Timeout time.Duration // 0 means no limit
	// Memory limits the bytes of the values of a TLA+ specification. 0 means a share of the available memory.
	Memory  uint64
	Workers int // 0 means one for each processor

	// Check names the properties to decide; nil means all that are not OnRequest.
	Check []string
	// Weights of rules by name; 1 for those that are not named. A rule of weight 0
	// is left out.
	Weights map[string]int
	// Swarm leaves some rules out of each walk, weighs the rest at random, and
	// lets some faults happen one to four times only.
	Swarm bool
	// Actions says which walks evaluate only the actions that they draw.
	Actions ActionChoice
	// KeepGoing walks on once every property is decided.
	KeepGoing bool
	// StopAtFirst ends a walk at its first violation, and reports only the violation
	// of the first such walk. KeepGoing overrides it.
	StopAtFirst bool

	// Discarding, if set, is called once if MostlyActionFirst evaluates every action of the
	// model, and most successors so far belong to actions that the walks did not take.
	Discarding func()
	// Progress, if set, is called after each round.
	Progress func(walks, steps uint64)

	// Visit, if set, receives each walk that no violation ends, on the goroutine of its worker.
	// An error ends the simulation.
	Visit func(sys *transition.System, walk uint64, path *transition.Path) error

	_ struct{}
}

// DefaultDepth is how many steps a walk has at most if nothing else is said.
const DefaultDepth = 100

// MaxWeight is the largest weight of a rule.
const MaxWeight = 1_000_000

// LastWalk is the largest number of a walk.
const LastWalk = math.MaxInt64

// Round is how many walks are taken before it is looked at what they found.
const Round = 64

// refused says what of the options cannot be meant.
func refused(m *transition.System, o *Options) error {
	if o.Depth < 0 || o.Workers < 0 || o.Timeout < 0 {
		return fmt.Errorf("simulate: depth, workers and timeout cannot be negative")
	}
	if o.Only != nil && *o.Only > LastWalk {
		return fmt.Errorf("simulate: the walk number must be 0 to %d, got %d", uint64(LastWalk), *o.Only)
	}
	if m.Forgets != nil {
		return fmt.Errorf("simulate: %s compares states %s, which simulation does not support; turn that reduction off", m.Name, m.Forgets.Doc)
	}
	for _, name := range slices.Sorted(maps.Keys(o.Weights)) {
		switch w := o.Weights[name]; {
		case m.ActionsNamed(name) == nil:
			return fmt.Errorf("simulate: %s has no action %q%s", m.Name, name, model.DidYouMean(name, ruleNames(m)))
		case w < 0 || w > MaxWeight:
			return fmt.Errorf("simulate: weights must be 0 to %d, but %s has weight %d", MaxWeight, name, w)
		}
	}
	return nil
}

func ruleNames(m *transition.System) []string {
	names := make([]string, len(m.Rules))
	for i := range m.Rules {
		names[i] = m.Rules[i].Name
	}
	return names
}
