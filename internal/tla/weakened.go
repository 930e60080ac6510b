package tla

// This file compares a property with the digests of an earlier definition.

import (
	"cmp"
	"iter"
	"slices"

	"mc/internal/base/builtin"
	"mc/internal/tla/ir"
	"mc/internal/tla/resolve"
	"mc/model/transition"
)

// firstChange returns the innermost definition through which now may require less than before, or "".
func firstChange(before, now []transition.PropertyDigest, mayDiffer func(name string) bool) string {
	kept, used := map[string]bool{}, map[string]bool{}
	for _, d := range now {
		kept[d.Digest], used[d.Name] = true, true
	}
	for _, d := range before {
		if !kept[d.Digest] && (d.Conjunct || used[d.Name] && !mayDiffer(d.Name)) {
			return d.Name
		}
	}
	return ""
}

// releasedForms yields the definitions of some built-in modules, in this release and then in earlier ones.
func releasedForms(originals []string) iter.Seq[*Spec] {
	return func(yield func(*Spec) bool) {
		for _, path := range builtin.InAllReleases(originals...) {
			resolved, scope, err := resolve.LoadWithScope(resolve.Options{Module: path, DefinitionsOnly: true})
			if err == nil && !yield(&Spec{resolved: resolved, scope: scope}) {
				return
			}
		}
	}
}

func (s *Spec) sets(name string) bool { return s.Constants()[name] != "" }

// weakened implements [transition.Source.Weakened].
func (s *Spec) weakened(property string, before []transition.PropertyDigest, parameters, same, originals []string) string {
	m := s.meaningOf(property)
	formulas, limits := s.limits(property)
	if limits && len(formulas) == 0 {
		return ""
	}
	if limits || len(m.reads) > 0 && !slices.ContainsFunc(m.reads, func(name string) bool { return !slices.Contains(same, name) }) {
		parameters = nil
	}
	changed := firstChange(before, m.digests, func(name string) bool {
		d := m.defs[name]
		return slices.Contains(parameters, name) && d != nil && isConstant(d) && m.behavior[d] && !m.switches[d] &&
			d.Body.Op != ir.Bool && (d.Body.Op != ir.SetEnum || len(d.Body.Args) > 0)
	})
	if changed == "" || s.sets(changed) {
		return changed
	}
	var wasReleased, isReleased bool
	for original := range releasedForms(originals) {
		if released := original.meaningWith(property, m.actions).digests; released != nil {
			wasReleased = wasReleased || firstChange(before, released, original.sets) == ""
			isReleased = isReleased || firstChange(released, m.digests, original.sets) == ""
		}
	}
	if wasReleased && isReleased {
		return ""
	}
	return changed
}

// edits implements [transition.Source.Edits].
func (s *Spec) edits(originals, properties []string) transition.Edits {
	e, changed := s.editedActions(originals, properties), map[string]string{}
	properties = slices.DeleteFunc(slices.Clone(properties), func(name string) bool { return !s.scope.Defines(name) })
	for original := range releasedForms(originals) {
		properties = slices.DeleteFunc(properties, func(property string) bool {
			m := s.meaningOf(property)
			released := original.meaningWith(property, m.actions).digests
			name := firstChange(released, m.digests, original.sets)
			changed[property] = cmp.Or(changed[property], name)
			return released != nil && name == ""
		})
		if len(properties) == 0 {
			break
		}
	}
	for _, property := range properties {
		defs := s.meaningOf(property).defs
		if d := cmp.Or(defs[changed[property]], defs[property]); changed[property] != "" && d != nil {
			e.Redefined = append(e.Redefined, transition.Edit{Name: d.Name, Of: property, At: rangeOf(d.Span), Replaced: s.sets(d.Name)})
		}
	}
	return e
}
