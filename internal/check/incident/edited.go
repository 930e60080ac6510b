package incident

// This file has the further searches that only an edited module needs before it gets credit for an incident.

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strconv"

	"gonum.org/v1/gonum/stat/combin"

	"mc/internal/check/registry"
	"mc/internal/check/timing"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model/transition"
)

// searchRenamed returns the first search that does not pass once the followers have exchanged their names, or nil.
// The Go model treats its brokers alike, but a design may prefer one, so that a fault misses its new leader.
func (in *Incident) searchRenamed(ctx context.Context, design *registry.Entry, job registry.Job) (*report.Outcome, error) {
	for _, schedule := range in.renamings() {
		job.Schedule = schedule
		if out, err := in.search(ctx, design, job); err != nil || !passes(out) {
			return out, err
		}
	}
	return nil, nil
}

var brokerName = regexp.MustCompile(`\bb\d\b`)

// renamings returns the other schedules that result from a permutation of the followers. The first broker leads.
func (in *Incident) renamings() (schedules []*timing.Schedule) {
	followers := in.brokers - 1
	if followers < 2 {
		return nil
	}
	seen := []string{fmt.Sprint(in.Schedule.Events)}
	for _, order := range combin.Permutations(followers, followers) {
		rename := func(name string) string {
			if n, _ := strconv.Atoi(name[1:]); n > 1 {
				return "b" + strconv.Itoa(order[n-2]+2)
			}
			return name
		}
		renamed := in.Schedule
		renamed.Events = slices.Clone(renamed.Events)
		for i, e := range renamed.Events {
			renamed.Events[i].Args = make([]string, len(e.Args))
			for j, arg := range e.Args {
				renamed.Events[i].Args[j] = brokerName.ReplaceAllStringFunc(arg, rename)
			}
		}
		if key := fmt.Sprint(renamed.Events); !slices.Contains(seen, key) {
			seen, schedules = append(seen, key), append(schedules, &renamed)
		}
	}
	return schedules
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
	search.Observe = func(before, after transition.Ptr) {
		value, err := keeps.Value(before, after)
		forgets, failure = forgets || err == nil && value != "TRUE", cmp.Or(failure, err)
	}
	sys.StopWith(ctx)
	if _, err := search.Run(ctx, sys); err != nil || failure != nil || !forgets {
		return nil, cmp.Or(err, failure)
	}
	return judge.Omissions{gap("a step of the module removes a record from the history of commits")}, nil
}
