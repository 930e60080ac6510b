package store

// This file makes a Ranked set keep only the fingerprints of its keys in memory.
//
// Such a set is external from the start. Its log is a temporary file, and its buffer is small.
// Where an exact set reads the log to find the duplicates in the buffer, it asks a table of
// fingerprints. The log has every state, so the table can be rebuilt for another encoding.

import (
	"cmp"
	"fmt"
	"math"
	"sync/atomic"

	"mc/internal/base/parallel"
)

// hashedBufferBytes is the usual size at which the buffer of a set with fingerprints spills.
const hashedBufferBytes = 8 << 20

// spillBytes returns the size at which the buffer spills. Each spill stops and wakes all workers, so many
// workers get a larger buffer. It stays within the slack that they have beyond the memory of one worker.
func (r *Ranked) spillBytes() uint64 {
	const workerBytes, maxBytes = 2 << 20, 64 << 20
	memory := cmp.Or(r.opt.Memory, math.MaxUint64)
	return max(min(hashedBufferBytes, memory/32), min(workerBytes*uint64(r.opt.Workers), maxBytes, memory/100))
}

// NoPlace reports that a set with fingerprints cannot create its file.
type NoPlace struct {
	Dir string // as it was given; may be ""
	Err error
}

func (e *NoPlace) Error() string {
	return fmt.Sprintf("store: cannot create the fingerprint store's files: %v; choose another directory", e.Err)
}

func (e *NoPlace) Unwrap() error { return e.Err }

// NewHashedRanked returns an empty set with fingerprints of 64 or 128 bits. Its temporary
// file is in dir, or in the system's directory for such files. The set cannot be saved.
func NewHashedRanked(o RankedOptions, width int, dir string) (*Ranked, error) {
	const overlap = 3 << 20 // While the table grows, a huge page of the new one coexists with the rest of the old one.
	o.Memory -= min(o.Memory/10, overlap)
	r, err := NewRanked(o)
	if err != nil {
		return nil, err
	}
	r.prints, r.temporaryDir = &printTable{words: width / 64, workers: o.Workers, seed: o.Seed, fresh: 1}, dir
	log, err := r.newLog()
	if err != nil {
		r.Free()
		return nil, err
	}
	r.log = log
	r.external.Store(true)
	return r, nil
}

// pieceRecords returns the number of records that a worker takes at a time.
func (r *Ranked) pieceRecords() uint64 { return uint64(max(BatchSize, pieceWords/r.stride)) }

// appendUnseen moves the records of the buffer whose fingerprints are new to the log, in their order.
// The workers first add the fingerprints, which tells each piece of the buffer its place in the log.
func (r *Ranked) appendUnseen() error {
	top, size := r.top(), r.pieceRecords()
	if top == 0 {
		return nil
	}
	if err := r.reservePrints(r.log.len() + top); err != nil {
		return err
	}
	unseen := make([]int, (top+size-1)/size)
	err := parallel.Ranges(r.opt.Workers, top, size, func(_ int, from, to uint64) (err error) {
		unseen[from/size], err = r.markSeen(Portion{from, to})
		return err
	})
	if err != nil {
		return err
	}
	return r.log.(*temporaryLog).appendPieces(r.opt.Workers, unseen, func(_, piece int, records []uint64) error {
		for number := uint64(piece) * size; len(records) > 0; number++ {
			if *r.links.at(number) != duplicate {
				r.logged(number, records[:r.stride])
				records = records[r.stride:]
			}
		}
		return nil
	})
}

