package assess

import (
	"maps"
	"slices"
	"strconv"

	"mc/internal/base/collect"
	"mc/model"
)

func itoa(n int) string { return strconv.Itoa(n) }

// limited returns set with the given bounds, and with no other faults.
func (k *Know) limited(set map[string]string, within Budgets) map[string]string {
	out := collect.Merged(set)
	for _, e := range k.Events {
		out[e.Budget] = "0"
	}
	for budget, n := range within {
		out[budget] = itoa(n)
	}
	return out
}

// derive adds the constants that follow from the user's, and lifts the internal bounds.
func (s *search) derive(set map[string]string) (out map[string]string, notes []string) {
	out = collect.Merged(set)
	for _, name := range s.Internal {
		c, _ := s.constant(nil, name)
		out[name] = itoa(c.Max)
	}
	for _, d := range s.Derived {
		if s.unmet(s.limited(set, Budgets(s.Survive)), d.Needs).Why != "" {
			continue
		}
		maps.Copy(out, d.Set)
		if d.Note != "" {
			notes = append(notes, d.Note)
		}
	}
	return out, notes
}

// constant returns a constant and its value under set. The value is empty if the
// constant does not apply.
func (k *Know) constant(set map[string]string, name string) (model.Constant, string) {
	list, err := k.Entry.Constants(set)
	i := slices.IndexFunc(list, func(c model.Constant) bool { return c.Name == name })
	if err != nil || i < 0 || list[i].NotThere {
		return model.Constant{}, ""
	}
	if value, given := set[name]; given {
		return list[i], value
	}
	return list[i], list[i].Default
}

// unmet describes the first condition that set does not meet, or returns an empty note.
func (k *Know) unmet(set map[string]string, needs []string) Note {
	if len(needs) == 0 {
		return Note{}
	}
	list, err := k.Entry.Constants(set)
	if err != nil {
		return Note{Why: err.Error()}
	}
	values, err := model.Resolve(list, set)
	if err != nil {
		return Note{Why: err.Error()}
	}
	unmet := model.Unmet(list, values, needs)
	switch {
	case len(unmet) == 0:
		return Note{}
	case k.Conditions[unmet[0]] != "":
		return Note{Why: "this risk applies only " + k.Conditions[unmet[0]]}
	}
	return Note{Why: "requires " + unmet[0], Need: unmet[0]}
}

// differs reports whether change gives a new value to a constant that applies under set.
func (k *Know) differs(set, change map[string]string) bool {
	for name, value := range change {
		if _, now := k.constant(set, name); now != "" && now != value {
			return true
		}
	}
	return false
}

// changed applies a change to set, omitting constants that do not apply. It returns
// nil if the change has no effect or the model rejects it. An empty value restores the default.
func (k *Know) changed(set, change map[string]string) map[string]string {
	if !k.differs(set, change) {
		return nil
	}
	out := collect.Merged(set)
	for name, value := range change {
		if value == "" {
			delete(out, name)
		}
	}
	list, _ := k.Entry.Constants(nil) // Read has checked the error
	for _, c := range list {          // a constant comes after those that make it apply
		if value := change[c.Name]; value != "" {
			if _, now := k.constant(out, c.Name); now != "" {
				out[c.Name] = value
			}
		}
	}
	if _, err := k.Entry.Vocabulary(out); err != nil {
		return nil
	}
	return out
}

// guaranteeOf returns the guarantee that a risk violates, or nil.
func (k *Know) guaranteeOf(h *Harm) *Guarantee {
	if i := slices.IndexFunc(k.Guarantees, func(g Guarantee) bool { return g.Property == h.Property }); i >= 0 {
		return &k.Guarantees[i]
	}
	return nil
}

// constantsOf returns the constants under which the scenarios of a risk are played.
// A loss under the first, strongest guarantee also affects a cluster with a weaker one.
func (k *Know) constantsOf(h *Harm, base map[string]string) map[string]string {
	if len(k.Guarantees) > 0 && k.Guarantees[0].Property == h.Property {
		return collect.Merged(base, k.Guarantees[0].Set, h.Set)
	}
	return collect.Merged(base, h.Set)
}

// ruledOut says why a risk cannot occur under base with any faults, or returns an empty note.
func (k *Know) ruledOut(h *Harm, base map[string]string) Note {
	if h.Bug && !k.differs(base, collect.Merged(h.Apart, h.Fix)) {
		return Note{Why: "this release does not have the bug"}
	}
	return k.unmet(base, slices.DeleteFunc(slices.Clone(h.Needs), func(need string) bool {
		return slices.ContainsFunc(k.Events, func(e Event) bool { return slices.Contains(model.ConstantsOf(need), e.Budget) })
	}))
}

// plain omits the constants that have their default value.
func (k *Know) plain(set map[string]string) map[string]string {
	out := collect.Merged(set)
	for _, name := range slices.Sorted(maps.Keys(set)) {
		delete(out, name)
		if _, value := k.constant(out, name); value != set[name] || name == k.Entry.Variants().Key() {
			out[name] = set[name]
		}
	}
	return out
}
