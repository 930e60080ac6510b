package store

// This file holds a hash table of fingerprints with linear probing.
//
// The highest byte of a fingerprint selects a segment of the table, and probing stays within that
// segment. A slot therefore has room for the other bytes and a mark. With LeastRule, the mark of a
// state in the open level is printTable.fresh plus the state's rule. All other marks are lower.

import (
	"math"
	"math/bits"
	"unsafe"

	"mc/explorer/internal/mem"
)

const (
	printMarkBits = 8
	printMarkMask = 1<<printMarkBits - 1
	printSegments = 1 << printMarkBits

	// printSlack is the number of slots that a segment has beyond 7/6 of its share of the
	// fingerprints. The room then exceeds that share by eight standard deviations.
	printSlack = 96

	// secondSeed distinguishes the two halves of a 128-bit fingerprint.
	secondSeed = 0x5bd1e9955bd1e995
)

// printTable is a set of fingerprints. The first word of a slot is 0 only if the slot is empty.
type printTable struct {
	words        int // of a slot
	seed         uint64
	table        []uint64
	slots, count uint64
	fresh        uint64 // the lowest mark of the open level
}

func (t *printTable) bytes() uint64 {
	if t == nil {
		return 0
	}
	return 8 * uint64(len(t.table))
}

// omission returns the probability that two of the keys have the same fingerprint of the given bits.
func omission(keys uint64, width int) float64 {
	n := float64(keys)
	return -math.Expm1(-n * max(0, n-1) / 2 * math.Pow(2, -float64(width)))
}

// segment returns a segment of the table, and the home in it of a slot with the given first word.
func (t *printTable) segment(i, first uint64) (segment []uint64, home int) {
	slot, _ := bits.Mul64(first&^printMarkMask, t.slots/printSegments)
	size := len(t.table) / printSegments
	return t.table[int(i)*size:][:size], int(slot) * t.words
}

// addAll adds the fingerprints of n keys in order. It passes each key's slot to visit.
func (t *printTable) addAll(n uint64, key func(i uint64) []uint64, visit func(i uint64, slot *uint64, known bool)) error {
	var batch [BatchSize]struct {
		segment     []uint64
		home        int
		first, last uint64
	}
	for from := uint64(0); from < n; from += BatchSize {
		prints := batch[:min(BatchSize, n-from)]
		for i := range prints {
			p, k := &prints[i], key(from+uint64(i))
			hash := Hash(k, t.seed)
			if p.first = max(hash<<printMarkBits, 1<<printMarkBits); t.words == 2 {
				p.last = Hash(k, t.seed^secondSeed)
			}
			p.segment, p.home = t.segment(hash>>(64-printMarkBits), p.first)
			prefetch(unsafe.Pointer(&p.segment[p.home]))
			prefetch(unsafe.Pointer(&p.segment[min(p.home+8, len(p.segment)-1)]))
		}
		for i := range prints {
			p := &prints[i]
			slot, known := t.add(p.segment, p.home, p.first, p.last)
			if slot == nil {
				return ErrFull
			} else if !known {
				t.count++
			}
			visit(from+uint64(i), slot, known)
		}
	}
	return nil
}

// add returns the slot of a fingerprint, or nil if the segment is full. The last word counts only in a slot of two words.
func (t *printTable) add(segment []uint64, home int, first, last uint64) (slot *uint64, known bool) {
	for at, wide := home, t.words == 2; ; {
		switch word := segment[at]; {
		case word == 0:
			segment[at+t.words-1], segment[at] = last, first
			return &segment[at], false
		case word^first <= printMarkMask && (!wide || segment[at+1] == last):
			return &segment[at], true
		}
		if at += t.words; at == len(segment) {
			at = 0
		}
		if at == home {
			return nil, false
		}
	}
}

// age begins the marks of the next level. When the marks run out, it clears them all.
func (t *printTable) age(rules uint64) {
	if t.fresh += rules; t.fresh+rules <= printMarkMask+1 {
		return
	}
	t.fresh = 1
	for at := 0; at < len(t.table); at += t.words {
		t.table[at] &^= printMarkMask
	}
}

// resize enlarges the table one segment at a time, so the old table shrinks while the new one fills.
func (t *printTable) resize(slots uint64) error {
	slots = (slots + printSegments - 1) &^ (printSegments - 1)
	table, err := mem.Words(int(slots) * t.words)
	if err != nil {
		return err
	}
	old, size, kept := t.table, len(t.table)/printSegments, 0
	t.table, t.slots = table, slots
	for i := range printSegments {
		for at := i * size; at < (i+1)*size; at += t.words {
			if first := old[at]; first != 0 {
				segment, home := t.segment(uint64(i), first)
				t.add(segment, home, first, old[at+t.words-1])
			}
		}
		const stretch = 1 << 16 // words
		if end := (i + 1) * size; end-kept >= stretch {
			mem.Forget(old[:end]) // The kernel could turn a page that remained between two stretches into a huge page.
			kept = end
		}
	}
	mem.Free(old)
	return nil
}
