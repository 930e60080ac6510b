// Package unbounded proves the obligations of an inductive invariant without bounds on Nat, Int
// and Seq. It translates package ir to package logic. It gives no counterexamples: an
// obligation is either proved or open. Package induction states the problem.
//
// # Values
//
// The translator evaluates expressions on symbolic values. A small set lists its elements, and
// any other set has generators that produce an arbitrary element. A function is a domain and a
// closure. An unknown sequence is a length and an unknown function, and an unknown subset of a
// large set is a predicate. An arbitrary set of model values is a domain of package logic.
// A quantifier over sets or functions ranges over handles, and an arbitrary set of subsets is a
// predicate on handles.
//
// Integers are mathematical, so they never overflow. A CHOOSE is some function of its
// candidates, so a proof holds for TLC's choice and for every other. No result depends on the
// order of values, and symmetry therefore needs no further check.
//
// # Doubt
//
// As in package induction, each evaluation yields a doubt, which is true wherever the expression
// may have no value. The obligations include that no doubt is true. A closure runs quietly,
// without doubts, because its constructor has raised those of every argument. A result must
// therefore be right for every form of the same operands: if the translator cannot compute it
// for some form, it refuses the construct instead of raising a doubt.
//
// # Finiteness
//
// A minimum and a count exist only for a finite set. The axioms of a minimum have finiteness as
// their premise, and package logic counts only a set whose form shows that it is finite. The
// translator assumes that the sets of a state are finite, and proves that of each initial state
// and each successor.
package unbounded
