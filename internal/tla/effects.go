package tla

// This file connects the operators with effects to the options, and to the engine.

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"

	"mc/internal/tla/compiler"
	"mc/internal/tla/effect"
	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/model/transition"
)

// Runtime controls the operators that have effects or describe the run. With the zero
// value, a specification can read files, but it cannot write them or run commands.
type Runtime struct {
	// Seed determines the choices of RandomElement and of the module Randomization.
	Seed uint64

	// AllowWrite lets the specification write files other than its inputs. Otherwise each
	// write is skipped with a warning.
	AllowWrite bool

	// AllowExec lets the specification run commands. Otherwise running one is an [Error], and so is
	// a write to an executable file, a launcher, .git or a dotfile in the home directory.
	AllowExec bool

	// These fields only describe the run to TLCGet("config"). Depth and Traces are the
	// limits of a simulation, or -1.
	NoDeadlock, Simulate bool
	Depth, Traces        int

	// Properties holds the values of TLCGet("-Dname"), by name.
	Properties map[string]string

	// RecordedEnvironment has entries NAME=VALUE from a stored trace. IOEnv gets those that the specification cannot name.
	RecordedEnvironment []string

	_ struct{}
}

func (s *Spec) newRuntime(warn func(source.Span, string)) *effect.Runtime {
	r := s.options.Runtime
	o := effect.Options{Seed: r.Seed, AllowWrite: r.AllowWrite, AllowExec: r.AllowExec, Deadlock: s.resolved.CheckDeadlock && !r.NoDeadlock,
		Simulate: r.Simulate, Depth: r.Depth, Traces: r.Traces, Properties: r.Properties, ModelValues: s.resolved.ModelValues,
		WrapsNumbers: s.options.isLenient(), Spec: s.specRecord, Action: s.actionRecord}
	s.mentions = &mentions{spec: s.resolved}
	s.enumeratesEnvironment = sync.OnceValue(func() *ir.Expr { return s.mentions.enumeration(nil) })
	o.CanName, o.Unnamed = s.mentions.canName, r.RecordedEnvironment
	o.DigestsUnnamed = s.options.Lenient && r.RecordedEnvironment == nil
	for _, f := range s.resolved.Sources {
		o.Sources = append(o.Sources, f.Path)
	}
	for _, v := range s.resolved.Variables {
		o.Variables = append(o.Variables, v.Name)
	}
	if warn != nil {
		o.Warn = func(message string) { warn(source.Span{}, message) }
	}
	return effect.NewRuntime(o)
}

// context returns the registers and the Status that the machines of w share.
func (w *worker) context() *effect.Worker {
	if w.effects == nil {
		w.effects = &effect.Worker{Runtime: w.spec.runtime}
	}
	return w.effects
}

// effectsOf returns the effects of formulas, and names one of them. A formula may be nil.
func effectsOf(formulas ...*eval.Formula) (all effect.Set, cause string) {
	for _, f := range formulas {
		if f == nil {
			continue
		}
		effects, operator, at := f.Effects()
		if _, name, _ := strings.Cut(operator, "!"); cause == "" && effects != 0 {
			cause = strings.TrimRight(strings.TrimSuffix(name, " has"), "[]") + " at " + location(at)
		}
		all |= effects
	}
	return all, cause
}

// searchFormulas returns every formula that a search evaluates.
func (s *Spec) searchFormulas() []*eval.Formula {
	formulas := slices.Concat(s.program.Behavior(), s.predicates())
	for _, part := range s.parts {
		if part.kind == transition.InitialPart {
			formulas = append(formulas, part.conjuncts...)
		}
	}
	for _, part := range s.view {
		formulas = append(formulas, part.code)
	}
	return formulas
}

// findEffects decides whether a search must follow TLC's order with one worker.
func (s *Spec) findEffects() {
	effects, reason := effectsOf(s.searchFormulas()...)
	isLevelConstant := effects != 0 && effects&^effect.LevelConstant == 0 && s.possible == nil && s.periodic == nil && s.log == nil
	switch {
	case !s.HasBehavior():
		return
	case s.possible != nil:
		reason = "_POSSIBLE"
	case s.periodic != nil:
		reason = "_PERIODIC"
	case s.log != nil && s.postconditions != nil: // The report of a mismatch needs the deepest state.
		reason = cmp.Or(reason, "the validation of "+s.log.Path)
	}
	inPossible, _ := effectsOf(codeOf(s.possible)...)
	inAlias, _ := effectsOf(s.alias)
	history := &transition.Effects{Reason: reason, Positional: (effects|inPossible|inAlias)&(effect.Position|effect.Progress) != 0,
		ReadsLevel: effects&effect.Position != 0, IsLevelConstant: isLevelConstant}
	if reason != "" || history.Positional {
		s.runtime.History = history
	}
	s.warnAboutAlias(inAlias)
	if reason == "" {
		return
	}
	if s.effects = history; s.liveness != nil {
		history.StateAtoms, history.StepAtoms = withEffects(s.liveness.states), withEffects(s.liveness.steps)
	}
}

// isPure reports whether a search neither has effects nor prints.
func (s *Spec) isPure() bool { return s.effects == nil && !s.prints() }

// prints reports whether a formula of the search may print.
func (s *Spec) prints() bool {
	return slices.ContainsFunc(s.searchFormulas(), func(f *eval.Formula) bool { return f != nil && f.Prints() })
}

