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
	"sync"
	"sync/atomic"

	"mc/model/kafka/internal/protocol"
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
func (a *abstractor) auditSearchedState(s *protocol.State) error {
	shared := &a.searched
	if failure := shared.failure.Load(); failure != nil {
		return *failure
	}
	shared.allocate.Do(func() { shared.audited = new(situationSet) })
	actors := shared.audited.addBrokers(a.Protocol, s)
	if actors == 0 {
		return nil
	}
	u := shared.auditors.Get().(*auditor)
	if err := u.checkFrom(s, actors, 0); err != nil {
		shared.failure.CompareAndSwap(nil, new(err))
		return err
	}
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
		if err := u.check(step{s, t.At(i), action}); err != nil {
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

// hasActor reports whether the first argument of a rule is the broker that takes the step.
func hasActor(r *rule) bool {
	return r.Name != "LateAlterPartition" && r.Name != "ElectUnclean" && r.Name != "ChangeMinIsr"
}
