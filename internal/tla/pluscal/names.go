package pluscal

import (
	"fmt"
	"slices"
	"strconv"
)

// nameKind is the kind of thing that a name denotes. When two things have the
// same name, the one of the earlier kind is renamed. A global variable is never renamed.
type nameKind uint8

const (
	globalName nameKind = iota
	labelName
	procedureName
	processName
	processVarName
	procedureVarName
	parameterName
)

func (k nameKind) String() string {
	return [...]string{"Global variable", "Label", "Procedure", "Process", "Process variable", "Procedure variable", "Parameter"}[k]
}

// declaration is a name that the translation declares or defines.
type declaration struct {
	kind  nameKind
	name  *string // the name in the syntax tree
	owner *unit   // nil for a global name
	pos   Pos
}

// scope maps the names that a unit declares to their names in the translation.
type scope struct{ variables, labels map[string]string }

// declarations lists the names of an algorithm, and fails if one is declared twice.
func declarations(a *algorithm) []declaration {
	var all []declaration
	type key struct {
		kind  nameKind
		owner *unit
		name  string
	}
	seen := map[key]bool{{name: "pc"}: true, {name: "stack"}: len(a.procedures) > 0}
	declare := func(kind nameKind, name *string, owner *unit, pos Pos) {
		k := key{kind, owner, *name}
		if kind >= processVarName {
			k.kind = globalName
		}
		if seen[k] || k.kind == globalName && seen[key{name: *name}] {
			if k.kind == globalName && (*name == "pc" || *name == "stack") {
				failAt(pos, "the translation uses the variable %s; choose another name", *name)
			}
			failAt(pos, "the name %s is already declared; choose another name", *name)
		}
		if len(all) == maxNames {
			failAt(pos, "the algorithm has more than %d variables, labels, procedures and processes; split it", maxNames)
		}
		seen[k] = true
		all = append(all, declaration{kind, name, owner, pos})
	}
	for _, v := range a.globals {
		declare(globalName, &v.name, nil, v.pos)
	}
	for _, u := range a.units() {
		localKind := processVarName
		if u.isProcedure {
			declare(procedureName, &u.name, nil, u.pos)
			localKind = procedureVarName
		} else if u != a.main {
			declare(processName, &u.name, nil, u.pos)
		}
		for _, v := range u.locals {
			declare(localKind, &v.name, u, v.pos)
		}
		for _, v := range u.params {
			declare(parameterName, &v.name, u, v.pos)
		}
		u.body.walk(func(s *stmt) {
			if s.label != "" {
				declare(labelName, &s.label, u, s.at.Pos)
			}
		})
	}
	return all
}

// rename makes all names distinct, because the translation has a single
// namespace. It returns a comment for each name that it changed.
func rename(a *algorithm, b *budget) (comments []string) {
	all := declarations(a)
	uses := map[string]int{"pc": 1}
	if len(a.procedures) > 0 {
		uses["stack"] = 1
	}
	scopes, ownerNames := map[*unit]scope{}, map[*unit]string{}
	for _, u := range a.units() {
		scopes[u], ownerNames[u] = scope{map[string]string{}, map[string]string{}}, u.name
	}
	for _, d := range all {
		uses[*d.name]++
	}
	slices.SortStableFunc(all, func(x, y declaration) int { return int(x.kind) - int(y.kind) })
	for _, d := range all {
		old, owner := *d.name, ownerNames[d.owner]
		if d.kind != globalName && uses[old] > 1 {
			if d.kind == procedureName {
				failAt(d.pos, "the procedure %s has the same name as a variable or process; rename one of them", old)
			}
			// Append "_", then the owner's name letter by letter, then digits.
			*d.name += "_"
			for i := 0; uses[*d.name] > 0; i++ {
				if i < len(owner) {
					*d.name += owner[i : i+1]
				} else {
					*d.name += strconv.Itoa(int(d.kind))
				}
				b.spend(1, Place{Pos: d.pos})
			}
			uses[old]--
			uses[*d.name]++
			of := ""
			if owner != "" && d.owner.isProcedure {
				of = " of procedure " + owner
			} else if owner != "" {
				of = " of process " + owner
			}
			comments = append(comments, fmt.Sprintf(`\* %v %s%s at line %d col %d changed to %s`, d.kind, old, of, d.pos.Line, d.pos.Col, *d.name))
		}
		if d.kind == labelName {
			scopes[d.owner].labels[old] = *d.name
		} else if d.owner != nil {
			scopes[d.owner].variables[old] = *d.name
		}
	}
	for _, u := range a.units() {
		scopes[u].apply(u)
	}
	return comments
}

// apply updates the uses of a unit's names, and checks the targets of its goto statements.
func (sc scope) apply(u *unit) {
	renamed := func(e expr) expr {
		return e.substitute(func(t item) expr {
			if name, ok := sc.variables[t.text]; ok {
				return t.withText(name)
			}
			return nil
		})
	}
	for _, v := range u.frame() {
		v.value = renamed(v.value)
	}
	for _, labels := range [][]string{u.plus, u.minus} {
		for i := range labels {
			labels[i] = sc.labels[labels[i]]
		}
	}
	u.body.walk(func(s *stmt) {
		s.mapExprs(renamed)
		for i, a := range s.assigns {
			if name, ok := sc.variables[a.name]; ok {
				s.assigns[i].name = name
			}
		}
		if name, ok := sc.labels[s.target]; ok {
			s.target = name
		} else if s.target != "" && s.target != "Done" && s.target != "Error" {
			fail(s.at, "there is no label %s in this process or procedure", s.target)
		}
	})
}
