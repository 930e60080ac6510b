package logic

// This file handles the comparisons that are not differences, to which the solver gives arbitrary values.

import "slices"

// maxBranches limits the case splits of a search at a fraction. They never end for 2*x = 2*y + 1.
const maxBranches = 24

// An inequality says that sign * sum + offset <= 0.
type inequality struct {
	sum          *Term
	sign, offset int64
}

// inequalityOf returns what the solution says about the comparison t.
func (s *search) inequalityOf(t *Term) inequality {
	if s.holds(t) {
		return inequality{t.args[0], 1, 0}
	}
	return inequality{t.args[0], -1, 1}
}

func isDifference(sum *Term) bool {
	_, factors, _ := linear(sum)
	return slices.Equal(factors, []int64{1}) || slices.Equal(factors, []int64{1, -1})
}

// needSum adds a comparison to those that the values of the integers must satisfy.
func (s *search) needSum(t *Term) {
	if isDifference(t.args[0]) {
		return
	}
	if !slices.Contains(s.sums, t) {
		s.sums = append(s.sums, t)
	}
	s.hasWrongSum = s.hasWrongSum || s.isWrong(t)
}

func (s *search) isWrong(comparison *Term) bool {
	return s.holds(comparison) != (s.value(comparison.args[0]) <= 0)
}

// connected returns the wrong sums, the comparisons that are linked to them by common summands, and all those summands.
func (s *search) connected() (comparisons, unknowns []*Term) {
	seen := map[*Term]bool{}
	add := func(t *Term) {
		if s.Spend(1); seen[t] {
			return
		}
		seen[t], comparisons = true, append(comparisons, t)
		_, _, summands := linear(t.args[0])
		for _, x := range summands {
			if !seen[x] {
				seen[x], unknowns = true, append(unknowns, x)
			}
		}
	}
	for _, t := range s.sums {
		if s.isWrong(t) {
			add(t)
		}
	}
	for i := 0; i < len(unknowns); i++ { // The list grows.
		for _, t := range s.differences[unknowns[i]] {
			add(t)
		}
		for _, t := range s.sums {
			if slices.Contains(t.args[0].args, unknowns[i]) {
				add(t)
			}
		}
	}
	return comparisons, unknowns
}

// strongest returns the inequalities of the comparisons, except those that differ from a stronger one only in their constant.
func (s *search) strongest(comparisons []*Term) (kept []inequality) {
	positions := map[point]int{}
	for _, t := range comparisons {
		q := s.inequalityOf(t)
		_, factors, summands := linear(q.sum)
		var key point
		for i, x := range summands {
			key = key.with(int64(x.id)).with(q.sign * factors[i])
		}
		if i, found := positions[key]; !found {
			positions[key], kept = len(kept), append(kept, q)
		} else if s.slack(q) < s.slack(kept[i]) {
			kept[i] = q
		}
	}
	return kept
}

func (s *search) slack(q inequality) int64 { return -q.sign*s.value(q.sum) - q.offset }

// repairSums shifts the values of the integers so that they satisfy the sums too, and reports
// whether it did. Otherwise, it tries to learn a fact that excludes the solution.
func (s *search) repairSums() bool {
	comparisons, unknowns := s.connected()
	inequalities, t := s.strongest(comparisons), newTableau(len(unknowns))
	for _, q := range inequalities {
		s.Spend(1 + len(unknowns)/8)
		_, factors, summands := linear(q.sum)
		columns := make([]int64, len(unknowns))
		for i, x := range summands {
			columns[slices.Index(unknowns, x)] = -q.sign * factors[i]
		}
		t.add(s.slack(q), columns)
	}
	weights, ok := t.solve(s.Spend)
	if weights != nil {
		var sums []*Term
		for i, q := range inequalities {
			if weights[i] != 0 {
				sums = append(sums, s.addMultiple(s.Number(q.offset), q.sum, q.sign))
			}
		}
		s.learn(s.combinationFact(sums, slices.DeleteFunc(weights, func(w int64) bool { return w == 0 })))
	}
	if !ok || weights != nil {
		return false
	}
	shifted := slices.DeleteFunc(t.rows, func(r row) bool { return t.isSlack(r.basic) })
	if i := slices.IndexFunc(shifted, func(r row) bool { return r.constant%r.scale != 0 }); i >= 0 {
		if s.branches++; s.branches > maxBranches {
			return false
		}
		x := unknowns[shifted[i].basic]
		below := s.value(x) + quotient(shifted[i].constant, shifted[i].scale)
		s.learn(s.excludedMiddleFact(s.AtMost(x, s.Number(below))))
		return false
	}
	for _, r := range shifted {
		s.shifts[unknowns[r.basic]] += r.constant / r.scale
	}
	return true
}
