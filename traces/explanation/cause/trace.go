package cause

// This file answers questions about the history of a trace.

import (
	"cmp"
	"fmt"
	"slices"

	"mc/model/view/stateview"
	"mc/traces"
)

// trace is a counterexample with its states. Step i leads from states[i-1] to states[i].
type trace struct {
	file   *traces.File
	names  []string // of the replicas
	states []state  // nil if the model has no logs
	ledger stateview.Ledger
}

func read(f *traces.File) *trace {
	f, _ = f.Diagram() // A trace whose diagram fails has no logs. The printer reports the error.
	t := &trace{file: f}
	for _, lane := range f.Start.View.Lanes {
		if lane.Log != nil {
			t.names = append(t.names, lane.Name)
		}
	}
	if t.names == nil {
		return t
	}
	for i := range f.States() {
		view := f.Frame(i).View
		t.states = append(t.states, readState(view))
		t.ledger.Add(view)
	}
	return t
}

// tracksISR reports whether a controller keeps an ISR, so that Kafka's rules apply.
func (t *trace) tracksISR() bool { return t.states != nil && t.states[0].fields["ISR"] != "" }

func (t *trace) length() int { return len(t.file.Steps) }

func (t *trace) end() state { return t.states[t.length()] }

// around returns a replica before and after step i.
func (t *trace) around(i int, name string) (before, after replica) {
	return t.states[i-1].replicas[name], t.states[i].replicas[name]
}

// lastStep returns the last step up to step i whose two states satisfy a condition, or 0.
func (t *trace) lastStep(i int, matches func(before, after state) bool) int {
	for i > 0 && !matches(t.states[i-1], t.states[i]) {
		i--
	}
	return i
}

// lastStepOf is lastStep for a condition on one replica.
func (t *trace) lastStepOf(name string, i int, matches func(before, after replica) bool) int {
	return t.lastStep(i, func(before, after state) bool { return matches(before.replicas[name], after.replicas[name]) })
}

// since returns the step after which a condition stays true. The condition must be true in the last state.
func (t *trace) since(holds func(state) bool) int {
	return t.lastStep(t.length(), func(before, _ state) bool { return !holds(before) })
}

// committed returns the records that steps first to last commit.
func (t *trace) committed(first, last int) (records []record) {
	for _, c := range t.ledger.Commits {
		if first <= c.Step && c.Step <= last {
			records = append(records, record{c.Offset, c.Cell})
		}
	}
	return records
}

// missing returns the committed records that a replica lacks after step i and at the end of the trace.
func (t *trace) missing(i int, name string) []record {
	return t.end().replicas[name].lacks(t.states[i].replicas[name].lacks(t.committed(0, i)))
}

// removed returns the records that a replica deletes or loses in step i.
func (t *trace) removed(i int, name string) []record {
	before, after := t.around(i, name)
	return after.lacks(before.records())
}

// lowersHW reports whether the high watermark of a running replica falls in step i.
func (t *trace) lowersHW(i int) bool {
	return slices.ContainsFunc(t.names, func(name string) bool {
		before, after := t.around(i, name)
		return after.hw < before.hw && !after.down
	})
}

// removal returns the last step up to step i that removed a record from a replica, or 0.
func (t *trace) removal(i int, name string, x record) int {
	return t.lastStepOf(name, i, func(before, after replica) bool { return before.has(x) && !after.has(x) })
}

// lostInFault reports whether a replica lacks a record after step i because the broker failed.
func (t *trace) lostInFault(i int, name string, x record) bool {
	step := t.removal(i, name, x)
	return step > 0 && t.states[step].replicas[name].down
}

// holders returns the replicas that have a record in a state.
func (t *trace) holders(s state, x record) (holders set) {
	for _, name := range t.names {
		if s.replicas[name].has(x) {
			holders = append(holders, name)
		}
	}
	return holders
}

// lastCopyLoss returns the first committed record that disappears from all replicas for the
// rest of the trace, and the step that removes its last copy. The step is 0 if there is none.
func (t *trace) lastCopyLoss() (first record, step int) {
	for _, x := range t.committed(0, t.length()) {
		isGone := func(s state) bool { return t.holders(s, x) == nil }
		if !isGone(t.end()) {
			continue
		}
		if i := t.since(isGone); i > 0 && (step == 0 || i < step) {
			first, step = x, i
		}
	}
	return first, step
}

// onlyFaultsRemove reports whether every replica that no longer has a record lost it in a fault.
func (t *trace) onlyFaultsRemove(x record) bool {
	for _, name := range t.names {
		if t.removal(t.length(), name, x) > 0 && !t.lostInFault(t.length(), name, x) {
			return false
		}
	}
	return true
}

// account returns the model's own description of step i, or else a summary.
func (t *trace) account(i int, summary string) string {
	if i == 0 || t.file.Source != nil {
		return summary
	}
	return cmp.Or(t.file.Steps[i-1].Words, summary)
}

// commitClause says, as seen from step i, when a committed record is committed.
func (t *trace) commitClause(i int, x record) string {
	c := t.ledger.Find(x.offset, x.Cell)
	switch {
	case c.Step == 0:
		return names(x) + " was committed before the trace starts"
	case c.Step > i:
		return fmt.Sprintf("%s commits %s later, in step %d", c.By, names(x), c.Step)
	}
	return fmt.Sprintf("%s committed %s in step %d", c.By, names(x), c.Step)
}

// absenceClause says why a replica lacks a record after step i.
func (t *trace) absenceClause(i int, name string, x record) string {
	log := t.states[i].replicas[name].log
	switch step := t.removal(i, name, x); {
	case step == 0 && x.offset < len(log):
		return fmt.Sprintf("%s has another record, of epoch %d, at offset %d", name, log[x.offset].Epoch, x.offset)
	case step == 0:
		return fmt.Sprintf("%s has not replicated %s", name, names(x))
	case t.lostInFault(i, name, x):
		return fmt.Sprintf("%s lost %s in the %s of step %d", name, names(x), cmp.Or(t.faultName(step), "failure"), step)
	default:
		return fmt.Sprintf("%s deleted %s in step %d", name, names(x), step)
	}
}

// lacksCommitted is the objection to trusting a replica that lacks a committed record after step i.
func (t *trace) lacksCommitted(i int, name string, x record) string {
	return fmt.Sprintf("But %s, and %s.", t.commitClause(i, x), t.absenceClause(i, name, x))
}
