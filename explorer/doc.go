// Package explorer searches the reachable states of a model and checks its properties.
//
//	result, err := explorer.Check(ctx, m, explorer.Options{})
//	if err != nil {
//		return err // The model or the machine failed. A violation is not an error.
//	}
//	for _, p := range result.Properties {
//		fmt.Println(p.Name, p.Verdict, p.Witness) // p.Path is the counterexample.
//	}
//
// To print or save a counterexample, pass its path to traces.Record. To check a TLA+
// specification, call [CheckSystem].
//
// # Options
//
// [Options] limits the search (MaxDepth, MaxStates, Timeout, Memory) and selects the
// properties (Check), the search order (Search) and the storage of visited states (Store,
// Dir). [Searches] and [Stores] list the choices, and [Options.Validate] rejects
// combinations that are not supported. Continue counts all violations instead of stopping
// at the first one. Coverage counts how often each action and precondition applied.
//
// If a limit stops the search, Result.Cut gives the reason, and no property is reported
// to hold beyond the explored states.
//
// # Guarantees
//
// The default search is breadth-first, so counterexamples are as short as possible. A level is
// the set of states at one depth. To expand a state is to generate its successors.
//
//  1. The initial states form level 1.
//  2. The search checks each state of a level against the undecided properties, and
//     applies each action in the model's order. New successors form the next level.
//     Successors outside the state constraint are checked and counted, but not expanded.
//  3. At the end of a level, the violating state with the smallest encoding becomes the
//     counterexample of each newly violated property.
//  4. The search ends when every property is decided (unless KeepGoing is set), when no
//     states remain, or at a limit.
//
// The search builds a counterexample backward, choosing the smallest predecessor in each
// level. With symmetry reduction, it then replays that path forward, so that the result is
// a real execution.
//
// Counts, verdicts and counterexamples are the same for any number of workers, because a
// search that stops early reports only complete levels. A state that several actions
// reach in one level counts as new for the first of them.
//
// The default store keeps complete states and cannot miss one, with the exceptions that
// [StoreExact] lists. Stores that keep fingerprints use less memory and report the probability of a
// missed state. Timeouts, interrupts, memory limits and hash collisions can make the results of two
// equal searches differ.
//
// Depth-first and guided search can find deep bugs sooner. They visit the same states,
// but have no levels and may return longer counterexamples.
//
// A breadth-first search of a TLA+ specification follows the order that TLC uses with one worker.
// The search then reports the first violation and the first predecessor, instead of the smallest
// ones.
//
// # Liveness
//
// Check evaluates liveness properties on the graph of expanded states, under their
// fairness assumptions. A counterexample (PropertyResult.Run) is a shortest prefix
// followed by a cycle. If a property holds only because a fault bound is used up, its
// [Excuse] says so. An incomplete search never reports that a liveness property holds.
//
// # Memory
//
// The search counts the memory of the states that it stores. Options.Memory applies to every search
// order and store. The process needs about 20 MB more. The default limit depends on the free memory
// of the machine or container.
//
// # Saved and sharded runs
//
// A run is a search that keeps its files in a directory, the run directory (Options.Dir). With the
// default store, a run moves states to disk when memory is short, and saves checkpoints from which
// Options.Resume continues it. The manifest is the file that describes the run. [ReadRun] inspects
// a run, and [Discard] deletes one. [Shards] divides one search among many processes.
//
// docs/internals/engine.md describes the implementation.
package explorer