// withEffects returns the indexes of the formulas that have effects.
func withEffects(formulas []*eval.Formula) (indexes []int) {
	for i, f := range formulas {
		if effects, _ := effectsOf(f); effects != 0 {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// stepFormulas returns the formulas that generate and identify the successors of a state.
func (s *Spec) stepFormulas() (formulas []*eval.Formula) {
	if behavior := s.program.Behavior(); behavior != nil {
		formulas = append(formulas, behavior[1])
	}
	for _, part := range s.view {
		formulas = append(formulas, part.code)
	}
	return formulas
}

// whyNotCompilable says why a search may not compile the model to flat states, or returns "". The
// compiler evaluates states out of order, and has no bank for the intermediate state of a composition.
// A constraint or a property may have effects, because the evaluator then runs that formula.
func (s *Spec) whyNotCompilable() string {
	_, composes := s.program.Uses()
	_, effectful := effectsOf(s.stepFormulas()...)
	switch n := len(s.resolved.Variables); {
	case s.options.NoCompile:
		return "the compiler is turned off"
	case !s.HasBehavior() || n == 0:
		return "it has no variables or no behavior"
	case n > compiler.MaxVariables:
		return fmt.Sprintf("it has more than %d variables", compiler.MaxVariables)
	case effectful != "":
		return "its next-state relation or VIEW has effects or observes the search (" + effectful + ")"
	case s.possible != nil:
		return "it uses _POSSIBLE"
	case composes:
		return `it composes actions with \cdot`
	}
	return ""
}

func (w *worker) addEffects(sys *transition.System) {
	sys.Begin, sys.Rehearse = w.context().Begin, w.context().Rehearse
	sys.SetEffects(w.spec.effects, &w.context().Status)
	for _, f := range w.spec.periodic {
		sys.Periodic = func() error {
			holds, err := w.machine(0).Holds(f.code, nil, nil)
			if err == nil && !holds {
				err = source.Errorf(source.Assumption, f.Span, "the _PERIODIC formula %s is false", f.Name)
			}
			return errorIn(assumptionRole, err)
		}
	}
}

// dataFiles returns the files that operators have read.
func (s *Spec) dataFiles() (files []transition.SourceFile) {
	inputs, _ := s.runtime.Inputs()
	for _, in := range inputs {
		if in.Digest != "" {
			files = append(files, transition.SourceFile{Path: in.Path, Digest: in.Digest, Copy: in.Copy})
		}
	}
	return files
}

// readsAbsentFile reports whether an operator has looked for a file that does not exist. The result may change if it appears.
func (s *Spec) readsAbsentFile() bool {
	inputs, _ := s.runtime.Inputs()
	return slices.ContainsFunc(inputs, func(in effect.Input) bool { return in.Digest == "" })
}

// writeInputs writes what a result depends on besides the source files and the constants.
// It writes nothing for a model without operators of package effect.
func (s *Spec) writeInputs(w io.Writer) {
	inputs, variables := s.runtime.Inputs()
	for _, in := range inputs {
		fmt.Fprintln(w, "data", in.Digest)
	}
	if len(variables) > 0 {
		fmt.Fprintln(w, "environment", variables)
	}
	if name := s.computedVariable(); name != "" && !s.options.Lenient {
		fmt.Fprintln(w, "omitted", name)
	}
	if o := s.runtime.Options; s.runtime.Described() {
		fmt.Fprintln(w, "run", o.Seed, o.Deadlock, o.Simulate, o.Depth, o.Traces, o.Properties)
	} else if effects, _ := s.program.Uses(); effects&effect.Random != 0 {
		fmt.Fprintln(w, "seed", o.Seed)
	}
}

// draws reports whether the states of a search or its verdicts depend on a random choice.
func (s *Spec) draws() bool {
	searched := *s.resolved
	searched.Assumptions, searched.Postconditions, searched.Alias = nil, nil, nil
	return s.HasBehavior() && slices.ContainsFunc(searched.Formulas(), func(f ir.Formula) bool { return s.program.IsRandom(f.Expr) })
}

// addInputs adds the inputs and the conclusions of the model to the Source of w.
func (w *worker) addInputs(out *transition.Source) {
	s := w.spec
	out.Inputs = func() ([]transition.SourceFile, map[string]string) {
		_, variables := s.runtime.Inputs()
		return s.dataFiles(), variables
	}
	if effects, _ := s.program.Uses(); effects&effect.Random != 0 {
		out.Seed, out.Draws = new(s.runtime.Seed), s.draws()
	}
	afterSearch, _ := effectsOf(append(codeOf(s.postconditions), s.alias)...)
	out.Repeatable = s.effects == nil && afterSearch == 0 && s.runtime.Repeatable()
	out.Prints = s.prints()
	used, _ := s.program.Uses()
	if out.HiddenInputs = used&effect.Run != 0; used&effect.Read != 0 {
		inSearch, _ := effectsOf(slices.Concat(s.searchFormulas(), codeOf(s.possible), codeOf(s.periodic))...)
		out.HiddenInputs = out.HiddenInputs || (inSearch|afterSearch)&effect.Read != 0
	}
	out.HiddenInputs = out.HiddenInputs || s.readsAbsentFile()
	if s.postconditions != nil || s.possible != nil {
		out.Conclude = s.conclude
	}
	if s.log != nil {
		out.Mismatch = w.mismatch
	}
}
