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

// These types are the types of the same names in package model, for untyped states. They hold
// states only through pointers, so they have the same memory layout as their typed counterparts.
type (
	// Rule is an action of a model.
	Rule = model.Rule[Raw]
	// Steps collects the successors that a rule generates.
	Steps = model.Steps[Raw]
	// Property is a requirement to check, such as an invariant, a goal or a liveness property.
	Property = model.Property[Raw]
	// Fairness is a named fairness assumption, which consists of Conditions.
	Fairness = model.Fairness[Raw]
	// Condition is one fairness condition, such as the weak fairness of an action.
	Condition = model.Condition[Raw]
	// Obligations is a list of fairness conditions, prepared for fast evaluation on states and
	// steps.
	Obligations = model.CompiledConditions[Raw]
)

// definition has the fields of a model without its methods, some of which would
// copy a Raw. Its Init is nil.
type definition model.Model[Raw]

// System is a model whose state type is known only at run time. It is either a loaded TLA+
// specification, or a Go model that [Of] has converted. Pass a System to explorer.CheckSystem to
// check it. Programs outside mc should treat it as opaque.
//
// A System has all the fields of [model.Model], such as Name, Rules and Properties. Most of the
// fields below are optional, and only TLA+ models set them.
type System struct {
	definition

	// Init passes each initial state to add, which copies it.
	Init func(add func(Ptr))

	// NewWorker, if set, returns an equivalent System whose functions use a private context, such
	// as an interpreter's stack. Two goroutines must never use one System of such a model at once.
	// NewWorker itself may be called concurrently. See [System.ForWorker].
	NewWorker func() *System

	// NextOf, if set, is like the model's [NextFunc], but generates only the successors of one
	// rule. It does not evaluate the other rules, and therefore misses their errors.
	NextOf func(rule int, s Ptr, emit func(model.Action, Ptr)) error

	// SkipRules, if set, stops this worker from evaluating the rules that are marked, by index.
	// It also affects every shallow copy of the worker.
	SkipRules func(skipped []bool)

	// Refute, if set, quickly identifies some rules that have no step in s. It sets their elements
	// of refuted, so that the caller need not call NextOf for them.
	Refute func(s Ptr, refuted []bool)

	// ListNext, if set, is a faster form of the [NextFunc]. It returns the words of all successors
	// of s, one state after the other, and the rule of each. If ok is false, the caller must use
	// the NextFunc. The results are valid until the next call of either function. SetNext clears
	// ListNext.
	ListNext func(s Ptr) (states []uint64, rules []uint16, ok bool)

	// Pure is true if the functions of the model have no side effects. They do not even print, so a
	// search can repeat a call unnoticed.
	Pure bool

	// Key, if set, computes the key by which a search detects duplicates of s, like a VIEW in TLC.
	// It writes the key to a slice of zeroed words. Among the states with one key, a search keeps
	// the first that it finds.
	Key func(s Ptr, key []uint64)
	// KeyWords is the length of a key in words.
	KeyWords int

	// ActionConstraint, if set, returns false for the steps that a search must not follow, as the
	// state constraint Within does for states. The search still checks the properties on such a
	// step and in its successor.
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
	// NewCopy, if set, returns an equivalent System that has its own, almost empty SideData.
	NewCopy func() (*System, error)
	// NewCodec, if set, returns a Codec, which moves states between such copies.
	NewCodec func() Codec
	// Unportable names the feature that prevents the model from having NewCopy and NewCodec, if
	// that is known.
	Unportable string
	// OpenCollections makes traces.NamedSystem write the members of a small.Set or a small.Queue.
	// Otherwise it writes their private fields, which readers of released ITF exports expect.
	OpenCollections bool
	// LoadTime is the time that preparing the model took. It counts against a timeout.
	LoadTime time.Duration
	// Budget, if set, limits the time and memory of replays and explanations. A search has its own
	// context and limits.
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

	// NewTerms, if set, returns the Scope that compiles a user's expressions about a Go model. The
	// labels map the model's names to those that a script has chosen.
	NewTerms func(labels map[string]string) (Scope, error)

	// NewProfiler, if set, returns the Profiler for a search of this System that is about to begin.
	NewProfiler func() Profiler

	// NewRecoder, if set, returns the Recoder for one search of this System. The argument
	// is the System as the search uses it, after any Edit or Without.
	NewRecoder func(original *System, r Reduction) Recoder
	// Uncompiled says why a model that usually has a Recoder has none, as a clause that can follow
	// "because".
	Uncompiled string
	// NewDecoder, if set, returns a function that converts saved states of the given size in words
	// to the encoding of this System. The description must come from Recoding.Describe, and the
	// SideData that was saved with it must have been restored.
	NewDecoder func(description []byte, words int) (func(from, to Ptr), error)

	// Effects is set if the functions of the model have side effects or observe the search.
	Effects *Effects
	// Begin starts a search of a model with Effects on this worker, and returns the Status that the
	// search must update. Rehearse does the same for a repeated search, whose side effects must
	// stay within the worker.
	Begin, Rehearse func() *Status
	// Periodic, if set, is called at intervals during the search of a model with Effects. An error
	// ends the search.
	Periodic func() error

	// Temporal is set if the model has properties of kind TemporalFormula.
	Temporal *Temporal

	// AuditSymmetry is set if the model's Canonical function may be unsound. After a call, this
	// worker tests whether the permutations of each state that it expands or checks behave like
	// that state. It records a failure in the given audit. A call with nil ends those tests.
	AuditSymmetry func(*SymmetryAudit)

	// AsymmetricPredicate, if set, says why a user's predicate rules out symmetry reduction.
	AsymmetricPredicate string

	// Source is set if the model was loaded from a TLA+ specification.
	Source *Source

	// Conjuncts, if set, lists the conjuncts of the actions for a coverage report, and returns the
	// number of counters that they need. An error says why they cannot be counted.
	Conjuncts func() (list []Conjunct, counters int, err error)
	// CountConjuncts expands s, and adds the evaluations of each conjunct to the counters. It
	// reports whether the expansion finished.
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

// SideData is an append-only table that holds values outside the states, such as the interned sets
// and functions of a TLA+ model. States refer to its entries. The table counts against the memory
// limit, and is part of every checkpoint.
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

// NewSystem returns a System without rules or properties, whose states have the Go type layout. The
// caller fills in the fields.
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

// ForWorker returns a System that one goroutine can use while others search the same model. It
// calls NewWorker if the model has that function, and otherwise returns sys itself.
func (sys *System) ForWorker() *System {
	if sys.NewWorker == nil {
		return sys
	}
	worker := *sys.NewWorker()
	worker.NewWorker, worker.Budget = sys.NewWorker, sys.Budget
	return &worker
}

// Edit returns a shallow copy of sys to which change has been applied. The change also applies to
// every worker and copy that the result creates. The function change must clone any slice that it
// modifies.
func (sys *System) Edit(change func(*System)) *System {
	edited := *sys
	if sys.NewWorker != nil {
		edited.NewWorker = func() *System { return sys.NewWorker().Edit(change) }
	}
	edited.mapCopies(func(m *System) (*System, error) { return m.Edit(change), nil })
	change(&edited)
	return &edited
}

// Without returns a model that lacks the named actions, as [model.Model.Without] does. In a TLA+
// specification, those actions become FALSE, even under ENABLED and in fairness conditions. The
// result may then be a newly loaded model, which shares neither the states nor the edits of sys.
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

// Skipping returns a model that has the same state encoding as sys, but takes no step of the named
// actions. Unlike [System.Without], it leaves the TLA+ definitions of those actions intact for
// ENABLED and fairness.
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

// Text returns the name and the arguments of an action as traces show them, such as "Fetch b2" in a
// Go model or "Fetch(b1, 2)" in a TLA+ model.
func (sys *System) Text(a model.Action) string {
	if sys.Source != nil {
		return sys.Source.Label(a).Text
	}
	return asModel(sys).Text(a)
}

// Story describes in words what the step from before to after did. For a TLA+ model, the
// description is just the text of the action.
func (sys *System) Story(a model.Action, before, after Ptr) model.Story {
	if sys.Source != nil {
		return model.Story{Title: sys.Text(a)}
	}
	return asModel(sys).Story(a, before, after)
}

// Rule returns the index of the named rule, or -1 if the model has no such rule.
func (sys *System) Rule(name string) int { return asModel(sys).Rule(name) }

// Property returns the property with the given name or alias, and reports whether it exists.
func (sys *System) Property(name string) (*Property, bool) { return asModel(sys).Property(name) }

// Select returns the properties that a search must check for the given names, in the order of the
// names. One name can have several parts (see [System.Parts]). Nil selects every property that is
// not marked OnRequest. An unknown name is an error.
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

// FairnessNamed returns the model's fairness assumption with the given name, and reports whether it
// exists. The assumption model.NoFairness always exists.
func (sys *System) FairnessNamed(name string) (*Fairness, bool) {
	return asModel(sys).FairnessNamed(name)
}

// FairnessOf returns the named fairness assumption under which the liveness property p was checked,
// and reports whether it exists. The assumption may be the model's or the property's own.
func (sys *System) FairnessOf(p *Property, name string) (*Fairness, bool) {
	return asModel(sys).FairnessOf(p, name)
}

// FairnessNames returns the names of the model's fairness assumptions, followed by
// model.NoFairness.
func (sys *System) FairnessNames() []string { return asModel(sys).FairnessNames() }

// Obligations prepares fairness conditions for fast evaluation on states and steps. It returns an
// error if a condition names an action that the model lacks.
func (sys *System) Obligations(conditions []Condition) (*Obligations, error) {
	return asModel(sys).Obligations(conditions)
}

// CheckPlain returns an error unless states can be copied, compared and hashed as plain bytes,
// which an exhaustive search requires. For example, the state type must have no pointers and no
// padding.
func (sys *System) CheckPlain() error { return untyped.CheckPlain(sys.layout) }

// Describe returns the structured description of state s that traces show. It uses the model's View
// function. Without one, it uses Render, or else lists the state's fields.
func (sys *System) Describe(s Ptr) model.View {
	if sys.View == nil && sys.Render != nil {
		return model.View{Lanes: []model.Lane{{Name: "state", Fields: []model.Field{{Name: "value", Value: sys.Render(s)}}}}}
	}
	return untyped.Describe(asModel(sys), sys.layout, s)
}

// Alike reports whether the states a and b count as the same state. They do if they are equal after
// the model's Forgets function has been applied, or if they have the same Key.
func (sys *System) Alike(a, b Ptr) bool {
	return untyped.Alike(asModel(sys), sys.size, a, b) || sys.Key != nil && slices.Equal(sys.keyOf(a), sys.keyOf(b))
}

func (sys *System) keyOf(s Ptr) []uint64 {
	key := make([]uint64, sys.KeyWords)
	sys.Key(s, key)
	return key
}

// Adds describes how the state after differs from the state before, where the model's Forgets
// function makes the two alike. An example is "2 partition epochs", for counters that grow in each
// turn of a cycle. The result is "" if the states are equal or the model has no Forgets.
func (sys *System) Adds(before, after Ptr) string {
	if sys.Forgets == nil || sys.Equal(before, after) {
		return ""
	}
	return sys.Forgets.Adds(before, after)
}

// Successor applies the single action a to state s, and returns the resulting state. The result
// enabled is false if the action cannot be taken in s. Replays use this method, which is too slow
// for a search.
func (sys *System) Successor(s Ptr, a model.Action) (after State, enabled bool) {
	next := untyped.Successor(asModel(sys), sys.size, sys.Clone(s), a)
	if next == nil {
		return State{}, false
	}
	return sys.State(next), true
}

// DecidedAt reports whether the last state or step of path violates the property p, or reaches the
// goal p, and why.
func (sys *System) DecidedAt(p *Property, path Path) (decided bool, why error) {
	var before Ptr
	var a model.Action
	if n := len(path.Steps); n > 0 {
		before, a = Path{Start: path.Start, Steps: path.Steps[:n-1]}.Last().Ptr(), path.Steps[n-1].Action
	}
	return untyped.DecidedAt(asModel(sys), sys.size, p, before, a, path.Last().Ptr())
}

// Assess checks whether a lasso is a counterexample to the liveness property p: the lasso must
// satisfy the fairness assumption f and violate p. A nil f assumes no fairness. A TLA+ formula
// ignores f, and uses the fairness of its specification. The caller must know that the lasso is a
// trace of the model.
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
