package tla

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"mc/internal/base/budget"
	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/resolve"
	"mc/internal/tla/source"
	"mc/model"
	"mc/model/transition"
)

// Options control how a specification is loaded. The zero value loads Spec.tla with Spec.cfg.
type Options struct {
	// Config is the path of the configuration. The default is the path of the module
	// with the extension .cfg.
	Config string

	// RequireConfig makes a missing configuration an error, as in TLC. Otherwise, the
	// configuration of a module with a PlusCal algorithm defaults to SPECIFICATION Spec.
	// So does that of any module if Set or Check is given; without Spec, it uses Init and Next.
	RequireConfig bool

	// Library lists the directories to search for modules after that of the root module.
	Library []string

	// Set overrides constants of the configuration. A value has the syntax of a
	// configuration, such as "3", "{a, b}" or "<- Definition".
	Set map[string]string
	// Literal names the settings in which a word is always a model value, as in a configuration.
	// In the others, a word that replaces a string is a string.
	Literal []string

	// AllowAmbiguous accepts a word in a setting even if it may stand for another value, such as that
	// of a definition with the same name. A search that began with such a setting needs it to resume.
	AllowAmbiguous bool

	// Check, if not nil, lists the definitions to check instead of the INVARIANT and
	// PROPERTY sections of the configuration. The name "deadlock" is ignored.
	Check []string

	// Predicates are checked before the other properties. Check need not name them.
	Predicates []Predicate

	// DefinitionsOnly loads the definitions and constants, for the evaluation of expressions.
	// The model has no assumptions, properties or states. The configuration is optional,
	// and the path of the module may be empty.
	DefinitionsOnly bool

	// LikeTLC omits three checks that TLC lacks. A temporal formula as INIT or NEXT is an error
	// only when it is evaluated, and a simulation skips the initial predicate of a PROPERTY.
	// SYMMETRY also keeps the permutations that change a constant, and the
	// steps of Next == Old /\ UNCHANGED v are named Next.
	LikeTLC bool

	// Lenient reads the input as TLC does, which stored traces and runs may need. It keeps a stale PlusCal translation,
	// accepts misspelled settings, wraps JSON numbers to 32 bits, and keeps the VIEW as the model's key. LikeTLC implies that much.
	// Lenient also skips the steps of a disabled action without redefining it. A result has a gap for each such effect.
	Lenient bool

	// OtherSide selects the second side of a module whose PlusCal algorithm and translation both need a check.
	OtherSide bool

	// ForProof accepts an assumption that cannot be evaluated because it ranges over an infinite set.
	ForProof bool

	// AllStates ignores CONSTRAINT, ACTION_CONSTRAINT, VIEW and SYMMETRY, which can hide reachable states.
	AllStates bool

	// Invariants and Postconditions list expressions to check in addition. They are evaluated in the scope
	// of the root module, and the text of each is its name.
	Invariants, Postconditions []string

	// Print receives the output of Print and PrintT, and Warn receives warnings from
	// evaluation. Their calls never overlap. A nil function discards the text.
	Print, Warn func(string)

	// Context, if set, cancels loading. It has no effect on a search.
	Context context.Context

	// Memory, if not 0, limits the bytes of the values that loading computes. Exceeding
	// it is an [Error] of kind [LimitExceeded]. A search sets its own limit.
	Memory uint64

	// Runtime controls the operators that have effects or describe the run.
	Runtime Runtime

	// NoCompile keeps a search from compiling the model to flat states. It affects only speed and memory.
	NoCompile bool

	_ struct{}
}

func (o *Options) isLenient() bool { return o.Lenient || o.LikeTLC }

// Load reads the module at path with its configuration, and checks its assumptions.
// A problem in those files is reported as an [*Error].
func Load(path string, o Options) (*Spec, error) {
	began := time.Now()
	o.Library, o.Set, o.Check = slices.Clone(o.Library), maps.Clone(o.Set), slices.Clone(o.Check)
	o.Warn, o.Predicates = onlyOnce(o.Warn), slices.Clone(o.Predicates)
	s, err := loadEitherSide(path, o)
	if err != nil {
		return nil, err
	}
	s.loadTime = time.Since(began)
	return s, nil
}

