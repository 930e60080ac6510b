package shards

// This file stores the newest level of a search in sequential order, whose states refer
// to values that only one process knows.
//
// An expansion writes each successor to a block of states, which holds its own values, and
// a candidate to a sorted file of keys. The position of a successor locates it in the blocks,
// and ascends in the order in which one worker would generate the successors. A merge
// keeps the candidate with the least position for each new key, and lists those positions
// in files of their own. Older levels keep only keys and links to parents.
//
// The records of the files, in words:
//
//	Keys    fingerprint (2), position, first word of the parent's fingerprint, rule + 1
//	Order   position
//	Blocks  position of the block, the next 7 words of the block
//	levels  fingerprint (2), first word of the parent's fingerprint
//
// A block consists of its number of states and of 32-bit units (32 bits each), a Link for each
// state, and the units that transition.Codec wrote.

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"

	"mc/explorer/internal/parts"
	"mc/explorer/internal/runs"
	"mc/model/transition"
)

// RankedFormat is the version of the records and blocks.
const RankedFormat = 1

// Kind is the content of a part of a search in sequential order. Parts of levels have none.
type Kind string

// The kinds of parts.
const (
	Keys   Kind = "keys"
	Order  Kind = "order"
	Blocks Kind = "states"
)

var kindWords = map[Kind]int{Keys: 5, Order: 1, Blocks: blockRecordWords}

const (
	// LevelWords is Folder.Words in a search in sequential order.
	LevelWords       = 3
	fingerprintWords = 2
	blockRecordWords = 8

	// From its highest bit, a position consists of the task, the slice of that task, the
	// block and the index in the block. No state has position 0.
	sliceBits, blockBits, indexBits = 10, 22, 10

	// MaxSlices limits the slices of a task. A slice is the work that a goroutine takes at a time.
	MaxSlices = 1 << sliceBits

	blockUnits = 1 << 16 // A block ends with the state that reaches this size.
)

// OfKind returns the parts of one kind.
func OfKind(list []Part, kind Kind) []Part {
	return slices.DeleteFunc(slices.Clone(list), func(p Part) bool { return p.Kind != kind })
}

// of returns f for the files of one kind.
func (f Folder) of(kind Kind) Folder {
	f.Words = cmp.Or(kindWords[kind], f.Words)
	return f
}

// Link identifies a state of the frontier and its parent.
type Link struct {
	Key    uint64 // the first word of the state's fingerprint
	Parent uint64 // the position of the parent in the previous level
}

// FrontierWriter writes successors on behalf of one goroutine.
type FrontierWriter struct {
	files parts.Folder
	a     Attempt
	keys  *Gatherer
	out   *parts.Writer // nil until the first block
	err   error

	slices []uint32
	next   uint64   // the position of the next state
	links  []uint64 // of the open block
	units  []uint32
}

// NewFrontierWriter returns a writer that sorts candidates in the given number of bytes.
func (f Folder) NewFrontierWriter(a Attempt, bytes uint64) *FrontierWriter {
	return &FrontierWriter{files: f.of(Blocks).files(), a: a, keys: f.gatherKind(a, Keys, bytes)}
}

// Start begins a slice. A writer must take its slices in ascending order.
func (w *FrontierWriter) Start(slice int) {
	w.Flush()
	number := uint32(w.a.Task<<sliceBits | slice)
	w.slices, w.next = append(w.slices, number), uint64(number)<<(blockBits+indexBits)|1<<indexBits
}

// Next returns a position above those of the states so far, and below those of later slices.
func (w *FrontierWriter) Next() uint64 { return w.next }

// Add writes a successor of the state at position from, whose key starts with parentKey.
// The rule is -1 for a state that no rule is credited with.
func (w *FrontierWriter) Add(c transition.Codec, state []uint64, key [2]uint64, from, parentKey uint64, rule int) {
	w.keys.add([]uint64{key[0], key[1], w.next, parentKey, uint64(rule + 1)}, 0)
	w.links, w.units = append(w.links, key[0], from), c.Append(w.units, state)
	if w.next++; len(w.links) == 2<<indexBits || len(w.units) >= blockUnits {
		w.Flush()
	}
}

// AddExpanded writes the key of a state that needs no further visit.
func (w *FrontierWriter) AddExpanded(key [2]uint64, parentKey uint64) {
	w.keys.add([]uint64{key[0], key[1], 0, parentKey, 0}, 0)
}

// Flush ends the open block. The next state may use another Codec.
func (w *FrontierWriter) Flush() {
	if len(w.links) == 0 {
		return
	}
	position := (w.next - 1) >> indexBits << indexBits
	if w.next = position + 1<<indexBits; uint32(w.next) == 0 {
		w.err = errors.New("shards: a task produced too many states; use shorter tasks")
	}
	if w.out == nil && w.err == nil {
		w.out, w.err = w.files.Create(w.a.kind(string(Blocks)), parts.Saved{Sorted: true})
	}
	record, n := [blockRecordWords]uint64{position}, 1
	put := func(word uint64) {
		record[n] = word
		if n++; n == len(record) {
			if n = 1; w.err == nil {
				w.err = w.out.Add(record[:], 0)
			}
		}
	}
	put(uint64(len(w.links)/2) | uint64(len(w.units))<<32)
	for _, word := range w.links {
		put(word)
	}
	for units := append(w.units, 0); len(units) >= 2; units = units[2:] {
		put(uint64(units[0]) | uint64(units[1])<<32)
	}
	for n > 1 {
		put(0)
	}
	w.links, w.units = w.links[:0], w.units[:0]
}

