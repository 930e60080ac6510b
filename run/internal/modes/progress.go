package modes

// This file chooses the searches that check liveness properties.

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/english"
)

// Liveness is the plan of a liveness check. Such a search has no reductions, so one with every
// default fault would be too large. Each search bounds the faults, but not their repairs.
type Liveness struct {
	Set      []Setting         // of every search
	Repairs  map[string]string // for each bound on a repair, the bound on the fault that it repairs
	Bounds   []Parameter       // the bounds that the searches choose: the number of records, and then the faults
	Searches []LivenessSearch  `yaml:"plan"` // the smallest first; exactly one is the main search

	// These phrases replace those of the first bound for a search without records, and for one after replication.
	NoRecords  string `yaml:"no_records"`
	Replicated Parameter

	// Unless the conditions Covered hold, a pass has the omission Otherwise.
	Covered   Conditions
	Otherwise Warning

	// Small qualifies the pass of a progress claim, unless the conditions of Catalog.OwnPass hold.
	Small string
}

// LivenessSearch is one search of the plan. Its conditions and bounds are sums of the question's parameters.
type LivenessSearch struct {
	If    Conditions
	Sizes map[string]string // by constant; a bound of the plan that is missing here is 0

	// The main search has every value that the user names. Another search has such a value only if it is lower than its own.
	Main bool
	// AfterReplication starts the faults only after the records are replicated.
	AfterReplication bool `yaml:"after_replication"`
}

// Progress is a question whose liveness properties the plan checks.
type Progress struct {
	*Scenario
	Fixed []string // the constants that the user has set, under the names that users write
}

// Search is a search of the plan for one question.
type Search struct {
	Main, AfterReplication bool

	// OmitsWrites says that the search has no records, although its constants allow some: a predicate names one.
	OmitsWrites bool

	Bounds map[string]int    // of the plan, and of the repairs
	Set    map[string]string // Bounds, and the settings of the plan that the user has not replaced

	plan *Liveness
}

// Searches returns the searches for a question whose constants have the given values, as in [Values]. It omits
// each search whose runs another one has. skipped has those that need more records before accepts allows them.
func (p Progress) Searches(values map[string]string, accepts func(set map[string]string) bool) (list, skipped []Search) {
	plan, parameters := &p.Catalog.Liveness, p.Catalog.parameters(values)
	records := plan.Bounds[0].Constant
	var all []Search
	for _, declared := range plan.Searches {
		if !declared.If.Hold(parameters) {
			continue
		}
		s := p.search(declared, parameters, values)
		if (declared.Main || s.Bounds[records] == 0) && !accepts(s.Set) { // A predicate or a setting needs the question's records.
			s.Set[records], s.OmitsWrites = values[records], !declared.Main
			if declared.Main {
				s.Bounds[records], _ = strconv.Atoi(values[records]) // Every bound is a number.
			}
		}
		if declared.Main || accepts(s.Set) {
			all = append(all, s)
		} else {
			skipped = append(skipped, s)
		}
	}
	for i, s := range all {
		isRedundant := slices.ContainsFunc(all[i+1:], s.isWithin) || slices.ContainsFunc(list, s.isWithin)
		if s.Main || !isRedundant {
			list = append(list, s)
		}
	}
	return list, slices.DeleteFunc(skipped, func(s Search) bool { return slices.ContainsFunc(list, s.isWithin) })
}

func (p Progress) search(declared LivenessSearch, parameters map[string]int, values map[string]string) Search {
	plan := &p.Catalog.Liveness
	s := Search{Main: declared.Main, AfterReplication: declared.AfterReplication, Bounds: map[string]int{}, Set: map[string]string{}, plan: plan}
	given := func(constant string) int {
		n, _ := strconv.Atoi(values[constant]) // Every bound is a number.
		return n
	}
	for _, b := range plan.Bounds {
		n := max(0, sum(declared.Sizes[b.Constant], parameters))
		if slices.Contains(p.Fixed, b.Constant) && (declared.Main || given(b.Constant) < n) {
			n = given(b.Constant)
		}
		s.Bounds[b.Constant] = n
	}
	for name, n := range s.Bounds {
		s.Set[name] = strconv.Itoa(n)
	}
	own := maps.Clone(values)
	maps.Copy(own, s.Set)
	maps.Copy(s.Set, p.WithRepairs(own))
	for repair := range plan.Repairs {
		s.Bounds[repair], _ = strconv.Atoi(s.Set[repair]) // As above.
	}
	return s
}

