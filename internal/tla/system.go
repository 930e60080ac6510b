package tla

import (
	"errors"
	"reflect"
	"sync"
	"sync/atomic"

	"mc/model"
	"mc/model/transition"
)

// System returns the model in the form that explorer.CheckSystem, traces.RecordSystem
// and traces.ReplaySystem accept. The Systems of one Spec understand each other's states.
func (s *Spec) System() *transition.System { return s.systemWith(make(ledger, len(s.accounts))) }

func (s *Spec) systemWith(l ledger) *transition.System {
	return (&worker{spec: s, meter: new(atomic.Int64), ledger: l}).system()
}

func (w *worker) system() *transition.System {
	s := w.spec
	sys := transition.NewSystem(s.layout())
	sys.Name, sys.Doc, sys.Rules = s.Name(), s.doc(), s.rules
	meter, ledger := w.meter, w.ledger
	sys.NewWorker, sys.SetInterrupt = func() *transition.System { return (&worker{spec: s, meter: meter, ledger: ledger}).system() }, w.setInterrupt
	if meter != nil {
		sys.Work = meter.Load
	}
	if ledger != nil && s.HasBehavior() {
		sys.NewProfiler = w.newProfiler
	}
	sys.SideData, sys.Digest = s.program.Table(), w.digest
	sys.LimitCaches, sys.LimitValues, sys.LoadTime = s.program.LimitCaches, s.program.Table().SetLimit, s.loadTime
	sys.WorkerBytes, sys.CodeBytes = w.bytes, s.program.CodeBytes
	sys.View, sys.Render, sys.Source = w.describe, w.render, w.source()
	sys.Source.Versions = w.versions(sys)
	sys.Init, sys.Budget = w.initialStates, s.budget.Load()
	if sys.Unportable = s.unportable(); sys.Unportable == "" {
		sys.NewCopy, sys.NewCodec = w.newCopy, w.newCodec
	}
	sys.NewDecoder = s.newDecoder
	if sys.Uncompiled = s.whyNotCompilable(); sys.Uncompiled == "" {
		sys.NewRecoder = w.newRecoder
	}
	nextOf := w.nextFunc()
	sys.SetNext(func(s transition.Ptr, emit func(model.Action, transition.Ptr)) error {
		return nextOf(allActions, s, emit)
	})
	sys.NextOf, sys.SkipRules, sys.Pure = nextOf, w.skipRules, s.isPure()
	if s.HasBehavior() {
		sys.Conjuncts, sys.CountConjuncts = s.conjuncts, w.countConjuncts
	}
	for _, p := range s.asked {
		sys.Properties = append(sys.Properties, w.predicateProperty(p))
	}
	for _, f := range s.invariants {
		sys.Properties = append(sys.Properties, w.invariant(f))
	}
	w.addProperties(sys)
	if len(s.constraints) > 0 {
		sys.Within = func(state transition.Ptr) bool { return w.allHold(s.constraints, w.state(state), nil) }
	}
	if len(s.actionConstraints) > 0 {
		sys.ActionConstraint = func(before, after transition.Ptr) bool {
			return w.allHold(s.actionConstraints, w.state(before), w.state(after))
		}
	}
	w.addPossible(sys)
	if s.resolved.View != nil {
		w.setView(sys, s.view)
	}
	if s.symmetry != nil {
		sys.Canonical = w.leastPermutation
	} else {
		sys.Asymmetric = "the configuration has no SYMMETRY"
	}
	if s.audited || s.asymmetry != "" {
		sys.AuditSymmetry = w.auditSymmetry
	}
	if s.effects != nil && !w.silent {
		w.addEffects(sys)
	}
	return sys
}

func (s *Spec) layout() reflect.Type {
	return reflect.ArrayOf(len(s.resolved.Variables), reflect.TypeFor[uint32]())
}

func (s *Spec) doc() string { return "The TLA+ module " + s.Name() + "." }

