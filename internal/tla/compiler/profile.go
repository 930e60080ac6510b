package compiler

import (
	"cmp"
	"maps"
	"math/bits"
	"slices"

	"mc/internal/tla/eval"
	"mc/internal/tla/value"
)

const (
	maxObserved      = 1 << 12 // distinct values that a position remembers
	maxParts         = 256     // of a function that is split
	maxElements      = 512     // of a set that is split
	maxVariableCost  = 1024    // bits of one variable that is split
	maxDictionary    = 1 << 9  // observed values, beyond which a field holds handles
	maxNumbers       = 1 << 14 // the same for integers, which are cheap to enumerate
	minChunked       = 512     // items of a value that is split into chunks
	fewLarge         = 64      // observed values of that size, up to which a field has a dictionary
	fewSets          = 64      // observed values, below which a set may have a dictionary instead of bits
	elementsPerEntry = 16      // the greatest ratio of the possible elements of a split set to its size
)

// A Profile describes the values that the variables have had.
type Profile struct {
	heap       *value.Heap
	variables  []*position
	observed   int             // states
	permuter   *value.Permuter // nil without symmetry
	generators []int
	hasMemory  func() bool // for the images of the layout under construction
}

// A position is a variable or a part of one. The values of a function other than a
// record share one position, because they usually have one type.
type position struct {
	values      map[value.Value]bool
	formerCount int // the result of count before Profile.MoveTo dropped some values

	keys     value.Value // the domain of every value, or None
	parts    []*position
	elements map[value.Value]int // of all values, with Profile.observed when each was new; nil unless all are sets
	largest  int                 // the size of the largest set
	split    int                 // the number of elements when the sets could first be split

	longest int // the most items of any set or function
	demand  int // the number of values that earlier layouts suggest

	item, length *position // nil unless every value is a short tuple
	noSequence   bool      // some value is not
}

// count returns the number of distinct values that are known to have occurred.
func (at *position) count() int { return max(len(at.values), at.formerCount) }

// NewProfile returns a Profile that has observed nothing. The symmetry may be nil.
func NewProfile(h *value.Heap, variables int, symmetry *value.Group) *Profile {
	p := &Profile{heap: h}
	if symmetry != nil {
		p.permuter, p.generators = h.NewPermuter(symmetry), symmetry.Generators()
	}
	for range variables {
		p.variables = append(p.variables, new(position))
	}
	return p
}

// Observe adds a state to the sample.
func (p *Profile) Observe(s eval.State) {
	p.observed++
	for i, v := range s {
		p.observe(p.variables[i], v, 0)
	}
}

func (p *Profile) observe(at *position, v value.Value, depth int) {
	const maxDepth = 8
	if at.values[v] {
		return
	}
	h, keys := p.heap, value.None
	if h.IsFunc(v) && len(h.Items(v)) > 0 && len(h.Items(v)) <= maxParts && depth < maxDepth {
		keys = h.Intern(h.Domain(v))
	}
	elements, isSet := h.Explicit(v)
	if at.values == nil {
		at.values, at.keys = map[value.Value]bool{}, keys
		if isSet {
			at.elements = map[value.Value]int{}
		}
		for i := 0; keys != value.None && i < len(h.Items(v)); i++ {
			if i == 0 || h.IsRecord(v) {
				at.parts = append(at.parts, new(position))
			}
		}
	}
	if len(at.values) < maxObserved || v.IsSmallInt() && len(at.values) <= maxNumbers {
		at.values[v] = true
	}
	if keys != at.keys {
		at.keys, at.parts = value.None, nil
	}
	for i := 0; at.parts != nil && i < len(h.Items(v)); i++ {
		p.observe(at.parts[i%len(at.parts)], h.Items(v)[i], depth+1)
	}
	if depth < maxDepth {
		p.observeItems(at, v, depth)
	}
	if !isSet || len(at.elements) > maxElements || len(elements) > maxElements {
		at.elements = nil
	}
	for i := 0; at.elements != nil && i < len(elements); i++ {
		if at.elements[elements[i]] == 0 {
			at.elements[elements[i]] = p.observed
		}
	}
	at.largest = max(at.largest, len(elements))
	if isSet || h.IsFunc(v) {
		at.longest = max(at.longest, len(h.Items(v)))
	}
}

