package tla

// This file presents a compiled Program to the engine. Wherever the Program gives up,
// the System decodes the state and asks the original System.

import (
	"reflect"
	"slices"
	"sync/atomic"
	"unsafe"

	"mc/internal/tla/compiler"
	"mc/internal/tla/eval"
	"mc/internal/tla/value"
	"mc/model"
	"mc/model/transition"
)

// compilation is a Program with the System that it replaces.
type compilation struct {
	spec      *Spec
	original  *transition.System
	reduction transition.Reduction
	view      *flatView
	program   *compiler.Program
	ledger    ledger
	audit     *transition.SymmetryAudit // of the search; may be nil

	work atomic.Int64               // that the workers have reported
	busy atomic.Pointer[flatWorker] // the first worker that expanded a state

	// These count the states that the original System expanded or produced.
	givenUp, misfits atomic.Int64
	actionsGivenUp   atomic.Int64      // its expansions of a single action
	latest           [32]atomic.Uint64 // word 0 of some misfits
}

// recentMisfits returns some states that did not fit the layout.
func (c *compilation) recentMisfits(h *value.Heap) (states []eval.State) {
	for i := range c.latest {
		if word := c.latest[i].Load(); word != 0 {
			states = append(states, compiler.Misfit(h, word))
		}
	}
	return states
}

// flatWorker runs a compilation for one goroutine.
type flatWorker struct {
	_ [16]uint64 // avoids false sharing between workers
	*compilation
	base     *transition.System
	machine  *compiler.Machine
	words    int
	spare    *compiler.Successors // nil during an expansion, because the engine may start another
	listed   compiler.Successors
	decoded  [2]eval.State
	stop     func() bool // may be nil
	account  int         // of the code that is running
	charged  int64       // the weighted work that the ledger has
	reported int64       // the work that the compilation has counted
	expanded int64       // states, from which machine has filled its tables

	suspectTests []*compiler.Predicate // by suspect
	examiner     *worker               // see examine
	_            [16]uint64
}

// newWorker returns a worker. It needs a base, which is a worker of the original System, only for its own System.
func (c *compilation) newWorker(base *transition.System) *flatWorker {
	w := &flatWorker{compilation: c, base: base, words: c.program.Layout().Words}
	w.machine = c.program.NewMachine(w.poll)
	w.decoded = [2]eval.State{c.spec.newState(), c.spec.newState()}
	return w
}

// poll reports the work of w, and whether it must stop.
func (w *flatWorker) poll() bool {
	work := w.machine.Work()
	w.work.Add(work - w.reported)
	weighted := w.machine.WeightedWork()
	w.ledger.charge(w.account, weighted-w.charged)
	w.reported, w.charged = work, weighted
	return w.stop != nil && w.stop()
}

// beginExpansion notes that w is about to run the next-state relation on s.
func (w *flatWorker) beginExpansion(s transition.Ptr) {
	if w.account = nextAccount; len(w.suspectTests) > 0 {
		w.examine(s)
	}
	if w.expanded++; w.busy.Load() == nil {
		w.busy.Store(w)
	}
}

// newState returns memory for a state of the original System.
func (s *Spec) newState() eval.State {
	const padding = 32 // keeps the states of two workers out of one cache line
	return make(eval.State, len(s.resolved.Variables), len(s.resolved.Variables)+padding)
}

func (c *compilation) system() *transition.System {
	if c.spec.effects != nil { // The original has the registers and the Status of a search with one worker.
		return c.newWorker(c.original).system()
	}
	return c.workerSystem()
}

// workerSystem returns a System that shares no evaluator with another one.
func (c *compilation) workerSystem() *transition.System {
	return c.newWorker(c.original.ForWorker()).system()
}

