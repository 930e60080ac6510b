package resolve

import (
	"maps"
	"slices"
	"strings"

	"mc/internal/core"
	"mc/model/tla/internal/config"
	"mc/model/tla/internal/source"
	"mc/model/tla/internal/syntax"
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
func applySettings(cfg *config.Config, root *module, settings map[string]string) {
	for _, key := range slices.Sorted(maps.Keys(settings)) {
		if key == core.StartSetting {
			continue
		}
		i := effectiveAssignment(cfg, key)
		name := key
		if i >= 0 {
			name = cfg.Constants[i].Name.Name
		}
		if (i < 0 || cfg.Constants[i].Module.Name == "") && !root.scope.symbols[syntax.Canonical(name)].assignable() {
			known := slices.DeleteFunc(slices.Collect(root.scope.all()), func(s *symbol) bool { return !s.assignable() })
			panic(configError(source.Span{}, "cannot set %s: module %s has no such constant or definition", key, root.name).
				WithSpelling(suggestion(key, namesOf(known))))
		}
		text := strings.TrimSpace(settings[key])
		text = spellBoolean(text, i >= 0 && cfg.Constants[i].Value != nil && cfg.Constants[i].Value.Kind == config.Bool)
		if i < 0 {
			cfg.Constants = append(cfg.Constants, config.Assignment{Name: syntax.Ident{Name: key}})
		} else if settingText(cfg.Constants[i]) == text {
			continue
		}
		for j, a := range cfg.Constants {
			if settingKey(a) == key {
				cfg.Constants[j] = withText(a, text)
			}
		}
	}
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

// warnAboutBooleans reports model values that look like misspelled Booleans.
func (l *loader) warnAboutBooleans(cfg *config.Config) {
	for _, a := range cfg.Constants {
		if v := a.Value; v != nil && v.Kind == config.ModelValue && v.Text != a.Name.Name && spellBoolean(v.Text, false) != v.Text {
			l.warn(v.Span, "%s is a model value, not a Boolean; write %s for the Boolean", v.Text, spellBoolean(v.Text, false))
		}
	}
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
