package ahead

// This file starts, awaits and repeats the tasks.

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// A task runs beside others for at most one part in timeParts of its time limit.
// Sharing therefore never makes it reach that limit, and a second attempt adds little to the time.
const timeParts = 16

// A pool has the tasks of all queues of a command. Its mutex also guards the tasks and their attempts.
type pool struct {
	workers int
	memory  uint64 // for each slot; 0 if there is no limit

	mutex   sync.Mutex
	changed sync.Cond // an attempt has ended
	slots   int       // the number of tasks that may run at a time
	busy    int       // the goroutines that are not waiting for a task, including that of the command
	claimed int       // the workers that the due task wants
	tasks   []*task   // those that are neither taken nor discarded, oldest first
	alone   *attempt  // if set, only the tasks within this attempt may start
}

type task struct {
	ctx     context.Context
	parent  *attempt // has added the task
	timeout time.Duration
	do      func(context.Context)
	latest  *attempt // nil until the task starts, and after it has made way for another one
}

// An attempt is one run of a task. The root, which has no parent, stands for the command.
type attempt struct {
	pool     *pool
	parent   *attempt
	cancel   context.CancelFunc
	isShared bool // other tasks may run at the same time

	isAwaited bool     // the parent waits for the result
	postponed []func() // by InTurn

	hasGivenUp, isOver atomic.Bool
}

type contextKey struct{}

func attemptOf(ctx context.Context) *attempt {
	a, _ := ctx.Value(contextKey{}).(*attempt)
	return a
}

// firstEarly returns the innermost attempt around a for which its parent does not wait, or nil.
func (a *attempt) firstEarly() *attempt {
	for a != nil && a.isAwaited {
		a = a.parent
	}
	return a
}

func (a *attempt) isWithin(outer *attempt) bool {
	for a != nil && a != outer {
		a = a.parent
	}
	return a == outer
}

// postpone keeps f for later, and reports true, unless the attempt is due.
func (a *attempt) postpone(f func()) bool {
	a.pool.mutex.Lock()
	defer a.pool.mutex.Unlock()
	early := a.firstEarly()
	if early != nil {
		early.postponed = append(early.postponed, f)
	}
	return early != nil
}

func (a *attempt) giveUp() {
	a.hasGivenUp.Store(true)
	a.cancel()
}

func (p *pool) add(t *task) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.tasks = append(p.tasks, t)
}

// remove reports whether the pool had the task.
func (p *pool) remove(t *task) bool {
	i := slices.Index(p.tasks, t)
	if i >= 0 {
		p.tasks = slices.Delete(p.tasks, i, i+1)
	}
	return i >= 0
}

// begin returns a new attempt of a task, and the function that runs it. The caller must release the lock for that call.
func (p *pool) begin(t *task, isShared bool) (_ *attempt, run func()) {
	a := &attempt{pool: p, parent: t.parent, isShared: isShared}
	// A result may refer to the context, so the end of the attempt does not cancel it.
	ctx, cancel := context.WithCancel(context.WithValue(t.ctx, contextKey{}, a))
	a.cancel, t.latest = cancel, a
	return a, func() {
		if limit, isLimited := t.timeLeft(); isLimited && isShared {
			defer time.AfterFunc(limit/timeParts, a.giveUp).Stop()
		}
		t.do(ctx)
	}
}

// timeLeft returns the task's own time limit, or the time until the deadline of its context if that is less.
func (t *task) timeLeft() (_ time.Duration, isLimited bool) {
	if deadline, ok := t.ctx.Deadline(); ok && (t.timeout == 0 || time.Until(deadline) < t.timeout) {
		return time.Until(deadline), true
	}
	return t.timeout, t.timeout > 0
}

// hasRoom reports whether another task may start. The workers that the due task has claimed stay free.
func (p *pool) hasRoom() bool {
	return p.busy < p.slots && (p.claimed <= 1 || p.busy-1+p.claimed < p.workers)
}

// startEarly gives the free slots to the oldest tasks.
func (p *pool) startEarly() {
	for _, t := range p.tasks {
		if !p.hasRoom() {
			return
		}
		if t.latest != nil || t.ctx.Err() != nil || !t.parent.isWithin(p.alone) {
			continue
		}
		a, run := p.begin(t, true)
		p.busy++
		go func() {
			defer p.endEarly(a)
			run()
		}()
	}
}

func (p *pool) endEarly(a *attempt) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	a.isOver.Store(true)
	p.changed.Broadcast()
	if !a.isAwaited { // Otherwise the parent takes over the slot.
		p.busy--
		p.startEarly()
	}
}

// take completes a task in its turn.
func (p *pool) take(t *task) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.remove(t)
	if t.parent.firstEarly() == nil {
		p.claimed = 0
	}
	if t.latest == nil {
		hasSiblings := slices.ContainsFunc(p.tasks, func(other *task) bool { return other.parent == t.parent })
		p.runHere(p.begin(t, t.parent.isShared || hasSiblings && p.slots > 1))
	} else {
		p.await(t.latest)
	}
	switch {
	case !t.latest.hasGivenUp.Load():
	case t.parent.isShared:
		t.parent.giveUp()
	default:
		p.runAlone(t)
	}
}

// runHere runs an attempt in the slot of its parent.
func (p *pool) runHere(a *attempt, run func()) {
	a.isAwaited = true
	p.startEarly()
	p.unlocked(run)
	a.isOver.Store(true)
}

// await waits for an attempt that has started early.
func (p *pool) await(a *attempt) {
	for len(a.postponed) > 0 && !a.hasGivenUp.Load() {
		f := a.postponed[0]
		a.postponed = a.postponed[1:]
		if outer := a.parent.firstEarly(); outer != nil {
			outer.postponed = append(outer.postponed, f)
		} else {
			p.unlocked(f)
		}
	}
	if a.isAwaited = true; !a.isOver.Load() {
		p.busy--
		p.startEarly()
		p.waitFor(a)
	}
}

// runAlone repeats a task whose parent has the whole machine. The other running tasks start again afterwards.
func (p *pool) runAlone(t *task) {
	a, run := p.begin(t, false)
	outer := p.alone
	p.alone = a
	defer func() { p.alone = outer }()
	var stopped []*task
	for _, other := range p.tasks {
		if other.parent == t.parent && other.latest != nil && !other.latest.isOver.Load() {
			other.latest.cancel()
			stopped = append(stopped, other)
		}
	}
	for _, other := range stopped {
		p.waitFor(other.latest)
		other.latest = nil
	}
	if _, hasDeadline := t.ctx.Deadline(); hasDeadline { // Each failed attempt would take time from all later tasks.
		p.slots = 1
	}
	p.runHere(a, run)
}

func (p *pool) discard(tasks ...*task) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	var started []*attempt
	for _, t := range tasks {
		if p.remove(t) && t.latest != nil {
			t.latest.cancel()
			started = append(started, t.latest)
		}
	}
	for _, a := range started {
		p.waitFor(a)
	}
}

func (p *pool) waitFor(a *attempt) {
	for !a.isOver.Load() {
		p.changed.Wait()
	}
}

func (p *pool) unlocked(f func()) {
	p.mutex.Unlock()
	defer p.mutex.Lock()
	f()
}
