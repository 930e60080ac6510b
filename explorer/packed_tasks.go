package explorer

// This file plans and performs the tasks of a sharded run of a model in Go. The files hold
// whole packed states in sorted order, and each task takes one range of them.

import (
	"errors"
	"sync"
	"time"
	"unsafe"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/pack"
	"mc/explorer/internal/parts"
	"mc/explorer/internal/runs"
	"mc/explorer/internal/shards"
	"mc/explorer/internal/store"
	"mc/explorer/internal/sum"
)

// packedTasks is the taskKind for a model whose results do not depend on the order within a level.
type packedTasks struct {
	*sharded
	packer *pack.Packer
}

func newPackedTasks(s *search, dir string) *packedTasks {
	t := &packedTasks{packer: pack.ForMask(s.m.Mask())}
	t.sharded = newSharded(s, t, shards.PackedFolder(s.opt.diskOrOS(), dir, s.identity(), t.packer.Words()))
	return t
}

func (r *packedTasks) ownState() fifoSearch       { return fifoSearch{} }
func (r *packedTasks) restoreOwnState(fifoSearch) {}

// taskWorker writes the successors of one goroutine to files.
type taskWorker struct {
	*shards.Gatherer
	x   *expand.Expander
	err error
}

func (r *packedTasks) newWorker(a shards.Attempt, memory uint64) *taskWorker {
	w := &taskWorker{Gatherer: r.folder.Gather(a, memory)}
	w.x = r.s.newExpander(r.packer, w, false)
	return w
}

// Decided implements expand.Sink. The report of the task collects the finds.
func (w *taskWorker) Decided(int, expand.Where) {}

func (r *packedTasks) begin(after int) (*plan, error) {
	s, w := r.s, r.newWorker(shards.Attempt{Plan: after}, 1<<24)
	s.open = s.roster()
	if err := s.addInitialStates(w.x); err != nil {
		return nil, err
	}
	found, err := w.End()
	if err != nil {
		return nil, err
	}
	s.total.Add(&w.x.Tally)
	at := &plan{Number: after, Work: shards.Merge, Level: 1, Candidates: found, Tasks: []shards.Task{{}}}
	level, err := r.merge(at, 0)
	if err != nil {
		return nil, err
	}
	next := r.addMerged(at, []*report{level})
	r.discard(at, next, nil)
	s.decide(0, func(i int) expand.Find { return w.x.Finds[i] })
	r.seal()
	return r.expansion(next)
}

func (r *packedTasks) planVisits(p *plan) (*plan, error) {
	p.Tasks = shards.CutLevel(p.Last().Parts, r.each(p.Last().States(), r.rates[0]))
	p.Search = r.saved()
	return p, nil
}

func (r *packedTasks) visit(p *plan, i int) (*report, error) {
	task, a := &p.Tasks[i], shards.Attempt{Plan: p.Number, Task: i}
	level, open, err := r.openLevel(p.Last(), task)
	defer parts.Close(open)
	if err != nil {
		return nil, err
	}
	var work portions
	work.set(store.Work{Level: level, List: task.Portions()})
	workers := make([]*taskWorker, r.s.opt.Workers)
	var wg sync.WaitGroup
	for k := range workers {
		w := r.newWorker(a, r.memory()/uint64(len(workers)))
		workers[k] = w
		wg.Go(func() { w.err = r.visitPortions(w, &work, p.Work == shards.Expand) })
	}
	wg.Wait()
	made := r.s.newReport(a, task.States)
	var errs []error
	for _, w := range workers {
		list, err := w.End()
		errs, made.Parts = append(errs, w.err, err), append(made.Parts, list...)
		made.Search.add(&w.x.Tally, w.x.Finds)
	}
	return made, errors.Join(errs...)
}

func (r *packedTasks) visitPortions(w *taskWorker, work *portions, expands bool) error {
	words := r.packer.Words()
	buf := make([]uint64, maxPortion*words)
	w.x.Begin(r.s.open)
	var failed error
	err := w.x.Guard(func() {
		for portion, more := work.take(); more && failed == nil; portion, more = work.take() {
			var states []uint64
			if states, failed = work.level.Read(portion, buf); failed != nil {
				return
			}
			for ; len(states) > 0 && w.x.Err() == nil; states = states[words:] {
				w.x.Load(states)
				w.x.Check()
				if expands {
					w.x.Expand(false)
				}
			}
			failed = errors.Join(w.x.Err(), w.Err())
		}
		w.x.Flush()
	})
	return errors.Join(err, failed)
}

// openLevel opens the parts of a level that a task reads. The caller must close them, even after an error.
func (r *packedTasks) openLevel(g *shards.Segment, task *shards.Task) (level store.Level, open []*parts.Part, err error) {
	list := make([]*parts.Part, len(g.Parts))
	for _, piece := range task.Pieces {
		if piece.Part >= len(list) {
			return nil, open, &runs.Damaged{Path: r.dir, What: "a task has more parts than its level"}
		}
		if list[piece.Part] != nil {
			continue
		}
		one, err := r.folder.Open(g.Parts[piece.Part : piece.Part+1])
		if err != nil {
			return nil, open, err
		}
		list[piece.Part], open = one[0], append(open, one[0])
	}
	return store.InParts(list), open, nil
}

