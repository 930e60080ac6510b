package logic

// This file selects instances of universal formulas.

import "slices"

// maxEagerDepth is the depth up to which the search takes a false instance at once.
const maxEagerDepth = 2

// A trigger proposes values for a variable: one argument of each use of a symbol, less an
// offset. A trigger without a symbol proposes the offset, with which the variable is compared.
type trigger struct {
	symbol *symbol
	index  int
	offset *Term
}

// A pattern describes the body of a universal formula.
type pattern struct {
	triggers [][]trigger // for each variable
	closed   []*Term     // the largest parts without variables
}

func (b *Builder) patternOf(q *Term) *pattern {
	if p := b.patterns[q]; p != nil {
		return p
	}
	p := &pattern{triggers: make([][]trigger, len(q.variables()))}
	walk(q.body(), map[*Term]bool{}, func(t *Term) {
		for i, a := range t.args {
			if a.isClosed() && !t.isClosed() {
				p.closed = append(p.closed, a)
			}
			if len(a.free) != 1 || a.sort == Bool || t.op == opSum || t.op == opForall {
				continue
			}
			n := slices.Index(q.variables(), a.free[0])
			if n < 0 {
				continue
			}
			for _, g := range b.triggersOf(t, i) {
				if g.offset.isClosed() && !slices.Contains(p.triggers[n], g) {
					p.triggers[n] = append(p.triggers[n], g)
				}
			}
		}
	})
	b.patterns[q] = p
	return p
}

// triggersOf returns the triggers for the only variable in an argument of t.
func (b *Builder) triggersOf(t *Term, index int) []trigger {
	a := t.args[index]
	switch v := a.free[0]; {
	case a == v && t.op == opApply:
		return []trigger{{t.symbol, index, b.Zero}}
	case a == v && t.op == opSame:
		return []trigger{{offset: t.args[1-index]}}
	case a.sort != Int || v.sort != Int:
		return nil
	case t.op == opApply:
		return []trigger{{t.symbol, index, b.Subtract(a, v)}}
	default: // The comparison changes its value between a = 0 and a = 1.
		next := b.Subtract(a, b.One)
		return []trigger{{offset: b.Subtract(v, a)}, {offset: b.Add(v, a)}, {offset: b.Subtract(v, next)}, {offset: b.Add(v, next)}}
	}
}

// A breadth tells where the values for variables come from. Each includes the earlier ones.
type breadth uint8

const (
	fromUses breadth = iota
	fromBounds
	fromAll
	fromIndexes // any integer that is an index somewhere, such as the neighbor in a ring
)

// A candidate is a closed term with its value.
type candidate struct {
	term  *Term
	value int64
}

func (s *search) candidatesFor(v *Term, triggers []trigger, from breadth) []candidate {
	if v.sort > Atom && from >= fromAll {
		return s.elementsOf(v.sort)
	}
	terms := make([]*Term, 0, 64) // A list of this size stays on the stack.
	isPrecise := func(g trigger) bool { return g.symbol != nil && g.symbol.axiom == nil }
	if v.sort == Int && (from >= fromAll || !slices.ContainsFunc(triggers, isPrecise)) {
		terms = append(terms, s.chosen...)
	}
	if v.sort == Int && from == fromIndexes {
		terms = append(terms, s.indexes...)
	}
	for _, g := range triggers {
		if g.symbol == nil && from >= fromBounds {
			terms = append(terms, g.offset)
		}
		for _, use := range s.uses[g.symbol] {
			t := use.args[g.index]
			if g.offset != s.Zero {
				t = s.Subtract(t, g.offset)
			}
			terms = append(terms, t)
		}
	}
	return s.distinct(terms)
}

// elementsOf returns the elements of a domain in the support, or else an arbitrary element.
func (s *search) elementsOf(domain Sort) []candidate {
	elements := slices.DeleteFunc(slices.Clone(s.elements), func(t *Term) bool { return t.sort != domain })
	if len(elements) == 0 {
		elements = append(elements, s.Apply("#element", domain))
		s.need(elements[0])
	}
	return s.distinct(elements)
}

// distinct keeps the term of least depth for each value.
func (s *search) distinct(terms []*Term) []candidate {
	kept := make([]candidate, 0, min(len(terms), 8))
	for _, t := range terms {
		s.Spend(1 + len(kept)/16)
		v := s.value(t)
		i := slices.IndexFunc(kept, func(c candidate) bool { return c.value == v && (v != unknown || c.term == t) })
		if i < 0 {
			kept = append(kept, candidate{t, v})
		} else if s.depthOf(t) < s.depthOf(kept[i].term) {
			kept[i].term = t
		}
	}
	return kept
}

func (s *search) depthOf(t *Term) (depth int) {
	_, _, summands := linear(t)
	for _, x := range summands {
		depth = max(depth, s.note(x).depth)
	}
	return depth
}

// eachInstance binds the variables of q to each combination of their candidates.
func (s *search) eachInstance(q *Term, from breadth, visit func([]candidate)) {
	variables, lists := q.variables(), s.candidates[q]
	if lists == nil {
		lists = make([][]candidate, len(variables))
		for i, v := range variables {
			lists[i] = s.candidatesFor(v, s.patternOf(q).triggers[i], from)
		}
		s.candidates[q] = lists
	}
	for len(s.bindings) <= q.height {
		s.bindings = append(s.bindings, unknown)
	}
	chosen := make([]candidate, len(variables))
	var choose func(int)
	choose = func(i int) {
		if s.Spend(1); i == len(variables) {
			visit(chosen)
			return
		}
		for _, c := range lists[i] {
			chosen[i], s.bindings[variables[i].height] = c, c.value
			choose(i + 1)
		}
	}
	choose(0)
}

// An instance is the body of a universal formula for some terms.
type instance struct {
	terms []*Term
	body  *Term
}

// instantiate adds the shallow instances that are false, and postpones the others that are not true.
func (s *search) instantiate(from breadth) {
	var existing []*Term
	clear(s.candidates)
	for _, q := range s.universals {
		s.eachInstance(q, from, func(chosen []candidate) {
			p, determined := point{id: q.id}, true
			for _, c := range chosen {
				p, determined = p.with(c.value), determined && c.value != unknown
			}
			if s.settled[p] {
				return
			}
			value := s.value(q.body())
			if value == 1 {
				return
			}
			s.settled[p] = determined
			for _, old := range s.instances[q] {
				if determined && slices.EqualFunc(old.terms, chosen, func(t *Term, c candidate) bool { return s.value(t) == c.value }) {
					existing = append(existing, old.body)
					return
				}
			}
			s.propose(q, Map(chosen, func(c candidate) *Term { return c.term }), value == 0)
		})
	}
	for _, body := range existing {
		s.need(body)
	}
}

func (s *search) propose(q *Term, terms []*Term, isFalse bool) {
	s.Spend(16)
	depth := s.note(q).depth - 1
	for _, t := range terms {
		depth = max(depth, s.depthOf(t))
	}
	take := func() {
		s.depth = depth + 1
		fact, body := s.instanceFact(q, terms)
		s.instances[q] = append(s.instances[q], instance{terms, body})
		if !s.learn(fact) {
			s.need(body)
		}
	}
	if isFalse && depth <= maxEagerDepth {
		take()
	} else {
		s.postponed = append(s.postponed, proposal{depth - int(bit(isFalse)), take})
	}
}
