// Package modes has only tests. They run mc's commands on small TLA+ specifications, and
// confirm that no way of checking a specification misses a failure.
//
// The table has a row for each kind of failure and a column for each mode, such as a search
// order or mc tlc. Modifiers, such as SYMMETRY or a time limit, add further dimensions. Each
// cell must report its failure, or refuse to run and name the cause. A cell that has a reason
// to stop early may instead say that its check is incomplete.
package modes
