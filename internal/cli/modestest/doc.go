// Package modestest has only tests. They run mc's commands on small TLA+ specifications, and
// confirm that no way of checking a specification misses a failure.
//
// The table has a row for each kind of failure and a column for each mode, such as a search
// order or mc tlc. Modifiers, such as SYMMETRY or a time limit, add further dimensions. Each
// cell must report its failure, or refuse to run and name the cause. A cell that has a reason
// to stop early may instead say that its check is incomplete.
//
// New search orders and stores join the table by themselves. Add other modes to modes, and name
// the features that a mode may refuse under lacks. The test fails until a new
// explorer.ReasonKind has an entry in limits. By default, the test runs every failure in every
// mode and samples the modifiers; the full tier runs all combinations. To run some cells, add a
// flag such as -cells 'deadlock/simulate/'. TestTableOfTLC compares the cells of mc tlc with
// TLC, and lists the accepted differences.
package modestest