// Bytes returns the memory of the candidates that are not written yet.
func (w *FrontierWriter) Bytes() uint64 { return w.keys.Bytes() }

// Err returns the first failure.
func (w *FrontierWriter) Err() error { return cmp.Or(w.err, w.keys.Err()) }

// End completes the files and returns them.
func (w *FrontierWriter) End() ([]Part, error) {
	w.Flush()
	list, err := w.keys.End()
	if err = cmp.Or(w.err, err); w.out == nil {
		return list, err
	}
	defer w.out.Abort()
	if err != nil {
		return nil, err
	}
	p, err := w.out.Close()
	if err != nil {
		return nil, err
	}
	kept, err := keep(&w.files, p)
	kept.Kind, kept.Slices, kept.First = Blocks, w.slices, nil
	return append(list, kept), err
}

// Positions returns the positions of a frontier that belong to a task, in ascending order.
func (f Folder) Positions(frontier []Part, task *Task) ([]uint64, error) {
	list, buf := make([]uint64, 0, task.States+task.States/8), parts.NewBuffer(1)
	open, err := f.Open(OfKind(frontier, Order))
	defer parts.Close(open)
	for i := 0; i < len(open) && err == nil; i++ {
		err = open[i].Visit(task.Lo, task.Hi, buf, func(record []uint64, _ uint64) { list = append(list, record[0]) })
	}
	slices.Sort(list)
	return list, err
}

// FrontierReader reads the states of a frontier on behalf of one goroutine. It is fast
// for ascending positions.
type FrontierReader struct {
	folder   Folder
	frontier []Part
	words    int // of a state

	part   *Part
	open   []*parts.Part
	buf    *parts.Buffer
	block  uint64 // the position of the decoded block, or 0
	data   []uint64
	units  []uint32
	states []uint64
}

// NewFrontierReader returns a reader of states with the given number of words.
func (f Folder) NewFrontierReader(frontier []Part, words int) *FrontierReader {
	return &FrontierReader{folder: f, frontier: frontier, words: words, buf: parts.NewBuffer(blockRecordWords)}
}

// Close closes the open file and forgets the decoded states. The reader can then be used
// with another Codec.
func (r *FrontierReader) Close() {
	parts.Close(r.open)
	r.part, r.open, r.block = nil, nil, 0
}

// State returns the state at a position. It is valid until the next call.
func (r *FrontierReader) State(c transition.Codec, position uint64) ([]uint64, Link, error) {
	i := int(position % (1 << indexBits))
	if block := position - uint64(i); block != r.block {
		r.block = 0
		if err := r.load(c, block); err != nil {
			return nil, Link{}, err
		}
		r.block = block
	}
	if (i+1)*r.words > len(r.states) {
		return nil, Link{}, r.damaged(position)
	}
	return r.states[i*r.words:][:r.words], Link{r.data[1+2*i], r.data[2+2*i]}, nil
}

func (r *FrontierReader) load(c transition.Codec, block uint64) (err error) {
	slice := uint32(block >> (blockBits + indexBits))
	if r.part == nil || !slices.Contains(r.part.Slices, slice) {
		r.Close()
		i := slices.IndexFunc(r.frontier, func(p Part) bool { return slices.Contains(p.Slices, slice) })
		if i < 0 {
			return r.damaged(block)
		}
		if r.open, err = r.folder.Open(r.frontier[i : i+1]); err != nil {
			return err
		}
		r.part = &r.frontier[i]
	}
	r.data = r.data[:0]
	err = r.open[0].Visit([]uint64{block}, []uint64{block + 1}, r.buf, func(record []uint64, _ uint64) { r.data = append(r.data, record[1:]...) })
	if err != nil || len(r.data) == 0 {
		return cmp.Or(err, r.damaged(block))
	}
	states, units := int(uint32(r.data[0])), int(r.data[0]>>32)
	if len(r.data) < 1+2*states+(units+1)/2 {
		return r.damaged(block)
	}
	r.units = r.units[:0]
	for _, word := range r.data[1+2*states:] {
		r.units = append(r.units, uint32(word), uint32(word>>32))
	}
	r.states, err = c.Decode(r.units[:units], r.states[:0])
	if !errors.Is(err, transition.ErrMemory) && (err != nil || len(r.states) != states*r.words) {
		return r.damaged(block)
	}
	return err
}

func (r *FrontierReader) damaged(position uint64) error {
	return &runs.Damaged{Path: r.folder.Dir, What: fmt.Sprintf("the state at position %#x of the newest level is missing", position)}
}

// Ancestors returns the first words of the fingerprints on the path to a state of the
// given level, starting with an initial state. The first segment may hold earlier levels too.
func (f Folder) Ancestors(segments []Segment, level int, key uint64) ([]uint64, error) {
	keys, buf := make([]uint64, level), parts.NewBuffer(f.Words)
	for last := len(segments) - 1; level > 0; level-- {
		for last > 0 && segments[last].From > level {
			last--
		}
		lo, hi, found := []uint64{key}, []uint64{key, math.MaxUint64, math.MaxUint64, 0}, false
		keys[level-1] = key
		open, err := f.Open(touched(segments[max(0, last):last+1], lo, hi))
		for i := 0; i < len(open) && err == nil; i++ {
			err = open[i].Visit(lo, hi, buf, func(record []uint64, _ uint64) { key, found = record[fingerprintWords], true })
		}
		if parts.Close(open); err != nil {
			return nil, err
		}
		if !found {
			return nil, &runs.Damaged{Path: f.Dir, What: fmt.Sprintf("level %d lacks a state of a counterexample", level)}
		}
	}
	return keys, nil
}
