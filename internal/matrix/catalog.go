package matrix

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"mc/internal/base/english"
	"mc/internal/check/diagnose/known"
	"mc/internal/check/registry"
	"mc/model"
	"mc/model/profile/wording"
)

// Violation is a recorded violation that applies to a protocol.
type Violation struct {
	Story            // the search that shows the violation under that protocol
	Cell        Cell // the recorded result
	Unconfirmed bool // the record has other protocol settings, and no search has confirmed it

	checked   map[string]string // all constants of the check that the violation is listed for
	mitigated bool              // see scenario
}

// Description names the violation and the settings that prevent it. A setting that the
// check already has is reported as such, and is not offered as a fix.
func (v Violation) Description() string {
	text := v.Row.Spec.Title + "."
	if v.Cell.Credit != Own && v.Cell.Credit != Part || slices.ContainsFunc(v.Cell.Closed.Keys, Turned.undoes) {
		return text
	}
	var fixes, present []string
	for _, k := range v.Cell.Closed.Keys {
		shown := Turned{Key: k.Key, Value: k.Value, Refs: k.Refs}
		if v.checked[k.Key] == k.Value {
			present = append(present, shown.Key+"="+shown.Value)
		} else {
			fixes = append(fixes, footnote{v.Entry.Words()}.setting(shown))
		}
	}
	if present != nil {
		text += " This check already has " + english.List(present, "and") + "."
	}
	switch {
	case fixes == nil:
		return text
	case present != nil:
		return text + " In the model, the fix also needs " + english.List(fixes, "and") + "."
	}
	return text + " In the model, the fix is " + english.List(fixes, "and") + "."
}

// Violations returns the recorded violations of some properties under the protocol that
// set selects. If a violation was recorded with other protocol settings, a search checks
// that it still occurs. These searches together visit at most states states.
func (r *Record) Violations(ctx context.Context, e *registry.Entry, set map[string]string, properties []string, states uint64) (list []Violation) {
	checked := known.EffectiveValues(e, set)
	for _, s := range r.scenarios(e, set, properties, Violated) {
		if cell, ok := r.violation(s); ok && s.Row.unreleased == "" {
			list = append(list, Violation{s.Story, cell, !s.alike, checked, s.mitigated})
		}
	}
	slices.SortStableFunc(list, func(a, b Violation) int { return cmp.Compare(a.Cell.States, b.Cell.States) })
	var left []Violation
	for _, v := range list {
		if v.Unconfirmed && v.Cell.States < states {
			job := v.Job
			job.Options.MaxStates = min(states, max(20_000, 2*v.Cell.States))
			out, err := v.Entry.Check(ctx, job)
			if err == nil {
				states -= min(states, out.States.Distinct)
				v.Unconfirmed = out.Properties[0].Trace == nil
				// A search that is deeper than the recorded counterexample shows that the mitigation removes it.
				if v.Unconfirmed && (out.Exhaustive || v.mitigated && out.States.Depth > v.Cell.Length) {
					continue
				}
			}
		}
		left = append(left, v)
	}
	slices.SortStableFunc(left, func(a, b Violation) int {
		return cmp.Or(slices.Index(properties, a.Row.Property)-slices.Index(properties, b.Row.Property),
			slices.Index(credits, a.Cell.Credit)-slices.Index(credits, b.Cell.Credit))
	})
	return left
}

// Fixed returns the tickets and proposals that the protocol includes, and whose scenario
// for one of the properties is recorded to hold under that protocol.
func (r *Record) Fixed(e *registry.Entry, set map[string]string, properties []string) (refs []string) {
	for _, s := range r.scenarios(e, set, properties, Holds) {
		if !s.alike || s.cell.Verdict != Holds || s.Row.model != e.Name() {
			continue
		}
		for _, cell := range r.cells(s.Row) {
			for _, k := range cell.Closed.keys() {
				if cell.Credit == Own && s.values[k.Key] != k.Was {
					refs = append(refs, k.Refs...)
				}
			}
		}
	}
	slices.Sort(refs)
	return wording.Refs(slices.Compact(refs))
}

// scenario is a recorded row under a protocol that may differ from its recorded column.
type scenario struct {
	Story
	cell             Cell              // in the column on which the protocol is based
	values, recorded map[string]string // all constants under the protocol, and under that column
	alike            bool              // no difference between the two affects this row
	mitigated        bool              // the protocol adds a mitigation that affects this row
}

