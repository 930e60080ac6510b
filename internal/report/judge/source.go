package judge

import (
	"slices"

	"mc/model/transition"
)

// OfSource returns the omissions of a finished search that follow from a TLA+ specification. The source may be nil.
func OfSource(s *transition.Source) Omissions {
	if s == nil {
		return nil
	}
	return slices.Concat(OfTranslations(s.Stale, s.TranslationWarnings), OfConfiguration(s), OfConflicts(s), OfSettings(s))
}