func (r *packedTasks) visited(p *plan, done []*report) (*plan, error) {
	next := &plan{Number: p.Number + 1, Level: p.Level, Segments: p.Segments}
	best, err := r.addReports(p, done)
	if err != nil {
		return nil, err
	}
	if r.isExcess(p) {
		r.s.decide(p.Level-1, func(i int) expand.Find { return asSuccessor(best[i]) })
		return r.ending(next), nil
	}
	r.measure(0, done, time.Second)
	longest := r.s.decide(p.Level, func(i int) expand.Find { return best[i] })
	if p.Work == shards.Judge || r.s.settled() && longest <= p.Level {
		r.dropAfter(p.Level)
		return r.ending(next), nil
	}
	for _, one := range done {
		next.Candidates = append(next.Candidates, one.Parts...)
	}
	next.Work, next.Level = shards.Merge, p.Level+1
	next.Tasks, err = r.cut(next.Candidates, "", r.each(p.Last().States(), 2*r.rates[1]))
	next.Search = r.saved()
	return next, err
}

func (r *packedTasks) prepareMerge(o *shards.MergeOptions) (added func() sum.Sum, err error) {
	m := r.s.m
	var summers []*sum.Summer
	if r.s.opt.Sums {
		if _, err := sum.New(m.Layout()); err != nil {
			return nil, r.s.fault(err.Error())
		}
		o.Each = func() func([]uint64) {
			summer, _ := sum.New(m.Layout())
			summers = append(summers, summer)
			in := unsafe.Pointer(m.New())
			return func(state []uint64) {
				r.packer.Unpack(in, &state[0])
				summer.Add(in)
			}
		}
	}
	return func() (all sum.Sum) {
		for _, summer := range summers {
			all.Add(summer.Sum)
		}
		return all
	}, nil
}

func (r *packedTasks) merged(p *plan, done []*report) (*plan, error) {
	const leastFile = 1 << 16 // states
	next := r.addMerged(p, done)
	switch sealed := r.sealLevel(); {
	case !sealed && r.hasExcessLevel():
		next.Work = shards.Judge
		return r.planVisits(next)
	case !sealed || r.s.settled():
		return r.ending(next), nil
	}
	return r.foldAndExpand(next, leastFile)
}

// planTraces plans to search the deepest level in which a trace needs a predecessor.
func (r *packedTasks) planTraces(p *plan) *plan {
	next := &plan{Number: p.Number, Segments: p.Segments, Work: shards.Ended}
	for _, t := range r.paths {
		next.Level = max(next.Level, t.next)
	}
	if next.Level > 0 {
		g := next.Of(next.Level)
		next.Work, next.Tasks = shards.Seek, []shards.Task{{States: g.States()}}
		if !g.Shared() {
			next.Tasks = shards.CutLevel(g.Parts, r.each(g.States(), r.rates[0]))
		}
	}
	return r.finalPlan(next)
}

func (r *packedTasks) trace(p *plan, i int) (_ *report, err error) {
	task, g := &p.Tasks[i], p.Of(p.Level)
	window := parts.Window{Words: r.packer.Words()}
	defer window.Free()
	w := store.Work{List: task.Portions()}
	var open []*parts.Part
	if !g.Shared() {
		w.Level, open, err = r.openLevel(g, task)
	} else if open, err = r.folder.Open(g.Parts); err == nil {
		w.Level = store.InShared(open[0], p.Level, &window)
		w.List = w.Level.Cut(maxPortion)
	}
	defer parts.Close(open)
	if err != nil {
		return nil, err
	}
	var work portions
	work.set(w)
	traces := tracesAt(r.paths, p.Level)
	found, err := r.s.findPredecessors(r.packer, &work, traces)
	if err != nil {
		return nil, err
	}
	made := &report{Attempt: shards.Attempt{Plan: p.Number, Task: i}, States: task.States}
	for k := range traces {
		made.Search.Least = append(made.Search.Least, leastFound(found, k))
	}
	return made, nil
}

func (r *packedTasks) traced(p *plan, done []*report) (*plan, error) {
	traces := tracesAt(r.paths, p.Level)
	var found [][][]uint64
	for _, one := range done {
		if len(one.Search.Least) != len(traces) {
			return nil, &runs.Damaged{Path: r.dir, What: "the traces in a task report do not match the plan"}
		}
		found = append(found, one.Search.Least)
	}
	if err := r.s.extendTraces(p.Level, traces, found); err != nil {
		return nil, err
	}
	return r.planTraces(&plan{Number: p.Number + 1, Segments: p.Segments}), nil
}
