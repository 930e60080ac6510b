package resolve

import (
	"slices"
	"strings"

	"mc/internal/tla/config"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
	"mc/model/transition"
)

// A modelBuilder lowers the formulas that a configuration names.
type modelBuilder struct {
	*lowerer
	loader  *loader
	module  *module
	cfg     *config.Config
	spec    *ir.Spec
	ignored []syntax.Ident // names that are assigned but not declared
}

func buildModel(root *module, cfg *config.Config, l *loader) (*ir.Spec, Scope) {
	spec := &ir.Spec{Name: root.name, CheckDeadlock: cfg.CheckDeadlock}
	b := &modelBuilder{lowerer: newLowerer(&overrides{}), loader: l, module: root, cfg: cfg, spec: spec}
	b.declareVariables()
	b.assign()
	scope := Scope{model: &sharedModel{modelBuilder: b}}
	if !l.DefinitionsOnly {
		b.formulas(scope)
	}
	spec.Abstract = b.abstractions.assignable(len(spec.Variables))
	spec.ModelValues = distinct(spec.ModelValues)
	spec.Names = distinct(slices.Concat(cfg.Words(), internedNames(root.name, l.modules), b.texts))
	return spec, scope
}

func (b *modelBuilder) formulas(scope Scope) {
	spec, root, cfg, l := b.spec, b.module, b.cfg, b.loader
	// TLC checks the assumptions of extended modules, but not those of instances.
	for _, s := range root.assumptions {
		spec.Assumptions = append(spec.Assumptions, ir.Formula{Name: s.name, Span: s.extent, Expr: b.formula(s.body, b.root)})
	}
	b.selectChecks(l.Check)
	spec.Invariants = b.section("INVARIANT", ir.StateLevel, cfg.Invariants...)
	spec.Properties = b.section("PROPERTY", ir.TemporalLevel, cfg.Properties...)
	// In the other sections, TLC fails only when it evaluates a misplaced prime.
	spec.Constraints = b.section("CONSTRAINT", ir.ActionLevel, cfg.Constraints...)
	spec.ActionConstraints = b.section("ACTION_CONSTRAINT", ir.ActionLevel, cfg.ActionConstraints...)
	spec.Symmetry = b.optional("SYMMETRY", ir.ConstantLevel, cfg.Symmetry)
	spec.View = b.optional("VIEW", ir.ActionLevel, cfg.View)
	spec.Alias = b.alias()
	b.behavior()
	b.replaceInit(scope)
	spec.Predicates = scope.predicates(l.Predicates)
	spec.Postconditions = b.section("POSTCONDITION", ir.ActionLevel, cfg.Postconditions...)
	spec.Possible = b.section("_POSSIBLE", ir.ActionLevel, cfg.Possible...)
	spec.Periodic = b.optional("_PERIODIC", ir.ActionLevel, cfg.Periodic)
	b.dropUnsupported()
}

// alias returns the ALIAS, or nil. An alias cannot change a verdict, so one that names no usable definition is only a warning.
func (b *modelBuilder) alias() *ir.Formula {
	name := b.cfg.Alias
	if name.Name == "" {
		return nil
	}
	switch s := b.module.scope.lookup(syntax.Canonical(name.Name)); {
	case s == nil:
		b.loader.warn(name.Span, "ALIAS %s is ignored, because module %s does not define it; traces show the variables", name.Name, b.module.name)
	case len(s.params) > 0:
		b.loader.warn(name.Span, "ALIAS %s is ignored, because it takes %s; traces show the variables", name.Name, arguments(len(s.params)))
	default:
		return b.optional("ALIAS", ir.ActionLevel, name)
	}
	return nil
}

func (b *modelBuilder) declareVariables() {
	for i, s := range variableOrder(b.module) {
		b.variables[s.name] = &ir.Variable{Name: s.name, Index: i, Span: s.span}
		b.spec.Variables = append(b.spec.Variables, b.variables[s.name])
	}
	for s := range b.module.scope.all() {
		if s.kind == variableSymbol {
			b.spec.Declared = append(b.spec.Declared, b.variables[s.name])
		}
	}
}

// named returns the use of a definition that the configuration names.
func (b *modelBuilder) named(keyword string, name syntax.Ident) *term {
	if b.module.scope.lookup(syntax.Canonical(name.Name)) == nil {
		d := b.notDefined(b.module, name)
		d.Cause, d.Name = transition.UndefinedCheck, strings.ToLower(keyword)+" "+name.Name
		panic(d)
	}
	s := b.lookup(b.module, name)
	if len(s.params) > 0 {
		panic(configError(name.Span, "%s needs a definition without parameters, but %s takes %s", keyword, s.name, arguments(len(s.params))))
	}
	if at := b.meaning(s, b.root).symbol.extent; at.IsValid() {
		return call(at, s)
	}
	return call(name.Span, s)
}

func (b *modelBuilder) section(keyword string, limit ir.Level, names ...syntax.Ident) []ir.Formula {
	var formulas []ir.Formula
	seen := map[string]bool{}
	for _, name := range names {
		if seen[name.Name] {
			continue
		}
		seen[name.Name] = true
		e := b.formula(b.named(keyword, name), b.root)
		if e.Level > limit {
			d := withCause(configError(name.Span, "%s is %s, which %s does not accept", name.Name, levelPhrases[e.Level], keyword), e)
			switch {
			case keyword == "INIT" || keyword == "NEXT":
				d.WithRemedy("use SPECIFICATION for a formula such as Init /\\ [][Next]_vars")
			case keyword == "INVARIANT" && e.Level == ir.ActionLevel:
				d.WithRemedy("remove the primes, or check [][%s]_vars as a PROPERTY", name.Name)
			case keyword == "INVARIANT":
				d.WithRemedy("list it under PROPERTY")
			}
			if keyword == "INVARIANT" {
				d.Cause = transition.InvariantLevel
			}
			panic(d)
		}
		formulas = append(formulas, ir.Formula{Name: name.Name, Span: e.Span, Use: name.Span, Expr: e})
	}
	return formulas
}

func (b *modelBuilder) optional(keyword string, limit ir.Level, name syntax.Ident) *ir.Formula {
	if name.Name == "" {
		return nil
	}
	return &b.section(keyword, limit, name)[0]
}

// dropUnsupported refuses _RL_REWARD. Any other unsupported construct is an error only if a
// check evaluates it. An ALIAS cannot change the verdict, so it is dropped instead.
func (b *modelBuilder) dropUnsupported() {
	if name := b.cfg.Reward; name.Name != "" {
		panic(source.Errorf(source.Unsupported, name.Span, "_RL_REWARD is not supported").
			WithRemedy("remove it from the configuration to check the rest of the model"))
	}
	if alias := b.spec.Alias; alias != nil {
		if e := findUnsupported(alias.Expr); e != nil {
			b.loader.warn(e.Span, "ALIAS %s is ignored, because %s is not supported", alias.Name, e.Text)
			b.spec.Alias = nil
		}
	}
}

func findUnsupported(formula *ir.Expr) (found *ir.Expr) {
	ir.Walk(formula, func(e *ir.Expr) bool {
		if found == nil && e.Op == ir.Unsupported {
			found = e
		}
		return found == nil
	})
	return found
}
