// Package reference holds tests only. They compare mc with a reference evaluator on
// random specifications.
//
// The reference evaluator shares only the parser with mc. It copies the syntax tree into
// terms, substitutes instances and arguments literally, and has no caches. It does not
// treat x' = e as an assignment: it tries every value of a primed variable, and
// evaluates the action as a predicate.
//
// TestRandomSpecifications compares the states, the steps and the verdicts. Its specifications
// have fairness, action properties, constraints, and constants that select branches. mc checks
// each with its evaluator and with compiled code. The test also gives the reference evaluator an
// ENABLED that reads only the steps that the constraints have left, and fails unless the
// comparison finds that error.
//
// The tests of the prover also need evaluation errors, which depend on TLC's order of
// evaluation. For them, a solver assigns the variables in that order.
//
// Those tests compare mc prove with enumeration. They generate small specifications whose
// lemmas allow exactly the reachable states, or one state more or less, so that a single wrong
// step changes the result. They compare the verdict and each obligation, and fail if the prover
// leaves too many specifications to the ordinary evaluator.
//
// In the full tier, TestBrokenEncoder inserts errors into the prover and confirms that those
// tests find each one. TestCorpusProofs checks the inductive invariants of tlaplus/Examples,
// which internal/tla/testdata/inductive.txt lists with their results.
package reference
