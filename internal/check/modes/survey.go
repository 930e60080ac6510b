package modes

// This file lists the searches that find the bugs of a release.

import (
	"maps"
	"slices"

	"mc/internal/base/collect"
)

// Survey declares the searches that find the bugs of a release.
type Survey struct {
	Searches []SurveySearch
	Faults   []Parameter // the words for the fault bounds, in the order in which to list them

	// Limit describes the faults that violate a guarantee by design.
	Limit struct {
		If   Conditions
		Text string
	}

	Assumes  []StatedSetting // a result states the Doc of each setting that the release has
	Optional []StatedSetting // fixes that a cluster must enable; the Doc follows the fixed release
}

// StatedSetting is a setting that the result of a survey names.
type StatedSetting struct {
	Name, Value, Doc string
	Brief            string // replaces Doc in a result without details, which omits the setting if Brief is empty
}

// SurveySearch is one combination of faults.
type SurveySearch struct {
	Faults   map[string]int    // parameters; the other faults are 0
	Sizes    map[string]int    // parameters that apply unless the user chooses them
	Set      map[string]string // further constants
	Requires map[string]string // the search applies only to a release with these constants
	Note     string            // describes the part of Set that is not a fault bound
}

// SurveyRow is a search of a survey, with the sizes of a cluster.
type SurveyRow struct {
	SurveySearch
	Scenario *Scenario
}

// SurveyRows returns the searches for a question. If the question names a fault, they
// are the search with its faults, and those that only lower some of these faults.
func (c *Catalog) SurveyRows(q Question, prefix string) (rows []SurveyRow, err error) {
	searches := c.Survey.Searches
	if c.NamesFault(q) {
		searches = append(slices.Clip(searches), SurveySearch{Faults: q.Values})
	}
	for _, search := range searches {
		s, err := c.Scenario(Question{Release: q.Release, Values: c.surveyValues(search, q)}, prefix)
		if err != nil {
			return nil, err
		}
		exceeds := func(p Parameter) bool { return p.Fault && s.Values[p.Name] > q.Values[p.Name] }
		repeats := func(row SurveyRow) bool { return maps.Equal(row.Scenario.Values, s.Values) }
		isUnwanted := search.Set != nil || slices.ContainsFunc(c.Parameters, exceeds) || slices.ContainsFunc(rows, repeats)
		if !c.NamesFault(q) || !isUnwanted {
			rows = append(rows, SurveyRow{search, s})
		}
	}
	return rows, nil
}

// surveyValues returns the parameters of a search. A size that nobody chooses has its smaller value.
func (c *Catalog) surveyValues(search SurveySearch, q Question) map[string]int {
	values := map[string]int{}
	for _, p := range c.Parameters {
		switch n, given := q.Values[p.Name]; {
		case p.Fault:
			values[p.Name] = search.Faults[p.Name]
		case given:
			values[p.Name] = n
		case p.Smaller > 0:
			values[p.Name] = max(p.Smaller, search.Sizes[p.Name])
		}
	}
	return values
}

// FailsByDesign reports whether the row has more faults than the protocol is meant to survive.
func (r SurveyRow) FailsByDesign() bool { return r.Scenario.failsByDesign() }

func (s *Scenario) failsByDesign() bool {
	limit := s.Catalog.Survey.Limit.If
	return limit != nil && limit.Hold(s.Values)
}

// Strengthened raises the parameter that another one limits, until the protocol is meant to survive the faults.
// The mode becomes the first one that a theorem then covers. Strengthened returns the new scenario
// and its changes in words, or nil if s needs no such change or allows none. No theorem covers a release.
func (s *Scenario) Strengthened() (_ *Scenario, change string) {
	i := slices.IndexFunc(s.Catalog.Parameters, func(p Parameter) bool { return p.AtMost != "" })
	if i < 0 || s.Mode == nil || !s.failsByDesign() {
		return nil, ""
	}
	p, raised := s.Catalog.Parameters[i], *s
	for raised.Values = maps.Clone(s.Values); raised.failsByDesign(); raised.Values[p.Name]++ {
		if raised.Values[p.Name] >= s.Values[p.AtMost] {
			return nil, ""
		}
	}
	change = p.Count(raised.Values[p.Name])
	if raised.Proof() != nil {
		return &raised, change
	}
	for _, later := range s.Catalog.After(s.Mode.Name) {
		if raised.Mode = &later; raised.Proof() != nil {
			return &raised, change + " and " + raised.Subject()
		}
	}
	return nil, ""
}

// Constants returns the constants of the search, except for the release.
func (r SurveyRow) Constants() map[string]string {
	return collect.Merged(r.Scenario.settings(), r.Set)
}

// Properties returns the invariants that can fail in the search, the main one first.
func (r SurveyRow) Properties() []string { return r.Scenario.Invariants() }
