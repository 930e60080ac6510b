package registry

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/model"
)

// Variant is one variant of a model, ready to run.
type Variant struct {
	Entry *Entry            // the model that it is, or is a variant of
	Set   map[string]string // the constants under which it runs
}

// NoVariant says that a model has no variant of a name.
type NoVariant struct {
	Name   string
	Reason string // with the names that there are
}

func (e *NoVariant) Error() string { return e.Name + ": " + e.Reason }

// As is the variant of a model that a name means, with the constants of set:
// values that the present variant has by itself make way for those that the
// other one has.
func (m Models) As(own *Entry, name string, set map[string]string) (Variant, error) {
	set, err := forget(own, set)
	if err != nil {
		return Variant{}, err
	}
	return m.Under(own, name, set)
}

// Under is the variant of a model that a name means, with the constants of set
// as they are, except for the exact version and a mode that the variant lacks.
// Without variants, another model with the same kind of state is
// meant, by its whole name or its last word.
func (m Models) Under(own *Entry, name string, set map[string]string) (v Variant, err error) {
	v = Variant{own, collect.Merged(set)}
	if key := own.Variants().Key(); key != "" {
		v.Set[key] = name // whether there is such a variant, the model says best
		delete(v.Set, own.Variants().VersionKey())
		if meant, err := own.Variants().Resolve(name); err == nil {
			v.Set[key] = meant.Name
			maps.Copy(v.Set, meant.Set)
		}
		if table := own.Variants().Releases; table != nil {
			DropImpossible(own, v.Set, table.Mode)
		}
		return v, nil
	}
	known := m.siblings(own)
	named, _, _ := own.Variants().Find(name)
	for _, full := range []string{name, named.Model, path.Dir(own.Name()) + "/" + name} {
		if slices.Contains(known, full) {
			v.Entry, _ = m.Find(full)
			v.Entry = v.Entry.Starting(own.Given()).Asking(own.Questions())
			return v, nil
		}
	}
	return v, &NoVariant{name, fmt.Sprintf("%s has no such protocol version; its traces can be replayed on %s%s",
		own.Name(), strings.Join(known, ", "), model.DidYouMean(name, known))}
}

// DropImpossible removes the exact version or the mode from set if the variant in
// set does not have it. Callers use it after they have changed the variant.
func DropImpossible(e *Entry, set map[string]string, selector string) {
	if _, given := set[selector]; !given || !e.Variants().Selects(selector) {
		return
	}
	selected := maps.Clone(set)
	maps.DeleteFunc(selected, func(name, _ string) bool {
		return name != selector && name != e.Variants().Key() && name != e.Variants().VersionKey()
	})
	if _, err := e.Constants(selected); err != nil {
		delete(set, selector)
	}
}

// hasOtherMode reports whether c is the mode and the variant in set offers a choice.
// Results then show the mode even if it is the default.
func hasOtherMode(e *Entry, set map[string]string, c model.Constant) bool {
	if !e.Variants().Selects(c.Name) || c.Name == e.Variants().VersionKey() {
		return false
	}
	return slices.ContainsFunc(c.Choices, func(mode string) bool {
		if mode == c.Default {
			return false
		}
		other := collect.Merged(set, map[string]string{c.Name: mode})
		DropImpossible(e, other, c.Name)
		return other[c.Name] != ""
	})
}

// forget drops the constants that have the defaults of the present variant.
func forget(own *Entry, set map[string]string) (map[string]string, error) {
	if own.Variants().Key() == "" {
		return set, nil
	}
	defaults, err := ownValues(own, set, false)
	if err != nil {
		return nil, err
	}
	left := maps.Clone(set)
	for name, value := range defaults {
		if left[name] == value {
			delete(left, name)
		}
	}
	return left, nil
}

// siblings are the names of the models with the same kind of state, own among
// them.
func (m Models) siblings(own *Entry) (names []string) {
	for _, e := range m {
		if own.SameState(e) {
			names = append(names, e.Name())
		}
	}
	return names
}

// Present is the name of the variant that a model runs under set.
func Present(e *Entry, set map[string]string) (name string, ok bool) {
	v := e.Variants()
	if key := v.Key(); key != "" {
		if name, ok = set[key]; ok {
			return name, true
		}
		list, err := e.Constants(set)
		i := slices.IndexFunc(list, func(c model.Constant) bool { return c.Name == key })
		if err != nil || i < 0 {
			return "", false
		}
		return list[i].Default, true
	}
	for _, one := range v.All() {
		if one.Model == e.Name() {
			return one.Name, true
		}
	}
	return "", false
}

// Later are the names, for As, of the variants after the one that a model runs
// under set; where it has none, of the models after it that have the same kind
// of state.
func (m Models) Later(own *Entry, set map[string]string) (names []string) {
	if now, ok := Present(own, set); ok {
		for _, one := range own.Variants().Later(now) {
			names = append(names, one.Name)
		}
		return names
	}
	all := m.siblings(own)
	return all[slices.Index(all, own.Name())+1:]
}

// Families are the names of all families of variants.
func (m Models) Families() (names []string) {
	for _, e := range m {
		if e.Variants() == nil {
			continue
		}
		for _, f := range e.Variants().Families {
			names = collect.AppendNew(names, f.Name)
		}
	}
	return names
}
