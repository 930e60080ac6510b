package resolve

import (
	"cmp"
	"slices"

	"mc/internal/tla/config"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
	"mc/model/transition"
)

// overrides maps symbols to the definitions that a configuration gives them.
// TLC has two kinds of override.
type overrides struct {
	// An override without a module applies to the uses of one symbol. It does not
	// apply to the symbols under which instances import that symbol.
	names map[*symbol]*symbol
	// An override with [Module] replaces a body, which those symbols share.
	bodies map[*symbol]*symbol
}

// assign applies the CONSTANT sections. As in TLC, the last assignment to a name
// wins, but a replacement wins over any value.
func (b *modelBuilder) assign() {
	b.names, b.bodies = map[*symbol]*symbol{}, map[*symbol]*symbol{}
	replaced := map[string]bool{}
	for _, a := range b.cfg.Constants {
		if a.Value == nil {
			replaced[qualifiedKey(a.Name.Name, a.Module)] = true
		}
	}
	for _, a := range b.cfg.Constants {
		b.recordModelValues(a.Args...)
		b.recordModelValues(a.Value)
		s, table := b.assigned(a)
		if s == nil || a.Value != nil && replaced[qualifiedKey(a.Name.Name, a.Module)] {
			continue
		}
		def := &symbol{name: s.name, span: a.Span, extent: a.Span, module: b.module, params: s.params}
		switch {
		case a.Value == nil && replaced[qualifiedKey(a.Replacement.Name, a.Module)]:
			panic(configError(a.Replacement.Span, "%s cannot be a replacement, because it is itself replaced", a.Replacement.Name))
		case a.Value == nil && (a.Replacement.Name == "TRUE" || a.Replacement.Name == "FALSE"): // for any parameters
			def.body = call(a.Replacement.Span, b.lookup(b.module, a.Replacement))
		case a.Value == nil:
			def.body = call(a.Replacement.Span, b.replacement(a, s), references(a.Span, s.params)...)
			def.extent, def.replaced = def.body.symbol.extent, true
			if b.loader.CyclicOverrides && s.kind == definitionSymbol {
				def.body.symbol.body.redirect(s, new(*s)) // No override applies to the copy.
			}
		case len(a.Args) > 0:
			def.body = addRow(table[s], a, s)
		default:
			def.body = literal(a.Value)
		}
		def.disabled = def.body.isFalse() && s.changesState(map[*symbol]bool{})
		table[s] = def
		b.recordConstant(a, s)
	}
	b.checkConstants()
}

// isFalse reports whether t is the literal FALSE.
func (t *term) isFalse() bool {
	if t.op == ir.Call && t.symbol.primitive {
		t = t.symbol.body
	}
	return t.op == ir.Bool && t.number == 0
}

// changesState reports whether the definition of s has a prime or UNCHANGED outside ENABLED, directly or not.
func (s *symbol) changesState(seen map[*symbol]bool) bool {
	if s == nil || seen[s] {
		return false
	}
	seen[s] = true
	var changes func(t *term) bool
	changes = func(t *term) bool {
		if t == nil {
			return false
		}
		op := t.op
		if t.symbol != nil && t.symbol.primitive {
			op = t.symbol.body.op
		}
		if op == ir.Prime || op == ir.Unchanged {
			return true
		}
		return op != ir.Enabled && (t.symbol.changesState(seen) || slices.ContainsFunc(t.args, changes))
	}
	return changes(s.body) || s.target.changesState(seen)
}

// redirect replaces the uses of one symbol in t, which may be nil, and in its local definitions.
func (t *term) redirect(from, to *symbol) {
	if t == nil {
		return
	}
	if t.symbol == from {
		t.symbol = to
	} else if t.op == ir.Lambda {
		t.symbol.body.redirect(from, to)
	}
	parts := slices.Concat(t.args, t.boundSets())
	for _, u := range t.updates {
		parts = append(append(parts, u.path...), u.value)
	}
	if t.op == ir.Let {
		for s := range t.let.all() {
			parts = append(parts, s.body)
		}
	}
	for _, part := range parts {
		part.redirect(from, to)
	}
}