// load resolves and compiles s, which has only its path and its options.
func (s *Spec) load(readFile func(path string) (*source.File, error)) (err error) {
	path, o := s.path, s.options
	var loaded atomic.Bool
	defer loaded.Store(true)
	selected := resolve.Options{Module: path, DefinitionsOnly: o.DefinitionsOnly, TemporalActions: o.LikeTLC, Config: o.Config, RequireConfig: o.RequireConfig, Library: o.Library, Set: o.Set, Literal: o.Literal,
		AllowAmbiguous: o.AllowAmbiguous, Lenient: o.isLenient(), Check: definitionNames(o.Check),
		Invariants: o.Invariants, Postconditions: o.Postconditions,
		CyclicOverrides: strings.EqualFold(o.Runtime.Properties["tlc2.tool.impl.SpecProcessor.allowCyclicRedefinitions"], "true"),
		Cancelled:       func() bool { return o.Context != nil && o.Context.Err() != nil }}
	selected.OtherSide, selected.OnAmbiguity = o.OtherSide, func() { s.isAmbiguous = true }
	s.read = map[string]*source.File{}
	selected.ReadFile = func(path string) (*source.File, error) {
		if loaded.Load() { // A later expression can import a further module.
			return source.ReadFile(path)
		}
		file, err := readFile(path)
		if err == nil {
			s.read[path] = file
		}
		return file, err
	}
	if path == "" && o.DefinitionsOnly {
		selected = selected.WithEmptyModule()
	}
	selected.Predicates = predicateFiles(o.Predicates)
	for _, p := range o.Predicates {
		selected.Check = slices.DeleteFunc(selected.Check, func(name string) bool { return name == p.Name })
	}
	s.resolved, s.scope, err = resolve.LoadWithScope(selected)
	if o.Context != nil && o.Context.Err() != nil {
		return budget.Err(o.Context)
	}
	if err != nil {
		return publicError(err)
	}
	if resolved := s.resolved; o.AllStates {
		resolved.Constraints, resolved.ActionConstraints, resolved.View, resolved.Symmetry = nil, nil, nil, nil
	}
	if !o.LikeTLC {
		s.views = furtherViews(s.resolved, o.Predicates)
	}
	if added := s.addedToView(); added != nil {
		extendView(s.resolved, added)
	}
	if err := s.addProgressClaims(); err != nil {
		return publicError(err)
	}
	if o.Context != nil {
		s.useBudget(o.Context)
	}
	err = s.compile(func() bool { return !loaded.Load() && o.Context != nil && o.Context.Err() != nil })
	if o.Context != nil && o.Context.Err() != nil {
		return budget.Err(o.Context)
	}
	if err != nil {
		return publicError(err)
	}
	s.runtime.EndLoading()
	s.program.Table().SetLimit(0)
	return nil
}

// Parse reads the module at path and the modules that it imports, without a configuration.
// It reports errors of syntax, names and levels as an [*Error]. Of the options, it uses
// Library and Warn. Like TLC's parser, it reads a stale PlusCal translation.
func Parse(path string, o Options) (files []string, err error) {
	sources, warnings, err := resolve.Parse(resolve.Options{Module: path, Library: o.Library, Lenient: true})
	for _, f := range sources {
		files = append(files, f.Path)
	}
	for _, w := range warnings {
		if o.Warn != nil {
			o.Warn(warning(w.Span, w.Message))
		}
	}
	return files, publicError(err)
}

// renamedDeadlock stands for a definition named "deadlock", a name that the engine reserves.
const renamedDeadlock = "invariant-" + model.DeadlockName

// definitionNames converts the names of checks to the names of their definitions.
func definitionNames(checks []string) []string {
	names := slices.DeleteFunc(slices.Clone(checks), func(name string) bool { return name == model.DeadlockName })
	if i := slices.Index(names, renamedDeadlock); i >= 0 {
		names[i] = model.DeadlockName
	}
	return names
}

// formula is a compiled formula of the configuration.
type formula struct {
	ir.Formula
	code *eval.Formula
}

