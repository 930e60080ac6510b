package explorer

// This file continues a breadth-first search after it has outgrown memory. The search
// converts its complete levels to the files of a sharded run, and performs the tasks of that
// run itself. Its checkpoints then hold a plan and the reports of the finished tasks.
//
// Invariants:
//   - The plans belong to a second search, which no timeout or interrupt can halt.
//   - A file that the last checkpoint names is removed only after the next checkpoint.
//   - A file reaches stable storage only when a checkpoint is about to name it.

import (
	"cmp"
	"errors"
	"maps"
	"math"
	"path/filepath"
	"slices"
	"sync/atomic"
	"time"

	"mc/explorer/internal/limit"
	"mc/explorer/internal/runs"
	"mc/explorer/internal/shards"
	"mc/explorer/internal/store"
	"mc/model/transition"
)

// errOutgrown ends the work on a level, which the search then repeats from files.
var errOutgrown = errors.New("the search has outgrown memory")

// savedTasks is the position of a search that has outgrown memory.
type savedTasks struct {
	Plan *plan
	Done []*report // of the first tasks of the plan
}

// stateFiles holds the files of a search. It adds the files of tasks to those of the set.
type stateFiles struct {
	*store.Ranked
	folder    shards.Folder
	migrating bool            // the files of other builds must stay
	named     map[string]bool // the task files of the last checkpoint
	visitors  atomic.Pointer[visitors]
	levelUse  FileUse // of the tasks' levels

	// maxValueBytes is the size of the values at which the search moves to disk. The values in
	// memory cannot be freed, so they may take only a part of it. Zero means that a search in FIFO order cannot move.
	maxValueBytes uint64
}

// openFiles returns the files of the set, and gives them to the run directory if there is one.
func (b *breadthFirst) openFiles() *stateFiles {
	s, memory := b.s, b.s.limits.Memory
	files := &stateFiles{Ranked: b.set, migrating: s.opt.migration != nil}
	if b.dir == nil {
		return files
	}
	files.folder, b.dir.keeper = shards.Folder{Disk: b.dir.disk, Dir: b.dir.path}, files
	// Tasks evaluate a copy of the model, so memory must have room for its constants twice.
	if s.inFIFOOrder() && b.canUseTasks() && (memory == 0 || s.valueBytes() <= memory/4) {
		files.maxValueBytes = min(cmp.Or(memory/3, mostValueBytes()), mostValueBytes())
	}
	return files
}

// canUseTasks reports whether the search can do without a table of values.
func (b *breadthFirst) canUseTasks() bool {
	return !b.s.inFIFOOrder() || b.s.m.Portable() && len(b.s.temporal()) == 0
}

// outgrown reports whether the search should continue from files.
func (b *breadthFirst) outgrown() bool {
	most, limits := b.files.maxValueBytes, &b.s.limits
	switch {
	case b.dir == nil || limits.CheckOnly.Load():
		return false
	case b.s.inFIFOOrder():
		return most > 0 && len(b.sizes) > 0 && (b.set.Outgrown() || b.s.valueBytes() > most) && !limits.Halted()
	}
	// A full set has discarded states, so even a halted search cannot save it.
	return b.set.Err() == store.ErrFull || b.set.Outgrown() && !limits.Halted()
}

// External reports whether the states have moved to disk.
func (o *stateFiles) External() bool { return o.Ranked.External() || o.visitors.Load() != nil }

// Bytes returns the memory of the set and of the tasks.
func (o *stateFiles) Bytes() uint64 {
	if v := o.visitors.Load(); v != nil {
		return o.Ranked.Bytes() + v.bytes.Load()
	}
	return o.Ranked.Bytes()
}

// LevelBytes returns the size of the files of the levels, and the number of states in them.
func (o *stateFiles) LevelBytes() (bytes, states uint64) {
	if o.visitors.Load() != nil {
		return o.levelUse.Levels, o.levelUse.States
	}
	return o.Ranked.LevelBytes()
}

// keepLevels declares that the checkpoint names the files of some levels.
func (o *stateFiles) keepLevels(levels []shards.Segment) {
	if o.named == nil {
		o.named = (&plan{Segments: levels}).Files()
	}
}

