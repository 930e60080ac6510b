// Package expand generates successors and checks properties for every search.
//
// A [Checker] evaluates the invariants, the goals, the action properties and deadlock. An
// [Expander] and a [FIFOExpander] each add successor generation and the constraints to
// a Checker. The first passes packed normal forms to its search, and the second passes real
// states with their keys. The search decides only where those states go.
//
// A search creates one expander for each of its goroutines, all for the same Decisions. It
// calls Begin with the open properties and Start for the initial states. It then calls Load,
// Check and Expand for one state at a time.
//
// # Checks and limits
//
// A worker normally checks a state's invariants when it generates the state's successors. A
// state that fails the state constraint is never expanded, so the worker checks it on
// discovery.
//
// One state can have millions of successors, so a search can reach a limit partway through
// generating them. The engine then interrupts the model's code with a panic, recovers, and
// counts the state as unexplored. A search that uses disk finishes the state instead,
// because checkpoints cannot record partly explored states.
package expand
