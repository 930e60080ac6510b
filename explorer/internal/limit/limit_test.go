package limit

import (
	"context"
	"runtime"
	"testing"
	"time"
)

func TestBoundaries(t *testing.T) {
	l, none := &Limits{MaxDepth: 3, MaxStates: 10, Timeout: time.Second}, new(Limits)
	if l.TooDeep(2) || !l.TooDeep(3) || l.TooMany(10) || !l.TooMany(11) || l.TooLate(time.Second-1) || !l.TooLate(time.Second) {
		t.Errorf("%+v applies at the wrong value", l)
	}
	if none.TooDeep(1<<30) || none.TooMany(1<<60) || none.TooLate(time.Hour) {
		t.Error("a limit of zero applies")
	}
}

func TestTheFirstReasonCounts(t *testing.T) {
	c := &Control{Limits: Limits{MaxStates: 10, Memory: 100}, PausesFirst: true}
	if c.HaltIfFull(50, 50); c.HaltIfTooMany(10) || c.Halted() {
		t.Fatal("the search halted within its limits")
	}
	c.HaltIfFull(51, 50)
	c.HaltIfTooMany(11)
	if why, _ := c.Reason(); why != (Reason{Memory, 100}) || !c.Pause.Load() || c.CheckOnly.Load() {
		t.Errorf("reason %v, pause %t, check only %t", why, c.Pause.Load(), c.CheckOnly.Load())
	}
	if c.BeginLevel(); !c.CheckOnly.Load() {
		t.Error("a halted search expands its next level")
	}
	if c.Reset(); c.Halted() || c.CheckOnly.Load() {
		t.Error("Reset kept the halt")
	}
}

func TestWatch(t *testing.T) {
	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	for want, ctx := range map[Kind]context.Context{Interrupt: cancelled, Time: t.Context()} {
		c, w := &Control{Limits: Limits{Timeout: time.Hour}}, Watching{}
		if want == Time {
			w.Spent = time.Hour
		}
		stop := c.Watch(ctx, w)
		for !c.Aborted.Load() {
			runtime.Gosched()
		}
		stop()
		if why, _ := c.Reason(); why != c.At(want) {
			t.Errorf("reason %v, want %v", why, c.At(want))
		}
	}
}
