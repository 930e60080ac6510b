package simulate

import (
	"errors"
	"slices"

	"mc/model/transition"
)

// shortener removes steps from a walk. Every path that it returns is a run of the
// model that satisfies the state constraint and decides the property.
type shortener struct {
	sys      *transition.System
	stepper  *transition.Stepper
	property *transition.Property
	over     func() bool // reports that no time is left for shortening
	err      error       // the first panic of the model
}

// newShortener returns a shortener for a property of any worker of sys.
func newShortener(sys *transition.System, p *transition.Property, over func() bool) *shortener {
	if sys = sys.Labelled(); sys.NewWorker != nil {
		p, _ = sys.Property(p.Name)
	}
	return &shortener{sys: sys, stepper: sys.NewStepper(transition.Exact), property: p, over: over}
}

// labelled returns path with actions that identify their arguments, so that follow
// can take the same actions in other states.
func (s *shortener) labelled(path *transition.Path) *transition.Path {
	if s.sys.Source == nil {
		return path
	}
	out := &transition.Path{Start: path.Start}
	for _, step := range path.Steps {
		labelled, found, err := s.stepper.FindStep(out.Last().Ptr(), step)
		if s.note(err); found {
			step = labelled
		}
		out.Steps = append(out.Steps, step)
	}
	return out
}

// shorten removes ever shorter ranges of steps, starting with halves and from the
// end, until every step is needed. It also removes steps that become disabled.
func (s *shortener) shorten(path *transition.Path) *transition.Path {
	if s.sys.SetInterrupt != nil {
		s.sys.SetInterrupt(s.over)
		defer s.sys.SetInterrupt(nil)
	}
	best := path
	for size := len(path.Steps) / 2; size >= 1; {
		less := s.removeRange(best, size)
		switch {
		case less != nil:
			best = less
			size = min(size, len(best.Steps)/2)
		case size == 1:
			return best
		default:
			size /= 2
		}
	}
	return best
}

// removeRange returns path without one range of size steps, or nil if every such
// range is needed.
func (s *shortener) removeRange(path *transition.Path, size int) *transition.Path {
	for to := len(path.Steps); to > 0 && s.err == nil && !s.over(); to -= size {
		from := max(0, to-size)
		rest := slices.Concat(path.Steps[:from], path.Steps[to:])
		if less := s.follow(path.Start, rest); less != nil {
			return less
		}
	}
	return nil
}

// follow takes the steps that are enabled until the property is decided. It
// returns nil if the property remains undecided.
func (s *shortener) follow(start transition.State, steps []transition.Transition) *transition.Path {
	path := &transition.Path{Start: start}
	for i := 0; ; i++ {
		if decided, _ := s.decidedAt(path); decided {
			return path
		}
		if i == len(steps) {
			return nil
		}
		a, found, excluded := steps[i].Action, false, false
		s.note(s.stepper.RuleSuccessors(int(a.Rule), path.Last().Ptr(), func(st *transition.Step) {
			if found || st.Action != a {
				return
			}
			found, excluded = true, !st.Within()
			if !excluded || s.sys.Source != nil {
				path.Steps = append(path.Steps, transition.Transition{Action: a, After: s.sys.State(st.State)})
			}
		}))
		if excluded && s.sys.Source != nil { // Such a step can only be the last one.
			if decided, _ := s.decidedAt(path); decided && !isDeadlock(s.property) {
				return path
			}
			path.Steps = path.Steps[:len(path.Steps)-1]
		}
	}
}

// decidedAt reports whether the end of path decides the property, and why.
func (s *shortener) decidedAt(path *transition.Path) (decided bool, why error) {
	last := path.Last().Ptr()
	if isDeadlock(s.property) {
		n, err := countSuccessors(s.stepper, last)
		if s.note(err); n > 0 || err != nil {
			return false, nil
		}
	}
	s.note(s.stepper.Guard(func() {
		s.stepper.Evaluating(s.property, last)
		decided, why = s.sys.DecidedAt(s.property, *path)
		s.stepper.Evaluated()
	}))
	return decided, why
}

// note records a panic. An overflow or a transition.Failure only rules out one candidate path.
func (s *shortener) note(err error) {
	if fault, ok := errors.AsType[*transition.Error](err); ok && !fault.Overflow && s.err == nil {
		s.err = err
	}
}
