package transition

import (
	"fmt"
	"io"
	"reflect"
	"slices"
	"time"
	"unsafe"

	"mc/internal/base/budget"
	"mc/model"
	"mc/model/profile"
)

// These types hold states only through pointers, so they have the same memory
// layout as their typed counterparts.
type (
	Rule        = model.Rule[Raw]
	Steps       = model.Steps[Raw]
	Property    = model.Property[Raw]
	Fairness    = model.Fairness[Raw]
	Condition   = model.Condition[Raw]
	Obligations = model.CompiledConditions[Raw]
)

// definition has the fields of a model without its methods, some of which would
// copy a Raw. Its Init is nil.
type definition model.Model[Raw]

// System is a model with untyped states. It has all the fields of [model.Model].
type System struct {
	definition

	// Init passes each initial state to add, which copies it.
	Init func(add func(Ptr))

	// NewWorker, if set, returns an equivalent System whose functions use a private
	// context, such as an interpreter's stack. No System of such a model is used by
	// two goroutines at once. NewWorker itself may be called concurrently.
	NewWorker func() *System

	// NextOf, if set, is the model's NextFunc for one rule. It does not evaluate the other
	// rules, and therefore misses their errors.
	NextOf func(rule int, s Ptr, emit func(model.Action, Ptr)) error

	// SkipRules, if set, stops this worker from evaluating the rules that are marked, by index.
	// It also affects every shallow copy of the worker.
	SkipRules func(skipped []bool)

	// Refute, if set, quickly finds some rules for which NextOf would do nothing. It sets refuted, by rule.
	Refute func(s Ptr, refuted []bool)

	// ListNext, if set, returns the successors that the NextFunc would emit, one after the other,
	// and their rules. If it reports false, the caller must use the NextFunc. The results are
	// valid until the next call of either function. SetNext clears ListNext.
	ListNext func(s Ptr) (states []uint64, rules []uint16, ok bool)

	// Pure says that the functions of the model only compute their results. They do not even
	// print, so nobody can tell whether a call is repeated.
	Pure bool

	// Key, if set, writes the deduplication key of s to KeyWords zeroed words, like
	// a VIEW in TLC. Of the states with one key, a search keeps the first it finds.
	Key      func(s Ptr, key []uint64)
	KeyWords int

	// ActionConstraint, if set, excludes steps as Within excludes states. The
	// properties are still checked on an excluded step and in its successor.
	ActionConstraint func(before, after Ptr) bool

	// SideData, if set, holds the values that states refer to. All workers share it.
	SideData SideData
	// LimitCaches, if set, limits the total size of the workers' caches. Zero means no limit.
	LimitCaches func(bytes int64)
	// WorkerBytes, if set, estimates the memory of this worker that LimitCaches does not limit.
	// Only the worker's goroutine may call it while the worker runs.
	WorkerBytes func() uint64
	// CodeBytes, if set, estimates the memory of the code that all workers share. It may be called at any time.
	CodeBytes func() uint64
	// LimitValues, if set, limits SideData.Bytes. An evaluation that needs more ends in a
	// Failure that wraps ErrMemory. Zero means no limit.
	LimitValues func(bytes int64)
	// NewCopy, if set, returns an equivalent System with SideData of its own, which is almost empty.
	// NewCodec returns the means to move states between such Systems.
	NewCopy  func() (*System, error)
	NewCodec func() Codec
	// Unportable names what keeps the model from having those two functions, if that is known.
	Unportable string
	// OpenCollections makes traces.NamedSystem write the members of a small.Set or a small.Queue.
	// Otherwise it writes their private fields, which readers of released ITF exports expect.
	OpenCollections bool
	// LoadTime is the time that preparing the model took. It counts against a timeout.
	LoadTime time.Duration
	// Budget, if set, limits replays and explanations. A search has its own context and limits.
	Budget *budget.Budget

	// Digest, if set, appends bytes to buf that identify s in every process. A model
	// needs it if the bytes of a state vary between runs.
	Digest func(s Ptr, buf []byte) []byte

	// SetInterrupt, if set, gives the worker a function to poll during long
	// evaluations. When stop returns true, the evaluation ends in a Failure.
	SetInterrupt func(stop func() bool)

	// Work, if set, returns the work that this System and its workers have done, in units of
	// a few nanoseconds. The count may lag, and it depends on the encoding.
	Work func() int64

	// NewTerms, if set, returns the Scope for the terms of a model without a Source.
	// The labels map names of the model to those that a script has chosen.
	NewTerms func(labels map[string]string) (Scope, error)

	// NewProfiler, if set, returns the Profiler for a search of this System that is about to begin.
	NewProfiler func() Profiler

	// NewRecoder, if set, returns the Recoder for one search of this System. The argument
	// is the System as the search uses it, after any Edit or Without.
	NewRecoder func(original *System, r Reduction) Recoder
	// Uncompiled says why a model that usually has a Recoder has none. It follows "because".
	Uncompiled string
	// NewDecoder, if set, returns a function that converts states of the given size to this System.
	// The description is a result of Recoding.Describe, and SideData must have been restored with it.
	NewDecoder func(description []byte, words int) (func(from, to Ptr), error)

	// Effects is set if the functions of the model have effects or observe the search.
	// Begin then starts a search on this worker, and returns the Status that the search must update.
	// Rehearse is Begin for a second search, whose effects must stay within the worker.
	Effects         *Effects
	Begin, Rehearse func() *Status
	// Periodic, if set, is called now and then by a search with Effects. Its error ends the search.
	Periodic func() error

	// Temporal is set if the model has properties of kind TemporalFormula.
	Temporal *Temporal

	// AuditSymmetry is set if Canonical may be unsound. It makes this worker test, in each state that
	// it expands or checks, that the images of that state behave alike. Nil ends those tests.
	AuditSymmetry func(*SymmetryAudit)

	// AsymmetricPredicate, if set, says why a user's predicate forbids the use of Canonical.
	AsymmetricPredicate string

	// Source is set if the model was loaded from source files.
	Source *Source

	// Conjuncts, if set, lists the conjuncts of the actions for coverage, and returns the number
	// of their counters. The error says why they cannot be counted. CountConjuncts adds the
	// evaluations that the expansion of s needs to the counters, and reports whether it finished.
	Conjuncts      func() (list []Conjunct, counters int, err error)
	CountConjuncts func(s Ptr, counters []uint64) bool

	// Render, if set, formats a state for error messages, and for traces if the
	// model has no View.
	Render func(s Ptr) string

	next          NextFunc
	abstract      *Abstraction // set if this System is the abstract model
	onFailedAudit func(error)
	auditWorkers  int
	status        *Status // see SetEffects
	layout        reflect.Type
	size          uintptr // exceeds the size of layout only for a model.Box
}

