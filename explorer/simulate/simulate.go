package simulate

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/limit"
	"mc/model"
	"mc/model/transition"
)

// Result says what was walked and found.
type Result[S comparable] struct {
	Properties []Property[S]
	Rules      []Rule // one per rule, in the model's order
	Walks      uint64
	Steps      uint64
	Ended      uint64 // walks that ended where no step was left
	Elapsed    time.Duration
	Workers    int
	Cut        bool // the clock ended it
	// Interrupted says that the context was cancelled before the walks were over.
	Interrupted bool
	// Checked counts the steps whose checks finished. A temporal formula is checked at the end of a walk.
	Checked uint64
	// Encoding says how an interpreted model encoded its states, one sentence each.
	Encoding []string
	// Inconclusive says why the walks tested too little to count as a pass. It is usually empty.
	Inconclusive string
	// Unfinished names the formulas whose evaluation had run for a long time when the simulation ended.
	Unfinished []string
}

// Property is a property and the walk that decides it, if one does. Of the temporal
// kinds, a walk can violate only [model.TemporalFormula].
type Property[S comparable] struct {
	Name    string
	Kind    model.Kind
	Found   bool // a violation; of a goal: that it is reached
	Walk    uint64
	Step    int            // of that walk
	Witness string         // what is wrong there
	Path    *model.Path[S] // the walk up to there
	Short   *model.Path[S] // what is left of it when steps are left out
	Premise bool           // it was true somewhere, or there is none
	// Loop is the index of the state in Short at which the cycle of a liveness counterexample starts.
	Loop int
	// Postcondition marks a formula that describes all walks. Its violation has neither Path nor Short.
	Postcondition bool
	// Waived is as in [mc/explorer.PropertyResult].
	Waived string
}

// Rule tells how often a rule was taken.
type Rule struct {
	Name   string
	Fired  uint64
	Walks  uint64 // in which it was
	Absent bool   // the run's constants, or a weight of 0, rule it out
}

// simulation is the state of a run.
type simulation struct {
	m         *transition.System
	o         Options
	decisions []*expand.Decision
	finds     []find  // by decision
	starts    *starts // in the encoding of m
	walkers   []*walker
	recoder   transition.Recoder   // nil if the model has only one encoding
	restore   *transition.Recoding // nil while the walkers use the encoding of table.owner
	failure   error                // of a conversion to the encoding of m
	began     time.Time
	sampled   uint64 // the number of steps at the last call of the recoder
	next      uint64 // the first walk that is not taken yet
	control   limit.Control
	clock     coarseClock

	retakeUntil uint64 // the walks before this one must be taken in rounds; see walkAhead
	isAhead     bool   // walkAhead is running

	sampledWalks uint64 // next, at the last call of the recoder
	table        table
	memory       int64 // the limit of all tables together, or 0
	footprint    limit.Footprint
	firstWorkers int   // o.Workers, before any was released
	replacements int   // of the table
	copyFailure  error // why m could not be copied

	// These fields are set only for a model with effects.
	live   *transition.System
	status *transition.Status
	due    time.Time
}

// WalkSystem takes random walks of m. An error is the model's or the options' fault.
// After the walks, it
// evaluates each postcondition of a specification once, and appends the results to the properties.
//
// If the values of a specification exceed the memory limit after a walk has ended or has decided a
// property, WalkSystem returns an inconclusive result for the completed walks together with the error.
func WalkSystem(ctx context.Context, m *transition.System, o Options) (*Result[transition.State], error) {
	r, err := walkWithinShare(ctx, m, o)
	if err != nil {
		return r, err
	}
	if err := addPostconditions(ctx, m, o, r); err != nil {
		return nil, err
	}
	r.Inconclusive = whyInconclusive(r)
	return r, nil
}

