package store

// This file makes a Ranked set keep only the fingerprints of its keys in memory.
//
// Such a set is external from the start. Its log is a temporary file, and its buffer is small.
// Where an exact set reads the log to find the duplicates in the buffer, it asks a table of
// fingerprints. The log has every state, so the table can be rebuilt for another encoding.

import (
	"fmt"
	"os"
	"slices"
	"sync"
	"unsafe"

	"mc/explorer/internal/parts"
)

// hashedBufferBytes is the size at which the buffer of a set with fingerprints spills.
const hashedBufferBytes = 8 << 20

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
	r.prints, r.temporaryDir = &printTable{words: width / 64, seed: o.Seed, fresh: 1}, dir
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
	t := r.prints
	return t.addAll(r.top(), func(number uint64) []uint64 { return r.buffered(number)[:r.keyWords] }, func(number uint64, slot *uint64, known bool) {
		link := r.links.at(number)
		if had, mark := *slot&printMarkMask, t.fresh+*link&ruleMask; r.opt.LeastRule && !known {
			*slot |= mark
		} else if had > mark { // The state is in the open level, and has a higher rule.
			*slot -= had - mark
			r.created[had-t.fresh]--
			r.created[mark-t.fresh]++
		}
		if known {
			*link = duplicate
		}
	})
}

// reservePrints makes room for more fingerprints. Near the memory limit, the table grows in small steps.
func (r *Ranked) reservePrints(more uint64) error {
	t := r.prints
	needed := (t.count+more)/6*7 + printSegments*printSlack
	if needed <= t.slots {
		return nil
	}
	slots := max(grown(t.slots), firstSlots)
	// A table that leaves no room for a full buffer would end the search early.
	if most := r.opt.Memory - min(r.opt.Memory/8, 4*hashedBufferBytes); most > 0 {
		slots = min(slots, t.slots+(most-min(most, t.bytes()+r.side.bytes()))/uint64(8*t.words))
	}
	return t.resize(max(slots, needed, t.slots+t.slots/64))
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

var readBuffers = sync.Pool{New: func() any { return new([]uint64) }}

func (l *temporaryLog) visit(p Portion, do func(record []uint64)) error {
	buf, n := readBuffers.Get().(*[]uint64), int(p.To-p.From)*l.words
	defer readBuffers.Put(buf)
	*buf = slices.Grow((*buf)[:0], n)
	records := (*buf)[:n]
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
