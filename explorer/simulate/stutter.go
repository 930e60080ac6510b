package simulate

// This file saves work after a stuttering step. Long walks often consist mostly of such steps,
// because an action such as a retransmission stays enabled when the others have run out.

// A stay is the part of an action-first walk between two changes of its state. During a stay,
// the walk does not draw a rule again that it has found disabled. If the model is pure, the walk
// also keeps the successors of the rules that stutter, and does not check them again.
type stay struct {
	continues bool   // the last step stuttered
	number    uint64 // identifies the stay within its walker, starting at 1
	generated int    // walker.generated before the last expansion of a rule
}

// noteStep records whether the drawn step stutters, and whether it came from redraw.
func (w *walker) noteStep(stutters, redrawn bool) {
	w.stay.continues = stutters && w.actionFirst && w.status == nil
	if w.stay.continues && !redrawn && w.m.Pure && len(w.pending.steps) == w.generated-w.stay.generated {
		c := &w.byRule[w.action.Rule]
		c.kept, w.pending, c.keptIn = w.pending, c.kept, w.stay.number
		w.pending.clear()
	}
}

// redraw draws one of the kept steps of a rule, with the random numbers that draw would use.
// It reports false if no steps of the rule are kept.
func (w *walker) redraw(rule int) bool {
	if !w.stay.continues || w.byRule[rule].keptIn != w.stay.number {
		return false
	}
	w.seen = 0
	w.drawFrom(&w.byRule[rule].kept)
	return true
}
