package modes

// This file turns the table of further searches into the trials of one check.

import (
	"maps"
	"slices"
	"strconv"
)

// An Audience names the properties that a further search tries. The zero value means all of them.
type Audience string

// The audiences.
const (
	ForGuarantees Audience = "guarantees"
	ForOthers     Audience = "others" // the properties and goals that are no guarantees

	// ForLosses is the invariants whose violation loses data. A trace counts only if it needs a fault of the check.
	ForLosses Audience = "losses"
)

// A FurtherSearch is a row of the table of short searches beyond the bounds of a check.
type FurtherSearch struct {
	If  Conditions // on the constants of the check
	For Audience

	Events []string       // the routine events that the row adds, one in each search; nil means all
	Times  int            // if set, each event may occur at least this often
	Raise  []Bound        // if set, the row raises these bounds together, and adds no event
	Lower  map[string]int // the highest values of some other bounds

	Walks      uint64 // if set, this many random walks with all events together replace the searches
	Restricted bool   // see package restrict
	States     uint64 // the limit of one search; with 0, the search has the limit of the check and must finish
	Renamings  uint64 // multiplies States in a search without symmetry, so that it reaches the same depth
	Grows      bool   // a release may visit as many states as its own search did, because state reduction does less for it

	Early bool // the row also precedes a costly complete search
	Warns bool // the row runs even if the user has set its bound, so that the result can name a hidden violation
}

// A Trial is one search of a row.
type Trial struct {
	FurtherSearch
	Raised, Lowered map[string]int
}

// Trials returns the further searches of a check in order. values has the constants of that check, and written names those
// that the user has set. accepts reports whether the model supports some raised bounds.
func (c *Catalog) Trials(values map[string]string, written []string, accepts func(map[string]int) bool) (trials []Trial) {
	numbers := c.parameters(values)
	for name, value := range values {
		numbers[name], _ = strconv.Atoi(value) // Any other value counts as 0.
	}
	for _, row := range c.FurtherSearches {
		if !row.If.Hold(numbers) || row.For == ForLosses && len(c.FaultsIn(values)) == 0 {
			continue
		}
		lowered := maps.Clone(row.Lower)
		maps.DeleteFunc(lowered, func(name string, n int) bool { return n >= numbers[name] })
		for _, group := range c.boundsOf(row) {
			raised := map[string]int{}
			for _, b := range group {
				isAllowed := row.Warns || !slices.Contains(written, b.Name)
				if n := b.Value(numbers); n > numbers[b.Name] && isAllowed && accepts(map[string]int{b.Name: n}) {
					raised[b.Name] = max(n, row.Times)
				}
			}
			if len(raised) > 0 {
				trials = append(trials, Trial{row, raised, lowered})
			}
		}
	}
	return trials
}

// boundsOf returns the bounds that each search of a row raises.
func (c *Catalog) boundsOf(row FurtherSearch) (groups [][]Bound) {
	switch {
	case row.Raise != nil:
		return [][]Bound{row.Raise}
	case row.Walks > 0:
		return [][]Bound{c.Routine}
	}
	for _, event := range c.Routine {
		if row.Events == nil || slices.Contains(row.Events, event.Name) {
			groups = append(groups, []Bound{event})
		}
	}
	return groups
}

// FaultsIn returns the constant of each fault that a result of [Values] allows.
func (c *Catalog) FaultsIn(values map[string]string) (constants []string) {
	for _, p := range c.Parameters {
		if n, _ := strconv.Atoi(values[p.Constant]); p.Fault && n > 0 {
			constants = append(constants, p.Constant)
		}
	}
	return constants
}

// RoutineEvents returns the names of the bounds in Routine.
func (c *Catalog) RoutineEvents() (names []string) {
	for _, b := range c.Routine {
		names = append(names, b.Name)
	}
	return names
}
