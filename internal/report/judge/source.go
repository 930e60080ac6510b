package judge

import (
	"slices"

	"mc/model/transition"
)

// OfSource returns the omissions that follow from a TLA+ specification. The arguments are those of [OfSlips].
func OfSource(s *transition.Source, isSearched bool) Omissions {
	if s == nil {
		return nil
	}
	return slices.Concat(OfTranslations(s.TranslationWarnings), OfConfiguration(s), OfSlips(s, isSearched), OfSettings(s))
}