// SideData is an append-only table outside the states, such as interned values.
// It counts against the memory limit and is part of every checkpoint.
type SideData interface {
	// Bytes returns the memory in use. It may be called at any time.
	Bytes() int64

	// Save writes the entries from the given position on, and returns the position
	// after them. No worker runs during Save.
	Save(w io.Writer, from int) (to int, err error)

	// Load restores the concatenated output of Save, and returns the position after it.
	Load(r io.Reader) (to int, err error)
}

// untyped holds the functions of package model that need a state size or type.
var untyped = reflect.Zero(reflect.TypeFor[model.Template[Raw]]().Field(0).Type).Interface().(interface {
	ModelProfile(model unsafe.Pointer) **profile.Profile
	TemplateProfile(template unsafe.Pointer) **profile.Profile
	Abstraction(model unsafe.Pointer) *any
	BuiltWith(model unsafe.Pointer) ([]model.Constant, model.Values)
	Reducible(*Property) *any
	NewGatherer(size uintptr, batch int, sink func([]model.Action)) *model.Gatherer[Raw]
	Reset(*model.Gatherer[Raw])
	Emit(out *Steps, a model.Action, after Ptr)
	StepsOf(*model.Gatherer[Raw]) *Steps
	Assess(m *model.Model[Raw], size uintptr, p *Property, f *Fairness, states []unsafe.Pointer, loop int) (*model.LassoEvaluation, error)
	Alike(m *model.Model[Raw], size uintptr, a, b Ptr) bool
	DecidedAt(m *model.Model[Raw], size uintptr, p *Property, before Ptr, a model.Action, last Ptr) (bool, error)
	Successor(m *model.Model[Raw], size uintptr, s Ptr, a model.Action) Ptr
	Describe(m *model.Model[Raw], layout reflect.Type, s Ptr) model.View
	CheckPlain(reflect.Type) error
})

