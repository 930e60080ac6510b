package explorer

// This file lets a search in FIFO order change the encoding of its states
// (see transition.Recoder).
//
// Invariants:
//   - The set, the workers and the state graph use the current encoding.
//   - A checkpoint holds the states in the current encoding, with its description. A resumed
//     search starts in the original encoding.
//   - Decisions, traces, lassos and sums use the original encoding, as do the
//     workers' finds while no worker runs.

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"runtime/debug"
	"slices"

	"mc/explorer/internal/limit"
	"mc/explorer/internal/pack"
	"mc/explorer/internal/store"
	"mc/model/transition"
)

// encoding is the form in which a breadth-first search holds its states.
type encoding struct {
	system    *transition.System // search.m or an equivalent of it
	packer    *pack.Packer
	restoring *transition.Recoding // nil if states need no conversion
	restorer  *converter           // for the goroutine of the search; created on first use
}

func newEncoding(m *transition.System) encoding { return encoding{system: m, packer: unpacked(m)} }

// keyWords returns the size of the keys of m, or 0 if a state is its own key.
func (s *search) keyWords(m *transition.System) int {
	if m.Key == nil && (s.opt.Symmetry && m.Canonical != nil || m.Forgets != nil) {
		return m.Words()
	}
	return m.KeyWords
}

// unpacked returns the packer of a search in FIFO order, which stores states as they are.
func unpacked(m *transition.System) *pack.Packer {
	return pack.ForMask(bytes.Repeat([]byte{0xff}, 8*m.Words()))
}

// startRecoder asks the model for a Recoder, if the search can use one.
func (b *breadthFirst) startRecoder() {
	s := b.s
	if s.m.NewRecoder == nil || b.dir != nil && s.m.NewDecoder == nil {
		return
	}
	// Sampling creates values. If those cannot move to disk, they must not use up a small limit.
	const sampleBytes = 8 << 20
	if memory := s.stateMemory(); b.dir != nil && b.files.maxValueBytes == 0 && memory > 0 && memory < s.valueBytes()+sampleBytes {
		return
	}
	b.recoder = s.m.NewRecoder(s.m, s.reduction())
}

// encodingNotes describes the encoding of a search that has not moved to files.
func (b *breadthFirst) encodingNotes() []string {
	return b.s.m.EncodingNotes(b.recoder, "the memory limit leaves no room for a sample of the states")
}

// askRecoder returns the encoding that the Recoder wants, or nil.
func (b *breadthFirst) askRecoder() (*transition.Recoding, error) {
	var last []uint64 // replaces a state that cannot be read
	var failure error
	if b.set.External() {
		if last, _, failure = b.set.State(b.set.Len() - 1); failure != nil {
			return nil, failure
		}
	}
	p := b.s.recoderProgress(b.set.Len(), b.lastSize(), len(b.sizes))
	p.Workers, p.State = b.s.opt.Workers, func(rank uint64, to transition.Ptr) {
		state, _, err := b.set.State(rank)
		if err != nil {
			state, failure = last, err
		}
		b.system.Copy(to, transition.PtrOf(&state[0]))
	}
	if b.dir == nil {
		p.Memory = memoryBeside(p.Memory, b.bytes())
	}
	p.Fits = func(m *transition.System) bool { return b.set.Fits(m.Words(), b.s.keyWords(m)) }
	next := b.recoder.Recode(p)
	return next, failure
}

// recoderProgress describes a search with one worker whose frontier has the given depth.
func (s *search) recoderProgress(states, frontier uint64, depth int) transition.Progress {
	p := transition.Progress{States: states, Frontier: frontier, Workers: 1, MaxStates: s.limits.MaxStates, Memory: s.limits.Memory, Halted: s.limits.Halted}
	if s.limits.MaxDepth > 0 {
		p.MaxLevels = max(1, s.limits.MaxDepth-depth)
	}
	return p
}

// newDecoder is store.RankedOptions.Decoder.
func (b *breadthFirst) newDecoder(saved *store.SavedEncoding) (store.Converter, error) {
	s := b.s
	if s.m.NewDecoder == nil {
		return nil, b.dir.damaged(inconsistent)
	}
	decode, err := s.m.NewDecoder(saved.Description, saved.Words)
	if err != nil {
		return nil, b.dir.damaged(err.Error())
	}
	return s.newConverter(&transition.Recoding{System: s.m, NewConverter: func() func(from, to transition.Ptr) { return decode }}, saved.Words).withKeys, nil
}

// limitConversion limits the values that a conversion to the original encoding may create, until
// end is called. A search whose values exceed that limit can continue only from files.
func (b *breadthFirst) limitConversion() (end func()) {
	const slack = 4 << 20
	if most := b.files.maxValueBytes; most > 0 {
		b.s.m.LimitValues(int64(max(most, b.s.valueBytes()) + slack))
	}
	return b.limitValues
}

