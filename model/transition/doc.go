// Package transition is the untyped form of a model, on which all searches run. A
// search that uses it is compiled once, whatever the number of state types.
//
// A [System] is a model whose state size is known at run time. A [Stepper] is its
// successor function. A [Set] numbers states and links each to its parent. The
// generic functions convert to and from the types of package model.
//
// Programs outside mc may use the names [System] and [State], to pass the result of tla.Spec.System
// to explorer.CheckSystem and its paths to traces.RecordSystem. Treat both types as opaque: their
// fields and methods, and the rest of this package, can change in any release.
//
// Invariants:
//   - A state is plain bytes (see [System.CheckPlain]), or its pointers are pinned (see pointers.go).
//   - A [Ptr] points to [System.Size] bytes. Code never dereferences it.
//   - Every state that this package allocates is aligned to 8 bytes and padded
//     with zeros to a whole number of words.
//   - A System does not change after its first Stepper is created.
//
// The packages in this directory work on such a System alone.
// internal/README.md says which directories they may import.
package transition