func runWalks(ctx context.Context, m *transition.System, o Options) (*Result[transition.State], error) {
	s := &simulation{m: m.ForWorker(), o: o, starts: new(starts), began: time.Now()}
	s.table.owner = s.m
	s.control.Timeout = o.Timeout
	defer s.control.Watch(ctx, limit.Watching{Spent: m.LoadTime})()
	defer s.clock.start()()
	defer limitValues(m, 0)
	defer s.footprint.Close()
	if err := s.prepare(); err != nil {
		return nil, err
	}
	var err error
	for err == nil && s.more() {
		if err = s.callPeriodic(); err == nil {
			err = s.round()
		}
		if s.failure != nil {
			return nil, s.failure
		}
	}
	if err != nil && !isOverflow(err) {
		return nil, err
	}
	if s.status != nil {
		s.status.Live = false
		m.Effects.End(*s.status, nil)
	}
	if err != nil {
		return s.resultAtLimit(err)
	}
	return s.result()
}

func (s *simulation) prepare() error {
	if err := refused(s.m, &s.o); err != nil {
		return err
	}
	if s.o.Depth == 0 {
		s.o.Depth = DefaultDepth
	}
	s.o.Memory = memoryLimit(s.m, s.o)
	s.o.Workers = WorkerCount(s.m, s.o)
	s.firstWorkers, s.memory, s.footprint.Memory = s.o.Workers, int64(s.o.Memory), s.o.Memory
	if s.o.Walks == 0 && s.o.Timeout == 0 {
		s.o.Walks = Round
	}
	// Even under -continue, TLC's simulator stops at a violation in an initial state.
	s.o.StopAtFirst = s.o.StopAtFirst && (!s.o.KeepGoing || s.likeTLC())
	if limitValues(s.m, s.memory); s.m.LimitCaches != nil {
		s.m.LimitCaches(s.memory / cacheShare)
	}
	properties, err := s.m.Select(s.o.Check)
	if err != nil {
		return fmt.Errorf("simulate: %w", err)
	}
	for _, p := range properties {
		s.decisions = append(s.decisions, &expand.Decision{Property: p})
	}
	s.finds = make([]find, len(properties))
	if s.o.Only != nil {
		s.next, s.o.Walks = *s.o.Only, *s.o.Only+1
	}
	s.begin()
	s.startWalkers(cmp.Or(s.live, s.m), s.starts)
	if err := s.checkInitialStates(s.o.Memory); err != nil {
		return err
	}
	s.o.StopAtFirst = s.o.StopAtFirst && (!s.o.KeepGoing || s.violated())
	s.table = newTable(s.m, s.memory, s.m.LoadTime)
	s.table.setThresholds(originalShare, s.o.Workers)
	if s.canRecode() {
		s.recoder = s.m.NewRecoder(cmp.Or(s.live, s.m), transition.Exact)
	}
	return nil
}

func (s *simulation) likeTLC() bool { return s.m.Source != nil && s.m.Source.LikeTLC }

// startWalkers replaces the walkers by walkers of m, which keep their counts and finds.
// Their evaluations end when the simulation does.
func (s *simulation) startWalkers(m *transition.System, starts *starts) {
	previous := s.walkers
	s.walkers = nil
	for i := range s.o.Workers {
		worker := m
		if s.live == nil {
			worker = m.ForWorker()
		}
		if worker.SetInterrupt != nil {
			worker.SetInterrupt(s.over)
		}
		w := newWalker(worker, &s.o, starts, s.decisions)
		w.clock = &s.clock
		w.over, w.sampling, s.walkers = &s.control.Aborted, s.canRecode(), append(s.walkers, w)
		if w.status = s.status; w.status != nil {
			w.status.Predecessors, w.live, w.decode = w.predecessors, s.live, s.newDecoder()
		}
		if previous != nil {
			w.continueFrom(previous[i])
		}
	}
}

// over reports whether the timeout or an interrupt has ended the simulation.
func (s *simulation) over() bool { return s.control.Aborted.Load() }

// interrupted reports whether the end of the simulation may have caused err.
func (s *simulation) interrupted(err error) bool {
	_, failed := err.(*transition.Failure)
	return failed && s.over()
}

