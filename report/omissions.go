package report

// This file lists what a result leaves out.

import (
	"fmt"
	"path/filepath"

	"mc/internal/judge"
)

// Omissions returns everything that the result leaves out. It is for mc's own packages.
func (o *Outcome) Omissions() (list judge.Omissions) {
	if m := o.Module; m != nil {
		list = translationOmissions(m.Stale, m.TranslationWarnings)
	}
	return append(list, o.Omitted...)
}

// Omissions returns everything that the walks leave out. It is for mc's own packages.
func (s *Simulation) Omissions() judge.Omissions {
	var stale []string
	if s.Stale {
		stale = []string{""}
	}
	return append(translationOmissions(stale, s.TranslationWarnings), s.Omitted...)
}

func translationOmissions(stale []string, warnings []TranslationWarning) (list judge.Omissions) {
	for _, w := range warnings {
		list = append(list, judge.Omission{Kind: judge.AlteredTranslation, File: w.File, Line: w.Line, Detail: w.Message,
			Text: fmt.Sprintf("warning: the PlusCal translation changes the algorithm's meaning at %s:%d", filepath.Base(w.File), w.Line)})
	}
	for _, file := range stale {
		list = append(list, judge.Omission{Kind: judge.StaleTranslation, File: file, Text: "the PlusCal translation is stale"})
	}
	return list
}
