package reduce

// This file removes all details from the states that the audit compares.

import "mc/model/kafka/internal/protocol"

// A normalForm removes the details of states. The audit repeats many steps from
// one state, so a normalForm keeps the last such state and the steps of the last rule.
type normalForm struct {
	*auditor
	settle func(*protocol.State) bool // deals with the fetch responses
	trials []*trial                   // by rule

	original, start protocol.State
	hasStart        bool
	last            *trial // has the steps from start, or is nil
}

func (u *auditor) newNormalForm(settle func(*protocol.State) bool) *normalForm {
	return &normalForm{auditor: u, settle: settle, trials: make([]*trial, len(u.byRule))}
}

// apply replaces s with its normal form. It reports false if s has none.
func (form *normalForm) apply(s *protocol.State) bool {
	defer form.eraseFully(s)
	return form.settle(s)
}

// startAt returns the normal form of s, or nil. The caller must not change it.
func (form *normalForm) startAt(s *protocol.State) *protocol.State {
	if !form.same(s, &form.original) {
		form.copyState(&form.original, s)
		form.copyState(&form.start, s)
		form.hasStart, form.last = form.apply(&form.start), nil
	}
	if !form.hasStart {
		return nil
	}
	return &form.start
}

// steps returns the steps of a rule from the result of startAt. The caller must not change them.
func (form *normalForm) steps(rule uint16) *trial {
	if form.trials[rule] == nil {
		form.trials[rule] = form.newTrial(form.all.model.Rules[rule])
	}
	if t := form.trials[rule]; t != form.last {
		t.run(&form.start)
		form.last = t
	}
	return form.last
}

// emptyResponses stands for a trace that never processes the pending responses.
func (u *auditor) emptyResponses(s *protocol.State) bool {
	pending := u.responses(s)
	for f := range u.Brokers {
		if pending.Has(f) {
			s.Brokers[f].Response = emptyResponse(&s.Brokers[f])
		}
	}
	return true
}

// processResponses reports false unless each response takes one step, which changes only its follower.
func (u *auditor) processResponses(s *protocol.State) bool {
	pending := u.responses(s)
	for f := range u.Brokers {
		if !pending.Has(f) {
			continue
		}
		next := u.respond.only(s, f)
		if next == nil {
			return false
		}
		if s.Brokers[f] = next.Brokers[f]; !u.same(s, next) {
			return false
		}
	}
	return u.responses(s) == 0
}

// eraseFully is erase, but it also removes the details that an abstract state has after some
// traces and lacks after others.
func (u *auditor) eraseFully(s *protocol.State) {
	u.erase(s)
	if u.refunds {
		s.Used.LagTimeouts = 0
	}
	for b := range u.Brokers {
		x := &s.Brokers[b]
		if u.refunds && x.Change.Kind == protocol.Shrink && x.Request.Progress == protocol.NoRequest {
			x.Change = protocol.IsrChange{}
		}
		for f := range u.Brokers {
			if u.offsets && x.Role == protocol.Leader && !canRaiseHW(x, f) {
				x.Remotes[f] = protocol.FollowerState{}
			}
			if u.offsets && s.Controller.Isr.Has(f) {
				x.Request.Incarnations[f], s.Alter.Incarnations[f] = 0, 0
			}
		}
	}
	renumberBrokerEpochs(u.Protocol, s)
	for b, current := range s.Controller.Incarnations {
		if current > 1 {
			mapBrokerEpochs(u.Protocol, s, b, func(e protocol.BrokerEpoch) protocol.BrokerEpoch {
				return protocol.BrokerEpoch(protocol.Bit(e == current))
			})
		}
	}
}
