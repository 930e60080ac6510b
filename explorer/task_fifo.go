package explorer

// This file performs the tasks that check and expand states in FIFO order from files
// (see shards/frontier.go). A sharded run and a search that has outgrown memory both use it.
//
// Invariants:
//   - Tasks evaluate a copy of the model, which is replaced whenever its values fill their
//     share of the memory. No handle of a copy outlives the visit of one state.
//   - A process performs tasks in the order of the search between two calls of forgetVisits.

import (
	"cmp"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"

	"mc/explorer/internal/distinct"
	"mc/explorer/internal/expand"
	"mc/explorer/internal/limit"
	"mc/explorer/internal/shards"
	"mc/explorer/internal/store"
	"mc/explorer/internal/sum"
	"mc/model/transition"
)

// errAborted is the error of a task that was given up.
var errAborted = errors.New("the task was interrupted")

// visitors is what the tasks of one process share.
type visitors struct {
	memory  uint64       // for all tasks, without the values of the original model
	aborted *atomic.Bool // ends a task
	workers []*visitor
	first   firstEvent

	model     *transition.System // the current copy, or nil
	encoding  *taskEncoding      // of that copy
	threshold atomic.Int64       // the bytes of values at which the copy is replaced; 0 until a state was visited
	paused    atomic.Bool        // the workers must return

	bytes, generated atomic.Uint64 // for progress reports
}

// The shares of visitors.memory. Values normally reach half of their limit. A merge runs
// while no candidates are being gathered.
func (v *visitors) valueLimit() int64   { return int64(min(max(v.memory/4*3, 4<<20), mostValueBytes())) }
func (v *visitors) gatherBytes() uint64 { return v.memory / 4 }
func (v *visitors) mergeBytes() uint64  { return v.memory / 3 }
func (v *visitors) filterBytes() uint64 { return v.memory / 12 }
func (v *visitors) taskStates() uint64  { return min(max(v.memory/200, 1<<14), 1<<23) }

// visitor visits states on behalf of one goroutine.
type visitor struct {
	_     [16]uint64 // avoids false sharing between workers
	m     *transition.System
	codec transition.Codec
	keys  *transition.Stepper // of m

	recoded *recodedVisitor // nil for the original encoding
	samples visitSamples
	visits  int

	// written holds the hashes of keys that this worker has written. Those keys precede
	// everything that it writes later.
	written *store.Recent
	offers  offers

	visit
	_ [16]uint64
}

// visit is the state of a visitor during one task.
type visit struct {
	task *visitTask
	x    *expand.FIFOExpander
	in   *shards.FrontierReader
	out  *shards.FrontierWriter
	rest []uint64 // the positions of the slice that are still to be visited
	at   event
	link shards.Link // of the state being visited

	tally  expand.Tally
	finds  []expand.Find
	first  *savedEvent
	sum    sum.Sum
	values distinct.Sketches
	added  distinct.Cache // for values
	digest []byte
	err    error
}

// visitTask is a task that checks states and possibly expands them.
type visitTask struct {
	*visitors
	s         *search
	level     int // 0 for Init
	expands   bool
	positions []uint64
	slices    int
	taken     atomic.Int64
}

// forgetVisits prepares for tasks that need not follow the previous ones.
func (r *sharded) forgetVisits() {
	r.visitors.first.Store(nil)
	r.packed.free()
	for _, w := range r.visitors.workers {
		w.forgetWritten()
	}
}

func (w *visitor) forgetWritten() {
	if w.written != nil {
		w.written.Free()
		w.written = nil
	}
}

// fitVisitors lowers the number of workers to those that fit in the memory of the tasks. No worker may run.
func (r *sharded) fitVisitors() {
	const evaluators = 3 // A visitor decodes, converts and expands states.
	s, v := r.s, r.visitors
	s.footprint.Measure(s.m)
	fitting := limit.FittingWorkers(v.memory, 0, evaluators*s.footprint.WorkerBytes())
	if s.opt.Workers <= fitting {
		return
	}
	s.opt.Workers = fitting
	if len(v.workers) > fitting {
		for _, w := range v.workers[fitting:] {
			w.forgetWritten()
		}
		v.workers = slices.Delete(v.workers, fitting, len(v.workers))
	}
}

