package explorer

// This file continues a search in FIFO order after it has outgrown memory. The search
// converts its complete levels to the files of a sharded run, and performs the tasks of that
// run itself. Its checkpoints then hold a plan and the reports of the finished tasks.
//
// Invariants:
//   - The plans belong to a second search, which no timeout or interrupt can halt.
//   - A file that the last checkpoint names is removed only after the next checkpoint.

import (
	"cmp"
	"errors"
	"math"
	"path/filepath"
	"runtime/debug"
	"sync/atomic"
	"time"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/limit"
	"mc/explorer/internal/runs"
	"mc/explorer/internal/shards"
	"mc/explorer/internal/store"
	"mc/explorer/internal/sum"
	"mc/internal/core"
)

// errOutgrown ends the work on a level, which the search then repeats from files.
var errOutgrown = errors.New("explorer: the search has outgrown memory")

// savedTasks is the position of a search that has outgrown memory.
type savedTasks struct {
	Plan *plan
	Done []*report // of the first tasks of the plan
}

// fifoFiles is the keeper of fifoLevels. It adds the files of tasks to those of the set.
type fifoFiles struct {
	*store.Ranked
	folder    shards.Folder
	migrating bool            // the files of other builds must stay
	named     map[string]bool // the task files of the last checkpoint
	visitors  atomic.Pointer[visitors]

	// maxValueBytes is the size of the values at which the search moves to disk. The values in
	// memory cannot be freed, so they may take only a part of it. Zero means that the search cannot move.
	maxValueBytes uint64
}

// openFiles returns the keeper of the set, and gives it to the run directory if there is one.
func (f *fifoLevels) openFiles() *fifoFiles {
	s, memory := f.s, f.s.limits.Memory
	files := &fifoFiles{Ranked: f.set, migrating: s.opt.migration != nil}
	if f.dir == nil {
		return files
	}
	files.folder, f.dir.keeper, f.dir.slowSaves = shards.Folder{Disk: f.dir.disk, Dir: f.dir.path}, files, true
	// Tasks evaluate a copy of the model, so memory must have room for its constants twice.
	if f.canUseTasks() && (memory == 0 || s.valueBytes() <= memory/4) {
		files.maxValueBytes = min(cmp.Or(memory/3, mostValueBytes()), mostValueBytes())
	}
	return files
}

// canUseTasks reports whether the search can do without its table of values.
func (f *fifoLevels) canUseTasks() bool { return f.s.m.Portable() && len(f.s.temporal()) == 0 }

// outgrown reports whether the search should continue from files.
func (f *fifoLevels) outgrown() bool {
	most, limits := f.files.maxValueBytes, &f.s.limits
	return most > 0 && len(f.sizes) > 0 && (f.set.External() || f.s.valueBytes() > most) && !limits.CheckOnly.Load() && !limits.Halted()
}

// External implements keeper.
func (o *fifoFiles) External() bool { return o.Ranked.External() || o.visitors.Load() != nil }

// Bytes returns the memory of the set and of the tasks.
func (o *fifoFiles) Bytes() uint64 {
	if v := o.visitors.Load(); v != nil {
		return o.Ranked.Bytes() + v.bytes.Load()
	}
	return o.Ranked.Bytes()
}

// Sweep implements keeper.
func (o *fifoFiles) Sweep() error {
	if o.migrating {
		return o.Ranked.Sweep()
	}
	return errors.Join(o.Ranked.Sweep(), o.folder.Sweep(math.MaxInt, o.named))
}

// Clear implements keeper.
func (o *fifoFiles) Clear() error {
	for name := range o.named {
		_ = o.folder.Disk.Remove(filepath.Join(o.folder.Dir, name)) // Sweep reports what remains.
	}
	o.named = nil
	return errors.Join(o.Ranked.Clear(), o.Sweep())
}

// continueOnDisk completes the search from files. Without a saved position, it starts at
// the last complete level.
func (f *fifoLevels) continueOnDisk(saved *savedTasks) error {
	if !f.canUseTasks() {
		return f.dir.damaged(inconsistent)
	}
	opt := f.s.opt
	opt.Dir, opt.Resume, opt.Checkpoint, opt.Timeout, opt.migration, opt.disk = "", false, 0, 0, nil, f.dir.disk
	inner, err := newSearch(f.s.m, opt)
	if err != nil {
		return err
	}
	defer inner.unlimitValues()
	t := &taskRun{outer: f, fifoTasks: newFIFOTasks(inner, f.dir.path), began: time.Now()}
	t.visitors.aborted = &f.s.limits.Aborted
	f.files.visitors.Store(t.visitors)
	t.setTarget()
	if saved != nil {
		err = t.resumeAt(saved)
	} else if err = t.convert(); errors.Is(err, core.ErrMemory) {
		err = t.restart()
	}
	if err == nil {
		err = t.run()
	}
	if _, damaged := errors.AsType[*runs.Damaged](err); damaged {
		return err
	} else if _, foreign := errors.AsType[*runs.Foreign](err); foreign {
		return err
	} else if err != nil {
		return f.dir.failed("searching on disk", err)
	}
	if why, halted := inner.limits.Reason(); halted {
		f.s.limits.Halt(why)
	}
	return f.restoreEnd(t.result())
}

