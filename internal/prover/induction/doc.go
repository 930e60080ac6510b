// Package induction checks inductive invariants of a TLA+ model with a SAT solver.
//
// # Encoding
//
// The encoder evaluates package ir on terms instead of values. A term lists the forms that
// a value can have, and a Boolean circuit decides which one it has, so no type annotation is
// needed. The inputs of the circuit stand for choices. The conjuncts x \in S of the inductive
// invariant choose the state before a step, and the step runs in TLC's order: x' = e assigns,
// and a disjunction or \E chooses. Nat, Int and Seq are cut to the bounds only in a choice.
// A successor that lies outside the type conditions or the bounds is therefore never lost.
// If all obligations hold, bounds.go asks whether any execution can leave the bounds.
//
// # Doubt
//
// Each evaluation also yields a doubt. This is a bit that is true wherever the ordinary
// evaluator might fail, or the encoder cannot compute the value. A term has a meaning only
// where its doubt is false, and raising a doubt is always safe.
//
// The prover first asks the solver for a state with a doubt, and gives that state to the
// evaluator. An error there is a failure. Otherwise, the evaluator decides all obligations of
// that one state, and the solver looks for another. If there are too many, the check ends
// without a verdict and names the construct that raised the doubt.
//
// # Without bounds
//
// If no obligation fails, package unbounded tries the same obligations without the bounds.
//
// # Trust
//
// The evaluator confirms each failure. A proof rests on the encoder and the solver. The tests
// compare the encoder with a reference evaluator, and the solver with another solver.
package induction
