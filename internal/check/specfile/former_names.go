package specfile

import (
	"maps"
	"slices"

	"mc/internal/base/collect"
	"mc/model/former"
)

const givenTwice = "%s is given twice: %s is its former name; keep only one"

// ConvertNames gives the constants of the spec and of its controls the names that they have now in a model.
// Spec files have no version, so any of them may use a former name.
func (s *Spec) ConvertNames(model string) error {
	table := former.Of(model)
	for _, name := range slices.Sorted(maps.Keys(s.Set)) {
		current := table.Constant(name)
		if current == name {
			continue
		}
		if value, isGiven := s.Set[current]; isGiven && value != s.Set[name] {
			return s.Complain(s.ConstantPath(name), givenTwice, current, name)
		}
		s.Rename(name, current)
	}
	s.Controls = slices.Clone(s.Controls)
	for i, control := range s.Controls {
		renamed := table.Renamed(control.Set)
		for _, name := range slices.Sorted(maps.Keys(control.Set)) {
			if current := table.Constant(name); renamed[current] != control.Set[name] {
				return s.Complain("controls."+control.Name, "control %s: "+givenTwice, control.Name, current, name)
			}
		}
		s.Controls[i].Set = renamed
	}
	return nil
}

// ConvertSplits replaces the former switches of a model by their successors. These
// depend on the model's variant, so the spec must have its final one.
func (s *Spec) ConvertSplits(model string) {
	table := former.Of(model)
	table.Split(s.Set, s.Constants())
	for i, control := range s.Controls {
		s.Controls[i].Set = s.SplitChanges(model, control.Set)
	}
}

// SplitChanges returns the changes of a control with the successors of the model's former switches.
func (s *Spec) SplitChanges(model string, changes map[string]string) map[string]string {
	changes = maps.Clone(changes)
	former.Of(model).Split(changes, collect.Merged(s.Constants(), changes))
	return changes
}
