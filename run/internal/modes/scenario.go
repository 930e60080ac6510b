package modes

// This file completes a question with defaults and bounds.

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Question holds the choices of a user. Every field is optional.
type Question struct {
	Mode, Release string
	Values        map[string]int // by the name of a parameter
}

// Scenario is a valid question with a value for every parameter.
type Scenario struct {
	Catalog *Catalog
	Mode    *Mode // nil for a release
	Release string
	Values  map[string]int
}

// Scenario validates and completes a question. In errors, prefix precedes the name of an option.
func (c *Catalog) Scenario(q Question, prefix string) (*Scenario, error) {
	s := &Scenario{Catalog: c, Release: q.Release, Values: map[string]int{}}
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
		case !given && p.Fault && c.NamesFault(q):
		case !given:
			n = min(p.Default, most)
		case n > most && p.AtMost != "":
			return nil, fmt.Errorf("%s%s %d: the value must not exceed %[1]s%[4]s, which is %d", prefix, p.Name, n, p.AtMost, most)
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

// Value evaluates the bound for the given parameters.
func (b Bound) Value(parameters map[string]int) (largest int) {
	for _, expression := range b.Largest {
		sum := 0
		for term := range strings.SplitSeq(strings.ReplaceAll(expression, " - ", " + -"), " + ") {
			n, err := strconv.Atoi(term)
			if err != nil {
				n = parameters[term]
			}
			sum += n
		}
		largest = max(largest, sum)
	}
	return largest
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
		if n := s.Values[p.Name]; n != omitted {
			args = append(args, prefix+p.Name, strconv.Itoa(n))
		}
	}
	return args
}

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
		switch n := s.Values[p.Name]; {
		case p.Fault != faults || n == 0:
		case n == 1:
			list = append(list, p.One)
		default:
			list = append(list, fmt.Sprintf(p.Many, n))
		}
	}
	return list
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
