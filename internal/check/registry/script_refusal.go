package registry

import (
	"slices"
	"strings"

	"mc/model/schedule"
	"mc/model/transition"
)

// explainRefusal adds to the failure of a "do" step why its action is not enabled at the end of path,
// such as the bound that the action would exceed.
func (e *Entry) explainRefusal(job Job, sc schedule.Script, path transition.Path, run *schedule.Run[transition.State]) {
	failure := run.Failure
	if failure == nil || failure.Reason == "" || failure.Step < 1 || failure.Step > len(sc.Steps) {
		return
	}
	step := sc.Steps[failure.Step-1]
	if step.Command.Name != "do" || len(run.Taken) > 0 && run.Taken[len(run.Taken)-1].Step == failure.Step {
		return
	}
	session, err := e.Begin(job.Set, job.Without)
	if err != nil {
		return
	}
	var words []string
	for _, arg := range step.Command.Args {
		words = append(words, arg.Values...)
	}
	session.c.path = path
	disabled := session.Impossible()
	if i := slices.IndexFunc(disabled, func(x Impossible) bool { return x.Action == strings.Join(words, " ") }); i >= 0 && disabled[i].Why != "" {
		failure.Reason += ". Reason: " + disabled[i].Why
	}
}