// universe returns the possible elements of a position that is worth splitting into bits, or None.
func (p *Profile) universe(at *position, form Form) value.Value {
	const few = 8
	var elements []value.Value
	recent := 0
	for x, observed := range at.elements {
		if elements = append(elements, x); 2*observed > p.observed {
			recent++
		}
	}
	// If the second half of the sample still found many elements, the sample has missed others.
	n := len(elements)
	if !form.splitsSets() || n == 0 || n > maxElements || form != Bits && n > few && (n > elementsPerEntry*at.largest || at.count() < n || recent > 2+n/10) {
		return value.None
	}
	// A sample that has missed an element may miss others. A dictionary has room for further
	// values, and a bit set has none.
	at.split = cmp.Or(at.split, n)
	if form != Bits && at.count() < fewSets && n > at.split {
		at.demand = max(at.demand, 2*at.count())
		return value.None
	}
	slices.SortFunc(elements, p.heap.Order)
	for i, x := range elements {
		if slices.ContainsFunc(elements[:i], func(y value.Value) bool { return !p.heap.Comparable(x, y) }) {
			return value.None
		}
	}
	return p.heap.Intern(p.heap.Set(elements...))
}

// A plan is the form that a position has in one layout.
type plan struct {
	kind  eval.ShapeKind
	keys  value.Value
	parts []*plan
	at    *position
	size  int // the values of a leaf that are known
	bits  int // that the position needs without room for further values

	longest  int  // see eval.Shape
	optional bool // see eval.Shape
}

// hasHandles reports whether a leaf holds handles instead of codes.
func (pl *plan) hasHandles() bool { return pl.kind == eval.Leaf && pl.bits == handleBits }

func (p *Profile) plan(at *position, form Form, sequences sequenceForm) *plan {
	if len(at.elements) <= maxElements {
		addImages(p, at.elements)
	}
	if keys := p.universe(at, form); keys != value.None {
		return &plan{kind: eval.Subset, keys: keys, at: at, bits: len(at.elements)}
	}
	if at.keys != value.None && form.splitsFunctions() {
		pl := &plan{kind: eval.Function, keys: at.keys, at: at}
		for i := range p.heap.Items(at.keys) {
			if i < len(at.parts) {
				pl.parts = append(pl.parts, p.plan(at.parts[i], form, sequences))
			} else {
				pl.parts = append(pl.parts, pl.parts[0])
			}
			pl.bits += pl.parts[i].bits
		}
		if pl.bits <= maxVariableCost {
			return pl
		}
		if sequences == splitSequences {
			return p.plan(at, form, wholeSequences)
		}
	}
	if pl := form.leaf(at); pl != nil {
		return pl
	}
	if at.longest > minChunked && max(at.count(), at.demand) > fewLarge {
		return &plan{kind: eval.Chunked, at: at, bits: handleBits}
	}
	pl := p.leafPlan(at)
	// A sequence that fits a dictionary is faster as one field.
	if sequences == splitSequences && (form == Bits || form == Inferred && pl.hasHandles()) {
		return cmp.Or(p.sequencePlan(at), pl)
	}
	return pl
}

// leafPlan returns the plan for one field, which has a dictionary unless the values are too many.
func (p *Profile) leafPlan(at *position) *plan {
	if len(at.values) <= maxDictionary {
		addImages(p, at.values)
	}
	pl, limit := &plan{at: at, size: max(at.count(), at.demand)}, maxNumbers
	if at.formerCount > 0 {
		limit = maxDictionary
	}
	for v := range at.values {
		if !v.IsSmallInt() {
			limit = maxDictionary
		}
	}
	if pl.bits = max(1, bits.Len(uint(pl.size-1))); pl.size > limit {
		pl.bits = handleBits
	}
	return pl
}

// addImages closes a set of values under the symmetry, because a search keeps few of the images of a state.
func addImages[V any](p *Profile, set map[value.Value]V) {
	if p.permuter == nil {
		return
	}
	// The order is fixed, because the limit can end the loop.
	for pending := slices.Sorted(maps.Keys(set)); len(pending) > 0 && len(set) <= max(maxElements, maxDictionary) && p.hasMemory(); pending = pending[1:] {
		for _, generator := range p.generators {
			image := p.permuter.Image(generator, pending[0])
			if _, present := set[image]; !present {
				set[image], pending = set[pending[0]], append(pending, image)
			}
		}
	}
}
