package incident

// This file has the reasons why a design gets no credit for an incident, each with what the user can do next.

import (
	"fmt"
	"slices"

	"mc/internal/base/english"
	"mc/internal/report/judge"
	"mc/model/transition"
)

const (
	allowEvents = "Check the conditions of that action. If the design prevents the event on purpose, remove the event from the incident."
	otherConfig = "Use a configuration without it for the incident, whose events already limit the search."
	allowCommit = "Check the design's rule for the high watermark, and that the incident has a write that the brokers can commit."
)

// missingParts returns a gap for the first thing that the incident needs and a module does not define.
// A renamed event would be a step of the protocol, which can occur at any time, so even a counterexample would be wrong.
func (in *Incident) missingParts(sys *transition.System) judge.Omissions {
	for _, e := range in.Schedule.Events {
		if !slices.Contains(in.Schedule.Declared, e.Rule) || sys.Rule(e.Rule) < 0 {
			return judge.Omissions{gap(fmt.Sprintf("no run takes %s, because the next-state relation has no action %s", e, e.Rule), judge.CopyAction)}
		}
	}
	for _, name := range in.Properties {
		if !sys.Source.Defines(name) {
			return judge.Omissions{gap("the module has no property "+name, judge.RestoreDefinition)}
		}
	}
	t := in.table
	for _, text := range []string{t.Start, in.committed(), t.KeepsCommits, t.Absent, fmt.Sprintf(t.HasLeader, in.Records), t.Serves, t.Counters} {
		if _, err := sys.Source.NewScope(false).Compile("<"+text+">", text); err != nil {
			return judge.Omissions{gap(fmt.Sprintf("mc cannot evaluate %s in the module", text), "Keep the names of the original module's variables.")}
		}
	}
	return nil
}

// weakenings returns a gap if the search may have asked less than that of the original module does.
func (t *trial) weakenings(edits transition.Edits) judge.Omissions {
	switch out := t.out; {
	case len(edits.Redefined) > 0:
		return judge.Omissions{gap(edits.Redefined[0].Name+" differs from the original, so the result may not be about the same guarantee", judge.RestoreDefinition)}
	case t.first.forgets:
		return judge.Omissions{forgetsCommits}
	case out.Cut.Constraint > 0:
		return judge.Omissions{constrained}
	case len(t.job.Without) > 0:
		return judge.Omissions{gap(fmt.Sprintf("the spec disables %s, which excludes some runs", t.job.Without[0]),
			"Remove the key without. To turn off a fault that you have added, give it a bound, and set that bound to 0.")}
	case out.Module.View != "":
		return judge.Omissions{gap("the VIEW of the configuration may hide some runs", otherConfig)}
	case out.Module.Seed != nil:
		return judge.Omissions{gap("the search followed only one draw of the random operators", `Replace each random choice with \E.`)}
	case out.States.Distinct == 0:
		return judge.Omissions{gap("no initial state has "+t.Schedule.Start, "Let the initial predicate choose that state.")}
	case t.first.audit.action != "":
		return t.hiddenSteps(t.first.audit)
	}
	return t.readBounds()
}

var (
	constrained    = gap("a constraint of the configuration excludes some runs", otherConfig)
	forgetsCommits = gap("a step of the module removes a record from the history of commits", "Let only RecordCommit change the variable committed.")
	readsBounds    = gap(errNoRoom.Error(),
		"Let Init take the counters from MaxFences and MaxUnfences, and use those bounds only through Spend.")
)

// untaken returns a gap unless each event occurs in some run.
func (t *trial) untaken() judge.Omissions {
	for _, e := range t.out.Timing.Events {
		if !e.Taken {
			return judge.Omissions{gap("no run takes "+e.Action, allowEvents)}
		}
	}
	return nil
}

// incomplete returns the first reason why a search of the whole runs, which has found no counterexample, has missed some of them.
func (t *trial) incomplete(r *runs) judge.Omissions {
	switch {
	case r.forgets:
		return judge.Omissions{forgetsCommits}
	case r.Excluded > 0:
		return judge.Omissions{constrained}
	case r.audit.action == "" && !r.Complete:
		return stoppedAt(t.job.TimingStates())
	}
	return t.hiddenSteps(r.audit)
}

func stoppedAt(maxStates int) judge.Omissions {
	return judge.Omissions{gap("a search stopped at its limit of "+english.Count(maxStates, "state"), "Use fewer records or faults, or raise limits.states in a spec.")}
}

// unreached returns the reason why no run commits the record and has every fault.
func (r *runs) unreached() judge.Omission {
	switch next := r.nextFault(r.furthest); {
	case next < 0:
		return gap("no run with every fault commits the record", allowCommit)
	case next >= r.commit && !r.commits:
		return gap(fmt.Sprintf("no run commits the record before %s", r.schedule.Events[next]), allowCommit)
	default:
		return gap(fmt.Sprintf("no run takes %s after the earlier faults", r.schedule.Events[next]), allowEvents)
	}
}

// prevented returns the gap of a fault that no run takes after the commit.
func (r *runs) prevented(position int) judge.Omission {
	return gap(fmt.Sprintf("no run takes %s after the commit and the earlier faults", r.schedule.Events[position]), allowEvents)
}

// stuckAt returns the gap of a run that ends in a state from which the partition cannot recover.
func (t *trial) stuckAt(end node) judge.Omission {
	const addOperator = "If the design waits for an operator, add the operator's action to the next-state relation."
	const offline = "after the incident, the partition may never have a leader with the record again"
	switch guarantee := t.Properties[0]; {
	case end.absent > 0:
		return gap(english.Count(end.absent, "broker")+" may never return", "Check the conditions of Fence, Restart and Unfence. "+addOperator)
	case t.out.Result(guarantee) == nil:
		return gap(offline, "To see whether the design loses the record, add "+guarantee+" to check.")
	}
	return gap(offline, addOperator)
}
