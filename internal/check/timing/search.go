package timing

// This file visits the states of the runs that a schedule allows.
//
// The required events divide a schedule into stages. Within a stage, a run may omit any event, so a state
// that has used a shorter prefix of the events can do everything that the same state can do later.
// The search therefore expands each state once in each stage, at its shortest prefix.

import (
	"cmp"
	"context"
	"slices"
	"unsafe"

	"mc/internal/base/budget"
	"mc/model"
	"mc/model/transition"
)

// Search describes a search of the runs that a schedule allows.
type Search struct {
	*Schedule
	Properties  []*transition.Property // of states or steps
	MaxStates   int
	StopAtFirst bool // the first trace ends the search; otherwise the last one does

	// The other fields are optional.

	// Watched has the bounds that the search reports if they block a step; see [Result.Blocked].
	Watched model.Budgets
	// Observe receives each step, and whether its state is new.
	Observe func(before, after transition.Ptr, isNew bool)
	// Guide selects the steps of the search, and can record its graph.
	Guide Guide
}

// A Guide follows a search. The states have numbers from 0, in the order of their discovery.
type Guide interface {
	// Expands says how the search continues from state n, which has used a prefix of the events.
	// If it stops at a state, it must also stop at that state with every longer prefix.
	Expands(n, used int, s transition.Ptr) (Expansion, error)

	// Reaches receives each step from that state, and each initial state, with the number of its target.
	// If isIdle is set, the run has passed a required event without a step.
	Reaches(n int, a model.Action, after transition.Ptr, isIdle bool) error
}

// An Expansion selects the steps from a state. The zero value has none.
type Expansion struct {
	Steps   bool // those of the model that the schedule allows
	MayIdle bool // if the next required event is disabled, the run continues without it

	// Further has steps outside the schedule, after which a run omits the remaining events. None of those may be required.
	Further []transition.Transition
}

// CanCheck reports whether a search can decide a property, although its runs may stop at any time.
func CanCheck(p *transition.Property) bool {
	return p.Kind.Subject() == model.OfStates || p.Kind.Subject() == model.OfSteps
}

// Result is what a search has found.
type Result struct {
	Findings []Finding // by property
	Complete bool      // no state was left to expand

	States    int // of the last search, which may be that of an abstraction
	Visited   int // the states of all searches
	Generated int // the steps of the last search
	Excluded  int // the steps that leave the model's constraints

	Actions map[string]bool // the names of the actions that occur
	Taken   []bool          // for each event, whether some run has it
	Blocked model.Budgets   // the watched bounds that have blocked a step

	stages []*stage
}

// State returns the state that a [Guide] knows by its number.
func (r *Result) State(number int) transition.State {
	for _, s := range r.stages {
		if n, isFound := slices.BinarySearch(s.numbers, number); isFound {
			buffer := s.sys.New()
			s.load(buffer, n)
			return s.sys.State(buffer)
		}
	}
	panic("timing: no state has the number")
}

// Finding is the result for one property.
type Finding struct {
	Path    *transition.Path // to a violation or a goal; nil if there is none
	Applies bool             // a state satisfies the premise
	Waived  string           // why the property does not apply in some state
}

// FirstTrace returns the index of the first property that has a trace, or -1.
func (r *Result) FirstTrace() int {
	return slices.IndexFunc(r.Findings, func(f Finding) bool { return f.Path != nil })
}

// A stage has the states of the runs that have taken the same number of required events.
type stage struct {
	*visitedStates
	prefixes []int // by state, the length of the shortest prefix that reaches it
	numbers  []int // by state, its number among the states of all stages; nil without a guide

	previous *stage
	entries  map[int]origin // for a state that a required event reaches, the step from the previous stage
}

// origin is a step from a state of some stage. The state is -1 for the step to an initial state.
type origin struct {
	state  int
	action model.Action

	isIdle bool // a required event has occurred without changing the state
}

// pathTo returns the trace from an initial state to state n.
func (s *stage) pathTo(n int) *transition.Path {
	path, root := s.path(n)
	if s.previous == nil {
		return path
	}
	entry := s.entries[root]
	whole := s.previous.pathTo(entry.state)
	if !entry.isIdle {
		whole.Steps = append(whole.Steps, transition.Transition{Action: entry.action, After: path.Start})
	}
	whole.Steps = append(whole.Steps, path.Steps...)
	return whole
}

// searcher is a search in progress.
type searcher struct {
	Search
	Result
	events  *matcher
	sys     *transition.System
	stepper *transition.Stepper

	stages []*stage // by the length of a prefix
	queues [][]int  // by the length of a prefix, the states to expand
	open   int      // the properties without a trace
	fired  []bool   // by rule
	err    error

	current transition.Ptr // the state that the search is expanding
	used    int            // the length of its prefix
}

