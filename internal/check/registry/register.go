package registry

// This file holds the only generic functions of the package. Go compiles them for
// each state type, so they only convert their arguments to the untyped forms.

import (
	"mc/internal/base/statelayout"
	"mc/model"
	"mc/model/predicate"
	"mc/model/schedule"
	"mc/model/transition"
)

// Of returns the entry for a template. Its scripts use [schedule.Plain].
func Of[S comparable](t model.Template[S]) *Entry {
	return newEntry(transition.TemplateOf(t), schedule.PlainSystem())
}

// OfLanguage is Of for a model that has its own script language.
func OfLanguage[S comparable](t model.Template[S], l schedule.Language[S]) *Entry {
	return newEntry(transition.TemplateOf(t), schedule.SystemLanguageOf(l))
}

func newEntry(t transition.Template, l schedule.SystemLanguage) *Entry {
	if t.Constants == nil {
		t.Constants = func(map[string]string) ([]model.Constant, error) { return nil, nil }
	}
	if l.Ask == nil {
		l.Ask = predicate.FieldsSystem
	}
	statelayout.Register(t.Layout)
	return &Entry{template: t, language: l}
}
