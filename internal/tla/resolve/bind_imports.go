package resolve

import (
	"slices"

	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
)

// An instance is an INSTANCE statement.
type instance struct {
	number int32 // see ir.Instance.Statement
	span   source.Span
	prefix string // "I!", or empty for an unnamed instance
	params []*symbol
	module *module
	// substitutes maps the declarations of module to symbols that are visible at
	// the statement. It omits a declaration that is substituted for itself.
	substitutes map[*symbol]*symbol
}

// affects reports whether the instance substitutes a declaration that m can see.
func (in *instance) affects(m *module) bool {
	for declared := range in.substitutes {
		if m.sees(declared) {
			return true
		}
	}
	return false
}

// sees reports whether the definitions of m can use a constant or variable.
func (m *module) sees(declared *symbol) bool {
	return m.scope.lookup(declared.name) == declared || slices.Contains(m.declared, declared)
}

// findModule returns a nested or top-level module, and adds the latter to imports.
func (b *binder) findModule(name syntax.Ident, imports *[]string) *module {
	if s := b.scope.lookup(moduleKey(name.Name)); s != nil {
		return s.module
	}
	if !slices.Contains(*imports, name.Name) {
		*imports = append(*imports, name.Name)
	}
	if b.module.library {
		return b.loader.loadLibrary(name.Name)
	}
	return b.loader.load(name)
}

func (b *binder) extend(name syntax.Ident) {
	m := b.findModule(name, &b.top.extends)
	for s := range m.scope.all() {
		if !s.local {
			b.merge(name.Span, s, m.exportStrength(s))
		}
	}
	b.module.declared = union(b.module.declared, m.declared)
	b.module.assumptions = union(b.module.assumptions, m.assumptions)
}

// union returns a followed by the elements of b that a lacks. It modifies neither.
func union[T comparable](a, b []T) []T {
	if len(a) == 0 {
		return slices.Clip(b)
	}
	result := slices.Clip(a)
	for _, x := range b {
		if !slices.Contains(a, x) {
			result = append(result, x)
		}
	}
	return result
}

// merge adds an imported symbol to the scope. As in SANY, the first of two
// compatible definitions with the same name is used.
func (b *binder) merge(at source.Span, s *symbol, held strength) {
	if b.loader.imported++; b.loader.imported > maxImportedNames {
		panic(source.Errorf(source.Limit, at, "the modules import more than %d names", maxImportedNames).
			WithRemedy("mark the instances that other modules do not need as LOCAL"))
	}
	old, oldHeld := b.scope.find(s.name)
	if old == nil || oldHeld == retired && held != retired {
		b.scope.put(s, held)
		return
	}
	first, second := old.origin(), s.origin()
	compatible := old.kind == s.kind && len(old.params) == len(s.params)
	copied := first != second && first.module.name == second.module.name && first.module.library != second.module.library
	switch {
	case old == s || first == second && !old.substituted() && !s.substituted():
		if b.scope.symbols[s.name] == nil || old.local && !s.local {
			b.scope.put(s, held)
		}
	case copied:
		if first.module.library {
			b.scope.put(s, held)
		}
	case oldHeld == weak && held == firm && (second.shadows || !compatible):
		b.scope.put(s, firm)
	case held > oldHeld:
	case old.kind != s.kind || !compatible && s.via != nil && s.module == b.module:
		panic(semanticError(at, "the imported name %s is already defined", s.name).
			WithNote(first.span, "the earlier definition").WithNote(second.span, "the imported definition"))
	default:
		b.loader.warn(at, "the imported name %s is ignored, because it is already defined at %s", s.name, old.span)
	}
}

// substituted reports whether an instance changes the meaning of an imported definition.
func (s *symbol) substituted() bool {
	return s.target != nil && (len(s.via.params) > 0 || s.via.affects(s.origin().module) || s.target.substituted())
}

func (b *binder) instance(u *syntax.Instance) {
	in := &instance{span: u.Span, module: b.findModule(u.Module, &b.top.instantiates)}
	b.loader.instances++
	in.number = b.loader.instances
	b.push()
	in.params = b.parameters(u.Params...)
	in.substitutes = b.substitutes(u, in.module)
	b.pop()
	if u.Name.Name != "" {
		in.prefix = u.Name.Name + "!"
		s := b.define(b.newSymbol(instanceSymbol, u.Name))
		s.params, s.local = in.params, u.Local
	}
	if b.let == nil {
		b.module.instances = append(b.module.instances, in)
	}
	for target := range in.module.scope.all() {
		if target.local || target.kind != definitionSymbol && target.kind != instanceSymbol {
			continue
		}
		// SANY shares a definition that needs no substitution, so an override in
		// the configuration applies in both modules.
		s := target
		if in.prefix != "" || u.Local || len(in.module.declared) > 0 && len(target.module.declared) > 0 {
			s = in.wrap(target, b.module, b.let)
			s.local = u.Local
		}
		held := firm
		if in.prefix == "" {
			held = in.module.exportStrength(target)
		}
		b.merge(u.Span, s, held)
	}
}

// wrap returns the symbol under which the instance imports target.
func (in *instance) wrap(target *symbol, importer *module, let *scope) *symbol {
	s := &symbol{
		kind: target.kind, name: in.prefix + target.name, span: in.span, extent: target.extent,
		module: importer, let: let, params: target.params, via: in, target: target,
	}
	if len(in.params) > 0 {
		s.params = slices.Concat(in.params, target.params)
		s.body = &term{op: instanceOp, span: s.extent, symbol: s, args: references(s.extent, target.params)}
	}
	return s
}

func (b *binder) substitutes(u *syntax.Instance, m *module) map[*symbol]*symbol {
	explicit := map[string]syntax.Expr{}
	for _, with := range u.With {
		name := with.Name.Name
		if s := m.scope.symbols[name]; s == nil || !s.isDeclared() {
			panic(semanticError(with.Name.Span, "module %s has no constant or variable %s", m.name, name).
				WithSpelling(suggestion(name, namesOf(m.declared))))
		}
		if explicit[name] != nil {
			panic(semanticError(with.Name.Span, "%s is substituted twice", name))
		}
		explicit[name] = with.Value
	}
	substitutes := map[*symbol]*symbol{}
	for _, declared := range m.declared {
		value := explicit[declared.name]
		if value == nil {
			if b.scope.lookup(declared.name) == nil {
				panic(semanticError(u.Module.Span, "the instance of %s has no substitution for %s", m.name, declared.name).
					WithNote(declared.span, "the declaration").
					WithRemedy("add WITH %s <- ..., or define %[1]s before the instance", declared.name))
			}
			value = &syntax.Apply{Span: u.Span, Op: syntax.Ident{Span: u.Span, Name: declared.name}}
		}
		if s := asSymbol(declared.name, b.argument(value, len(declared.params)), b.module); s != declared {
			substitutes[declared] = s
		}
	}
	return substitutes
}

func namesOf(symbols []*symbol) []string {
	names := make([]string, len(symbols))
	for i, s := range symbols {
		names[i] = s.name
	}
	return names
}
