// Package memo remembers computed values within a limit on memory.
package memo

import "cmp"

// DefaultLimit is the limit of a Map that sets none, in bytes.
const DefaultLimit = 8 << 20

// entryBytes estimates what an entry costs in addition to the data that it refers to.
const entryBytes = 96

// Map is a cache that empties itself when it is full. The zero Map is ready to use.
type Map[K comparable, V any] struct {
	Limit int // in bytes; zero means DefaultLimit

	entries map[K]V
	bytes   int
}

// Get returns the value of a key, if the Map still has it.
func (m *Map[K, V]) Get(key K) (value V, ok bool) {
	value, ok = m.entries[key]
	return value, ok
}

// Put adds an entry whose key and value refer to the given number of bytes.
// It ignores an entry that would displace too many others.
func (m *Map[K, V]) Put(key K, value V, bytes int) {
	limit := cmp.Or(m.Limit, DefaultLimit)
	if bytes += entryBytes; bytes > limit/256 {
		return
	}
	if m.bytes+bytes > limit {
		m.Clear()
	}
	if m.entries == nil {
		m.entries = map[K]V{}
	}
	m.entries[key] = value
	m.bytes += bytes
}

// Clear removes all entries.
func (m *Map[K, V]) Clear() {
	clear(m.entries)
	m.bytes = 0
}
