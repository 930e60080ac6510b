package registry

import (
	"errors"

	"mc/model"
	"mc/model/schedule"
	"mc/model/transition"
)

// Starting is the model whose runs start in the state that is given, in place of where
// they started before.
func (e *Entry) Starting(given []model.Given) *Entry {
	switch {
	case e.plain != nil:
		return e.plain.Starting(given).Asking(e.questions)
	case e.origin != nil:
		return e.origin.Starting(given)
	case given == nil:
		return e
	}
	t, build := e.template, e.template.New
	t.New = func(v model.Values) (*transition.System, error) {
		m, err := build(v)
		if err != nil {
			return nil, err
		}
		there, problems := e.started(m, v, given)
		for _, p := range problems {
			return nil, errors.New(p.Message)
		}
		return there, nil
	}
	return &Entry{template: t, language: e.language, files: e.files, origin: e, given: given}
}

// Given is the state in which runs start; nil if that is the model's own.
func (e *Entry) Given() []model.Given { return e.given }

// CheckStart says what is wrong with a state to start in under set.
func (e *Entry) CheckStart(set map[string]string, given []model.Given) (problems []schedule.Problem, err error) {
	defer e.guard(&err)
	m, values, err := e.build(set, nil)
	if err != nil {
		return nil, err
	}
	_, problems = e.started(m, values, given)
	return problems, nil
}

// started is the model that starts there, as its language reads it.
func (e *Entry) started(m *transition.System, v model.Values, given []model.Given) (*transition.System, []schedule.Problem) {
	if e.language.Start == nil {
		return nil, []schedule.Problem{{Init: &model.Given{}, Message: e.template.Name + " does not support a custom initial state; remove init"}}
	}
	return e.language.Start(m, v, given)
}