// taskRun performs all tasks of a run on behalf of a search with a directory. The embedded
// run has the second search, with the counts and finds. The outer search has the timeout,
// the progress and the directory.
type taskRun struct {
	*fifoTasks
	savedTasks
	outer *fifoLevels
	began time.Time
}

// setTarget lets tasks grow with the run. Short tasks lose little work at an interrupt,
// and long tasks write fewer files.
func (t *taskRun) setTarget() {
	t.inline.Target = min(max(time.Since(t.began)/20, time.Second), time.Minute) * time.Duration(t.s.opt.Workers)
}

func (t *taskRun) resumeAt(saved *savedTasks) (err error) {
	if saved.Plan == nil || len(saved.Done) > len(saved.Plan.Tasks) {
		return t.outer.dir.damaged(inconsistent)
	}
	t.savedTasks = *saved
	t.outer.files.named = t.files()
	if err := t.outer.files.Sweep(); err != nil {
		return err
	}
	if err := t.restore(t.Plan); err != nil {
		return err
	}
	t.outer.s.progress.restored.Store(t.distinct())
	if t.Plan.Work == shards.Ended {
		t.Plan, err = t.reopen(t.Plan)
	}
	return err
}

// files returns the names of the files that the position needs.
func (at *savedTasks) files() map[string]bool {
	names := at.Plan.Files()
	keepReported(names, at.Done)
	return names
}

// run performs plans until the search ends or is halted, and saves its last position.
func (t *taskRun) run() error {
	s, dir := t.outer.s, t.outer.dir
	for t.Plan.Work != shards.Ended {
		if why, halted := s.limits.Reason(); halted && t.Plan.Work != shards.Seek {
			return t.interrupt(why)
		}
		if m := s.opt.migration; m != nil {
			if differs := t.levelMismatch(m.saved); differs != "" {
				return dir.foreign(differs)
			}
		}
		if err := t.step(); err != nil {
			return err
		}
		if dir.due() {
			if err := t.save(); err != nil {
				return err
			}
		}
	}
	return t.save()
}

// step performs the next task, or makes the next plan.
func (t *taskRun) step() error {
	s, p := t.outer.s, t.Plan
	if len(t.Done) == len(p.Tasks) {
		t.setTarget()
		next, err := t.follow(p, t.Done)
		if err != nil {
			return err
		}
		t.discard(p, next, t.outer.files.named)
		t.savedTasks = savedTasks{Plan: next}
		return nil
	}
	s.progress.showLevels(t.sizes)
	s.progress.states.Store(t.distinct())
	if p.Work == shards.Merge {
		defer s.progress.does("merging")()
	}
	made, err := t.perform(p, len(t.Done))
	s.progress.generated.Add(t.visitors.generated.Swap(0))
	switch {
	case errors.Is(err, core.ErrMemory):
		s.haltForValues(err)
	case err == nil:
		t.Done = append(t.Done, made)
	case err != errAborted:
		return err
	}
	return nil
}

// interrupt saves the position, and then ends the search with what is known there.
func (t *taskRun) interrupt(why limit.Reason) error {
	if err := t.save(); err != nil {
		return err
	}
	s, p := t.s, t.Plan
	s.limits.Reset()
	s.limits.Halt(why)
	next, end := &plan{Number: p.Number + 1, Segments: p.Segments}, t.state.Pending
	switch {
	case end != nil:
		next = t.endingAt(next, end)
	case p.Work == shards.Merge:
		t.dropAfter(p.Level - 1)
		next = t.ending(next)
	default:
		end, err := t.combine(p, t.Done)
		if err != nil {
			return err
		}
		t.unchecked.Store(len(t.Done) < len(p.Tasks))
		next = t.endingAt(next, end)
	}
	made, err := t.trace(next, 0)
	if err == nil {
		t.Plan, err = t.traced(next, []*report{made})
	}
	t.Done = nil
	if err == nil && s.over() {
		return t.save()
	}
	return err
}