// NewSystem returns an empty System whose states have the given type.
func NewSystem(layout reflect.Type) *System { return &System{layout: layout, size: layout.Size()} }

// WithLayout returns a shallow copy of sys whose states have another type. The caller
// must replace every function that uses a state.
func (sys *System) WithLayout(layout reflect.Type) *System {
	changed := *sys
	changed.layout, changed.size = layout, layout.Size()
	return &changed
}

// asModel gives access to the methods of model.Model that do not copy states.
func asModel(sys *System) *model.Model[Raw] { return (*model.Model[Raw])(&sys.definition) }

// ForWorker returns a System for the use of one goroutine.
func (sys *System) ForWorker() *System {
	if sys.NewWorker == nil {
		return sys
	}
	worker := *sys.NewWorker()
	worker.NewWorker, worker.Budget = sys.NewWorker, sys.Budget
	return &worker
}

// Edit returns a shallow copy of sys with change applied to it and to its workers.
// The change must clone any slice that it modifies.
func (sys *System) Edit(change func(*System)) *System {
	edited := *sys
	if sys.NewWorker != nil {
		edited.NewWorker = func() *System { return sys.NewWorker().Edit(change) }
	}
	edited.mapCopies(func(m *System) (*System, error) { return m.Edit(change), nil })
	change(&edited)
	return &edited
}

// Without is [model.Model.Without]. In a TLA+ specification, the actions become FALSE, also under ENABLED and in
// fairness conditions. The result may then be a new model, which has neither the states nor the edits of sys.
func (sys *System) Without(names ...string) (*System, error) {
	reduced, err := sys.Skipping(names...)
	if err != nil || sys.Source == nil {
		return reduced, err
	}
	redefined, err := sys.Source.Redefine(AbsentRules(reduced.Rules))
	if err != nil {
		return nil, err
	} else if redefined == nil {
		return reduced, nil
	}
	var absent []string
	for _, rule := range reduced.Rules {
		if rule.Absent {
			absent = append(absent, rule.Name)
		}
	}
	return redefined.Skipping(absent...)
}

// Skipping returns a model with the same states that takes no step of the named actions.
func (sys *System) Skipping(names ...string) (*System, error) {
	m, err := asModel(sys).Without(sys.currentNames(names)...)
	if err != nil {
		return nil, err
	}
	reduced := *sys
	switch {
	case sys.SkipRules != nil:
		reduced = *sys.ForWorker()
		reduced.disableRulesExcept(m)
		reduced.SkipRules(AbsentRules(reduced.Rules))
	case sys.next != nil:
		reduced.disableRulesExcept(m)
	default:
		reduced.definition = definition(*m)
	}
	if sys.NewWorker != nil {
		reduced.NewWorker = func() *System {
			worker, _ := sys.NewWorker().Skipping(names...) // a worker has the same rules
			return worker
		}
	}
	reduced.mapCopies(func(m *System) (*System, error) { return m.Skipping(names...) })
	return &reduced, nil
}

// Text is [model.Model.Text].
func (sys *System) Text(a model.Action) string {
	if sys.Source != nil {
		return sys.Source.Label(a).Text
	}
	return asModel(sys).Text(a)
}

// Story is [model.Model.Story].
func (sys *System) Story(a model.Action, before, after Ptr) model.Story {
	if sys.Source != nil {
		return model.Story{Title: sys.Text(a)}
	}
	return asModel(sys).Story(a, before, after)
}

// Rule is [model.Model.Rule].
func (sys *System) Rule(name string) int { return asModel(sys).Rule(name) }

