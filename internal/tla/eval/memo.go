package eval

import (
	"slices"

	"mc/internal/tla/value"
)

const (
	maxKeyLength = 16
	minMemoBits  = 6
	maxMemoBits  = 15
	// memoBudget limits the growth of one Machine's memo tables, in bytes.
	memoBudget = 16 << 20
	// keepBudget limits what one Machine adds to the value table only for the
	// sake of its memo tables, in bytes.
	keepBudget = 8 << 20
	// reviewMisses is the number of misses after which a table is reviewed.
	reviewMisses = 256
	maxStrikes   = 12
	// minSharedCost is the cost from which a definition has a table for the sake of its other uses.
	minSharedCost = 200
)

// A memo is the part of a memoized node that all machines share.
type memo struct {
	index      int // in Machine.memos
	key        []path
	compute    valueCode
	assigned   bool  // the result would probably be interned anyway
	cost       int64 // of compute, apart from what it adds to Machine.work
	lookupCost int64
}

// A memoTable is a direct-mapped cache. It is bypassed for increasing periods
// while its hits save less work than its lookups cost.
type memoTable struct {
	entries   []value.Value // each entry is a key followed by the result or None
	bypass    int32         // the number of evaluations for which the table stays off
	bits      uint8
	strikes   uint8
	misses    int32
	evictions int32
	hits      int64
	missWork  int64
}

func mix(hash uint64, v value.Value) uint64 {
	return (hash ^ hash>>29 + uint64(v)) * 0x9e3779b97f4a7c15
}

func lookupCost(d dependencies) int {
	cost := 4 + len(d.free)
	for _, p := range d.paths {
		cost += min(p.pathLength, 2)
	}
	return cost
}

// isKey reports whether the values that d describes can be read in frame f.
func (d *dependencies) isKey(f *frame) bool {
	foreign := func(s *node) bool { return s.op != opSlot || s.scope.frame != f }
	return !d.prints && len(d.paths)+len(d.free) <= maxKeyLength && !slices.ContainsFunc(d.free, foreign)
}

func (d *dependencies) sameKey(other *dependencies) bool {
	return slices.Equal(d.paths, other.paths) && slices.Equal(d.free, other.free)
}

// planMemo reports whether n gets a memo table. It must run before the operands are generated.
func (g *generator) planMemo(n *node) bool {
	if g.caching != cacheAcrossStates || n.isConstant() || !n.isKey(n.scope.frame) {
		return false
	}
	c, cost := g.of(n), n.fullCost
	if c.assigned && cost >= constructionCost {
		cost += internCost
	}
	if cost < 2*lookupCost(n.dependencies) {
		return false
	}
	for _, a := range n.args {
		if a.uses == 1 && a.sameKey(&n.dependencies) && !(a.isDefinition && a.fullCost >= minSharedCost) {
			g.of(a).covered = true
		}
	}
	return !c.covered
}

func (g *generator) newMemoIndex() int {
	g.lowerer.program.memoCount++
	return g.lowerer.program.memoCount - 1
}

// valueMemo returns the memo for the value of n.
func (g *generator) valueMemo(n *node, compute valueCode) *memo {
	s := &memo{index: g.memoIndexOf(n), compute: compute, assigned: g.of(n).assigned,
		cost: int64(n.cost), lookupCost: int64(lookupCost(n.dependencies))}
	for _, read := range slices.Concat(n.paths, n.free) {
		p, _ := pathOf(read)
		s.key = append(s.key, p)
	}
	if s.assigned {
		s.cost += internCost
	}
	return s
}

func (g *generator) memoize(n *node, compute valueCode) valueCode {
	s := g.valueMemo(n, compute)
	index := s.index
	return func(m *Machine) value.Value {
		if t := &m.memos[index]; !t.isBypassed() {
			return s.value(m, t)
		}
		return compute(m)
	}
}

// memoizeTest is memoize for a Boolean operation.
func (g *generator) memoizeTest(n *node, test testCode) testCode {
	s := g.valueMemo(n, asValue(test))
	index := s.index
	return func(m *Machine) bool {
		if t := &m.memos[index]; !t.isBypassed() {
			return s.value(m, t) == value.True
		}
		return test(m)
	}
}

