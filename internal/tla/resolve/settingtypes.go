package resolve

// This file gives a setting the type of the value that it replaces. The shell and YAML each
// remove a pair of quotes, and the resulting model value would differ from every string.

import (
	"regexp"
	"slices"
	"strings"

	"mc/internal/tla/config"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
)

// leaves returns the values in v that are not sets.
func leaves(v *config.Value) (all []*config.Value) {
	if v == nil {
		return nil
	} else if v.Kind != config.Set {
		return []*config.Value{v}
	}
	for _, e := range v.Elems {
		all = append(all, leaves(e)...)
	}
	return all
}

// hasKind reports whether a leaf of v has one of the kinds.
func hasKind(v *config.Value, kinds ...config.Kind) bool {
	return slices.ContainsFunc(leaves(v), func(e *config.Value) bool { return slices.Contains(kinds, e.Kind) })
}

func assignmentTo(name string) config.Assignment {
	return config.Assignment{Name: syntax.Ident{Name: name}}
}

// parseSetting returns the value that a text has in a configuration, or nil.
func parseSetting(text string) *config.Value {
	v, err := config.ParseValue(source.NewFile("", []byte(text)))
	if err != nil {
		return nil
	}
	return v
}

// replacedBody returns the expression that gives a constant or definition its value before its setting, or nil.
func (l *loader) replacedBody(cfg *config.Config, root *module, target config.Assignment) *term {
	name, owner := target.Name.Name, root
	if i := effectiveAssignment(cfg, settingKey(target)); i >= 0 {
		name = cfg.Constants[i].Replacement.Name
	} else {
		for _, m := range l.bound {
			if m.name == target.Module.Name { // The root cannot see a LOCAL definition of another module.
				owner = m
			}
		}
	}
	if s := owner.scope.symbols[syntax.Canonical(name)]; s != nil {
		return s.origin().body
	}
	return nil
}

// replacedValue returns the literal value that a constant or definition has before its setting, or nil.
func (l *loader) replacedValue(cfg *config.Config, root *module, target config.Assignment) *config.Value {
	if i := effectiveAssignment(cfg, settingKey(target)); i >= 0 && cfg.Constants[i].Value != nil {
		return cfg.Constants[i].Value
	}
	body := l.replacedBody(cfg, root, target)
	if body == nil {
		return nil
	}
	v := parseSetting(body.span.Text())
	if hasKind(v, config.ModelValue) {
		return nil // In a module, a word is the name of another definition.
	}
	return v
}

// modelValues returns the names of the model values in a configuration, and in the settings that replace sets of them.
// A set that SYMMETRY permutes can have only model values.
func (l *loader) modelValues(cfg *config.Config, root *module, settings map[string]string) map[string]bool {
	names := map[string]bool{}
	for name, text := range settings {
		names[name] = names[name] || name == text
		isTarget := func(s *symbol) bool { return s == root.scope.symbols[name] }
		isPermuted := root.scope.symbols[cfg.Symmetry.Name].dependsOn(isTarget) && !hasKind(l.replacedValue(cfg, root, assignmentTo(name)), config.String)
		if v := parseSetting(text); v != nil && v.Kind == config.Set && isPermuted {
			for _, e := range leaves(v) {
				names[e.Text] = names[e.Text] || e.Kind == config.ModelValue
			}
		}
	}
	for _, a := range cfg.Constants {
		values := leaves(a.Value)
		if len(values) > 0 && a.Value.Kind == config.Set && !slices.ContainsFunc(values, func(v *config.Value) bool { return v.Kind != config.ModelValue }) {
			values = append(values, leaves(parseSetting(settings[settingKey(a)]))...)
		}
		for _, v := range values {
			names[v.Text] = names[v.Text] || v.Kind == config.ModelValue
		}
	}
	return names
}

var (
	stringOrComment = regexp.MustCompile(`"(\\.|[^"\\\n])*"|\\\*.*|\(\*(?s:.*?)\*\)`)
	compoundWord    = regexp.MustCompile(`"[^"]*"|\w+([.-]\w+)+`) // such as read-committed, outside strings
)

// hasString reports whether a file of the specification has a word as a string.
func (l *loader) hasString(word string) bool {
	return slices.ContainsFunc(l.sources, func(s ir.Source) bool {
		return slices.Contains(stringOrComment.FindAllString(string(s.File.Text), -1), `"`+word+`"`)
	})
}

// quoteWords returns the text of a setting with quotes around each word that stands for a string.
// It also spells the Booleans in a set.
//
// A word that is no known model value stands for a string if it replaces one, or if the specification
// has that string. A word that replaces a string and is known as both is an error.
func (l *loader) quoteWords(text string, replaced *config.Value, isModelValue map[string]bool) string {
	var words []string
	spelled := map[config.Kind]bool{} // what those strings would be without quotes
	for _, old := range leaves(replaced) {
		if old.Kind == config.String {
			words = append(words, old.Text)
			if bare := parseSetting(old.Text); bare != nil {
				spelled[bare.Kind] = true
			}
		}
	}
	if words != nil {
		text = compoundWord.ReplaceAllStringFunc(text, func(word string) string { return `"` + strings.Trim(word, `"`) + `"` })
	}
	v, changed := parseSetting(text), false
	hasBooleans := hasKind(replaced, config.Bool)
	for _, e := range leaves(v) {
		word := e.Span.Text()
		switch {
		case e.Kind == config.String:
		case isModelValue[word]:
			if words != nil && l.hasString(word) {
				panic(configError(source.Span{}, "the setting %s is ambiguous: %s is both a string and a model value", text, word).
					WithRemedy(`write '"%s"' for the string, or set the model value in the configuration`, word))
			}
		case e.Kind == config.ModelValue && (words != nil || l.hasString(word) && spellBoolean(word, hasBooleans) == word),
			words != nil && (spelled[e.Kind] || l.hasString(word)):
			e.Kind, e.Text, changed = config.String, word, true
		case e != v && spellBoolean(word, hasBooleans) != word:
			e.Kind, e.Bool, changed = config.Bool, spellBoolean(word, hasBooleans) == "TRUE", true
		}
	}
	if !changed {
		return text
	}
	return v.String()
}
