package explorer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"time"

	"mc/explorer/internal/distinct"
	"mc/explorer/internal/expand"
	"mc/explorer/internal/pack"
	"mc/explorer/internal/runs"
	"mc/explorer/internal/shards"
	"mc/explorer/internal/sum"
	"mc/model/transition"
)

// Shards is a sharded run: a breadth-first search that many processes perform together through a
// shared directory. [NewShardsSystem] returns one.
//
// A coordinator calls Init once, and then calls Next to get a list of tasks. Any process can
// perform these tasks with Do, in any order. Each task must be done at least once. The coordinator
// then calls Next again, until the status says that the run has ended. Any of the processes may
// crash at any time without harm to the run.
type Shards interface {
	// Init creates the run. The directory must be empty, or must not exist yet. If Init is
	// interrupted, you can call it again.
	Init() error
	// Next collects the results of the finished tasks, performs small tasks itself, and returns the
	// tasks that remain.
	Next(ctx context.Context, o ShardOptions) (*ShardStatus, error)
	// Do performs one of the tasks that Next has returned. It does nothing if the task is already
	// done. The error is a [*TaskNotReadyError] if this process cannot see the task's plan yet.
	Do(ctx context.Context, task string) error
	// Refuse records that a task has failed permanently, with an exit code and a message. Next then
	// returns a [*TaskFailedError].
	Refuse(task string, code int, text string) error
	// Stand returns the status of the run, and performs no task.
	Stand() (*ShardStatus, error)
	// Close frees the memory of this process's part of the search. The files remain.
	Close()
}

// ShardOptions configures the Next method of [Shards]. It sets the size of tasks, and can change
// the limits of the run.
type ShardOptions struct {
	// States is the size of the largest level that Next processes itself, instead of returning
	// tasks.
	States uint64
	// Target is the intended duration of one task on one worker. Zero means 30 seconds.
	Target time.Duration

	// MaxDepth, MaxStates and Timeout replace the run's limits from now on, unless they are zero.
	// If a limit has stopped the run, the run continues once that limit is raised. Timeout limits
	// the total time during which tasks were running.
	MaxDepth  int
	MaxStates uint64
	Timeout   time.Duration
}

// ShardStatus describes the progress of a sharded run, and lists the tasks to perform next. See
// [Shards].
type ShardStatus struct {
	// Ended is true if the run has finished, or has stopped at a limit.
	Ended bool
	// Result is the path of the result file, once the run has ended. To get the verdicts, pass it
	// to [Check] or [CheckSystem] in Options.Result.
	Result string
	// Tasks names the tasks to perform, such as "12/merge/3", if the run has not ended.
	Tasks []string
	// Work is the kind of those tasks. "expand" checks a level's states and generates their
	// successors. "judge" only checks the states. "merge" removes duplicates from the successors to
	// form the next level. "seek" finds predecessors for a counterexample. Work is "ended" once the
	// run has ended.
	Work string
	// Level is the level on which the tasks work.
	Level int
	// States is the number of distinct states in the complete levels.
	States uint64
	// Depth is the number of complete levels.
	Depth int

	// Stopped is the limit that ended the run, if a higher limit would let the run continue.
	// Otherwise it is zero.
	Stopped Reason
	// Used is the amount of that limit that the run has used. A new limit must exceed it.
	Used uint64
}

// TaskNotReadyError reports that a process cannot perform a task of a sharded run, because the
// task's plan is not visible in the directory yet. Shared storage can show new files late, so wait
// and try again.
type TaskNotReadyError struct{ dir, task string }

// Error names the task and the directory.
func (e *TaskNotReadyError) Error() string {
	return fmt.Sprintf("the plan for task %s is not in %s; if it does not appear, "+
		"check that this machine shares that directory with the planner", e.task, e.dir)
}

// TaskFailedError reports that a sharded run cannot continue because a worker has marked a task as
// permanently failed, with the Refuse method of [Shards].
type TaskFailedError struct {
	// Task is the name of the task, and File is the path of the file that records the failure. To
	// retry the task, fix the cause and delete that file.
	Task, File string
	// Code is the exit code that the worker passed to Refuse.
	Code int
	text string
}

// Error returns the worker's message, and names the file to delete.
func (e *TaskFailedError) Error() string {
	return fmt.Sprintf("task %s: %s; fix the problem, then remove %s", e.Task, e.text, e.File)
}

