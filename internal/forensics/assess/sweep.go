package assess

import (
	"maps"
	"math"
	"slices"

	"mc/internal/base/collect"
	"mc/internal/base/english"
)

// A sweep searches all combinations of n faults, for n = 0, 1, 2, and so on. A size is
// required if the verdict depends on it. Other sizes share an allowance of states.
const (
	optionalShare = 2  // the allowance is the limit of one search, divided by this
	growth        = 10 // one more fault multiplies the states by at least about this much
	usualDepth    = 2  // sizes up to this one are searched even after an avoidable loss is found
	fewFaults     = 5  // up to this many faults, a bug's loss does not end the search for avoidable ones
)

func (s *search) allowance() uint64 { return max(s.States, usualStates) / optionalShare }

// combinations lists the ways to choose n faults within the limits.
func combinations(events []Event, limits Survive, n int) (all []Budgets) {
	if n == 0 {
		return []Budgets{{}}
	}
	for i, e := range events {
		for count := min(n, limits[e.Budget]); count > 0; count-- {
			for _, rest := range combinations(events[i+1:], limits, n-count) {
				rest[e.Budget] = count
				all = append(all, rest)
			}
		}
	}
	return all
}

// fewest returns the smallest number of faults known to violate a guarantee, or math.MaxInt.
func (s *search) fewest(onlyAvoidable bool) int {
	least := math.MaxInt
	for _, f := range s.risks {
		if s.found(f) && s.guaranteeOf(f.harm) != nil && (f.Avoidable || !onlyAvoidable) {
			least = min(least, s.count(f.Takes))
		}
	}
	return least
}

func (s *search) lossFound() bool { return s.fewest(false) != math.MaxInt }

// searched returns the size up to which every combination was searched, or -1.
func (s *search) searched() int {
	if len(s.answer.Sweeps) == 0 {
		return -1
	}
	return s.answer.Sweeps[0].Searched
}

func (s *search) exhaustive() bool { return s.searched() == s.count(s.answer.Survive) }

// required reports whether the answer is incomplete without the combinations of n faults.
func (s *search) required(n int) bool {
	switch {
	case n == 0:
		return true
	case maps.Equal(s.Survive, s.defaultFaults()):
		return n == 1 && !s.lossFound()
	case !s.lossFound():
		return true
	case s.fewest(true) != math.MaxInt || s.count(s.answer.Survive) > fewFaults:
		return false
	}
	return slices.ContainsFunc(s.risks, func(f *Finding) bool {
		return s.guaranteeOf(f.harm) != nil && !s.found(f) && s.unmet(s.limited(s.base, s.answer.Survive), f.harm.Needs).Why == "" &&
			(s.excludes(combined(s.lacking), f.harm) || slices.ContainsFunc(s.remedies(f.harm), func(r Remedy) bool { return !r.Proposed && !r.Optional }))
	})
}

// sweepWorkloads sweeps the first workload, and the larger ones while no loss is found.
func (s *search) sweepWorkloads(allowance uint64) error {
	g := slices.IndexFunc(s.Guarantees, func(g Guarantee) bool { return !s.differs(s.base, g.Set) })
	if g < 0 {
		return nil
	}
	workloads := s.Workloads
	if len(workloads) == 0 {
		workloads = []Workload{{Name: "the default workload"}}
	}
	for i, w := range workloads {
		if i > 0 && (s.lossFound() || s.answer.Expired) {
			break
		}
		h := &Harm{Property: s.Guarantees[g].Property, Set: w.Set}
		one := sweeper{search: s, harm: h, optional: i > 0, result: Sweep{Workload: w.Name, Property: h.Property,
			Set: collect.Merged(s.base, w.Set), Searched: -1}}
		if err := one.run(allowance >> i); err != nil {
			return err
		}
		s.answer.Sweeps = append(s.answer.Sweeps, one.result)
	}
	for i := range s.answer.Sweeps {
		sweep := &s.answer.Sweeps[i]
		sweep.Tolerated = min(sweep.Searched, s.fewest(false)-1)
	}
	return nil
}

// sweeper runs the sweep of one workload.
type sweeper struct {
	*search
	harm     *Harm // names the property
	optional bool  // no size is required
	result   Sweep
}

func (s *sweeper) run(allowance uint64) error {
	end, total := s.work.used+allowance, s.count(s.answer.Survive)
	left := func() uint64 { return end - min(end, s.work.used) }
	var average uint64 // states of one combination of the previous size
	for n := 0; n <= total; n++ {
		required := func() bool { return !s.optional && s.required(n) }
		all, before := combinations(s.Events, s.Survive, n), s.result.States
		if !required() && (average*growth*uint64(len(all)) > left() || n > usualDepth && n >= s.fewest(true)) {
			return nil
		}
		for i, faults := range all {
			most := s.States
			if !required() {
				if most = min(most, left()); most == 0 {
					return nil
				}
			}
			s.progress("%s, combination %d/%d: %s", english.Count(n, "fault"), i+1, len(all), s.said(faults))
			why, err := s.combination(faults, most)
			if err != nil {
				return err
			}
			if why == "" {
				continue
			}
			if required() || why == timeOver || why == memoryFull || why == searchFull && most == s.States && !s.optional {
				s.stop(why)
			}
			if required() && n < total { // a short counterexample may use more faults
				_, err = s.combination(s.answer.Survive, most)
			}
			return err
		}
		s.result.Searched, average = n, (s.result.States-before)/uint64(len(all))
	}
	return nil
}

// combination searches every run with the given faults. It fixes each cause that it
// finds and searches again. It returns the limit that stopped it, or "".
func (s *sweeper) combination(faults Budgets, most uint64) (string, error) {
	set := s.limited(s.result.Set, faults)
	for _, f := range s.risks {
		if s.found(f) && f.harm.Property == s.harm.Property && s.count(f.Takes) <= s.count(faults) {
			if fixed := s.changed(set, f.harm.Apart); fixed != nil {
				set = fixed
			}
		}
	}
	for range 1 + len(s.Harms) {
		violation, ran, err := s.check(s.harm, set, most)
		if s.result.States += ran.States; violation == nil || err != nil {
			return ran.Why, err
		}
		p, err := s.newPlayer(s.harm, set)
		if err != nil {
			return "", err
		}
		steps, err := p.Course(violation.Trace)
		if err != nil {
			return "", err
		}
		cause, err := s.explain(s.harm, set, steps)
		if err != nil {
			return "", err
		}
		if set = s.changed(set, cause.Apart); set == nil {
			break
		}
	}
	return "", nil
}
