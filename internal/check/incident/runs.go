package incident

// This file has the guides of the two searches of a design; see [timing.Guide].

import (
	"fmt"
	"slices"

	"mc/internal/check/timing"
	"mc/model"
	"mc/model/transition"
)

// An observer follows the search of every timing, and changes none of its steps.
type observer struct {
	*module
	audit *audit // nil if the search ignores hidden steps

	state   transition.Ptr // that the search is expanding; nil before the first one
	forgets bool           // a step removes a record from the history of commits
}

// Expands audits a state.
func (o *observer) Expands(_, _ int, s transition.Ptr) (timing.Expansion, error) {
	o.state = s
	o.audit.examine(s)
	return timing.Expansion{Steps: true}, o.err
}

// Reaches tests a step.
func (o *observer) Reaches(_ int, _ model.Action, after transition.Ptr, _ bool) error {
	o.forgets = o.forgets || o.state != nil && !o.holds(o.KeepsCommits, o.state, after)
	return o.err
}

// runs is the search of the runs that commit the record and have every fault, and in which the brokers then return.
// Such a run may omit the other events, because they depend on which broker the design elects.
//
// If the design does not allow a fault after the commit, the run continues without it, and must recover too.
// Otherwise a design could avoid the runs in which it stalls.
type runs struct {
	observer
	timing.Result

	schedule *timing.Schedule
	commit   int // see [Incident.Commit]
	returns  counters
	returner *transition.Stepper // takes only the actions with which a broker returns

	isCommitted, hasLeader string // expressions

	nodes    []node
	edges    []edge
	from     int  // the node that the search is expanding, or -1
	further  int  // the number of its returns that the search has yet to take
	furthest int  // the longest prefix of the events that a run has
	commits  bool // some run commits the record
}

// node is a state of the runs.
type node struct {
	used    int  // the length of its prefix of the events
	isAfter bool // the record is committed, and no fault is left

	// These fields describe a state after the incident.
	isReturning  bool // a step that returns a broker has occurred
	absent       int  // the number of brokers that have not returned
	hasRecovered bool // every broker has returned, and a leader with the record knows of its election
}

// edge is a step. It comes from -1 if it leads to an initial state.
type edge struct {
	from, to int32
	action   model.Action
	isEvent  bool  // of the incident
	isIdle   bool  // the run omits a fault
	lost     uint8 // the records that a fault removes
}

// searchWholeRuns searches the runs of a module until it finds a counterexample. The audit may be nil.
func (in *Incident) searchWholeRuns(m *module, a *audit, properties []*transition.Property, maxStates int) (r *runs, err error) {
	r = &runs{observer: observer{module: m, audit: a}, schedule: in.table.requiringFaults(in.Schedule), commit: in.Commit, from: -1,
		returns: m.countersOf(m.returnBounds()...), isCommitted: in.committed(), hasLeader: fmt.Sprintf(m.HasLeader, in.Records),
		returner: m.newStepper(m.sys, func(rule *transition.Rule) bool { return m.returnOf(rule.Name) != nil })}
	r.Result, err = timing.Search{Schedule: r.schedule, Properties: properties, MaxStates: maxStates, StopAtFirst: true, Guide: r}.Run(m.ctx, m.sys)
	return r, err
}

// nextFault returns the position of the first required event after a prefix, or -1.
func (r *runs) nextFault(used int) int {
	if i := slices.IndexFunc(r.schedule.Events[used:], func(e timing.Event) bool { return e.Required }); i >= 0 {
		return used + i
	}
	return -1
}

// Expands ends a run that has not committed the record in time, and lets the brokers return after the incident.
//
// While no leader has the record, the brokers return with any timing. Once one has it, the others return without delay,
// and the run ends when that leader serves. The later steps belong to no incident, and would multiply the states.
func (r *runs) Expands(number, used int, s transition.Ptr) (x timing.Expansion, _ error) {
	n, isCommitted := &r.nodes[number], r.holds(r.isCommitted, s, nil)
	n.used, r.from, r.state = used, number, s
	if !isCommitted && used > r.commit {
		return x, r.err
	}
	r.furthest, r.commits = max(r.furthest, used), r.commits || isCommitted
	x.Steps, x.MayIdle = true, isCommitted
	if n.isAfter = isCommitted && r.nextFault(used) < 0; n.isAfter {
		hasLeader := r.holds(r.hasLeader, s, nil)
		if n.absent = r.count(r.Absent, s, nil); n.absent > 0 {
			x.Further = r.returnSteps(s)
		}
		n.hasRecovered = n.absent == 0 && hasLeader && r.holds(r.Serves, s, nil)
		x.Steps = !n.isReturning || !hasLeader || x.Further == nil && !n.hasRecovered
	}
	if r.further = len(x.Further); x.Steps && n.isReturning { // The search of every timing has audited the other states.
		r.audit.examine(s)
	}
	return x, r.err
}

// Reaches records a step.
func (r *runs) Reaches(number int, a model.Action, after transition.Ptr, isIdle bool) error {
	e, target := edge{from: int32(r.from), to: int32(number), action: a, isIdle: isIdle}, node{}
	if rule := &r.sys.Rules[a.Rule]; r.from >= 0 && !isIdle {
		isReturn := r.further > 0
		e.isEvent, target.isReturning = r.schedule.IsEvent(rule) && !isReturn, r.nodes[r.from].isReturning || isReturn
		if r.further--; rule.Name == r.Lossy {
			e.lost = uint8(max(0, r.count(about(r.Loses, r.brokerOf(a)), r.state, after)))
		}
	}
	if number == len(r.nodes) {
		r.nodes = append(r.nodes, target)
	}
	if e.to != e.from {
		r.edges = append(r.edges, e)
	}
	return r.observer.Reaches(number, a, after, isIdle)
}

// brokerOf returns the first argument of an event.
func (r *runs) brokerOf(a model.Action) string {
	if arguments := r.sys.Arguments(a); len(arguments) > 0 {
		return arguments[0].Value
	}
	return ""
}
