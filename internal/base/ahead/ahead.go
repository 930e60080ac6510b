// Package ahead runs independent work side by side, and returns the results that a sequential loop would.
//
// The caller adds tasks to a [Queue], and then runs its usual loop, in which it calls [Task.Result] or
// [Task.Discard]. Meanwhile, idle workers start the later tasks. A task may have a queue of its own.
// All queues of a command share the workers and the memory that [Within] has put into the context.
//
// A task that runs beside others has only a [Share] of the machine. If a limit stops it, the queue
// discards its result and runs it again alone. A task may therefore run twice or in vain, so it must
// return its results instead of storing them, and must print only through [InTurn].
package ahead

import (
	"context"
	"time"
)

// A Queue has the tasks of one loop. Only one goroutine may use a queue and its tasks.
// While some task is left, that goroutine should do costly work only in tasks.
type Queue[T any] struct {
	ctx   context.Context
	tasks []*task
}

// NewQueue returns an empty queue, which the caller must close. Without [Within], no task starts early.
func NewQueue[T any](ctx context.Context) *Queue[T] { return &Queue[T]{ctx: ctx} }

// A Task is work whose result may be needed later.
type Task[T any] struct {
	task
	result T
}

// Add appends a task. timeout is the limit that do applies to itself, or 0.
func (q *Queue[T]) Add(timeout time.Duration, do func(context.Context) T) *Task[T] {
	t := new(Task[T])
	t.task = task{ctx: q.ctx, parent: attemptOf(q.ctx), timeout: timeout, do: func(ctx context.Context) { t.result = do(ctx) }}
	q.tasks = append(q.tasks, &t.task)
	if t.parent != nil {
		t.parent.pool.add(&t.task)
	}
	return t
}

// Close discards the remaining tasks. The caller may add others afterwards.
func (q *Queue[T]) Close() {
	if parent := attemptOf(q.ctx); parent != nil {
		parent.pool.discard(q.tasks...)
	}
	q.tasks = nil
}

// Result waits for the task, or runs it if it has not started. The caller may call it once, unless it has discarded the task.
func (t *Task[T]) Result() (result T) {
	if t.parent == nil {
		t.do(t.ctx)
	} else {
		t.parent.pool.take(&t.task)
	}
	result, t.result = t.result, result
	return result
}

// Discard cancels the task, and waits until it has stopped. It does nothing after Result.
func (t *Task[T]) Discard() {
	if t.parent != nil {
		t.parent.pool.discard(&t.task)
	}
}

// HasStarted reports whether the task has started early.
func (t *Task[T]) HasStarted() bool {
	if t.parent == nil {
		return false
	}
	p := t.parent.pool
	p.mutex.Lock()
	defer p.mutex.Unlock()
	return t.latest != nil
}

// Do runs work at once as a task, so that it keeps to its share while the tasks of other queues run.
func Do[T any](ctx context.Context, do func(context.Context) T) T {
	return NewQueue[T](ctx).Add(0, do).Result()
}

// InTurn calls f when the outermost loop waits for the task of ctx, which may be at once or never.
func InTurn(ctx context.Context, f func()) {
	if a := attemptOf(ctx); a == nil || !a.postpone(f) {
		f()
	}
}

// IsEarly reports whether the loop that has added the task of ctx is still at an earlier one.
// Otherwise that loop is waiting, and the task may read its variables.
func IsEarly(ctx context.Context) bool {
	a := attemptOf(ctx)
	if a == nil {
		return false
	}
	a.pool.mutex.Lock()
	defer a.pool.mutex.Unlock()
	return !a.isAwaited
}
