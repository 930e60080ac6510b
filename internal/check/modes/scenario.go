package modes

// This file completes a question with defaults and bounds.

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// Question holds the choices of a user. Every field is optional.
type Question struct {
	Mode    string         `json:"mode,omitempty"`
	Release string         `json:"release,omitempty"`
	Values  map[string]int `json:"values,omitempty"` // by the name of a parameter
}

// Scenario is a valid question with a value for every parameter.
type Scenario struct {
	Catalog *Catalog
	Mode    *Mode // nil for a release
	Release string
	Values  map[string]int

	Given   map[string]int // the values that the user chose
	Changes []string       // NAME=VALUE for each constant that differs from those of Spec
	Raised  []string       // those of Changes that raise a number or turn something on

	prefix string // precedes the name of an option
}

// Scenario validates and completes a question. In errors, prefix precedes the name of an option.
func (c *Catalog) Scenario(q Question, prefix string) (*Scenario, error) {
	s := &Scenario{Catalog: c, Release: q.Release, Values: map[string]int{}, Given: q.Values, prefix: prefix}
	if q.Release == "" {
		if s.Mode = c.Mode(cmp.Or(q.Mode, c.Modes[len(c.Modes)-1].Name)); s.Mode == nil {
			return nil, fmt.Errorf("%smode %s: there is no such mode; use one of %s, or name a release with %[1]srelease", prefix, q.Mode, strings.Join(c.Names(), ", "))
		}
	} else if q.Mode != "" {
		return nil, fmt.Errorf("cannot use both %smode and %[1]srelease, because a release determines its own mode; remove one of them", prefix)
	}
	for _, p := range c.Parameters {
		most := cmp.Or(s.Values[p.AtMost], p.Max)
		n, given := q.Values[p.Name]
		switch {
		case !given:
			n = s.valueOf(p)
		case n > most && p.AtMost != "":
			return nil, fmt.Errorf("%s%s %d: the value must not exceed %[1]s%[4]s, which is %d", prefix, p.Name, n, p.AtMost, most)
		case n > most && !c.Exhaustive.Hold(map[string]int{p.Name: n}):
			return nil, fmt.Errorf("%s%s %d: the value must be from %d to %d. At any size, a theorem covers%s", prefix, p.Name, n, p.Min, most, c.theorems(prefix))
		case n < p.Min || n > most:
			return nil, fmt.Errorf("%s%s %d: the value must be from %d to %d", prefix, p.Name, n, p.Min, most)
		}
		s.Values[p.Name] = n
	}
	return s, nil
}

// NamesFault reports whether a question chooses the number of any fault.
func (c *Catalog) NamesFault(q Question) bool {
	return slices.ContainsFunc(c.Parameters, func(p Parameter) bool {
		_, given := q.Values[p.Name]
		return given && p.Fault
	})
}

// Smaller returns the scenario with the smaller value in place of each default that has one.
// It returns nil if the scenario uses no such default.
func (s *Scenario) Smaller() *Scenario {
	smaller := *s
	smaller.Values = maps.Clone(s.Values)
	for _, p := range s.Catalog.Parameters {
		if _, given := s.Given[p.Name]; !given && p.Smaller > 0 {
			smaller.Values[p.Name] = p.Smaller
		}
	}
	if maps.Equal(smaller.Values, s.Values) {
		return nil
	}
	return &smaller
}

// Value evaluates the bound for the given parameters.
func (b Bound) Value(parameters map[string]int) (largest int) {
	for _, expression := range b.Largest {
		largest = max(largest, sum(expression, parameters))
	}
	return largest
}

// Conditions are comparisons of sums, such as "a + 1 <= b".
type Conditions []string

// Hold reports whether every condition is true for the given parameters.
func (list Conditions) Hold(parameters map[string]int) bool {
	return !slices.ContainsFunc(list, func(condition string) bool {
		left, right, _ := strings.Cut(condition, " <= ")
		return sum(left, parameters) > sum(right, parameters)
	})
}

func sum(expression string, parameters map[string]int) (total int) {
	for term := range strings.SplitSeq(strings.ReplaceAll(expression, " - ", " + -"), " + ") {
		n, err := strconv.Atoi(term)
		if name, isNegative := strings.CutPrefix(term, "-"); err != nil && isNegative {
			n = -parameters[name]
		} else if err != nil {
			n = parameters[name]
		}
		total += n
	}
	return total
}

// Guarantees returns the guarantees that can fail in this scenario.
func (s *Scenario) Guarantees() []Guarantee {
	return slices.DeleteFunc(slices.Clone(s.Catalog.Guarantees), func(g Guarantee) bool { return !g.If.Hold(s.Values) })
}

// Untested returns a sentence for each guarantee that cannot fail in this scenario.
func (s *Scenario) Untested() (sentences []string) {
	for _, g := range s.Catalog.Guarantees {
		if !g.If.Hold(s.Values) {
			sentences = append(sentences, g.Otherwise)
		}
	}
	return sentences
}

