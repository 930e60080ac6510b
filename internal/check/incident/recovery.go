package incident

// This file decides from the graph of the whole runs whether a partition recovers, and selects the run to show.

import (
	"context"
	"errors"
	"io/fs"
	"math"
	"slices"

	"mc/internal/check/timing"
	"mc/internal/tla"
	"mc/model/transition"
	"mc/traces"
)

// stuck returns the states after the incident from which no steps of the design and no returns of the brokers lead to a recovery.
func (r *runs) stuck() (numbers []int) {
	canRecover := make([]bool, len(r.nodes))
	for i, n := range r.nodes {
		canRecover[i] = n.hasRecovered || !n.isAfter
	}
	for hasGrown := true; hasGrown; { // Most edges lead to later states, so few rounds suffice.
		hasGrown = false
		for _, e := range slices.Backward(r.edges) {
			if e.from >= 0 && !canRecover[e.from] && !e.isEvent && canRecover[e.to] {
				canRecover[e.from], hasGrown = true, true
			}
		}
	}
	for i := range r.nodes {
		if !canRecover[i] {
			numbers = append(numbers, i)
		}
	}
	return numbers
}

// recovered returns the states in which every broker has returned, and a leader has the record.
func (r *runs) recovered() (numbers []int) {
	for i, n := range r.nodes {
		if n.hasRecovered {
			numbers = append(numbers, i)
		}
	}
	return numbers
}

// The costs of the steps of a run. The best run has every fault, then loses the most records in them,
// then has the most events of the incident, and then has the fewest steps.
const (
	costOfOmittedFault = 1 << 50
	costOfLostRecord   = -1 << 40
	costOfEvent        = -1 << 20
	costOfStep         = 1
)

// A wholeRun is a path through the graph.
type wholeRun struct {
	transition.Path
	end     node
	omitted int // the position of the first fault that it lacks, or -1
}

// bestRun returns the best run to those of some states in which the most brokers have returned.
func (r *runs) bestRun(ends []int) *wholeRun {
	costs, last := r.cheapestPaths()
	end := slices.MinFunc(ends, func(a, b int) int {
		return slices.Compare([]int64{int64(r.nodes[a].absent), costs[a]}, []int64{int64(r.nodes[b].absent), costs[b]})
	})
	run, e := &wholeRun{end: r.nodes[end], omitted: -1}, last[end]
	for ; e.from >= 0; e = last[e.from] {
		if e.isIdle {
			run.omitted = r.nextFault(r.nodes[e.from].used)
		} else {
			run.Steps = append(run.Steps, transition.Transition{Action: e.action, After: r.State(int(e.to))})
		}
	}
	slices.Reverse(run.Steps)
	run.Start = r.State(int(e.to))
	return run
}

// cheapestPaths returns for each state the cost of its best run, and the last step of that run.
// Only a step to a longer prefix of the events has a negative cost, and no step returns to a shorter one, so the costs have a minimum.
func (r *runs) cheapestPaths() (costs []int64, last []edge) {
	costs, last = slices.Repeat([]int64{math.MaxInt64}, len(r.nodes)), make([]edge, len(r.nodes))
	for hasImproved := true; hasImproved; {
		hasImproved = false
		for _, e := range r.edges {
			if cost, isKnown := r.costThrough(e, costs); isKnown && cost < costs[e.to] {
				costs[e.to], last[e.to], hasImproved = cost, e, true
			}
		}
	}
	return costs, last
}

// costThrough returns the cost of the best known run that ends with a step.
func (r *runs) costThrough(e edge, costs []int64) (cost int64, isKnown bool) {
	if e.from < 0 {
		return 0, true
	}
	progress := r.nodes[e.to].used - r.nodes[e.from].used
	if cost = costs[e.from] + costOfStep; e.isEvent && progress > 0 {
		cost += costOfEvent + int64(e.lost)*costOfLostRecord
	} else if e.isIdle {
		cost += costOfOmittedFault
	}
	return cost, costs[e.from] != math.MaxInt64 && progress >= 0
}

// Stalls reports whether the events of a trace of the original module can leave an edited copy without a leader,
// although every broker may return. files has the program's specs. An error says why mc cannot decide that.
func Stalls(ctx context.Context, files fs.FS, design *tla.Spec, f *traces.File, maxStates int) (bool, error) {
	t, err := readTable(files)
	if err != nil {
		return false, err
	}
	in := &Incident{table: t, Schedule: timing.Schedule{Declared: t.declared(design)}}
	in.Schedule.Events = slices.DeleteFunc(timing.StepsOf(f.Steps), func(e timing.Event) bool { return !slices.Contains(in.Schedule.Declared, e.Rule) })
	if gaps := in.missingParts(design.System().ForWorker()); gaps != nil {
		return false, errors.New(gaps[0].Text)
	}
	r, err := in.searchWholeRuns(t.newModule(ctx, design.System()), nil, nil, maxStates)
	if err == nil && !r.Complete {
		err = errors.New(stoppedAt(maxStates)[0].Text)
	}
	return err == nil && r.stuck() != nil, err
}
