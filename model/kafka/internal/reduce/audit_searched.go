package reduce

// This file audits the states of a search just before erase removes their details.
//
// The abstract model never takes a step from a state that still has the details. The coarse model,
// for example, never demotes a leader. Such a step could read a detail, and the search would not
// notice. The audit therefore takes the steps of the unreduced model from the searched state, and
// checks each one as it checks those of the sample. A detail can outlive several steps, so the
// audit continues from their successors.
//
// A check of every state would cost more than the reductions save. An action reads little beyond
// its own broker and the controller, so the audit checks each situation of a broker once. With
// several workers, the state that stands for a situation can differ between runs.

import (
	"cmp"
	"sync"
	"sync/atomic"

	"mc/model"
	"mc/model/kafka/internal/protocol"
	"mc/model/transition"
)

// followedSteps is the number of steps from a searched state for which the audit follows every new
// situation. It then follows only new patterns of offsets; see addPatterns.
const followedSteps = 2

// searchAudit is what the workers of a search share.
type searchAudit struct {
	auditors sync.Pool
	failure  atomic.Pointer[error]

	allocate sync.Once
	audited  *situationSet
}

// auditSearchedState implements transition.Abstraction.AuditState.
func (a *abstractor) auditSearchedState(state transition.Ptr, workers int) error {
	s, shared := transition.As[protocol.State](state), &a.searched
	if failure := shared.failure.Load(); failure != nil {
		return *failure
	}
	shared.allocate.Do(func() { shared.audited = new(situationSet) })
	actors := shared.audited.addBrokers(a.Protocol, s)
	if actors == 0 {
		return nil
	}
	u := shared.auditors.Get().(*auditor)
	u.steps = stepQueue{workers: workers}
	err := u.checkFrom(s, actors, 0)
	if err = cmp.Or(u.checkQueued(), err); err != nil {
		shared.failure.CompareAndSwap(nil, new(err))
		return err
	}
	u.steps = stepQueue{}
	shared.auditors.Put(u)
	return nil
}

// checkFrom checks the steps that some brokers take from s, which is depth steps
// from a searched state. It then continues from each successor that is new.
func (u *auditor) checkFrom(s *protocol.State, actors protocol.BrokerSet, depth int) (err error) {
	defer recoverAction(&err)
	if depth == len(u.byDepth) {
		u.byDepth = append(u.byDepth, u.newTrial(u.all.model.Rules...))
	}
	t := u.byDepth[depth]
	actions := t.run(s)
	for i, action := range actions {
		if hasActor(&t.model.Rules[action.Rule]) && !actors.Has(actor(action)) {
			continue
		}
		if err := u.checkOrQueue(step{s, t.At(i), action}); err != nil {
			return err
		}
	}
	if err := u.checkState(s); err != nil {
		return err
	}
	add := u.searched.audited.addBrokers
	if depth >= followedSteps {
		add = u.searched.audited.addPatterns
	}
	for i := range actions {
		if next := add(u.Protocol, t.At(i)); next != 0 {
			if err := u.checkFrom(t.At(i), next, depth+1); err != nil {
				return err
			}
		}
	}
	return nil
}

// A stepQueue holds steps that checkFrom has chosen, until several goroutines check them. The first
// states of a search lead to most situations, and the other workers are idle while a level is so small.
type stepQueue struct {
	workers int
	chosen  int // the number of steps so far
	queued  []queuedStep
}

type queuedStep struct {
	before, after protocol.State
	action        model.Action
}

// checkOrQueue checks a step, or queues it if the searched state has led to many.
func (u *auditor) checkOrQueue(st step) error {
	const unqueued, queueLength = 512, 512
	q := &u.steps
	if q.chosen++; q.workers <= 1 || q.chosen <= unqueued {
		return u.check(st)
	}
	if q.queued == nil {
		q.queued = make([]queuedStep, 0, queueLength)
	}
	if q.queued = append(q.queued, queuedStep{*st.before, *st.after, st.action}); len(q.queued) < queueLength {
		return nil
	}
	return u.checkQueued()
}

// checkQueued checks the queued steps, and empties the queue.
func (u *auditor) checkQueued() error {
	queued := u.steps.queued
	if len(queued) == 0 {
		return nil
	}
	u.steps.queued = queued[:0]
	return u.divideAudit(u.steps.workers, len(queued), func(helper *auditor, i int) error {
		return helper.check(step{&queued[i].before, &queued[i].after, queued[i].action})
	})
}

// hasActor reports whether the first argument of a rule is the broker that takes the step.
func hasActor(r *rule) bool {
	return r.Name != "LateAlterPartition" && r.Name != "ElectUnclean" && r.Name != "ChangeMinIsr"
}