// invariant returns f as a property. Its witness is constant, because a search can meet
// millions of violations. A trace gets the details from worker.explain.
func (w *worker) invariant(f formula) transition.Property {
	violated := errors.New(f.Name + " is false")
	return transition.Property{
		Name: f.Name, Kind: model.Always, Doc: f.Name + " holds in every reachable state.", Ref: location(f.Span),
		State: func(s transition.Ptr) error {
			if w.holds(invariantRole, f.code, w.state(s), nil) {
				return nil
			}
			return violated
		},
	}
}

// source returns what traces need from the model.
func (w *worker) source() *transition.Source {
	s, written := w.spec, w.spec.asWritten()
	out := &transition.Source{
		Module: s.resolved.Sources[0].Path, Config: s.Config(), Library: s.options.Library, Set: s.options.Set, LikeTLC: s.options.LikeTLC,
		Variables: w.variables, Unabbreviated: w.unabbreviated, Explain: w.explain, Label: s.label, StepsTo: w.stepsTo,
		NewScope: w.newScope, Defines: s.scope.Defines, Disabled: w.disabled, WhyDisabled: w.whyDisabled, Outline: s.outline, Edits: written.edits, Weakened: written.weakened, PropertyDigests: written.propertyDigests, Sizes: written.sizes, Subactions: w.subactions,
		SubactionTo:   w.subactionTo,
		KeepArguments: func() { w.keeps = true }, Arguments: s.labels.arguments, Whole: w.wholeVariables, ForTests: w.forTests,
		FormerNames: sync.OnceValue(s.program.FormerNames), NextUses: written.nextUses,
		Reload: s.reloadWith, Redefine: s.redefine, Constants: s.Constants,
		Skipped: s.resolved.Skipped, Unconfigured: s.resolved.Unconfigured, UsesEnabled: s.usesEnabled, UnusedSymmetry: s.unusedSymmetry, SkippedAssumptions: s.skippedAssumptions, Slips: s.slips, OpenSuspects: s.openSuspects,
		Ambiguity: s.Ambiguity, OtherSide: s.otherSystem, Mute: w.mute, IsFault: isFault,
		UseLabels: func(sys *transition.System) {
			w.mute()
			sys.SetNext(w.labelledNext)
			if history := s.runtime.History; history != nil && sys.Effects == nil { // The ALIAS observes the trace.
				sys.SetEffects(history, &w.context().Status)
			}
		},
	}
	for _, f := range s.resolved.Sources {
		out.Files = append(out.Files, transition.SourceFile{Path: f.Path, Digest: f.Digest, Text: f.File.Text})
		if f.Stale {
			out.Stale = append(out.Stale, f.Path)
		}
		for _, w := range f.TranslationWarnings {
			out.TranslationWarnings = append(out.TranslationWarnings, transition.SourceWarning{File: f.Path, Line: w.Span.Position().Line, Message: w.Message,
				IsAmbiguity: f.Ambiguity != nil && w == f.Ambiguity.Warning})
		}
	}
	for _, v := range s.resolved.Variables {
		out.Names = append(out.Names, v.Name)
	}
	for _, u := range s.resolved.UnknownStrings {
		out.UnknownStrings = append(out.UnknownStrings, transition.UnknownString(u))
	}
	if len(s.views) > 0 {
		out.Views = &transition.Views{Name: s.View(), Further: s.views, Use: w.useView, IsExtended: s.addedToView() != nil}
	}
	out.UseBudget, out.Excluded = s.useBudget, w.excluded
	if s.HasBehavior() && !s.options.LikeTLC { // mc tlc has no warning about dead actions.
		out.InnerActions = w.innerActions
	}
	out.Postconditions, out.Possible = namesOf(s.postconditions), namesOf(s.possible)
	w.addInputs(out)
	if s.alias != nil {
		w.addAlias(out)
	}
	return out
}
