package tla

// This file decides which suspicious parts of a specification hide something from a search. Each suspect has
// a predicate, which a search evaluates in the states that it expands. A model without suspects pays nothing.

import (
	"errors"
	"fmt"
	"slices"
	"sync/atomic"

	"mc/internal/base/collect"
	"mc/internal/base/parallel"
	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/unchanged"
	"mc/internal/tla/value"
	"mc/model/transition"
)

// A suspect is a slip that matters only if a reachable state violates a predicate.
type suspect struct {
	transition.LintFinding
	warning     string
	harmless    *eval.Formula // nil if mc cannot test the slip, which then counts as confirmed
	isConfirmed *atomic.Bool  // shared with the copies of the Spec
}

// findSuspects lists the suspects of s. TLC only warns about them.
func (s *Spec) findSuspects(m *eval.Machine) {
	add := func(slip transition.LintFinding, at source.Span, harmless *ir.Expr) {
		// An invariant is also checked in the states that a constraint excludes, but a suspect is not.
		missesStates := slip.Property != "" && len(s.constraints)+len(s.actionConstraints) > 0
		if s.options.LikeTLC || missesStates {
			s.resolved.Warnings = collect.AppendNew(slices.Clip(s.resolved.Warnings), ir.Warning{Span: at, Message: slip.Message})
		}
		if s.options.LikeTLC {
			return
		}
		found := suspect{LintFinding: slip, warning: warning(at, slip.Message), isConfirmed: new(atomic.Bool)}
		found.File, found.Line, found.Message = at.Position().File, at.Position().Line, source.Escape(slip.Message)
		if harmless != nil {
			found.harmless = s.pureFormula(harmless)
		}
		found.isConfirmed.Store(found.harmless == nil)
		s.suspects = append(s.suspects, found)
	}
	conflicts := s.conflicts(m)
	for _, c := range conflicts {
		var harmless *ir.Expr
		if discards := unchanged.Discards(s.resolved.Next.Expr, c, conflicts); discards != nil {
			harmless = &ir.Expr{Op: ir.Not, Level: ir.StateLevel, Span: c.Kept, Args: []*ir.Expr{discards}}
		}
		add(transition.LintFinding{Variable: c.Variable.Name, Message: fmt.Sprintf(
			"%s is listed under UNCHANGED, but the same action assigns it at %s, so the model has no step that changes it there; remove one of the two",
			c.Variable.Name, location(c.Assigned))}, c.Kept, harmless)
	}
	for _, f := range s.resolved.Properties {
		if f.Expr.Level == ir.StateLevel && s.invariant(f.Name) == nil && s.HasBehavior() {
			add(transition.LintFinding{Property: f.Name, Message: fmt.Sprintf(
				"the PROPERTY %s is a state predicate, so it is checked only in the initial states; "+
					"to check it in every state, list it under INVARIANT; if it is an initial predicate, conjoin it with its temporal formula", f.Name)}, f.Use, f.Expr)
		}
	}
}

// conflicts returns the variables that an action both assigns and lists under UNCHANGED.
func (s *Spec) conflicts(m *eval.Machine) []unchanged.Conflict {
	if s.resolved.Next == nil || s.log != nil { // A log selects steps by assigning the variables that it recorded.
		return nil
	}
	return unchanged.Find(s.resolved.Next.Expr, func(e *ir.Expr) (holds, known bool) {
		v, ok := s.constantValue(m, e)
		return v == value.True, ok && (v == value.True || v == value.False)
	})
}

// suspectTests returns the predicates of the suspects.
func (s *Spec) suspectTests() (tests []*eval.Formula) {
	for _, x := range s.suspects {
		if x.harmless != nil {
			tests = append(tests, x.harmless)
		}
	}
	return tests
}

// examine confirms each suspect whose predicate is false in a state, or has no value there.
// It reports whether any suspect remains open.
func (w *worker) examine(state eval.State) (isOpen bool) {
	if w.examiner == nil {
		w.examiner = &worker{spec: w.spec, muted: true, stop: func() bool { return w.stop != nil && w.stop() }}
	}
	for _, x := range w.spec.suspects {
		if x.isConfirmed.Load() {
			continue
		}
		holds, err := w.examiner.machine(0).Holds(x.harmless, state, nil)
		if isStopped := errors.Is(err, eval.ErrCancelled) || errors.Is(err, transition.ErrMemory); holds || isStopped {
			isOpen = true
		} else {
			x.isConfirmed.Store(true)
		}
		if holds && w.audits(x.harmless) {
			w.auditSuspect(x, state)
		}
	}
	return isOpen
}

