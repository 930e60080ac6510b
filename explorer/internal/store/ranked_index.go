package store

import (
	"io"
	"slices"

	"mc/explorer/internal/parts"
)

// RankedIndex finds the first states of a Ranked set by key and by rank.
type RankedIndex struct {
	set   *Ranked
	top   uint64
	owned bool // the set is a copy
}

// Index returns an index of the states of r below the rank top. No state may be added
// to r while the index is in use. If r is on disk or interned, the index holds a copy of the states
// in at most the given memory, where 0 means no limit.
func (r *Ranked) Index(top, memory uint64) (*RankedIndex, error) {
	if r.interned != nil {
		return Copy(r.interned.stateWords, r.opt.Seed, memory, func(add func(Level) error) error { return add(new(r.Range(0, top))) })
	}
	if !r.External() {
		return &RankedIndex{set: r, top: top}, nil
	}
	loaded, err := NewRanked(RankedOptions{Words: r.opt.Words, KeyWords: r.opt.KeyWords, Seed: r.opt.Seed, Memory: memory})
	if err != nil {
		return nil, err
	}
	loaded.opened = top
	err = r.log.scan(1, func(records []uint64) (err error) {
		if n := min(uint64(len(records)/r.stride), top-loaded.Len()); n > 0 {
			err = loaded.reload(records[:n*uint64(r.stride)])
		}
		if err == nil && loaded.Len() == top {
			return io.EOF
		}
		return err
	})
	if err != nil && err != io.EOF {
		loaded.Free()
		return nil, err
	}
	return &RankedIndex{loaded, top, true}, nil
}

// Copy returns an index of the levels that each passes to add. Their states must be distinct, and
// their own keys. The index takes at most the given memory, where 0 means no limit.
func Copy(words int, seed, memory uint64, each func(add func(Level) error) error) (*RankedIndex, error) {
	r, err := NewRanked(RankedOptions{Words: words, Seed: seed, Memory: memory})
	if err != nil {
		return nil, err
	}
	r.opened = Nobody
	buf, records := make([]uint64, parts.BlockRecords*words), []uint64(nil)
	err = each(func(level Level) error {
		for _, p := range level.Cut(parts.BlockRecords) {
			states, err := level.Read(p, buf)
			if err != nil {
				return err
			}
			records = records[:0]
			for state := range slices.Chunk(states, words) {
				records = append(append(records, state...), Link(Root, 0))
			}
			if err := r.reload(records); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		r.Free()
		return nil, err
	}
	return &RankedIndex{r, r.Len(), true}, nil
}

// Top returns the number of states.
func (x *RankedIndex) Top() uint64 { return x.top }

// Level returns the states of the index as one level.
func (x *RankedIndex) Level() Level { return new(x.set.Range(0, x.top)) }

// State returns the state with the given rank, without copying it.
func (x *RankedIndex) State(rank uint64) []uint64 {
	return x.set.buffered(rank)[x.set.bufferedAt():][:x.set.words]
}

// Find appends the rank of each of the adjacent keys to ranks, or Nobody for an unknown key.
func (x *RankedIndex) Find(keys, ranks []uint64) []uint64 {
	known := len(ranks)
	ranks = x.set.buffer.Find(keys, ranks)
	for i := known; i < len(ranks); i++ {
		if ranks[i] >= x.top {
			ranks[i] = Nobody
		}
	}
	return ranks
}

// Bytes returns the memory that the index uses in addition to its set.
func (x *RankedIndex) Bytes() uint64 {
	if x.owned {
		return x.set.Bytes()
	}
	return 0
}

// Free releases that memory.
func (x *RankedIndex) Free() {
	if x.owned {
		x.set.Free()
	}
}
