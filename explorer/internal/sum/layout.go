package sum

import (
	"cmp"
	"reflect"
	"slices"

	"mc/internal/base/statelayout"
)

// addedField is a number in the state that has no place in the layout.
type addedField struct {
	path string
	piece
}

// WithLayout is like New, but encodes states in a recorded layout. An empty layout
// selects the released layout of t, or else its declaration order.
func WithLayout(t reflect.Type, layout string) (*Summer, error) {
	l, err := statelayout.Parse(cmp.Or(layout, statelayout.Released(t), statelayout.Describe(t)))
	if err != nil {
		return nil, err
	}
	s := &Summer{encoding: encoding{text: make([]byte, (l.Size+7)/8*8)}}
	err = l.Walk(t, s.place)
	slices.SortFunc(s.added, func(a, b addedField) int { return cmp.Compare(a.path, b.path) })
	return s, err
}

// encoding maps the memory of a state to a layout.
type encoding struct {
	plan  []piece
	added []addedField
	text  []byte // the encoded state; removed fields stay zero
}

// place adds a number of the state to the encoding.
func (e *encoding) place(n statelayout.Number) {
	width := statelayout.Width(n.Type)
	p := piece{offset: n.From, to: n.To, bytes: n.Type.Size(), number: width > 1, signed: n.Type.Kind() == reflect.Int}
	if width != int(p.bytes) {
		p.bytes = 0 // a machine word, widened to eight bytes
	}
	if n.To < 0 {
		e.added = append(e.added, addedField{n.Path, p})
	} else {
		e.extendPlan(p)
	}
}

// extendPlan appends p, merging adjacent bytes into one copy.
func (e *encoding) extendPlan(p piece) {
	if n := len(e.plan); n > 0 && !p.number {
		if last := &e.plan[n-1]; !last.number && last.offset+last.bytes == p.offset && last.to+int(last.bytes) == p.to {
			last.bytes++
			return
		}
	}
	e.plan = append(e.plan, p)
}
