package value

import (
	"slices"
	"sync"
	"sync/atomic"

	"mc/model/transition"
)

const (
	shardBits    = 6
	initialSlots = 64
	slotBytes    = 8
)

// Table stores each stable value once. It only grows, and it is safe for
// concurrent use. Finding a stored value takes no lock and writes nothing.
type Table struct {
	names []string
	ranks map[string]Value
	// isString says for each name whether Heap.String has returned it.
	isString []atomic.Bool
	dir      *directory
	// orders is the group of SetOrders.
	orders atomic.Pointer[Group]
	// indexes finds nodes by content. A shard's index is replaced when it grows.
	indexes [1 << shardBits]atomic.Pointer[index]

	// The fields below change with each insertion.
	shards       [1 << shardBits]shard
	bytes, limit atomic.Int64

	// Insertions advance the tops of the regions atomically, while they hold a shard's lock.
	mu              sync.Mutex // guards the rest of the regions; taken after a shard's lock
	canonical, kept region
}

// shard serializes the insertions into one index.
type shard struct {
	_     [64]byte // keeps the lock on its own cache line
	mu    sync.Mutex
	count int

	canonical int // the part of count that is canonical
}

// index is a hash table with linear probing. A slot is zero, or it holds
// 32 bits of a node's lookup hash above the node's handle.
type index []atomic.Uint64

// NewTable returns a table for a specification. The names are its strings and
// model values in ascending order. Repeated names are ignored.
func NewTable(names []string) *Table {
	t := &Table{ranks: make(map[string]Value, len(names)), dir: new(directory)}
	for _, name := range names {
		if _, ok := t.ranks[name]; !ok {
			t.ranks[name] = Value(len(t.names))
			t.names = append(t.names, name)
		}
	}
	t.isString = make([]atomic.Bool, len(t.names))
	t.canonical = newRegion(t.dir, nodeBase, min(keptBase, nodeBase+Value(transition.ValueTableBytes/unitBytes)))
	t.kept = newRegion(t.dir, keptBase, temporaryBase)
	for i := range t.indexes {
		slots := make(index, initialSlots)
		t.indexes[i].Store(&slots)
		t.charge(initialSlots * slotBytes)
	}
	// This order gives the predeclared values their handles.
	t.intern(KindSet, None, nil)
	t.intern(KindTuple, None, nil)
	t.intern(KindSet, None, []Value{False, True})
	for kind := kindNat; kind <= kindAny; kind++ {
		t.intern(kind, None, nil)
	}
	return t
}

// Len returns the number of canonical values that are not immediates.
func (t *Table) Len() int {
	count, _ := t.extent()
	return count
}

// Bytes returns the memory that the values and their index occupy, and that the heaps
// of t have taken for large temporary values.
func (t *Table) Bytes() int64 { return t.bytes.Load() }

// SetLimit makes an operation fail with a Memory error if Bytes would exceed
// the limit. Zero removes the limit.
func (t *Table) SetLimit(bytes int64) { t.limit.Store(bytes) }

// Allowance returns a function that reports whether t has grown little since this call.
// Optional work must end once it is false, because a table never frees a value.
func (t *Table) Allowance() (remains func() bool) {
	const least, share = 16 << 20, 32
	start := t.Bytes()
	growth := max(least, start/2)
	if limit := t.limit.Load(); limit > 0 {
		growth = min(growth, (limit-start)/share)
	}
	return func() bool { return t.Bytes()-start <= growth }
}

func (t *Table) charge(bytes int64) {
	if limit := t.limit.Load(); t.bytes.Add(bytes) > limit && limit > 0 && bytes > 0 {
		t.bytes.Add(-bytes)
		FailAs(Memory, "the values need more memory than the limit allows")
	}
}

// intern returns the node with the given content, which must be stable.
func (t *Table) intern(kind Kind, domain Value, items []Value) Value {
	hash := lookupHash(kind, domain, items)
	if v := t.find(hash, kind, domain, items); v != None {
		return v
	}
	return t.insert(hash, kind, domain, items)
}

func (t *Table) find(hash uint64, kind Kind, domain Value, items []Value) Value {
	slots := *t.indexes[hash%(1<<shardBits)].Load()
	for i := hash >> 32; ; i++ {
		slot := slots[i&uint64(len(slots)-1)].Load()
		if slot == 0 {
			return None
		}
		if slot>>32 == hash>>32 {
			n := t.dir.node(Value(slot))
			if n.kind() == kind && n.domain == domain && slices.Equal(n.items(), items) {
				return Value(slot)
			}
		}
	}
}

