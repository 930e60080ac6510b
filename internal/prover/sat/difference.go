package sat

// This file lets a literal stand for a constraint x - y <= c over the integers. Each true
// literal is an edge of a graph, and the constraints have a solution unless a cycle is negative.

import "slices"

// Integer is an integer variable.
type Integer int32

// An edge is the constraint x - y <= c.
type edge struct {
	x, y    Integer
	c       int64
	literal Literal
}

type integer struct {
	value int64
	edges []edge // the asserted edges whose y is this variable
	cause edge   // the edge that last lowered the value
}

type savedValue struct {
	x     Integer
	value int64
}

// differences keeps values that satisfy the edges of trail[:asserted].
type differences struct {
	edges    []edge // by literal
	integers []integer
	asserted int
	lowered  []savedValue
}

// NewInteger returns a new integer variable, which keeps its value until a constraint lowers it.
func (s *Solver) NewInteger(value int64) Integer {
	s.integers = append(s.integers, integer{value: value})
	return Integer(len(s.integers) - 1)
}

// IntegerValue returns the value of x after a successful call of Solve.
func (s *Solver) IntegerValue(x Integer) int64 { return s.integers[x].value }

// AtMost returns a new literal for x - y <= c. The two variables must differ.
func (s *Solver) AtMost(x, y Integer, c int64) Literal {
	l := s.NewVariable()
	s.edges = append(s.edges, make([]edge, int(l)-len(s.edges))...)
	s.edges = append(s.edges, edge{x, y, c, l}, edge{y, x, -c - 1, l.Not()})
	return l
}

func (d *differences) isConstraint(l Literal) bool {
	return int(l) < len(d.edges) && d.edges[l].x != d.edges[l].y
}

func (d *differences) satisfies(e edge) bool {
	return d.integers[e.x].value-d.integers[e.y].value <= e.c
}

// propagateAll is like propagate, and also asserts the new edges. A negative cycle is a false clause.
func (s *Solver) propagateAll() clause {
	if c := s.propagate(); c != noClause || len(s.edges) == 0 {
		return c
	}
	for ; s.asserted < len(s.trail); s.asserted++ {
		if !s.isConstraint(s.trail[s.asserted]) {
			continue
		}
		e := s.edges[s.trail[s.asserted]]
		if cycle := s.repair(e); cycle != nil {
			slices.SortStableFunc(cycle, func(a, b Literal) int { return s.level(b) - s.level(a) })
			return s.store(cycle, min(len(cycle)-1, usefulGlue))
		}
		s.integers[e.y].edges = append(s.integers[e.y].edges, e)
	}
	return noClause
}

// repair lowers values until they also satisfy e. If e closes a negative cycle, repair
// restores the values and returns the negated literals of the cycle.
func (s *Solver) repair(e edge) []Literal {
	s.lowered = s.lowered[:0]
	s.lower(e)
	for i := 0; i < len(s.lowered); i++ {
		s.Work++
		for _, f := range s.integers[s.lowered[i].x].edges {
			if !s.lower(f) || f.x != e.y {
				continue
			}
			cycle := []Literal{e.literal.Not()}
			for ; f != e; f = s.integers[f.y].cause {
				cycle = append(cycle, f.literal.Not())
			}
			for _, old := range slices.Backward(s.lowered) {
				s.integers[old.x].value = old.value
			}
			return cycle
		}
	}
	return nil
}

// lower makes the values satisfy e, and reports whether it changed one.
func (d *differences) lower(e edge) bool {
	if d.satisfies(e) {
		return false
	}
	x := &d.integers[e.x]
	d.lowered = append(d.lowered, savedValue{e.x, x.value})
	x.value, x.cause = d.integers[e.y].value+e.c, e
	return true
}

// retract removes the edges of trail[n:].
func (s *Solver) retract(n int) {
	for ; s.asserted > n; s.asserted-- {
		if l := s.trail[s.asserted-1]; s.isConstraint(l) {
			y := &s.integers[s.edges[l].y]
			y.edges = y.edges[:len(y.edges)-1]
		}
	}
}
