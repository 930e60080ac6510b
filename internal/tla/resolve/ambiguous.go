package resolve

// This file refuses a word in a setting that may stand for another value than the one it would get.
// A new string or model value equals nothing in the specification, so it can hide a violation.

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/tla/config"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
)

// setting is a new value for a constant or definition.
type setting struct {
	key, name       string
	value, replaced *config.Value // either is nil if it is not a literal
	body            *term         // the replaced expression, or nil
}

// with returns the setting, quoted for a shell, with other text in place of one of its words.
func (s setting) with(word *config.Value, text string) string {
	written := word.Span.File.Text
	text = s.key + "=" + string(written[:word.Span.Start]) + text + string(written[word.Span.End:])
	if strings.ContainsAny(text, `"<{[( `) {
		return "'" + text + "'"
	}
	return text
}

// settingWords has the names and values that a word can refer to.
type settingWords struct {
	*loader
	cfg          *config.Config // without the settings
	root         *module
	settings     map[string]string
	isModelValue map[string]bool
}

// refuseAmbiguous reports the first ambiguous word of a setting, with the spellings of its meanings.
func (v settingWords) refuseAmbiguous(s setting) {
	for _, word := range leaves(s.value) {
		isBoolean := spellBoolean(word.Text, hasKind(s.replaced, config.Bool)) != word.Text
		if word.Kind != config.ModelValue || isBoolean || word.Text == s.name {
			continue
		}
		reason, spellings := v.otherMeanings(s, word)
		if reason == "" {
			continue
		}
		message := fmt.Sprintf("the setting %s=%s is ambiguous: %s %s", s.key, s.value, word.Text, reason)
		if v.AllowAmbiguous {
			v.warn(source.Span{}, "%s", message)
			return
		}
		spellings = append(spellings, s.with(word, `"`+word.Text+`"`)+" for that string")
		if word == s.value && !hasKind(s.replaced, config.String) {
			spellings = append(spellings, s.with(word, s.name)+" for a new model value")
		}
		panic(configError(source.Span{}, "%s", message).
			WithRemedy("write %s", strings.Join(spellings, ", or ")))
	}
}

// otherMeanings returns why a word is ambiguous, or "", and how to write the values that it may stand for.
func (v settingWords) otherMeanings(s setting, word *config.Value) (reason string, spellings []string) {
	if v.namesOtherValue(word.Text) {
		return "is also a name in module " + v.root.name, []string{v.reference(s, word, word.Text)}
	}
	if other := v.modelValueInOtherCase(s, word.Text); other != "" {
		return "differs from a model value only in capitalization", []string{s.with(word, other)}
	}
	if v.isModelValue[word.Text] || v.hasString(word.Text) {
		return "", nil
	}
	spellings = v.inOtherCase(s, word)
	// Model values often replace all the numbers that identify processes.
	renamesMembers := word != s.value && !hasKind(s.value, config.Int)
	switch {
	case hasKind(s.replaced, config.String, config.ModelValue):
	case hasKind(s.replaced, config.Bool):
		return "replaces a Boolean", append(spellings, s.with(word, "TRUE"), s.with(word, "FALSE"))
	case hasKind(s.replaced, config.Int) && !renamesMembers:
		return "replaces a number", append(spellings, "a number")
	case s.replacesComputed() && hasKind(s.value, config.Int):
		return "stands among numbers", append(spellings, "a number")
	case s.replacesComputed() && word == s.value:
		return "replaces a computed value", append(spellings, "a number", s.with(word, "TRUE"), s.with(word, "FALSE"))
	}
	if spellings != nil {
		return "occurs in the specification only with other capitalization", spellings
	}
	return "", nil
}

// replacesComputed reports whether the setting replaces an expression that is not a literal.
// An unbounded CHOOSE has no value, so a model value must replace it.
func (s setting) replacesComputed() bool {
	if s.replaced != nil || s.body == nil {
		return false
	}
	return s.body.op != ir.Choose || s.body.bounds[0].set != nil
}

