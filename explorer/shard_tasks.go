package explorer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"time"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/shards"
	"mc/model/transition"
)

// Do implements Shards.
func (r *sharded) Do(ctx context.Context, task string) error {
	a, err := r.attempt(task)
	if err != nil {
		return err
	}
	if is, err := r.past(a); is || err != nil {
		return err
	}
	p, err := shards.Read[shardSearch](r.folder, a.Plan)
	var foreign *RunMismatchError
	if errors.As(err, &foreign) {
		var old *planSummary
		if old, err = r.outdated(); err != nil {
			return err
		} else if old != nil {
			// One more level includes this task's work, so the run advances even
			// if the planner and the workers keep using different builds.
			return r.lockAndMigrate(ctx, 1)
		}
		if is, err := r.past(a); is || err != nil {
			return err
		}
		p, err = shards.Read[shardSearch](r.folder, a.Plan)
	}
	if errors.Is(err, fs.ErrNotExist) {
		return &TaskNotReadyError{r.dir, task}
	} else if err != nil {
		return err
	}
	if a.Task >= len(p.Tasks) {
		return fmt.Errorf("plan %d has %d tasks, and %s is not one of them", a.Plan, len(p.Tasks), task)
	}
	if err := r.restore(p); err != nil {
		return err
	}
	made, err := r.performUntil(ctx, p, a.Task)
	if errors.Is(err, transition.ErrRecoding) {
		return r.condemn(err)
	}
	if err == nil {
		err = shards.Publish(r.folder, made)
	}
	if err != nil {
		if is, _ := r.past(a); is { // its files may be gone
			return nil
		}
	}
	return err
}

// attempt reads the name of a task.
func (r *sharded) attempt(task string) (a shards.Attempt, err error) {
	var work string
	if _, err := fmt.Sscanf(strings.ReplaceAll(task, "/", " "), "%d %s %d", &a.Plan, &work, &a.Task); err != nil || a.Plan < 1 || a.Task < 0 {
		return a, fmt.Errorf("%q is not a task name; use a name from the plan, such as 12/merge/3", task)
	}
	return a, nil
}

// past tells whether a task is done, or its plan is past.
func (r *sharded) past(a shards.Attempt) (bool, error) {
	if done, err := r.folder.Done(a); done || err != nil {
		return done, err
	}
	return r.folder.Followed(a.Plan)
}

// Refuse implements Shards.
func (r *sharded) Refuse(task string, code int, text string) error {
	a, err := r.attempt(task)
	if err != nil {
		return err
	}
	return r.folder.Refuse(shards.Failure{Attempt: a, Code: code, Text: text})
}

// wholeRun stands for every task of a run. No plan has its number.
var wholeRun = shards.Attempt{}

// condemn records that compiled code has disagreed with the evaluator, and returns that error.
// The levels of the run may lack states, so no process may continue it.
func (r *sharded) condemn(cause error) error {
	if r.local { // The search removes its own files.
		return cause
	}
	return errors.Join(cause, r.folder.Refuse(shards.Failure{Attempt: wholeRun, Text: cause.Error()}))
}

// performUntil is perform, but it abandons the task of an interpreted model when ctx ends.
// Such a model can take arbitrarily long for one state.
func (r *sharded) performUntil(ctx context.Context, p *plan, i int) (*report, error) {
	if r.s.m.SetInterrupt == nil {
		return r.perform(p, i)
	}
	aborted := make(chan struct{})
	stop := context.AfterFunc(ctx, func() {
		r.s.limits.Aborted.Store(true)
		close(aborted)
	})
	made, err := r.perform(p, i)
	if stop() {
		return made, err
	}
	<-aborted
	r.s.limits.Aborted.Store(false)
	return nil, ctx.Err()
}

// perform does a task of a plan.
func (r *sharded) perform(p *plan, i int) (made *report, err error) {
	began := time.Now()
	switch {
	case p.Work == shards.Merge:
		made, err = r.merge(p, i)
	case p.Work == shards.Seek && r.packed != nil:
		made, err = r.seekPredecessors(p, i)
	case p.Work == shards.Seek:
		made, err = r.followLinks(p)
	default:
		made, err = r.visit(p, i)
	}
	if err == nil {
		made.Search.Start, made.Search.Took = began.UnixNano(), max(1, time.Since(began))
		made.Seconds = time.Since(began).Seconds() * float64(r.s.opt.Workers)
	}
	return made, err
}

// visit performs a task that checks a part of the last level, and expands it unless the work is
// shards.Judge. At level 0, it generates the initial states.
func (r *sharded) visit(p *plan, i int) (*report, error) {
	if r.packed != nil {
		return r.visitPacked(p, i)
	}
	return r.visitInOrder(p, i)
}

// merge does a task of a merge.
func (r *sharded) merge(p *plan, i int) (*report, error) {
	o := shards.MergeOptions{Rules: len(r.s.m.Rules), Workers: r.s.opt.Workers, Memory: r.visitors.mergeBytes()}
	var adders []*adder
	for r.s.opt.Sums && r.packed != nil && len(adders) < o.Workers { // In FIFO order, only a visit can add up the states.
		a, err := r.s.newAdder(r.packed.packer)
		if err != nil {
			return nil, err
		}
		adders, o.Each = append(adders, a), append(o.Each, a.add)
	}
	a := shards.Attempt{Plan: p.Number, Task: i}
	m, err := r.folder.Merge(a, &p.Tasks[i], p.Candidates, p.Segments, o)
	if err != nil {
		return nil, err
	}
	made := &report{Attempt: a, Parts: m.Parts, Created: m.Created, States: m.Read}
	made.Search.Sum = takeSums(adders)
	return made, nil
}

// memory returns the bytes that a task may use.
func (r *sharded) memory() uint64 { return cmp.Or(r.s.limits.Memory, 1<<30) }

// taskMemory returns the memory that the original model and the evaluators of its copy leave to the tasks.
func (r *sharded) taskMemory() uint64 {
	const copyBytes = 8 << 20
	if !r.s.inFIFOOrder() {
		return r.memory()
	}
	return r.memory() - min(r.memory()/3*2, r.s.valueBytes()+copyBytes)
}

// newReport begins the report of a visit whose workers have finished.
func (s *search) newReport(a shards.Attempt, states uint64) *report {
	made := &report{Attempt: a, States: states}
	made.Search.Tally.Init(len(s.m.Rules), len(s.m.Budgets), len(s.decisions), s.counts())
	made.Search.Finds = make([]savedFind, len(s.decisions))
	made.Search.Asymmetry = s.opt.audit.Failure()
	waivers := map[int]string{}
	for i, d := range s.decisions {
		made.Search.Premises = append(made.Search.Premises, d.Premise.Load())
		if reason := d.Waiver(); reason != "" {
			waivers[i], made.Search.Waivers = reason, waivers
		}
	}
	return made
}

// add adds the counts and the finds of one worker.
func (r *shardReport) add(counts *expand.Tally, finds []expand.Find) {
	r.Tally.Add(counts)
	for i := range finds {
		best := r.Finds[i].restored()
		best.Merge(&finds[i])
		r.Finds[i] = savedOf(best)
	}
}
