package resolve

// This file compares two translations of a PlusCal algorithm.

import (
	"slices"
	"strings"

	"mc/internal/tla/pluscal"
	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
)

// compareTranslations is a pluscal.Comparer that compares syntax trees.
func compareTranslations(stored, fresh string) string {
	if stored == fresh {
		return ""
	}
	old, oldErr := parseTranslation(stored)
	current, err := parseTranslation(fresh)
	switch {
	case oldErr != nil && err != nil && slices.Equal(strings.Fields(stored), strings.Fields(fresh)):
		return "" // The loader reports the error.
	case oldErr != nil:
		return "the PlusCal translation is not valid TLA+"
	case err != nil:
		return "an expression in the PlusCal algorithm is not valid TLA+"
	}
	for i := range max(len(old), len(current)) {
		if i < min(len(old), len(current)) && old[i].shape == current[i].shape {
			continue
		}
		statements := current
		if i >= len(current) {
			statements = old
		}
		if name := statements[i].name; name != "" {
			return "the PlusCal algorithm and its translation differ at " + name
		}
		return "the PlusCal algorithm and its translation declare different variables"
	}
	return ""
}

// statement is a top-level statement of a translation.
type statement struct {
	name  string // empty for a declaration of variables
	shape string
}

// parseTranslation returns the statements of a translation, in a form that is the same
// for all versions of pcal.trans.
func parseTranslation(text string) (statements []statement, err error) {
	tree, err := syntax.Parse(source.NewFile("", []byte("---- MODULE M ----\n"+text+"\n====")))
	if err != nil {
		return nil, err
	}
	var terminating syntax.Expr // Before version 1.9, this definition was a part of Next.
	normalize := func(e syntax.Expr) syntax.Expr {
		switch e := e.(type) {
		case *syntax.String:
			if strings.HasPrefix(e.Value, pluscal.AssertionFailure) { // The line number moves with every edit above the algorithm.
				return &syntax.String{Value: pluscal.AssertionFailure}
			}
		case *syntax.Apply:
			if nameIn(e) == "Terminating" && terminating != nil {
				return terminating
			}
			if e.Op.Name == "UNCHANGED" && len(e.Args) == 1 && nameIn(e.Args[0]) != "" { // Versions differ in which form they use.
				primed := &syntax.Apply{Op: syntax.Ident{Name: "'"}, Args: e.Args}
				return &syntax.Apply{Op: syntax.Ident{Name: "="}, Args: []syntax.Expr{primed, e.Args[0]}}
			}
		}
		return e
	}
	for _, unit := range tree.Units {
		name, _, _ := strings.Cut(unit.Where().Summary(40), " ")
		switch u := unit.(type) {
		case *syntax.Constants:
			name = ""
		case *syntax.Variables: // Before version 1.12, pc came last.
			name = ""
			slices.SortFunc(u.Names, func(a, b syntax.Ident) int { return strings.Compare(a.Name, b.Name) })
		case *syntax.FunctionDef:
			name = u.Name.Name
		case *syntax.OperatorDef:
			name = u.Name.Name
			if vars, ok := u.Body.(*syntax.Tuple); ok && name == "vars" {
				name = ""
				slices.SortStableFunc(vars.Elems, func(a, b syntax.Expr) int { return strings.Compare(nameIn(a), nameIn(b)) })
			}
			if name == "Terminating" && terminating == nil && isGeneratedTerminating(u) {
				terminating = u.Body
				continue
			}
		}
		statements = append(statements, statement{name, syntax.NormalShape(unit, normalize)})
	}
	return statements, nil
}

// isGeneratedTerminating reports whether a definition is the one that the translator writes.
func isGeneratedTerminating(def *syntax.OperatorDef) bool {
	var names []string
	syntax.Shape(def.Body, func(name string) { names = append(names, name) })
	return len(def.Params) == 0 && slices.Contains(names, "vars") && !slices.Contains(names, def.Name.Name)
}

// nameIn returns the name that an expression consists of, or "".
func nameIn(e syntax.Expr) string {
	if a, ok := e.(*syntax.Apply); ok && len(a.Args) == 0 {
		return a.Op.Name
	}
	return ""
}
