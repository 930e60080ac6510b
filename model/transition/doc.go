// Package transition defines [System], the form of a model on which all of mc's searches run. A
// System is untyped: the size of its states is known only at run time. One compiled search can
// therefore check any Go model and any TLA+ specification.
//
// Programs outside mc need only the names [System] and [State]. They pass the result of
// tla.Spec.System to explorer.CheckSystem, and pass the resulting paths to traces.RecordSystem.
// Treat both types as opaque. Their fields and methods, and all other names in this package, exist
// for mc's own packages and can change in any release.
//
// # Overview
//
// [Of] converts a Go model to a System, and the other generic functions convert states and traces.
// A [Stepper] generates the successors of a state. A [Set] stores visited states and links each to
// its parent. [Source] holds everything that only a TLA+ specification has. An [Abstraction]
// describes a smaller model that a search can check in place of the original.
//
// # Terms
//
//   - A rule is an action of the model. To expand a state is to generate its successors.
//   - A level is the set of states at one depth of a breadth-first search.
//   - A worker is a System that belongs to one goroutine. See [System.ForWorker].
//   - A participant is one of a model's interchangeable processes, such as a broker.
//   - A user's predicate is a property that the user writes as an expression. A term is a name
//     that such an expression can use to read a value of the state.
//   - An audit tests at run time whether a reduction's assumptions are true of the model.
//
// # Invariants
//
//   - A state consists of plain bytes (see [System.CheckPlain]), or else this package keeps the
//     targets of its pointers alive until the process ends.
//   - A [Ptr] points to [System.Size] bytes. Code never dereferences it.
//   - Every state that this package allocates is aligned to 8 bytes, and is padded with zeros to a
//     whole number of 64-bit words.
//   - A System does not change after its first Stepper is created.
//
// The packages below this directory work only on a System. internal/README.md says which
// directories they may import.
package transition
