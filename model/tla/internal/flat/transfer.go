package flat

// This file copies a packed state field by field, to another layout or under a permutation.

import (
	"math/bits"
	"slices"

	"mc/model/tla/internal/eval"
	"mc/model/tla/internal/value"
)

// A transfer copies the fields in a range.
type transfer struct {
	heap           *value.Heap
	from, to       *Layout
	source, target []uint64
	first, end     int                           // the range of fields of from
	image          func(value.Value) value.Value // of a canonical value; nil for the identity
}

func (t *transfer) apply(v value.Value) value.Value {
	if t.image == nil {
		return v
	}
	return t.image(v)
}

// all copies the variables, and reports whether they fit.
func (t *transfer) all() bool {
	for i, shape := range t.from.variables {
		if !t.copy(shape, t.to.variables[i]) {
			return false
		}
	}
	return true
}

func (t *transfer) copy(from, to *eval.Shape) bool {
	if first, end := fieldsOf(from); end <= t.first || first >= t.end {
		return true
	}
	if from.Kind != to.Kind || from.Kind == eval.Leaf || from.Kind == eval.Chunked || from.Kind == eval.Function && t.apply(from.Keys) != to.Keys {
		return t.to.put(t.heap, to, t.apply(t.from.build(t.heap, from, t.source)), t.target)
	}
	keys, others, at := t.heap.Items(from.Keys), t.heap.Items(to.Keys), 0
	for i, part := range from.Parts {
		if f := &t.from.fields[part.Field]; from.Kind == eval.Subset && (part.Field < t.first || part.Field >= t.end || t.source[f.word]&f.mask == 0) {
			continue
		}
		if t.image != nil { // Otherwise the keys keep their order.
			at = 0
		}
		skipped := slices.Index(others[at:], t.apply(keys[i]))
		if at += skipped; skipped < 0 || !t.copy(part, to.Parts[at]) {
			return false
		}
	}
	return true
}

// maxImageWords limits the total size of the images of a state.
const maxImageWords = 1024

// addSymmetry adds lookups that each give the images of some fields under every permutation.
// It adds none if that would cost more than the search for the least image by package value.
func (p *Program) addSymmetry(group *value.Group) {
	l := p.layout
	words := group.Len() * l.Words
	// The images of the many values of a field without a dictionary would fill the table of values.
	if words > maxImageWords || len(l.handles) > 0 {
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
			if m.permuter == nil {
				m.permuter = m.heap.NewPermuter(group)
			}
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
func (m *Machine) Representative(key, state []uint64) bool {
	m.begin()
	if m.load(state); m.failed() || len(m.program.images) == 0 {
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

// Permutes reports whether Machine.Representative can succeed.
func (p *Program) Permutes() bool { return len(p.images) > 0 }