// WithRepairs returns the settings under which every fault that some values allow can be repaired.
// A constant that the user has set keeps its value.
func (p Progress) WithRepairs(values map[string]string) map[string]string {
	plan, set := &p.Catalog.Liveness, map[string]string{}
	for repair, fault := range plan.Repairs {
		n, _ := strconv.Atoi(values[fault]) // Every bound is a number.
		set[repair] = strconv.Itoa(max(1, n))
	}
	for _, setting := range plan.Set {
		set[setting.Name] = setting.Value
	}
	for name := range set {
		if slices.Contains(p.Fixed, name) {
			set[name] = values[name]
		}
	}
	return set
}

// isWithin reports whether another search has every run of s.
func (s Search) isWithin(other Search) bool {
	if other.AfterReplication {
		return s.AfterReplication && maps.Equal(s.Bounds, other.Bounds)
	}
	for name, n := range s.Bounds {
		if n > other.Bounds[name] {
			return false
		}
	}
	return true
}

// String describes the runs of the search, as in "1 record, 1 crash + 1 expired session".
func (s Search) String() string { return s.records() + ", " + s.faults() }

// Describe returns a line for each number of records, with the faults of each search that has them.
func Describe(searches []Search) (lines []string) {
	var order []string
	faults := map[string][]string{}
	for _, s := range searches {
		if faults[s.records()] == nil {
			order = append(order, s.records())
		}
		faults[s.records()] = append(faults[s.records()], s.faults())
	}
	for _, records := range order {
		lines = append(lines, records+": "+strings.Join(faults[records], "; "))
	}
	return lines
}

// records describes the first bound of the plan.
func (s Search) records() string {
	b := s.plan.Bounds[0]
	switch n := s.Bounds[b.Constant]; {
	case n == 0:
		return s.plan.NoRecords
	case s.AfterReplication:
		return s.plan.Replicated.Count(n)
	default:
		return b.Count(n)
	}
}

// faults describes the other bounds, and any repair that the user has limited.
func (s Search) faults() string {
	var counts, limits []string
	for _, b := range s.plan.Bounds[1:] {
		if n := s.Bounds[b.Constant]; n > 0 {
			counts = append(counts, b.Count(n))
		}
	}
	for _, repair := range slices.Sorted(maps.Keys(s.plan.Repairs)) {
		if n := s.Bounds[repair]; n < s.Bounds[s.plan.Repairs[repair]] {
			limits = append(limits, fmt.Sprintf("%s=%d", repair, n))
		}
	}
	text := cmp.Or(strings.Join(counts, " + "), "no fault")
	if limits != nil {
		text += " (" + english.List(limits, "and") + ")"
	}
	return text
}

// Uncovered returns the omission of a pass for a question with the given values, or nil.
func (p Progress) Uncovered(values map[string]string) *Warning {
	if plan := &p.Catalog.Liveness; !plan.Covered.Hold(p.Catalog.parameters(values)) {
		return &plan.Otherwise
	}
	return nil
}

// Cluster describes the parameters that all searches of a liveness check share.
func (s *Scenario) Cluster() (list []string) {
	for _, p := range s.Catalog.Parameters {
		if !slices.ContainsFunc(s.Catalog.Liveness.Bounds, func(b Parameter) bool { return b.Constant == p.Constant }) {
			list = append(list, p.Count(s.Values[p.Name]))
		}
	}
	return list
}

// ClaimNotes is OwnNotes for a progress claim.
func (s *Scenario) ClaimNotes() []string {
	if s.OwnNotes() == nil {
		return nil
	}
	return []string{s.Catalog.Liveness.Small}
}

// Changed returns the question with other values of its constants, as in [Values]. Each changed constant stays fixed, and no theorem applies.
func (p Progress) Changed(before, after map[string]string) *Progress {
	p.Scenario = new(*p.Scenario)
	p.Values = p.Catalog.parameters(after)
	for _, name := range slices.Sorted(maps.Keys(after)) {
		if after[name] != before[name] {
			p.Fixed, p.Changes = append(slices.Clip(p.Fixed), name), append(slices.Clip(p.Changes), name+"="+after[name])
		}
	}
	return &p
}
