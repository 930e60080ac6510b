package compiler

import (
	"math/bits"
	"slices"
)

const (
	maxKeyWords  = 6
	occupied     = 1 << 63 // marks the first word of an entry
	firstEntries = 8
	// freeEntries is the size up to which a table grows whether or not it has hits.
	freeEntries = 1 << 9
	maxEntries  = 1 << 17
	maxStrikes  = 12
)

// A lookup maps the bits of a region to some words. Each Machine has its own table for it.
type lookup struct {
	first, second keyPart // of a key of one word; the others are in parts
	parts         []keyPart
	id            int // in Machine.tables
	keySize       int // in words; 0 if the region is too large for a key
	stride        int // the words of a key and its result
	// fill computes a result, which is zero on entry. It may give up.
	fill func(m *Machine, result []uint64)
	// cheap is set if fill usually costs little more than a lookup. A table then needs many
	// hits, unless fill turns out to need the evaluator.
	cheap bool
	reads region // the bits of the key
}

// A keyPart moves bits of a register to a word of a key.
type keyPart struct {
	mask                   uint64
	register, rotate, word uint8
}

func (p *keyPart) of(m *Machine) uint64 {
	return bits.RotateLeft64(m.registers[p.register]&p.mask, int(p.rotate))
}

// A table is a hash table with linear probing. It is emptied when it is full and may not grow.
type table struct {
	entries []uint64
	mask    uint64 // the number of entries, less 1
	hits    int64  // since the table last grew or was emptied
	count   int32
	bypass  int32 // the number of lookups that ignore the table
	strikes uint8
	// evaluations counts the calls of the evaluator for the misses, in the same period as hits.
	evaluations uint32
}

// noEntries is the content of a table that has never had an entry.
var noEntries = make([]uint64, maxKeyWords+maxImageWords)

// newLookup returns a lookup for an operation. Its results have the given number of words.
func (p *Program) newLookup(key region, words int, fill func(*Machine, []uint64)) lookup {
	l := p.newConversion(key, words, fill)
	if faults := p.layout.faults; faults.Lookups > 0 {
		return faults.inject(l)
	}
	return l
}

// newConversion is newLookup for a change of encoding, which never gives up.
func (p *Program) newConversion(key region, words int, fill func(*Machine, []uint64)) lookup {
	l := lookup{id: int(p.lookups.Add(1)) - 1, fill: fill, reads: key}
	used := []uint64{occupied}
	for pending := slices.Clone(key); len(pending) > 0; pending = pending[1:] {
		part := pending[0]
		placed, ok := placeBits(used, part)
		if count := bits.OnesCount64(part.mask); !ok && count > 1 && len(l.parts)+len(pending) < len(key)+2 && count <= bits.OnesCount64(^used[len(used)-1]) {
			middle := (bits.TrailingZeros64(part.mask) + bits.Len64(part.mask)) / 2
			low := part.mask & (1<<middle - 1)
			pending = append(pending, bitMask{part.register, low}, bitMask{part.register, part.mask &^ low})
			continue
		} else if !ok {
			placed, used = keyPart{part.mask, part.register, 0, uint8(len(used))}, append(used, 0)
		}
		used[placed.word] |= bits.RotateLeft64(placed.mask, int(placed.rotate))
		l.parts = append(l.parts, placed)
	}
	if l.keySize = len(used); l.keySize > maxKeyWords {
		l.keySize, l.parts = 0, nil
	}
	padded := append(l.parts, keyPart{}, keyPart{})
	l.first, l.second, l.parts = padded[0], padded[1], l.parts[min(2, len(l.parts)):]
	l.stride = l.keySize + words
	return l
}

// placeBits finds unused bits of a key for a part of a region.
func placeBits(used []uint64, part bitMask) (keyPart, bool) {
	for word, taken := range used {
		for i := range 64 {
			if rotate := (i - bits.TrailingZeros64(part.mask)) & 63; bits.RotateLeft64(part.mask, rotate)&taken == 0 {
				return keyPart{part.mask, part.register, uint8(rotate), uint8(word)}, true
			}
		}
	}
	return keyPart{}, false
}

// word returns a result of one word.
func (l *lookup) word(m *Machine) uint64 {
	if l.keySize == 1 {
		key := occupied | l.first.of(m) | l.second.of(m)
		for i := range l.parts {
			key |= l.parts[i].of(m)
		}
		t := &m.tables[l.id]
		for i := key * golden >> 40; ; i++ {
			at := i & t.mask * 2
			if found := t.entries[at]; found == key {
				t.hits++
				return t.entries[at+1]
			} else if found == 0 {
				break
			}
		}
	}
	return l.find(m)[0]
}

