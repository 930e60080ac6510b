package proof

// This file describes the proof without bounds.

// Stages selects the provers.
type Stages uint8

// The selections of provers.
const (
	OnlyBounded Stages = iota
	// BothStages also tries a proof without bounds, unless the bounded one fails or needs no bounds.
	BothStages
	// OnlyUnbounded lets tests give false claims to the second prover.
	OnlyUnbounded
)

// UnboundedOptions control the proof without bounds.
type UnboundedOptions struct {
	Stages Stages
	// Any names constants whose configured values the proof should not depend on.
	// Each must be an integer, a set of model values, or an element, subset or set of subsets of such sets.
	Any []string
	// Export, if set, receives each query as two SMT-LIB scripts: the obligation, and the
	// refutation without quantifiers that proved it. The refutation is empty if the query stays open.
	Export func(c Cell, obligation, refutation string)
	// MaxWork, if positive, replaces the limit on the work for each query.
	MaxWork int64
	// Only, if set, lists the obligations to try. The others stay open.
	Only []Cell
}

// Cell names an obligation.
type Cell struct {
	Obligation Obligation
	Action     string // for Consecution
	// Formula is a lemma or an invariant. It is empty for the obligation that Init or the
	// action has no evaluation error and produces only finite sets.
	Formula string
}

// Unbounded is the result of an attempt to prove the obligations without bounds.
type Unbounded struct {
	Open    []Cell // the obligations that are not proved; they may be true
	Stopped error  // why the attempt ended early, such as an unsupported construct
	Queries int

	// Searched is the factor by which a search for a counterexample then multiplied the bounds, or 0 without a search.
	Searched int

	Arbitrary   []Arbitrary
	Assumptions []string // the conditions on the arbitrary constants that the attempt assumed
	Fixed       []string // the other constants of those conditions
}

// Arbitrary is a constant that stands for any integer, for any finite, nonempty set of new
// model values, or for any element of a set that is built from such sets.
type Arbitrary struct {
	Name  string
	IsSet bool
	In    string // the set of the third kind, such as SUBSET SUBSET Acceptor
}

// Proved reports whether the attempt took place and proved every obligation.
func (u *Unbounded) Proved() bool { return u != nil && len(u.Open) == 0 && u.Stopped == nil }
