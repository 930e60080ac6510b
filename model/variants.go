package model

import (
	"fmt"
	"slices"
)

// Variants lists the protocol versions of a model, such as a protocol before and after a fix, so
// that mc can compare them. All versions have the same actions and the same state type, so a trace
// of one version can be replayed on another. Set it in Template.Variants.
//
// There are two ways to define the versions:
//
//   - One constant, which the field Constant names, selects the version. The version's name then
//     stands only for the values that Variant.Set gives to other constants. If Set is empty, the
//     model reads the name itself.
//   - Each version is a separate template, which Variant.Model names. The field Constant is then
//     empty, and all of those templates have the same Variants.
type Variants struct {
	Subject  string // the protocol in words, such as "Kafka's replication protocol"
	Constant string // the constant that selects the version, such as "generation"

	// Families groups the versions into named lists. The first family has the base versions. Each
	// version in a later family modifies a base version.
	Families []Family

	// Releases is nil unless the model derives its versions from a release history.
	Releases *ReleaseTable
}

// Family is a named, ordered list of protocol versions, such as the releases of a product. Each
// version is meant to improve on those before it.
type Family struct {
	Name  string    // the name of the list, such as "generations"
	One   string    // the word for one member, such as "generation"
	Label string    // the prefix of a member's name in headings, as in "Kafka" 2.8
	List  []Variant // the versions, in order

	// Also lists aliases, which mc accepts but does not list as versions of their own. In an alias,
	// Of names the member that it stands for, Set has any differences, and Doc is a remark.
	Also []Variant

	// Versions reports that the names are version numbers, such as "3.7". [Variants.Resolve] then
	// maps an unlisted number to a listed one, by its branch and its numeric order.
	Versions bool
}

// Variant is one protocol version of a model. See [Variants].
type Variant struct {
	Name string // the name that selects the version, such as "kip-101"
	Doc  string // what the version changes
	Ref  string // a reference to the source of the change, such as a KIP

	// Of names the base version that this version modifies. It is empty in the first family.
	Of string

	// Set has the values of constants that define the version. If Of is set, Set needs only the
	// values that differ from that base version.
	Set map[string]string

	// Model names the template that implements the version, if it has a template of its own.
	Model string
}

// NotApplicable is the value in Variant.Set for a constant that has no meaning in that version.
const NotApplicable = "n/a"

// Key returns the name of the constant that selects the version. It returns "" if there is no such
// constant, or if v is nil.
func (v *Variants) Key() string {
	if v == nil {
		return ""
	}
	return v.Constant
}

// All returns the versions of all families, in order. It omits aliases.
func (v *Variants) All() (all []Variant) {
	if v == nil {
		return nil
	}
	for _, f := range v.Families {
		all = append(all, f.List...)
	}
	return all
}

// ByName reports whether the model must read the version's name itself, because the base of the
// named version has an empty Set. Otherwise the name is only shorthand for values of other
// constants.
func (v *Variants) ByName(name string) bool {
	i := v.base(name)
	return i >= 0 && len(v.Families[0].List[i].Set) == 0
}

// Names returns the names of the versions of all families, in order. It omits aliases.
func (v *Variants) Names() (names []string) {
	for _, one := range v.All() {
		names = append(names, one.Name)
	}
	return names
}

// Find returns the version with exactly this name, and its family. It reports false if there is
// none. To accept aliases too, use [Variants.Resolve].
func (v *Variants) Find(name string) (one Variant, in Family, ok bool) {
	if v == nil {
		return one, in, false
	}
	for _, f := range v.Families {
		for _, one := range f.List {
			if one.Name == name {
				return one, f, true
			}
		}
	}
	return one, in, false
}

// Family returns the family with the given name, and reports whether it exists.
func (v *Variants) Family(name string) (f Family, ok bool) {
	if v == nil {
		return f, false
	}
	i := slices.IndexFunc(v.Families, func(f Family) bool { return f.Name == name })
	if i < 0 {
		return f, false
	}
	return v.Families[i], true
}

