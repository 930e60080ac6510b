package tla

// This file measures what a state costs the evaluator, for the decisions of a recoder.
//
// The work that a search counts grows with its workers, because each fills its own caches and reports
// only at intervals. The order of the states is the same for any number of workers, so a search
// is measured by visiting a few of its states again, on one evaluator.

import (
	"mc/internal/tla/eval"
	"mc/model/transition"
)

const (
	// minMeasured is the least work of a simulation from which the cost of a step is estimated.
	minMeasured = 1 << 19
	// A search is first measured at firstMeasurement states, and then whenever it has doubled.
	firstMeasurement = 256
	// A measurement visits one in measuredShare of the states, within these bounds.
	measuredShare, fewestVisits, mostVisits = 32, 16, 64
)

// A milestone is the work of the original System after a search has expanded some states.
type milestone struct{ work, states int64 }

// perStateSince returns the cost of a state between two milestones.
func (m milestone) perStateSince(start milestone) int64 {
	return (m.work - start.work) / max(1, m.states-start.states)
}

// measure returns the current milestone. It updates r.perState while the original System is in use.
func (r *recoder) measure(p transition.Progress) milestone {
	if p.Planned > 0 {
		return r.measureSimulation(p)
	}
	now := milestone{r.since.work, int64(p.States - p.Frontier)}
	if r.current != nil {
		now.work += r.current.givenUp.Load() * r.perState
	} else if p.States >= max(firstMeasurement, 2*r.measuredAt) {
		r.perState, r.measuredAt = r.ownSampler().costOfState(p), p.States
	}
	return now
}

// measureSimulation reads the meter of the walkers, because a step of a walk need not expand its whole state.
func (r *recoder) measureSimulation(p transition.Progress) milestone {
	now := milestone{r.meter.Load(), int64(p.States - p.Frontier)}
	if now.states == 0 { // The work so far is that of the initial states.
		r.since = now
	} else if r.current == nil && now.work-r.since.work >= minMeasured {
		r.perState, r.since = now.perStateSince(r.since), now
	}
	return now
}

// costOfState visits adjacent states of the frontier, and returns the mean work of a visit.
// It omits the first half of the visits, which fill the caches.
func (s *sampler) costOfState(p transition.Progress) int64 {
	count := min(max(p.States/measuredShare, fewestVisits), mostVisits)
	first := min(p.States-count, p.States-p.Frontier/2)
	read, v := s.reader(p, nil), s.newVisitor(s.evaluator)
	// An evaluation beyond the first violation may never end.
	began := s.rival.work()
	limit := began + s.recoder.meter.Load()/budgetShare + minBudget
	s.evaluator.SetInterrupt(func() bool { return s.rival.work() > limit || p.IsHalted() })
	hasMemory := s.recoder.spec.program.Table().Allowance()
	var visits int64
	// An error ends the measurement. The search reports that error if it reaches it.
	_ = eval.Catch(func() {
		for i := range count {
			if i == count/2 {
				began, visits = s.rival.work(), 0
			}
			if visits++; !hasMemory() || !v.visitAll([]transition.Ptr{pointerTo(read(first + i))}) {
				return
			}
		}
	})
	return max(1, (s.rival.work()-began)/max(1, visits))
}
