// Package budget limits the time and the memory of a command.
//
// A context carries the budget, and ends when a limit is reached or when its parent ends, as it
// does after a signal. [Start] begins a budget for work that the verdict needs. [StartOptional]
// begins one for an explanation, whose end leaves the enclosing budget intact.
//
// Budgets nest. Every time limit applies, but only the innermost budgets watch the heap.
package budget

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"mc/internal/base/ahead"
)

// Limits are the limits of a budget. Zero keeps the limit of the enclosing budget.
type Limits struct {
	Time   time.Duration
	Spent  time.Duration // the part of Time that earlier work has used, such as loading
	Memory uint64        // bytes

	// Metered says that the work counts its own memory, as a search does. The budget
	// then applies Memory only to the budgets within it.
	Metered bool
}

// ErrMemory is the cause of every error that reports the memory limit.
var ErrMemory = errors.New("the memory limit was reached")

// TimedOut returns an error with the given message that matches context.DeadlineExceeded.
func TimedOut(format string, args ...any) error { return timeoutError(fmt.Sprintf(format, args...)) }

type timeoutError string

func (e timeoutError) Error() string { return string(e) }
func (timeoutError) Unwrap() error   { return context.DeadlineExceeded }

// Exceeded reports the limit that ended a budget. Exactly one field is set.
type Exceeded struct {
	Time   time.Duration
	Memory uint64
}

func (e *Exceeded) Error() string {
	if e.Time > 0 {
		return fmt.Sprintf("the time limit of %v was reached", e.Time)
	}
	return ErrMemory.Error()
}

// Unwrap returns context.DeadlineExceeded or ErrMemory.
func (e *Exceeded) Unwrap() error {
	if e.Time > 0 {
		return context.DeadlineExceeded
	}
	return ErrMemory
}

// Err is like ctx.Err, but it returns an *Exceeded if a limit ended ctx.
func Err(ctx context.Context) error {
	err := ctx.Err()
	if err == nil {
		return nil
	}
	if exceeded, ok := errors.AsType[*Exceeded](context.Cause(ctx)); ok {
		return exceeded
	}
	return err
}

// Budget lets a loaded model refer to the budget of its command. A nil Budget has no limits.
type Budget struct {
	ctx     context.Context
	cancel  context.CancelCauseFunc
	parent  *Budget
	memory  uint64
	inner   atomic.Int32 // the number of running budgets within this one
	stopped atomic.Bool
}

type contextKey struct{}

// From returns the budget that ctx carries, or nil.
func From(ctx context.Context) *Budget {
	b, _ := ctx.Value(contextKey{}).(*Budget)
	return b
}

// Context returns the context of b. After b has stopped, it returns that of the enclosing budget.
func (b *Budget) Context() context.Context {
	switch {
	case b == nil:
		return context.Background()
	case b.stopped.Load():
		return b.parent.Context()
	}
	return b.ctx
}

// Memory returns the memory limit of ctx in bytes, or 0 if it has none.
func Memory(ctx context.Context) uint64 {
	if b := From(ctx); b != nil {
		return b.memory
	}
	return 0
}

// Start begins a budget within that of ctx. The caller must call stop when the work is done.
func Start(ctx context.Context, l Limits) (_ context.Context, stop func()) {
	l.Memory = cmp.Or(l.Memory, Memory(ctx))
	var heap uint64
	switch {
	case l.Memory == 0, l.Metered:
	case ahead.ShareOf(ctx).IsWhole():
		heap = heapLimit(l.Memory)
	default:
		heap = heapLimit(ahead.HeapPart(l.Memory))
	}
	ctx, end := start(ctx, l, heap)
	if heap > 0 && l.Memory < minGrowth { // The program alone exceeds such a limit.
		From(ctx).cancel(&Exceeded{Memory: l.Memory})
	}
	restore := tuneCollector(l.Memory, heap)
	return ctx, func() {
		end()
		restore()
	}
}

// start begins a budget that ends if the live heap exceeds the given bytes, unless they are 0.
func start(ctx context.Context, l Limits, heap uint64) (_ context.Context, stop func()) {
	b := &Budget{parent: From(ctx), memory: l.Memory}
	ctx, cancel := context.WithCancelCause(context.WithValue(ctx, contextKey{}, b))
	stopTimer := func() {}
	if l.Time > 0 {
		ctx, stopTimer = context.WithTimeoutCause(ctx, l.Time-l.Spent, &Exceeded{Time: l.Time})
	}
	b.ctx, b.cancel = ctx, cancel
	if b.parent != nil {
		b.parent.inner.Add(1)
	}
	var watcher sync.WaitGroup
	if heap > 0 {
		watcher.Go(func() { b.watchHeap(heap) })
	}
	return ctx, func() {
		if b.stopped.Swap(true) {
			return
		}
		if errors.As(Err(ctx), new(*Exceeded)) {
			ahead.ShareOf(ctx).GiveUp()
		}
		cancel(nil)
		stopTimer()
		watcher.Wait()
		if b.parent != nil {
			b.parent.inner.Add(-1)
		}
	}
}