// firstViolation returns the earliest violation, if Options.StopAtFirst is set.
func (s *simulation) firstViolation() (first find) {
	for i, f := range s.finds {
		if s.o.StopAtFirst && !s.decisions[i].Property.Kind.IsGoal() && f.before(first) {
			first = f
		}
	}
	return first
}

// violated reports whether a violation has been found.
func (s *simulation) violated() bool { return s.violations() != nil }

func (s *simulation) violations() (names []string) {
	for i, f := range s.finds {
		if p := s.decisions[i].Property; f.met && !p.Kind.IsGoal() {
			names = append(names, s.m.WholeName(p))
		}
	}
	return slices.Compact(names)
}

// more reports whether another round is to be begun.
func (s *simulation) more() bool {
	if s.over() || exited(s.status) || s.o.Walks > 0 && s.next >= s.o.Walks || s.firstViolation().met || len(s.starts.states) == 0 {
		return false
	}
	// A postcondition describes all walks, so it stays open.
	asked, open := false, s.m.Source != nil && s.m.Source.Conclude != nil && !s.violated()
	for i, f := range s.finds {
		switch kind := s.decisions[i].Property.Kind; {
		case kind == model.TemporalFormula && f.met && s.likeTLC(): // TLC cannot continue after this violation.
			return false
		case !kind.Temporal() || kind == model.TemporalFormula:
			asked, open = true, open || !f.met
		}
	}
	return s.next == 0 || s.o.KeepGoing || open || !asked || s.o.Only != nil
}

// round takes the next walks, and closes the properties that they decide.
func (s *simulation) round() error {
	start := s.next
	if err := s.walkAhead(); err != nil {
		return err
	}
	if err := s.walkUntil(s.endOfRound(max(start+1, s.next))); err != nil {
		return err
	}
	s.closeDecided()
	s.reportDiscarding()
	if s.o.Progress != nil {
		s.o.Progress(s.totals())
	}
	first := s.walkers[0]
	if failed := s.failedWalks(); failed != nil {
		first = s.walkers[failed[0].walker]
	}
	if violation := s.firstViolation(); violation.met && (first.err == nil || violation.walk < first.walk) {
		for i, f := range s.finds {
			if violation.before(f) {
				s.finds[i] = find{}
			}
		}
		return nil
	}
	return s.explain(first)
}

// explain returns the error that ended a walk. To a failed evaluation, it adds the path.
func (s *simulation) explain(w *walker) error {
	failure, ok := w.err.(*transition.Failure)
	if !ok || isOverflow(failure) {
		return w.err
	}
	defer s.liftLimits()()
	if failure.Successor != (transition.State{}) {
		failure.Successor = s.original(failure.Successor)
	}
	for i, f := range s.finds { // Whether later walks were taken depends on the workers.
		if f.walk > w.walk {
			s.finds[i] = find{}
		}
	}
	failure.Violated, failure.Path = s.violations(), w.taken()
	switch untaken := w.untaken(); {
	case failure.Path != nil:
		s.confirm(failure.Path, "", w.walk, w.nonce())
	case untaken == nil:
		failure.Path = s.repeat(w.walk, w.at).record // A failure in an action ends this walk too.
	default:
		failure.Path = s.repeat(w.walk, w.at-1).record
		failure.Path.Steps = append(failure.Path.Steps, *s.originalStep(untaken))
	}
	return failure
}

// repeat takes the first steps of a walk again and records them.
func (s *simulation) repeat(walk uint64, steps int) *walker {
	again := newWalker(s.m, &s.o, s.starts, nil)
	again.record, again.until = &transition.Path{}, steps
	again.run(walk)
	return again
}

// collectFinds adds the finds of the walkers to s.finds, with their states in the original table.
func (s *simulation) collectFinds() {
	defer s.liftLimits()()
	for _, w := range s.walkers {
		for i, f := range w.finds {
			if f.before(s.finds[i]) {
				f.untaken = s.originalStep(f.untaken)
				s.finds[i] = f
			}
		}
	}
}

