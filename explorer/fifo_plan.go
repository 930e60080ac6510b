package explorer

// This file plans the tasks of a search in FIFO order. It applies the rules of
// fifo_events.go across plans, so the search ends at the same event as in memory.

import (
	"slices"
	"time"

	"mc/explorer/internal/distinct"
	"mc/explorer/internal/expand"
	"mc/explorer/internal/runs"
	"mc/explorer/internal/shards"
	"mc/explorer/internal/sum"
)

// fifoSearch is the part of a plan that only a search in FIFO order has.
type fifoSearch struct {
	Format   int               // shards.RankedFormat
	Frontier []shards.Part     `json:",omitempty"`
	Values   distinct.Sketches `json:",omitempty"`
	Encoding *savedNotes       `json:",omitempty"`
	Pending  *pendingEnd       `json:",omitempty"`
	Failure  *failure          `json:",omitempty"`
}

// Parts returns the files that a plan needs besides its levels and candidates.
func (c *shardSearch) Parts() []shards.Part { return c.Ranked.Frontier }

// savedEvent is an event that ends the search.
type savedEvent struct {
	Expanding bool
	Rank      uint64
	Failed    bool // the model returned an error
	Trail     trail
	Next      uint64 // the successors below this position were discovered before the event
}

func (e *savedEvent) event() event { return event{expanding: e.Expanding, rank: e.Rank} }

// earlier returns the earlier of two events, which may be nil.
func earlier(a, b *savedEvent) *savedEvent {
	if a == nil || b != nil && b.event().before(a.event()) {
		return b
	}
	return a
}

// pendingEnd is the result of visiting a level. If an expansion ends the search, the result
// waits until the states that were discovered before it have been checked.
type pendingEnd struct {
	Level int
	First *savedEvent // may be nil
	Finds []savedFind
}

// fifoTasks is the taskKind for a search in FIFO order.
type fifoTasks struct {
	*sharded
	state    fifoSearch
	visitors *visitors
}

func newFIFOTasks(s *search, dir string) *fifoTasks {
	s.limitCaches()
	t := &fifoTasks{state: fifoSearch{Format: shards.RankedFormat}}
	t.sharded = newSharded(s, t, shards.FIFOFolder(s.opt.diskOrOS(), dir, s.identity()))
	t.rates[0] = guessedVisitRate
	t.visitors = &visitors{memory: t.memory() - min(t.memory()/2, s.valueBytes()), aborted: &s.limits.Aborted}
	return t
}

func (r *fifoTasks) ownState() fifoSearch { return r.state }

func (r *fifoTasks) restoreOwnState(state fifoSearch) {
	r.state = state
	r.forgetVisits()
}

func (r *fifoTasks) prepareMerge(o *shards.MergeOptions) (added func() sum.Sum, err error) {
	o.Memory = r.visitors.mergeBytes()
	return func() sum.Sum { return sum.Sum{} }, nil // Only a visit can add up the states.
}

func (r *fifoTasks) begin(after int) (*plan, error) {
	r.forgetVisits()
	r.s.open = r.s.roster()
	at := &plan{Number: after, Work: shards.Expand, Tasks: []shards.Task{{}}}
	found, err := r.visit(at, 0)
	if err != nil {
		return nil, err
	}
	end, err := r.combine(at, []*report{found})
	if err != nil {
		return nil, err
	}
	next, err := r.mergeAtOnce(after, 1, found.Parts)
	if err != nil {
		return nil, err
	}
	r.seal()
	if end.First != nil {
		r.state.Pending = end
		return r.checkingPartial(next)
	}
	r.decide(end)
	return r.expansion(next)
}

// mergeAtOnce makes a level of the first candidates of a run, in one task.
func (r *fifoTasks) mergeAtOnce(after, level int, found []shards.Part) (*plan, error) {
	at := &plan{Number: after, Work: shards.Merge, Level: level, Candidates: found, Tasks: []shards.Task{{}}}
	for _, p := range shards.OfKind(found, shards.Keys) {
		at.Tasks[0].States += p.Records
	}
	made, err := r.merge(at, 0)
	if err != nil {
		return nil, err
	}
	next := r.addMerged(at, []*report{made})
	r.takeFrontier(at, []*report{made})
	next.Search = r.saved()
	r.discard(at, next, nil)
	return next, nil
}

