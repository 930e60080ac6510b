package incident

// This file searches the runs of a relaxed module, and records their graph.

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"mc/internal/check/timing"
	"mc/model"
	"mc/model/transition"
)

// runs is a search of a relaxed module. It implements [timing.Guide].
type runs struct {
	*Incident
	*relaxed
	timing.Result

	schedule *timing.Schedule
	isWhole  bool // the runs have every fault and the commit, and then the brokers return

	nodes []node
	edges []edge // of whole runs only

	forgets  bool     // a step removes a record from the history of commits
	spenders []string // by limit, an action of the design that counts toward it
	exceeded []bool   // by limit, whether it blocks a step
	furthest int      // the longest prefix of the events that a run has
	commits  bool     // some run commits the record

	isCommitted, leads, isRoutine string // expressions

	lookahead *transition.Stepper

	state       transition.Ptr // that the search is expanding
	onlyReturns bool           // the search takes no other step from that state
	step        edge           // that the guide has admitted
	next        node           // to which that step leads
}

// node is a state of the runs.
type node struct {
	used  int   // the length of its prefix of the events
	spent []int // by limit, what the steps have counted toward it, apart from the returns of the brokers

	isAfter     bool // the record is committed, and every fault has occurred
	isReturning bool // a step that returns a broker has followed
	hasLeader   bool // after the incident, a running leader has the record

	// absent is the number of brokers whose return is due after the commit. During the incident, only its next fault can be due.
	absent int
}

func (n node) hasRecovered() bool { return n.isAfter && n.absent == 0 && n.hasLeader }

// waits reports whether the run is stuck unless a broker returns or a leader serves.
func (n node) waits() bool { return n.absent > 0 || n.isAfter && !n.hasLeader }

// edge is a step. It comes from -1 if it leads to an initial state.
type edge struct {
	from, to int32
	action   model.Action
	isEvent  bool  // of the incident
	isFault  bool  // an event that a whole run cannot omit
	lost     uint8 // the records that a fault removes
}

// searchEveryTiming searches the runs that may omit events.
func (in *Incident) searchEveryTiming(ctx context.Context, m *relaxed, properties []*transition.Property, maxStates int) (*runs, error) {
	r := &runs{Incident: in, relaxed: m, schedule: &in.Schedule}
	return r, r.search(ctx, properties, maxStates)
}

// searchWholeRuns searches the runs that commit the record and have every fault, and continues them until the brokers have returned.
// Such a run may omit the other events, because they depend on which broker the design elects.
func (in *Incident) searchWholeRuns(ctx context.Context, m *relaxed, properties []*transition.Property, maxStates int) (*runs, error) {
	r := &runs{Incident: in, relaxed: m, schedule: in.table.requiringFaults(in.Schedule), isWhole: true}
	return r, r.search(ctx, properties, maxStates)
}

func (r *runs) search(ctx context.Context, properties []*transition.Property, maxStates int) (err error) {
	r.isCommitted, r.leads = r.committed(), fmt.Sprintf(r.table.Leads, r.Records)
	if r.isRoutine = r.table.KeepsCommits; len(r.limits) > 0 {
		r.isRoutine += ` /\ ` + r.table.SpendsNothing
	}
	r.spenders, r.exceeded = make([]string, len(r.limits)), make([]bool, len(r.limits))
	r.step, r.next = edge{from: -1}, node{spent: make([]int, len(r.limits))}
	r.lookahead = r.sys.ForWorker().NewStepper(transition.Exact)
	search := timing.Search{Schedule: r.schedule, Properties: properties, MaxStates: maxStates, StopAtFirst: true, Guide: r}
	for _, row := range r.table.Returns {
		if r.isWhole {
			search.Later = append(search.Later, row.Action)
		}
	}
	r.Result, err = search.Run(ctx, r.sys)
	return err
}

// nextFault returns the position of the first required event after a prefix, or -1.
func (r *runs) nextFault(used int) int {
	if i := slices.IndexFunc(r.schedule.Events[used:], func(e timing.Event) bool { return e.Required }); i >= 0 {
		return used + i
	}
	return -1
}

