// Package faircycle decides liveness properties with a search for invariants.
//
// "Eventually always P" is violated exactly if a reachable state without P lies on a fair cycle. That is a
// property of one state, and no renaming of participants changes it. The outer search can therefore use
// symmetry and state reduction, stop at the first violation and move to disk, and it stores no transitions.
// From a state without P, an inner search takes the model's own steps under their real names, so each
// participant keeps its fairness conditions. It stays small, because it takes no step that raises the rank.
//
//	check.go     tries the levels of reduction in turn, and ends with the ordinary liveness search
//	level.go     searches one level
//	property.go  turns a liveness property into invariants
//	graph.go     is the inner search (with nodes.go and cleared.go), and cycles.go finds the fair cycles of its graph
//	confirm.go   turns a suspected violation into a counterexample of the model itself
//	audit.go     tests the assumptions, and walks.go chooses the states for that
//
// docs/internals/liveness.md has the argument.
package faircycle