// base is the place in the first family of a variant, or of what it varies.
func (v *Variants) base(name string) int {
	one, _, ok := v.Find(name)
	if !ok {
		return -1
	}
	if one.Of != "" {
		name = one.Of
	}
	return slices.IndexFunc(v.Families[0].List, func(one Variant) bool { return one.Name == name })
}

// Later returns the base versions that come after the named version. For a version outside the
// first family, it returns those that come after its base.
func (v *Variants) Later(name string) []Variant {
	i := v.base(name)
	if i < 0 {
		return nil
	}
	return v.Families[0].List[i+1:]
}

// Before returns the version with which mc compares the named one. That is its base version or, in
// the first family, the previous version. Before reports false for the very first version and for
// an unknown name.
func (v *Variants) Before(name string) (before string, ok bool) {
	one, _, found := v.Find(name)
	i := v.base(name)
	switch {
	case !found:
		return "", false
	case one.Of != "":
		return one.Of, true
	case i < 1:
		return "", false
	}
	return v.Families[0].List[i-1].Name, true
}

// Cell returns the value that the named version or alias gives to a constant, directly or through
// its base version. It reports false if the version does not set the constant.
func (v *Variants) Cell(name, constant string) (value string, ok bool) {
	one, _, found := v.Find(name)
	for i := 0; !found && v != nil && i < len(v.Families); i++ {
		one, found = v.Families[i].other(name)
	}
	if !found {
		return "", false
	}
	if value, ok = one.Set[constant]; !ok && one.Of != "" {
		return v.Cell(one.Of, constant)
	}
	return value, ok
}

// Table returns the constants in list that at least one version sets. These are the constants in
// which the versions can differ.
func (v *Variants) Table(list []Constant) (table []Constant) {
	for _, c := range list {
		if v.sets(c.Name) {
			table = append(table, c)
		}
	}
	return table
}

// sets reports whether some variant has a value for a constant.
func (v *Variants) sets(constant string) bool {
	if v == nil {
		return false
	}
	for i := range v.Families {
		for j := range v.Families[i].List {
			if _, set := v.Families[i].List[j].Set[constant]; set {
				return true
			}
		}
	}
	return false
}

// Change is a constant whose value differs between a version and its predecessor.
// [Variants.Changes] returns it.
type Change struct {
	Constant        // the constant that changes
	Now, Was string // its values in the version and in the predecessor
}

// Changes returns the constants in list whose values differ between the named version and its
// predecessor; see [Variants.Before]. It treats [NotApplicable] and "off" as the same value.
func (v *Variants) Changes(name string, list []Constant) (out []Change) {
	before, ok := v.Before(name)
	if !ok {
		return nil
	}
	effect := func(cell string) string {
		if cell == NotApplicable {
			return "off"
		}
		return cell
	}
	for _, c := range v.Table(list) {
		now, _ := v.Cell(name, c.Name)
		if was, _ := v.Cell(before, c.Name); effect(now) != effect(was) {
			out = append(out, Change{c, now, was})
		}
	}
	return out
}

// Over returns a function for Template.Constants. That function returns the constant that selects
// the version, followed by list, with the defaults of the selected version. The default version is
// the last of the first family.
func (v *Variants) Over(list ...Constant) func(set map[string]string) ([]Constant, error) {
	first := v.Families[0]
	return func(set map[string]string) ([]Constant, error) {
		name, given := set[v.Constant]
		if !given {
			name = first.List[len(first.List)-1].Name
		}
		if _, _, ok := v.Find(name); !ok {
			return nil, fmt.Errorf("there is no %s %q%s", first.One, name, DidYouMean(name, v.Names()))
		}
		doc := "The " + first.One + " of " + v.Subject + "."
		out := []Constant{{Name: v.Constant, Doc: doc, Default: name, Choices: v.Names()}}
		for _, c := range list {
			if value, ok := v.Cell(name, c.Name); ok && value != NotApplicable {
				c.Default = value
			}
			out = append(out, c)
		}
		return out, nil
	}
}
