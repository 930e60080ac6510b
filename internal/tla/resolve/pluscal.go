package resolve

// This file loads modules that contain a PlusCal algorithm.

import (
	"errors"
	"slices"
	"strings"

	"mc/internal/tla/config"
	"mc/internal/tla/ir"
	"mc/internal/tla/pluscal"
	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
)

// algorithm is the PlusCal algorithm of a module.
type algorithm struct {
	pluscal.Prepared
	doubts []ir.Warning // all warnings about the translation
	faults []ir.Warning // the places where the translation changes the meaning

	conditional []pluscal.Warning // see settleWarnings
}

// parse parses a module. If the module has an algorithm and no translation,
// the result includes a fresh translation. So it does if chooseSide selects the algorithm.
func (l *loader) parse(file *source.File) *syntax.Module {
	offset, translated := pluscal.Find(file.Text)
	if offset < 0 {
		if at := pluscal.Unchecked(file.Text); at >= 0 {
			l.notChecked(file, at, "it does not start with exactly "+pluscal.Keywords+", followed by its name")
		}
		return must(syntax.Parse(file))
	}
	at := spanAt(file, offset)
	if !translated {
		if tree := must(syntax.Parse(file)); hasOwnBehavior(tree) {
			if at := pluscal.Unchecked(file.Text); at >= 0 {
				l.notChecked(file, at, `the module has its own variables or behavior, and no translation. If these are the translation, put them between the lines \* BEGIN TRANSLATION and \* END TRANSLATION; if the algorithm is only documentation, remove its two hyphens`)
			}
			return tree
		}
	}
	p, err := pluscal.Prepare(file.Text, compareTranslations, l.chooseSide)
	if e, ok := errors.AsType[*pluscal.Error](err); ok {
		d := source.Errorf(source.Syntax, spanAt(file, e.Offset), "%s", e.Msg)
		if note := e.Note(); note != "" {
			d.WithNote(source.Span{}, "%s", note)
		}
		panic(d)
	}
	first := len(l.warnings)
	tree, err := syntax.Parse(file.Translated(p.Text, p.Locate))
	if d, ok := errors.AsType[*source.Diagnostic](err); ok {
		blameExpression(d)
	}
	var owner *syntax.Module // nil unless the translation belongs to the first module or to one inside it
	if err == nil && !p.InLaterModule(int(tree.Where().End)) {
		owner = moduleAround(tree, p)
	}
	var conditional []pluscal.Warning
	for _, w := range p.Warnings {
		if w.IfDeclared != "" && owner == tree {
			conditional = append(conditional, w)
		} else {
			l.warn(spanAt(file, w.Offset), "%s", w.Msg)
		}
	}
	faults := len(l.warnings) - first
	if p.Difference != nil && l.warnOfDifference(at, p) {
		faults++
	}
	doubts := slices.Clone(l.warnings[first:])
	l.algorithms[file] = algorithm{*p, doubts, slices.Clip(doubts[:faults]), conditional}
	if owner != nil && firstTranslated(owner, p) == nil {
		l.notChecked(file, offset, "its translation is in a comment or outside the module")
	}
	return must(tree, err)
}

// firstTranslated returns the first unit of a module that overlaps the translation, or nil.
func firstTranslated(m *syntax.Module, p *pluscal.Prepared) syntax.Unit {
	start, end := p.Range()
	for _, u := range m.Units {
		if int(u.Where().Start) < end && int(u.Where().End) > start {
			return u
		}
	}
	return nil
}

// moduleAround returns the innermost module in m that contains the translation, or m.
func moduleAround(m *syntax.Module, p *pluscal.Prepared) *syntax.Module {
	if inner, ok := firstTranslated(m, p).(*syntax.Module); ok {
		return moduleAround(inner, p)
	}
	return m
}

// notChecked reports an algorithm that the module's definitions may not match.
func (l *loader) notChecked(file *source.File, offset int, cause string) {
	l.warn(spanAt(file, offset), "the PlusCal algorithm is not checked, because %s", cause)
	l.unchecked[file] = l.warnings[len(l.warnings)-1:]
}

// settleWarnings reports the warnings about a translation that depend on the names which its module declares.
func (l *loader) settleWarnings(file *source.File, m *module) {
	a := l.algorithms[file]
	for _, w := range a.conditional {
		_, end := a.Range()
		if s := m.scope.symbols[w.IfDeclared]; s != nil && (s.span.File != m.tree.Name.Span.File || int(s.span.Start) < end) {
			l.warn(spanAt(file, w.Offset), "%s", w.Msg)
			own := &l.sources[slices.IndexFunc(l.sources, func(s ir.Source) bool { return s.File == file })]
			own.TranslationWarnings = append(own.TranslationWarnings, l.warnings[len(l.warnings)-1])
		}
	}
}

// blameExpression moves a syntax error at a token that the translator generated
// to the user's expression before that token.
func blameExpression(d *source.Diagnostic) {
	at := d.Span
	if at.Text() == "" || at.Origin().Text() != "" {
		return
	}
	end := source.Pos(len(strings.TrimRight(at.File.Text[:at.Start], " \n")))
	*d = *source.Errorf(source.Syntax, source.Span{File: at.File, Start: max(0, end-1), End: end},
		"this expression is incomplete, or a semicolon is missing")
}

func spanAt(file *source.File, offset int) source.Span {
	return source.Span{File: file, Start: source.Pos(offset), End: source.Pos(offset)}
}

// hasOwnBehavior reports whether a module has a specification in plain TLA+. An
// algorithm in its comments is then only documentation.
func hasOwnBehavior(tree *syntax.Module) bool {
	return slices.ContainsFunc(tree.Units, func(u syntax.Unit) bool {
		if def, ok := u.(*syntax.OperatorDef); ok {
			return slices.Contains([]string{"Init", "Next", "Spec", "vars"}, def.Name.Name)
		}
		_, ok := u.(*syntax.Variables)
		return ok
	})
}

// noteTranslations, when deferred, adds a likely cause to an error.
func (l *loader) noteTranslations(err *error) {
	d, ok := errors.AsType[*source.Diagnostic](*err)
	if !ok {
		return
	}
	for _, w := range l.warnings {
		if slices.Contains(l.algorithms[w.Span.File].doubts, w) {
			d.WithNote(w.Span, "%s", w.Message)
			for _, one := range append([]*source.Diagnostic{d}, d.More...) {
				if one.Misspelling {
					one.Remedy = "" // The name is more likely new than misspelled.
				}
			}
		}
	}
}

// assignDefaultInitValue makes the initial value of an algorithm's uninitialized
// variables a model value, unless the configuration assigns it.
func (l *loader) assignDefaultInitValue(cfg *config.Config, root *module) {
	const name = "defaultInitValue"
	if s := root.scope.symbols[name]; len(l.algorithms) > 0 && s != nil && s.kind == constantSymbol && effectiveAssignment(cfg, name) < 0 {
		cfg.Constants = append(cfg.Constants, withText(config.Assignment{Name: syntax.Ident{Name: name}}, name))
	}
}