// lookup returns the symbol that the configuration names, or fails.
func (b *modelBuilder) lookup(m *module, name syntax.Ident) *symbol {
	s := m.scope.lookup(syntax.Canonical(name.Name))
	if s == nil {
		panic(b.notDefined(m, name))
	}
	if s.kind == instanceSymbol {
		panic(configError(name.Span, "%s is an instance, not a definition", name.Name))
	}
	return s
}

func (b *modelBuilder) notDefined(m *module, name syntax.Ident) *source.Diagnostic {
	d := configError(name.Span, "%s is not defined in module %s", name.Name, m.name)
	if local := b.loader.localDefinition(name.Name); local != nil {
		return d.WithNote(local.span, "the definition in module %s is LOCAL", local.module.name).
			WithRemedy("remove LOCAL, or check that module directly")
	}
	return d.WithSpelling(suggestion(name.Name, m.scope.order))
}

func (s *symbol) assignable() bool {
	return s != nil && (s.kind == constantSymbol || s.kind == definitionSymbol)
}

// assigned returns the symbol on the left of a and the table for its override.
// It returns nil for a value that TLC ignores.
func (b *modelBuilder) assigned(a config.Assignment) (*symbol, map[*symbol]*symbol) {
	m, name := b.module, syntax.Canonical(a.Name.Name)
	if a.Module.Name != "" {
		m = cmp.Or(b.loader.modules[a.Module.Name], b.loader.loadLibrary(a.Module.Name))
		if m == nil {
			panic(configError(a.Module.Span, "the specification does not use module %s", a.Module.Name))
		}
	}
	s := m.scope.symbols[name]
	if s == nil && m.library { // TLC's library modules import Naturals and Sequences locally
		s = cmp.Or(b.loader.loadLibrary("Naturals").scope.symbols[name], b.loader.loadLibrary("Sequences").scope.symbols[name])
	}
	switch {
	case s.assignable() && a.Module.Name == "":
		return s, b.names
	case s != nil && s.kind == definitionSymbol:
		for s.target != nil && len(s.via.params) == 0 && (len(s.via.module.declared) == 0 || s.via.prefix == "" && len(s.target.module.declared) == 0) {
			s = s.target
		}
		return s, b.bodies
	case a.Value == nil:
		panic(configError(a.Name.Span, "%s cannot be replaced, because it is not a definition of module %s", b.lookup(m, a.Name).name, m.name))
	case a.Value.Kind != config.ModelValue || a.Value.Text != name: // v = v only introduces a model value
		if local := b.loader.localDefinition(name); local != nil && local.kind == definitionSymbol && !local.module.library && len(a.Args) == 0 {
			report := b.loader.refuseSlip
			if effectiveAssignment(b.cfg, qualifiedKey(name, syntax.Ident{Name: local.module.name})) >= 0 { // Another assignment reaches it.
				report = b.loader.warn
			}
			report(a.Name.Span, "the value for %[1]s is ignored, because its definition in module %[2]s is LOCAL; write %[1]s = [%[2]s] %[3]s",
				a.Name.Name, local.module.name, a.Value.String())
			break
		}
		if intended := b.intendedDefinition(m, a); intended != "" {
			b.loader.refuseSlip(a.Name.Span, "module %s has no constant or definition %s; did you mean %q?", m.name, a.Name.Name, intended)
			break
		}
		b.loader.warn(a.Name.Span, "the value for %s is ignored, because module %s has no such constant or definition", a.Name.Name, m.name)
	}
	b.ignored = append(b.ignored, a.Name)
	return nil, nil
}

func (b *modelBuilder) replacement(a config.Assignment, replaced *symbol) *symbol {
	s := b.lookup(b.module, a.Replacement)
	switch {
	case s.kind == variableSymbol:
		panic(configError(a.Replacement.Span, "the variable %s cannot be a replacement", s.name))
	case len(s.params) != len(replaced.params):
		panic(configError(a.Span, "%s takes %s, but its replacement %s takes %s", replaced.name, arguments(len(replaced.params)), s.name, arguments(len(s.params))))
	case !sameSignature(s, replaced):
		panic(configError(a.Span, "%s and its replacement %s have different operator parameters", replaced.name, s.name))
	}
	return s
}