func (w *flatWorker) system() *transition.System {
	base, s := w.base, w.spec
	sys := base.WithLayout(reflect.ArrayOf(w.words, reflect.TypeFor[uint64]()))
	sys.NewWorker, sys.NewRecoder = w.workerSystem, nil    // Source keeps the original encoding, as traces do.
	sys.NewCopy, sys.NewCodec, sys.Effects = nil, nil, nil // Effects records states in the original encoding.
	sys.WorkerBytes, sys.CodeBytes = w.bytes, w.codeBytes
	if base.Work != nil {
		sys.Work = func() int64 { return w.work.Load() + base.Work() }
	}
	sys.SetInterrupt = func(stop func() bool) {
		w.stop = stop
		base.SetInterrupt(stop)
	}
	sys.Init = func(add func(transition.Ptr)) {
		state := make([]uint64, w.words)
		base.Init(func(s transition.Ptr) { add(w.encode(state, s)) })
	}
	sys.SetNext(func(s transition.Ptr, emit func(model.Action, transition.Ptr)) error {
		return w.next(allActions, s, emit)
	})
	sys.NextOf, sys.SkipRules = w.next, nil // The Program already omits the absent rules.
	sys.Refute = func(s transition.Ptr, refuted []bool) {
		w.account = nextAccount
		w.machine.Refute(w.packed(s), refuted)
	}
	if !slices.ContainsFunc(sys.Rules, func(r transition.Rule) bool { return r.Absent }) {
		sys.ListNext = w.listNext
	}
	sys.View = func(s transition.Ptr) model.View { return base.View(w.decode(0, s)) }
	sys.Render = func(s transition.Ptr) string { return base.Render(w.decode(0, s)) }
	sys.Digest = func(s transition.Ptr, buf []byte) []byte { return base.Digest(w.decode(0, s), buf) }
	sys.CountConjuncts = func(s transition.Ptr, counters []uint64) bool { return base.CountConjuncts(w.decode(0, s), counters) }
	sys.Properties = slices.Clone(base.Properties)
	for i := range sys.Properties {
		w.replaceProperty(&sys.Properties[i])
	}
	if base.Within != nil {
		sys.Within = w.stateTest(codeOf(s.constraints), base.Within)
	}
	if base.ActionConstraint != nil {
		sys.ActionConstraint = w.stepTest(codeOf(s.actionConstraints), base.ActionConstraint)
	}
	if base.Temporal != nil {
		sys.Temporal = w.temporal(*base.Temporal)
	}
	w.suspectTests = make([]*compiler.Predicate, len(s.suspects))
	for i, x := range s.suspects {
		if x.harmless != nil {
			w.suspectTests[i] = w.program.Conjunction([]*eval.Formula{x.harmless})
		}
	}
	w.replaceConstraintsWithEffects(sys)
	w.replaceKey(sys)
	return sys
}

func (w *flatWorker) packed(s transition.Ptr) []uint64 {
	return unsafe.Slice(transition.As[uint64](s), w.words)
}

// decode returns s in the original encoding, in the buffer with the given index.
func (w *flatWorker) decode(buffer int, s transition.Ptr) transition.Ptr {
	w.decodeTo(w.decoded[buffer], s)
	return pointerTo(w.decoded[buffer])
}

func (w *flatWorker) decodeTo(variables eval.State, s transition.Ptr) {
	w.convert(func() { w.machine.Decode(variables, w.packed(s)) })
}

// encode packs a state of the original System into the given words.
func (w *flatWorker) encode(words []uint64, s transition.Ptr) transition.Ptr {
	w.convert(func() { w.machine.Encode(words, w.spec.state(s)) })
	if !compiler.Fits(words) {
		w.latest[w.misfits.Add(1)%int64(len(w.latest))].Store(words[0])
	}
	return transition.PtrOf(&words[0])
}

// convert runs a conversion, which fails only if the table of values is full.
func (w *flatWorker) convert(conversion func()) {
	w.account = otherAccount
	failOn(catch(w.spec.resolved.Next.Span, conversion))
}

func (w *flatWorker) next(action int, s transition.Ptr, emit func(model.Action, transition.Ptr)) error {
	w.beginExpansion(s)
	out := w.spare
	if w.spare = nil; out == nil {
		out = new(compiler.Successors)
	}
	if action == allActions && !w.machine.Next(w.packed(s), out) || action != allActions && !w.machine.NextOf(action, w.packed(s), out) {
		w.spare = out
		return w.originalNext(action, s, emit)
	}
	for i, action := range out.Actions {
		emit(model.Action{Rule: action}, transition.PtrOf(&out.States[i*w.words]))
	}
	w.spare = out
	return nil
}

func (w *flatWorker) listNext(s transition.Ptr) ([]uint64, []uint16, bool) {
	w.beginExpansion(s)
	ok := w.machine.Next(w.packed(s), &w.listed)
	return w.listed.States, w.listed.Actions, ok
}

func (w *flatWorker) originalNext(action int, s transition.Ptr, emit func(model.Action, transition.Ptr)) error {
	state, successor := make(eval.State, len(w.decoded[0])), make([]uint64, w.words)
	w.decodeTo(state, s)
	receive := func(a model.Action, after transition.Ptr) { emit(a, w.encode(successor, after)) }
	if action != allActions {
		w.actionsGivenUp.Add(1)
		return w.base.NextOf(action, pointerTo(state), receive)
	}
	w.givenUp.Add(1)
	return w.base.Next()(pointerTo(state), receive)
}

