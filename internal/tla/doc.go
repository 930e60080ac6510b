// Package tla loads a TLA+ specification and its TLC configuration as a model that
// mc can check.
//
// [Load] parses the modules, applies the configuration and checks the assumptions.
// Pass the result of [Spec.System] to explorer.CheckSystem to search the state space,
// and to traces.RecordSystem to print or save a counterexample.
//
// A breadth-first search gives the verdict and the number of distinct states that TLC
// gives with one worker. Input that the package does not support is an [Error] that
// names the construct.
//
// # Implementation
//
// The internal packages form a pipeline. Packages syntax and config parse the files,
// resolve turns them into the representation of package ir, and eval compiles that into
// closures over the values of package value. During a long search or simulation, package
// flat compiles the model again, to operations on packed states. Package flattest compares
// the two.
//
// A state holds one 32-bit handle for each variable. The handles refer to a table that
// belongs to one [Spec], so equal states have equal bytes, but only within that Spec.
package tla
