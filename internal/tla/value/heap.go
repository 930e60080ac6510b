package value

// arenaBytes limits the temporaries of one Heap.
const arenaBytes = 1 << 30

// Heap is one goroutine's access to a Table. It owns an arena for temporary
// values and several caches. A Heap is not safe for concurrent use.
type Heap struct {
	// Output receives the lines of TLC!Print. It may be nil.
	Output func(string)
	// Poll, if set, is called during long operations with the work since the last call.
	// It can end the operation by a panic. With work 0, it must check for cancellation at once.
	Poll      func(work int64)
	steps     int
	paced     int
	borrowed  int64
	footprint *footprint

	dirs  [2]*directory // of the table and of the arena
	arena region
	table *Table
	stack []Value  // the items of unfinished values; see Begin
	clash [2]Value // the last pair that compare found incomparable

	orderer *Permuter // see imageIn
	tie     Value     // see TakeTie

	lists      map[listKey]Value // the elements of stable symbolic sets
	enumerable map[Value]bool    // the results of Enumerable for stable sets
	ranges     [smallRange][smallRange]Value
	members    [1 << pairBits]pairResult[bool]
	orders     [1 << pairBits]pairResult[int8]
	positions  [1 << positionBits]position
	chunks     [1 << 10]Value // see internChunk
}

const (
	pairBits     = 13
	initialStack = 256
)

// pairResult is an entry of a direct-mapped cache for two stable values.
type pairResult[T any] struct {
	a, b   Value
	result T
}

func pairIndex(a, b Value) uint64 { return (uint64(a)<<32 | uint64(b)) * golden >> (64 - pairBits) }

// NewHeap returns a Heap with an empty arena.
func (t *Table) NewHeap() *Heap {
	dir := new(directory)
	h := &Heap{
		dirs:  [2]*directory{t.dir, dir},
		arena: newRegion(dir, temporaryBase, temporaryBase+arenaBytes/unitBytes),
		table: t,
		stack: make([]Value, 0, initialStack),
		lists: map[listKey]Value{},

		enumerable: map[Value]bool{},
	}
	h.trackMemory()
	return h
}

// Table returns the table that h belongs to.
func (h *Heap) Table() *Table { return h.table }

// Mark is a position in an arena.
type Mark uint32

// Mark returns the current position of the arena.
func (h *Heap) Mark() Mark { return Mark(h.arena.top) }

// Release frees the temporaries that were created since m was taken.
func (h *Heap) Release(m Mark) { h.arena.top = Value(m) }

// Reset frees all temporaries and discards unfinished values.
func (h *Heap) Reset() {
	h.arena.top = temporaryBase
	h.stack = h.stack[:0]
}

func (h *Heap) node(v Value) *node { return h.dirs[v>>addressBits&1].node(v) }

// Items returns the elements of a KindSet, or the values of a function in the
// order of its domain. It does not check the kind of v. The caller must not
// modify the result, which is valid as long as v is.
func (h *Heap) Items(v Value) []Value { return h.node(v).items() }

// allocate returns a temporary node with n uninitialized items.
func (h *Heap) allocate(kind Kind, domain Value, n int) (Value, []Value) {
	if uint(n) > MaxElements {
		failTooManyElements()
	}
	units := unitsFor(n)
	if !h.arena.fits(units) {
		h.nextChunk(units)
	}
	v := h.arena.top
	h.arena.top += units
	p := h.arena.dir.node(v)
	*p = node{head: makeHead(kind, n), domain: domain}
	return v, p.items()
}

func (h *Heap) nextChunk(units Value) {
	if h.poll(); !h.arena.advance(units) {
		FailAs(Limit, "the intermediate values of one evaluation need more than %d MiB", arenaBytes>>20)
	}
}

// build returns a temporary node with a copy of items.
func (h *Heap) build(kind Kind, domain Value, items ...Value) Value {
	v, dst := h.allocate(kind, domain, len(items))
	copy(dst, items)
	return v
}
