package diff

import (
	"cmp"
	"context"
	"errors"
	"reflect"

	"mc/model"
	"mc/model/transition"
)

// Parting is where the levels of two models part: where they have different states, as
// far as both keep what these are made of. A field that is never set in one of them
// (what it does not keep track of, a broker that it has not) is no difference.
type Parting[S comparable] struct {
	Level  int    // the first that differs, from 1; 0 if none does
	Same   int    // levels that were compared and have the same states
	States [2]int // of that level
	Only   [2]int // those of them that the other does not have there
	First  [2]*model.Path[S]
	Cut    bool // there was no room for the level after those that are the same
}

// tree is a space that grows one level at a time.
type tree struct {
	*space
	level []int          // the numbers of the last level
	shown map[string]int // by what both keep of them, the first of these
}

func (t *tree) find(st *transition.Step, from int, next *[]int) {
	if st.Within() {
		if n, added := t.add(st, from); added {
			*next = append(*next, n)
		}
	}
}

// PartSystem compares the two level by level, until one differs.
func PartSystem(ctx context.Context, a, b *transition.System, o Options) (*Parting[transition.State], error) {
	both, err := spaces(a, b, o)
	if err != nil {
		return nil, err
	}
	var trees [2]*tree
	for i, x := range both {
		t := &tree{space: x}
		x.initial(func(st *transition.Step) { t.find(st, -1, &t.level) })
		if x.err != nil {
			return nil, x.err
		}
		trees[i] = t
	}
	p, common := &Parting[transition.State]{}, shared(a, b)
	for len(trees[0].level)+len(trees[1].level) > 0 {
		for _, t := range trees {
			t.project(common)
		}
		if compare(p, trees) {
			break
		}
		p.Same++
		for _, t := range trees {
			if err := t.grow(ctx, o.Most); err == errFull {
				p.Cut = true
				return p, nil
			} else if err != nil {
				return nil, err
			}
		}
	}
	return p, cmp.Or(both[0].err, both[1].err)
}

// compare compares the levels at hand, and reports whether they differ.
func compare(p *Parting[transition.State], trees [2]*tree) bool {
	for i, t := range trees {
		first := -1
		for key, n := range t.shown {
			if _, there := trees[1-i].shown[key]; !there {
				if p.Only[i]++; first < 0 || n < first {
					first = n
				}
			}
		}
		if first >= 0 {
			p.First[i] = t.path(first)
		}
	}
	if p.Only == [2]int{} {
		return false
	}
	p.Level, p.States = p.Same+1, [2]int{len(trees[0].level), len(trees[1].level)}
	return true
}

// shared are the bytes of fields that states of both models may set; nil stands for all.
func shared(a, b *transition.System) []bool {
	if a.Widest == nil || b.Widest == nil {
		return nil
	}
	common := make([]bool, a.Size())
	mark(a.Value(a.Widest), b.Value(b.Widest), common[:a.Layout().Size()])
	return common
}

// mark marks the bytes of what a value has in common with another.
func mark(a, b reflect.Value, common []bool) {
	switch a.Kind() {
	case reflect.Struct:
		for i := range a.NumField() {
			at := a.Type().Field(i).Offset
			mark(a.Field(i), b.Field(i), common[at:at+a.Field(i).Type().Size()])
		}
	case reflect.Array:
		size := int(a.Type().Elem().Size())
		for i := range a.Len() {
			mark(a.Index(i), b.Index(i), common[i*size:(i+1)*size])
		}
	default:
		for i := range common {
			common[i] = !a.IsZero() && !b.IsZero()
		}
	}
}

// project finds what both keep of the states of the level.
func (t *tree) project(common []bool) {
	t.shown = map[string]int{}
	for _, n := range t.level {
		text := t.m.Bytes(t.state(n))
		for i, both := range common {
			if !both {
				text[i] = 0
			}
		}
		if _, known := t.shown[string(text)]; !known {
			t.shown[string(text)] = n
		}
	}
}

// errFull says that a level is not whole, for want of room.
var errFull = errors.New("between: out of memory")

// grow goes to the next level.
func (t *tree) grow(ctx context.Context, most int) error {
	var next []int
	for i, n := range t.level {
		if i%256 == 0 && ctx.Err() != nil {
			return ctx.Err()
		}
		if t.set.Len() > most {
			return errFull
		}
		t.successors(t.state(n), func(st *transition.Step) { t.find(st, n, &next) })
		if t.err != nil {
			return t.err
		}
	}
	t.level = next
	return nil
}

// path is a run to a state, from a real initial state.
func (t *tree) path(n int) *transition.Path {
	chain := t.set.Chain(n)
	p, begun := &transition.Path{Start: t.m.State(t.state(chain[0]))}, false
	t.initial(func(st *transition.Step) {
		if !begun && t.m.Equal(st.Normal(), t.state(chain[0])) {
			p.Start, begun = t.m.State(st.State), true
		}
	})
	for _, to := range chain[1:] {
		taken := false
		t.successors(p.Last().Ptr(), func(st *transition.Step) {
			if !taken && t.m.Equal(st.Normal(), t.state(to)) {
				taken = true
				p.Steps = append(p.Steps, transition.Transition{Action: st.Action, After: t.m.State(st.State)})
			}
		})
	}
	return p
}