// OwnNotes returns a sentence if the size can hide violations of a user's property.
func (s *Scenario) OwnNotes() []string {
	if note := s.Catalog.OwnPass; !note.If.Hold(s.Values) {
		return []string{note.Otherwise}
	}
	return nil
}

// GuaranteeOf returns the guarantee that an invariant checks: in full, in part or in its weaker form.
func (c *Catalog) GuaranteeOf(property string) (Guarantee, bool) {
	for _, g := range c.Guarantees {
		if c.Profile.Conjuncts.Main(property) == g.Property || property == g.Weaker.Property {
			return g, true
		}
	}
	return Guarantee{}, false
}

// IsSecondary reports whether an invariant is a part of a guarantee, but not the main one.
func (c *Catalog) IsSecondary(property string) bool {
	return c.Profile.Conjuncts.Main(property) != property
}

// IsLarge reports whether an exhaustive search of the scenario usually takes too long.
func (s *Scenario) IsLarge() bool { return !s.Catalog.Exhaustive.Hold(s.Values) }

// IsCostly reports whether a complete search takes much longer than finding a counterexample.
func (s *Scenario) IsCostly() bool { return s.IsLarge() || s.Catalog.CoarsePays.Hold(s.Values) }

// AllowsCoarseSearch reports whether the scenario is large enough to gain from the coarse model.
func (s *Scenario) AllowsCoarseSearch() bool { return !s.Catalog.Small.Hold(s.Values) }

// CanViolate reports whether a property can fail in the scenario, with some constants replaced.
func (s *Scenario) CanViolate(property string, constants map[string]int) bool {
	values := maps.Clone(s.Values)
	for _, p := range s.Catalog.Parameters {
		if n, replaced := constants[p.Constant]; replaced {
			values[p.Name] = n
		}
	}
	g, _ := s.Catalog.GuaranteeOf(property)
	return g.If.Hold(values)
}

// Rows returns the faults of each row of a table with the sizes of the scenario.
func (s *Scenario) Rows() []map[string]int {
	rows, last := s.Catalog.Rows, s.Catalog.LastRow
	if last.Faults == nil || !last.If.Hold(s.Values) {
		return rows
	}
	faults := map[string]int{}
	for name, expression := range last.Faults {
		faults[name] = sum(expression, s.Values)
	}
	return append(slices.Clip(rows), faults)
}

// Property returns the invariant that checks a guarantee in this scenario.
func (s *Scenario) Property(g Guarantee) string {
	if s.Values[g.Weaker.With] > 0 {
		return g.Weaker.Property
	}
	return g.Property
}

// Args returns the options that select the scenario. It omits sizes that have their defaults.
func (s *Scenario) Args(prefix string) []string {
	args := []string{prefix + "release", s.Release}
	if s.Mode != nil {
		args = []string{prefix + "mode", s.Mode.Name}
	}
	for _, p := range s.Catalog.Parameters {
		omitted := p.Default
		if p.Fault && s.Faults() != nil {
			omitted = 0
		}
		if _, given := s.Given[p.Name]; given && p.Smaller > 0 {
			omitted = -1 // A theorem could replace the search of the default.
		}
		if n := s.Values[p.Name]; n != omitted {
			args = append(args, prefix+p.Name, strconv.Itoa(n))
		}
	}
	if s.Catalog.isCopy {
		args = append(args, prefix+"model", s.Catalog.Model)
	}
	return args
}

// Selector returns the option that selects the mode or the release.
func (s *Scenario) Selector() []string { return s.Args(s.prefix)[:2] }

// Option returns an option as the user writes it.
func (s *Scenario) Option(name string) string { return s.prefix + name }

// Subject names the mode or the release.
func (s *Scenario) Subject() string {
	if s.Mode == nil {
		return s.Catalog.Product + " " + s.Release
	}
	return s.Mode.Name + " mode"
}

// Sizes describes the parameters that are not faults.
func (s *Scenario) Sizes() []string { return s.describe(false) }

// Faults describes the faults that can occur.
func (s *Scenario) Faults() []string { return s.describe(true) }

func (s *Scenario) describe(faults bool) (list []string) {
	for _, p := range s.Catalog.Parameters {
		if n := s.Values[p.Name]; p.Fault == faults && n > 0 {
			list = append(list, p.Count(n))
		}
	}
	return list
}

// Count describes a value of the parameter.
func (p Parameter) Count(n int) string {
	if n == 1 {
		return p.One
	}
	return fmt.Sprintf(p.Many, n)
}

// Name returns the name of the scenario's spec, such as "legacy-1-crash".
func (s *Scenario) Name() string {
	subject := s.Subject()
	if s.Mode != nil {
		subject = s.Mode.Name
	}
	text := strings.ToLower(subject + " " + cmp.Or(strings.Join(s.Faults(), " "), "no faults"))
	return strings.Join(strings.FieldsFunc(text, func(r rune) bool { return (r < 'a' || r > 'z') && (r < '0' || r > '9') }), "-")
}