// Sweep removes the files that the checkpoint does not name.
func (o *stateFiles) Sweep() error {
	if o.migrating {
		return o.Ranked.Sweep()
	}
	return errors.Join(o.Ranked.Sweep(), o.folder.Sweep(math.MaxInt, o.named))
}

// Clear removes every file of the run.
func (o *stateFiles) Clear() error {
	for name := range o.named {
		_ = o.folder.Disk.Remove(filepath.Join(o.folder.Dir, name)) // Sweep reports what remains.
	}
	o.named = nil
	return errors.Join(o.Ranked.Clear(), o.Sweep())
}

// finishOrMoveToDisk ends the search in memory, whose loop returned err. If the states have
// outgrown memory, it completes the search on disk.
func (b *breadthFirst) finishOrMoveToDisk(err error) error {
	if err == errOutgrown {
		err = b.continueOnDisk(nil)
	}
	if err == nil && b.ended == nil {
		b.finish()
	}
	return err
}

// continueOnDisk completes the search from files. Without a saved position, it starts at
// the last complete level.
func (b *breadthFirst) continueOnDisk(saved *savedTasks) error {
	if !b.canUseTasks() {
		return b.dir.damaged(inconsistent)
	}
	opt := b.s.opt
	opt.Dir, opt.Resume, opt.Checkpoint, opt.Timeout, opt.migration, opt.disk = "", false, 0, 0, nil, unsynced{b.dir.disk}
	opt.Workers = min(opt.Workers, b.fittingWorkers())
	b.headcount.present.Store(0)             // The tasks have their own workers.
	b.s.footprint.Note(b.s.limits.Memory, 1) // They also use all of the memory.
	inner, err := newSearch(b.s.m, opt)
	if err != nil {
		return err
	}
	t := &taskRun{outer: b, sharded: openSharded(inner, b.dir.path), began: time.Now()}
	defer t.Close()
	t.local, t.visitors.aborted = true, &b.s.limits.Aborted
	b.s.onDisk.Store(true)
	b.files.visitors.Store(t.visitors)
	t.setTarget()
	if saved != nil {
		err = t.resumeAt(saved)
	} else if len(b.sizes) == 0 {
		err = t.restart()
	} else if err = t.convert(); errors.Is(err, transition.ErrMemory) {
		b.s.opt.warn("the values of the states in memory do not fit in the memory limit, so the search on disk starts from the beginning")
		err = t.restart()
	}
	if err == nil {
		t.forgetEncoding()
		err = t.run()
	}
	if _, damaged := errors.AsType[*runs.Damaged](err); damaged {
		return err
	} else if _, foreign := errors.AsType[*runs.Foreign](err); foreign {
		return err
	} else if _, ofModel := errors.AsType[*ModelError](err); ofModel {
		return err
	} else if err != nil {
		return b.dir.failed("searching on disk", err)
	}
	if why, halted := inner.limits.Reason(); halted {
		b.s.limits.Halt(why)
	}
	return b.restoreEnd(t.result())
}

// forgetEncoding frees the workers and the compiled code of the search in memory, because the tasks
// compile for themselves. The values that its states have left cannot be freed.
func (t *taskRun) forgetEncoding() {
	if b := t.outer; b.s.inFIFOOrder() {
		b.workers, b.recoder, b.encoding = nil, nil, newEncoding(b.s.m)
		t.visitors.memory = t.taskMemory()
		b.s.footprint.ReturnGarbage()
	}
}

// unsynced is a disk that leaves it to taskRun.save to make files durable. Most files are
// obsolete before the next checkpoint.
type unsynced struct{ runs.Disk }

func (unsynced) Sync(string) error    { return nil }
func (unsynced) SyncDir(string) error { return nil }

// loadLevels returns the first states of a search that has ended on disk.
func (b *breadthFirst) loadLevels(states, memory uint64) (*store.RankedIndex, error) {
	reader := shards.PackedFolder(b.dir.disk, b.dir.path, b.s.identity(), b.packer.Words()).NewLevelReader(memory / 16)
	defer reader.Close()
	return store.Copy(b.packer.Words(), seed(), memory, func(add func(store.Level) error) error {
		for i, loaded := 0, uint64(0); loaded < states; i++ {
			level, err := reader.Open(b.ended.Levels, i+1, nil)
			if err == nil {
				err = add(level)
			}
			if err != nil {
				return err
			}
			loaded += b.sizes[i]
		}
		return nil
	})
}

