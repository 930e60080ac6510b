package tla

import (
	"encoding/binary"
	"sync/atomic"
	"unsafe"

	"mc/internal/tla/effect"
	"mc/internal/tla/eval"
	"mc/internal/tla/value"
	"mc/model"
	"mc/model/transition"
)

// worker evaluates a Spec for one goroutine.
//
// The engine calls back into the model while it receives successors, and a Machine is
// not reentrant. A worker therefore has one Machine for predicates and one for each
// expansion in progress. It creates them on first use.
type worker struct {
	_        [16]uint64 // avoids false sharing between workers
	spec     *Spec
	machines []*eval.Machine                    // for predicates at index 0, and for expansions by depth
	depth    int                                // the number of expansions in progress
	emit     func(model.Action, transition.Ptr) // the receiver of the innermost expansion
	permuter *value.Permuter
	audit    *transition.SymmetryAudit // of the search; may be nil
	auditor  *auditor                  // see ownAuditor
	examiner *worker                   // see examine
	effects  *effect.Worker            // see context
	meter    *atomic.Int64             // counts the work of a System and its workers; may be nil
	ledger   ledger                    // is like meter, by account
	stop     func() bool               // may be nil
	skipped  []bool                    // see transition.System.SkipRules
	muted    bool
	silent   bool // an evaluation fails where it would give a new warning, and a formula with effects counts as true
	keeps    bool // see transition.Source.KeepArguments

	view []viewPart // the components of the key; see useView

	_ [16]uint64
}

// state returns the variables at p without copying them.
func (s *Spec) state(p transition.Ptr) eval.State {
	if len(s.resolved.Variables) == 0 {
		return eval.State{}
	}
	return unsafe.Slice(transition.As[value.Value](p), len(s.resolved.Variables))
}

func (w *worker) state(s transition.Ptr) eval.State { return w.spec.state(s) }

// stateKey returns the bytes of a state.
func stateKey(s eval.State) string {
	return string(unsafe.Slice((*byte)(unsafe.Pointer(unsafe.SliceData(s))), 4*len(s)))
}

// pointerTo is the inverse of worker.state.
func pointerTo(s eval.State) transition.Ptr {
	if len(s) == 0 {
		return transition.PtrOf(new(uint64))
	}
	return transition.PtrOf(&s[0])
}

func (w *worker) machine(i int) *eval.Machine {
	for i >= len(w.machines) {
		w.addMachine()
	}
	return w.machines[i]
}

func (w *worker) addMachine() {
	if w.machines = append(w.machines, w.newMachine()); w.muted {
		w.mute()
	}
}

func (w *worker) newMachine() *eval.Machine {
	m := w.spec.program.NewMachine()
	var reported int64
	m.Interrupt(func() bool {
		if w.meter != nil {
			w.meter.Add(m.Work() - reported)
			if e := m.Running(); e != nil {
				w.ledger.charge(w.spec.accountIndex[e], m.Work()-reported)
			}
			reported = m.Work()
		}
		return w.stop != nil && w.stop()
	})
	m.Use(w.context())
	m.Skip(w.skipped)
	if w.silent {
		m.Silence()
	}
	return m
}

// work returns the work that the machines of w have done.
func (w *worker) work() (sum int64) {
	for _, m := range w.machines {
		sum += m.Work()
	}
	return sum
}

func (w *worker) heap() *value.Heap { return w.machine(0).Heap() }

func (w *worker) setInterrupt(stop func() bool) { w.stop = stop }

// skipRules implements transition.System.SkipRules.
func (w *worker) skipRules(skipped []bool) {
	w.skipped = skipped
	for _, m := range w.machines {
		m.Skip(skipped)
	}
}

// mute discards the output of Print, which recording a trace would repeat.
func (w *worker) mute() {
	w.muted = true
	for _, m := range w.machines {
		m.Heap().Output = nil
	}
}

// beginExpansion reserves a Machine. The caller must defer endExpansion, because the
// engine's callbacks can panic.
func (w *worker) beginExpansion() *eval.Machine {
	w.depth++
	return w.machine(w.depth)
}

func (w *worker) endExpansion() { w.depth-- }

func (w *worker) initialStates(add func(transition.Ptr)) {
	if !w.spec.HasBehavior() {
		return
	}
	defer w.endExpansion()
	failOn(w.beginExpansion().Init(func(s eval.State) bool {
		add(pointerTo(s))
		return true
	}))
}

// allActions takes the place of the index of an action.
const allActions = -1

// nextFunc returns the successor function for one action or allActions. It allocates nothing per state.
func (w *worker) nextFunc() func(int, transition.Ptr, func(model.Action, transition.Ptr)) error {
	yield := func(action int, successor eval.State) bool {
		w.emit(model.Action{Rule: uint16(action)}, pointerTo(successor))
		return true
	}
	return func(action int, s transition.Ptr, emit func(model.Action, transition.Ptr)) error {
		if w.spec.suspects != nil {
			w.examine(w.state(s))
		}
		outer := w.emit
		w.emit = emit
		defer func() {
			w.emit = outer
			w.endExpansion()
		}()
		m := w.beginExpansion()
		if w.audit != nil && w.audits(w.spec.nextFormula()) {
			return publicError(w.auditedNext(m, action, w.state(s), yield))
		}
		return publicError(expand(m, action, w.state(s), yield))
	}
}

// expand passes the successors of s by one action or allActions to yield.
func expand(m *eval.Machine, action int, s eval.State, yield func(int, eval.State) bool) error {
	if action == allActions {
		return m.Next(s, yield)
	}
	return m.NextOf(action, s, yield)
}

// holds evaluates a formula with the given role, and reports an error to the engine.
func (w *worker) holds(r role, f *eval.Formula, s, next eval.State) bool {
	if w.audits(f) {
		return w.auditedHolds(r, f, s, next)
	}
	return w.evaluate(r, f, s, next)
}

// evaluate is holds without the audit of a symmetry. The atoms of liveness properties need
// none, because a search without the symmetry decides those properties.
func (w *worker) evaluate(r role, f *eval.Formula, s, next eval.State) bool {
	m := w.machine(0)
	if f.HasEffects() {
		if w.silent {
			return true
		}
		defer w.discount(m, m.Work())
	}
	holds, err := m.Holds(f, s, next)
	if err != nil {
		transition.Fail(errorIn(r, err))
	}
	return holds
}

// discount removes the work of m since a reading from the meter. No compilation can save the work of effects.
func (w *worker) discount(m *eval.Machine, reading int64) {
	if w.meter != nil {
		w.meter.Add(reading - m.Work())
	}
}

func (w *worker) allHold(formulas []formula, s, next eval.State) bool {
	for i := range formulas {
		if !w.holds(otherRole, formulas[i].code, s, next) {
			return false
		}
	}
	return true
}

// digest appends the content hash of each variable.
func (w *worker) digest(s transition.Ptr, buf []byte) []byte {
	h := w.heap()
	for _, v := range w.state(s) {
		buf = binary.LittleEndian.AppendUint64(buf, h.Hash(v))
	}
	return buf
}

// failOn reports an evaluation error to the engine. It returns only if err is nil.
func failOn(err error) {
	if err != nil {
		transition.Fail(publicError(err))
	}
}
