// Package compiler compiles a TLA+ model to operations on packed states.
//
// # Layout
//
// A [Profile] observes sample states and infers a [Layout]. A function whose domain
// never changes is split into its values, and a set over few elements into one bit for
// each element. Every other value is a field. A field holds the value's code in a
// dictionary, or its handle if it has too many values for a dictionary. The handle of
// a large set or function is that of a tree of chunks, which similar values share.
//
// A short sequence that would need a handle is split into its length and the fields of
// each item, if all those have dictionaries. The fields beyond the length have code 0.
//
// Every state has exactly one encoding. A state that does not fit the layout is
// encoded as the handle of the tuple of its variables, and only package eval can
// evaluate it. The caller widens the layout when there are many such states.
//
// # Intermediate form
//
// Package eval lowers each formula to a term over the fields. This package compiles
// that term to a graph of operations on the registers of a [Machine]. The registers
// hold the current state, the next state, a scratch state and the bound identifiers.
// Each operation runs and returns a Boolean.
//
//	constant   returns its value
//	test       returns the result of a lookup, which may cache another operation
//	not, all, any, branch
//	           combine the results of other operations
//	loop       runs its body for each element of a set, until the body returns true
//	sievedLoop is a loop that skips the elements that its first guards refuse
//	selection  runs the operation that is specialized for the value of a subterm
//	write      sets fields of a state to the result of a lookup, and returns true
//	patch      sets fields of a state to constants, and returns true
//	matches    writes to the scratch state, and compares that with another state
//	unchanged  compares parts of the next state with the current one
//	choice     runs each alternative from the same next state, until one returns true
//	filter     is a choice that finds the enabled alternatives with a few lookups
//	emit       records the next state as a successor, and returns false
//	enabled    runs an action that ends with a true constant in place of emit
//	function   combines other operations in Go, as for the precondition of a loop
//	fallback   gives up
//
// An action is an all of its guards, its writes and its continuation, so the successors
// appear in the order of package eval.
//
// A lookup is a table whose key consists of the bits that a term reads. It is filled on
// demand with the code of package eval, so this package implements no operator of TLA+.
// The compiler takes a term apart until each part reads so few bits that its table
// almost always has the answer. It keeps an assignment whole if its parts read the same bits.
//
// # Symmetry and views
//
// [Machine.Least] and [Machine.Representative] find one image of a state under a symmetry
// group. A [View] masks variables, and [Machine.Component] computes the other parts of a view.
//
// # Giving up
//
// A Machine gives up on a state if an evaluation fails, a value does not fit the layout,
// or it reaches a construct that was not compiled. The caller then evaluates the whole
// state with package eval, which reports any error. The operations may evaluate more than
// package eval does, but never less, so a Machine that does not give up has missed no error.
//
// Giving up is final. Only type attempt records it, and no operation can clear it. An
// operation that can do without a result, such as a filter, computes it in a nested attempt.
//
// # Testing
//
// Package compilertest has two test modes. Its audit compares each state's successors, property
// values and errors with those of package eval, under every [Form] of layout. Its fault
// injection makes lookups, writes and dictionaries give up at random (see [Faults]), and
// switches a search or simulation between compiled code and package eval at random.
package compiler
