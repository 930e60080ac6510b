package value

import (
	"encoding/binary"
	"slices"
)

// MaxPermutations limits the size of a symmetry group.
const MaxPermutations = 1 << 19

// Group is a group of permutations of model values. It is immutable.
type Group struct {
	points []Value          // the model values that occur in the generators
	index  map[Value]uint32 // the inverse of points
	byRank []uint32         // index plus one for immediates; zero if absent
	perms  [][]uint32       // permutations of indexes; the identity is first

	generators []int // indexes in perms
}

// NewGroup returns the group that a set of permutations generates.
func (h *Heap) NewGroup(permutations Value) *Group {
	g := &Group{index: map[Value]uint32{}, byRank: make([]uint32, len(h.table.names))}
	// Permutations of model values of different types cannot be sorted.
	list := permutations
	if !h.is(list, kindMixed) {
		list = h.list(list, structural)
	}
	for _, f := range h.Items(list) {
		for _, point := range h.permutedPoints(f) {
			g.addPoint(point)
		}
	}
	add := g.restart()
	for _, f := range h.Items(list) {
		perm := identityOf(len(g.points))
		for i, point := range h.Elements(h.Domain(f)) {
			perm[g.index[point]] = g.index[h.Items(f)[i]]
		}
		add(perm)
	}
	return g
}

// restart reduces g to the identity, and returns a function that adds a permutation with all its products.
func (g *Group) restart() (add func(perm []uint32)) {
	identity := identityOf(len(g.points))
	g.perms, g.generators = [][]uint32{identity}, nil
	seen := map[string]bool{string(appendWords(nil, identity)): true}
	var generators [][]uint32
	return func(perm []uint32) {
		// Each generator that is kept at least doubles the group.
		if !seen[string(appendWords(nil, perm))] {
			// The first new product is that of the identity and this permutation.
			generators, g.generators = append(generators, perm), append(g.generators, len(g.perms))
			g.closeUnder(generators, seen)
		}
	}
}

// Subgroup returns the group that some permutations of g generate.
func (g *Group) Subgroup(has func(permutation int) bool) *Group {
	sub := *g
	add := sub.restart()
	for i, perm := range g.perms {
		if has(i) {
			add(perm)
		}
	}
	return &sub
}

// CopyGroup converts a group from the table of another heap. The permutations keep their indexes.
func (h *Heap) CopyGroup(g *Group, from *Heap) *Group {
	c := &Group{index: map[Value]uint32{}, byRank: make([]uint32, len(h.table.names)), perms: g.perms, generators: g.generators}
	for _, point := range g.points {
		c.addPoint(h.Model(from.Text(point)))
	}
	return c
}

// Len returns the number of permutations, including the identity.
func (g *Group) Len() int { return len(g.perms) }

// Generators returns the indexes of permutations that generate g. The caller must not modify the result.
func (g *Group) Generators() []int { return g.generators }

// permutedPoints returns the domain of f, which must permute model values.
func (h *Heap) permutedPoints(f Value) []Value {
	const expected = "a permutation of model values in the symmetry set"
	if !h.IsFunc(f) {
		h.Mismatch(expected, f)
	}
	points := h.Elements(h.Domain(f))
	for _, point := range points {
		if h.form(point) != KindModel || !slices.Contains(h.Items(f), point) {
			h.Mismatch(expected, f)
		}
	}
	return points
}

func (g *Group) addPoint(point Value) {
	if _, ok := g.index[point]; ok {
		return
	}
	g.index[point] = uint32(len(g.points))
	g.points = append(g.points, point)
	if !point.isNode() {
		g.byRank[point-modelBase] = uint32(len(g.points))
	}
}

func (g *Group) closeUnder(generators [][]uint32, seen map[string]bool) {
	product := make([]uint32, len(g.points))
	var key []byte
	for i := 0; i < len(g.perms); i++ {
		for _, generator := range generators {
			for from, to := range g.perms[i] {
				product[from] = generator[to]
			}
			if key = appendWords(key[:0], product); seen[string(key)] {
				continue
			}
			if len(g.perms) == MaxPermutations {
				FailAs(Limit, "the symmetry set generates more than %d permutations", MaxPermutations)
			}
			seen[string(key)] = true
			g.perms = append(g.perms, slices.Clone(product))
		}
	}
}

// apply returns the image of a model value under a permutation.
func (g *Group) apply(perm uint32, model Value) Value {
	if model.isNode() {
		if i, ok := g.index[model]; ok {
			return g.points[g.perms[perm][i]]
		}
	} else if i := g.byRank[model-modelBase]; i != 0 {
		return g.points[g.perms[perm][i-1]]
	}
	return model
}

func identityOf(n int) []uint32 {
	perm := make([]uint32, n)
	for i := range perm {
		perm[i] = uint32(i)
	}
	return perm
}

func appendWords[W ~uint32](data []byte, words []W) []byte {
	for _, word := range words {
		data = binary.LittleEndian.AppendUint32(data, uint32(word))
	}
	return data
}