// examine is worker.examine for a packed state. The evaluator decides whatever the compiled code does not clear.
func (w *flatWorker) examine(state transition.Ptr) {
	for i, x := range w.spec.suspects {
		if x.isConfirmed.Load() {
			continue
		}
		if holds, ok := w.machine.Holds(w.suspectTests[i], w.packed(state), nil); holds && ok {
			continue
		}
		if w.examiner == nil {
			w.examiner = &worker{spec: w.spec, audit: w.audit, stop: func() bool { return w.stop != nil && w.stop() }}
		}
		decoded := w.spec.newState()
		w.decodeTo(decoded, state)
		w.examiner.examine(decoded)
		return
	}
}

// examineResumed examines the states of a finished search, some of which another process has expanded.
func (w *worker) examineResumed(search transition.FinishedSearch) {
	if !search.Resumed || search.NewReader == nil || w.spec.suspects == nil {
		return
	}
	readers, examiners := make([]stateReader, search.Workers), make([]*worker, search.Workers)
	for i := range readers {
		readers[i], examiners[i] = w.spec.newStateReader(search), &worker{spec: w.spec, audit: w.audit, stop: search.Stop}
	}
	errAllConfirmed := errors.New("every suspect is confirmed")
	err := parallel.Ranges(search.Workers, search.States, portionStates, func(i int, from, _ uint64) error {
		for state, err := range readers[i].states(portionStates, from) {
			if err != nil {
				return err
			}
			if !examiners[i].examine(state) {
				return errAllConfirmed
			}
		}
		return nil
	})
	w.spec.hasExaminedAll.Store((err == nil || err == errAllConfirmed) && !search.Stop())
}

// maxExamined limits the states of searchSuspects.
const maxExamined = 100_000

// searchSuspects examines the first reachable states. It reports whether that has decided every suspect.
func (s *Spec) searchSuspects() (isDecided bool) {
	if effects, _ := effectsOf(slices.Concat(s.program.Behavior(), codeOf(s.constraints), codeOf(s.actionConstraints))...); effects != 0 {
		return false
	}
	ctx := s.budget.Load().Context()
	w := &worker{spec: s, muted: true, stop: func() bool { return ctx.Err() != nil }}
	var queue []eval.State
	seen := map[string]bool{}
	excludes := func(constraints []formula, state, next eval.State) bool {
		return slices.ContainsFunc(constraints, func(f formula) bool {
			holds, err := w.machine(0).Holds(f.code, state, next)
			return err == nil && !holds
		})
	}
	add := func(state eval.State) bool {
		if key := stateKey(state); !excludes(s.constraints, state, nil) && !seen[key] {
			seen[key], queue = true, append(queue, slices.Clone(state))
		}
		return len(queue) <= maxExamined
	}
	err := w.machine(1).Init(add)
	for i := 0; i < len(queue); i++ {
		if !w.examine(queue[i]) {
			return true
		}
		if err == nil && len(queue) <= maxExamined {
			err = w.machine(1).Next(queue[i], func(_ int, next eval.State) bool {
				return excludes(s.actionConstraints, queue[i], next) || add(next)
			})
		}
	}
	return err == nil && len(queue) <= maxExamined && ctx.Err() == nil
}

// slips implements transition.Source.Slips.
func (s *Spec) slips(isSearched bool) (list []transition.LintFinding) {
	isDecided := s.suspects == nil || isSearched || s.hasExaminedAll.Load() || s.searchSuspects()
	for _, x := range s.suspects {
		if x.IsSuspected = !x.isConfirmed.Load(); !x.IsSuspected || !isDecided {
			list = append(list, x.LintFinding)
		}
	}
	return slices.Concat(list, s.environmentSlips(), s.lenientSlips())
}

// openSuspects implements transition.Source.OpenSuspects.
func (s *Spec) openSuspects() (list []transition.LintFinding) {
	for _, x := range s.suspects {
		if x.IsSuspected = !x.isConfirmed.Load(); x.IsSuspected {
			list = append(list, x.LintFinding)
		}
	}
	return list
}