// isBypassed counts an evaluation, and reports whether the table is off for it.
func (t *memoTable) isBypassed() bool {
	if t.bypass > 0 {
		t.bypass--
		return true
	}
	return false
}

// value returns the stored result, or computes and stores it.
func (s *memo) value(m *Machine, t *memoTable) value.Value {
	var key memoKey
	entry, found := s.find(m, t, &key)
	if found && entry[len(entry)-1] != value.None {
		t.hits++
		return entry[len(entry)-1]
	}
	before := m.work
	v := s.compute(m)
	// A temporary result is worth storing only once its key has recurred.
	if !v.Stable() && entry != nil && (found || s.assigned) {
		v = s.keep(m, v)
	}
	s.record(m, t, entry, &key, v, m.work-before)
	return v
}

type memoKey [maxKeyLength]value.Value

// find reads the key. It returns the entry for the key, and whether the entry
// has that key. The entry is nil if the key cannot be stored.
func (s *memo) find(m *Machine, t *memoTable, key *memoKey) (entry []value.Value, found bool) {
	var hash uint64
	m.work += s.lookupCost
	for i := range s.key {
		p := &s.key[i]
		v := p.root(m)
		if len(p.keys) > 0 {
			if v = p.read(m); v == value.None {
				return nil, false
			}
		}
		if !v.Stable() {
			return nil, false
		}
		key[i], hash = v, mix(hash, v)
	}
	stride := len(s.key) + 1
	if t.entries == nil {
		t.bits, t.entries = minMemoBits, make([]value.Value, stride<<minMemoBits)
		m.firstCacheBytes += 4 * len(t.entries)
	}
	entry = t.entries[int(hash>>((64-t.bits)&63))*stride:][:stride]
	for i := range stride - 1 {
		if entry[i] != key[i] {
			return entry, false
		}
	}
	return entry, true
}

// keep returns a stable handle of v if the value table can afford it, and otherwise v.
func (s *memo) keep(m *Machine, v value.Value) value.Value {
	switch {
	case m.heap.Kind(v) == value.KindSymbolic:
	case s.assigned:
		v = m.heap.Keep(v)
	case m.keptBytes < keepBudget:
		before := m.program.table.Bytes()
		v = m.heap.Keep(v)
		m.keptBytes += m.program.table.Bytes() - before
	}
	return v
}

// record stores the result of a miss that took the given work.
func (s *memo) record(m *Machine, t *memoTable, entry []value.Value, key *memoKey, result value.Value, work int64) {
	if last := len(entry) - 1; entry != nil {
		if !result.Stable() {
			result = value.None
		}
		if entry[0] != value.None {
			t.evictions++
		}
		copy(entry[:last], key[:])
		entry[last] = result
	}
	t.missWork += work + s.cost
	if t.misses++; t.misses >= reviewMisses {
		s.review(m, t)
	}
}

// review enlarges a crowded table and suspends an unprofitable one.
func (s *memo) review(m *Machine, t *memoTable) {
	misses := int64(t.misses)
	saved, spent := t.hits*(t.missWork/misses), (t.hits+2*misses)*s.lookupCost
	t.suspendUnless(saved >= spent)
	growth := 4 * len(t.entries)
	if t.evictions>>t.bits > 0 && t.hits < 64*misses && t.bits < maxMemoBits && m.memoBytes+growth <= memoBudget &&
		m.program.caches.reserve(growth) {
		// The index gains a low bit, so each entry belongs at one of its two copies.
		larger := make([]value.Value, 0, 2*len(t.entries))
		for entry := range slices.Chunk(t.entries, len(s.key)+1) {
			larger = append(append(larger, entry...), entry...)
		}
		t.entries, t.bits, t.evictions = larger, t.bits+1, 0
		m.memoBytes += growth
	}
	t.hits, t.misses, t.missWork = 0, 0, 0
}

// suspendUnless turns an unprofitable table off, for longer each time.
func (t *memoTable) suspendUnless(profitable bool) {
	if profitable {
		t.strikes /= 2
		return
	}
	t.strikes = min(t.strikes+1, maxStrikes)
	t.bypass = 32 << t.strikes
}
