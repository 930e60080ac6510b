package store

// This file makes a Ranked set keep only the fingerprints of its keys in memory.
//
// Such a set is external from the start. Its log is a temporary file, and its buffer is small.
// Where an exact set reads the log to find the duplicates in the buffer, it asks a table of
// fingerprints. The log has every state, so the table can be rebuilt for another encoding.

import (
	"math/bits"
	"os"
	"slices"
	"unsafe"

	"mc/explorer/internal/mem"
	"mc/explorer/internal/parts"
)

// hashedBufferBytes is the size at which the buffer of a set with fingerprints spills.
const hashedBufferBytes = 8 << 20

// NewHashedRanked returns an empty set with fingerprints of 64 or 128 bits. Its temporary
// file is in dir, or in the system's directory for such files. The set cannot be saved.
func NewHashedRanked(o RankedOptions, width int, dir string) (*Ranked, error) {
	r, err := NewRanked(o)
	if err != nil {
		return nil, err
	}
	r.prints, r.temporaryDir = &printTable{words: width / 64, seed: o.Seed}, dir
	log, err := r.newLog()
	if err != nil {
		r.Free()
		return nil, err
	}
	r.log = log
	r.external.Store(true)
	return r, nil
}

// markSeen marks the records of the buffer whose fingerprints are known, and adds the others.
func (r *Ranked) markSeen() error {
	if err := r.reservePrints(r.top()); err != nil {
		return err
	}
	r.prints.addAll(r.top(), func(number uint64) []uint64 { return r.buffered(number)[:r.keyWords] },
		func(number uint64) { *r.links.at(number) = duplicate })
	return nil
}

// reservePrints makes room for more fingerprints. Near the memory limit, the table grows in small steps.
func (r *Ranked) reservePrints(more uint64) error {
	t := r.prints
	needed := (t.count+more)/4*5 + 8
	if needed <= t.slots {
		return nil
	}
	slots := max(grown(t.slots), firstSlots)
	if most := r.opt.Memory; most > 0 {
		slots = min(slots, t.slots+(most-min(most, r.Bytes()))/uint64(8*t.words))
	}
	return t.resize(max(slots, needed, t.slots+t.slots/16))
}

// recycleBuffer is dropBuffer for a buffer that will soon be needed again.
func (r *Ranked) recycleBuffer() error {
	defer r.account()
	if e := r.buffer; e.size <= 8*slotsFor(r.top()+r.scratch.reserved.Load()) {
		clear(e.table)
		r.tableChanged()
	} else if err := r.emptyTable(slotsFor(r.scratch.reserved.Load())); err != nil {
		return err
	}
	r.buffer.arena.next.Store(0)
	r.reenterScratch()
	return nil
}

// printTable is a hash table of fingerprints with linear probing. It is at most four fifths full.
// The first word of a fingerprint is never 0.
type printTable struct {
	words        int // of a fingerprint
	seed         uint64
	table        []uint64
	slots, count uint64
}

func (t *printTable) bytes() uint64 {
	if t == nil {
		return 0
	}
	return 8 * uint64(len(t.table))
}

func (t *printTable) home(first uint64) int {
	slot, _ := bits.Mul64(first, t.slots)
	return int(slot) * t.words
}

// addAll adds the fingerprints of n keys in order, and reports those that were known.
func (t *printTable) addAll(n uint64, key func(i uint64) []uint64, known func(i uint64)) {
	var batch [BatchSize][2]uint64
	for from := uint64(0); from < n; from += BatchSize {
		prints := batch[:min(BatchSize, n-from)]
		for i := range prints {
			k := key(from + uint64(i))
			if prints[i][0] = max(1, Hash(k, t.seed)); t.words == 2 {
				prints[i][1] = Hash(k, t.seed^secondSeed)
			}
			prefetch(unsafe.Pointer(&t.table[t.home(prints[i][0])]))
		}
		for i, p := range prints {
			if t.add(p[0], p[t.words-1]) {
				t.count++
			} else {
				known(from + uint64(i))
			}
		}
	}
}

