package tla

// This file compares the definitions of a specification with those of the modules that it was copied from.

import (
	"maps"
	"slices"
	"strings"
	"unicode"

	"mc/internal/core"
	"mc/model/tla/internal/source"
	"mc/model/tla/internal/syntax"
)

// definitions holds the top-level definitions of some modules by name.
type definitions map[string]definition

type definition struct {
	at    source.Span
	shape string
	uses  []string // identifiers and operators
}

// read adds the definitions of a module. It ignores a file that is not one.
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
		def := definition{at: name.Span}
		def.shape = syntax.Shape(unit, func(used string) {
			if used != name.Name {
				def.uses = append(def.uses, used)
			}
		})
		d[name.Name] = def
	}
}

// reach returns a name and every name that its definition uses, directly or not. Nearer ones come first.
func (d definitions) reach(name string) []string {
	names, seen := []string{name}, map[string]bool{name: true}
	for i := 0; i < len(names); i++ {
		for _, used := range d[names[i]].uses {
			if !seen[used] {
				names, seen[used] = append(names, used), true
			}
		}
	}
	return names
}

// used returns the names that some definition uses.
func (d definitions) used() map[string]bool {
	names := map[string]bool{}
	for _, def := range d {
		for _, name := range def.uses {
			names[name] = true
		}
	}
	return names
}

func (d definitions) isAction(name string) bool {
	return slices.ContainsFunc(d.reach(name), func(used string) bool { return used == "'" || used == "UNCHANGED" })
}

// edits implements [core.Source.Edits].
func (s *Spec) edits(originalOf func(file string) string, properties []string) (e core.Edits) {
	now, before := definitions{}, definitions{}
	var configured []string
	for _, f := range s.resolved.Sources {
		if f.Module == "" {
			configured = strings.FieldsFunc(f.File.Text, func(r rune) bool { return r != '_' && !unicode.IsLetter(r) && !unicode.IsDigit(r) })
			continue
		}
		original, err := source.ReadFile(originalOf(f.Path))
		if err != nil {
			original = f.File
		}
		now.read(f.File)
		before.read(original)
	}
	locate := func(name, of string) core.Edit { return core.Edit{Name: name, Of: of, At: rangeOf(now[name].at)} }
	for _, property := range properties {
		names := now.reach(property)
		i := slices.IndexFunc(names, func(name string) bool { return now[name].shape != before[name].shape && now[name].shape != "" })
		if _, existed := before[property]; existed && i >= 0 {
			e.Redefined = append(e.Redefined, locate(names[i], property))
		}
	}
	used, wasUsed := now.used(), before.used()
	for _, name := range slices.Concat(configured, properties) {
		used[name] = true
	}
	for _, name := range slices.Sorted(maps.Keys(now)) {
		_, existed := before[name]
		if !used[name] && (wasUsed[name] || !existed) && now.isAction(name) {
			e.Unused = append(e.Unused, locate(name, ""))
		}
	}
	return e
}