// visitInOrder is visit for a search in FIFO order.
func (r *sharded) visitInOrder(p *plan, i int) (*report, error) {
	s, v := r.s, r.visitors
	a := shards.Attempt{Plan: p.Number, Task: i}
	t := &visitTask{visitors: v, s: s, level: p.Level, expands: p.Work == shards.Expand, slices: 1}
	var err error
	if t.positions, err = r.folder.Positions(r.state.Frontier, &p.Tasks[i]); err != nil {
		return nil, err
	}
	if pending := r.state.Pending; pending != nil && pending.First != nil {
		n, _ := slices.BinarySearch(t.positions, pending.First.Next)
		t.positions = t.positions[:n]
	}
	if r.fitVisitors(); s.opt.Workers > 1 {
		t.slices = max(1, min(len(t.positions)/16, 16*s.opt.Workers, shards.MaxSlices))
	}
	for len(v.workers) < min(s.opt.Workers, t.slices) {
		v.workers = append(v.workers, new(visitor))
	}
	workers := v.workers[:min(s.opt.Workers, t.slices)]
	for _, w := range workers {
		if w.written == nil {
			w.written = store.NewRecent(min(v.filterBytes()/uint64(s.opt.Workers), 64<<20))
		}
		w.visit = visit{task: t, finds: make([]expand.Find, len(s.decisions)), in: r.folder.NewFrontierReader(r.state.Frontier, s.m.Words()),
			out: r.folder.NewFrontierWriter(a, v.gatherBytes()/uint64(len(workers)))}
		w.tally.Init(len(s.m.Rules), len(s.m.Budgets), len(s.decisions), s.counts())
	}
	err = t.run(workers)
	made, unwritten := t.report(a, workers)
	switch {
	case !errors.Is(err, transition.ErrMemory), errors.As(err, new(*transition.TableFull)):
	case uint64(v.valueLimit()) == mostValueBytes():
		err = &transition.TableFull{Bytes: mostValueBytes()}
	default:
		err = fmt.Errorf("the values of one step need more than the %d MiB that the memory limit leaves them: %w", v.valueLimit()>>20, transition.ErrMemory)
	}
	return made, cmp.Or(err, unwritten)
}

// run visits all states of the task, with as many copies of the model as that takes.
func (t *visitTask) run(workers []*visitor) error {
	for {
		if err := t.needModel(t.s); err != nil {
			return err
		}
		t.paused.Store(false)
		if err := t.recode(workers); err != nil {
			t.dropModel()
			return err
		}
		var wg sync.WaitGroup
		for _, w := range workers {
			wg.Go(w.run)
		}
		wg.Wait()
		for _, w := range workers {
			if w.err != nil {
				t.dropModel()
				return w.err
			}
		}
		if !t.paused.Load() {
			return nil
		}
		if t.full() {
			t.dropModel()
		}
	}
}

// needModel creates a copy of the model if there is none.
func (v *visitors) needModel(s *search) (err error) {
	if v.model != nil {
		return nil
	}
	if v.model, err = s.m.NewCopy(); err != nil {
		return err
	}
	v.model.LimitValues(v.valueLimit())
	v.model.LimitCaches(int64(v.memory / cacheShare))
	v.threshold.Store(0)
	if v.encoding = new(taskEncoding); v.model.NewRecoder != nil {
		v.encoding.recoder = v.model.NewRecoder(v.model, s.reduction())
	}
	return nil
}

// dropModel frees the copy of the model with its values and caches.
func (v *visitors) dropModel() {
	v.model, v.encoding = nil, nil
	for _, w := range v.workers {
		w.m, w.codec, w.keys, w.recoded, w.samples, w.visits = nil, nil, nil, nil, visitSamples{}, 0
	}
	runtime.GC()
}

// full reports whether the values have used half of the room that the first visit left.
func (v *visitors) full() bool {
	bytes := v.model.SideData.Bytes()
	if v.threshold.Load() == 0 {
		v.threshold.CompareAndSwap(0, (bytes+v.valueLimit())/2)
	}
	return bytes > v.threshold.Load()
}

// report ends the visits and combines their results.
func (t *visitTask) report(a shards.Attempt, workers []*visitor) (*report, error) {
	s := t.s
	made := s.newReport(a, uint64(len(t.positions)))
	made.Search.Encoding = t.encoding.describe()
	var failed error
	for _, w := range workers {
		list, err := w.out.End()
		failed, made.Parts = cmp.Or(failed, err), append(made.Parts, list...)
		made.Search.add(&w.tally, w.finds)
		made.Search.Sum.Add(w.sum)
		made.Search.Values = distinct.Union(made.Search.Values, w.values)
		made.Search.First = earlier(made.Search.First, w.first)
		w.visit = visit{}
	}
	return made, failed
}