// save writes a checkpoint: the result if the search is over, and otherwise the position.
func (t *taskRun) save() error {
	f := t.outer
	defer f.s.progress.does("saving")()
	c, named := t.checkpoint(), t.files()
	c.Tasks = &savedTasks{t.Plan, t.Done}
	if t.Plan.Work == shards.Ended && t.s.over() {
		c, named = t.result(), nil
	}
	c.Elapsed = time.Since(f.s.started)
	if err := f.dir.commit(c, true); err != nil {
		return err
	}
	f.files.named = named
	return errors.Join(f.set.Clear(), f.files.Sweep())
}

// restart searches from the initial states, because memory has no room for the values of the flat states.
func (t *taskRun) restart() (err error) {
	f := t.outer
	f.s.opt.warn("the values of the states in memory do not fit in the memory limit, so the search on disk starts from the beginning")
	if err := errors.Join(f.set.Forget(), f.files.Sweep()); err != nil {
		return err
	}
	if t.Plan, err = t.begin(0); err != nil {
		return err
	}
	return t.save()
}

// convert writes the complete levels of the outer search to files, and frees their memory.
func (t *taskRun) convert() (err error) {
	f, s := t.outer, t.outer.s
	defer s.progress.does("writing to disk")()
	f.workers, f.checkers, f.resumed = nil, nil, false
	debug.FreeOSMemory()
	defer f.limitConversion()()
	codec := s.m.NewCodec()
	out := t.folder.NewFrontierWriter(shards.Attempt{}, s.limits.Memory/16)
	out.Start(0)
	sums, err := t.writeLevels(out, codec)
	found, unwritten := out.End()
	if err = cmp.Or(err, unwritten); err != nil {
		return err
	}
	c := f.checkpoint()
	c.Total = c.Sealed.Clone() // The tasks repeat the work on the last level.
	for i, d := range s.decisions {
		if d.Length > 0 {
			find, err := hashedFind(f.newCursor(), codec, d)
			if err != nil {
				return err
			}
			c.Claims[i].Find = savedOf(find)
		}
	}
	if err := f.set.Forget(); err != nil {
		return err
	}
	next, err := t.mergeAtOnce(0, len(f.sizes), found)
	if err != nil {
		return err
	}
	t.restoreCounts(c)
	t.sums = sums
	if t.Plan, err = t.expansion(next); err != nil {
		return err
	}
	return t.save()
}

// writeLevels writes the keys of all complete levels, and the states of the last one.
// It returns the sums of the levels, if the options ask for them.
func (t *taskRun) writeLevels(out *shards.FrontierWriter, codec core.Codec) (sums []sum.Sum, err error) {
	f, s := t.outer, t.outer.s
	states, parents := f.newCursor(), f.newCursor()
	rank, lastParent, parentKey := uint64(0), store.Root, uint64(0)
	var digest []byte
	for level, size := range f.sizes {
		var total sum.Sum
		for end := rank + size; rank < end && out.Err() == nil; rank++ {
			key, state, parent, err := states.Read(rank)
			if err != nil {
				return nil, err
			}
			if parent != lastParent {
				key, _, _, err := parents.Read(parent)
				if err != nil {
					return nil, err
				}
				lastParent, parentKey = parent, codec.Fingerprint(key)[0]
			}
			if level == len(f.sizes)-1 {
				out.Add(codec, state, codec.Fingerprint(key), parent, parentKey, -1)
			} else {
				out.AddExpanded(codec.Fingerprint(key), parentKey)
			}
			digest = s.m.Digest(core.PtrOf(&state[0]), digest[:0])
			if t.state.Values.Add(digest, nil); s.opt.Sums {
				total.Add(sum.OfBytes(digest))
			}
		}
		if s.opt.Sums {
			sums = append(sums, total)
		}
	}
	return sums, nil
}

// hashedFind returns the find of a decision with a trail in place of its state.
func hashedFind(states *store.Cursor, codec core.Codec, d *decision) (expand.Find, error) {
	f, to := d.Find, trail{0, uint64(d.Length), 0}
	if f.At != expand.AtState {
		to[1]--
	}
	if f.Rank != store.Root {
		key, _, _, err := states.Read(f.Rank)
		if err != nil {
			return f, err
		}
		to[0] = codec.Fingerprint(key)[0]
	}
	if f.At == expand.Outside {
		to = to.withExcluded(codec.Fingerprint(f.State))
	}
	f.State = to
	return f, nil
}