func (t *Table) insert(hash uint64, kind Kind, domain Value, items []Value) Value {
	header, canonical := t.summarize(kind, domain, items)
	s, current := &t.shards[hash%(1<<shardBits)], &t.indexes[hash%(1<<shardBits)]
	s.mu.Lock()
	defer s.mu.Unlock()
	if v := t.find(hash, kind, domain, items); v != None {
		return v
	}
	if old := *current.Load(); s.count >= len(old)/4*3 {
		t.charge(int64(len(old)) * slotBytes)
		current.Store(old.doubled())
	}
	v := t.store(header, items, canonical)
	current.Load().add(hash>>32<<32 | uint64(v))
	if s.count++; canonical {
		s.canonical++
	}
	return v
}

// summarize returns the header of a new node and whether the node is canonical.
func (t *Table) summarize(kind Kind, domain Value, items []Value) (header node, canonical bool) {
	header = node{head: makeHead(kind, len(items)), domain: domain, memo: t.contentHash(kind, domain, items)}
	canonical = kind < KindSymbolic && domain.Canonical()
	models := kind == KindModel || t.containsModels(domain)
	if kind >= KindTuple {
		for _, item := range items {
			canonical = canonical && item.Canonical()
			models = models || t.containsModels(item)
		}
	}
	if models {
		header.head |= hasModels
	}
	return header, canonical
}

// containsModels reports whether the stable value v is or contains a model value.
func (t *Table) containsModels(v Value) bool {
	if v.isNode() {
		return t.dir.node(v).head&hasModels != 0
	}
	return v.isImmediateModel()
}

// store appends a node to its region.
func (t *Table) store(header node, items []Value, canonical bool) Value {
	r := &t.kept
	if canonical {
		r = &t.canonical
	}
	v := t.reserve(r, unitsFor(len(items)))
	n := t.dir.node(v)
	*n = header
	copy(n.items(), items)
	return v
}

// reserve returns the address of a new node. It takes a lock only to start a chunk.
func (t *Table) reserve(r *region, units Value) Value {
	t.charge(int64(units) * unitBytes)
	for top := (*uint32)(&r.top); ; {
		if v := Value(atomic.LoadUint32(top)); v%chunkUnits+units >= chunkUnits {
			if start, ok := t.startChunk(r, v, units); ok {
				return start
			}
		} else if atomic.CompareAndSwapUint32(top, uint32(v), uint32(v+units)) {
			return v
		}
	}
}

// startChunk reserves a node in the chunk after that of v, unless another goroutine has started that chunk.
func (t *Table) startChunk(r *region, v, units Value) (start Value, ok bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	top := (*uint32)(&r.top)
	if start = nextChunk(v); Value(atomic.LoadUint32(top)) >= start {
		return None, false
	}
	end := r.end
	if t.limit.Load() > 0 { // A search leaves room for its counterexamples, which it builds without a limit.
		end -= max(chunkUnits, (r.end-r.base)/128)
	}
	if start+units >= end {
		t.bytes.Add(-int64(units) * unitBytes)
		full := &transition.TableFull{Bytes: uint64(r.end-r.base) * unitBytes}
		panic(&Error{Class: Memory, Message: full.Error(), Full: full})
	}
	r.mapChunks(start, int(units/chunkUnits)+1)
	t.bytes.Add(int64(start-Value(atomic.SwapUint32(top, uint32(start+units)))) * unitBytes)
	return start, true
}

// extent returns the number of canonical nodes and the address after them, at a moment
// when no node is half written.
func (t *Table) extent() (count int, end Value) {
	for i := range t.shards {
		t.shards[i].mu.Lock()
		count += t.shards[i].canonical
	}
	end = t.canonical.top
	for i := range t.shards {
		t.shards[i].mu.Unlock()
	}
	return count, end
}

func (x index) add(slot uint64) {
	mask := uint64(len(x) - 1)
	i := slot >> 32
	for x[i&mask].Load() != 0 {
		i++
	}
	x[i&mask].Store(slot)
}

func (x index) doubled() *index {
	larger := make(index, 2*len(x))
	for i := range x {
		if slot := x[i].Load(); slot != 0 {
			larger.add(slot)
		}
	}
	return &larger
}
