package names

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"mc/internal/check/registry"
	"mc/model/profile"
)

// Index selects the properties of a model by name, by alias or by the sentence of a guarantee.
type Index struct {
	Models     registry.Models // the models from which a built-in TLA+ module takes its sentences
	Model      string          // as the spec names it
	Profile    *profile.Profile
	Vocabulary *registry.Vocabulary
}

// Properties returns the properties that name selects, or nil if there are none.
// Several properties may check one guarantee; the main one comes first.
func (x Index) Properties(name string) []registry.Property {
	found := x.Related(name)
	if found != nil && StatesGuarantee(x.Profile, found[0]) {
		return found[:1]
	}
	return found
}

// Related is Properties, followed by the other variants of the guarantee.
func (x Index) Related(name string) (found []registry.Property) {
	if p, ok := x.Vocabulary.Property(Definition(x.Models, x.Model, name)); ok {
		return []registry.Property{p}
	}
	if weaker := HintFor(x.Models, x.Model, name).Weaker; weaker != "" {
		return x.Related(weaker)
	}
	for _, p := range x.Vocabulary.Properties {
		switch {
		case !isGuarantee(x.Profile, name, p.Name):
		case StatesGuarantee(x.Profile, p):
			found = slices.Insert(found, 0, p)
		default:
			found = append(found, p)
		}
	}
	return found
}

// Names returns the names to suggest in place of an unknown one.
func (x Index) Names() []string {
	known := x.Vocabulary.PropertyNames()
	for _, p := range x.Vocabulary.Properties {
		known = append(known, x.Profile.Guarantees[p.Name]...)
	}
	return known
}

// StatesGuarantee reports whether p alone states a guarantee that has several variants.
func StatesGuarantee(facts *profile.Profile, p registry.Property) bool {
	return slices.ContainsFunc(p.Aliases, func(alias string) bool { return facts.Guarantees[alias] != nil })
}

// Definition returns the definition that states the named guarantee in a built-in TLA+ module.
// It returns any other name unchanged.
func Definition(models registry.Models, module, name string) string {
	return cmp.Or(HintFor(models, module, name).Property, name)
}

// HintFor returns the hint of the guarantee that a sentence names. For a definition or any other name, it returns the zero Hint.
func HintFor(models registry.Models, module, name string) Hint {
	for _, hint := range Hints(module) {
		entry, found := models.Find(hint.Guarantee.Model)
		if found && name != hint.Property && isGuarantee(entry.Profile(nil), name, hint.Guarantee.Property) {
			return hint
		}
	}
	return Hint{}
}

// isGuarantee reports whether name is an English name of the guarantee that a property checks.
func isGuarantee(facts *profile.Profile, name, property string) bool {
	words := significantWords(name)
	return slices.ContainsFunc(facts.Guarantees[property], func(phrase string) bool {
		return slices.Equal(significantWords(phrase), words)
	})
}

// significantWords splits a phrase into words, ignoring case, punctuation, articles and "are".
func significantWords(phrase string) []string {
	words := strings.FieldsFunc(strings.ToLower(phrase), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	return slices.DeleteFunc(words, func(word string) bool {
		return slices.Contains([]string{"a", "an", "any", "the", "is", "are"}, word)
	})
}
