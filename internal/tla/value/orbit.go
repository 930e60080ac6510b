package value

// This file lists the distinct images of a state without computing its image under every permutation.

import (
	"maps"
	"slices"
)

// An Orbit describes the images of a state. It is valid until the next call of Trim, Least or Orbit on its Permuter.
type Orbit struct {
	Least []Value // the least image
	// Permutations has one permutation for each distinct image of Least. The first is the identity.
	Permutations []int

	permuter   *Permuter
	stabilizer Coset // the permutations that do not change Least
}

// Orbit returns the orbit of a state of canonical values.
func (p *Permuter) Orbit(state []Value) Orbit {
	o := Orbit{Least: make([]Value, len(state)), permuter: p, stabilizer: WholeGroup}
	p.Least(o.Least, state)
	for _, v := range o.Least {
		_, o.stabilizer = p.Minimize(v, o.stabilizer)
	}
	if o.Permutations = p.transversals[o.stabilizer]; o.Permutations == nil {
		o.Permutations = p.group.transversal(p.cosets[o.stabilizer])
		p.transversals[o.stabilizer] = o.Permutations
		p.cosetWords += 2 * len(o.Permutations)
	}
	return o
}

// NormalizeStep changes next, which is a successor of the image of o.Least under a permutation. Two
// steps from states of the orbit get the same result exactly if a permutation maps one to the other.
func (o Orbit) NormalizeStep(permutation int, next []Value) {
	p, coset := o.permuter, o.stabilizer
	if p.inverses == nil {
		p.inverses = p.group.inverses()
	}
	for i, v := range next {
		next[i], coset = p.Minimize(p.Image(p.inverses[permutation], v), coset)
	}
}

// transversal returns the lexicographically least permutation of each left coset of a subgroup. A permutation p
// is less than its product with h if p[i] < p[h[i]], where i is the first point that h moves.
func (g *Group) transversal(subgroup []uint32) (least []int) {
	ascending := map[[2]uint32]bool{}
	for _, h := range subgroup {
		for i, to := range g.perms[h] {
			if uint32(i) != to {
				ascending[[2]uint32{uint32(i), to}] = true
				break
			}
		}
	}
	pairs := slices.Collect(maps.Keys(ascending))
	for i, p := range g.perms {
		if !slices.ContainsFunc(pairs, func(pair [2]uint32) bool { return p[pair[0]] > p[pair[1]] }) {
			least = append(least, i)
		}
	}
	return least
}

// inverses returns the index of the inverse of each permutation.
func (g *Group) inverses() []int {
	indexes := make(map[string]int, len(g.perms))
	for i, p := range g.perms {
		indexes[string(appendWords(nil, p))] = i
	}
	inverses, inverse := make([]int, len(g.perms)), make([]uint32, len(g.points))
	for i, p := range g.perms {
		for from, to := range p {
			inverse[to] = uint32(from)
		}
		inverses[i] = indexes[string(appendWords(nil, inverse))]
	}
	return inverses
}
