// Package modeltest finds mistakes in a model that would make a search give wrong results.
//
//	modeltest.Conform(t, m, 1000)
//	counts := modeltest.Explore(m, false)
//
// [Conform] examines the first states of a model. It reports an action that depends on more than
// the state, a Model.Widest that is too small, a Model.Canonical that merges states with different
// behavior, and a counter that overflows. [ConformWalks] makes the same checks, except that of
// counters, on random walks, which reach deeper states.
//
// [Search] is the simplest search that returns a trace. [Explore] is a simple search that counts
// states, for comparison with explorer.Check. To check a model's properties in a test, use package
// mctest.
package modeltest
