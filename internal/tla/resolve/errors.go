package resolve

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/tla/pluscal"
	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
	"mc/model"
	"mc/model/transition"
)

// must passes the Diagnostic of a parser on to source.Catch.
func must[T any](result T, err error) T {
	if err != nil {
		panic(err)
	}
	return result
}

func semanticError(at source.Span, format string, args ...any) *source.Diagnostic {
	return source.Errorf(source.Semantic, at, format, args...)
}

func configError(at source.Span, format string, args ...any) *source.Diagnostic {
	return source.Errorf(source.Configuration, at, format, args...)
}

func arguments(n int) string {
	switch n {
	case 0:
		return "no arguments"
	case 1:
		return "1 argument"
	}
	return fmt.Sprintf("%d arguments", n)
}

// suggestion returns a remedy for a misspelled name, or "".
func suggestion(name string, known []string) string {
	const longest = 100 // the comparison takes quadratic time
	if len(name) > longest {
		return ""
	}
	if i := slices.IndexFunc(known, func(k string) bool { return k != name && strings.EqualFold(k, name) }); i >= 0 {
		return fmt.Sprintf("did you mean %q?", known[i])
	}
	return strings.TrimPrefix(model.DidYouMean(name, known), ", ")
}

// localDefinition returns a LOCAL definition of name in any loaded module, or nil.
func (l *loader) localDefinition(name string) *symbol {
	for _, m := range l.bound {
		if s := m.scope.symbols[name]; s != nil && s.local && s.target == nil {
			return s
		}
	}
	return nil
}

// undefined explains why a name is not in scope.
func (b *binder) undefined(name syntax.Ident) *source.Diagnostic {
	d := semanticError(name.Span, "%s is not defined", name.Name)
	d.Cause, d.Name, d.Subject = transition.UndefinedName, name.Name, name.Name
	if name.Name == "-." {
		d.Message = "unary minus is not defined"
	}
	if remedy := syntax.BooleanRemedy(name.Name); remedy != "" {
		return d.WithRemedy("%s", remedy)
	}
	if slices.Contains(b.defining, name.Name) {
		return d.WithRemedy("to use %s in its own definition, declare it with RECURSIVE first", name.Name)
	}
	if later := findOperator(b.module.tree, name.Name); later != nil {
		return d.WithNote(later.Name.Span, "the definition comes later").WithRemedy("move the definition before its first use")
	}
	if later := findVariable(b.module.tree, name.Name); later != nil && len(b.loader.algorithms) > 0 {
		return d.WithRemedy("move this below the algorithm and its translation, or into the algorithm's define block")
	} else if later != nil {
		return d.WithNote(later.Span, "the declaration comes later").WithRemedy("move the declaration before its first use")
	}
	if s := b.loader.localDefinition(name.Name); s != nil {
		return d.WithNote(s.span, "the definition in module %s is LOCAL", s.module.name)
	}
	for _, library := range slices.Concat(standardModules, []string{"Functions", "FiniteSetsExt", "SequencesExt"}) {
		if def := findOperator(parseLibrary(library), name.Name); def != nil && !def.Local {
			d.Subject = moduleKey(library)
			return d.WithRemedy("add %s to EXTENDS", library)
		}
	}
	if hint := pluscal.MarkerHint(b.module.tree.Text()); hint != "" {
		d.Subject = hint
		return d.WithRemedy("%s", hint)
	}
	return d.WithSpelling(suggestion(name.Name, b.scope.names()))
}

func findVariable(tree *syntax.Module, name string) *syntax.Ident {
	for _, unit := range tree.Units {
		if v, ok := unit.(*syntax.Variables); ok {
			if i := slices.IndexFunc(v.Names, func(id syntax.Ident) bool { return id.Name == name }); i >= 0 {
				return &v.Names[i]
			}
		}
	}
	return nil
}

func findOperator(tree *syntax.Module, name string) *syntax.OperatorDef {
	for _, unit := range tree.Units {
		if def, ok := unit.(*syntax.OperatorDef); ok && def.Name.Name == name {
			return def
		}
	}
	return nil
}
