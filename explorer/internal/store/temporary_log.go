package store

// This file holds the log of a set with fingerprints.

import (
	"os"
	"slices"
	"sync"
	"unsafe"

	"mc/explorer/internal/parts"
	"mc/internal/base/parallel"
)

// tailWords is the size from which records are worth a write to a temporaryLog's file.
const tailWords = 1 << 15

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

// appendPieces appends pieces with the given numbers of records. Workers call fill for several pieces at once.
func (l *temporaryLog) appendPieces(workers int, sizes []int, fill func(worker, piece int, records []uint64) error) error {
	if len(sizes) == 1 && len(l.tail) < tailWords {
		at, words := len(l.tail), sizes[0]*l.words
		l.tail = slices.Grow(l.tail, words)[:at+words]
		err := fill(0, 0, l.tail[at:])
		if err != nil {
			l.tail = l.tail[:at]
		}
		return err
	}
	if err := l.flush(); err != nil {
		return err
	}
	starts, end := make([]uint64, len(sizes)), l.written
	for piece, size := range sizes {
		starts[piece], end = end, end+uint64(size)
	}
	err := parallel.Do(workers, len(sizes), func(worker, piece int) error {
		buf, words := recordBuffers.Get().(*[]uint64), sizes[piece]*l.words
		defer recordBuffers.Put(buf)
		*buf = slices.Grow((*buf)[:0], words)[:words]
		if err := fill(worker, piece, *buf); err != nil {
			return err
		}
		return l.write(starts[piece], *buf)
	})
	if err == nil {
		l.written = end
	}
	return err
}

// flush moves the tail to the file.
func (l *temporaryLog) flush() error {
	err := l.write(l.written, l.tail)
	if err == nil {
		l.written, l.tail = l.len(), l.tail[:0]
	}
	return err
}

func (l *temporaryLog) write(position uint64, records []uint64) error {
	_, err := l.file.WriteAt(asBytes(records), int64(position)*int64(8*l.words))
	return err
}

var recordBuffers = sync.Pool{New: func() any { return new([]uint64) }}

func (l *temporaryLog) visit(p Portion, do func(record []uint64)) error {
	buf, n := recordBuffers.Get().(*[]uint64), int(p.To-p.From)*l.words
	defer recordBuffers.Put(buf)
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
