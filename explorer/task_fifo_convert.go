package explorer

// This file converts the levels of a search in FIFO order to the files of tasks.

import (
	"cmp"
	"runtime/debug"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/shards"
	"mc/explorer/internal/store"
	"mc/explorer/internal/sum"
	"mc/model/transition"
)

// convertToFingerprints writes the levels, frees the set, and begins the first plan. It replaces the
// finds of the checkpoint by trails.
func (t *taskRun) convertToFingerprints(c *checkpoint) (*plan, error) {
	b, s := t.outer, t.outer.s
	b.workers = nil
	debug.FreeOSMemory()
	defer b.limitConversion()()
	codec := s.m.NewCodec()
	out := t.folder.NewFrontierWriter(shards.Attempt{}, s.limits.Memory/16)
	out.Start(0)
	sums, err := t.writeLevels(out, codec)
	found, unwritten := out.End()
	if err = cmp.Or(err, unwritten); err != nil {
		return nil, err
	}
	for i, d := range s.decisions {
		if d.Length > 0 {
			find, err := hashedFind(b.newCursor(), codec, d)
			if err != nil {
				return nil, err
			}
			c.Claims[i].Find = savedOf(find)
		}
	}
	if err := b.set.Forget(); err != nil {
		return nil, err
	}
	next, err := t.mergeAtOnce(0, len(b.sizes), found)
	t.sums = sums
	return next, err
}

// writeLevels writes the keys of all complete levels, and the states of the last one.
// It returns the sums of the levels, if the options ask for them.
func (t *taskRun) writeLevels(out *shards.FrontierWriter, codec transition.Codec) (sums []sum.Sum, err error) {
	b, s := t.outer, t.outer.s
	states, parents := b.newCursor(), b.newCursor()
	rank, lastParent, parentKey := uint64(0), store.Root, uint64(0)
	var digest []byte
	for level, size := range b.sizes {
		var total sum.Sum
		for end := rank + size; rank < end && out.Err() == nil; rank++ {
			key, state, parent, err := states.Read(rank)
			if err != nil {
				return nil, err
			}
			if parent != lastParent {
				key, _, _, err := parents.Read(parent)
				if err != nil {
					return nil, err
				}
				lastParent, parentKey = parent, codec.Fingerprint(key)[0]
			}
			if level == len(b.sizes)-1 {
				out.Add(codec, state, codec.Fingerprint(key), parent, parentKey, -1)
			} else {
				out.AddExpanded(codec.Fingerprint(key), parentKey)
			}
			digest = s.m.Digest(transition.PtrOf(&state[0]), digest[:0])
			if t.state.Values.Add(digest, nil); s.opt.Sums {
				total.Add(sum.OfBytes(digest))
			}
		}
		if s.opt.Sums {
			sums = append(sums, total)
		}
	}
	return sums, nil
}

// hashedFind returns the find of a decision with a trail in place of its state.
func hashedFind(states *store.Cursor, codec transition.Codec, d *decision) (expand.Find, error) {
	f, to := d.Find, trail{0, uint64(d.Length), 0}
	if f.At != expand.AtState {
		to[1]--
	}
	if f.Rank != store.Root {
		key, _, _, err := states.Read(f.Rank)
		if err != nil {
			return f, err
		}
		to[0] = codec.Fingerprint(key)[0]
	}
	if f.At == expand.Outside {
		to = to.withExcluded(codec.Fingerprint(f.State))
	}
	f.State = to
	return f, nil
}
