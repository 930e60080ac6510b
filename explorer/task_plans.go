package explorer

// This file plans the tasks that visit and merge levels. Each method that receives the reports of a
// plan returns the next plan. A search in FIFO order applies the rules of tla_fifo_events.go across
// plans, so it ends at the same event as in memory. Other searches have no such events.

import (
	"slices"
	"time"

	"mc/explorer/internal/distinct"
	"mc/explorer/internal/expand"
	"mc/explorer/internal/shards"
)

// taskState is the part of a plan that a search in memory lacks. Packed states need only Pending.
type taskState struct {
	Format   int               // shards.RankedFormat
	Frontier []shards.Part     `json:",omitempty"`
	Values   distinct.Sketches `json:",omitempty"`
	Encoding *savedNotes       `json:",omitempty"`
	Pending  *pendingEnd       `json:",omitempty"`
	Failure  *failure          `json:",omitempty"`
}

// Parts returns the files that a plan needs besides its levels and candidates.
func (c *shardSearch) Parts() []shards.Part { return c.Tasks.Frontier }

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

// begin builds level 1, and returns the plan that follows the one with the given number.
func (r *sharded) begin(after int) (*plan, error) {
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
func (r *sharded) mergeAtOnce(after, level int, found []shards.Part) (*plan, error) {
	at := &plan{Number: after, Work: shards.Merge, Level: level, Candidates: found, Tasks: []shards.Task{{}}}
	for _, p := range r.folder.Candidates(found) {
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
func (r *sharded) takeFrontier(p *plan, made []*report) {
	r.state.Frontier = shards.OfKind(p.Candidates, shards.Blocks)
	for _, one := range made {
		r.state.Frontier = append(r.state.Frontier, shards.OfKind(one.Parts, shards.Order)...)
	}
}

func (r *sharded) planVisits(p *plan) (_ *plan, err error) {
	r.visitors.first.Store(nil)
	r.s.open = r.s.roster()
	states := p.Last().States()
	if each := r.each(states, r.rates[0]); r.packed != nil {
		if r.local { // A few costly states can make the rate far too low, and each task leaves a report and files.
			each = max(each, min(states/manyTasks, longTask))
		}
		p.Tasks = shards.CutLevel(p.Last().Parts, each)
	} else {
		p.Tasks, err = r.cut(shards.OfKind(r.state.Frontier, shards.Order), min(each, r.visitors.taskStates()))
	}
	p.Search = r.saved()
	return p, err
}

// checkingPartial plans to check the states that precede the pending event.
func (r *sharded) checkingPartial(p *plan) (*plan, error) {
	p.Work = shards.Judge
	return r.planVisits(p)
}

// combine adds up the reports of visits, and returns the finds that a single worker would have.
func (r *sharded) combine(p *plan, done []*report) (*pendingEnd, error) {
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
	if s.inFIFOOrder() && p.Level > 0 && p.Level <= len(r.sums) {
		r.sums = append(slices.Clone(r.sums[:p.Level-1]), sumOf(done))
	}
	return end, nil
}

func (r *sharded) visited(p *plan, done []*report) (*plan, error) {
	s, next := r.s, &plan{Number: p.Number + 1, Level: p.Level, Segments: p.Segments}
	end, err := r.combine(p, done)
	if err != nil {
		return nil, err
	}
	r.measure(0, done, leastMeasured)
	switch pending := r.state.Pending; {
	case pending != nil:
		return r.endingAt(next, pending.after(end, s)), nil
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
	next.Tasks, err = r.cut(r.folder.Candidates(next.Candidates), r.each(r.sizes[p.Level-1], 2*r.rates[1]))
	next.Search = r.saved()
	return next, err
}

func (r *sharded) merged(p *plan, done []*report) (*plan, error) {
	next := r.addMerged(p, done)
	r.takeFrontier(p, done)
	if r.state.Pending != nil {
		r.setSizes(r.sizes[:p.Level-1])
		return r.checkingPartial(next)
	}
	switch sealed := r.sealLevel(); {
	case !sealed && r.needsFinalCheck():
		r.state.Pending = &pendingEnd{Level: p.Level - 1, Finds: make([]savedFind, len(r.s.decisions))}
		return r.checkingPartial(next)
	case !sealed:
		return r.ending(next), nil
	case !r.s.settled():
		return r.foldAndExpand(next)
	case r.s.opt.Sums && r.s.inFIFOOrder() && next.Last().States() > 0: // Only a visit can add up the states.
		next.Work = shards.Judge
		return r.planVisits(next)
	}
	return r.ending(next), nil
}

// after returns the end of the search, given the checks of the partial level. That level
// is not reported, so a find in it is recorded as a successor of its parent.
func (e *pendingEnd) after(partial *pendingEnd, s *search) *pendingEnd {
	end := &pendingEnd{Level: e.Level, First: e.First, Finds: slices.Clone(e.Finds)}
	if partial.First != nil {
		end.First = partial.First
	}
	for i, f := range partial.Finds {
		if first := partial.First; first != nil && !s.decisions[i].eventOf(end.Finds[i].restored()).before(event{expanding: true, rank: first.Trail.parent()}) {
			end.Finds[i] = savedFind{}
		}
		if end.Finds[i].At == uint8(expand.Nowhere) && f.At != uint8(expand.Nowhere) {
			if end.Finds[i] = (savedFind{At: uint8(expand.Outside), State: f.State}); s.inFIFOOrder() {
				end.Finds[i].Rank = trail(f.State).parent()
			}
		}
	}
	return end
}

// decide closes the properties that have finds, and returns the length of the longest trace.
func (r *sharded) decide(end *pendingEnd) int {
	return r.s.decide(end.Level, func(i int) expand.Find { return end.Finds[i].restored() })
}

// endingAt ends the search in a level that is not counted as expanded. An error of the
// model is reported unless every property was decided before it.
func (r *sharded) endingAt(p *plan, end *pendingEnd) *plan {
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

// The initial guess of the states that one worker visits in a second, and the time
// after which tasks have measured it.
const (
	guessedVisitRate = 20_000
	leastMeasured    = 50 * time.Millisecond
)

// A process that performs all tasks cuts packed states into more than manyTasks only if each has longTask states.
const manyTasks, longTask = 64, 1 << 16
