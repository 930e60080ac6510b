package logic

// This file selects the facts that compare two counts.

import (
	"math"
	"slices"
)

// The distances between two counts. The search compares close counts first.
const (
	changedByStep = iota // the goal has one count, and the other comes from the same expression
	inQuery              // the query has both counts
	ofQueryTerms         // the query has their arguments
	unrelated
)

func (s *search) distance(x, y *Term) int {
	related := x == s.Zero || y == s.Zero ||
		slices.ContainsFunc(x.symbol.sites, func(site any) bool { return slices.Contains(y.symbol.sites, site) })
	for _, b := range y.args[:min(len(x.args), len(y.args))] {
		related = related && slices.ContainsFunc(x.args, func(a *Term) bool { return s.value(a) == s.value(b) })
	}
	isNew := func(c *Term) bool { return (c == x || c == y) && c.symbol.id >= s.background }
	isDerived := func(a *Term) bool { return s.depthOf(a) > 0 }
	switch {
	case related && slices.ContainsFunc(s.counts[:s.goalCounts], isNew):
		return changedByStep
	case !isDerived(x) && !isDerived(y):
		return inQuery
	case !slices.ContainsFunc(x.args, isDerived) && !slices.ContainsFunc(y.args, isDerived):
		return ofQueryTerms
	}
	return unrelated
}

// compareCounts adds the simplest comparisons that the solution violates.
// A focused search compares counts only with numbers.
func (s *search) compareCounts(maxDistance int) {
	domainOf := func(count *Term) Sort { return count.symbol.element.sort }
	var proposals []proposal
	for _, domain := range slices.Compact(slices.Sorted(slices.Values(Map(s.counts, domainOf)))) {
		counts := slices.DeleteFunc(slices.Clone(s.counts), func(c *Term) bool { return domainOf(c) != domain })
		elements := Map(s.countedElements(domain), func(c candidate) *Term { return c.term })
		counts = slices.Insert(counts, 0, s.Zero)
		slices.SortStableFunc(elements, func(a, b *Term) int { return s.depthOf(a) - s.depthOf(b) })
		for _, x := range counts {
			for _, y := range counts {
				if x != y && (!s.isFocused() || x == s.Zero || y == s.Zero) && s.distance(x, y) <= maxDistance {
					proposals = append(proposals, s.compare(x, y, elements, maxDistance)...)
				}
			}
		}
		if len(s.pending) == 0 && len(s.sums) > 0 && !s.isFocused() && maxDistance >= inQuery {
			proposals = append(proposals, s.tallies(counts[1:], elements, maxDistance)...)
		}
	}
	if len(s.pending) == 0 {
		s.takeCheapest(&proposals, math.MaxInt)
	}
}

// compare proposes an upper bound for the count x in terms of y, if the solution violates a simple one.
func (s *search) compare(x, y *Term, elements []*Term, maxDistance int) []proposal {
	var extra, missing []*Term
	depth := min(maxDistance, 1)
	for _, e := range elements {
		inX, inY := s.isCounted(x, e), s.isCounted(y, e)
		s.need(inX)
		s.need(inY)
		if a, b := s.value(inX), s.value(inY); a > b {
			extra, depth = append(extra, e), max(depth, s.depthOf(e)+1)
		} else if a < b {
			missing = append(missing, e)
		}
	}
	required := max(0, s.value(y)+int64(len(extra))-s.value(x)+1)
	if required > int64(len(missing)) {
		return nil
	}
	missing = missing[:required]

	// Each fact can introduce an element, so a fact may name only a few shallow ones.
	maxNamed, maxDepth, distance := 1+s.allowance, max(maxDistance, 1), s.distance(x, y)
	if y == s.Zero {
		maxDepth += maxNamed
	}
	if x == s.Zero {
		maxNamed++
	}
	isEarly := maxDistance == changedByStep || distance == maxDistance && y != s.Zero
	if len(extra)+len(missing) > maxNamed || depth > maxDepth || len(extra) > 0 && isEarly {
		return nil
	}
	return []proposal{{len(extra) + len(missing) + depth + distance, func() {
		s.depth = depth
		s.learnAboutCounts(s.comparisonFact(elements[0].sort, x, y, extra, missing))
	}}}
}

// assume adds a fact to the query, or else to the support. It reports whether the fact is new.
func (s *search) assume(fact *Term) bool {
	isNew := s.learn(fact)
	if !isNew {
		s.need(fact)
	}
	return isNew
}

// learnAboutCounts assumes a fact that another solver could not derive from the axioms.
func (s *search) learnAboutCounts(fact *Term) {
	if s.assume(fact) {
		s.comparisons = append(s.comparisons, fact)
	}
}

// countedElements returns at least one term of the sort of some counts, and each that the solution may have put in their sets.
func (s *search) countedElements(sort Sort) []candidate {
	if sort != Int {
		return s.elementsOf(sort)
	}
	terms := slices.Concat(s.chosen, s.indexes)
	if len(terms) == 0 {
		terms = append(terms, s.Zero)
	}
	return s.distinct(terms)
}

// needIntervals counts each interval that surrounds the set of a count of integers.
func (s *search) needIntervals(count *Term) {
	x := s.intern(opVariable, Int, nil, []int64{0, 0}, nil)
	var lows, highs []*Term
	for _, c := range conjuncts(s.isCounted(count, x)) {
		if positive(c).op != opAtMost {
			continue
		}
		sum := positive(c).args[0]
		if c.op == opNot {
			sum = s.Subtract(s.One, sum)
		}
		switch factorOf(sum, x, []*Term{x}) {
		case 1:
			highs = append(highs, s.Subtract(x, sum))
		case -1:
			lows = append(lows, s.Add(x, sum))
		}
	}
	for _, low := range lows {
		for _, high := range highs {
			s.learnAboutCounts(s.intervalFact(low, high))
		}
	}
}

// nameCountedSets gives the counted sets handles, if a universal formula ranges over handles.
func (s *search) nameCountedSets() {
	isHandle := func(v *Term) bool { return v.sort == Handle }
	if !slices.ContainsFunc(s.universals, func(q *Term) bool { return slices.ContainsFunc(q.variables(), isHandle) }) {
		return
	}
	for _, count := range s.counts {
		if !slices.ContainsFunc(count.args, isHandle) {
			fact, handle := s.subsetFact(count)
			s.learnAboutCounts(fact)
			s.need(handle)
		}
	}
}
