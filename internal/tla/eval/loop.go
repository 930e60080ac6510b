package eval

import (
	"math"

	"mc/internal/tla/value"
)

// A loop binds a slot to the elements of a set until its body returns stop.
type loop struct {
	node  *node
	set   valueCode
	inner []valueCode // the sets of the binder's other bounds
	slot  int
	body  testCode
	stop  bool
	cost  int64 // of one iteration
}

func (g *generator) loop(n *node, body testCode, stop bool) *loop {
	return &loop{
		node:  n,
		set:   g.sized(n, g.value(n.args[0])),
		inner: transform(n.args[2:], g.value),
		slot:  n.slots[0].index,
		body:  body,
		stop:  stop,
		cost:  int64(n.args[1].cost) + 2,
	}
}

// run reports whether the loop stopped early. The slot then has the last element.
func (l *loop) run(m *Machine) bool { return l.over(m, l.set(m)) }

func (l *loop) over(m *Machine, set value.Value) bool {
	elements, explicit := m.heap.Explicit(set)
	if !explicit {
		return l.overSymbolic(m, set)
	}
	if len(elements) == 0 {
		l.checkInner(m)
		return false
	}
	r := m.beginRegion()
	for i, x := range elements {
		m.bind(l.slot, x)
		if l.body(m) == l.stop {
			m.spend(l.cost * int64(i+1))
			r.end(m)
			return true
		}
		r.collect(m)
	}
	m.spend(l.cost * int64(len(elements)))
	r.end(m)
	return false
}

func (l *loop) overSymbolic(m *Machine, set value.Value) bool {
	it := m.at(l.node).IterChoose(set)
	r := m.beginRegion()
	x := it.Next()
	if x == value.None {
		l.checkInner(m)
	}
	for ; x != value.None; x = it.Next() {
		m.bind(l.slot, x)
		m.spend(l.cost)
		if l.body(m) == l.stop {
			break
		}
		r.collect(m)
	}
	r.end(m)
	return x != value.None
}

// elements lists the set for a caller that needs random access.
func (l *loop) elements(m *Machine) []value.Value {
	set := l.set(m)
	elements := m.at(l.node).Elements(set)
	if len(elements) == 0 {
		l.checkInner(m)
	}
	return elements
}

// checkInner reports errors in the other bounds of a loop without iterations.
func (l *loop) checkInner(m *Machine) {
	for _, code := range l.inner {
		if set := code(m); m.heap.Kind(set) != value.KindSet {
			m.at(l.node).IterChoose(set)
		}
	}
}

// A region frees the temporary values of a loop or call.
type region struct {
	mark   value.Mark
	start  uint64 // owners with a later stamp are inside the region
	pinned uint64 // what Machine.pinned must be for the enclosing region
}

func (m *Machine) beginRegion() region {
	r := region{m.heap.Mark(), m.clock, m.pinned}
	m.pinned = math.MaxUint64
	return r
}

// collect frees the values created since its last call, unless one is pinned.
func (r *region) collect(m *Machine) {
	if m.heap.Mark() != r.mark {
		r.release(m)
	}
}

func (r *region) release(m *Machine) {
	if m.pinned <= r.start {
		r.mark, r.pinned = m.heap.Mark(), min(r.pinned, m.pinned)
		m.pinned = math.MaxUint64
		return
	}
	m.heap.Release(r.mark)
	if m.retracted > r.start { // Volatile cells with this stamp did not count as pins.
		m.retract()
	}
}

func (r *region) end(m *Machine) { m.pinned = min(m.pinned, r.pinned) }

// pin protects v from the regions that began at or after the given stamp.
func (m *Machine) pin(v value.Value, stamp uint64) {
	if !v.Stable() {
		m.pinned = min(m.pinned, stamp)
	}
}
