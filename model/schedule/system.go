package schedule

import (
	"mc/model"
	"mc/model/predicate"
	"mc/model/transition"
)

// SystemLanguage is [Language] for an untyped model.
type SystemLanguage struct {
	Validate func(Script) []Problem
	Fits     func(*transition.System, model.Values, Script) []Problem
	Defaults func(Script) map[string]string
	Play     func(*transition.System, model.Values, Script) (*Run[transition.State], error)
	Start    func(*transition.System, model.Values, []model.Given) (*transition.System, []Problem)
	WhyNot   func(*transition.System, model.Values) (Refuses[transition.Raw], error)
	Drive    func(*transition.System, model.Values, *transition.Path, Course) (string, error)
	Spell    func(*transition.System, model.Values, *transition.Path) ([]Command, error)
	Ask      func(*transition.System, model.Values) (*predicate.Vocabulary, error)

	Commands, Sights, Starts []Word
}

// SystemLanguageOf returns the untyped form of l, in which the same optional
// functions are nil.
func SystemLanguageOf[S comparable](l Language[S]) SystemLanguage {
	out := SystemLanguage{Validate: l.Validate, Defaults: l.Defaults, Commands: l.Commands, Sights: l.Sights, Starts: l.Starts}
	out.Play = func(sys *transition.System, v model.Values, sc Script) (*Run[transition.State], error) {
		run, err := l.Play(transition.ModelOf[S](sys), v, sc)
		return convertRun(run, func(s S) transition.State { return transition.StateOf(&s) }), err
	}
	if l.Fits != nil {
		out.Fits = func(sys *transition.System, v model.Values, sc Script) []Problem {
			return l.Fits(transition.ModelOf[S](sys), v, sc)
		}
	}
	if l.Start != nil {
		out.Start = func(sys *transition.System, v model.Values, given []model.Given) (*transition.System, []Problem) {
			m, problems := l.Start(transition.ModelOf[S](sys), v, given)
			return transition.Of(m), problems
		}
	}
	if l.WhyNot != nil {
		out.WhyNot = func(sys *transition.System, v model.Values) (Refuses[transition.Raw], error) {
			refuses, err := l.WhyNot(transition.ModelOf[S](sys), v)
			if refuses == nil {
				return nil, err
			}
			return func(s transition.Ptr, a model.Action) Refusal { return refuses(transition.As[S](s), a) }, err
		}
	}
	if l.Drive != nil {
		out.Drive = func(sys *transition.System, v model.Values, path *transition.Path, about Course) (string, error) {
			return l.Drive(transition.ModelOf[S](sys), v, transition.TypedPath[S](path), about)
		}
	}
	if l.Spell != nil {
		out.Spell = func(sys *transition.System, v model.Values, path *transition.Path) ([]Command, error) {
			return l.Spell(transition.ModelOf[S](sys), v, transition.TypedPath[S](path))
		}
	}
	if l.Ask != nil {
		out.Ask = func(sys *transition.System, v model.Values) (*predicate.Vocabulary, error) {
			return l.Ask(transition.ModelOf[S](sys), v)
		}
	}
	return out
}

// convertRun returns a copy of run with each state converted, or nil if run is nil.
func convertRun[From, To comparable](run *Run[From], convert func(From) To) *Run[To] {
	if run == nil {
		return nil
	}
	out := &Run[To]{Start: convert(run.Start), Labels: run.Labels, Clocked: run.Clocked, Failure: run.Failure, Skipped: run.Skipped,
		Rejected: run.Rejected}
	for _, t := range run.Taken {
		out.Taken = append(out.Taken, Taken[To]{t.Action, convert(t.After), t.Step, t.At, t.Words})
	}
	return out
}
