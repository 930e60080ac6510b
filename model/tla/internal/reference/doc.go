// Package reference holds tests only. They compare mc with a reference evaluator on
// random specifications.
//
// The reference evaluator shares only the parser with mc. It copies the syntax tree into
// terms, substitutes instances and arguments literally, and has no caches. It does not
// treat x' = e as an assignment: it tries every value of a primed variable, and
// evaluates the action as a predicate.
//
// The tests of the prover also need evaluation errors, which depend on TLC's order of
// evaluation. For them, a solver assigns the variables in that order.
package reference
