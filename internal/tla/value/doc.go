// Package value represents TLA+ values and implements the operations on them.
//
// # Representation
//
// A [Value] is a 32-bit handle. Booleans, most integers, and the strings and
// untyped model values of the specification are encoded in the handle. Any
// other handle is the address of a node in pointer-free memory that never
// moves. A node belongs to one of three regions:
//
//   - Canonical nodes are in the [Table], which all workers share. They are
//     hash-consed and contain no symbolic sets, so two canonical values are
//     equal exactly if their handles are. States consist of canonical values.
//   - Kept nodes are also in the Table, but they are or contain symbolic sets
//     such as Nat or SUBSET S. They represent constants.
//   - Temporary nodes are in the arena of one worker's [Heap]. All constructors
//     allocate there, and [Heap.Release] frees the nodes in bulk.
//
// A node refers only to its own region and to those listed before it. The
// addresses of nodes depend on scheduling. [Heap.Order], [Heap.Hash] and
// [Heap.Format] depend only on content.
//
// # Normal form
//
// An explicit set is sorted in TLC's order and has no duplicates. A function
// with domain 1..n is always a [KindTuple]. Any other function is a [KindFunc]
// whose domain is an explicit set. A record is a function on strings.
//
// # Errors
//
// An operation that is undefined for its operands panics with an [*Error].
// The evaluator recovers the panic and adds the source position. Other callers
// use [Catch].
//
// # Differences from TLC
//
// TLC represents a function in several ways, and some of its errors depend on
// the representation. This package then follows the most permissive one. For
// example, [a |-> 1] = <<1, 2>> is FALSE, like ("a" :> 1) = <<1, 2>> in TLC.
// An EXCEPT on a sequence changes nothing if its key is a model value or the
// sequence is empty, whereas TLC may reject a key that is not an integer.
//
// TLC lists a symbolic set for some operations that do not need its elements,
// such as a comparison with itself or with a model value. It fails there if
// an operand is infinite or is not a set, whereas this package has a result.
//
// TLC can count a set or test membership without sorting it, as in 1 \in TLCEval({1, "a"}).
// This package fails wherever it must list a set with incomparable elements.
//
// TLC's ToString shows how a value was written. Here a short interval appears
// as a list, and the elements of sets and fields of records are always sorted.
//
// TLC orders computed strings by the time of their creation, which depends on
// scheduling. Here they follow the specification's strings, ordered by text.
package value
