package limit

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

func TestFinalCheckSuspendsTheGracePeriod(t *testing.T) {
	for _, grace := range []time.Duration{-1, time.Second, 4 * time.Second} {
		synctest.Test(t, func(t *testing.T) {
			c := &Control{Limits: Limits{Timeout: time.Second}}
			defer c.Watch(t.Context(), Watching{Grace: func() time.Duration { return grace }})()
			wantAborted := func(after time.Duration, want bool) {
				t.Helper()
				time.Sleep(after)
				if c.Aborted.Load() != want {
					t.Errorf("with a grace period of %v, Aborted is not %v", grace, want)
				}
			}
			wantAborted(3*time.Second, grace == time.Second)
			end := c.FinalCheck(10 * time.Second)
			wantAborted(9*time.Second, false)
			wantAborted(2*time.Second, true)
			if cause := c.AbortCause(); !end() || cause.Kind != Time {
				t.Errorf("the check was aborted by %v", cause)
			}
			wantAborted(time.Second, grace == time.Second)
			wantAborted(2*time.Second, grace >= 0)
		})
	}
}

func TestInterruptAbortsTheFinalCheck(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, interrupt := context.WithCancel(t.Context())
		c := new(Control)
		defer c.Watch(ctx, Watching{Grace: func() time.Duration { return -1 }})()
		c.HaltAt(Memory)
		end := c.FinalCheck(time.Second)
		if time.Sleep(time.Minute); c.Aborted.Load() {
			t.Error("the check was aborted without a timeout")
		}
		interrupt()
		synctest.Wait()
		if cause := c.AbortCause(); !end() || cause.Kind != Interrupt {
			t.Errorf("the check was aborted by %v", cause)
		}
	})
}
