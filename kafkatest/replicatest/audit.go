package replicatest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

const (
	// auditedWalks is the number of walks that run twice, to detect nondeterminism and an incomplete fingerprint.
	auditedWalks = 50

	// quotedSteps limits the steps in the message about such a difference.
	quotedSteps = 6
)

// difference is an event that a node handles differently in two runs.
type difference struct {
	index int // in journal.inputs
	node  ID
	what  string
}

// differences compares two runs of one schedule event by event. It returns the first difference of any kind,
// and reports whether the runs also differ in more than the contents of their messages.
func (r *run) differences(other *run) (first *difference, isVisible bool) {
	for i, a := range r.inputs[:min(len(r.inputs), len(other.inputs))] {
		b := other.inputs[i]
		field := differingField(&r.views[a.outcome.state], &other.views[b.outcome.state])
		if what := cmp.Or(field, differingEffect(a.outcome, b.outcome)); first == nil && what != "" {
			first = &difference{i, a.to, what}
		}
		if field != "" || a.to != b.to || a.in.kind != b.in.kind {
			return first, first != nil
		}
	}
	return first, first != nil && len(r.inputs) != len(other.inputs)
}

// differingField names a field in which two views differ, if there is one.
func differingField(a, b *view) string {
	switch {
	case a.leader != b.leader:
		return "State.Leader"
	case a.epoch != b.epoch:
		return "State.Epoch"
	case a.isr != b.isr:
		return "State.ISR"
	case a.log != b.log:
		return "State.Log"
	case a.hw != b.hw:
		return "State.HW"
	case a.readable != b.readable:
		return "State.Readable"
	}
	return ""
}

// differingEffect names the method of Env in whose use two outcomes differ, if there is one.
func differingEffect(a, b *outcome) string {
	switch {
	case !slices.Equal(a.calls, b.calls):
		return "use of Env.Call"
	case a.reply != b.reply:
		return "use of Env.Reply"
	case a.published != b.published:
		return "use of Env.Publish"
	case a.acked != b.acked:
		return "use of Env.Ack"
	}
	return ""
}

// requireSame stops the check if a second run of the same steps differs.
func (r *run) requireSame(again *run) {
	if d, _ := r.differences(again); d != nil {
		stop("%v is not deterministic: its %s differs between two runs of the same steps, in the last step of %s. %s",
			d.node, d.what, r.stepsUpTo(d.index), nondeterminismHint)
	}
}

// stepsUpTo quotes the last steps up to the one that has an input.
func (r *run) stepsUpTo(input int) string {
	number, first := len(r.entries), len(r.inputs) // first is the first input after step number.
	for ; number > 0 && first-len(r.entries[number-1].inputs) > input; number-- {
		first -= len(r.entries[number-1].inputs)
	}
	var steps []string
	if number > quotedSteps {
		steps = append(steps, "...")
	}
	for _, e := range r.entries[max(number-quotedSteps, 0):number] {
		steps = append(steps, e.step.String())
	}
	return fmt.Sprintf("%q", cmp.Or(strings.Join(steps, "; "), "Config.New"))
}

// audit compares the table of a search with live nodes.
func audit(table *cluster) {
	live := *table // Views are comparable only within one store.
	live.nodes = live.newLiveNodes()
	defer live.nodes.close()
	walker := newWalker(&live)
	for range auditedWalks {
		r := walker.walk()
		// A message may have a counter that the fingerprint leaves out.
		if d, isVisible := r.differences(table.play(r.schedule())); isVisible {
			stop("%v acts differently in two states with the same fingerprint, in the last step of %s. %s", d.node, r.stepsUpTo(d.index), hiddenStateHint)
		}
	}
}
