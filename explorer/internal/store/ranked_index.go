package store

// RankedIndex finds the states of a Ranked set by key and by rank.
type RankedIndex struct {
	set   *Ranked
	owned bool // the set is a copy of one on disk
}

// Index returns an index of r, to which no state may be added afterward. If r is on disk,
// the index holds a copy of it in at most the given memory, where 0 means no limit.
func (r *Ranked) Index(memory uint64) (*RankedIndex, error) {
	if !r.External() {
		return &RankedIndex{set: r}, nil
	}
	loaded, err := NewRanked(RankedOptions{SpillOptions: SpillOptions{Words: r.opt.Words, Seed: r.opt.Seed, Memory: memory}, KeyWords: r.opt.KeyWords})
	if err != nil {
		return nil, err
	}
	err = r.log.scan(1, func(records []uint64) (err error) {
		for ; len(records) > 0 && err == nil; records = records[r.stride:] {
			if err = loaded.makeRoom(); err == nil {
				loaded.insert(records[:r.keyWords], records[r.keyWords:r.stride])
				err = loaded.inserter.err
			}
		}
		if loaded.account(); err == nil && loaded.overLimit() {
			return ErrFull
		}
		return err
	})
	if err != nil {
		loaded.Free()
		return nil, err
	}
	return &RankedIndex{loaded, true}, nil
}

// Top returns the number of states.
func (x *RankedIndex) Top() uint64 { return x.set.Len() }

// State returns the state with the given rank, without copying it.
func (x *RankedIndex) State(rank uint64) []uint64 {
	return x.set.buffered(rank)[x.set.stateAt:][:x.set.opt.Words]
}

// Find appends the rank of each of the adjacent keys to ranks, or Nobody for an unknown key.
func (x *RankedIndex) Find(keys, ranks []uint64) []uint64 { return x.set.buffer.Find(keys, ranks) }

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
