package certificate

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/check/registry"
	"mc/traces/explanation/page"
)

// DiffSchema is the format of a difference.
const DiffSchema = "mc.certdiff/2"

// Diff is what a change did to the states of a model: two certificates, and what
// their models do that the other does not.
type Diff struct {
	Schema     string          `json:"schema"`
	Names      [2]string       `json:"names"`
	Models     [2]string       `json:"models"`
	Certifies  [2]string       `json:"certifies"`
	Constants  []Values        `json:"constants"`
	Counts     []Count         `json:"counts"`
	Properties []Verdicts      `json:"properties"`
	Rules      []Fired         `json:"rules"`
	Equal      bool            `json:"equal"`                  // both reach the same states at every level
	Differs    int             `json:"differs,omitempty"`      // the first level whose sums or numbers differ
	Sizes      [2]uint64       `json:"level_states"`           // of that level
	Apart      *registry.Apart `json:"apart,omitempty"`        // what only one of them does
	Apartness  string          `json:"not_compared,omitempty"` // why that is not known
	Notes      []string        `json:"notes,omitempty"`
	More       string          `json:"-"` // what follows the two further, for whoever reads text
}

// Values is a constant in both.
type Values struct {
	Name   string    `json:"name"`
	Values [2]string `json:"values"` // empty where the model has none of that name
}

// Count is a number in both.
type Count struct {
	What   string    `json:"what"`
	Values [2]uint64 `json:"values"`
}

// Verdicts are those on a property that differ in verdict or length.
type Verdicts struct {
	Name     string    `json:"name"`
	Verdicts [2]string `json:"verdicts"` // empty where it was not checked
	Lengths  [2]int    `json:"trace_lengths"`
}

// Fired is a rule that did another number of steps, or led to another number of
// states.
type Fired struct {
	Name  string    `json:"name"`
	Fired [2]uint64 `json:"fired"`
	New   [2]uint64 `json:"new"`
	Has   [2]bool   `json:"has"` // whether the model has the rule under its constants
}

// Between holds two certificates against each other. What their models do is added
// by whoever has run them.
func Between(a, b *File) *Diff {
	d := &Diff{Schema: DiffSchema, Models: [2]string{a.Model.Name, b.Model.Name},
		Certifies: [2]string{a.Certifies, b.Certifies}, Constants: []Values{}, Properties: []Verdicts{}, Rules: []Fired{}}
	for _, name := range names(a.Constants, b.Constants) {
		if x, y := a.Constants[name], b.Constants[name]; x != y {
			d.Constants = append(d.Constants, Values{name, [2]string{x, y}})
		}
	}
	d.Names = namesOf(a, b, d.Constants)
	d.Counts = []Count{
		{"states", [2]uint64{a.States.Distinct, b.States.Distinct}},
		{"generated", [2]uint64{a.States.Generated, b.States.Generated}},
		{"depth", [2]uint64{uint64(a.States.Depth), uint64(b.States.Depth)}},
		{"deadlocks", [2]uint64{a.States.Deadlocks, b.States.Deadlocks}},
	}
	paired(a.Properties, b.Properties, func(p Property) string { return p.Name }, func(name string, x, y *Property) {
		v := Verdicts{Name: name}
		for i, p := range []*Property{x, y} {
			if p != nil {
				v.Verdicts[i], v.Lengths[i] = p.Verdict, p.Length
			}
		}
		if v.Verdicts[0] != v.Verdicts[1] || v.Lengths[0] != v.Lengths[1] {
			d.Properties = append(d.Properties, v)
		}
	})
	paired(a.Rules, b.Rules, func(r Rule) string { return r.Name }, func(name string, x, y *Rule) {
		f := Fired{Name: name}
		for i, r := range []*Rule{x, y} {
			if r != nil {
				f.Fired[i], f.New[i], f.Has[i] = r.Fired, r.New, true
			}
		}
		if f.Fired[0] != f.Fired[1] || f.New[0] != f.New[1] {
			d.Rules = append(d.Rules, f)
		}
	})
	d.level(a, b)
	if !d.Equal && a.Model.Name == b.Model.Name && a.Layout != b.Layout {
		d.Notes = append(d.Notes, "The certificates record different state layouts, so equal states can have different checksums. Compare the older certificate with the spec instead.")
	}
	return d
}

