package schedule

import (
	"mc/internal/core"
	"mc/model"
	"mc/model/ask"
)

// SystemLanguage is [Language] for an untyped model. It is for mc's own packages.
type SystemLanguage struct {
	Validate func(Script) []Problem
	Fits     func(*core.System, model.Values, Script) []Problem
	Defaults func(Script) map[string]string
	Play     func(*core.System, model.Values, Script) (*Run[core.State], error)
	Start    func(*core.System, model.Values, []model.Given) (*core.System, []Problem)
	WhyNot   func(*core.System, model.Values) (Refuses[core.Raw], error)
	Drive    func(*core.System, model.Values, *core.Path, Course) (string, error)
	Spell    func(*core.System, model.Values, *core.Path) ([]Command, error)
	Ask      func(*core.System, model.Values) (*ask.Vocabulary, error)

	Commands, Sights, Starts []Word
}

// SystemLanguageOf returns the untyped form of l, in which the same optional
// functions are nil. It is for mc's own packages.
func SystemLanguageOf[S comparable](l Language[S]) SystemLanguage {
	out := SystemLanguage{Validate: l.Validate, Defaults: l.Defaults, Commands: l.Commands, Sights: l.Sights, Starts: l.Starts}
	out.Play = func(sys *core.System, v model.Values, sc Script) (*Run[core.State], error) {
		run, err := l.Play(core.ModelOf[S](sys), v, sc)
		return convertRun(run, func(s S) core.State { return core.StateOf(&s) }), err
	}
	if l.Fits != nil {
		out.Fits = func(sys *core.System, v model.Values, sc Script) []Problem {
			return l.Fits(core.ModelOf[S](sys), v, sc)
		}
	}
	if l.Start != nil {
		out.Start = func(sys *core.System, v model.Values, given []model.Given) (*core.System, []Problem) {
			m, problems := l.Start(core.ModelOf[S](sys), v, given)
			return core.Of(m), problems
		}
	}
	if l.WhyNot != nil {
		out.WhyNot = func(sys *core.System, v model.Values) (Refuses[core.Raw], error) {
			refuses, err := l.WhyNot(core.ModelOf[S](sys), v)
			if refuses == nil {
				return nil, err
			}
			return func(s core.Ptr, a model.Action) Refusal { return refuses(core.As[S](s), a) }, err
		}
	}
	if l.Drive != nil {
		out.Drive = func(sys *core.System, v model.Values, path *core.Path, about Course) (string, error) {
			return l.Drive(core.ModelOf[S](sys), v, core.TypedPath[S](path), about)
		}
	}
	if l.Spell != nil {
		out.Spell = func(sys *core.System, v model.Values, path *core.Path) ([]Command, error) {
			return l.Spell(core.ModelOf[S](sys), v, core.TypedPath[S](path))
		}
	}
	if l.Ask != nil {
		out.Ask = func(sys *core.System, v model.Values) (*ask.Vocabulary, error) {
			return l.Ask(core.ModelOf[S](sys), v)
		}
	}
	return out
}

// convertRun returns a copy of run with each state converted, or nil if run is nil.
func convertRun[From, To comparable](run *Run[From], convert func(From) To) *Run[To] {
	if run == nil {
		return nil
	}
	out := &Run[To]{Start: convert(run.Start), Labels: run.Labels, Clocked: run.Clocked, Failure: run.Failure, Skipped: run.Skipped}
	for _, t := range run.Taken {
		out.Taken = append(out.Taken, Taken[To]{t.Action, convert(t.After), t.Step, t.At, t.Words})
	}
	return out
}
