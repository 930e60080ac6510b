package value

import (
	"math/rand/v2"
	"slices"
	"testing"

	"mc/internal/test/testtier"
)

// symmetricValues generates values with few different parts, so that many permutations tie.
type symmetricValues struct {
	*rand.Rand
	heap   *Heap
	orbits [][]Value
}

func (g symmetricValues) draw(depth int) Value {
	h, orbit := g.heap, g.orbits[g.IntN(len(g.orbits))]
	over := func(keys ...Value) Value {
		f, items := h.NewFunc(h.Intern(h.Set(keys...)))
		choices := []Value{g.draw(depth - 1), g.draw(depth - 1), g.draw(depth - 1)}
		for i := range items {
			items[i] = choices[g.IntN(len(choices))]
		}
		return h.Intern(f)
	}
	switch g.IntN(min(3+8*depth, 10)) {
	case 0, 1:
		return h.Int(g.IntN(3))
	case 2:
		return orbit[g.IntN(len(orbit))]
	case 3:
		return over(h.String("a"), h.String("b"))
	case 4:
		return over(h.Int(1), h.Int(2))
	case 5:
		return over(orbit[g.IntN(2):]...)
	case 6:
		return h.Intern(h.Set(orbit[g.IntN(len(orbit))], orbit[g.IntN(len(orbit))]))
	case 7:
		return over(slices.Concat(g.orbits...)...)
	}
	return over(orbit...)
}

func TestLeastIsTheLeastOfAllImages(t *testing.T) {
	testtier.Long(t)
	h := newHeap()
	models := func(names ...string) (list []Value) {
		for _, name := range names {
			list = append(list, h.Model(name))
		}
		return list
	}
	// cycle maps each value to the next.
	cycle := func(points ...Value) Value {
		f := h.MapsTo(points[len(points)-1], points[0])
		for i, point := range points[1:] {
			f = h.Merge(f, h.MapsTo(points[i], point))
		}
		return h.Intern(f)
	}
	five, two := models("p", "q", "r", "s", "t"), models("k", "l")
	for name, generators := range map[string][]Value{
		"all of five":    {cycle(five[:2]...), cycle(five...)},
		"rotations":      {cycle(five...)},
		"even":           {cycle(five[:3]...), cycle(five...)},
		"four, and two":  {cycle(five[:2]...), cycle(five[:4]...), cycle(two...)},
		"in lockstep":    {h.Intern(h.Merge(cycle(five[:2]...), cycle(two...))), cycle(five...)},
		"only identical": {cycle(five[0])},
	} {
		group := h.NewGroup(h.Set(generators...))
		p, reference := h.NewPermuter(group), h.NewPermuter(group)
		g := symmetricValues{rand.New(rand.NewPCG(1, 2)), h, [][]Value{five, five, two}}
		for round := range 300 {
			h.Reset()
			state := []Value{g.draw(1), g.draw(2), g.draw(3)}
			want, images := state, map[[3]Value]bool{}
			for i := range group.Len() {
				image := []Value{reference.Image(i, state[0]), reference.Image(i, state[1]), reference.Image(i, state[2])}
				images[[3]Value(image)] = true
				if slices.CompareFunc(image, want, h.Order) < 0 {
					want = image
				}
			}
			if round%100 == 99 {
				p.cosetWords = maxCosetWords + 1
			}
			got := make([]Value, len(state))
			if p.Least(got, state); !slices.Equal(got, want) {
				t.Fatalf("%s: Least(%s) = %s, want %s", name, h.Format(h.Tuple(state...)), h.Format(h.Tuple(got...)), h.Format(h.Tuple(want...)))
			}
			o, count := p.Orbit(state), len(images)
			for _, i := range o.Permutations {
				delete(images, [3]Value{reference.Image(i, o.Least[0]), reference.Image(i, o.Least[1]), reference.Image(i, o.Least[2])})
			}
			if len(images) > 0 || len(o.Permutations) != count {
				t.Fatalf("%s: the orbit of %s has %d permutations, and lacks %d of %d images", name, h.Format(h.Tuple(state...)), len(o.Permutations), len(images), count)
			}
			i, next := g.IntN(group.Len()), g.draw(2)
			own, theirs := []Value{next}, []Value{reference.Image(i, next)}
			o.NormalizeStep(0, own)
			if o.NormalizeStep(i, theirs); own[0] != theirs[0] {
				t.Fatalf("%s: a step and its image have the normal forms %s and %s", name, h.Format(own[0]), h.Format(theirs[0]))
			}
		}
	}
}