// Run searches sys, which must be a labelled system for one worker. The result is valid even with an error.
func (s Search) Run(ctx context.Context, sys *transition.System) (Result, error) {
	x := newSearcher(s, sys)
	x.start()
	if sys.SkipRules != nil {
		defer sys.SkipRules(transition.AbsentRules(sys.Rules))
	}
	for x.used = range x.queues {
		if sys.SkipRules != nil {
			sys.SkipRules(x.impossibleRules())
		}
		for i := 0; i < len(x.queues[x.used]) && x.continues(); i++ {
			if n := x.queues[x.used][i]; x.stages[x.used].prefixes[n] == x.used {
				x.expand(n)
				x.err = cmp.Or(budget.Err(ctx), x.err)
			}
		}
	}
	x.Complete, x.Visited, x.Actions = x.continues(), x.States, map[string]bool{}
	if s.Guide != nil {
		x.Result.stages = x.stages
	}
	for i, rule := range sys.Rules {
		if x.fired[i] {
			x.Actions[rule.Name], x.Actions[rule.Counterpart] = true, true
		}
	}
	return x.Result, x.err
}

func newSearcher(s Search, sys *transition.System) *searcher {
	x := &searcher{Search: s, events: newMatcher(s.Schedule, sys), sys: sys, stepper: sys.NewStepper(transition.Exact), current: sys.New(),
		queues: make([][]int, len(s.Events)+1), open: len(s.Properties), fired: make([]bool, len(sys.Rules))}
	x.Findings, x.Taken = make([]Finding, len(s.Properties)), make([]bool, len(s.Events))
	last := &stage{visitedStates: newVisitedStates(sys)}
	x.stages = []*stage{last}
	for _, e := range s.Events {
		if e.Required {
			last = &stage{visitedStates: newVisitedStates(sys), previous: last, entries: map[int]origin{}}
		}
		x.stages = append(x.stages, last)
	}
	return x
}

// impossibleRules reports for each rule whether no run takes it at the current prefix.
func (x *searcher) impossibleRules() (isImpossible []bool) {
	for i, rule := range x.sys.Rules {
		isImpossible = append(isImpossible, rule.Absent || x.events.isEvent[i] && !x.events.isNext(x.used, i))
	}
	return isImpossible
}

func (x *searcher) continues() bool {
	hasTrace := x.open < len(x.Properties)
	isDecided := hasTrace && (x.StopAtFirst || x.open == 0)
	return x.err == nil && !isDecided && x.States <= x.MaxStates
}

// start visits the initial states that the schedule selects.
func (x *searcher) start() {
	selects := func(transition.Ptr) (bool, error) { return true, nil }
	if text := x.Start; text != "" {
		if selects, x.err = Predicate(x.sys, text); x.err != nil {
			return
		}
	}
	var roots []transition.State // The predicate cannot run during another evaluation.
	x.err = x.stepper.Initial(func(step *transition.Step) {
		if x.Start == "" {
			x.visit(origin{state: -1}, 0, step.State, step.Within())
		} else if step.Within() {
			roots = append(roots, x.sys.State(step.State))
		}
	})
	for _, root := range roots {
		isSelected, err := selects(root.Ptr())
		if x.err = cmp.Or(x.err, err); isSelected {
			x.visit(origin{state: -1}, 0, root.Ptr(), true)
		}
	}
}

// expand visits the successors of state n that the schedule allows.
func (x *searcher) expand(n int) {
	expansion := Expansion{Steps: true}
	if x.stages[x.used].load(x.current, n); x.Guide != nil {
		expansion, x.err = x.Guide.Expands(x.stages[x.used].numbers[n], x.used, x.current)
	}
	for _, step := range expansion.Further {
		x.visit(origin{state: n, action: step.Action}, len(x.Events), step.After.Ptr(), true)
	}
	if !expansion.Steps || x.err != nil {
		return
	}
	required, isEnabled := x.events.ends[x.used], false
	err := x.stepper.Successors(x.current, func(step *transition.Step) {
		used := x.used
		if x.events.isEvent[step.Action.Rule] {
			positions := x.events.candidates(used, step.Action)
			if len(positions) == 0 {
				return
			}
			for _, i := range positions {
				x.Taken[i] = true
			}
			used, isEnabled = positions[0]+1, isEnabled || slices.Contains(positions, required)
		}
		x.fired[step.Action.Rule] = true
		x.visit(origin{state: n, action: step.Action}, used, step.State, step.Within())
	})
	if x.err = cmp.Or(err, x.err); x.err == nil && x.Watched&^x.Blocked != 0 {
		x.noteBlocked()
	}
	if x.err == nil && !isEnabled && required < len(x.Events) && (expansion.MayIdle || x.hasNoEffect(required)) {
		x.Taken[required] = true
		x.store(origin{state: n, isIdle: true}, required+1, x.current)
	}
}