// compile prepares s for a search. It works in a fixed order, because a resumed run
// must intern the same constants in the same order as the saved run.
func (s *Spec) compile(cancelled func() bool) (err error) {
	if s.program, err = eval.Compile(s.resolved, s.evalOptions(cancelled)); err != nil {
		return err
	}
	m := s.program.NewMachine()
	defer m.Heap().Shrink()
	check := s.checkAssumption
	if s.options.ForProof || transition.HasOwnStart(s.options.Set) { // The latter is the trace of a proof.
		check = s.checkFiniteParts
	}
	assumptions := s.resolved.Assumptions
	if s.hasCheckedAssumptions {
		assumptions = nil
	}
	for _, assumption := range assumptions {
		if err := check(m, assumption); err != nil {
			return err
		}
	}
	if s.invariants, err = s.compileAll(s.resolved.Invariants); err != nil {
		return err
	}
	if s.constraints, err = s.compileAll(s.resolved.Constraints); err != nil {
		return err
	}
	if s.actionConstraints, err = s.compileAll(s.resolved.ActionConstraints); err != nil {
		return err
	}
	for i := range s.invariants {
		if f := &s.invariants[i]; f.Name == model.DeadlockName {
			f.Name = renamedDeadlock
		}
	}
	if err := s.compileProperties(m); err != nil {
		return err
	}
	if err := s.compilePredicates(); err != nil {
		return err
	}
	if alias := s.resolved.Alias; alias != nil {
		if s.alias, err = s.program.Formula(alias.Expr); err != nil {
			return err
		}
	}
	if err := cmp.Or(s.listRules(), s.compileView(), s.compileSymmetry(m), s.restrictSymmetry(), s.compileConclusions()); err != nil {
		return err
	}
	s.findLog(m)
	s.findEffects()
	s.openAccounts()
	s.findRedrawnConstants()
	s.findSuspects(m)
	s.findSharedIdentifiers(m)
	return nil
}

// evalOptions serializes the output of the workers.
func (s *Spec) evalOptions(cancelled func() bool) eval.Options {
	var mutex sync.Mutex
	o := eval.Options{Cancelled: cancelled, Memory: int64(min(s.options.Memory, math.MaxInt64))}
	if s.options.LikeTLC {
		o.Wrappers = eval.NoWrappers
	}
	if s.options.Print != nil {
		o.Print = func(text string) {
			mutex.Lock()
			defer mutex.Unlock()
			s.options.Print(source.Escape(text))
		}
	}
	if s.options.Warn != nil {
		o.Warn = func(at source.Span, message string) {
			mutex.Lock()
			defer mutex.Unlock()
			s.options.Warn(warning(at, message))
		}
	}
	s.runtime = s.newRuntime(o.Warn)
	o.Runtime = s.runtime
	return o
}

func warning(at source.Span, message string) string {
	if !at.IsValid() {
		return source.Escape(message)
	}
	return at.String() + ": " + source.Escape(message)
}

// compileAll compiles the formulas of one section of the configuration, without repeats.
func (s *Spec) compileAll(formulas []ir.Formula) (compiled []formula, err error) {
	for _, f := range formulas {
		if slices.ContainsFunc(compiled, func(g formula) bool { return g.Name == f.Name }) {
			continue
		}
		code, err := s.program.Formula(f.Expr)
		if err != nil {
			return nil, err
		}
		compiled = append(compiled, formula{f, code})
	}
	return compiled, nil
}

func (s *Spec) checkAssumption(m *eval.Machine, assumption ir.Formula) error {
	code, err := s.program.Formula(assumption.Expr)
	if err != nil {
		return err
	}
	holds, err := m.Holds(code, nil, nil)
	if err != nil || holds {
		return errorIn(assumptionRole, err)
	}
	return s.falseAssumption(m, formula{assumption, code})
}

// listRules gives the engine one rule for each action, with the same index.
func (s *Spec) listRules() error {
	for i, action := range s.program.Actions() {
		if i == math.MaxUint16 {
			return source.Errorf(source.Limit, action.Span, "the next-state relation has more than %d named actions", i)
		}
		s.rules = append(s.rules, transition.Rule{Name: action.Name, Ref: location(action.Span)})
	}
	return nil
}