// taskRun performs all tasks of a run on behalf of a search with a directory. The embedded
// run has the second search, with the counts and finds. The outer search has the timeout,
// the progress and the directory.
type taskRun struct {
	*sharded
	savedTasks
	outer *breadthFirst
	began time.Time

	abandoned []*report // of the task that a halt has left unfinished, which no checkpoint holds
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

// result is sharded.result with the levels, if the liveness check needs them.
func (t *taskRun) result() *checkpoint {
	c := t.sharded.result()
	if len(t.s.temporal()) > 0 {
		c.Ended.Levels = t.Plan.Segments
	}
	return c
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
	case errors.Is(err, transition.ErrMemory):
		s.haltForValues(err)
	case err == nil:
		t.Done = append(t.Done, made)
		return nil
	case err != errAborted:
		return err
	}
	t.abandoned = withoutCounts(made)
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
	t.outer.files.named = t.files()
	next := &plan{Number: p.Number + 1, Segments: p.Segments}
	end, err := t.checkStoredStates(next)
	if err != nil {
		return err
	}
	next, t.abandoned = t.endingAt(next, end), nil
	for t.savedTasks = (savedTasks{Plan: next}); t.Plan.Work != shards.Ended; {
		if err := t.step(); err != nil {
			return err
		}
	}
	if s.over() {
		return t.save()
	}
	return t.outer.files.Sweep()
}

// save writes a checkpoint: the result if the search is over, and otherwise the position.
func (t *taskRun) save() error {
	b := t.outer
	defer b.s.progress.does("saving")()
	c, named := t.checkpoint(), t.files()
	c.Tasks = &savedTasks{t.Plan, t.Done}
	if t.Plan.Work == shards.Ended && t.s.over() {
		c = t.result()
		named = (&plan{Segments: c.Ended.Levels}).Files()
	}
	if err := t.sync(named); err != nil {
		return err
	}
	c.Elapsed = time.Since(b.s.started)
	if err := b.dir.commit(c, true); err != nil {
		return err
	}
	keepReported(named, t.abandoned) // The final check reads these files.
	b.files.named = named
	return errors.Join(b.set.Clear(), b.files.Sweep())
}

// sync makes the named files durable, and measures the levels.
func (t *taskRun) sync(named map[string]bool) error {
	disk, files := t.outer.dir.disk, t.outer.files
	for _, name := range slices.Sorted(maps.Keys(named)) {
		if !files.named[name] {
			if err := disk.Sync(filepath.Join(t.dir, name)); err != nil {
				return err
			}
		}
	}
	files.levelUse = FileUse{}
	for _, g := range t.Plan.Segments {
		for _, p := range g.Parts {
			files.levelUse.Levels += disk.Size(filepath.Join(t.dir, p.File))
		}
		files.levelUse.States += g.States()
	}
	return disk.SyncDir(t.dir)
}

// restart searches from the initial states.
func (t *taskRun) restart() (err error) {
	b := t.outer
	if err := errors.Join(b.set.Forget(), b.files.Sweep()); err != nil {
		return err
	}
	if t.Plan, err = t.begin(0); err != nil {
		return err
	}
	return t.save()
}

// convert writes the complete levels of the outer search to files, and frees their memory.
func (t *taskRun) convert() (err error) {
	b := t.outer
	defer b.s.progress.does("writing to disk")()
	c := b.checkpoint()
	c.Total, b.resumed = c.Sealed.Clone(), false // The tasks repeat the work on the last level.
	next := &plan{Number: 1, Level: len(b.sizes)}
	if t.packed == nil {
		next, err = t.convertToFingerprints(c)
	} else if t.sums, err = b.sumLevels(); err == nil {
		t.rates[0] = float64(c.Sealed.Expanded) / c.Elapsed.Seconds() / float64(2*t.s.opt.Workers)
		if next.Segments, err = t.folder.WriteLevels(b.levels(), t.memory()/16); err == nil {
			err = b.set.Forget()
		}
	}
	if err != nil {
		return err
	}
	t.restoreCounts(c)
	if t.Plan, err = t.expansion(next); err != nil {
		return err
	}
	return t.save()
}
