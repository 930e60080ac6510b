package store

// Cursor reads the records of a Ranked set while no writer runs. It is fast for ascending ranks.
type Cursor struct {
	set *Ranked
	conversion
	loaded        Portion
	read, records []uint64 // before and after the conversion
}

// NewCursor returns a cursor that converts the states to the given sizes. If convert is nil,
// those must be the sizes in the set.
func (r *Ranked) NewCursor(words, keyWords int, convert Converter) *Cursor {
	return &Cursor{set: r, conversion: conversion{from: r.recordLayout, to: layoutOf(words, keyWords), convert: convert}}
}

// Read returns the key and the state with the given rank, and the rank of its parent.
// The slices are valid until the next call.
func (c *Cursor) Read(rank uint64) (key, state []uint64, parent uint64, err error) {
	const batch = 2048
	if rank < c.loaded.From || rank >= c.loaded.To {
		c.loaded, c.read = Portion{}, c.read[:0]
		p := Portion{rank, min(rank+batch, c.set.Len())}
		err := c.set.visit(p, func(record []uint64) { c.read = append(c.read, record...) })
		if c.records = c.read; err == nil && c.convert != nil {
			c.records, err = c.apply(c.read)
		}
		if err != nil {
			return nil, nil, 0, err
		}
		c.loaded = p
	}
	l := c.to
	record := c.records[int(rank-c.loaded.From)*l.stride:]
	return record[:l.keyWords], record[l.stateAt:][:l.words], record[l.keyWords]>>linkRuleBits - 1, nil
}

// Forget frees the states in memory. The set must not be searched afterward.
func (r *Ranked) Forget() error { return r.dropBuffer() }