// words returns a result, which is valid until the next lookup.
func (l *lookup) words(m *Machine) []uint64 {
	if l.keySize == 1 {
		key := occupied | l.first.of(m) | l.second.of(m)
		for i := range l.parts {
			key |= l.parts[i].of(m)
		}
		t := &m.tables[l.id]
		for i := key * golden >> 40; ; i++ {
			at := int(i&t.mask) * l.stride
			if found := t.entries[at]; found == key {
				t.hits++
				return t.entries[at+1 : at+l.stride]
			} else if found == 0 {
				break
			}
		}
	}
	return l.find(m)
}

// find is words for a key of any size, and for a key that the table lacks.
func (l *lookup) find(m *Machine) []uint64 {
	if t := &m.tables[l.id]; t.bypass > 0 { // The table is empty.
		t.bypass--
		return l.compute(m)
	}
	buffer := [maxKeyWords]uint64{occupied}
	key := buffer[:l.keySize]
	buffer[l.first.word] |= l.first.of(m)
	buffer[l.second.word] |= l.second.of(m)
	for _, p := range l.parts {
		key[p.word] |= p.of(m)
	}
	if t := &m.tables[l.id]; len(key) > 1 {
		if entry := t.entry(key, l.stride); entry[0] != 0 {
			t.hits++
			return entry[len(key):]
		}
	}
	before := m.evaluations
	result := l.compute(m)
	m.tables[l.id].evaluations += m.evaluations - before
	if t := &m.tables[l.id]; !m.failed() && len(key) > 0 && (t.hasRoom() || l.makeRoom(m, t)) {
		entry := t.entry(key, l.stride)
		copy(entry[copy(entry, key):], result)
		t.count++
	}
	return result
}

// compute returns a result without the table.
func (l *lookup) compute(m *Machine) []uint64 {
	if m.failed() {
		return noEntries[:l.stride-l.keySize]
	}
	result := m.reserve(l.stride - l.keySize)
	l.fill(m, result)
	m.release(result)
	return result
}

// hasRoom keeps a small table so sparse that most keys are in their first entry.
func (t *table) hasRoom() bool {
	if t.mask < freeEntries {
		return 4*uint64(t.count) < t.mask
	}
	return 2*uint64(t.count) < t.mask
}

// entry returns the entry in which key is or belongs.
func (t *table) entry(key []uint64, stride int) []uint64 {
	hash := key[0] * golden
	for _, word := range key[1:] {
		hash = (hash>>29 ^ hash ^ word) * golden
	}
probing:
	for i := hash >> 40; ; i++ {
		entry := t.entries[int(i&t.mask)*stride:][:stride]
		for k := 0; entry[0] != 0 && k < len(key); k++ {
			if entry[k] != key[k] {
				continue probing
			}
		}
		return entry
	}
}

// makeRoom enlarges or empties a full table. It reports false if the table is not worth its cost.
func (l *lookup) makeRoom(m *Machine, t *table) bool {
	size, hits, misses := int(t.mask+1), t.hits, int64(t.count)/2
	cheap := l.cheap && 2*int64(t.evaluations) < misses
	t.hits, t.evaluations = 0, 0
	limit, pays := maxEntries, 4*hits > misses
	if cheap {
		limit, pays = maxEntries/16, hits > misses
	}
	isFree := size < freeEntries && l.stride < 16 || size < freeEntries/16
	switch growth := 8 * max(size, firstEntries) * l.stride; {
	case isFree || pays && size < limit && m.tableBytes+growth <= m.program.tableBudget && m.program.terms.ReserveCache(growth):
		old := t.entries
		size = max(firstEntries, 2*size)
		t.entries, t.mask, t.strikes = make([]uint64, size*l.stride), uint64(size-1), t.strikes/2
		for i := 0; i < len(old) && t.count > 0; i += l.stride {
			if entry := old[i:][:l.stride]; entry[0] != 0 {
				copy(t.entry(entry[:l.keySize], l.stride), entry)
			}
		}
		if m.tableBytes += growth; isFree {
			m.freeBytes += growth
		}
		return true
	case !pays:
		t.strikes = min(t.strikes+1, maxStrikes)
		t.bypass = 64 << t.strikes
	}
	t.empty()
	return pays
}

func (t *table) empty() {
	if t.count > 0 { // Otherwise the entries may be noEntries, which all machines share.
		clear(t.entries)
	}
	t.count = 0
}