// Property is [model.Model.Property].
func (sys *System) Property(name string) (*Property, bool) { return asModel(sys).Property(name) }

// Select returns the parts of the named properties, in the order of the names. Nil selects
// every property that is not OnRequest.
func (sys *System) Select(names []string) (selected []*Property, err error) {
	var known []string
	for i := range sys.Properties {
		p := &sys.Properties[i]
		if known = append(known, p.Name); names == nil && !p.OnRequest {
			selected = append(selected, p)
		}
	}
	for _, name := range names {
		parts := sys.Parts(name)
		if len(parts) == 0 {
			return nil, fmt.Errorf("%s has no property %q%s", sys.Name, name, model.DidYouMean(name, append(known, model.DeadlockName)))
		}
		selected = append(selected, parts...)
	}
	return selected, nil
}

// FairnessNamed is [model.Model.FairnessNamed].
func (sys *System) FairnessNamed(name string) (*Fairness, bool) {
	return asModel(sys).FairnessNamed(name)
}

// FairnessOf is [model.Model.FairnessOf].
func (sys *System) FairnessOf(p *Property, name string) (*Fairness, bool) {
	return asModel(sys).FairnessOf(p, name)
}

// FairnessNames is [model.Model.FairnessNames].
func (sys *System) FairnessNames() []string { return asModel(sys).FairnessNames() }

// Obligations is [model.Model.Obligations].
func (sys *System) Obligations(conditions []Condition) (*Obligations, error) {
	return asModel(sys).Obligations(conditions)
}

// CheckPlain is [model.Model.CheckPlain].
func (sys *System) CheckPlain() error { return untyped.CheckPlain(sys.layout) }

// Describe is [model.Model.Describe]. Without a View, it prefers Render.
func (sys *System) Describe(s Ptr) model.View {
	if sys.View == nil && sys.Render != nil {
		return model.View{Lanes: []model.Lane{{Name: "state", Fields: []model.Field{{Name: "value", Value: sys.Render(s)}}}}}
	}
	return untyped.Describe(asModel(sys), sys.layout, s)
}

// Alike is [model.Model.Alike]. States with the same Key are also alike.
func (sys *System) Alike(a, b Ptr) bool {
	return untyped.Alike(asModel(sys), sys.size, a, b) || sys.Key != nil && slices.Equal(sys.keyOf(a), sys.keyOf(b))
}

func (sys *System) keyOf(s Ptr) []uint64 {
	key := make([]uint64, sys.KeyWords)
	sys.Key(s, key)
	return key
}

// Adds is [model.Model.Adds].
func (sys *System) Adds(before, after Ptr) string {
	if sys.Forgets == nil || sys.Equal(before, after) {
		return ""
	}
	return sys.Forgets.Adds(before, after)
}

// Successor is [model.Model.Successor].
func (sys *System) Successor(s Ptr, a model.Action) (after State, enabled bool) {
	next := untyped.Successor(asModel(sys), sys.size, sys.Clone(s), a)
	if next == nil {
		return State{}, false
	}
	return sys.State(next), true
}

// DecidedAt is [model.Model.DecidedAt].
func (sys *System) DecidedAt(p *Property, path Path) (decided bool, why error) {
	var before Ptr
	var a model.Action
	if n := len(path.Steps); n > 0 {
		before, a = Path{Start: path.Start, Steps: path.Steps[:n-1]}.Last().Ptr(), path.Steps[n-1].Action
	}
	return untyped.DecidedAt(asModel(sys), sys.size, p, before, a, path.Last().Ptr())
}

// Assess is [model.Model.Assess].
func (sys *System) Assess(p *Property, f *Fairness, lasso *Lasso) (*model.LassoEvaluation, error) {
	if p.Kind == model.TemporalFormula {
		return sys.assessFormula(p, lasso)
	}
	states := []unsafe.Pointer{unsafe.Pointer(lasso.Start.Ptr())}
	for _, step := range lasso.Steps {
		states = append(states, unsafe.Pointer(step.After.Ptr()))
	}
	return untyped.Assess(asModel(sys), sys.size, p, f, states, lasso.Loop)
}
