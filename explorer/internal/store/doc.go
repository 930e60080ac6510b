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
// Any number of goroutines may insert at once, each through a Writer of its
// own. States go through a pipeline, in which the memory that they touch is
// fetched before it is needed; Flush empties it.
//
// Fingerprints keep hashes instead, Interned keeps states in parts, and
// Spilling moves an exact set to disk when memory is short: levels lie in
// segments, a level by itself or many small ones in one file (package parts).
// Ranked keeps states, or their fingerprints, in the order of a single-threaded search.
//
// # Exact store
//
// Each bucket fills one cache line with eight 64-bit slots. A slot contains:
//
//   - 34 bits: the index of the state in the arena
//   - 7 bits: the action that first reached the state
//   - 2 bits: the distance from the bucket that the state hashes to
//   - 21 bits: part of the state's hash
//
// A lookup reads a state from the arena only if the hash bits in its slot match. A worker
// prefetches the buckets of a batch, then prefetches the stored states that might be
// duplicates, and finally inserts the new states by compare-and-swap. If several actions
// discover a state at the same depth, the slot records the action declared first,
// regardless of thread timing.
//
// The table must grow when it is 7/8 full. Growing pauses all workers, so the engine tries
// to make enough room before each level starts.
//
// # Fingerprint stores
//
// A slot is 64 bits wide, so reading it takes one memory access. It contains:
//
//   - 50 bits: part of the fingerprint (the slot's position implies the rest)
//   - 6 bits: the number of full buckets skipped during insertion
//   - 8 bits: the state's depth and the action that reached it, for coverage statistics
//
// When a bucket is full, the store picks another by double hashing, so that full buckets do
// not cluster. With 128-bit fingerprints, a separate array holds the extra 64 bits.
//
// # Files on disk
//
// Every level adds files, so beyond depth 32 the engine combines older files in groups of
// eight. A merge opens at most half as many files as the process may have open. A file
// consists of blocks of 1,024 states, and its index lets a merge skip irrelevant blocks
// (see package runs). To save CPU time in small searches, the first 512 MiB of temporary
// files stay uncompressed.
package store