// markSeen marks the records of p whose fingerprints are known. It adds and credits the others, and returns their number.
func (r *Ranked) markSeen(p Portion) (unseen int, err error) {
	t, created := r.prints, make([]int64, len(r.created))
	markOf := func(number uint64) uint64 {
		if !r.opt.LeastRule {
			return 0
		}
		return t.fresh + *r.links.at(number)&ruleMask
	}
	key := func(number uint64) ([]uint64, uint64) { return r.buffered(number)[:r.keyWords], markOf(number) }
	err = t.addAll(p, key, func(number uint64, slot *uint64) {
		word, mark := atomic.LoadUint64(slot), markOf(number)
		if had := word & printMarkMask; had > mark { // The state is in the open level, and has a higher rule.
			atomic.StoreUint64(slot, word-had+mark)
			created[had-t.fresh]--
			created[mark-t.fresh]++
		}
		*r.links.at(number) = duplicate
	})
	if err != nil {
		return 0, err
	}
	for number := p.From; number < p.To; number++ {
		if link := *r.links.at(number); link != duplicate {
			credit(created, link)
			unseen++
		}
	}
	for rule, n := range created {
		if n != 0 {
			atomic.AddInt64(&r.created[rule], n)
		}
	}
	return unseen, nil
}

// convertHashed converts a log that has another layout, and computes the fingerprints of the new keys.
func (r *Ranked) convertHashed(from recordLayout, newConverter func() Converter) error {
	const leastShare = 4096 // states that repay a goroutine
	old, n, size := r.log, r.log.len(), r.pieceRecords()
	conversions := make([]conversion, max(1, min(uint64(r.opt.Workers), n/leastShare)))
	for i := range conversions {
		conversions[i] = conversion{from: from, to: r.recordLayout, convert: newConverter()}
	}
	var sizes []int
	for first := uint64(0); first < n; first += size {
		sizes = append(sizes, int(min(size, n-first)))
	}
	inPieces(r.opt.Workers, r.prints.table, func(_ int, piece []uint64) { clear(piece) })
	log, err := newTemporaryLog(r.stride, r.temporaryDir)
	if err != nil {
		return err
	}
	err = log.appendPieces(len(conversions), sizes, func(worker, piece int, records []uint64) error {
		first, count := uint64(piece)*size, uint64(sizes[piece])
		converted, err := conversions[worker].read(old, Portion{first, first + count})
		if err != nil {
			return err
		}
		copy(records, converted)
		key := func(i uint64) ([]uint64, uint64) { return records[int(i)*r.stride:][:r.keyWords], 0 }
		return r.prints.addAll(Portion{To: count}, key, func(uint64, *uint64) {})
	})
	if err != nil {
		log.close()
		return err
	}
	old.close()
	r.log = log
	return nil
}

// reservePrints makes room for the given number of fingerprints. Near the memory limit, the table grows in small steps.
func (r *Ranked) reservePrints(total uint64) error {
	t := r.prints
	needed := total/6*7 + printSegments*printSlack
	if needed <= t.slots {
		return nil
	}
	slots := max(grown(t.slots), firstSlots)
	// A table that leaves no room for a full buffer would end the search early.
	if most := r.opt.Memory - min(r.opt.Memory/8, 4*hashedBufferBytes); most > 0 {
		slots = min(slots, t.slots+(most-min(most, t.bytes()+r.otherBytes()))/uint64(8*t.words))
	}
	slots = max(slots, needed, t.slots+t.slots/64)
	memory, used := cmp.Or(r.opt.Memory, math.MaxUint64), r.Bytes()+(slots-t.slots)*uint64(8*t.words)
	return t.resize(slots, memory-min(memory, used))
}

// recycleBuffer is dropBuffer for a buffer that will soon be needed again.
func (r *Ranked) recycleBuffer() error {
	defer r.account()
	if e := r.buffer; e.size <= 8*slotsFor(r.top()+r.scratch.reserved.Load()) {
		inPieces(r.opt.Workers, e.table, func(_ int, piece []uint64) { clear(piece) })
		r.tableChanged()
	} else if err := r.emptyTable(slotsFor(r.scratch.reserved.Load())); err != nil {
		return err
	}
	r.buffer.arena.next.Store(0)
	r.reenterScratch()
	return nil
}
