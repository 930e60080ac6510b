package explorer

// This file searches in strict order: one worker calls each function of the model once, at
// the point where TLC calls it. A model with effects needs that order, because it can
// observe the search. The engine stores real states and can record its steps, so it also
// serves a depth-first or guided search of a TLA+ model with SYMMETRY, a VIEW or liveness.

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/frontier"
	"mc/explorer/internal/limit"
	"mc/model"
	"mc/model/transition"
)

// As in TLC, System.Periodic is first called after three seconds, and then once a minute.
const firstPeriod, period = 3 * time.Second, time.Minute

// cannotExpandTwice is the restriction of a search that found a shorter path to a state and
// could not use it. That matters under a depth limit, or if the model reads the depth.
const cannotExpandTwice = "the search found a shorter path to a state, but it cannot expand a state of a model " +
	"with effects twice, so it may have skipped states; use breadth-first search"

// strictSearch is the engine for strict order. It keeps its states in memory.
type strictSearch struct {
	s        *search
	m        *transition.System // search.m, or an equivalent of it in the encoding of the set
	stepper  *transition.Stepper
	checker  *expand.Checker
	status   *transition.Status
	frontier frontier.Frontier
	score    func(transition.Ptr) int
	graph    *recordedGraph // nil without a liveness property
	shown    atomic.Uint64  // the memory in progress reports

	recoding strictRecoding

	set     *transition.Set
	depths  []int32  // by state
	marks   []uint8  // by state; see the marks of depthFirst
	sizes   []uint64 // by depth
	deepest int      // the first state at the greatest depth

	tooDeep, abandoned uint64 // states that left the frontier without a complete expansion
	ignoredPath        bool   // see cannotExpandTwice

	current   int              // the state being expanded, or -1 during Init
	step      *transition.Step // the successor being checked, or nil
	offered   uint64           // successors so far, including those of repeated expansions
	enabledIn []int            // by rule, the last state in which it had a step, plus one
}

func newStrictSearch(s *search, order *Search) (*strictSearch, error) {
	if err := s.checkStrictSupport(order); err != nil {
		return nil, err
	}
	s.limitCaches()
	q := &strictSearch{s: s, status: new(transition.Status), score: s.scoring(order),
		frontier: frontier.NewPromising(), // With equal scores, this frontier is a FIFO queue.
		current:  -1, enabledIn: make([]int, len(s.m.Rules))}
	if order.frontier != nil {
		q.frontier = order.frontier()
	} else if s.m.NewRecoder != nil {
		q.recoding.recoder = s.m.NewRecoder(s.m, s.reduction())
	}
	q.use(s.m)
	if len(s.temporal()) > 0 {
		q.graph = newRecordedGraph(q)
	}
	return q, nil
}

// use prepares to search with m, and empties the set.
func (q *strictSearch) use(m *transition.System) {
	s, keyed := q.s, *m
	if m.SetInterrupt != nil {
		m.SetInterrupt(s.limits.Aborted.Load)
	}
	q.m, q.stepper = m, m.NewStepper(s.reduction())
	q.checker = expand.NewChecker(m, q.stepper, s.shared(), s.counts(), expand.KeepFirst, q.decided)
	if q.stepper.Reduces() {
		keyed.Key = func(state transition.Ptr, key []uint64) { copy(key, q.stepper.Identity(state)) }
		keyed.KeyWords = s.keyWords(m)
	}
	q.set = keyed.NewSet()
}

func (s *search) checkStrictSupport(order *Search) error {
	subject, option := "a "+order.Name+" search", ""
	if e := s.m.Effects; e != nil {
		subject = "a model that depends on the order of the search (" + e.Reason + ")"
	}
	switch {
	case s.opt.Dir != "":
		option = "a run directory"
	case s.opt.Sums:
		option = "per-level digests"
	case order.promising && s.m.Effects != nil: // The scores would be further evaluations.
		option = order.Name + " search"
	default:
		return nil
	}
	return &Unsupported{option + " cannot be used for " + subject + "; omit that option"}
}

func (q *strictSearch) close() {
	q.s.unlimitValues()
	q.s.footprint.Close()
	q.frontier.Free()
}