// aboutFile says what is searched, for who has only the directory.
const aboutFile = "run.json"

// resultFile is the result of a run in tasks, in the form of a manifest.
const resultFile = "result.json"

type about struct {
	Note    string
	Limits  shardLimits `json:",omitzero"`
	Sources []string    `json:",omitempty"` // the files in transition.SourceDir

	// ConfiguredView says that the tasks use the configured VIEW of a model that has an extended one.
	ConfiguredView bool `json:",omitempty"`
}

// ReadShards returns the Options.Note with which the sharded run in dir was created. A worker that
// knows only the directory can use the note to rebuild the model. If dir holds no sharded run, the
// error is a [*NothingToResume].
func ReadShards(dir string) (note string, err error) {
	a, err := readSummary(runs.OS{}, dir)
	if errors.Is(err, fs.ErrNotExist) || err == nil && !a.sharded() {
		return "", &NothingToResume{dir}
	} else if err != nil {
		return "", err
	}
	if len(a.Sources) > 0 && !(shards.Folder{Disk: runs.OS{}, Dir: dir}).Planned() { // The copies may be incomplete.
		return "", &NothingToResume{dir}
	}
	return a.Note, nil
}

// shardSearch is all that is known of a search between two plans.
type shardSearch struct {
	Counts  expand.Counts
	Sizes   []uint64
	Total   expand.Tally
	Sealed  expand.Tally
	ByDepth []atDepth
	Claims  []savedDecision
	Sums    []sum.Sum
	Why     *savedReason // for which it ends
	Whole   bool
	Ending  bool // there are only paths to be found
	Cut     savedCut
	Backs   [][][]uint64 // of these what has been found, the last state first
	Nexts   []int        // and where the next of each is sought
	Began   time.Time
	Rates   [2]float64 // states a second, of one worker: expanded, merged

	Origin *origin       `json:",omitempty"`
	Worked time.Duration `json:",omitempty"` // time during which tasks were running
	Tasks  taskState
	Resume *shardSearch `json:",omitempty"` // the search just before a limit stopped it
}

// savedCut is in what a search came short of the whole.
type savedCut struct {
	Frontier uint64
	Reasons  []savedReason
}

// shardReport is what a task finds out of the search.
type shardReport struct {
	Tally    expand.Tally
	Finds    []savedFind
	Premises []bool
	Waivers  map[int]string `json:",omitempty"` // by property
	Sum      sum.Sum
	Least    [][]uint64 // by path that passes the level

	Asymmetry string `json:",omitempty"` // see origin

	// Only a search in FIFO order has these.
	First    *savedEvent       `json:",omitempty"`
	Values   distinct.Sketches `json:",omitempty"`
	Encoding *savedNotes       `json:",omitempty"`

	Start int64         `json:",omitempty"` // Unix time in nanoseconds
	Took  time.Duration `json:",omitempty"`
}

type (
	plan   = shards.Plan[shardSearch]
	report = shards.Report[shardReport]
)

// sharded implements Shards. It publishes plans and collects reports; see task_plans.go.
//
// Its files have one of two forms. A search in FIFO order identifies states by their fingerprints,
// and links each to its parent (task_fifo.go). Any other search stores whole packed states (task_packed.go).
type sharded struct {
	levelCounts
	dir    string
	folder shards.Folder
	inline ShardOptions
	local  bool            // one process performs all tasks; see disk_spill.go
	paths  []*partialTrace // once the search is over
	sums   []sum.Sum
	began  time.Time
	rates  [2]float64
	worked time.Duration
	resume *shardSearch

	state    taskState
	visitors *visitors
	packed   *packedFiles // nil for a search in FIFO order
}

// openSharded returns the run of a search in a directory.
func openSharded(s *search, dir string) *sharded {
	s.limitCaches()
	r := &sharded{levelCounts: levelCounts{s: s}, dir: dir}
	r.visitors = &visitors{memory: r.taskMemory(), aborted: &s.limits.Aborted}
	if s.inFIFOOrder() {
		r.folder, r.state.Format, r.rates[0] = shards.FIFOFolder(s.opt.diskOrOS(), dir, s.identity()), shards.RankedFormat, guessedVisitRate
	} else {
		r.packed = &packedFiles{packer: pack.ForMask(s.m.Mask())}
		r.folder = shards.PackedFolder(s.opt.diskOrOS(), dir, s.identity(), r.packed.packer.Words())
	}
	return r
}

