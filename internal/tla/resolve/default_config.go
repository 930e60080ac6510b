package resolve

import (
	"mc/internal/tla/config"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"slices"
)

// defaultConfig returns the configuration of a module that has no .cfg file, or nil. A module
// has one if it contains an algorithm, or if the options set its constants or name its properties.
func (l *loader) defaultConfig(root *module) *config.Config {
	defines := func(name string) bool {
		s := root.scope.symbols[name]
		return s != nil && s.kind == definitionSymbol && len(s.params) == 0
	}
	a, isAlgorithm := l.algorithms[l.rootFile]
	text := "SPECIFICATION Spec"
	switch {
	case l.RequireConfig:
		return nil
	case isAlgorithm && a.Termination:
		text += " PROPERTY Termination"
	case isAlgorithm:
	case len(l.Set) == 0 && l.Check == nil && l.Predicates == nil:
		return nil
	case defines("Spec"):
	case defines("Init") && defines("Next"):
		text = "INIT Init NEXT Next"
	default:
		return nil
	}
	l.configMissing = true
	return must(config.Parse(source.NewFile(withoutExtension(l.Module)+".cfg", []byte(text))))
}

// reportMissingConfig reports whether a model has nothing to check because its configuration is missing.
// If the module has assertions or the option termination, the absence is only a warning.
func (l *loader) reportMissingConfig(spec *ir.Spec) bool {
	if !l.configMissing || l.Check != nil || l.Predicates != nil || l.DefinitionsOnly {
		return false
	}
	isAssertion := func(e *ir.Expr) bool { return e.Op == ir.Builtin && e.Text == "TLC!Assert" }
	if spec.Properties == nil && !slices.ContainsFunc(spec.Formulas(), func(f ir.Formula) bool { return ir.Contains(f.Expr, isAssertion) }) {
		return true
	}
	l.warn(source.Span{}, "%s.cfg does not exist, so mc checks no invariant. Name the properties to check, or create the file with lines such as SPECIFICATION Spec and INVARIANT TypeOK",
		withoutExtension(l.Module))
	return false
}