// addRow adds F(x, y) = v to the CASE that the earlier rows of the operator form.
func addRow(earlier *symbol, a config.Assignment, s *symbol) *term {
	if len(a.Args) != len(s.params) {
		panic(configError(a.Span, "%s takes %s, but is given %d", s.name, arguments(len(s.params)), len(a.Args)))
	}
	if !s.firstOrder() {
		panic(configError(a.Span, "%s has an operator as a parameter", s.name).WithRemedy("replace it with <-"))
	}
	rows := &term{op: ir.Case, span: a.Span}
	if earlier != nil && earlier.body.op == ir.Case {
		rows = earlier.body
	}
	guard := &term{op: ir.And, span: a.Span}
	for i, arg := range a.Args {
		guard.args = append(guard.args, &term{op: ir.Eq, span: arg.Span, args: []*term{call(arg.Span, s.params[i]), literal(arg)}})
	}
	rows.args = append(rows.args, guard, literal(a.Value))
	return rows
}

func literal(v *config.Value) *term {
	ops := [...]ir.Op{config.Int: ir.Int, config.Bool: ir.Bool, config.String: ir.String, config.ModelValue: ir.ModelValue, config.Set: ir.SetEnum}
	t := &term{op: ops[v.Kind], span: v.Span, number: v.Int, text: v.Text}
	if v.Bool {
		t.number = 1
	}
	for _, element := range v.Elems {
		t.args = append(t.args, literal(element))
	}
	return t
}

func (b *modelBuilder) recordModelValues(values ...*config.Value) {
	for _, v := range values {
		if v == nil {
			continue
		}
		if v.Kind == config.ModelValue {
			b.spec.ModelValues = append(b.spec.ModelValues, v.Text)
		}
		b.recordModelValues(v.Elems...)
	}
}

func (b *modelBuilder) recordConstant(a config.Assignment, s *symbol) {
	c := ir.Constant{Name: settingKey(a), Text: settingText(a), Span: s.span}
	switch i := slices.IndexFunc(b.spec.Constants, func(old ir.Constant) bool { return old.Name == c.Name }); {
	case i < 0:
		b.spec.Constants = append(b.spec.Constants, c)
	case len(a.Args) == 0: // the first row of an operator wins
		b.spec.Constants[i] = c
	}
}

// checkConstants checks that every CONSTANT has a constant value.
func (b *modelBuilder) checkConstants() {
	constants := slices.DeleteFunc(slices.Clone(b.module.declared), func(s *symbol) bool { return s.kind != constantSymbol })
	for _, s := range constants {
		// Two extended modules may declare the same name.
		if visible := b.module.scope.symbols[s.name]; b.names[visible] != nil && sameSignature(s, visible) {
			b.names[s] = b.names[visible]
			continue
		}
		if b.loader.DefinitionsOnly {
			continue
		}
		d := configError(s.span, "the configuration gives no value for the constant %s", s.name)
		d.Cause, d.Name = transition.ConstantWithoutValue, s.name
		for _, name := range b.ignored {
			if len(d.Notes) < 3 && suggestion(name.Name, []string{s.name}) != "" {
				d.WithNote(name.Span, "the configuration sets %s, which the module does not declare", name.Name)
			}
		}
		if b.loader.configMissing && len(s.params) == 0 {
			d.Message = "the constant " + s.name + " has no value, because " + b.cfg.File.Name + " does not exist"
			panic(d.WithRemedy("set the constant, or create that file with the lines SPECIFICATION Spec and CONSTANT %s = value", s.name))
		}
		if len(s.params) > 0 {
			panic(d.WithRemedy("add CONSTANT %s <- Definition to %s", s.name, b.cfg.File.Name))
		}
		panic(d.WithRemedy("add CONSTANT %s = value to %s", s.name, b.cfg.File.Name))
	}
	for _, s := range constants {
		if e := b.applied(s, b.root); len(s.params) == 0 && e.Level > ir.ConstantLevel {
			panic(withCause(configError(b.names[s].span, "the constant %s cannot be replaced by %s", s.name, levelPhrases[e.Level]), e))
		}
	}
}