// NewShardsSystem returns this process's handle on a sharded search of m in the shared directory
// dir. The coordinator and every worker call it with the same model and options.
//
// A sharded run is always breadth-first, and Options.Store must select the exact store. A sharded
// run of a TLA+ specification nevertheless identifies states by 128-bit fingerprints. Options.Dir
// and Options.Resume must not be set. A sharded run cannot check liveness properties.
func NewShardsSystem(m *transition.System, dir string, opt Options) (Shards, error) {
	if m.Sequential() && !m.Portable() {
		return nil, unshardable(m)
	}
	if opt.Dir != "" || cmp.Or(opt.Search, BreadthFirst) != BreadthFirst || cmp.Or(opt.Store, StoreExact) != StoreExact {
		return nil, errors.New("a sharded run requires breadth-first search, the exact store and its own directory")
	}
	opt.SumLayout = ""
	s, err := newSearch(systemOfTasks(m, opt, dir), opt)
	if err != nil {
		return nil, err
	}
	for _, d := range s.decisions {
		if d.Property.Kind.Temporal() {
			s.unlimitValues()
			return nil, &Unsupported{fmt.Sprintf("%s is a liveness property, which needs the complete state graph "+
				"on one machine; check it without sharding, or choose other properties", m.WholeName(d.Property))}
		}
	}
	return openSharded(s, dir), nil
}

// Close gives back what the search has of memory.
func (r *sharded) Close() {
	r.s.unlimitValues()
	r.forgetVisits()
}

// lock keeps others from planning; tasks are done without it.
func (r *sharded) lock() (unlock func(), err error) {
	if _, real := r.folder.Disk.(runs.OS); !real {
		return func() {}, nil
	}
	return lock(r.dir, r.s.opt.warn)
}

// Init implements Shards.
func (r *sharded) Init() error {
	disk := r.folder.Disk
	sources, err := r.s.sourceNames()
	if err != nil {
		return err
	}
	if err := disk.MkdirAll(r.dir); err != nil {
		return &CreateDirError{r.dir, err}
	}
	if err := r.admit(); err != nil {
		return err
	}
	unlock, err := r.lock()
	if err != nil {
		return err
	}
	defer unlock()
	if err := r.admit(); err != nil { // Another process may have finished first.
		return err
	}
	if earlier, err := readSummary(disk, r.dir); err == nil {
		if _, err := removeSources(disk, r.dir, earlier.Sources); err != nil {
			return err
		}
	}
	if err := runs.WriteManifest(disk, filepath.Join(r.dir, aboutFile), &about{Note: r.s.opt.Note, Sources: sources, ConfiguredView: r.s.m.HasExtendedView()}); err != nil {
		return err
	}
	if err := r.copySources(); err != nil {
		return fmt.Errorf("cannot copy the source files to the run directory: %w", err)
	}
	r.began = time.Now()
	p, err := r.begin(0)
	if err == nil {
		_, err = shards.Write(r.folder, p)
	}
	return err
}

// admit accepts a directory that is empty or holds only what an interrupted Init left.
func (r *sharded) admit() error {
	there, err := runs.Look(r.folder.Disk, r.dir)
	if err != nil {
		return fmt.Errorf("the run directory cannot be read: %w", err)
	}
	names := append(slices.DeleteFunc(there.Foreign, shards.FromInit), fileNames(there.Files)...)
	if there.Manifest {
		if m, err := readSummary(r.folder.Disk, r.dir); err != nil || !m.sharded() {
			names = append(names, aboutFile)
		} else {
			names = withoutSources(r.folder.Disk, r.dir, m.Sources, names)
		}
	}
	if there.Journal {
		names = append(names, runs.JournalDir)
	}
	if len(names) > 0 {
		return &UnrelatedFilesError{r.dir, names}
	}
	return nil
}

// saved returns the position of the search, for a plan.
func (r *sharded) saved() shardSearch {
	s, at := r.s, r.checkpoint()
	c := shardSearch{Counts: at.Counts, Sizes: at.Sizes, Total: at.Total, Sealed: at.Sealed, ByDepth: at.ByDepth, Claims: at.Claims, Origin: at.Origin,
		Sums: r.sums, Whole: s.record.Complete, Cut: savedCut{s.cut.Frontier, saveReasons(s.cut.Reasons)},
		Began: r.began, Rates: r.rates, Worked: r.worked, Resume: r.resume, Tasks: r.state}
	if why, halted := s.limits.Reason(); halted {
		c.Why = new(savedReason(reasonOf(why)))
	}
	for _, t := range r.paths {
		c.Backs, c.Nexts = append(c.Backs, t.back), append(c.Nexts, t.next)
	}
	return c
}

