package matrix

import (
	"cmp"
	"maps"
	"slices"

	"mc/internal/check/diagnose/known"
	"mc/internal/check/load"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/model"
)

// Failure is a failure on record: a claim that a scenario is known to break
// under a variant, and what to run to see it.
type Failure struct {
	Spec     string
	Property string
	Set      map[string]string // the scenario's constants, and the variant
	Without  []string          // rules left out
	States   uint64            // visited when it was recorded; 0 if it is not in a table
	Fix      []Turned          // the scenario's own fix, if a table records it
}

// failures are gathered for one protocol.
type failures struct {
	suite  *suite.Suite
	entry  *registry.Entry
	set    map[string]string // makes the protocol
	column Column            // the variant that it is, or begins with
	list   []Failure

	refused []string // the specs whose configuration no release accepts
}

// Failures are what a suite knows to fail under a protocol, which set makes of a
// variant of the model: the violated cells of the variant in the recorded
// tables, but those that are another scenario's or the scenario's own; and what
// specs expect to be violated under the very protocol. Those that took the
// fewest states come first, those of which that is not known last.
func Failures(s *suite.Suite, entry *registry.Entry, set map[string]string) ([]Failure, error) {
	f := &failures{suite: s, entry: entry, set: set}
	var err error
	if f.column.Name, err = variantIn(entry, set); err != nil || f.column.Name == "" {
		return nil, err
	}
	if err := f.recorded(); err != nil {
		return nil, err
	}
	if err := f.expected(); err != nil {
		return nil, err
	}
	slices.SortStableFunc(f.list, func(a, b Failure) int {
		return cmp.Or(cmp.Compare(min(1, b.States), min(1, a.States)), cmp.Compare(a.States, b.States))
	})
	return f.list, nil
}

// variantIn is the variant that a run under set is of; "" if there are none.
func variantIn(e *registry.Entry, set map[string]string) (string, error) {
	constants, err := e.Constants(set)
	for _, c := range constants {
		if c.Name != e.Variants().Key() {
			continue
		}
		if name, given := set[c.Name]; given {
			return name, nil
		}
		return c.Default, nil
	}
	return "", err
}

// recorded adds the violated cells of the variant, but for claims about runs that
// go on for ever, which a search for shortest traces never meets.
func (f *failures) recorded() error {
	rows, err := CuratedRows(f.suite)
	if err != nil {
		return err
	}
	tables, err := ReadRecorded(f.suite.Specs, f.suite.Models.Families()...)
	if err != nil {
		return err
	}
	for _, r := range rows {
		if r.unreleased != "" {
			f.refused = append(f.refused, r.Spec.Name)
		}
		cell, known := tables.Cell(r.Spec.Name, r.Property, f.column.Name)
		if r.Fairness == "" && known && cell.Verdict == Violated && !cell.elsewhere() {
			if err := f.add(&r, cell); err != nil {
				return err
			}
		}
	}
	record := &Record{tables: tables, rows: rows}
	for _, s := range record.scenarios(f.entry, f.set, nil, Violated) {
		listed := s.cell.Verdict == Violated && !s.cell.elsewhere()
		if cell, ok := record.reopened(s); ok && !listed && s.Row.Fairness == "" {
			if err := f.add(s.Row, cell); err != nil {
				return err
			}
		}
	}
	return nil
}

// elsewhere reports whether a violation stands for nothing that fails in the
// cell's variant: its cause has another scenario, or is one's own setting.
func (c Cell) elsewhere() bool { return c.Credit == Other || c.Credit == Scenario }

// expected adds what specs expect to be violated under the same protocol.
func (f *failures) expected() error {
	here, err := registry.Protocol(f.entry, f.set)
	if err != nil {
		return err
	}
	for _, file := range known.SpecsExpecting(f.suite.Specs, model.Violated) {
		spec, err := f.suite.Specs.Parse(file)
		if err != nil {
			return err
		}
		if !registry.Describes(spec.Model, f.entry) || spec.Script() != nil {
			continue
		}
		spec.Model = f.entry.Name()
		if _, err := load.Resolve(f.suite, spec); err != nil && known.IsOptional(file) {
			continue
		} else if err != nil {
			return err
		}
		there, err := registry.Protocol(f.entry, spec.Constants())
		if err != nil {
			return err
		}
		if maps.Equal(here, there) {
			if err := f.addAll(spec); err != nil {
				return err
			}
		}
	}
	return nil
}

// addAll adds what a spec expects to be violated and no table has, with the same
// exception.
func (f *failures) addAll(spec *specfile.Spec) error {
	v, err := f.entry.Vocabulary(spec.Constants())
	if err != nil {
		return err
	}
	for _, property := range sorted(spec.Expect) {
		has := func(one Failure) bool { return one.Spec == spec.Name && one.Property == property }
		if spec.Expect[property].Verdict != model.Violated || slices.ContainsFunc(f.list, has) {
			continue
		}
		if p, _ := v.Property(property); p.Temporal {
			continue
		}
		r, err := RowOf(f.suite, spec, property)
		if err != nil {
			return err
		}
		if err := f.add(&r, Cell{}); err != nil {
			return err
		}
	}
	return nil
}

// add adds a row under the variant.
func (f *failures) add(r *Row, cell Cell) error {
	if !registry.Describes(r.model, f.entry) || r.Spec.Script() != nil || slices.Contains(f.refused, r.Spec.Name) {
		return nil
	}
	there, err := r.under(f.column)
	if err != nil {
		return err
	}
	fix := slices.DeleteFunc(slices.Clone(cell.Closed.keys()), func(k Turned) bool { return !k.Own })
	f.list = append(f.list, Failure{r.Spec.Name, r.Property, there.Set, r.portable().Without, cell.States, fix})
	return nil
}
