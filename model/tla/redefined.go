package tla

// This file finds the properties to which two configurations give different meanings.

import (
	"strings"

	"mc/model/tla/internal/ir"
	"mc/model/tla/internal/syntax"
)

// redefined implements [core.Source.Redefined]. A formula is a name that has parameters or depends on
// the state. Any other name is a parameter of the model, such as a capacity.
func (s *Spec) redefined(recorded map[string]string) (property, formula string) {
	r, now := s.resolved, s.Constants()
	changed := map[string]func() ir.Level{}
	for key := range recorded {
		if now[key] == "" { // The name has its own definition again.
			changed[assignedName(key)] = func() ir.Level { return ir.ConstantLevel }
		}
	}
	for _, c := range r.Constants {
		if c.Text != recorded[c.Name] {
			changed[assignedName(c.Name)] = c.OwnLevel
		}
	}
	for _, p := range s.checkedFormulas() {
		ir.Walk(p.Expr, func(e *ir.Expr) bool {
			if e.Op == ir.Call && formula == "" {
				name := unqualified(e.Def)
				if ownLevel := changed[name]; ownLevel != nil && (len(e.Def.Params) > 0 || max(e.Def.Body.Level, ownLevel()) > ir.ConstantLevel) {
					formula = name
				}
			}
			return formula == ""
		})
		if formula != "" {
			return p.Name, formula
		}
	}
	return "", ""
}

// assignedName returns the name of an [ir.Constant] without its arguments and module.
func assignedName(key string) string {
	if i := strings.IndexAny(key, "(["); i > 0 {
		key = key[:i]
	}
	return syntax.Canonical(key)
}