// scenarios returns the rows about some properties (nil: all) that apply under set's protocol.
// It omits rows that are recorded with the same settings and another verdict than wanted.
func (r *Record) scenarios(e *registry.Entry, set map[string]string, properties []string, wanted string) (list []scenario) {
	name, err := variantIn(e, set)
	constants, _ := e.Constants(set)
	if err != nil || name == "" {
		return nil
	}
	column, mitigations := Column{Name: name}, r.mitigations(e, constants, set)
	for i := range r.rows {
		row := &r.rows[i]
		cell, ok := r.tables.Cell(row.Spec.Name, row.Property, name)
		if !ok || !registry.Describes(row.model, e) || properties != nil && !slices.Contains(properties, row.Property) {
			continue
		}
		there, err := row.under(column)
		if err != nil {
			continue
		}
		recorded := maps.Clone(there.Set)
		for _, c := range constants {
			if value, given := set[c.Name]; given && (c.Role == model.OfVariant || e.Variants().Selects(c.Name)) {
				there.Set[c.Name] = value
			}
		}
		maps.Copy(there.Set, mitigations)
		if cell.Verdict != wanted && maps.Equal(recorded, there.Set) {
			continue
		}
		s := scenario{cell: cell, recorded: known.EffectiveValues(there.Entry, recorded)}
		t := row.task(column, there.Entry, there.Set, row.States)
		var reason string
		if s.values, reason = inapplicable(row, t.entry, t.job); reason != "" {
			continue
		}
		s.Story = Story{Name: row.Spec.Name, Row: row, Column: column, Entry: t.entry, Job: t.job, Script: t.script != nil}
		changed, ok := s.changes()
		s.alike = ok && changed == nil
		s.mitigated = slices.ContainsFunc(changed, func(name string) bool { return mitigations[name] != "" })
		list = append(list, s)
	}
	return list
}

// mitigations returns the settings of set that fix a recorded violation without being part
// of the protocol version, such as flushing every write. They apply to every scenario.
func (r *Record) mitigations(e *registry.Entry, constants []model.Constant, set map[string]string) map[string]string {
	values, found := known.EffectiveValues(e, set), map[string]string{}
	for _, c := range constants {
		if _, given := set[c.Name]; !given || c.Role != model.OfScenario {
			continue
		}
		fixes := func(k Turned) bool { return k.Own && k.Key == c.Name && k.Value == values[c.Name] }
		fixed := func(cell Cell) bool { return slices.ContainsFunc(cell.Closed.keys(), fixes) }
		if slices.ContainsFunc(r.rows, func(row Row) bool { return slices.ContainsFunc(r.cells(&row), fixed) }) {
			found[c.Name] = values[c.Name]
		}
	}
	return found
}

// changes returns the constants that affect the scenario and differ from their recorded values.
func (s *scenario) changes() (names []string, ok bool) {
	if maps.Equal(s.values, s.recorded) {
		return nil, true
	}
	// A scenario's initial state only shortens the run to the bug, so the model's own needs apply.
	constants, _ := s.Entry.Starting(nil).Constants(s.Job.Set)
	values, err := model.Resolve(constants, s.Job.Set)
	if err != nil {
		return nil, false
	}
	for _, c := range constants {
		if s.values[c.Name] != s.recorded[c.Name] && len(model.Unmet(constants, values, c.Needs)) == 0 {
			names = append(names, c.Name)
		}
	}
	return names, true
}

// violation returns the recorded cell whose violation the scenario is expected to show.
func (r *Record) violation(s scenario) (Cell, bool) {
	if s.cell.Verdict != Violated || s.cell.elsewhere() {
		return r.reopened(s)
	}
	unfixed := func(k Turned) bool { return k.Own && s.values[k.Key] != k.Value }
	return s.cell, s.cell.Credit != Own && s.cell.Credit != Part || slices.ContainsFunc(s.cell.Closed.keys(), unfixed)
}

// reopened returns the violation of another column if the protocol lacks the fix for
// that violation, although the column on which the protocol is based has the fix.
func (r *Record) reopened(s scenario) (Cell, bool) {
	lacks := func(k Turned) bool { return k.Own && s.values[k.Key] == k.Was && s.recorded[k.Key] != k.Was }
	cells := slices.DeleteFunc(r.cells(s.Row), func(c Cell) bool { return !slices.ContainsFunc(c.Closed.keys(), lacks) })
	if s.alike || len(cells) == 0 {
		return Cell{}, false
	}
	return slices.MinFunc(cells, func(a, b Cell) int { return len(a.Closed.Keys) - len(b.Closed.Keys) }), true
}

// cells returns the results of a row in all recorded tables.
func (r *Record) cells(row *Row) (all []Cell) {
	for _, t := range r.tables.Tables {
		for _, l := range t.Rows {
			if l.Spec == row.Spec.Name && l.Property == row.Property {
				all = append(all, l.Cells...)
			}
		}
	}
	return all
}