// namesOtherValue reports whether a word names a constant expression whose value is not that word.
func (v settingWords) namesOtherValue(word string) bool {
	if !v.isConstant(word) {
		return false
	}
	switch value := v.valueOf(word); {
	case value != nil && value.Text == word:
		return false
	case v.isModelValue[word]: // Only a value of the word's own type competes with it.
		return value != nil && value.Kind == config.ModelValue
	case v.hasString(word):
		return value != nil && value.Kind == config.String
	}
	return true
}

// isConstant reports whether a name denotes a value that is the same in every state.
func (v settingWords) isConstant(name string) bool {
	s := v.root.scope.symbols[name]
	isVariable := func(s *symbol) bool { return s.kind == variableSymbol }
	if s == nil || len(s.params) > 0 {
		return false
	}
	denotesValue := s.kind == constantSymbol || s.kind == definitionSymbol
	return denotesValue && !s.dependsOn(isVariable)
}

// valueOf returns the literal value of a constant or definition, or nil.
func (v settingWords) valueOf(name string) *config.Value {
	if text, isSet := v.settings[name]; isSet {
		return parseSetting(text)
	}
	return v.replacedValue(v.cfg, v.root, assignmentTo(name))
}

// reference returns the spelling of a setting that has the value of name in place of a word.
func (v settingWords) reference(s setting, word *config.Value, name string) string {
	meaning := "the value of " + name
	if value := v.valueOf(name); value != nil {
		return s.with(word, value.String()) + " for " + meaning
	}
	if word == s.value && v.root.scope.symbols[name].kind == definitionSymbol {
		return s.with(word, "<-"+name) + " for " + meaning
	}
	return meaning + " itself"
}

// modelValueInOtherCase returns a model value of another constant that differs from a new word only in case, or "".
func (v settingWords) modelValueInOtherCase(s setting, word string) (other string) {
	if v.hasString(word) || hasKind(s.replaced, config.String, config.Int, config.Bool) {
		return ""
	}
	replacesMembers := s.replaced != nil && len(s.replaced.Elems) > 0
	if v.isModelValue[word] && !replacesMembers { // A set introduces the word, as in Nodes={A, B} with Leader=A.
		return ""
	}
	wasMember := func(e *config.Value) bool { return hasLeaf(s.replaced, e.Text) }
	for _, a := range v.cfg.Constants {
		if hasLeaf(a.Value, word) {
			return ""
		}
		// The clients c1 and c2 have nothing to do with the coordinators C1 and C2.
		isDisjoint := s.value.Kind == config.Set && leaves(s.replaced) != nil && !slices.ContainsFunc(leaves(a.Value), wasMember)
		isDeclared := hasLeaf(a.Value, a.Name.Name)
		if a.Name.Name == s.name || isDisjoint && !isDeclared {
			continue
		}
		for _, e := range leaves(v.valueOf(a.Name.Name)) {
			if e.Kind == config.ModelValue && e.Text != word && strings.EqualFold(e.Text, word) {
				other = e.Text
			}
		}
	}
	return other
}

func hasLeaf(v *config.Value, text string) bool {
	return slices.ContainsFunc(leaves(v), func(e *config.Value) bool { return e.Text == text })
}

// inOtherCase returns the spellings for the strings and names that differ from a word only in case.
func (v settingWords) inOtherCase(s setting, word *config.Value) (spellings []string) {
	if len(word.Text) == 1 { // The process n has nothing to do with the number N.
		return nil
	}
	resembles := func(text string) bool { return text != word.Text && strings.EqualFold(text, word.Text) }
	found := map[string]bool{}
	for _, file := range v.sources {
		for _, text := range stringOrComment.FindAllString(string(file.File.Text), -1) {
			if resembles(strings.Trim(text, `"`)) {
				found[s.with(word, text)] = true
			}
		}
	}
	for name := range v.root.scope.symbols {
		if name == s.name || !resembles(name) || !v.isConstant(name) {
			continue
		}
		if value := v.valueOf(name); value != nil && value.Kind != config.Set && (leaves(s.replaced) == nil || hasKind(s.replaced, value.Kind)) {
			found[v.reference(s, word, name)] = true
		}
	}
	return slices.Sorted(maps.Keys(found))
}
