package transition

// This file records what a user's predicate reads, so that a model can choose its reductions.

import "slices"

// Details is a set of things that reductions remove from a model. The model defines the bits.
type Details uint32

// TermReading declares the details on which a term of predicates depends.
// The zero value declares nothing, and allows no reduction.
type TermReadSet struct {
	Untracked string // if the state omits the value, the settings that add it

	Declared bool
	Details  Details
	Primed   Details // the further details that the term needs under a prime

	// Symmetric says that the term treats all participants alike.
	Symmetric bool

	// Constant, if set, names the constant of the model whose value the term has in some form.
	Constant string
}

// TermDeclaration holds a TermReading. A predicate.Term embeds it, which adds nothing to the public API.
type TermDeclaration struct{ reading TermReadSet }

func (d *TermDeclaration) termReading() *TermReadSet { return &d.reading }

// ReadingOfTerm returns the declaration in a *predicate.Term.
func ReadSetOfTerm(term interface{ termReading() *TermReadSet }) *TermReadSet {
	return term.termReading()
}

// Reading is what some predicates read.
type ReadSet struct {
	Details    Details
	Undeclared bool // some term has no declaration
	NamesValue bool // a predicate names a value that is no participant, such as a record
	Asymmetric bool // some term may treat one participant differently

	Constants []string // those of the model whose values the predicates read

	Equations []Equation // only of one liveness property; Add ignores them
}

// An Equation compares two terms with the same argument. It is true while that argument is none, because both terms are unknown.
type Equation struct{ Text, Argument string }

// AddTerm adds one use of a term.
func (r *ReadSet) AddTerm(t TermReadSet, primed bool) {
	r.Add(ReadSet{Details: t.Details, Undeclared: !t.Declared, Asymmetric: !t.Symmetric})
	if primed {
		r.Details |= t.Primed
	}
	if t.Constant != "" {
		r.Add(ReadSet{Constants: []string{t.Constant}})
	}
}

// Add adds what other predicates read.
func (r *ReadSet) Add(other ReadSet) {
	r.Details |= other.Details
	r.Undeclared = r.Undeclared || other.Undeclared
	r.NamesValue = r.NamesValue || other.NamesValue
	r.Asymmetric = r.Asymmetric || other.Asymmetric
	r.Constants = slices.Concat(r.Constants, other.Constants)
}

// Observes reports whether the abstract model preserves a state predicate with the given reading.
func (a *Abstraction) Observes(r ReadSet) bool {
	return !r.Undeclared && r.Details&^a.Observable == 0
}

// SetReading declares what p reads. Replacing the predicate of p removes the declaration.
func DeclareReadSet(p *Property, r ReadSet) {
	m := markOf(p)
	m.reading = &r
	setMark(p, m)
}

func setMark(p *Property, m mark) { *untyped.Reducible(p) = m }

// ReadingOf returns the declaration of [SetReading], or nil.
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