// hasNoEffect reports whether the event at a position occurs in the current state, although its action is disabled.
// Otherwise the search would lack every run in which a flush precedes the fetch that gives it something to write.
func (x *searcher) hasNoEffect(position int) bool {
	env := x.sys.Profile().Environment
	if env == nil || env.HasNoEffect == nil {
		return false
	}
	return env.HasNoEffect(unsafe.Pointer(x.current), x.Events[position].Rule, x.Events[position].Args)
}

// noteBlocked adds the watched bounds that have blocked a step of the schedule from the current state.
func (x *searcher) noteBlocked() {
	stopped, jointly := x.stepper.Stopped()
	for _, bounds := range jointly {
		stopped |= bounds
	}
	if stopped&x.Watched == 0 {
		return
	}
	x.stepper.NoteStops(true) // Listing the steps in every state would be slow.
	defer x.stepper.NoteStops(false)
	x.err = x.stepper.Successors(x.current, func(*transition.Step) {})
	for _, stop := range x.stepper.Stops() {
		if x.events.mayAllow(x.used, stop) {
			x.Blocked |= stop.By & x.Watched
		}
	}
}

// visit stores and checks a state that has used a prefix of the events.
func (x *searcher) visit(from origin, used int, s transition.Ptr, isWithin bool) {
	x.Generated++
	isNew := true
	if isWithin {
		isNew = x.store(from, used, s)
	} else {
		x.Excluded++
	}
	if x.Observe != nil && from.state >= 0 {
		x.Observe(x.current, s, isNew)
	}
	for i, p := range x.Properties {
		finding := &x.Findings[i]
		if finding.Path != nil || x.StopAtFirst && x.open < len(x.Properties) {
			continue
		}
		decided := false
		if isNew {
			x.notePremise(p, finding, s)
			decided, _ = x.stepper.DecidedIn(p, s)
		}
		if p.Kind.Subject() == model.OfSteps && from.state >= 0 {
			decided, _ = x.stepper.DecidedBy(p, x.current, from.action, s)
		}
		if decided {
			finding.Path = x.pathThrough(from, s)
			x.open--
		}
	}
}

// store queues a state unless its stage has it at a prefix that is no longer. It reports whether the stage lacked the state.
func (x *searcher) store(from origin, used int, s transition.Ptr) (isNew bool) {
	to, parent := x.stages[used], from.state
	entersStage := to != x.stages[x.used]
	if entersStage {
		parent = -1
	}
	n, isNew, err := to.add(s, parent, from.action)
	if err != nil {
		x.err = err
		return false
	}
	if x.Guide != nil {
		if isNew {
			to.numbers = append(to.numbers, x.States)
		}
		x.err = cmp.Or(x.err, x.Guide.Reaches(to.numbers[n], from.action, s, from.isIdle))
	}
	if isNew {
		x.States++
		to.prefixes = append(to.prefixes, len(x.queues))
	}
	if used < to.prefixes[n] {
		to.prefixes[n], x.queues[used] = used, append(x.queues[used], n)
		if to.set.SetParent(n, parent, from.action); entersStage {
			to.entries[n] = from
		}
	}
	return isNew
}

func (x *searcher) notePremise(p *transition.Property, finding *Finding, s transition.Ptr) {
	finding.Applies = finding.Applies || x.stepper.Premise(p, s)
	if p.Waived != nil && finding.Waived == "" {
		finding.Waived = x.stepper.Waived(p, s)
	}
}

// pathThrough returns the trace that ends with a step from the current state to s.
func (x *searcher) pathThrough(from origin, s transition.Ptr) *transition.Path {
	if from.state < 0 {
		return &transition.Path{Start: x.sys.State(s)}
	}
	path := x.stages[x.used].pathTo(from.state)
	path.Steps = append(path.Steps, transition.Transition{Action: from.action, After: x.sys.State(s)})
	return path
}

// Predicate compiles a state predicate about a TLA+ specification.
func Predicate(sys *transition.System, text string) (func(transition.Ptr) (bool, error), error) {
	x, err := sys.Source.NewScope(false).Compile("<"+text+">", text)
	if err != nil {
		return nil, err
	}
	return func(s transition.Ptr) (bool, error) {
		value, err := x.Value(s, nil)
		return value == "TRUE", err
	}, nil
}
