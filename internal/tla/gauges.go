package tla

// This file records the largest integers and sizes in each part of each variable.

import (
	"fmt"
	"slices"

	"mc/internal/tla/eval"
	"mc/internal/tla/value"
)

// A gauge has the record of one part of a variable, such as one field of all elements of a set.
type gauge struct {
	path     string // such as "messages{_}.term"
	variable int
	sets     int // the number of sets that enclose the part
	parts    map[gaugeKey]*gauge
	seen     map[value.Value]bool

	record   int        // the greatest magnitude
	isSize   bool       // the record is a size, not an integer
	holder   eval.State // has the record
	searched int        // the record before the first step
	rises    int        // the number of steps that have raised the record
	lastRise int        // the last of those steps
}

// A gaugeKey selects a part of a value. The format turns the path of the value into that of the part.
type gaugeKey struct{ format, field string }

const elementsOfSet = "%s{_}"

// gauges observes states.
type gauges struct {
	heap   *value.Heap
	roots  []*gauge // by variable; nil for one that is ignored
	all    []*gauge
	state  eval.State // that is being observed
	step   int        // 0 for the states of the search
	values int64      // the number that have been observed
}

func (gs *gauges) add(g gauge) *gauge {
	g.parts, g.seen = map[gaugeKey]*gauge{}, map[value.Value]bool{}
	gs.all = append(gs.all, &g)
	return &g
}

func (gs *gauges) part(g *gauge, key gaugeKey) *gauge {
	if g.parts[key] == nil {
		part := gauge{path: fmt.Sprintf(key.format, g.path) + key.field, variable: g.variable, sets: g.sets}
		if key.format == elementsOfSet {
			part.sets++
		}
		g.parts[key] = gs.add(part)
	}
	return g.parts[key]
}

// observe reports whether a state sets a record.
func (gs *gauges) observe(state eval.State) (rose bool) {
	gs.state = state
	for i, g := range gs.roots {
		rose = g != nil && gs.observeAll(g, state[i]) || rose
	}
	return rose
}

func (gs *gauges) observeAll(g *gauge, values ...value.Value) (rose bool) {
	const maxPath = 60
	if len(g.path) > maxPath {
		return false
	}
	gs.values += int64(len(values))
	for _, v := range values {
		if v.IsSmallInt() {
			rose = gs.measure(g, max(v.SmallInt(), -v.SmallInt()), false) || rose
		} else if !g.seen[v] {
			g.seen[v] = true
			rose = gs.observeParts(g, v) || rose
		}
	}
	return rose
}

func (gs *gauges) observeParts(g *gauge, v value.Value) (rose bool) {
	switch h, kind := gs.heap, gs.heap.Kind(v); {
	case kind == value.KindSet:
		rose = gs.observeAll(gs.part(g, gaugeKey{format: elementsOfSet}), h.Items(v)...)
	case kind == value.KindFunc && h.IsRecord(v):
		for i, field := range h.Elements(h.Domain(v)) {
			rose = gs.observeAll(gs.part(g, gaugeKey{"%s.", h.Text(field)}), h.Items(v)[i]) || rose
		}
		return rose
	case kind == value.KindFunc:
		rose = gs.observeAll(gs.part(g, gaugeKey{format: "(DOMAIN %s)"}), h.Intern(h.Domain(v)))
		fallthrough
	case kind == value.KindTuple:
		rose = gs.observeAll(gs.part(g, gaugeKey{format: "%s[_]"}), h.Items(v)...) || rose
	default:
		return false
	}
	return gs.measure(g, len(gs.heap.Items(v)), true) || rose
}

// measure reports whether a magnitude is a new record.
func (gs *gauges) measure(g *gauge, magnitude int, isSize bool) bool {
	if magnitude <= g.record {
		return false
	}
	g.record, g.isSize, g.holder = magnitude, isSize, slices.Clone(gs.state)
	if gs.step == 0 {
		g.searched = magnitude
	} else if g.lastRise != gs.step {
		g.rises, g.lastRise = g.rises+1, gs.step
	}
	return true
}