// bytes returns the memory of the states, their values, their steps and the code.
func (q *strictSearch) bytes() uint64 {
	counts := uint64(4*cap(q.depths) + cap(q.marks) + 8*cap(q.sizes))
	return q.set.Bytes() + counts + 8*q.frontier.Len() + q.graph.recordBytes() + q.s.valueBytes() + limit.CodeBytes(q.m)
}

func (q *strictSearch) explore(ctx context.Context) error {
	s := q.s
	defer s.watch(ctx, func(p *Progress) { p.Memory = q.shown.Load() })()
	switch {
	case s.m.Effects == nil:
	case s.opt.rehearsal:
		q.status = s.m.Rehearse()
	default:
		q.status = s.m.Begin()
	}
	err := q.visitStates()
	q.status.Live = false
	s.total.Set(&q.checker.Tally)
	s.abortIfFull(err)
	if err != nil && !errors.Is(err, transition.ErrAbandoned) && !s.limits.Aborted.Load() {
		err = q.traceFailure(err)
		return cmp.Or(q.recoding.failure, err)
	}
	s.noteUnexpanded(q.frontier.Len()+q.abandoned, q.tooDeep)
	if err != nil && s.cut.Frontier == 0 { // Init was abandoned.
		s.noteHalt()
	}
	// Like a constraint, an exit is part of the model and not a limit.
	s.record.Exited = q.status.Exit && s.cut.Frontier > 0
	s.record.Complete = err == nil && s.cut.Reasons == nil && (s.cut.Frontier == 0 || q.status.Exit)
	if e := s.m.Effects; q.ignoredPath && (!s.record.Complete || e.ReadsLevel) {
		s.record.Restriction = cannotExpandTwice
	}
	if !s.opt.rehearsal {
		var deepest *transition.Path
		if q.set.Len() > 0 {
			deepest = q.path(q.deepest)
		}
		s.m.Effects.End(*q.status, deepest)
	}
	err = s.checkLiveness(ctx, q.graph, s.total.Expanded, len(q.sizes))
	return cmp.Or(q.recoding.failure, err)
}

func (q *strictSearch) visitStates() error {
	s := q.s
	s.open = s.roster()
	q.checker.Begin(s.open)
	q.focus(-1)
	if err := q.stepper.Initial(q.offer); err != nil {
		return err
	}
	due, nextCheck := time.Now().Add(firstPeriod), cmp.Or(s.opt.firstCheck, firstCheck)
	for q.frontier.Len() > 0 && !q.status.Exit && !s.settled() && q.withinLimits() {
		if s.m.Periodic != nil && time.Now().After(due) {
			if err := s.m.Periodic(); err != nil {
				return err
			}
			due = time.Now().Add(period)
		}
		number, _ := q.frontier.Pop()
		q.status.Queue--
		if err := q.visit(int(number)); err != nil {
			q.abandoned++
			return err
		}
		// Each early check uses all expanded states, so the intervals must grow quickly.
		if states := q.checker.Tally.Expanded; states >= nextCheck && s.checksLivenessEarly() {
			nextCheck *= 4
			s.total.Set(&q.checker.Tally)
			if err := s.checkLivenessEarly(q.graph, states); err != nil {
				return err
			}
		}
	}
	return nil
}

// withinLimits reports whether the search may continue, and updates its progress.
func (q *strictSearch) withinLimits() bool {
	const maxStates = 1<<30 - 1 // half of what a transition.Set can number, so that the current state's successors fit
	s, states, bytes := q.s, uint64(q.set.Len()), q.bytes()
	s.progress.states.Store(states)
	s.progress.generated.Store(q.checker.Tally.Generated)
	s.progress.frontier.Store(q.status.Queue)
	s.progress.depth.Store(int64(len(q.sizes)))
	q.shown.Store(bytes)
	s.footprint.Note(bytes, 1)
	s.limitValues(s.withoutValues(bytes))
	s.limits.HaltIfTooMany(states)
	if states >= maxStates {
		s.limits.Halt(limit.Reason{Kind: limit.States, Limit: maxStates})
	}
	s.limits.HaltIfFull(bytes, s.stateMemory())
	return !s.limits.CheckOnly.Load()
}