// newCursor returns a cursor that reads the set in the original encoding.
func (b *breadthFirst) newCursor() *store.Cursor {
	var convert store.Converter
	if restorer := b.newRestorer(); restorer != nil {
		convert = restorer.withKeys
	}
	return b.set.NewCursor(b.s.m.Words(), b.s.keyWords(b.s.m), convert)
}

// recode changes the encoding before the last level is expanded, if the Recoder wants that.
func (b *breadthFirst) recode() error {
	s := b.s
	if b.recoder == nil || s.limits.CheckOnly.Load() {
		return nil
	}
	next, err := b.askRecoder()
	if next == nil || err != nil {
		return err
	} else if next.Err != nil {
		return s.wrongEncoding(next.Err)
	}
	words, keyWords := next.System.Words(), s.keyWords(next.System)
	if !b.set.Fits(words, keyWords) {
		s.limits.HaltAt(limit.Memory)
		return nil
	}
	s.unlimitValues() // A conversion cannot stop halfway.
	b.releaseIdleWorkers()
	from, changed := b.system.Words(), newEncoding(next.System)
	var describe func() []byte
	if next.System != s.m {
		changed.restoring = b.recoder.Restore()
		describe = changed.restoring.Describe
	}
	err = b.set.Repack(words, keyWords, func() store.Converter { return s.newConverter(next, from).withKeys }, describe)
	if _, inFile := errors.AsType[*fs.PathError](err); inFile {
		return b.dir.failed("converting the states on disk", err)
	} else if err != nil {
		return modelError(err)
	}
	b.encoding = changed
	b.collectCounts()
	b.restartWorkers()
	// The old workers' caches are garbage, and the new workers may never cause a collection.
	const repaysCollection = 12 << 20 // work
	if b.workDone() > repaysCollection && b.set.Len() >= 1000 {
		debug.FreeOSMemory()
	}
	b.applyLimits()
	return nil
}

// wrongEncoding returns the error of a search for transition.Recoding.Err.
func (s *search) wrongEncoding(err error) error {
	return fmt.Errorf("%w: %w", s.fault("the search may have missed states"), err)
}

// converter converts states to another encoding on behalf of one goroutine.
type converter struct {
	m            *transition.System
	stepper      *transition.Stepper
	convert      func(from, to transition.Ptr)
	from         int // words of a state before the conversion
	keyed        bool
	states, keys []uint64
}

func (s *search) newConverter(to *transition.Recoding, from int) *converter {
	m := to.System.ForWorker()
	return &converter{m: m, stepper: m.NewStepper(s.reduction()), convert: to.NewConverter(), from: from, keyed: s.keyWords(m) > 0}
}

// apply converts adjacent states. The result is valid until the next call.
func (c *converter) apply(old []uint64) ([]uint64, error) {
	words, n := c.m.Words(), len(old)/c.from
	c.states = slices.Grow(c.states[:0], n*words)[:n*words]
	clear(c.states)
	return c.states, c.stepper.Guard(func() {
		for i := range n {
			c.convert(transition.PtrOf(&old[i*c.from]), transition.PtrOf(&c.states[i*words]))
		}
	})
}

// withKeys is a store.Converter.
func (c *converter) withKeys(old []uint64) (keys, states []uint64, err error) {
	if states, err = c.apply(old); err != nil || !c.keyed {
		return states, states, err
	}
	c.keys = c.keys[:0]
	err = c.stepper.Guard(func() {
		for state := range slices.Chunk(states, c.m.Words()) {
			c.keys = append(c.keys, c.stepper.Identity(transition.PtrOf(&state[0]))...)
		}
	})
	return c.keys, states, err
}

// newRestorer returns a converter to the original encoding, or nil if none is needed.
func (b *breadthFirst) newRestorer() *converter {
	if b.restoring == nil {
		return nil
	}
	return b.s.newConverter(&transition.Recoding{System: b.s.m, NewConverter: b.restoring.NewConverter}, b.system.Words())
}

// original returns a state of the current encoding in the original one.
func (b *breadthFirst) original(state []uint64) ([]uint64, error) {
	if b.restoring == nil {
		return state, nil
	}
	if b.restorer == nil {
		b.restorer = b.newRestorer()
	}
	b.s.unlimitValues() // A trace must not fail for lack of memory.
	defer b.limitValues()
	state, err := b.restorer.apply(state)
	return slices.Clone(state), modelError(err)
}

// pathTo returns the states from an initial state to the given rank, in the original encoding.
func (b *breadthFirst) pathTo(rank uint64) ([][]uint64, error) {
	states, err := b.set.Path(rank)
	for i := 0; i < len(states) && err == nil; i++ {
		states[i], err = b.original(states[i])
	}
	return states, err
}

// restoreFinds converts the finds that the worker has made since the last call.
func (w *worker) restoreFinds() (err error) {
	for _, i := range w.newFinds {
		f := &w.Finds[i]
		if f.State, err = w.b.original(f.State); err != nil {
			return err
		}
	}
	w.newFinds = w.newFinds[:0]
	return nil
}
