package flow

import "strconv"

// A shape stands for the values of some expressions. Shapes form a union-find structure.
type shape struct {
	parent *shape
	parts  map[part]*shape
}

// A part selects values within a value. Other parts than the constants are fields: they start
// with a dot, and select the result of a function for one literal.
type part string

const (
	element part = "element" // of a set
	key     part = "key"     // of a function
	item    part = "item"    // any result of a function; a shape with this part has no fields
)

func field(name string) part { return part("." + name) }

// position returns the part of a tuple that has index i, counted from 0.
func position(i int) part { return field(strconv.Itoa(i + 1)) }

func (p part) isField() bool { return p[0] == '.' }

func (s *shape) root() *shape {
	for ; s.parent != nil; s = s.parent {
		if s.parent.parent != nil {
			s.parent = s.parent.parent
		}
	}
	return s
}

// at returns the shape of a part.
func (s *shape) at(p part) *shape {
	inner := new(shape)
	s.with(p, inner)
	return inner
}

// with unifies a part of s with inner, and returns s.
func (s *shape) with(p part, inner *shape) *shape {
	s = s.root()
	if p.isField() && s.parts[item] != nil {
		p = item
	}
	if old := s.parts[p]; old != nil {
		unify(old, inner)
		return s
	}
	if s.parts == nil {
		s.parts = map[part]*shape{}
	}
	if s.parts[p] = inner; p == item {
		var fields []*shape
		for p, f := range s.parts {
			if p.isField() {
				fields = append(fields, f)
				delete(s.parts, p)
			}
		}
		unify(inner, fields...)
	}
	return s
}

// unify makes the shapes one, and returns it.
func unify(s *shape, others ...*shape) *shape {
	for _, t := range others {
		if s, t = s.root(), t.root(); s == t {
			continue
		}
		if len(s.parts) < len(t.parts) {
			s, t = t, s
		}
		parts := t.parts
		t.parent, t.parts = s, nil
		for p, inner := range parts {
			s.with(p, inner)
		}
	}
	return s
}

func setOf(s *shape) *shape { return new(shape).with(element, s) }

func functionOf(keys, items *shape) *shape { return new(shape).with(key, keys).with(item, items) }

func tupleOf(items []*shape) *shape {
	tuple := new(shape)
	for i, s := range items {
		tuple.with(position(i), s)
	}
	return tuple
}

// within returns the roots of the shapes and of their parts at any depth.
func within(pending []*shape) map[*shape]bool {
	found := map[*shape]bool{}
	for ; len(pending) > 0; pending = pending[1:] {
		if s := pending[0].root(); !found[s] {
			found[s] = true
			for _, inner := range s.parts {
				pending = append(pending, inner)
			}
		}
	}
	return found
}