// restore is the inverse of saved.
func (r *sharded) restore(p *plan) error {
	s, c := r.s, &p.Search
	damaged := func(what string) error {
		return &runs.Damaged{Path: filepath.Join(r.dir, fmt.Sprintf("plan %d", p.Number)), What: what}
	}
	if differs := countsMismatch(c.Counts, s.counts()); differs != "" {
		return &runs.Foreign{Path: r.dir, What: differs}
	}
	if len(c.Claims) != len(s.decisions) || !s.total.Alike(&c.Total) || !s.total.Alike(&c.Sealed) || len(c.Sizes) == 0 && !c.Ending {
		return damaged(inconsistent)
	}
	if format := r.state.Format; c.Tasks.Format != format {
		return &runs.Foreign{Path: r.dir, What: fmt.Sprintf("its states have format %d, but this program reads format %d", c.Tasks.Format, format)}
	}
	r.state = c.Tasks
	r.forgetVisits()
	r.restoreCounts(&checkpoint{Sizes: c.Sizes, Total: c.Total, Sealed: c.Sealed, ByDepth: c.ByDepth, Claims: c.Claims, Origin: c.Origin})
	r.sums, r.began, r.rates, r.worked, r.resume, r.paths = c.Sums, c.Began, c.Rates, c.Worked, c.Resume, nil
	s.record.Complete, s.cut, s.open = c.Whole, Cut{}, s.roster()
	s.limits.Reset()
	if c.Why != nil {
		s.limits.Halt(c.Why.limit())
	}
	if !c.Ending {
		return nil
	}
	s.cut = restoreCut(c.Cut.Frontier, c.Cut.Reasons)
	r.paths, _ = s.partialTraces()
	if len(c.Backs) != len(r.paths) || len(c.Nexts) != len(r.paths) {
		return damaged("its traces do not match its properties")
	}
	for i, t := range r.paths {
		t.back, t.next = c.Backs[i], c.Nexts[i]
	}
	return nil
}

// latest is the plan that no other follows, and the search as it tells.
func (r *sharded) latest() (*plan, error) {
	p, err := shards.Latest[shardSearch](r.folder)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, &NothingToResume{r.dir}
	} else if err != nil {
		return nil, err
	}
	if failure, err := r.folder.Refused(wholeRun); err != nil {
		return nil, err
	} else if failure != nil {
		return nil, r.s.wrongEncoding(transition.ErrRecoding)
	}
	return p, r.restore(p)
}

// Stand implements Shards.
func (r *sharded) Stand() (*ShardStatus, error) {
	old, err := r.outdated()
	if err != nil {
		return nil, err
	}
	if old != nil && old.Work != shards.Ended { // Progress is not a verdict and needs no verification.
		st := r.stand(&plan{Number: old.Number, Work: old.Work, Level: old.Level, Tasks: make([]shards.Task, len(old.Tasks))}, func(int) bool { return true })
		st.States, st.Depth = totalStates(old.Search.Sizes), len(old.Search.Sizes)
		return st, nil
	}
	if old != nil {
		if err := r.lockAndMigrate(context.Background(), 0); err != nil {
			return nil, err
		}
	}
	p, err := r.latest()
	if err != nil {
		return nil, err
	}
	return r.stand(p, func(int) bool { return true }), nil
}

// stand tells of a plan, and the tasks of it that are meant.
func (r *sharded) stand(p *plan, meant func(task int) bool) *ShardStatus {
	st := &ShardStatus{Work: string(p.Work), Level: p.Level, States: r.distinct(), Depth: len(r.sizes)}
	if p.Work == shards.Ended {
		st.Ended, st.Result = true, filepath.Join(r.dir, resultFile)
		if r.resumable() {
			why, _ := r.s.limits.Reason()
			st.Stopped = reasonOf(why)
			st.Used, _ = r.usage()
		}
		return st
	}
	for i := range p.Tasks {
		if meant(i) {
			st.Tasks = append(st.Tasks, fmt.Sprintf("%d/%s/%d", p.Number, p.Work, i))
		}
	}
	return st
}
