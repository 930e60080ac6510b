package compiler

// This file finds a representative of a state under a small symmetry group, by computing all its images.

import (
	"math/bits"
	"slices"

	"mc/internal/tla/eval"
	"mc/internal/tla/value"
)

const (
	// maxImageWords limits the total size of the images of a state.
	maxImageWords = 1024
	// maxStageWeight is the weight up to which the table of a stage usually has a variable's value.
	maxStageWeight = 4 * narrow
)

// addImages adds lookups that each give the images of some fields under every permutation.
// It adds none if that would cost more than the search for the least image.
func (p *Program) addImages() {
	l, group := p.layout, p.symmetry
	words := group.Len() * l.Words
	// The images of the many values of a field without a dictionary would fill the table of values.
	if words > maxImageWords || len(l.handles) > 0 {
		return
	}
	isWide := func(variable *eval.Shape) bool { return l.weight(l.region(variable, currentBase)) > maxStageWeight }
	if !l.allImages && !slices.ContainsFunc(l.variables, isWide) {
		return
	}
	limit := min(narrow, float32(13-bits.Len(uint(words))))
	for end := 0; end < len(l.fields); {
		first, reads, weight := end, region(nil), float32(0)
		for ; end < len(l.fields) && (end == first || weight+l.fields[end].weight <= limit); end++ {
			f := &l.fields[end]
			reads, weight = reads.with(currentBase+f.word, f.mask), weight+f.weight
			p.imageOf = append(p.imageOf, len(p.images))
		}
		end := end
		p.images = append(p.images, imageLookup{reads, p.newConversion(reads, words, func(m *Machine, result []uint64) {
			t := transfer{heap: m.heap, from: l, to: l, source: m.registers[currentBase:], first: first, end: end}
			for i := range group.Len() {
				m.heap.Reset()
				t.target, t.image = result[i*l.Words:], func(v value.Value) value.Value { return m.permuter.Image(i, m.heap.Intern(v)) }
				if !t.all() {
					result[0] |= misfit
				}
			}
		})})
	}
}

// An imageLookup gives the images of the fields that it reads.
type imageLookup struct {
	reads region
	lookup
}

// imageCache has the images of the last state. Consecutive states are usually successors of
// one state, so they share the results of most lookups.
type imageCache struct {
	state   [MaxWords]uint64
	images  []uint64 // the exclusive or of the parts, which set different bits
	parts   []uint64 // the result of each lookup
	misfits uint64   // the number of parts that do not fit
	valid   bool     // the other fields agree with each other
}

// update computes the images of the current state.
func (c *imageCache) update(m *Machine) {
	p, valid := m.program, c.valid
	if c.valid = false; !valid { // A lookup can panic.
		n := p.images[0].stride - p.images[0].keySize
		*c = imageCache{images: make([]uint64, n), parts: make([]uint64, n*len(p.images))}
		for i := range p.images {
			c.replace(m, i)
		}
	}
	for word := range m.next {
		for m.registers[word] != c.state[word] {
			c.replace(m, p.imageOf[p.layout.owners[word][bits.TrailingZeros64(m.registers[word]^c.state[word])]])
		}
	}
	c.valid = true
}

// replace repeats one lookup for the current state.
func (c *imageCache) replace(m *Machine, index int) {
	l, images := &m.program.images[index], c.images
	old, part := c.parts[index*len(images):][:len(images)], l.words(m)[:len(images)]
	c.misfits += part[0]&misfit - old[0]&misfit
	for k, word := range part {
		images[k] ^= old[k] ^ word
		old[k] = word
	}
	for _, r := range l.reads {
		c.state[r.register] = c.state[r.register]&^r.mask | m.registers[r.register]&r.mask
	}
}

// Representative sets key to the least encoding among the images of a state under
// Options.Symmetry. It reports false, for all those images alike, if one does not fit.
// The Program must have images.
func (m *Machine) Representative(key, state []uint64) bool {
	m.begin()
	if m.load(state); m.failed() {
		return false
	}
	m.images.update(m)
	images := m.images.images
	n, least := len(m.next), 0
	for at := n; at < len(images); at += n {
		k := 0
		for k < n-1 && images[at+k] == images[least+k] {
			k++
		}
		if images[at+k] < images[least+k] {
			least = at
		}
	}
	copy(key, images[least:least+n])
	return m.images.misfits == 0
}

// HasImages reports whether Machine.Representative is available. It is then faster than Machine.Least.
func (p *Program) HasImages() bool { return len(p.images) > 0 }
