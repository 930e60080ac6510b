package model

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/program"
)

// ResolvedVariant is the protocol version that a user's name for it stands for. [Variants.Resolve]
// returns it.
type ResolvedVariant struct {
	// Name is the name of the listed version.
	Name string

	// Set has the constants to set in addition, if the user's name differs from that version.
	Set map[string]string

	// Said explains the mapping to the user, as in "modeled as 3.7". It is empty if the user gave
	// the version's own name.
	Said string

	// Brief is Said without the pointer to mc explain and without the version's description.
	Brief string
}

// Resolve returns the protocol version that a name stands for. The name may be that of a version,
// or an alias from Family.Also. If a family has version numbers, an unlisted patch release of a
// listed branch stands for the latest earlier release of that branch. A number that is newer than
// all others stands for the newest version. For any other name, Resolve returns an error.
func (v *Variants) Resolve(name string) (ResolvedVariant, error) {
	if _, _, ok := v.Find(name); ok {
		return ResolvedVariant{Name: name}, nil
	}
	if v == nil {
		return ResolvedVariant{}, fmt.Errorf("unknown version %q: the model has no protocol versions", name)
	}
	for i := range v.Families {
		f := &v.Families[i]
		if m, ok := f.also(name, v.VersionKey()); ok {
			return m, nil
		}
		if _, ok := parts(name); ok && f.Versions {
			return f.version(name, v.VersionKey())
		}
	}
	return ResolvedVariant{}, fmt.Errorf("there is no %s %q%s", v.kinds(), name, DidYouMean(name, v.words()))
}

// kinds is what the members of the families are: "generation or release".
func (v *Variants) kinds() string {
	words := make([]string, len(v.Families))
	for i, f := range v.Families {
		words[i] = f.One
	}
	return strings.Join(words, " or ")
}

// words are the names that are no versions.
func (v *Variants) words() []string {
	return slices.DeleteFunc(v.Names(), func(name string) bool { _, version := parts(name); return version })
}

// other finds a name in Also.
func (f *Family) other(name string) (Variant, bool) {
	i := slices.IndexFunc(f.Also, func(one Variant) bool { return one.Name == name })
	if i < 0 {
		return Variant{}, false
	}
	return f.Also[i], true
}

// also finds what a name is another name of. If the model has a constant for the
// exact version, that constant replaces the values that differ.
func (f *Family) also(name, versionKey string) (ResolvedVariant, bool) {
	one, ok := f.other(name)
	if !ok {
		return ResolvedVariant{}, false
	}
	if !f.Versions && len(one.Set) == 0 { // A plain alias is not an exact version.
		versionKey = ""
	}
	var changes []string
	for _, key := range slices.Sorted(maps.Keys(one.Set)) {
		if one.Set[key] != NotApplicable {
			changes = append(changes, key+"="+one.Set[key])
		}
	}
	brief := "modeled as " + one.Of
	switch {
	case len(changes) == 0:
	case versionKey == "":
		brief += ", but with these constants changed: " + strings.Join(changes, ", ")
	case len(changes) == 1:
		brief += " plus 1 change in behavior"
	default:
		brief += fmt.Sprintf(" plus %d changes in behavior", len(changes))
	}
	said := brief
	if len(changes) > 0 && versionKey != "" {
		said += fmt.Sprintf(program.Hint(" (see mc explain %s)"), name)
	}
	if one.Doc != "" {
		said += "; " + one.Doc
	}
	if versionKey != "" {
		one.Set = map[string]string{versionKey: name}
	}
	return ResolvedVariant{Name: one.Of, Set: one.Set, Said: said, Brief: brief}, true
}

// known finds a version that is a member or another name of one.
func (f *Family) known(name, versionKey string) (ResolvedVariant, bool) {
	if slices.ContainsFunc(f.List, func(one Variant) bool { return one.Name == name }) {
		return ResolvedVariant{Name: name}, true
	}
	return f.also(name, versionKey)
}

// assumed resolves an unknown version as a known one, and says why.
func (f *Family) assumed(known, versionKey, why string) ResolvedVariant {
	m, _ := f.known(known, versionKey)
	reason := why + ", so mc treats it as " + known
	if m.Said != "" {
		reason += ", which is "
	}
	m.Said, m.Brief = reason+m.Said, reason+m.Brief
	return m
}

// version finds what a version goes by that is no member of the family.
func (f *Family) version(name, versionKey string) (ResolvedVariant, error) {
	all := f.versions()
	given, _ := parts(name)
	first, last := all[0], all[len(all)-1]
	for branch := name; strings.Contains(branch, "."); {
		branch = branch[:strings.LastIndex(branch, ".")]
		m, ok := f.known(branch, versionKey)
		if !ok {
			continue
		}
		if strings.Trim(strings.TrimPrefix(name, branch), ".0") == "" {
			if m.Said == "" {
				m.Said = "modeled as " + m.Name
				m.Brief = m.Said
			}
			return m, nil
		}
		patch := branch
		for _, known := range all {
			if numbers, _ := parts(known); slices.Compare(numbers, given) <= 0 {
				patch = known
			}
		}
		return f.assumed(patch, versionKey, "not a known patch release"), nil
	}
	one, _ := parts(last)
	if slices.Compare(given, one) > 0 {
		return f.assumed(last, versionKey, "newer than any release that mc knows"), nil
	}
	one, _ = parts(first)
	if slices.Compare(given, one) < 0 {
		return ResolvedVariant{}, fmt.Errorf("%s %s is not modeled; the oldest is %s", f.One, name, first)
	}
	i := slices.IndexFunc(all, func(v string) bool { one, _ := parts(v); return slices.Compare(one, given) > 0 })
	if i < 0 { // the newest version, spelled with leading zeros
		return ResolvedVariant{}, fmt.Errorf("there is no %s %s; the nearest is %s", f.One, name, last)
	}
	return ResolvedVariant{}, fmt.Errorf("there is no %s %s; the nearest are %s and %s", f.One, name, all[i-1], all[i])
}

// versions are the names that are versions, oldest first.
func (f *Family) versions() (all []string) {
	for _, one := range slices.Concat(f.List, f.Also) {
		if _, ok := parts(one.Name); ok {
			all = append(all, one.Name)
		}
	}
	slices.SortFunc(all, func(a, b string) int {
		x, _ := parts(a)
		y, _ := parts(b)
		return slices.Compare(x, y)
	})
	return all
}

// parts are the numbers of a version; ok is false if it is none.
func parts(name string) (numbers []int, ok bool) {
	for word := range strings.SplitSeq(name, ".") {
		n, err := strconv.ParseUint(word, 10, 16)
		if err != nil {
			return nil, false
		}
		numbers = append(numbers, int(n))
	}
	return numbers, len(numbers) > 1
}