// visit expands a state, unless it is too deep.
func (q *strictSearch) visit(n int) error {
	if q.s.limits.TooDeep(int(q.depths[n])) {
		q.marks[n] = tooDeep
		q.tooDeep++
		return nil
	}
	if err := q.recode(n); err != nil {
		return err
	}
	q.current, q.checker.Again = n, q.marks[n] == waitingAgain
	q.marks[n] = expanded
	q.focus(n)
	before := q.offered
	if err := q.stepper.Successors(q.set.At(n), q.offer); err != nil || q.checker.Again {
		return err
	}
	q.step = nil
	return q.stepper.Guard(func() {
		q.checker.CheckExpanded(q.set.At(n), int(q.offered-before))
		q.graph.endRow()
	})
}

// focus tells the model that it evaluates state n, or the initial predicate if n is -1.
func (q *strictSearch) focus(n int) {
	st := q.status
	st.Level, st.Action, st.Predecessors = 0, -1, q.predecessors
	if n < 0 {
		return
	}
	st.Level = int(q.depths[n])
	if parent, a := q.set.Parent(n); parent >= 0 {
		st.Action = int(a.Rule)
	}
}

// predecessors returns the states before the one in focus, which is the current state or its successor.
func (q *strictSearch) predecessors() (states []transition.State) {
	for _, n := range q.set.Chain(q.current)[:max(0, q.status.Level-1)] {
		states = append(states, q.original(q.set.At(n)))
	}
	return states
}

// offer receives an initial state or a successor. It checks the constraints, the invariants
// if the state is new, and then the action properties.
func (q *strictSearch) offer(st *transition.Step) {
	status, initial := q.status, q.current < 0
	q.step = st
	q.count(st.Action)
	level, action, successorAction := status.Level, status.Action, int(st.Action.Rule)
	if initial {
		successorAction = -1
	}
	onSuccessor := func() { status.Level, status.Action = level+1, successorAction }
	onStep := func() { status.Level, status.Action = level, action }

	onSuccessor()
	within := q.stepper.Within(st.State)
	onStep()
	within = within && (initial || q.stepper.Allows(st.State))
	onSuccessor()
	n, waits := -1, false
	if within {
		n, waits = q.add(st, level+1)
	} else {
		q.checker.CheckExcluded(st.State)
	}
	onStep()
	if !initial {
		q.checker.CheckStep(q.set.At(q.current), st.Action, st.State)
	}
	if waits {
		q.push(n)
	}
	if q.offered%1024 == 0 && !q.withinLimits() { // A state can have endless successors.
		q.stepper.Abandon()
	}
}

func (q *strictSearch) count(a model.Action) {
	t := &q.checker.Tally
	q.offered++
	if q.checker.Again {
		return
	}
	t.Generated++
	q.status.Generated = t.Generated
	if q.current < 0 {
		q.status.Initial++
		return
	}
	t.Fired[a.Rule]++
	if q.s.opt.Coverage && q.enabledIn[a.Rule] != q.current+1 {
		q.enabledIn[a.Rule] = q.current + 1
		t.Enabled[a.Rule]++
	}
}

// add stores a state and checks it, if it is new. It returns the number of the state, and
// whether the state must enter the frontier.
func (q *strictSearch) add(st *transition.Step, depth int) (n int, waits bool) {
	n, fresh := q.set.Add(st.State, q.current, st.Action)
	if q.current >= 0 && !q.checker.Again {
		q.graph.addEdge(n, st)
	}
	if !fresh {
		return n, depth < int(q.depths[n]) && q.shortenPath(n, st, depth)
	}
	if q.current >= 0 {
		q.checker.Tally.Created[st.Action.Rule]++
	}
	q.depths, q.marks = append(q.depths, int32(depth)), append(q.marks, waiting)
	if depth > len(q.sizes) {
		q.sizes, q.deepest = append(q.sizes, 0), n
	}
	q.sizes[depth-1]++
	q.status.Distinct, q.status.Diameter = uint64(q.set.Len()), uint64(len(q.sizes))
	q.checker.CheckState(st.State)
	return n, true
}

