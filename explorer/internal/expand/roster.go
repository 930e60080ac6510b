package expand

import (
	"slices"
	"sync/atomic"

	"mc/model"
	"mc/model/transition"
)

// Decision is a property on its way to a verdict. All expanders of a search
// share it.
type Decision struct {
	Property *transition.Property
	Length   int         // states in the trace that decides it; 0 = open
	Find     Find        // what decided it
	Premise  atomic.Bool // was true somewhere
	waiver   atomic.Pointer[string]

	Preferred *Decision // if set, its violation also closes this property
}

// Waiver returns why the property did not apply in some checked state, or "".
func (d *Decision) Waiver() string {
	if reason := d.waiver.Load(); reason != nil {
		return *reason
	}
	return ""
}

// Waive records a result of Property.Waived. It keeps the least reason, which does not
// depend on the order of the checks.
func (d *Decision) Waive(reason string) {
	for reason != "" {
		if known := d.waiver.Load(); known != nil && *known <= reason || d.waiver.CompareAndSwap(known, new(reason)) {
			return
		}
	}
}

// Roster is the open properties by what has to be looked at, as indices; with
// those that are decided, where all that decides them is counted.
type Roster struct {
	Open       int // so many
	counts     Counts
	premises   []int // whose premise is evaluated
	waivers    []int // that can be waived
	states     []int // judged in every state
	steps      []int // judged on every step
	successors []int // judged in states without a successor
	decisions  []*Decision
}

// Open are the properties that no find has decided yet, and what else is to be
// looked at for the counts.
func Open(decisions []*Decision, c Counts) *Roster {
	r := &Roster{decisions: decisions, counts: c}
	for i, d := range decisions {
		p := d.Property
		if p.Premise != nil && (c.Coverage || r.open(i) && !d.Premise.Load()) {
			r.premises = append(r.premises, i)
		}
		if r.open(i) {
			r.Open++
		}
		if p.Waived != nil && r.open(i) {
			r.waivers = append(r.waivers, i)
		}
		if c.Breaks || r.open(i) {
			r.add(i, p)
		}
	}
	return r
}

// Current reports whether Open would still return the same properties.
func (r *Roster) Current() bool {
	open := 0
	for i := range r.decisions {
		if r.open(i) {
			open++
		}
	}
	return open == r.Open && (r.counts.Coverage || !slices.ContainsFunc(r.premises, func(i int) bool { return r.decisions[i].Premise.Load() }))
}

// open tells whether no find has decided a property yet.
func (r *Roster) open(i int) bool {
	d := r.decisions[i]
	return d.Length == 0 && (d.Preferred == nil || d.Preferred.Length == 0)
}

func (r *Roster) add(i int, p *transition.Property) {
	switch p.Kind.Subject() {
	case model.OfSuccessors:
		r.successors = append(r.successors, i)
	case model.OfSteps:
		r.steps = append(r.steps, i)
	case model.OfStates:
		r.states = append(r.states, i)
	}
}

// Where tells how a find leads to a trace. Lower is nearer to the start.
type Where uint8

// The places of finds.
const (
	Nowhere Where = iota
	AtState       // the state itself decides the property
	Outside       // it does, but lies outside the constraint, a step further
	AtStep        // a step out of the state decides the property
)

// Find is the state that decides a property: of those that a level showed the
// least, or the first that was met. States are compared, and kept, by their
// unpacked words: the choice must not depend on how a store packs them.
type Find struct {
	At    Where
	State []uint64
	Rank  uint64 // in sequential order, of the state that was checked or expanded
}

// Yields tells whether f gives way to the given state.
func (f *Find) Yields(at Where, state []uint64) bool {
	if f.At != at {
		return f.At == Nowhere || at < f.At
	}
	return slices.Compare(state, f.State) < 0
}

// Merge replaces f by a copy of other, if other is the better find.
func (f *Find) Merge(other *Find) {
	if other.At == Nowhere {
		return
	}
	better := f.Yields(other.At, other.State)
	if other.At == f.At && other.Rank != f.Rank {
		better = other.Rank < f.Rank
	}
	if better {
		f.Set(other.At, other.State)
		f.Rank = other.Rank
	}
}

// Set makes a copy of the state the find.
func (f *Find) Set(at Where, state []uint64) {
	f.At, f.State = at, append(f.State[:0], state...)
}