// takeFrontier makes the level that a plan has merged the frontier.
func (r *fifoTasks) takeFrontier(p *plan, made []*report) {
	r.state.Frontier = shards.OfKind(p.Candidates, shards.Blocks)
	for _, one := range made {
		r.state.Frontier = append(r.state.Frontier, shards.OfKind(one.Parts, shards.Order)...)
	}
}

func (r *fifoTasks) planVisits(p *plan) (_ *plan, err error) {
	r.visitors.first.Store(nil)
	r.s.open = r.s.roster()
	p.Tasks, err = r.cut(r.state.Frontier, shards.Order, min(r.each(p.Last().States(), r.rates[0]), r.visitors.taskStates()))
	p.Search = r.saved()
	return p, err
}

// checkingPartial plans to check the states that precede the pending event.
func (r *fifoTasks) checkingPartial(p *plan) (*plan, error) {
	p.Work = shards.Judge
	return r.planVisits(p)
}

// combine adds up the reports of visits, and returns the finds that a single worker would have.
func (r *fifoTasks) combine(p *plan, done []*report) (*pendingEnd, error) {
	s, end := r.s, &pendingEnd{Level: p.Level}
	best, err := r.addReports(p, done)
	if err != nil {
		return nil, err
	}
	for _, one := range done {
		end.First = earlier(end.First, one.Search.First)
		r.state.Values = distinct.Union(r.state.Values, one.Search.Values)
		r.state.Encoding = busier(r.state.Encoding, one.Search.Encoding)
	}
	for i, d := range s.decisions {
		if end.First != nil && end.First.event().before(d.eventOf(best[i])) {
			best[i] = expand.Find{}
		}
		end.Finds = append(end.Finds, savedOf(best[i]))
	}
	if p.Level > 0 && p.Level <= len(r.sums) {
		r.sums = append(slices.Clone(r.sums[:p.Level-1]), sumOf(done))
	}
	return end, nil
}

func (r *fifoTasks) visited(p *plan, done []*report) (*plan, error) {
	s, next := r.s, &plan{Number: p.Number + 1, Level: p.Level, Segments: p.Segments}
	end, err := r.combine(p, done)
	if err != nil {
		return nil, err
	}
	r.measure(0, done, leastMeasured)
	switch pending := r.state.Pending; {
	case pending != nil:
		return r.endingAt(next, pending.after(end, s.decisions)), nil
	case end.First != nil && end.First.Expanding:
		r.state.Pending = end
	case end.First != nil || p.Work == shards.Judge:
		return r.endingAt(next, end), nil
	default:
		if latest := r.decide(end); s.settled() && latest <= p.Level {
			r.dropAfter(p.Level)
			return r.ending(next), nil
		}
	}
	for _, one := range done {
		next.Candidates = append(next.Candidates, one.Parts...)
	}
	next.Work, next.Level, r.state.Frontier = shards.Merge, p.Level+1, nil
	next.Tasks, err = r.cut(next.Candidates, shards.Keys, r.each(r.sizes[p.Level-1], 2*r.rates[1]))
	next.Search = r.saved()
	return next, err
}

func (r *fifoTasks) merged(p *plan, done []*report) (*plan, error) {
	const leastFile = 1 << 22 // states; visits are slow enough to pay for large files
	next := r.addMerged(p, done)
	r.takeFrontier(p, done)
	if r.state.Pending != nil {
		r.setSizes(r.sizes[:p.Level-1])
		return r.checkingPartial(next)
	}
	switch sealed := r.sealLevel(); {
	case !sealed && r.hasExcessLevel():
		r.state.Pending = &pendingEnd{Level: p.Level - 1, Finds: make([]savedFind, len(r.s.decisions))}
		return r.checkingPartial(next)
	case !sealed:
		return r.ending(next), nil
	case !r.s.settled():
		return r.foldAndExpand(next, leastFile)
	case r.s.opt.Sums && next.Last().States() > 0: // Only a visit can add up the states.
		next.Work = shards.Judge
		return r.planVisits(next)
	}
	return r.ending(next), nil
}

