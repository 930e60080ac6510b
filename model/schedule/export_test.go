package schedule

import (
	"mc/model"
	"mc/model/transition"
)

// Plain calls PlainSystem with a typed model.
func Plain[S comparable]() Language[S] {
	l := PlainSystem()
	return Language[S]{
		Validate: l.Validate, Defaults: l.Defaults, Commands: l.Commands, Sights: l.Sights,
		Fits: func(m *model.Model[S], v model.Values, sc Script) []Problem { return l.Fits(transition.Of(m), v, sc) },
		Play: func(m *model.Model[S], v model.Values, sc Script) (*Run[S], error) {
			run, err := l.Play(transition.Of(m), v, sc)
			return convertRun(run, transition.ValueOf[S]), err
		},
	}
}
