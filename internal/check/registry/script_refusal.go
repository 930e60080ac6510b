package registry

import (
	"slices"

	"mc/internal/base/tlatext"
	"mc/model/schedule"
	"mc/model/transition"
)

// explainRefusal adds to the failure of a "do" step why its action is not enabled at the end of path,
// such as the bound that the action would exceed.
func (e *Entry) explainRefusal(job Job, path transition.Path, failure *schedule.Failure) {
	if failure == nil || failure.Action == "" {
		return
	}
	session, err := e.Begin(job.Set, job.Without)
	if err != nil {
		return
	}
	session.path = path
	disabled := session.Impossible()
	isRefused := func(x Impossible) bool {
		return transition.SameAction(tlatext.Respace(x.Action), tlatext.Respace(failure.Action))
	}
	if i := slices.IndexFunc(disabled, isRefused); i >= 0 && disabled[i].Why != "" {
		failure.Reason += ". Reason: " + disabled[i].Why
	}
}
