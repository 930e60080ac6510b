package narrate

// This file describes the checks and updates that a step omits. Each function is a decisionKind.

import (
	"fmt"

	"mc/model/kafka/internal/protocol"
)

// missedUpdate describes a change of the partition of which leader l will never learn.
func (p *Narrator) missedUpdate(rule string, before, after *protocol.State, l int) (action, objection string) {
	leader, c := &after.Brokers[l], &after.Controller
	becomesStale := leader.Role == protocol.Leader && leader.Version == before.Controller.Version && leader.Version < c.Version
	if !becomesStale || p.HasMetadataUpdate(after, l) || titleNamesIsr[rule] {
		return "", ""
	}
	action = fmt.Sprintf("leader %s misses partition epoch %d, which has leader %s and ISR %s", name(l), c.Version.Value(), c.Leader, c.Isr)
	if p.DeafWhileStopping && c.ShuttingDown.Has(l) {
		return action, "The broker stops applying metadata when it starts to shut down"
	}
	return action, fmt.Sprintf("The change leaves the leader epoch at %d, and no update reaches a leader within its epoch", c.Epoch)
}

// needlessWait describes why leader l's high watermark stays although its whole ISR has more records.
func (p *Narrator) needlessWait(rule string, before, after *protocol.State, l int) (action, objection string) {
	leader, c := &after.Brokers[l], &after.Controller
	if leader.Role != protocol.Leader || leader.HW == leader.Log.End || *leader == before.Brokers[l] {
		return "", ""
	}
	hw, couldAdvance := p.NextHW(after, l)
	for f := range p.Brokers {
		waits := p.WaitsOutsideIsr(after, l, f)
		switch {
		case p.MaximalIsr(leader).Has(f) || leader.Remotes[f].End.AtLeast(leader.HW+1):
		case waits && (c.Fenced | c.ShuttingDown).Has(f):
			return fmt.Sprintf("%s keeps its HW at %d to wait for %s", name(l), leader.HW, name(f)),
				fmt.Sprintf("%s caught up recently. But it is outside the ISR %s, and cannot join while it is fenced or shutting down", name(f), leader.Isr)
		case rule == "LagTimeout" && couldAdvance && p.WaitsOutsideIsr(before, l, f):
			return fmt.Sprintf("%s stops waiting for %s but does not recompute its HW (%d)", name(l), name(f), leader.HW),
				fmt.Sprintf("Every member of the ISR %s has reached offset %d", leader.Isr, hw)
		}
	}
	return "", ""
}

// earlyCompletion describes a reassignment that completes while its target replica b is out of sync.
func (p *Narrator) earlyCompletion(rule string, before, after *protocol.State, b int) (action, objection string) {
	was, is := &before.Controller, &after.Controller
	completes := was.Adding != 0 && is.Adding|is.Removing == 0 && was.Adding.Subset(is.Isr) && rule != "CancelReassignment"
	if !completes || is.Removed.Has(b) || is.Isr.Has(b) {
		return "", ""
	}
	return "the controller completes the reassignment to " + p.Assignment(is).String(),
		fmt.Sprintf("It checks only that the added replicas %s are in the ISR. But %s is not, so the ISR becomes %s", was.Adding, name(b), is.Isr)
}

// logStartAboveHW describes how broker b's log start offset comes to exceed its high watermark.
func logStartAboveHW(_ string, before, after *protocol.State, b int) (action, objection string) {
	was, is := &before.Brokers[b], &after.Brokers[b]
	switch {
	case is.Start <= is.HW || was.Start > was.HW:
		return "", ""
	case is.Down():
		return fmt.Sprintf("%s's HW falls from %d to its checkpointed value, %d", name(b), was.HW, is.HW),
			fmt.Sprintf("The broker does not raise that value to its log start offset (%d)", is.Start)
	case is.Start > was.Start:
		return fmt.Sprintf("%s deletes its records below offset %d", name(b), is.Start),
			fmt.Sprintf("It does not compare that offset with its HW, which is only %d", is.HW)
	}
	return "", ""
}
