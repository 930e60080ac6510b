package compiler

import (
	"math"

	"mc/internal/tla/eval"
	"mc/internal/tla/value"
)

const (
	// MaxWords limits the size of a packed state.
	MaxWords   = 48
	handleBits = 32
	// misfit is the bit of word 0 that marks a state that does not fit the layout. The
	// handle of the tuple of its variables is above that bit, and all other bits are 0.
	misfit = 1
	golden = 0x9e3779b97f4a7c15
)

// A Layout assigns the bits of a packed state to the variables.
type Layout struct {
	// Words is the size of a state.
	Words int

	variables    []*eval.Shape
	fields       []field
	owners       [][64]int32 // by word and bit, the index of the field
	handles      region      // of the current state
	chunked      region      // the handles of values that are split into chunks
	dictionaries map[*position]*dictionary
	nextBit      int
	spare        int // the bits that each dictionary has beyond its needs
	faults       Faults
	allImages    bool // see Variation
}

// A field is a range of bits within one word.
type field struct {
	word, shift uint8
	mask        uint64      // of the bits, in place
	dictionary  *dictionary // nil for a bit of a set, and for a handle
	isBit       bool
	isChunked   bool // the handle is a result of Heap.Split
	variable    int
	weight      float32 // about the logarithm of the number of values
}

// Layout returns a layout that fits the observed states, or nil if a state would be too large.
// It also has room for the values that did not fit the previous layout, which may be nil.
func (p *Profile) Layout(previous *Layout, v Variation) *Layout {
	if previous != nil {
		for at, d := range previous.dictionaries {
			at.demand = max(at.demand, d.demand())
		}
	}
	p.hasMemory = p.heap.Table().Allowance()
	if l := p.layout(v, splitSequences); l != nil {
		return l
	}
	return p.layout(v, wholeSequences)
}

func (p *Profile) layout(v Variation, sequences sequenceForm) *Layout {
	var plans []*plan
	for i, at := range p.variables {
		plans = append(plans, p.plan(at, v.formOf(i), sequences))
	}
	arrange := func(spare int) *Layout {
		l := &Layout{nextBit: 1, spare: spare, faults: v.Faults, allImages: v.AllImages, dictionaries: map[*position]*dictionary{}}
		for i, pl := range plans {
			l.variables = append(l.variables, l.place(p.heap, pl, i))
		}
		l.Words = (l.nextBit + 63) / 64
		return l
	}
	// A dictionary has room to double, and gets more room if that costs no word.
	spare := 1
	for words := arrange(spare).Words; spare < 3 && arrange(spare+1).Words == words; {
		spare++
	}
	l := arrange(spare)
	if l.Words > MaxWords {
		return nil
	}
	l.owners = make([][64]int32, l.Words)
	for i, f := range l.fields {
		for bit := f.shift; bit < 64 && f.mask>>bit&1 == 1; bit++ {
			l.owners[f.word][bit] = int32(i)
		}
	}
	return l
}

func (l *Layout) place(h *value.Heap, pl *plan, variable int) *eval.Shape {
	leaf := func(f field, width int) *eval.Shape {
		if l.nextBit%64+width > 64 {
			l.nextBit = (l.nextBit + 63) &^ 63
		}
		f.word, f.shift, f.variable = uint8(l.nextBit/64), uint8(l.nextBit%64), variable
		f.mask = (1<<width - 1) << f.shift
		l.fields, l.nextBit = append(l.fields, f), l.nextBit+width
		return &eval.Shape{Field: len(l.fields) - 1, Longest: pl.longest, Optional: pl.optional}
	}
	shape := &eval.Shape{Kind: pl.kind, Keys: pl.keys, Field: len(l.fields), Optional: pl.optional}
	switch {
	case pl.kind == eval.Function, pl.kind == eval.Sequence:
		for _, part := range pl.parts {
			shape.Parts = append(shape.Parts, l.place(h, part, variable))
		}
	case pl.kind == eval.Subset:
		for range h.Items(pl.keys) {
			shape.Parts = append(shape.Parts, leaf(field{isBit: true, weight: 1}, 1))
		}
	case pl.kind == eval.Chunked:
		shape.Parts = append(shape.Parts, l.place(h, &plan{bits: handleBits}, variable))
		l.fields[shape.Field].isChunked = true
		l.chunked = l.chunked.union(l.region(shape, currentBase)).union(l.region(shape, nextBase))
	case pl.hasHandles():
		shape = leaf(field{weight: narrow}, handleBits)
		l.handles = l.handles.union(l.region(shape, currentBase))
	default:
		width, weight := pl.bits+l.spare, min(narrow, float32(math.Log2(float64(pl.size)+0.5)))
		if pl.size == 2 && !pl.optional && pl.at.values[value.True] && pl.at.values[value.False] {
			width, weight = 1, 1
		}
		if l.dictionaries[pl.at] == nil {
			l.dictionaries[pl.at] = newDictionary(width, l.faults)
			if pl.optional {
				l.dictionaries[pl.at].reserveAbsent()
			}
		}
		return leaf(field{dictionary: l.dictionaries[pl.at], weight: weight}, width)
	}
	return shape
}