// shortenPath moves state n to the lesser depth at which a step has reached it. It reports
// whether the state must return to the frontier.
func (q *strictSearch) shortenPath(n int, st *transition.Step, depth int) (waits bool) {
	e, same := q.s.m.Effects, q.m.Equal(st.State, q.set.At(n))
	if e != nil && e.ReadsLevel { // The constraints and the invariants have seen the greater depth.
		q.ignoredPath = true
	}
	if q.s.limits.MaxDepth == 0 {
		return false
	}
	if e != nil && (q.marks[n] == expanded || !same) {
		q.ignoredPath = true
		return false
	}
	// A step to another state with the same key does not lead to the stored state, which
	// therefore keeps its parent. Such a parent can be deeper than its child.
	if same && !slices.Contains(q.set.Chain(q.current), n) {
		q.set.SetParent(n, q.current, st.Action)
	}
	q.sizes[q.depths[n]-1]--
	q.sizes[depth-1]++
	q.depths[n] = int32(depth)
	switch q.marks[n] {
	case tooDeep:
		q.tooDeep--
		q.marks[n] = waiting
	case expanded:
		q.marks[n] = waitingAgain
	default:
		return false // The state is still in the frontier.
	}
	return true
}

func (q *strictSearch) push(n int) {
	if err := q.frontier.Push(uint64(n), q.score(q.set.At(n))); err != nil {
		q.s.haltIfNoRoom(err, q.bytes()) // A frontier has no other errors.
		q.stepper.Abandon()
	}
	q.status.Queue++
}

// decided records the trace of a find. It abandons the expansion if the search is settled.
func (q *strictSearch) decided(i int, _ expand.Where) {
	s, d := q.s, q.s.decisions[i]
	var successor transition.Ptr
	if q.step != nil {
		successor = q.step.State
	}
	d.path, d.Find.Rank = q.pathTo(successor), q.offered
	d.Length = len(d.path.Steps) + 1
	q.s.showViolation()
	if why := q.checker.Why; why != nil {
		d.witness = model.AsWitness(why).Text
	}
	s.m.Effects.Confirm(d.path, d.Property.Name)
	if successor != nil && s.settled() {
		q.stepper.Abandon()
	}
}

// pathTo returns the path to the current state, and on to its successor unless that is nil.
func (q *strictSearch) pathTo(successor transition.Ptr) *transition.Path {
	if q.current < 0 {
		return &transition.Path{Start: q.original(successor)}
	}
	path := q.path(q.current)
	if successor != nil {
		path.Steps = append(path.Steps, transition.Transition{Action: q.step.Action, After: q.original(successor)})
	}
	return path
}

// traceFailure adds the path and the earlier violations to an evaluation error.
func (q *strictSearch) traceFailure(err error) error {
	failure, ok := err.(*transition.Failure)
	if !ok {
		return modelError(err)
	}
	q.s.addViolations(failure)
	if failure.Path == nil && (q.current >= 0 || !failure.Successor.IsZero()) {
		failure.Path = q.pathTo(failure.Successor.Ptr())
		if !failure.Successor.IsZero() {
			failure.Successor = failure.Path.Last()
		}
	}
	if failure.Path != nil {
		q.s.m.Effects.Confirm(failure.Path, "")
	}
	return failure
}

func (q *strictSearch) result() (*Result[transition.State], error) {
	s, sizes, states := q.s, q.sizes, uint64(q.set.Len())
	for len(sizes) > 0 && sizes[len(sizes)-1] == 0 { // Shorter paths have emptied these depths.
		sizes = sizes[:len(sizes)-1]
	}
	r := &Result[transition.State]{Store: s.opt.Store, StoreBytes: q.bytes(), Workers: 1, PackedBytes: 8 * q.m.Words(), PackedBits: 8 * q.m.Size(),
		States: States{Distinct: states, Depth: len(sizes), Levels: sizes}}
	r.Encoding, r.StrictOrder = q.encodingNotes(), s.strictOrder
	r.Values = s.sampleValues(q.m, states, func(n uint64) ([]uint64, error) { return q.m.WordsOf(q.set.At(int(n))), nil })
	read := func(n uint64) ([]uint64, error) { return q.original(q.set.At(int(n))).Words(), q.recoding.failure }
	r.Bottlenecks = s.bottlenecks(r.States, read)
	s.addInnerActions(s.conclude(r, nil), s.keptSingly(read, q.recoding.restorer != nil))
	return r, nil
}
