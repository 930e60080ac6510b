// Package store keeps the states that a search has seen, exactly: packed
// states lie in a flat, append-only arena, which is also the frontier, and a
// hash table of 8-byte slots finds them. No state can be taken for another.
//
// A slot holds the state's number, a tag of its hash, the rule that the state
// is credited to, and how many lines it lies from its home line. The high
// bits of the hash, times the number of lines, are the home line: so a table
// can have any size. The tag is the low end of those bits, so line and tag
// together tell where the state belongs in a table of another size: growing is
// one pass that reads no states and keeps their order, and the pages of the
// old table are given back while the new one fills.
//
// Ranked is the set of a breadth-first search. It keeps states in the order of a single-threaded
// search, although any number of goroutines may insert at once, each through its own RankedWriter.
// It can also keep only fingerprints in memory (ranked_hashed.go), or store the common parts of
// states once (interned.go). Numbered is the set of a search without levels.
//
// # Exact store
//
// Each bucket fills one cache line with eight 64-bit slots. A slot contains:
//
//   - 34 bits: the index of the state in the arena
//   - 7 bits: the action that the state is credited to
//   - 2 bits: the distance from the bucket that the state hashes to
//   - 21 bits: part of the state's hash
//
// A lookup reads a state from the arena only if the hash bits in its slot match. A worker
// prefetches the buckets of a batch, then prefetches the stored states that might be
// duplicates, and finally inserts the new states by compare-and-swap. With LeastRule, the
// slot records the least action that discovers the state in its level, regardless of thread timing.
//
// The table must grow when it is 7/8 full. Growing pauses all workers.
package store
