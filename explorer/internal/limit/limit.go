// Package limit stops a search or a simulation at its limits.
//
// A search halts in up to three stages:
//   - Pause asks the workers to return between two states, so that the run can be saved.
//   - CheckOnly tells them to check the remaining states without expanding them.
//   - Aborted ends the evaluations in progress.
package limit

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"mc/internal/base/budget"
)

// Kind identifies a limit. Run directories store these numbers.
type Kind uint8

// The kinds of limit. The zero Kind stands for an error that ends the search.
const (
	Depth Kind = iota + 1
	States
	Time
	Memory
	Interrupt
	SystemMemory // the operating system refused an allocation
	ValueTable   // the table of an interpreted model's values has reached its fixed size
)

// Reason is a limit that was reached.
type Reason struct {
	Kind  Kind
	Limit uint64 // levels, states, nanoseconds or bytes
}

// Limits are the limits of a search. Zero means no limit.
type Limits struct {
	MaxDepth  int // the depth of an initial state is 1
	MaxStates uint64
	Timeout   time.Duration
	Memory    uint64 // bytes
}

// TooDeep reports whether a state at the given depth must not be expanded.
func (l *Limits) TooDeep(depth int) bool { return l.MaxDepth > 0 && depth >= l.MaxDepth }

// TooMany reports whether a number of states exceeds the limit.
func (l *Limits) TooMany(states uint64) bool { return l.MaxStates > 0 && states > l.MaxStates }

// TooLate reports whether a search that has worked for the given time must stop.
func (l *Limits) TooLate(worked time.Duration) bool { return l.Timeout > 0 && worked >= l.Timeout }

// At returns the Reason for reaching the limit of the given kind.
func (l *Limits) At(kind Kind) Reason {
	switch kind {
	case Depth:
		return Reason{kind, uint64(l.MaxDepth)}
	case States:
		return Reason{kind, l.MaxStates}
	case Time:
		return Reason{kind, uint64(l.Timeout)}
	case Memory:
		return Reason{kind, l.Memory}
	}
	return Reason{Kind: kind}
}

// Control tells the workers of one search when to stop. Its methods may be called concurrently.
type Control struct {
	Limits

	// PausesFirst makes a halt set Pause in place of CheckOnly. The search then saves
	// its position and sets CheckOnly itself.
	PausesFirst bool

	Pause, CheckOnly, Aborted atomic.Bool

	deadline time.Time
	mutex    sync.Mutex
	halted   bool
	reason   Reason
	grace    gracePeriod
}

// Halt ends the search for the given reason, unless it already has one.
func (c *Control) Halt(why Reason) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	if c.halted {
		return
	}
	c.halted, c.reason = true, why
	if c.PausesFirst {
		c.Pause.Store(true)
	} else {
		c.CheckOnly.Store(true)
	}
}

// HaltAt ends the search at its limit of the given kind.
func (c *Control) HaltAt(kind Kind) { c.Halt(c.At(kind)) }

// Abort ends the evaluations in progress. The search must have halted.
func (c *Control) Abort() {
	c.CheckOnly.Store(true)
	c.Aborted.Store(true)
}

// Reason returns why the search has halted.
func (c *Control) Reason() (why Reason, halted bool) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	return c.reason, c.halted
}

// Halted reports whether the search has halted.
func (c *Control) Halted() bool {
	_, halted := c.Reason()
	return halted
}

// BeginLevel lets the workers expand states again, unless the search has halted.
func (c *Control) BeginLevel() {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	c.CheckOnly.Store(c.halted)
}

// Reset forgets a halt, for a search that continues from a saved position.
func (c *Control) Reset() {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	c.halted = false
	c.CheckOnly.Store(false)
}

// HaltIfTooMany halts the search and reports true if it has more states than the limit allows.
func (c *Control) HaltIfTooMany(states uint64) bool {
	if !c.TooMany(states) {
		return false
	}
	c.HaltAt(States)
	return true
}

// HaltIfFull halts the search if it uses more than its share of the memory limit.
// A share of zero is unlimited.
func (c *Control) HaltIfFull(bytes, share uint64) {
	if share > 0 && bytes > share {
		c.HaltAt(Memory)
	}
}

// TimeLeft returns the time until the timeout of a search that Watch observes.
func (c *Control) TimeLeft() time.Duration { return time.Until(c.deadline) }

// Watching holds the arguments of Watch.
type Watching struct {
	// Spent is the part of the timeout that was used before the search began.
	Spent time.Duration
	// Grace, if set, returns the time from a timeout or an interrupt to Abort. A negative time never passes.
	Grace func() time.Duration
	// Tick, if set, is called once a second.
	Tick func(now time.Time)
}

// Watch halts the search when ctx ends or the time is up, until stop is called.
func (c *Control) Watch(ctx context.Context, w Watching) (stop func()) {
	c.deadline = time.Now().Add(c.Timeout - w.Spent)
	var timeout <-chan time.Time
	if c.Timeout > 0 {
		timeout = time.After(c.TimeLeft())
	}
	done, interrupted := make(chan struct{}), ctx.Done()
	halt := func(why Reason) {
		var grace time.Duration
		if w.Grace != nil {
			grace = w.Grace()
		}
		c.expire(why, grace)
	}
	var watcher sync.WaitGroup
	watcher.Go(func() {
		tick := time.NewTicker(time.Second)
		defer tick.Stop()
		for {
			select {
			case <-done:
				return
			case <-interrupted:
				interrupted = nil
				halt(ReasonFor(budget.Err(ctx)))
			case <-timeout:
				halt(c.At(Time))
			case now := <-tick.C:
				if w.Tick != nil {
					w.Tick(now)
				}
			}
		}
	})
	return func() {
		close(done)
		watcher.Wait()
		c.mutex.Lock()
		defer c.mutex.Unlock()
		c.cancelAbort()
	}
}

// ReasonFor converts a result of budget.Err, which reports a limit of the command's budget, or an interrupt.
func ReasonFor(err error) Reason {
	switch exceeded, ok := errors.AsType[*budget.Exceeded](err); {
	case !ok:
		return Reason{Kind: Interrupt}
	case exceeded.Time > 0:
		return Reason{Time, uint64(exceeded.Time)}
	default:
		return Reason{Memory, exceeded.Memory}
	}
}
