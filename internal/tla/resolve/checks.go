package resolve

import (
	"slices"
	"strings"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
)

// selectChecks edits the INVARIANT and PROPERTY sections so that they list exactly the
// given definitions. A name that is new to both sections is placed by its level.
func (b *modelBuilder) selectChecks(names []string) {
	if names == nil {
		return
	}
	cfg := b.cfg
	listed := map[string]bool{}
	unwanted := func(id syntax.Ident) bool {
		wanted := slices.Contains(names, id.Name)
		if !wanted && !listed[id.Name] {
			b.spec.Skipped = append(b.spec.Skipped, id.Name)
		}
		listed[id.Name] = true
		return !wanted
	}
	cfg.Invariants = slices.DeleteFunc(cfg.Invariants, unwanted)
	cfg.Properties = slices.DeleteFunc(cfg.Properties, unwanted)
	for _, name := range names {
		if listed[name] {
			continue
		}
		b.spec.Added = append(b.spec.Added, name)
		if id := (syntax.Ident{Name: name}); b.formula(b.named("a property", id), b.root).Level == ir.TemporalLevel {
			cfg.Properties = append(cfg.Properties, id)
		} else {
			cfg.Invariants = append(cfg.Invariants, id)
		}
	}
}

// defineExpressions adds a definition to root for each expression, and returns their
// names. The name is the text of the expression, so it cannot clash with another one.
func (l *loader) defineExpressions(root *module, expressions []string) (names []syntax.Ident) {
	b := &binder{loader: l, module: root, top: root, scope: root.scope}
	for _, text := range expressions {
		body := must(syntax.ParseExpr(source.NewFile("<expression>", []byte(text))))
		name := syntax.Ident{Span: body.Where(), Name: strings.Join(strings.Fields(text), " ")}
		if root.scope.lookup(name.Name) == nil {
			b.operator(&syntax.OperatorDef{Span: name.Span, Name: name, Body: body})
		}
		names = append(names, name)
	}
	return names
}
