package incident

// This file searches the runs of a module, and records their graph.

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"mc/internal/check/timing"
	"mc/model"
	"mc/model/transition"
)

// runs is a search of a module. It implements [timing.Guide].
type runs struct {
	*Incident
	*module
	timing.Result

	schedule *timing.Schedule
	isWhole  bool // the runs have every fault and the commit, and then the brokers return

	nodes []node
	edges []edge // of whole runs only

	steps    int      // that the guide has admitted
	forgets  bool     // a step removes a record from the history of commits
	spenders []string // by limit, an action of the design that counts toward it
	exceeded []bool   // by limit, whether it blocks a step
	furthest int      // the longest prefix of the events that a run has
	commits  bool     // some run commits the record

	isCommitted, hasLeader, isRoutine string // expressions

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

	isDue   bool // the record is committed, and the next fault of the incident can still happen to its broker
	isAfter bool // the record is committed, and every fault has occurred

	// These fields describe a state after the incident.
	isReturning  bool // a step that returns a broker has occurred
	hasLeader    bool // the controller has elected a running broker that has the record
	absent       int  // the number of brokers that have not returned
	hasRecovered bool // every broker has returned, and that leader knows of its election
}

// waits reports whether the run is stuck unless its next fault occurs, or the partition recovers.
func (n node) waits() bool { return n.isDue || n.isAfter && !n.hasRecovered }

// edge is a step. It comes from -1 if it leads to an initial state.
type edge struct {
	from, to int32
	action   model.Action
	isEvent  bool  // of the incident
	isFault  bool  // an event that a whole run cannot omit
	lost     uint8 // the records that a fault removes
}

// newRuns returns the guide for a search of a schedule.
func (in *Incident) newRuns(m *module, schedule *timing.Schedule) *runs {
	n := len(m.limits)
	r := &runs{Incident: in, module: m, schedule: schedule, spenders: make([]string, n), exceeded: make([]bool, n),
		isCommitted: in.committed(), hasLeader: fmt.Sprintf(in.table.HasLeader, in.Records), isRoutine: in.table.KeepsCommits,
		step: edge{from: -1}, next: node{spent: make([]int, n)}}
	if n > 0 {
		r.isRoutine += ` /\ ` + in.table.SpendsNothing
	}
	return r
}

// searchWholeRuns searches the runs that commit the record and have every fault, and continues them until the brokers have returned.
// Such a run may omit the other events, because they depend on which broker the design elects.
func (in *Incident) searchWholeRuns(ctx context.Context, m *module, properties []*transition.Property, maxStates int) (*runs, error) {
	r := in.newRuns(m, in.table.requiringFaults(in.Schedule))
	r.isWhole, r.lookahead = true, m.sys.ForWorker().NewStepper(transition.Exact)
	return r, r.search(ctx, properties, maxStates)
}

func (r *runs) search(ctx context.Context, properties []*transition.Property, maxStates int) (err error) {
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
// and the run ends when that leader serves. The later steps belong to no incident, and would multiply the states.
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
	case next >= 0:
		fault := r.schedule.Events[next]
		n.isDue = r.holds(about(r.table.Unpreventable[fault.Rule], fault.Args[0]), s, nil)
	default:
		n.isAfter, n.absent, n.hasLeader = true, r.count(r.table.Absent, s, nil), r.holds(r.hasLeader, s, nil)
		n.hasRecovered = n.absent == 0 && n.hasLeader && r.holds(r.table.Serves, s, nil)
	}
	if r.onlyReturns = false; !n.isReturning || !n.hasLeader {
		return true, r.err
	}
	if n.absent == 0 {
		return !n.hasRecovered, r.err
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
	r.step.isFault = r.step.isEvent && !from.isAfter && r.table.Unpreventable[rule.Name] != ""
	r.next = node{spent: from.spent, isReturning: from.isReturning || isReturn}
	if r.isWhole && rule.Name == r.table.Lossy {
		r.step.lost = uint8(max(0, r.count(about(r.table.Loses, r.brokerOf(a)), r.state, after)))
	}
	if r.holds(r.isRoutine, r.state, after) {
		return true, r.err
	}
	r.forgets = r.forgets || !r.holds(r.table.KeepsCommits, r.state, after)
	isAllowed := isReturn || r.charge(rule, after)
	if !isAllowed && r.step.isFault { // The bound ends the run, and not the design.
		r.nodes[r.step.from].isDue = false
	}
	return isAllowed, r.err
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
	if r.steps++; number == len(r.nodes) {
		r.nodes = append(r.nodes, r.next)
	}
	if r.step.to = int32(number); r.isWhole && r.step.to != r.step.from {
		r.edges = append(r.edges, r.step)
	}
}
