package matrix

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"mc/internal/check/diagnose/known"
	"mc/internal/check/load"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/model/profile/wording"
)

// CuratedRows are the rows that the suite comes with.
func CuratedRows(s *suite.Suite) ([]Row, error) {
	list, err := known.List(s.Specs)
	if err != nil {
		return nil, err
	}
	scenarios, err := known.Scenarios(s, list)
	if err != nil {
		return nil, err
	}
	var rows []Row
	choices := choicesOf(list)
	for _, scenario := range scenarios {
		row, err := rowIn(s, scenario)
		if err != nil {
			return nil, err
		}
		rows = append(rows, row.asCurated(choices, true))
	}
	runsLast(rows)
	return rows, nil
}

// NamedRows makes a row of every property that a named spec speaks of. A spec
// with a curated row has that row's bounds. A ticket or proposal selects only the rows
// that say which versions it affects, if there are any. Specs of which nothing can be asked
// are left out if there are others, with the reason.
func NamedRows(s *suite.Suite, names []string) (rows []Row, leftOut specfile.Problems, err error) {
	choices, err := Curated(s.Specs)
	if err != nil {
		return nil, nil, err
	}
	for _, name := range names {
		found, err := s.Find(name)
		if err != nil {
			return nil, nil, err
		}
		first := len(rows)
		for _, spec := range found {
			if specfile.IsModule(spec.Model) {
				leftOut = append(leftOut, spec.Complain("model", "a TLA+ specification has no protocol versions to compare; check it with mc check"))
				continue
			}
			these, err := rowsOf(s, spec)
			if err == nil && len(rows) > 0 && these[0].Entry.Variants() != rows[0].Entry.Variants() {
				err = &unaskable{spec.Complain("model", "the models %s and %s have different protocol versions; run a separate matrix for each", spec.Model, rows[0].Spec.Model)}
				these = nil
			}
			var odd *unaskable
			if errors.As(err, &odd) {
				leftOut = append(leftOut, odd.problem)
			} else if err != nil {
				return nil, nil, err
			}
			file, _ := s.Specs.Path(spec.Name)
			for _, row := range these {
				rows = append(rows, row.asCurated(choices, spec.File() == s.Specs.Shown(file)))
			}
		}
		if len(found) > 1 && cites(found[0], name) {
			rows = append(rows[:first], mainRows(rows[first:])...)
		}
	}
	if len(rows) == 0 {
		return nil, nil, leftOut.Err()
	}
	runsLast(rows)
	return rows, leftOut, nil
}

// cites reports whether a topic is one of a spec's tickets or proposals, or the number of one.
func cites(spec *specfile.Spec, topic string) bool {
	return slices.ContainsFunc(wording.Refs(spec.Refs), func(ref string) bool {
		return strings.EqualFold(ref, topic) || strings.HasSuffix(ref, "-"+topic)
	})
}

// mainRows returns the curated rows, or else the rows about a known bug, or else all rows.
func mainRows(rows []Row) []Row {
	for _, omit := range []func(Row) bool{func(r Row) bool { return !r.curated }, func(r Row) bool { return !r.aboutBug }} {
		if some := slices.DeleteFunc(slices.Clone(rows), omit); len(some) > 0 {
			return some
		}
	}
	return rows
}

// runsLast moves the rows that ask about runs that go on for ever behind the
// others.
func runsLast(rows []Row) {
	var runs []Row
	n := 0
	for _, r := range rows {
		if r.Fairness != "" {
			runs = append(runs, r)
		} else {
			rows[n], n = r, n+1
		}
	}
	copy(rows[n:], runs)
}

// unaskable is a spec that has no row in any matrix.
type unaskable struct{ problem *specfile.Problem }

func (u *unaskable) Error() string { return u.problem.Error() }

// rowsOf makes the rows of one spec.
func rowsOf(suite *suite.Suite, s *specfile.Spec) (rows []Row, err error) {
	if s.Check == nil && len(s.Questions) > 0 { // A table has rows only for the properties that a spec names.
		s.Check = s.PredicateNames()
	}
	listsChecks := s.Check != nil // Resolve may add the default properties.
	properties := func() []string {
		if !listsChecks {
			return sorted(s.Expect)
		}
		return slices.Clone(s.Check)
	}
	if len(properties()) == 0 {
		return nil, &unaskable{s.Complain("check", "the spec names no property to check; add check: or expect:")}
	}
	// Resolve replaces the name of a guarantee with the properties that mc check uses.
	if _, err := load.Resolve(suite, s); err != nil {
		return nil, err
	}
	for _, property := range properties() {
		row, err := RowOf(suite, s, property)
		if err != nil {
			return nil, err
		}
		rows = append(rows, row)
	}
	return rows, nil
}

// asCurated gives a row the bounds of the curated row about the same property,
// or else those of the spec's first curated row. Only a built-in spec can be about a known bug.
func (row Row) asCurated(choices []Choice, builtIn bool) Row {
	i := slices.IndexFunc(choices, func(c Choice) bool { return c.Spec == row.Spec.Name })
	if i >= 0 {
		row.Bounds = choices[i].Set
	}
	for _, c := range choices {
		if c.Spec == row.Spec.Name && c.Property == row.Property {
			row.Bounds, row.Needs, row.Further, row.Own = c.Set, c.Needs, c.Further, c.Own
			if c.States > 0 {
				row.States = c.States
			}
			if builtIn {
				row.curated, row.aboutBug, row.unreleased = true, true, c.Unreleased
			}
		}
	}
	if refs := wording.Refs(row.Spec.Refs); builtIn && !row.curated && row.expectsViolation() {
		ticket := len(refs) > 0 && !strings.HasPrefix(refs[0], suite.Proposals+"-")
		row.aboutBug = i >= 0 || ticket && row.recordedBug() != nil
	}
	return row
}

// RowOf makes a row of a spec and one of its properties.
func RowOf(suite *suite.Suite, s *specfile.Spec, property string) (Row, error) {
	t, err := load.Resolve(suite, s)
	if err != nil {
		return Row{}, err
	}
	scenario := known.Scenario{Spec: s, Entry: t.Entry}
	if t.Entry.Variants() != nil {
		if scenario, err = known.NewScenario(t.Entry, s, property); err != nil {
			return Row{}, err
		}
	}
	return rowIn(suite, scenario)
}

// rowIn makes the row of a scenario.
func rowIn(suite *suite.Suite, scenario known.Scenario) (Row, error) {
	s, p := scenario.Spec, scenario.Property
	if scenario.Entry.Variants() == nil {
		return Row{}, &unaskable{s.Complain("model", "%s has no protocol versions to compare; mc list variants shows the models that do", s.Model)}
	}
	row := Row{Spec: s, Entry: scenario.Entry, Models: suite.Models, Property: p.Name, Impact: p.Impact, States: DefaultStates, model: scenario.Model}
	if p.Temporal {
		row.Fairness = cmp.Or(s.Fairness, p.Fairness)
	}
	return row, nil
}
