package resolve

import (
	"maps"
	"slices"
	"strings"

	"mc/internal/tla/config"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
	"mc/model/transition"
)

// settingKey returns the name of an assignment in Options.Set and ir.Constant.
func settingKey(a config.Assignment) string {
	key := a.Name.Name
	if len(a.Args) > 0 {
		var args []string
		for _, arg := range a.Args {
			args = append(args, arg.String())
		}
		key += "(" + strings.Join(args, ", ") + ")"
	}
	return qualifiedKey(key, a.Module)
}

func qualifiedKey(key string, module syntax.Ident) string {
	if module.Name == "" {
		return key
	}
	return key + "[" + module.Name + "]"
}

func settingText(a config.Assignment) string {
	if a.Value == nil {
		return "<- " + a.Replacement.Name
	}
	return a.Value.String()
}

// applySettings edits cfg as a user would edit the file. A setting takes the
// place of its assignment, because the order decides the ranks of model values.
// It also adds the missing quotes to the settings themselves, so that a trace records them.
// It returns the strings that only the settings have.
func (l *loader) applySettings(cfg *config.Config, root *module, settings map[string]string) (unknown []ir.UnknownString) {
	literals := l.stringLiterals(cfg)
	applied, isModelValue := map[string]string{}, l.modelValues(cfg, root, settings)
	original := *cfg
	original.Constants = slices.Clone(cfg.Constants)
	words := settingWords{l, &original, root, maps.Clone(settings), isModelValue}
	for _, given := range slices.Sorted(maps.Keys(settings)) {
		if given == transition.StartSetting {
			continue
		}
		target := l.settingTarget(cfg, root, given)
		key := settingKey(target)
		i := effectiveAssignment(cfg, key)
		text := strings.TrimSpace(settings[given])
		replaced := target.Value
		if v := parseSetting(text); !slices.Contains(l.Literal, given) && (replaced == nil || v == nil || v.String() != replaced.String()) {
			replaced = l.replacedValue(cfg, root, target)
			words.refuseAmbiguous(setting{given, target.Name.Name, v, replaced, l.replacedBody(cfg, root, target)})
			if quoted := l.quoteWords(text, replaced, isModelValue); quoted != text {
				if !l.Lenient && !l.AllowAmbiguous {
					refuseMisspelledStrings(given, text, quoted, literals)
				}
				text, settings[given] = quoted, quoted
			}
		}
		text = spellBoolean(text, replaced != nil && replaced.Kind == config.Bool)
		if earlier, ok := applied[key]; ok && earlier != text {
			panic(configError(source.Span{}, "%s is set to %s, but %s is set to %s", target.Name.Name, earlier, given, text).
				WithRemedy("both name the same definition, so give them the same value"))
		}
		applied[key] = text
		unknown = append(unknown, unknownStrings(given, text, literals)...)
		if i < 0 {
			cfg.Constants = append(cfg.Constants, target)
		} else if settingText(cfg.Constants[i]) == text {
			continue
		}
		for j, a := range cfg.Constants {
			if settingKey(a) == key {
				cfg.Constants[j] = withText(a, text)
			}
		}
	}
	return unknown
}

// settingTarget returns an assignment to the symbol that a setting names. The key of a
// LOCAL definition is Name[Module], or only its name if that is unambiguous.
func (l *loader) settingTarget(cfg *config.Config, root *module, key string) config.Assignment {
	a := config.Assignment{Name: syntax.Ident{Name: key}}
	if i := effectiveAssignment(cfg, key); i >= 0 {
		a = cfg.Constants[i]
	}
	visible := root.scope.symbols[syntax.Canonical(a.Name.Name)]
	if a.Module.Name != "" || visible.assignable() {
		return a
	}
	name, _, _ := strings.Cut(key, "[")
	var keys []string
	for _, m := range l.bound {
		s := m.scope.symbols[name]
		if s == nil || !s.local || s.kind != definitionSymbol || s.module != m || s.target != nil || m.library {
			continue
		}
		qualified := config.Assignment{Name: syntax.Ident{Name: name}, Module: syntax.Ident{Name: m.name}}
		if key == settingKey(qualified) && m == root {
			return config.Assignment{Name: qualified.Name} // A plain assignment would hide a qualified one.
		}
		if key == settingKey(qualified) || key == name && visible == nil {
			a, keys = qualified, append(keys, settingKey(qualified))
		}
	}
	switch {
	case len(keys) == 0:
		known := slices.DeleteFunc(slices.Collect(root.scope.all()), func(s *symbol) bool { return !s.assignable() })
		panic(configError(source.Span{}, "cannot set %s: module %s has no such constant or definition", key, root.name).
			WithSpelling(suggestion(key, namesOf(known))))
	case len(keys) > 1:
		panic(configError(source.Span{}, "cannot set %s: several modules have a LOCAL definition of that name", key).
			WithRemedy("set %s", strings.Join(keys, " or ")))
	}
	return a
}

// spellBoolean converts true and false, which would be model values, to TRUE and FALSE.
// If the text replaces a Boolean, it also converts the other Booleans of YAML.
func spellBoolean(text string, replacesBoolean bool) string {
	switch word := strings.ToLower(text); {
	case word == "true", replacesBoolean && (word == "on" || word == "yes"):
		return "TRUE"
	case word == "false", replacesBoolean && (word == "off" || word == "no"):
		return "FALSE"
	}
	return text
}

// effectiveAssignment returns the index of the assignment that decides key, or -1.
func effectiveAssignment(cfg *config.Config, key string) int {
	found := -1
	for i, a := range cfg.Constants {
		if settingKey(a) == key && (found < 0 || a.Value == nil || len(a.Args) == 0 && cfg.Constants[found].Value != nil) {
			found = i
		}
	}
	return found
}

func withText(a config.Assignment, text string) config.Assignment {
	file := source.NewFile("<value of "+a.Name.Name+">", []byte(text))
	a.Span = source.Span{File: file, End: source.Pos(len(file.Text))}
	if name, ok := strings.CutPrefix(text, "<-"); ok && name != "" && len(a.Args) == 0 {
		a.Value, a.Replacement = nil, syntax.Ident{Span: a.Span, Name: strings.TrimSpace(name)}
	} else {
		a.Value, a.Replacement = must(config.ParseValue(file)), syntax.Ident{}
	}
	return a
}
