package tla

// This file finds a SYMMETRY that a configuration could have.

import (
	"slices"
	"strconv"
	"strings"

	"mc/internal/tla/analysis"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/model/transition"
)

// maxSuggestedPermutations limits a suggested group, because the cost of each state grows with the group.
const maxSuggestedPermutations = 5040

// unusedSymmetry implements transition.Source.UnusedSymmetry.
func (s *Spec) unusedSymmetry() *transition.SymmetryDefinition {
	r := s.resolved
	switch {
	case !s.HasBehavior(), r.Symmetry != nil, len(r.ModelValues) < 2:
		return nil
	case s.liveness != nil, r.View != nil: // The result would depend on which state represents its class.
		return nil
	case len(r.Postconditions) > 0, len(r.Possible) > 0, r.Periodic != nil: // These formulas observe the search.
		return nil
	case len(r.Skipped) > 0, len(r.Predicates) > 0: // The configuration also serves other checks than this one.
		return nil
	}
	formulas := []*ir.Expr{r.Init.Expr, r.Next.Expr}
	for _, f := range slices.Concat(r.Invariants, r.Properties, r.Constraints, r.ActionConstraints) {
		formulas = append(formulas, f.Expr)
	}
	sets := analysis.SymmetricSets(r, formulas, deadBranches(r, formulas), func(name string) *ir.Expr { return s.useOf(name, "") })
	slices.SortStableFunc(sets, func(a, b analysis.SymmetricSet) int { return b.Size - a.Size })

	d, operator := &transition.SymmetryDefinition{Name: s.unusedName("Symmetry"), Permutations: 1}, "Permutations"
	if !s.importsPermutations() { // Unlike EXTENDS, a named instance cannot clash with the module's definitions.
		instance := s.unusedName("SymmetryTLC")
		d.Lines, operator = []string{instance + " == INSTANCE TLC"}, instance+"!"+operator
	}
	var terms []string
	for _, set := range sets {
		size := d.Permutations
		for n := 2; n <= set.Size && size <= maxSuggestedPermutations; n++ {
			size *= n
		}
		if size <= maxSuggestedPermutations {
			d.Sets, d.Permutations, terms = append(d.Sets, set.Name), size, append(terms, operator+"("+set.Name+")")
		}
	}
	if terms == nil {
		return nil
	}
	d.Lines = append(d.Lines, d.Name+" == "+strings.Join(terms, ` \cup `))
	return d
}

// useOf resolves a name of the root module with its arguments. It returns nil if that fails.
func (s *Spec) useOf(name, arguments string) *ir.Expr {
	if !s.scope.Defines(name) {
		return nil
	}
	x, _ := s.scope.Expression(source.NewFile("<symmetry>", []byte(name+arguments)))
	return x
}

// importsPermutations reports whether Permutations means the operator of TLC in the root module.
func (s *Spec) importsPermutations() bool {
	x := s.useOf("Permutations", "({})")
	return x != nil && x.Op == ir.Builtin && x.Text == "TLC!Permutations"
}

// unusedName returns stem, with a number if the modules or the configuration already have that name.
func (s *Spec) unusedName(stem string) string {
	name := stem
	for n := 2; s.scope.Defines(name) || slices.Contains(s.resolved.Names, name); n++ {
		name = stem + strconv.Itoa(n)
	}
	return name
}
