// Package logic builds and proves formulas of first-order logic with integers.
//
// # Terms
//
// A Builder shares and simplifies terms, so equal terms are one pointer. A term is a Boolean,
// a mathematical integer or an atom. An atom is a named literal or an element of a domain.
// Each domain is a finite, nonempty set of unknown size that overlaps no other and has no
// literals. The Builder lifts each conditional out of sums, comparisons and applications.
//
// A handle stands for a set or a function, whose parts are unknown functions of the handle. The
// intended model has a handle for every choice of those parts. Several handles may stand for one set.
//
// # Proofs
//
// Prove refutes the negation of a goal with package sat, which knows only Boolean structure
// and differences of integers. It takes a solution, adds valid facts that the solution
// violates, and repeats. The file facts.go constructs every such fact. The rest of the search
// only selects facts, so it can lose a proof but cannot invent one. For example, the simplex
// method proposes weights for some inequalities, and combinationFact adds them up exactly.
// The facts about counts also rely on finite.go, which decides that a set is finite.
//
// Every limit is a count, so no answer depends on the machine.
package logic