func (w *flatWorker) stateTest(formulas []*eval.Formula, original func(transition.Ptr) bool) func(transition.Ptr) bool {
	predicate, account := w.program.Conjunction(formulas), w.spec.accountOf(formulas)
	return func(s transition.Ptr) bool {
		w.account = account
		if holds, ok := w.machine.Holds(predicate, w.packed(s), nil); ok {
			return holds
		}
		return original(w.decode(0, s))
	}
}

func (w *flatWorker) stepTest(formulas []*eval.Formula, original func(before, after transition.Ptr) bool) func(before, after transition.Ptr) bool {
	predicate, account := w.program.Conjunction(formulas), w.spec.accountOf(formulas)
	return func(before, after transition.Ptr) bool {
		w.account = account
		if holds, ok := w.machine.Holds(predicate, w.packed(before), w.packed(after)); ok {
			return holds
		}
		return original(w.decode(0, before), w.decode(1, after))
	}
}

// replaceProperty makes p accept packed states. The original System reports each violation.
func (w *flatWorker) replaceProperty(p *transition.Property) {
	original := *p
	formulas, known := w.spec.formulasOf(p.Name)
	predicate, account := w.program.Conjunction(formulas), w.spec.accountOf(formulas)
	if original.State != nil {
		p.State = func(s transition.Ptr) error {
			w.account = account
			if holds, ok := w.machine.Holds(predicate, w.packed(s), nil); holds && ok && known {
				return nil
			}
			return original.State(w.decode(0, s))
		}
	}
	if original.Goal != nil {
		p.Goal = func(s transition.Ptr) bool {
			w.account = account
			holds, ok := w.machine.Holds(predicate, w.packed(s), nil)
			return !(holds && ok && known) && original.Goal(w.decode(0, s))
		}
	}
	if original.Step != nil {
		p.Step = func(before transition.Ptr, a model.Action, after transition.Ptr) error {
			w.account = account
			if holds, ok := w.machine.Holds(predicate, w.packed(before), w.packed(after)); holds && ok && known {
				return nil
			}
			return original.Step(w.decode(0, before), a, w.decode(1, after))
		}
	}
}

// formulasOf returns formulas that together imply the property with the given name, if it has any.
func (s *Spec) formulasOf(name string) (_ []*eval.Formula, known bool) {
	if p := s.predicate(name); p != nil {
		return []*eval.Formula{p.negated}, true
	}
	if f := s.invariant(name); f != nil {
		return []*eval.Formula{f.code}, true
	}
	for _, part := range s.parts {
		switch {
		case part.name() != name:
		case part.kind == transition.InitialPart:
			isChecked := s.effects != nil && !s.effects.IsLevelConstant // A search in strict order checks Init before it compiles.
			return nil, part.holdsInitially() || isChecked
		case part.kind != transition.LivenessPart:
			return part.conjuncts, true
		}
	}
	return nil, false
}

func (w *flatWorker) temporal(t transition.Temporal) *transition.Temporal {
	original := t
	var states []func(transition.Ptr) bool
	var steps []func(before, after transition.Ptr) bool
	for i := range w.spec.liveness.states {
		states = append(states, w.stateTest(w.spec.liveness.states[i:i+1], func(s transition.Ptr) bool { return original.State(i, s) }))
	}
	for i := range w.spec.liveness.steps {
		steps = append(steps, w.stepTest(w.spec.liveness.steps[i:i+1], func(before, after transition.Ptr) bool { return original.Step(i, before, after) }))
	}
	t.State = func(atom int, s transition.Ptr) bool { return states[atom](s) }
	t.Step = func(atom int, before, after transition.Ptr) bool { return steps[atom](before, after) }
	if original.Explain != nil {
		t.Explain = func(atom int, s transition.Ptr, formula string) string {
			return original.Explain(atom, w.decode(0, s), formula)
		}
	}
	return &t
}

// predicates returns every formula that the System of a compilation evaluates.
func (s *Spec) predicates() []*eval.Formula {
	formulas := slices.Concat(codeOf(s.invariants), codeOf(s.constraints), codeOf(s.actionConstraints))
	for _, p := range s.asked {
		formulas = append(formulas, p.negated)
	}
	for _, part := range s.parts {
		if part.kind != transition.InitialPart {
			formulas = append(formulas, part.conjuncts...)
		}
	}
	if s.liveness != nil {
		formulas = slices.Concat(formulas, s.liveness.states, s.liveness.steps)
	}
	return formulas
}

func codeOf(formulas []formula) (code []*eval.Formula) {
	for _, f := range formulas {
		code = append(code, f.code)
	}
	return code
}