// level finds the first level whose states are not the same.
func (d *Diff) level(a, b *File) {
	at := func(f *File, i int) Level {
		if i < len(f.Levels) {
			return f.Levels[i]
		}
		return Level{}
	}
	for i := range max(len(a.Levels), len(b.Levels)) {
		if x, y := at(a, i), at(b, i); x != y {
			d.Differs, d.Sizes = i+1, [2]uint64{x.States, y.States}
			return
		}
	}
	d.Equal = true
}

// namesOf are what the two are called: by what tells them apart.
func namesOf(a, b *File, differing []Values) [2]string {
	if a.Spec.Name != b.Spec.Name {
		return [2]string{a.Spec.Name, b.Spec.Name}
	}
	if len(differing) == 0 {
		return [2]string{a.Spec.Name + " (first)", b.Spec.Name + " (second)"}
	}
	isGiven := func(c Values) bool { return a.Set[c.Name] != "" && b.Set[c.Name] != "" } // The variant brings the others along.
	c := differing[max(0, slices.IndexFunc(differing, isGiven))]
	if word(c.Values[0]) && word(c.Values[1]) {
		return c.Values
	}
	prefix := a.Spec.Name + " " + c.Name + "="
	return [2]string{prefix + c.Values[0], prefix + c.Values[1]}
}

// word reports whether a value says by itself what it is: the name of a variant.
func word(value string) bool { return strings.Contains(value, "-") }

// paired visits what either list has, in the order of the first, then the second.
func paired[T any](a, b []T, name func(T) string, visit func(string, *T, *T)) {
	find := func(list []T, wanted string) *T {
		if i := slices.IndexFunc(list, func(item T) bool { return name(item) == wanted }); i >= 0 {
			return &list[i]
		}
		return nil
	}
	for i := range a {
		visit(name(a[i]), &a[i], find(b, name(a[i])))
	}
	for i := range b {
		if find(a, name(b[i])) == nil {
			visit(name(b[i]), nil, &b[i])
		}
	}
}

// JSON writes the difference as one object.
func (d *Diff) JSON(out io.Writer) error {
	return page.JSON(out, d, "")
}

// words is a rule in a sentence: "occurs 12 times as often: taken 100 → 1,200 times (+1,100)".
func (f Fired) words(names [2]string) string {
	for i, has := range f.Has {
		if !has {
			return fmt.Sprintf("only %s has this action. It ran %s and led to %s.", names[1-i], english.Quantity(f.Fired[1-i], "time"), english.Quantity(f.New[1-i], "new state"))
		}
	}
	difference := change(f.Fired[0], f.Fired[1])
	if often := times(f.Fired[0], f.Fired[1]); often != "" {
		difference += ", " + often
	}
	return fmt.Sprintf("it ran %s in %s and %s in %s (%s). Of those runs, %s and %s led to a state not seen before.", english.Quantity(f.Fired[0], "time"), names[0],
		english.Quantity(f.Fired[1], "time"), names[1], difference, english.Number(f.New[0]), english.Number(f.New[1]))
}

// words is a change of verdict: "violated after 8 steps in A, but holds in B".
func (v Verdicts) words(names [2]string) string {
	word := func(i int) string {
		if v.Verdicts[i] == "" {
			return "not checked"
		}
		return Property{Verdict: v.Verdicts[i], Length: max(v.Lengths[i], 0)}.words()
	}
	if v.Verdicts[0] == v.Verdicts[1] {
		return fmt.Sprintf("%s; the trace length changed from %d to %d steps", v.Verdicts[0], max(v.Lengths[0]-1, 0), max(v.Lengths[1]-1, 0))
	}
	return fmt.Sprintf("%s in %s, but %s in %s", word(0), names[0], word(1), names[1])
}

// words is a number in both.
func (c Count) words() string {
	if c.Values[0] == c.Values[1] {
		return english.Number(c.Values[0]) + " in both"
	}
	return fmt.Sprintf("%s → %s (%s)", english.Number(c.Values[0]), english.Number(c.Values[1]), change(c.Values[0], c.Values[1]))
}