// after returns the end of the search, given the checks of the partial level. That level
// is not reported, so a find in it is recorded as a successor of its parent.
func (e *pendingEnd) after(partial *pendingEnd, decisions []*decision) *pendingEnd {
	end := &pendingEnd{Level: e.Level, First: e.First, Finds: slices.Clone(e.Finds)}
	if partial.First != nil {
		end.First = partial.First
	}
	for i, f := range partial.Finds {
		if first := partial.First; first != nil && !decisions[i].eventOf(end.Finds[i].restored()).before(event{expanding: true, rank: first.Trail.parent()}) {
			end.Finds[i] = savedFind{}
		}
		if end.Finds[i].At == uint8(expand.Nowhere) && f.At != uint8(expand.Nowhere) {
			end.Finds[i] = savedFind{uint8(expand.Outside), f.State, trail(f.State).parent()}
		}
	}
	return end
}

// decide closes the properties that have finds, and returns the length of the longest trace.
func (r *fifoTasks) decide(end *pendingEnd) int {
	return r.s.decide(end.Level, func(i int) expand.Find { return end.Finds[i].restored() })
}

// endingAt ends the search in a level that is not counted as expanded. An error of the
// model is reported unless every property was decided before it.
func (r *fifoTasks) endingAt(p *plan, end *pendingEnd) *plan {
	s, f := r.s, &failure{}
	for _, d := range s.decisions {
		f.Lengths = append(f.Lengths, d.Length)
	}
	r.decide(end)
	open := s.opt.KeepGoing || len(s.decisions) == 0 || slices.ContainsFunc(s.decisions, func(d *decision) bool { return d.Length == 0 })
	if end.First != nil && end.First.Failed && open {
		f.Trail, r.state.Failure = end.First.Trail, f
	}
	r.state.Pending, r.truncated = nil, end.Level == 0
	if end.Level > 0 {
		r.dropAfter(end.Level)
	}
	return r.ending(p)
}

// planTraces plans one task, which follows the links of all traces.
func (r *fifoTasks) planTraces(p *plan) *plan {
	return r.finalPlan(&plan{Number: p.Number, Segments: p.Segments, Work: shards.Seek, Level: len(r.sizes), Tasks: []shards.Task{{}}})
}

// trails returns the ends of the traces, and of the path to the error if there is one.
func (r *fifoTasks) trails() (list []trail) {
	for _, t := range r.paths {
		list = append(list, t.d.Find.State)
	}
	if f := r.state.Failure; f != nil {
		list = append(list, f.Trail)
	}
	return list
}

func (r *fifoTasks) trace(p *plan, _ int) (*report, error) {
	made := &report{Attempt: shards.Attempt{Plan: p.Number}}
	for _, t := range r.trails() {
		keys, err := r.folder.Ancestors(p.Segments, t.level(), t.key())
		if err != nil {
			return nil, err
		}
		made.Search.Least = append(made.Search.Least, keys)
	}
	return made, nil
}

func (r *fifoTasks) traced(p *plan, done []*report) (*plan, error) {
	keys := done[0].Search.Least
	if len(keys) != len(r.trails()) {
		return nil, &runs.Damaged{Path: r.dir, What: "the traces in a task report do not match the plan"}
	}
	for i, t := range r.paths {
		t.back, t.next = [][]uint64{trail(t.d.Find.State).excluded(), keys[i]}, 0
	}
	if f := r.state.Failure; f != nil {
		r.state.Failure = &failure{Trail: f.Trail, Lengths: f.Lengths, Keys: keys[len(r.paths)]}
	}
	return r.finalPlan(&plan{Number: p.Number + 1, Segments: p.Segments, Work: shards.Ended}), nil
}

// The initial guess of the states that one worker visits in a second, and the time
// after which tasks have measured it.
const (
	guessedVisitRate = 20_000
	leastMeasured    = 50 * time.Millisecond
)
