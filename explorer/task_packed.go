package explorer

// This file performs the tasks whose files hold whole packed states, in sorted order. Such a
// state is its own key, so no state can be missed, and every level can be searched for predecessors.

import (
	"cmp"
	"sync"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/pack"
	"mc/explorer/internal/runs"
	"mc/explorer/internal/shards"
	"mc/explorer/internal/store"
)

// packedFiles is what those tasks share within a process.
type packedFiles struct {
	packer  *pack.Packer
	reader  *shards.LevelReader  // created on first use
	written []*store.RecentSteps // by worker; see sharded.forgetVisits
}

// free releases the memory and the files of p, which may be nil. It can be used again.
func (p *packedFiles) free() {
	if p == nil {
		return
	}
	for _, recent := range p.written {
		recent.Free()
	}
	if p.reader != nil {
		p.reader.Close()
	}
	p.reader, p.written = nil, nil
}

// statesOf returns the states of a task.
func (r *sharded) statesOf(p *plan, task int) (store.Level, error) {
	if r.packed.reader == nil {
		r.packed.reader = r.folder.NewLevelReader(r.memory() / 4)
	}
	return r.packed.reader.Open(p.Segments, p.Level, p.Tasks[task].Pieces)
}

// packedVisitor writes the successors of one goroutine to files.
type packedVisitor struct {
	x       *expand.Expander
	written *store.RecentSteps
	out     *shards.Gatherer
	err     error
}

// Add implements expand.Sink.
func (w *packedVisitor) Add(b *store.Batch) {
	w.written.Filter(b)
	w.out.Add(b)
}

// Decided implements expand.Sink. The report of the task collects the finds.
func (w *packedVisitor) Decided(int, expand.Where) {}

// visitPacked is visit for packed states.
func (r *sharded) visitPacked(p *plan, i int) (*report, error) {
	s, files, a := r.s, r.packed, shards.Attempt{Plan: p.Number, Task: i}
	var work portions
	if p.Level > 0 {
		states, err := r.statesOf(p, i)
		if err != nil {
			return nil, err
		}
		work.fill(states, s.opt.Workers)
	}
	workers := make([]*packedVisitor, max(1, min(s.opt.Workers, len(work.list))))
	share := r.memory() / uint64(s.opt.Workers)
	var wg sync.WaitGroup
	for k := range workers {
		if k == len(files.written) {
			files.written = append(files.written, store.NewRecentSteps(files.packer.Words(), min(share/2, 64<<20), seed()))
		}
		w := &packedVisitor{written: files.written[k], out: r.folder.Gather(a, share/2)}
		w.x, workers[k] = s.newExpander(files.packer, w, false), w
		if w.x.Begin(s.open); p.Level == 0 {
			w.err = w.x.Start()
		} else {
			wg.Go(func() {
				if err := w.x.Guard(func() { r.visitPortions(w, &work, p.Work == shards.Expand) }); err != nil {
					w.err = err
				}
			})
		}
	}
	wg.Wait()
	made := s.newReport(a, p.Tasks[i].States)
	var failed error
	for _, w := range workers {
		list, err := w.out.End()
		failed, made.Parts = cmp.Or(failed, w.err, w.x.Err(), err), append(made.Parts, list...)
		made.Search.add(&w.x.Tally, w.x.Finds)
	}
	return made, failed
}

// visitPortions takes portions until none is left or the task fails.
func (r *sharded) visitPortions(w *packedVisitor, work *portions, expands bool) {
	words := r.packed.packer.Words()
	buf := make([]uint64, min(maxPortion, work.level.Size())*uint64(words))
	for portion, more := work.take(); more && w.err == nil; portion, more = work.take() {
		states, err := work.level.Read(portion, buf)
		for generated := w.x.Tally.Generated; len(states) > 0 && err == nil; states = states[words:] {
			w.x.Load(&states[0], 0)
			if w.x.Check(); expands {
				w.x.Expand()
			}
			if err = w.x.Err(); r.visitors.aborted.Load() {
				err = errAborted
			} else if len(states) == words {
				r.visitors.generated.Add(w.x.Tally.Generated - generated)
			}
		}
		w.err = cmp.Or(err, w.out.Err())
	}
	w.x.Flush()
	r.visitors.bytes.Store(uint64(r.s.opt.Workers) * (w.out.Bytes() + w.written.Bytes()))
}

// planPredecessors plans to search the deepest level in which a trace needs a predecessor.
func (r *sharded) planPredecessors(p *plan) *plan {
	next := &plan{Number: p.Number, Segments: p.Segments, Work: shards.Ended}
	for _, t := range r.paths {
		next.Level = max(next.Level, t.next)
	}
	if g := shards.Of(next.Segments, next.Level); g != nil {
		next.Work, next.Tasks = shards.Seek, []shards.Task{{States: g.States()}}
		if !g.Shared() {
			next.Tasks = shards.CutLevel(g.Parts, r.each(g.States(), r.rates[0]))
		}
	}
	return r.finalPlan(next)
}

// seeksInOneFile reports whether a plan searches a level that tasks cannot divide.
func (r *sharded) seeksInOneFile(p *plan) bool {
	g := shards.Of(p.Segments, p.Level)
	return g == nil || g.Shared()
}

func (r *sharded) seekPredecessors(p *plan, i int) (*report, error) {
	states, err := r.statesOf(p, i)
	if err != nil {
		return nil, err
	}
	made := &report{Attempt: shards.Attempt{Plan: p.Number, Task: i}, States: p.Tasks[i].States}
	made.Search.Least, err = r.s.findPredecessors(r.packed.packer, states, tracesAt(r.paths, p.Level))
	return made, err
}

func (r *sharded) addPredecessors(p *plan, done []*report) (*plan, error) {
	traces := tracesAt(r.paths, p.Level)
	least := make([][]uint64, len(traces))
	for _, one := range done {
		if len(one.Search.Least) != len(traces) {
			return nil, &runs.Damaged{Path: r.dir, What: "the traces in a task report do not match the plan"}
		}
		keepLeast(least, one.Search.Least)
	}
	if err := r.s.extendTraces(p.Level, traces, least); err != nil {
		return nil, err
	}
	return r.planPredecessors(&plan{Number: p.Number + 1, Segments: p.Segments}), nil
}