// run visits states until none is left or the task pauses.
func (w *visitor) run() {
	t := w.task
	if w.m == nil {
		w.m = t.model.ForWorker()
		w.m.SetInterrupt(t.aborted.Load)
		w.codec, w.keys = w.m.NewCodec(), w.m.NewStepper(t.s.reduction())
	}
	o := t.s.expanderOptions(t.s.m)
	o.Model, o.Stop = w.adoptEncoding(), t.aborted
	w.x = expand.NewFIFO(o, expand.Output{Offer: w.offer, Decided: w.Decided})
	w.x.Begin(t.s.open)
	if t.level == 0 {
		w.at = event{expanding: true, rank: store.Root}
		w.out.Start(0)
		w.noteError(w.x.Start())
	}
	for more := t.level > 0; more && w.err == nil; {
		w.noteError(w.x.Guard(func() { more = w.visitStates() }))
	}
	w.writeOffers()
	w.err = cmp.Or(w.err, w.out.Err())
	if w.err != nil {
		t.paused.Store(true)
	}
	w.out.Flush()
	w.in.Close()
	w.tally.Add(&w.x.Tally)
	t.s.footprint.Measure(o.Model)
	w.x = nil
}

// takeSlice reports whether the task had another slice.
func (w *visitor) takeSlice() bool {
	t := w.task
	i := int(t.taken.Add(1) - 1)
	if i >= t.slices {
		return false
	}
	w.rest = t.positions[i*len(t.positions)/t.slices : (i+1)*len(t.positions)/t.slices]
	w.writeOffers()
	w.out.Start(i)
	return len(w.rest) > 0 && w.err == nil
}

// visitStates visits a few states, and reports whether the worker should continue.
func (w *visitor) visitStates() bool {
	t, generated, visits := w.task, w.x.Tally.Generated, w.visits
	defer func() {
		if e := t.encoding; e.visited.Add(uint64(w.visits-visits)) >= e.roundEnd && e.recoder != nil && len(w.rest) > 0 {
			t.paused.Store(true)
		}
	}()
	for range 256 {
		if t.aborted.Load() {
			w.err = errAborted
		}
		if w.err != nil || t.paused.Load() || len(w.rest) == 0 && !w.takeSlice() {
			return false
		}
		w.at, w.rest = event{rank: w.rest[0]}, w.rest[1:]
		if t.first.precedes(w.at) && !t.s.opt.Sums {
			w.rest = nil
			return false
		}
		var state []uint64
		if state, w.link, w.err = w.in.State(w.codec, w.at.rank); w.err != nil {
			return false
		}
		w.digest = w.m.Digest(transition.PtrOf(&state[0]), w.digest[:0])
		if w.values.Add(w.digest, &w.added); t.s.opt.Sums {
			w.sum.Add(sum.OfBytes(w.digest))
		}
		w.x.Load(&w.encoded(state)[0], w.at.rank)
		if !t.first.precedes(w.at) {
			w.x.Check()
		}
		w.at.expanding = true
		if t.expands && !t.first.precedes(w.at) {
			w.x.Expand()
		}
		w.err = cmp.Or(w.err, w.x.Err())
		if t.full() {
			t.paused.Store(true)
		}
	}
	t.generated.Add(w.x.Tally.Generated - generated)
	t.bytes.Store(uint64(t.model.SideData.Bytes()) + uint64(t.s.opt.Workers)*(w.out.Bytes()+w.written.Bytes()))
	return w.out.Err() == nil
}

// trail returns the trail of the state being visited.
func (w *visitor) trail() trail { return trail{w.link.Key, uint64(w.task.level), w.link.Parent} }

// Decided records a find, and ends the search at a violation if the options ask for that.
func (w *visitor) Decided(i int, at expand.Where) {
	to := w.trail()
	if at == expand.Outside {
		to = to.withExcluded(w.codec.Fingerprint(w.decoded(w.x.Finds[i].State)))
	}
	w.finds[i].Merge(&expand.Find{At: at, State: to, Rank: w.at.rank})
	if w.task.s.stopsAt(i) {
		w.endSearch(false)
		w.x.Abandon()
	}
}

// noteError ends the search at an error of the model. Other errors only end the task.
func (w *visitor) noteError(err error) {
	switch {
	case err == nil:
	case w.task.aborted.Load():
		w.err = errAborted
	case errors.Is(err, transition.ErrMemory):
		w.err = err
	case err != transition.ErrAbandoned:
		w.endSearch(true)
	}
}

func (w *visitor) endSearch(failed bool) {
	w.writeOffers()
	w.first = earlier(w.first, &savedEvent{Expanding: w.at.expanding, Rank: w.at.rank, Failed: failed, Trail: w.trail(), Next: w.out.Next()})
	w.task.first.offer(&event{expanding: w.at.expanding, rank: w.at.rank})
}
