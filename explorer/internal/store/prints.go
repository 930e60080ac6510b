package store

// This file holds a hash table of fingerprints with linear probing.
//
// The highest byte of a fingerprint selects a segment of the table, and probing stays within that
// segment. A slot therefore has room for the other bytes and a mark. With LeastRule, the mark of a
// state in the open level is printTable.fresh plus the state's rule. All other marks are lower.
//
// Several goroutines may add fingerprints at once, if their keys are distinct.

import (
	"math"
	"math/bits"
	"sync/atomic"
	"unsafe"

	"mc/explorer/internal/mem"
	"mc/internal/base/parallel"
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

	// pieceWords is the size of the pieces into which the workers divide a pass over a table or a buffer.
	pieceWords = 1 << 13
)

// printTable is a set of fingerprints. The first word of a slot is 0 only if the slot is empty.
type printTable struct {
	words   int // of a slot
	workers int
	seed    uint64
	table   []uint64
	slots   uint64
	fresh   uint64 // the lowest mark of the open level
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

// addAll adds the fingerprints of the keys with the numbers of p, each with its mark if it is new.
// It passes the slot of each known fingerprint to known.
func (t *printTable) addAll(p Portion, key func(i uint64) (_ []uint64, mark uint64), known func(i uint64, slot *uint64)) error {
	var batch [BatchSize]struct {
		segment     []uint64
		home        int
		first, last uint64
	}
	for from := p.From; from < p.To; from += BatchSize {
		prints := batch[:min(BatchSize, p.To-from)]
		for i := range prints {
			p := &prints[i]
			k, mark := key(from + uint64(i))
			hash := Hash(k, t.seed)
			if p.first = max(hash<<printMarkBits, 1<<printMarkBits) | mark; t.words == 2 {
				p.last = Hash(k, t.seed^secondSeed)
			}
			p.segment, p.home = t.segment(hash>>(64-printMarkBits), p.first)
			prefetch(unsafe.Pointer(&p.segment[p.home]))
			prefetch(unsafe.Pointer(&p.segment[min(p.home+8, len(p.segment)-1)]))
		}
		for i := range prints {
			p := &prints[i]
			if slot, isKnown := t.add(p.segment, p.home, p.first, p.last); slot == nil {
				return ErrFull
			} else if isKnown {
				known(from+uint64(i), slot)
			}
		}
	}
	return nil
}

// add returns the slot of a fingerprint, or nil if the segment is full. The last word counts only in a slot of two words.
func (t *printTable) add(segment []uint64, home int, first, last uint64) (slot *uint64, known bool) {
	for at, wide := home, t.words == 2; ; {
		switch word := atomic.LoadUint64(&segment[at]); {
		case word == 0 && t.workers <= 1:
			segment[at+t.words-1], segment[at] = last, first
			return &segment[at], false
		case word == 0:
			if !atomic.CompareAndSwapUint64(&segment[at], 0, first) {
				continue
			}
			if wide { // A goroutine that reads this word too early has another key anyway.
				atomic.StoreUint64(&segment[at+1], last)
			}
			return &segment[at], false
		case word^first <= printMarkMask && (!wide || atomic.LoadUint64(&segment[at+1]) == last):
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
	inPieces(t.workers, t.table, func(_ int, piece []uint64) {
		for at := 0; at < len(piece); at += t.words {
			piece[at] &^= printMarkMask
		}
	})
}

// resize enlarges the table one stretch at a time, so the old table shrinks while the new one fills.
// If the spare bytes allow it, a stretch has a huge page for each worker to fill.
func (t *printTable) resize(slots, spare uint64) error {
	const leastStretch, hugePage = 1 << 16, 1 << 18 // words
	slots = (slots + printSegments - 1) &^ (printSegments - 1)
	table, err := mem.Words(int(slots) * t.words)
	if err != nil {
		return err
	}
	old, size := t.table, len(t.table)/printSegments
	t.table, t.slots = table, slots
	stretch := max(leastStretch, int(min(uint64(max(0, t.workers-1))*hugePage, spare/32))&^1)
	for from := 0; from < len(old); from += stretch {
		end := min(from+stretch, len(old))
		inPieces(t.workers, old[from:end], func(offset int, piece []uint64) { t.reenter(piece, from+offset, size) })
		if end < len(old) {
			mem.Forget(old[:end]) // The kernel could turn a page that remained between two stretches into a huge page.
		}
	}
	mem.Free(old)
	return nil
}

// reenter adds the fingerprints in a piece of an old table, whose segments have the given size.
func (t *printTable) reenter(piece []uint64, offset, size int) {
	for len(piece) > 0 {
		i, n := uint64(offset/size), min(len(piece), size-offset%size)
		for at := 0; at < n; at += t.words {
			if first := piece[at]; first != 0 {
				segment, home := t.segment(i, first)
				t.add(segment, home, first, piece[at+t.words-1])
			}
		}
		piece, offset = piece[n:], offset+n
	}
}

// inPieces divides a pass over a table among workers.
func inPieces(workers int, table []uint64, do func(offset int, piece []uint64)) {
	_ = parallel.Ranges(workers, uint64(len(table)), pieceWords, func(_ int, from, to uint64) error {
		do(int(from), table[from:to])
		return nil
	})
}