// closeDecided ends the checks of the properties in s.finds.
func (s *simulation) closeDecided() {
	for i, f := range s.finds {
		if f.met {
			s.decisions[i].Length = f.step + 1
		}
	}
	open := expand.Open(s.decisions, expand.Counts{})
	for _, w := range s.walkers {
		clear(w.finds)
		w.checker.Begin(open)
	}
}

func (s *simulation) totals() (walks, steps uint64) {
	for _, w := range s.walkers {
		walks, steps = walks+w.tally.walks, steps+w.tally.steps
	}
	return walks, steps
}

// shorteningTime is the time for shortening the counterexamples of a simulation that a timeout or an interrupt has ended.
const shorteningTime = time.Second

// result sums up, and takes the walks again that decide a property.
func (s *simulation) result() (*Result[transition.State], error) {
	defer s.liftLimits()()
	r := &Result[transition.State]{Workers: s.firstWorkers, Encoding: s.m.EncodingNotes(s.recoder, "the walks are saved")}
	r.Encoding = append(r.Encoding, s.tableNotes()...)
	if why, _ := s.control.Reason(); s.over() {
		r.Cut, r.Interrupted = why.Kind == limit.Time, why.Kind == limit.Interrupt
	}
	for i, rule := range s.m.Rules {
		sum := Rule{Name: rule.Name, Absent: s.walkers[0].weights[i] == 0}
		for _, w := range s.walkers {
			sum.Fired, sum.Walks = sum.Fired+w.tally.fired[i], sum.Walks+w.tally.within[i]
		}
		r.Rules = append(r.Rules, sum)
	}
	for _, w := range s.walkers {
		r.Walks, r.Steps, r.Ended = r.Walks+w.tally.walks, r.Steps+w.tally.steps, r.Ended+w.tally.ended
		r.Checked += w.tally.checked
	}
	deadline := time.Now().Add(shorteningTime)
	isLate := func() bool { return s.over() && time.Now().After(deadline) }
	for i, f := range s.finds {
		p, err := s.property(i, f, isLate)
		if err != nil {
			return nil, err
		}
		r.Properties = append(r.Properties, p)
	}
	s.addUnfinished(r)
	r.Elapsed = time.Since(s.began)
	return r, nil
}

func (s *simulation) property(i int, f find, isLate func() bool) (Property[transition.State], error) {
	c := s.decisions[i].Property
	p := Property[transition.State]{Name: c.Name, Kind: c.Kind, Found: f.met, Walk: f.walk, Step: f.step, Path: f.path,
		Premise: c.Premise == nil || s.decisions[i].Premise.Load()}
	if !f.met {
		p.Waived = s.decisions[i].Waiver()
		return p, nil
	}
	if p.Path == nil {
		taken := f.step
		if f.untaken != nil {
			taken--
		}
		again := s.repeat(f.walk, taken)
		if again.err != nil {
			return p, again.err
		}
		p.Path = again.record
		if f.untaken != nil {
			p.Path.Steps = append(p.Path.Steps, *f.untaken)
		}
	}
	s.confirm(p.Path, c.Name, f.walk, f.nonce)
	if c.Kind == model.TemporalFormula {
		return p, s.addLasso(&p, p.Path)
	}
	if s.m.Effects != nil {
		p.Short = p.Path
		return p, nil
	}
	trim := newShortener(s.m, c, isLate)
	decided, why := trim.decidedAt(p.Path)
	if !decided && trim.err == nil {
		return p, fmt.Errorf("simulate: model %s: walk %d of seed %d cannot be reproduced: an action is nondeterministic", s.m.Name, f.walk, s.o.Seed)
	}
	p.Short = s.shorten(trim, trim.labelled(p.Path))
	if _, short := trim.decidedAt(p.Short); short != nil {
		why = short
	}
	if trim.err != nil {
		return p, fmt.Errorf("simulate: %w", trim.err)
	}
	if why != nil {
		p.Witness = why.Error()
	}
	return p, nil
}
