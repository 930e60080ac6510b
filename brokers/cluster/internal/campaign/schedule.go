// Package campaign tests mc validate against real clusters. It draws fault
// schedules, tracks what became of acknowledged records, and compares the
// verdicts of mc validate with that truth. The cluster command runs the schedules.
package campaign

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

const (
	Brokers = 3  // the brokers have the IDs 1 to Brokers
	Disks   = 2  // log directories for each broker
	Points  = 10 // points in time at which a schedule is judged
)

// A FaultKind is a way in which a broker fails.
type FaultKind string

const (
	Stop        FaultKind = "stop"             // controlled shutdown
	Kill        FaultKind = "kill"             // SIGKILL; the page cache survives
	Pause       FaultKind = "pause"            // SIGSTOP
	Cut         FaultKind = "cut"              // SIGKILL, and the logs lose part of their unflushed tails
	Replace     FaultKind = "replace"          // SIGKILL, and a log directory comes back empty
	FailRepair  FaultKind = "fail and repair"  // a log directory fails and comes back with its data
	FailReplace FaultKind = "fail and replace" // a log directory fails and comes back empty
)

var faultKinds = []FaultKind{Stop, Kill, Pause, Cut, Replace, FailRepair, FailReplace}

// A Fault affects one broker until a Restore step names that broker.
type Fault struct {
	Kind   FaultKind
	Broker int
	Disk   int // the log directory, for the kinds that affect one
}

// An Action is what a step does.
type Action string

const (
	Inject         Action = "inject"
	Restore        Action = "restore"
	Reassign       Action = "reassign"
	Recreate       Action = "re-create"
	ElectPreferred Action = "elect preferred leaders"
	ElectUnclean   Action = "elect unclean leaders"
)

// A Step is one operation of a schedule.
type Step struct {
	Action  Action
	Faults  []Fault // the faults to inject at once, or to restore
	Healthy bool    // no fault remains after the step
	Judged  bool    // the end of the step is one of the points
}

func (s Step) String() string {
	var faults []string
	for _, f := range s.Faults {
		text := fmt.Sprintf("b%d %s", f.Broker, f.Kind)
		if f.Kind == Replace || f.Kind == FailRepair || f.Kind == FailReplace {
			text += fmt.Sprintf(" disk %d", f.Disk)
		}
		faults = append(faults, text)
	}
	return strings.TrimSpace(string(s.Action) + " " + strings.Join(faults, ", "))
}

// A Topic is created before the first step, unless it is LateTopic.
type Topic struct {
	Name       string
	Partitions int
	Replicas   int
	Config     map[string]string
}

// RecreatedTopic is the topic that a Recreate step deletes and creates again.
const RecreatedTopic = "sessions"

// A Schedule is the plan for one cluster.
type Schedule struct {
	Seed   uint64
	Mild   bool // one broker fails at a time, and every partition is replicated
	Topics []Topic
	Steps  []Step
}

// Draw returns the schedule for a seed. Odd seeds give mild schedules. Even seeds
// add unreplicated partitions and an outage of several brokers.
func Draw(seed uint64) Schedule {
	r := rand.New(rand.NewPCG(seed, 0))
	s := Schedule{Seed: seed, Mild: seed%2 == 1}
	s.Topics = topics(s.Mild)
	episodes := [][]Step{singleFault(r), {{Action: Reassign, Healthy: true}}, {{Action: Recreate, Healthy: true}}}
	if s.Mild {
		episodes = append(episodes, singleFault(r), singleFault(r))
	} else {
		episodes = append(episodes, outage(r))
	}
	for len(slices.Concat(episodes...)) < Points {
		episodes = append(episodes, []Step{{Action: pick(r, Reassign, ElectPreferred), Healthy: true}})
	}
	r.Shuffle(len(episodes), func(i, j int) { episodes[i], episodes[j] = episodes[j], episodes[i] })
	s.Steps = slices.Concat(episodes...)
	last := len(s.Steps) - 1
	for _, i := range append(r.Perm(last)[:Points-1], last) {
		s.Steps[i].Judged = true
	}
	return s
}

func topics(mild bool) []Topic {
	const minISR, unclean = "min.insync.replicas", "unclean.leader.election.enable"
	list := []Topic{
		{"orders", 6, 3, map[string]string{minISR: "2"}},
		{"payments", 3, 3, map[string]string{minISR: "1"}},
		{"audit", 6, 2, map[string]string{minISR: "1"}},
		{"views", 3, 3, map[string]string{minISR: "1", unclean: "true"}},
		{"clicks", 3, 3, map[string]string{minISR: "2", "segment.ms": "8000", "retention.bytes": "1500"}},
		{RecreatedTopic, 3, 3, map[string]string{minISR: "2"}},
	}
	if !mild {
		list = append(list, Topic{"metrics", 3, 1, map[string]string{minISR: "1"}})
	}
	return list
}

func pick[T any](r *rand.Rand, from ...T) T { return from[r.IntN(len(from))] }

func singleFault(r *rand.Rand) []Step {
	f := []Fault{{pick(r, faultKinds...), 1 + r.IntN(Brokers), r.IntN(Disks)}}
	return []Step{{Action: Inject, Faults: f}, {Action: Restore, Faults: f, Healthy: true}}
}

// outage fails two or all brokers, at once or in turn. One of them returns before
// the others, and an operator may then force an unclean election.
func outage(r *rand.Rand) []Step {
	var faults []Fault
	powerLoss := r.IntN(4) == 0
	for _, b := range r.Perm(Brokers)[:pick(r, 2, Brokers, Brokers, Brokers)] {
		f := Fault{pick(r, faultKinds...), b + 1, r.IntN(Disks)}
		if powerLoss {
			f.Kind = Cut
		}
		faults = append(faults, f)
	}
	var steps []Step
	if powerLoss || r.IntN(4) == 0 {
		steps = append(steps, Step{Action: Inject, Faults: faults})
	} else {
		for _, f := range faults {
			steps = append(steps, Step{Action: Inject, Faults: []Fault{f}})
		}
	}
	first := pick(r, 0, r.IntN(len(faults))) // the broker that failed first is the furthest behind
	steps = append(steps, Step{Action: Restore, Faults: []Fault{faults[first]}})
	if r.IntN(2) == 0 {
		steps = append(steps, Step{Action: ElectUnclean})
	}
	return append(steps, Step{Action: Restore, Faults: slices.Delete(slices.Clone(faults), first, first+1), Healthy: true})
}
