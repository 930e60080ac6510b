package transition

// This file records what a user's predicate reads, so that a model can choose its reductions.

import "slices"

// Details is a bit set of the parts of a state that an [Abstraction] can erase. Each model defines
// the meaning of its own bits.
type Details uint32

// TermReadSet declares which details of a state one term of the predicate language reads. mc uses
// it to choose an [Abstraction] that keeps those details. The zero value declares nothing, and
// allows no reduction.
type TermReadSet struct {
	// Untracked is set if the model's state does not track the term's value. It names the settings
	// that make the state track it.
	Untracked string

	// Declared is true if the other fields describe all that the term reads.
	Declared bool
	// Details is the set of details that the term reads.
	Details Details
	// Primed is the set of further details that the term needs if it is primed, and so refers to
	// the next state.
	Primed Details

	// Symmetric is true if the term treats all participants alike.
	Symmetric bool

	// Constant, if set, names the model constant from which the term's value derives.
	Constant string
}

// TermDeclaration holds the [TermReadSet] of a term. The type predicate.Term embeds it, so that a
// term can carry its read set without an exported field for it. [ReadSetOfTerm] gives access to the
// read set.
type TermDeclaration struct{ reading TermReadSet }

func (d *TermDeclaration) termReading() *TermReadSet { return &d.reading }

// ReadSetOfTerm returns a pointer to the read set of a *predicate.Term, through which the caller
// can read or declare it.
func ReadSetOfTerm(term interface{ termReading() *TermReadSet }) *TermReadSet {
	return term.termReading()
}

// ReadSet says which parts of a model one or more of a user's predicates read. A model uses it to
// choose the reductions that preserve those predicates.
type ReadSet struct {
	// Details is the set of erasable details that the predicates read.
	Details Details
	// Undeclared is true if some term has not declared what it reads, so that no abstraction is
	// safe.
	Undeclared bool
	// NamesValue is true if a predicate names a specific value other than a participant, such as a
	// record.
	NamesValue bool
	// Asymmetric is true if some term may treat one participant differently from the others.
	Asymmetric bool

	// Constants names the model constants whose values the predicates read.
	Constants []string

	// Equations lists the equations of a single liveness property. Add ignores this field.
	Equations []Equation
}

// Equation is a comparison, in a user's liveness property, of two terms that have the same
// argument. While that argument is none, such as the leader of a partition without a leader, both
// terms are unknown and the comparison is trivially true. Text is the comparison, and Argument is
// the shared argument.
type Equation struct{ Text, Argument string }

// AddTerm adds to r what one use of a term reads. The argument primed is true if that use refers to
// the next state.
func (r *ReadSet) AddTerm(t TermReadSet, primed bool) {
	r.Add(ReadSet{Details: t.Details, Undeclared: !t.Declared, Asymmetric: !t.Symmetric})
	if primed {
		r.Details |= t.Primed
	}
	if t.Constant != "" {
		r.Add(ReadSet{Constants: []string{t.Constant}})
	}
}

// Add merges the read set of other predicates into r.
func (r *ReadSet) Add(other ReadSet) {
	r.Details |= other.Details
	r.Undeclared = r.Undeclared || other.Undeclared
	r.NamesValue = r.NamesValue || other.NamesValue
	r.Asymmetric = r.Asymmetric || other.Asymmetric
	r.Constants = slices.Concat(r.Constants, other.Constants)
}

// Observes reports whether the abstract model keeps every detail that a state predicate with the
// read set r needs. The predicate can then be checked in the abstract model.
func (a *Abstraction) Observes(r ReadSet) bool {
	return !r.Undeclared && r.Details&^a.Observable == 0
}

// DeclareReadSet records which parts of the model the property p reads. Replacing the predicate of
// p removes the declaration.
func DeclareReadSet(p *Property, r ReadSet) {
	m := markOf(p)
	m.reading = &r
	setMark(p, m)
}

func setMark(p *Property, m mark) { *untyped.Reducible(p) = m }

// ReadSetOf returns the read set that [DeclareReadSet] has recorded for p, or nil.
func ReadSetOf(p *Property) *ReadSet { return markOf(p).reading }

// A mark holds the declarations about a property.
type mark struct {
	predicates any // the functions for which the declarations are valid
	reducible  bool
	reading    *ReadSet // nil unless the property is a user's predicate or a liveness property
	wants      func(Ptr) []NeededChange
}

func markOf(p *Property) mark {
	if m, _ := (*untyped.Reducible(p)).(mark); m.predicates == predicatesOf(p) {
		return m
	}
	return mark{predicates: predicatesOf(p)}
}