// Expands rejects a whole run that has not committed the record in time.
//
// While no leader has the record, the brokers return with any timing. Once one has it, the others return without delay,
// and the run ends. Their later steps belong to no incident, and would multiply the states.
func (r *runs) Expands(number, used int, s transition.Ptr) (bool, error) {
	n := &r.nodes[number]
	n.used, r.state, r.step.from = used, s, int32(number)
	if !r.isWhole {
		return true, nil
	}
	isCommitted := r.holds(r.isCommitted, s, nil)
	if !isCommitted && used > r.Commit {
		return false, r.err
	}
	r.furthest, r.commits = max(r.furthest, used), r.commits || isCommitted
	switch next := r.nextFault(used); {
	case !isCommitted:
	case next < 0:
		n.isAfter, n.absent, n.hasLeader = true, r.count(about(r.table.Absent, r.table.Brokers), s, nil), r.holds(r.leads, s, nil)
	case slices.Contains(r.table.Fencing.UndoneBy, r.schedule.Events[next].Rule):
		n.absent = r.count(about(r.table.Absent, "{"+r.schedule.Events[next].Args[0]+"}"), s, nil)
	}
	if r.onlyReturns = false; !n.isReturning || !n.hasLeader {
		return true, r.err
	}
	if n.hasRecovered() {
		return false, r.err
	}
	err := r.lookahead.Successors(s, func(step *transition.Step) { r.onlyReturns = r.onlyReturns || r.isReturn(step.Action) })
	return true, cmp.Or(err, r.err)
}

// Admits accepts the steps of the schedule within the bounds of the question, and the returns of the brokers after the incident.
func (r *runs) Admits(a model.Action, after transition.Ptr, isScheduled bool) (bool, error) {
	from, rule := r.nodes[r.step.from], &r.sys.Rules[a.Rule]
	isReturn := from.isAfter && r.isReturn(a)
	if !isReturn && (!isScheduled || r.onlyReturns) {
		return false, r.err
	}
	r.step = edge{from: r.step.from, action: a, isEvent: r.schedule.IsEvent(rule) && !isReturn}
	r.step.isFault = r.step.isEvent && !from.isAfter && slices.Contains(r.table.Unpreventable, rule.Name)
	r.next = node{spent: from.spent, isReturning: from.isReturning || isReturn}
	if r.isWhole && rule.Name == r.table.Lossy {
		r.step.lost = uint8(max(0, r.count(about(r.table.Loses, r.brokerOf(a)), r.state, after)))
	}
	if r.holds(r.isRoutine, r.state, after) {
		return true, r.err
	}
	if !r.holds(r.table.KeepsCommits, r.state, after) {
		r.forgets = true
		return false, r.err
	}
	return isReturn || r.charge(rule, after), r.err
}

func (r *runs) isReturn(a model.Action) bool {
	row := r.table.returnOf(r.sys.Rules[a.Rule].Name)
	return row != nil && r.holds(about(row.If, r.brokerOf(a)), r.state, nil)
}

// brokerOf returns the first argument of an event.
func (r *runs) brokerOf(a model.Action) string {
	if arguments := r.sys.Arguments(a); len(arguments) > 0 {
		return arguments[0].Value
	}
	return ""
}

// charge adds a step to r.next, and reports whether the bounds of the question allow it.
func (r *runs) charge(rule *transition.Rule, after transition.Ptr) (isAllowed bool) {
	spent := slices.Clone(r.next.spent)
	r.next.spent, isAllowed = spent, true
	for i, l := range r.limits {
		n := r.count(about(r.table.Spends, l.Counter), r.state, after)
		if n > 0 && !slices.Contains(l.Actions, rule.Name) {
			r.spenders[i] = rule.Name
		}
		if spent[i] += n; spent[i] > l.value {
			r.exceeded[i], isAllowed = true, false
		}
	}
	return isAllowed
}

// Reaches records the admitted step.
func (r *runs) Reaches(number int) {
	if number == len(r.nodes) {
		r.nodes = append(r.nodes, r.next)
	}
	if r.step.to = int32(number); r.isWhole && r.step.to != r.step.from {
		r.edges = append(r.edges, r.step)
	}
}
