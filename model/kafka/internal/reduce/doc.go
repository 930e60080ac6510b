// Package reduce makes the Kafka model's state space smaller without changing any verdict.
//
//	symmetry.go        merges states that differ only in broker names (with marks.go and rename.go)
//	renumber.go        merges states that differ only in growing epochs and offsets
//	abstraction.go     selects the reductions of state_reduction=on (erase.go, epochs.go and abstractactions.go)
//	coarse.go          defines a smaller model for large passes, and coarse_audit.go tests its assumptions
//	predicates.go      turns off the reductions that a user's predicates could notice
//	cycles.go          declares which steps can lie on a cycle, and restore.go keeps stalls visible
//	trial.go           runs the real actions for those reductions
//	audit.go           tests their assumptions on the steps that sample.go chooses (with normalform.go)
//	audit_searched.go  does the same from the states of a search (with situations.go)
//	mask.go            lists the bits of a state that a configuration can set
//	unused.go          clears the other fields in a user's initial state
package reduce
