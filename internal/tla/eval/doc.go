// Package eval evaluates the formulas of a TLA+ model in TLC's order.
//
// A [Program] holds compiled code and is safe for concurrent use. A [Machine]
// runs that code for one goroutine.
//
// # Compilation
//
// Each formula is compiled in two passes. The lowerer turns IR into an acyclic
// graph of nodes. It inlines operators, so an argument or LET definition becomes
// a shared node that is evaluated only if it is used. It moves primes down to
// the variables, evaluates constants, and unrolls small quantifiers. A recursive
// operator becomes a procedure with lazy arguments. The generator then turns
// nodes into Go closures. Actions use continuation-passing style.
//
// Variables are stored in banks. Bank 0 is the current state, and a prime
// selects the next bank. The initial predicate is compiled as if it were primed,
// so it assigns variables in the same way as an action.
//
// # Caches
//
// A bound identifier occupies a cell of the current activation, and it gets a
// new stamp whenever it is bound. A shared or loop-invariant node stores its
// result in a cell, together with the stamp of its owner: the innermost
// identifier that it depends on, or else the activation. The result is valid
// while the stamps are equal. A result that depends on primed variables also
// expires when an assignment is undone.
//
// A loop frees the temporary values of each iteration, unless the iteration
// pinned one on behalf of an owner outside the loop.
//
// A costly node also has a memo table in each Machine, which outlives the state.
// The key consists of the handles of all values that the node can read. Errors
// are never cached. Equal expressions share one table, even in different formulas; see
// signature.go.
//
// # Effects
//
// A node with effects is never folded, shared or memoized; see impure.go and deferred.go.
//
// # Diagnostics
//
// An optimized node can stand for several places in the source. Each formula
// therefore has a second, plain compilation, which is made on first use. It
// describes steps, explains false formulas, and repeats a failed evaluation to
// locate the error. A third compilation of the next-state relation counts its
// conjuncts and explains disabled actions; see observe.go.
//
// # Differences from TLC
//
// A disjunction without primes or effects continues an action once, not once for each true
// disjunct. This changes only the number of duplicate successors.
//
// A function or filtered set over an infinite set is not a value. It can be
// applied, tested for membership and passed to operators. Such a function can also
// be part of a record, tuple or function that is only applied or changed by EXCEPT.
// Neither can be an element of a set, or an argument that changes during a recursion.
//
// An error in a part of a value that is never used can occur in only one of the tools.
// TLC delays UNION, and some finite functions and filters, depending on how it
// represents their operands. This package skips the operands that a membership test
// in a filtered set does not need, and an EXCEPT clause for a key that is not applied.
// It also lists a constant filter, so a membership test does not use the unfiltered set.
//
// A tuple pattern such as <<a, b>> matches every function with domain 1..2.
// TLC often rejects the elements of [1..2 -> S].
package eval
