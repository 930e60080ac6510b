package incident

// This file has the further searches that a module needs before it gets credit for an incident.

import (
	"cmp"
	"context"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"mc/internal/check/registry"
	"mc/internal/check/timing"
	"mc/internal/report/judge"
	"mc/model"
	"mc/model/transition"
)

// dependsOnNames returns a gap unless a design also passes if any two followers exchange their events.
// The Go model treats its brokers alike, but a design may prefer one, so that a fault misses its new leader.
func (in *Incident) dependsOnNames(ctx context.Context, design *registry.Entry, job registry.Job) (judge.Omissions, error) {
	for first := 2; first <= in.brokers; first++ { // The first broker leads.
		for second := first + 1; second <= in.brokers; second++ {
			a, b := "b"+strconv.Itoa(first), "b"+strconv.Itoa(second)
			if job.Schedule = in.exchanged(a, b); reflect.DeepEqual(job.Schedule.Events, in.Schedule.Events) {
				continue
			}
			switch out, err := in.search(ctx, design, job); {
			case err != nil:
				return nil, err
			case out.Verdict == model.Violated:
				return judge.Omissions{gap("the module fails if %s and %s exchange their events, so the result depends on the names of the brokers", a, b)}, nil
			case !isComplete(out):
				return judge.Omissions{gap("a limit stopped the search in which %s and %s exchange their events", a, b)}, nil
			}
		}
	}
	return nil, nil
}

// exchanged returns the schedule in which two brokers have each other's events.
func (in *Incident) exchanged(a, b string) *timing.Schedule {
	exchange := strings.NewReplacer(a, b, b, a)
	s := in.Schedule
	s.Events = slices.Clone(s.Events)
	for i, e := range s.Events {
		s.Events[i].Args = slices.Clone(e.Args)
		for j, arg := range e.Args {
			s.Events[i].Args[j] = exchange.Replace(arg)
		}
	}
	return &s
}

// forgetsCommits returns a gap if a step removes a record from the history of commits, which the guarantee then no longer protects.
func (in *Incident) forgetsCommits(ctx context.Context, sys *transition.System, job registry.Job) (judge.Omissions, error) {
	text := in.table.KeepsCommits
	keeps, err := sys.ForWorker().Source.NewScope(false).Compile("<"+text+">", text)
	if err != nil {
		return judge.Omissions{gap("mc cannot evaluate %s in the module", text)}, nil
	}
	forgets := false
	var failure error
	search := timing.Search{Schedule: &in.Schedule, MaxStates: job.TimingStates()}
	search.Observe = func(before, after transition.Ptr, _ bool) {
		value, err := keeps.Value(before, after)
		forgets, failure = forgets || err == nil && value != "TRUE", cmp.Or(failure, err)
	}
	sys.StopWith(ctx)
	if _, err := search.Run(ctx, sys); err != nil || failure != nil || !forgets {
		return nil, cmp.Or(err, failure)
	}
	return judge.Omissions{gap("a step of the module removes a record from the history of commits")}, nil
}