// add reports whether a fingerprint with the given first and last word is new.
func (t *printTable) add(first, last uint64) bool {
	for at := t.home(first); ; at += t.words {
		if at == len(t.table) {
			at = 0
		}
		if word := t.table[at]; word == 0 {
			t.table[at], t.table[at+t.words-1] = first, last
			return true
		} else if word == first && t.table[at+t.words-1] == last {
			return false
		}
	}
}

// resize keeps the order of the fingerprints, so the old table shrinks while the new one fills.
func (t *printTable) resize(slots uint64) error {
	const stretch = 1 << 18 // words
	table, err := mem.Words(int(slots) * t.words)
	if err != nil {
		return err
	}
	old := t.table
	t.table, t.slots = table, slots
	for some := range slices.Chunk(old, stretch) {
		for i := 0; i < len(some); i += t.words {
			if some[i] != 0 {
				t.add(some[i], some[i+t.words-1])
			}
		}
		mem.Forget(some)
	}
	mem.Free(old)
	return nil
}

// temporaryLog is a stateLog in one uncompressed file, which no other process will read.
type temporaryLog struct {
	file    *os.File
	words   int
	written uint64   // records
	tail    []uint64 // the later records
}

func newTemporaryLog(words int, dir string) (*temporaryLog, error) {
	if dir != "" {
		if err := os.MkdirAll(dir, 0o777); err != nil {
			return nil, &NoPlace{dir, err}
		}
	}
	file, err := os.CreateTemp(dir, "mc-states-")
	if err != nil {
		return nil, &NoPlace{dir, err}
	}
	_ = os.Remove(file.Name()) // Where an open file can be removed, even a crash leaves nothing behind.
	return &temporaryLog{file: file, words: words}, nil
}

func (l *temporaryLog) len() uint64 { return l.written + uint64(len(l.tail)/l.words) }

func (l *temporaryLog) close() []*parts.Part {
	l.file.Close()
	_ = os.Remove(l.file.Name())
	return nil
}

func (l *temporaryLog) append(records parts.Each) error {
	const tailWords = 1 << 15
	return records(func(record []uint64, _ uint64) error {
		if len(l.tail) >= tailWords {
			if _, err := l.file.WriteAt(asBytes(l.tail), int64(l.written)*int64(8*l.words)); err != nil {
				return err
			}
			l.written, l.tail = l.len(), l.tail[:0]
		}
		l.tail = append(l.tail, record...)
		return nil
	})
}

func (l *temporaryLog) visit(p Portion, do func(record []uint64)) error {
	records := make([]uint64, int(p.To-p.From)*l.words)
	err := l.read(p.From, records)
	for ; len(records) > 0 && err == nil; records = records[l.words:] {
		do(records[:l.words])
	}
	return err
}

func (l *temporaryLog) scan(_ int, do func(records []uint64) error) (err error) {
	buf := make([]uint64, parts.BlockRecords*l.words)
	for from := uint64(0); from < l.len() && err == nil; from += parts.BlockRecords {
		records := buf[:int(min(parts.BlockRecords, l.len()-from))*l.words]
		if err = l.read(from, records); err == nil {
			err = do(records)
		}
	}
	return err
}

// read fills records from the given position on.
func (l *temporaryLog) read(from uint64, records []uint64) (err error) {
	inFile := min(len(records), int(l.written-min(from, l.written))*l.words)
	if inFile > 0 {
		_, err = l.file.ReadAt(asBytes(records[:inFile]), int64(from)*int64(8*l.words))
	}
	copy(records[inFile:], l.tail[int(from-min(from, l.written))*l.words:])
	return err
}

func asBytes(words []uint64) []byte {
	return unsafe.Slice((*byte)(unsafe.Pointer(unsafe.SliceData(words))), 8*len(words))
}
