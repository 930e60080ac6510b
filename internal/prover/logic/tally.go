package logic

// This file selects the facts that compare totals of counts, such as that two majorities intersect.

import "slices"

// maxTallied limits the counts among which the search looks for totals to compare.
const maxTallied = 12

// A group has one or two counts, with their total and their values in the solution.
type group struct {
	counts []*Term
	total  int64
	covers []int64 // for each known element, the number of the sets that have it
}

// tallies proposes the comparisons of totals that the solution violates, although no known element contradicts their premise.
func (s *search) tallies(counts, elements []*Term, maxDistance int) (proposals []proposal) {
	var groups []group
	for _, c := range counts[:min(len(counts), maxTallied)] {
		single := group{[]*Term{c}, s.value(c), Map(elements, func(e *Term) int64 { return s.value(s.isCounted(c, e)) })}
		for _, g := range groups {
			if len(g.counts) == 1 && s.distance(g.counts[0], c) <= maxDistance {
				pair := group{[]*Term{g.counts[0], c}, g.total + single.total, slices.Clone(g.covers)}
				for i, n := range single.covers {
					pair.covers[i] += n
				}
				groups = append(groups, pair)
			}
		}
		groups = append(groups, single)
	}
	for _, left := range groups {
		s.Spend(len(groups))
		for _, right := range groups {
			size := len(left.counts) + len(right.counts)
			if size == 2 || left.total <= right.total || !left.isCoveredBy(right) || s.distance(left.counts[0], right.counts[0]) > maxDistance {
				continue
			}
			proposals = append(proposals, proposal{size, func() {
				s.depth = 1
				s.learnAboutCounts(s.tallyFact(left.counts, right.counts))
			}})
		}
	}
	return proposals
}

// isCoveredBy reports whether the groups share no count, and no known element is in more sets of g than of h.
func (g group) isCoveredBy(h group) bool {
	for i, n := range g.covers {
		if n > h.covers[i] {
			return false
		}
	}
	return !slices.ContainsFunc(g.counts, func(c *Term) bool { return slices.Contains(h.counts, c) })
}
