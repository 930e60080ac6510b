package explorer

// This file counts the levels of a breadth-first search, in one process or in shards.

import (
	"sync/atomic"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/limit"
	"mc/model"
)

// levelCounts holds the counts of the complete levels. A search that stops early reports
// only those levels, so that its counts do not depend on the number of workers.
type levelCounts struct {
	s       *search
	sizes   []uint64
	sealed  expand.Tally // search.total at the end of the last complete level
	byDepth []atDepth    // by expanded level, for coverage
	beyond  uint64       // states that were seen after the last complete level

	truncated bool        // the search ended before Init did
	unchecked atomic.Bool // an abort left states of the last level unchecked

	countBytes atomic.Uint64 // the memory of sizes and byDepth that counts against the limit

	summed int    // the number of sizes in sum
	sum    uint64 // There may be millions of levels.
}

// distinct returns the number of states in all levels.
func (c *levelCounts) distinct() uint64 {
	for ; c.summed < len(c.sizes); c.summed++ {
		c.sum += c.sizes[c.summed]
	}
	return c.sum
}

func (c *levelCounts) lastSize() uint64 { return c.sizes[len(c.sizes)-1] }

func (c *levelCounts) addLevel(size uint64) {
	const chargeInterval = 256
	if n := len(c.sizes); n == cap(c.sizes) {
		c.sizes = append(make([]uint64, 0, n+n/2+chargeInterval), c.sizes...)
		if c.countBytes.Load() > 0 {
			c.s.footprint.ReturnGarbage() // No later array fits in the place of the old one.
		}
	}
	if c.sizes = append(c.sizes, size); len(c.sizes)%chargeInterval == 0 {
		c.charge()
	}
}

// charge updates countBytes. It includes the room that the sizes need while they move to a larger array.
func (c *levelCounts) charge() {
	const sizeBytes, coverageBytes, ruleBytes, freeBytes = 20, 120, 24, 1 << 20
	bytes := sizeBytes*len(c.sizes) + (coverageBytes+ruleBytes*len(c.s.m.Rules))*len(c.byDepth)
	c.countBytes.Store(uint64(max(0, bytes-freeBytes)))
}

func (c *levelCounts) setSizes(sizes []uint64) {
	c.sizes, c.summed, c.sum = sizes, 0, 0
	c.charge()
}

// seal marks everything that the search has counted as part of the complete levels.
func (c *levelCounts) seal() { c.sealed.Set(&c.s.total) }

// cover records what each rule did in the level that was just expanded.
func (c *levelCounts) cover() {
	s := c.s
	if !s.opt.Coverage {
		return
	}
	var at atDepth
	for i := range s.m.Rules {
		at.Fired = append(at.Fired, s.total.Fired[i]-c.sealed.Fired[i])
		at.New = append(at.New, uint64(s.total.Created[i]-c.sealed.Created[i]))
	}
	c.byDepth = append(c.byDepth, at)
}

// dropAfter removes the level after the given depth, and the steps that lead to it.
// The states at that depth count as checked, but not as expanded.
func (c *levelCounts) dropAfter(depth int) {
	s, checked := c.s, c.s.total
	c.setSizes(c.sizes[:depth])
	s.total = c.sealed.Clone()
	s.total.Premises = checked.Premises
	c.byDepth = c.byDepth[:min(len(c.byDepth), depth-1)]
	for i, d := range s.decisions {
		if s.opt.Continue && d.Property.Kind.Subject() == model.OfStates {
			s.total.Breaks[i] = checked.Breaks[i]
		}
	}
}

// finish records how far the search came, once it expands no more states.
func (c *levelCounts) finish() {
	s := c.s
	if c.unchecked.Load() {
		s.noteUnchecked()
		if len(c.sizes) > 1 {
			c.dropAfter(len(c.sizes) - 1)
		} else {
			c.setSizes([]uint64{0})
			c.truncated = true
		}
	}
	s.cut.Frontier = c.lastSize()
	if s.cut.Frontier == 0 {
		c.setSizes(c.sizes[:len(c.sizes)-1])
		s.record.Complete = !c.truncated
	}
	if s.record.Complete {
		return
	}
	if why, halted := s.noteHalt(); halted && why.Kind != limit.Depth && why.Kind != limit.States {
		seen := s.progress.states.Load()
		c.beyond = seen - min(seen, c.distinct())
	}
}
