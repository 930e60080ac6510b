package registry

import (
	"cmp"
	"errors"

	"mc/model"
	"mc/model/predicate"
	"mc/model/transition"
)

// Asking is the model with properties that answer questions besides its own, in place
// of those that it answered before.
func (e *Entry) Asking(questions []predicate.Question) *Entry {
	if e.plain != nil {
		return e.plain.Asking(questions)
	}
	if len(questions) == 0 {
		return e
	}
	t := e.template
	t.New = func(v model.Values) (*transition.System, error) {
		m, err := e.template.New(v)
		if err != nil {
			return nil, err
		}
		words, err := e.language.Ask(m, v)
		if err != nil {
			return nil, err
		}
		return predicate.AnswerSystem(m, words, questions)
	}
	return &Entry{template: t, language: e.language, files: e.files, plain: e, questions: questions, given: e.given}
}

// Questions are those that the model answers besides.
func (e *Entry) Questions() []predicate.Question { return e.questions }

// withTerms returns a copy of m on whose traces users can evaluate terms.
func (e *Entry) withTerms(m *transition.System, values model.Values) *transition.System {
	return m.Edit(func(sys *transition.System) {
		sys.NewTerms = func(labels map[string]string) (transition.Scope, error) {
			words, err := e.language.Ask(m, values)
			if err != nil {
				return nil, err
			}
			return predicate.NewScope(words, labels), nil
		}
	})
}

// CheckQuestion says what is wrong with a question under set.
func (e *Entry) CheckQuestion(set map[string]string, q predicate.Question) (*predicate.Problem, error) {
	m, words, err := e.withoutQuestions(set)
	if err != nil {
		return nil, err
	}
	_, err = predicate.AnswerSystem(m, words, []predicate.Question{q})
	wrong, _ := errors.AsType[*predicate.Problem](err) // Building the model with all its questions reports any other error.
	return wrong, nil
}

// Askable are the terms of questions under set.
func (e *Entry) Askable(set map[string]string) ([]predicate.Word, error) {
	_, words, err := e.withoutQuestions(set)
	if err != nil {
		return nil, err
	}
	return words.List(), nil
}

// withoutQuestions builds the model without its questions, and returns the terms that a question may use.
func (e *Entry) withoutQuestions(set map[string]string) (*transition.System, *predicate.Vocabulary, error) {
	m, values, err := cmp.Or(e.plain, e).build(set, nil)
	if err != nil {
		return nil, nil, err
	}
	words, err := e.language.Ask(m, values)
	return m, words, err
}