// WithHandles returns the variables that have a field without a dictionary.
func (l *Layout) WithHandles() (variables []int) {
	for i, shape := range l.variables {
		if l.hasHandle(l.region(shape, currentBase)) {
			variables = append(variables, i)
		}
	}
	return variables
}

// Misfit returns the variables of a state that does not fit its layout, given its first word.
func Misfit(h *value.Heap, word uint64) eval.State { return h.Items(value.Value(word >> 1)) }

// Fits reports whether a packed state has the fields of its layout.
func Fits(state []uint64) bool { return state[0]&misfit == 0 }

// get returns the value of f in a state.
func (f *field) get(state []uint64) value.Value {
	code := state[f.word] & f.mask >> f.shift
	switch {
	case f.dictionary != nil:
		return value.Value(f.dictionary.values[code].Load())
	case f.isBit:
		return value.Bool(code != 0)
	}
	return value.Value(code)
}

// comparable reports whether the values that f stands for in two states can be compared.
func (f *field) comparable(h *value.Heap, one, other []uint64) bool {
	a, b := f.get(one), f.get(other)
	if f.isChunked {
		h.Reset()
		a, b = h.Join(a), h.Join(b)
	}
	return a == value.None || b == value.None || h.Comparable(a, b)
}

// build returns the value of a shape, which may be a temporary.
func (l *Layout) build(h *value.Heap, shape *eval.Shape, state []uint64) value.Value {
	switch shape.Kind {
	case eval.Function:
		f, items := h.NewFunc(shape.Keys)
		for i, part := range shape.Parts {
			items[i] = l.build(h, part, state)
		}
		return f
	case eval.Sequence:
		tuple, items := h.NewTuple(l.build(h, shape.Parts[0], state).SmallInt())
		for i := range items {
			items[i] = l.build(h, shape.Parts[1+i], state)
		}
		return tuple
	case eval.Chunked:
		return h.Join(l.build(h, shape.Parts[0], state))
	case eval.Subset:
		base, elements := h.Begin(), h.Items(shape.Keys)
		for i, f := range l.fields[shape.Parts[0].Field:][:len(elements)] {
			if state[f.word]&f.mask != 0 {
				h.Push(elements[i])
			}
		}
		return h.EndSortedSet(base)
	}
	return l.fields[shape.Field].get(state)
}

// put adds the bits of v to a state in which the fields of the shape are 0.
// It reports whether v fits.
func (l *Layout) put(h *value.Heap, shape *eval.Shape, v value.Value, state []uint64) bool {
	switch shape.Kind {
	case eval.Function:
		if !h.IsFunc(v) || len(h.Items(v)) != len(shape.Parts) || h.Intern(h.Domain(v)) != shape.Keys {
			return false
		}
		for i, part := range shape.Parts {
			if !l.put(h, part, h.Items(v)[i], state) {
				return false
			}
		}
		return true
	case eval.Sequence:
		items := h.TupleItems(v)
		fits := h.Kind(v) == value.KindTuple && len(items) < len(shape.Parts) && l.put(h, shape.Parts[0], h.Int(len(items)), state)
		for i := 0; fits && i < len(items); i++ {
			fits = l.put(h, shape.Parts[1+i], items[i], state)
		}
		return fits
	case eval.Chunked:
		return l.put(h, shape.Parts[0], h.Split(v), state)
	case eval.Subset:
		return l.putElements(h, shape, v, state, func(value.Value) bool { return false })
	}
	f := &l.fields[shape.Field]
	bits, fits := f.encode(h.Intern(v))
	state[f.word] |= bits
	return fits
}

// encode returns the bits of a canonical value, in place, and whether the value fits.
func (f *field) encode(v value.Value) (uint64, bool) {
	code, fits := uint64(v), true
	if f.dictionary != nil {
		code, fits = f.dictionary.code(v)
	} else if f.isBit {
		code, fits = code-uint64(value.False), v.IsBool()
	}
	return code << f.shift & f.mask, fits
}

// putElements is put for a Subset. It asks ignores about an element that has no bit.
func (l *Layout) putElements(h *value.Heap, shape *eval.Shape, set value.Value, state []uint64, ignores func(value.Value) bool) bool {
	if !h.IsSet(set) {
		return false
	}
	keys, next := h.Items(shape.Keys), 0
	for _, x := range h.Elements(set) {
		x, i := h.Intern(x), next
		for i < len(keys) && keys[i] != x { // Both lists are sorted.
			i++
		}
		if i < len(keys) {
			f := &l.fields[shape.Parts[i].Field]
			state[f.word], next = state[f.word]|f.mask, i+1
		} else if !ignores(x) {
			return false
		}
	}
	return true
}

// region returns the bits of a shape in the state that starts at the given register.
func (l *Layout) region(shape *eval.Shape, base int) (r region) {
	first, end := fieldsOf(shape)
	for _, f := range l.fields[first:end] {
		r = r.with(uint8(base)+f.word, f.mask)
	}
	return r
}

// fieldsOf returns the range of the fields of a shape.
func fieldsOf(shape *eval.Shape) (first, end int) {
	last := shape
	for last.Kind != eval.Leaf {
		last = last.Parts[len(last.Parts)-1]
	}
	return shape.Field, last.Field + 1
}
