package limit

// This file decides when a halted search is aborted.

import (
	"cmp"
	"time"
)

// gracePeriod is the time from a timeout or an interrupt to Abort. Control.mutex guards it.
type gracePeriod struct {
	cause  Reason        // zero until the time is up or the context ends
	began  time.Time     // when that happened
	length time.Duration // a negative period never ends
	final  time.Duration // replaces length during FinalCheck, and is otherwise zero
	timer  *time.Timer   // nil unless an abort is pending
}

// expire halts the search, and aborts it after a grace period.
func (c *Control) expire(why Reason, length time.Duration) {
	c.Halt(why)
	c.mutex.Lock()
	defer c.mutex.Unlock()
	g := &c.grace
	if !g.hasBegun() {
		g.cause, g.began, g.length = why, time.Now(), length
		c.abortAfter(cmp.Or(g.final, length))
	}
	if why.Kind == Interrupt {
		g.cause = why
		if g.final > 0 {
			c.Abort()
		}
	}
}

func (g *gracePeriod) hasBegun() bool { return g.cause != Reason{} }

// leftAt returns the rest of the period at some time, or a negative duration if it never ends.
func (g *gracePeriod) leftAt(t time.Time) time.Duration {
	return min(g.length, max(0, g.length-t.Sub(g.began)))
}

// abortAfter replaces the pending abort. A negative time never passes. The caller holds the mutex.
func (c *Control) abortAfter(grace time.Duration) {
	c.cancelAbort()
	if grace < 0 {
		return
	}
	var timer *time.Timer
	timer = time.AfterFunc(grace, func() {
		c.mutex.Lock()
		defer c.mutex.Unlock()
		if c.grace.timer == timer {
			c.Abort()
		}
	})
	c.grace.timer = timer
}

// cancelAbort cancels the pending abort, if there is one. The caller holds the mutex.
func (c *Control) cancelAbort() {
	if c.grace.timer != nil {
		c.grace.timer.Stop()
		c.grace.timer = nil
	}
}

// Overtime returns the time since the timeout or the interrupt, or zero if neither has happened.
func (c *Control) Overtime() time.Duration {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	if !c.grace.hasBegun() {
		return 0
	}
	return time.Since(c.grace.began)
}

// AbortCause returns why a search was aborted. Without a timeout or an interrupt, it ran out of memory.
func (c *Control) AbortCause() Reason {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	return cmp.Or(c.grace.cause, c.At(Memory))
}

// FinalCheck lets a halted search evaluate properties until end is called, even if it was aborted.
// After a timeout, the check may run for the given time. It suspends the grace period, because a
// liveness check may need the rest of it. An interrupt aborts the check at once.
// No worker may be running.
//
// The function end reports whether the check was aborted.
func (c *Control) FinalCheck(grace time.Duration) (end func() bool) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	g, began := &c.grace, time.Now()
	wasAborted := c.Aborted.Swap(g.cause.Kind == Interrupt)
	g.final = grace
	if g.hasBegun() {
		c.abortAfter(grace)
	}
	return func() bool {
		c.mutex.Lock()
		defer c.mutex.Unlock()
		g.final = 0
		if g.hasBegun() {
			c.abortAfter(g.leftAt(began))
		}
		return c.Aborted.Swap(wasAborted)
	}
}
