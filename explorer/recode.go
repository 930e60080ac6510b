package explorer

// This file lets a search in sequential order change the encoding of its states
// (see core.Recoder).
//
// Invariants:
//   - The set, the workers, the state graph and search.packer use the current encoding.
//   - Decisions, traces, lassos and sums use the original encoding, as do the
//     workers' finds while no worker runs.

import (
	"bytes"
	"runtime/debug"
	"slices"
	"time"

	"mc/explorer/internal/pack"
	"mc/explorer/internal/store"
	"mc/internal/core"
)

// encoding is the form in which a search in sequential order holds its states.
type encoding struct {
	system   *core.System   // search.m or an equivalent of it
	restore  *core.Recoding // nil if states need no conversion
	restorer *converter     // for the goroutine of the search; created on first use
}

// keyWords returns the size of the keys of m, or 0 if a state is its own key.
func (s *search) keyWords(m *core.System) int {
	if m.Key == nil && (s.opt.Symmetry && m.Canonical != nil || m.Forgets != nil) {
		return m.Words()
	}
	return m.KeyWords
}

// unpacked returns the packer of a search in sequential order, which stores states as they are.
func unpacked(m *core.System) *pack.Packer {
	return pack.ForMask(bytes.Repeat([]byte{0xff}, 8*m.Words()))
}

// startRecoder asks the model for a Recoder, if the search can use one.
func (s *search) startRecoder() {
	q := s.sequential
	if s.m.NewRecoder == nil || s.opt.Dir != "" || s.m.Temporal == nil && len(s.temporal()) > 0 {
		return
	}
	q.recoder = s.m.NewRecoder(s.m, s.reduction())
	q.copyState = func(rank uint64, to core.Ptr) {
		state, _, _ := q.set.State(rank) // Reading from memory cannot fail.
		q.system.Copy(to, core.PtrOf(&state[0]))
	}
}

// recode changes the encoding before the last level is expanded, if the Recoder wants that.
func (s *search) recode() error {
	q := s.sequential
	if q.recoder == nil || s.pass.checkOnly.Load() {
		return nil
	}
	next := q.recoder.Recode(core.Progress{States: q.set.Len(), Frontier: s.sizes[len(s.sizes)-1], Workers: s.opt.Workers, State: q.copyState})
	if next == nil {
		return nil
	}
	words, keyWords := next.System.Words(), s.keyWords(next.System)
	if !q.set.Fits(words, keyWords) {
		s.halt(Reason{Memory, s.opt.Memory})
		return nil
	}
	if s.m.LimitValues != nil {
		s.m.LimitValues(0) // A conversion cannot stop halfway.
	}
	from := q.system.Words()
	err := q.set.Repack(words, keyWords, func() store.Converter { return s.newConverter(next, from).withKeys })
	if err != nil {
		return modelError(err)
	}
	q.encoding, s.packer = encoding{system: next.System}, unpacked(next.System)
	if next.System != s.m {
		q.restore = q.recoder.Restore()
	}
	for _, w := range s.workers {
		s.total.Add(&w.c.Tally)
	}
	s.workers = []*worker{newRankedWorker(s)}
	// The old workers' caches are garbage, and the new workers may never cause a collection.
	const repaysCollection = 50 * time.Millisecond
	if time.Since(s.started) > repaysCollection && q.set.Len() >= 1000 {
		debug.FreeOSMemory()
	}
	s.committed()
	return nil
}

// converter converts states to another encoding on behalf of one goroutine.
type converter struct {
	m            *core.System
	stepper      *core.Stepper
	convert      func(from, to core.Ptr)
	from         int // words of a state before the conversion
	keyed        bool
	states, keys []uint64
}

func (s *search) newConverter(to *core.Recoding, from int) *converter {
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
			c.convert(core.PtrOf(&old[i*c.from]), core.PtrOf(&c.states[i*words]))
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
			c.keys = append(c.keys, c.stepper.Identity(core.PtrOf(&state[0]))...)
		}
	})
	return c.keys, states, err
}

// newRestorer returns a converter to the original encoding, or nil if none is needed.
func (s *search) newRestorer() *converter {
	q := s.sequential
	if q == nil || q.restore == nil {
		return nil
	}
	return s.newConverter(&core.Recoding{System: s.m, NewConverter: q.restore.NewConverter}, q.system.Words())
}

// original returns a state of the current encoding in the original one.
func (s *search) original(state []uint64) ([]uint64, error) {
	q := s.sequential
	if q == nil || q.restore == nil {
		return state, nil
	}
	if q.restorer == nil {
		q.restorer = s.newRestorer()
	}
	if s.m.LimitValues != nil {
		s.m.LimitValues(0) // A trace must not fail for lack of memory.
		defer s.limitValues(s.storeBytes())
	}
	state, err := q.restorer.apply(state)
	return slices.Clone(state), modelError(err)
}

// pathTo returns the states from an initial state to the given rank, in the original encoding.
func (s *search) pathTo(rank uint64) ([][]uint64, error) {
	states, err := s.sequential.set.Path(rank)
	for i := 0; i < len(states) && err == nil; i++ {
		states[i], err = s.original(states[i])
	}
	return states, err
}

// restoreFinds converts the finds that the worker has made since the last call.
func (w *rankedWorker) restoreFinds() (err error) {
	for _, i := range w.newFinds {
		f := &w.c.Finds[i]
		if f.State, err = w.s.original(f.State); err != nil {
			return err
		}
	}
	w.newFinds = w.newFinds[:0]
	return nil
}
