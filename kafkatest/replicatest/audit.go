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

// difference is a step in which a node acts differently in two runs.
type difference struct {
	number int // of the step; 0 is the start of the run
	node   ID
	what   string
}

// stateDifference returns the first step after which a node reports different states in two runs of one schedule.
func (r *run) stateDifference(other *run) (d difference, found bool) {
	for number := range min(len(r.entries), len(other.entries)) + 1 {
		a, b := r.worldAfter(number), other.worldAfter(number)
		for id := range ID(len(r.brokers) + 1) {
			if field := differingField(r.cluster.view(a, id), other.cluster.view(b, id)); field != "" {
				return difference{number, id, field}, true
			}
		}
	}
	return difference{}, false
}

// messageDifference returns the first step in which a node uses its Env differently in two runs of one schedule.
// Such a difference alone is no error, because safe code can send timestamps, or call brokers in the order of a map.
func (r *run) messageDifference(other *run) (d difference, found bool) {
	for i, a := range r.inputs[:min(len(r.inputs), len(other.inputs))] {
		if what := differingEffect(a.outcome, other.inputs[i].outcome); what != "" {
			return difference{r.stepOf(i), a.to, what}, true
		}
	}
	return difference{}, false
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

// requireSame stops the check if a node reports another state in a second run of the same steps.
func (r *run) requireSame(again *run) {
	state, differs := r.stateDifference(again)
	if !differs {
		return
	}
	first, later := state, ""
	if message, found := r.messageDifference(again); found && message.number < state.number {
		first = message
		later = fmt.Sprintf(" The %s of %v differs after a later %q.", state.what, state.node, r.entries[state.number-1].step)
	}
	stop("%v is not deterministic: its %s differs between two runs of the same steps, in the last step of %s.%s %s",
		first.node, first.what, r.stepsUpTo(first.number), later, nondeterminismHint)
}

// stepOf returns the number of the step that has an input.
func (r *run) stepOf(input int) int {
	number, first := len(r.entries), len(r.inputs) // first is the first input after step number.
	for ; number > 0 && first-len(r.entries[number-1].inputs) > input; number-- {
		first -= len(r.entries[number-1].inputs)
	}
	return number
}

// stepsUpTo quotes the last steps up to the one with a number.
func (r *run) stepsUpTo(number int) string {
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
		if d, differs := r.stateDifference(table.play(r.schedule())); differs {
			stop("%v acts differently in two states with the same fingerprint, in the last step of %s. %s", d.node, r.stepsUpTo(d.number), hiddenStateHint)
		}
	}
}
