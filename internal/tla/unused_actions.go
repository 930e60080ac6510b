package tla

// This file finds the actions that an edited copy of a module does not take.

import (
	"maps"
	"regexp"
	"slices"

	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
	"mc/model/transition"
)

// definitions holds the top-level definitions of some modules by name.
type definitions map[string]definition

type definition struct {
	at   source.Span
	uses []string // identifiers and operators, outside fairness conditions
	fair []string // those inside
}

// read adds the definitions of a module, unless an earlier module has their names. It ignores a file that is not one.
func (d definitions) read(f *source.File) {
	tree, err := syntax.Parse(f)
	if err != nil {
		return
	}
	for _, unit := range tree.Units {
		var name syntax.Ident
		switch u := unit.(type) {
		case *syntax.OperatorDef:
			name = u.Name
		case *syntax.FunctionDef:
			name = u.Name
		default:
			continue
		}
		if _, known := d[name.Name]; !known {
			d[name.Name] = newDefinition(name, unit)
		}
	}
}

func newDefinition(name syntax.Ident, unit syntax.Unit) definition {
	def := definition{at: name.Span}
	syntax.Shape(unit, func(used string) {
		if used != name.Name {
			def.uses = append(def.uses, used)
		}
	})
	syntax.NormalShape(unit, func(e syntax.Expr) syntax.Expr {
		if _, ok := e.(*syntax.Fairness); ok {
			syntax.Shape(e, func(used string) {
				if i := slices.Index(def.uses, used); i >= 0 {
					def.uses, def.fair = slices.Delete(def.uses, i, i+1), append(def.fair, used)
				}
			})
		}
		return e
	})
	return def
}

// reach returns some names and every name that their definitions use, directly or not. Nearer ones come first.
func (d definitions) reach(roots ...string) (names []string) {
	seen := map[string]bool{}
	add := func(list []string) {
		for _, name := range list {
			if !seen[name] {
				names, seen[name] = append(names, name), true
			}
		}
	}
	add(roots)
	for i := 0; i < len(names); i++ {
		add(d[names[i]].uses)
	}
	return names
}

func changesState(used string) bool { return used == "'" || used == "UNCHANGED" }

// unused returns the outermost actions that the roots do not reach, unless the roots did not
// reach them before either. A fairness condition takes no step, so it does not count as a use.
func (d definitions) unused(before definitions, roots []string) []string {
	var fair, idle, inner []string
	for _, def := range d {
		fair = append(fair, def.fair...)
	}
	used, wasUsed, fair := d.reach(roots...), before.reach(roots...), d.reach(fair...)
	for _, name := range slices.Sorted(maps.Keys(d)) {
		_, existed := before[name]
		groupsFairActions := slices.Contains(fair, name) && !slices.ContainsFunc(d[name].uses, changesState)
		if (slices.Contains(wasUsed, name) || !existed && !groupsFairActions) &&
			!slices.Contains(used, name) && slices.ContainsFunc(d.reach(name), changesState) {
			idle, inner = append(idle, name), append(inner, d[name].uses...)
		}
	}
	return slices.DeleteFunc(idle, func(name string) bool { return slices.Contains(inner, name) })
}

// configWord matches a comment or a name in a configuration.
var configWord = regexp.MustCompile(`\\\*.*|(?s:\(\*.*?\*\))|\w+`)

// editedActions returns the unused and the added actions. A rewritten action counts as added.
func (s *Spec) editedActions(originals, properties []string) (e transition.Edits) {
	now, before := definitions{}, definitions{}
	for _, path := range originals {
		before.readPath(path)
	}
	roots := slices.Clone(properties)
	for _, f := range s.resolved.Sources {
		if f.Module == "" {
			roots = append(roots, configWord.FindAllString(f.File.Text, -1)...)
		} else {
			now.read(f.File)
		}
	}
	for _, c := range s.resolved.Constants {
		roots = append(roots, configWord.FindString(c.Text))
	}
	for _, name := range now.unused(before, roots) {
		e.Unused = append(e.Unused, transition.Edit{Name: name, At: rangeOf(now[name].at)})
	}
	for _, action := range s.rules {
		if was, existed := before[action.Name]; !existed || !slices.Equal(was.uses, now[action.Name].uses) {
			e.Added = append(e.Added, action.Name)
		}
	}
	return e
}
