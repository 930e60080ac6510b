package budget

import (
	"context"
	"errors"
	"runtime"
	"testing"
	"testing/synctest"
	"time"
)

func TestTimeOfAnExplanation(t *testing.T) {
	for _, c := range []struct {
		limits Limits
		want   time.Duration
	}{
		{Limits{}, maxOptionalTime},
		{Limits{Time: time.Hour}, maxOptionalTime},
		{Limits{Time: 10 * time.Second, Spent: 4 * time.Second}, 3 * time.Second},
		{Limits{Time: time.Minute, Spent: time.Hour}, minOptionalTime},
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, stop := Start(t.Context(), c.limits)
			defer stop()
			began, before := time.Now(), Err(ctx)
			optional, stopOptional := StartOptional(ctx)
			defer stopOptional()
			<-optional.Done()
			if got := time.Since(began); got != c.want || !errors.Is(Err(optional), context.DeadlineExceeded) || Err(ctx) != before {
				t.Errorf("%+v: the explanation ended after %v with %v, want %v; the command has the error %v", c.limits, got, Err(optional), c.want, Err(ctx))
			}
		})
	}
}

func TestInterruptEndsAnExplanation(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	optional, stop := StartOptional(ctx)
	defer stop()
	if interrupt(); Err(optional) != context.Canceled {
		t.Errorf("the explanation has the error %v", Err(optional))
	}
}

func TestOnlyTheInnermostBudgetWatchesTheHeap(t *testing.T) {
	fill := func(ctx context.Context) {
		var kept [][]byte
		for ; ctx.Err() == nil; time.Sleep(time.Millisecond) {
			kept = append(kept, make([]byte, 1<<18))
		}
		if runtime.KeepAlive(kept); !errors.Is(Err(ctx), ErrMemory) {
			t.Errorf("the budget ended with %v", Err(ctx))
		}
	}
	ctx, stop := Start(t.Context(), Limits{Memory: 16 << 20})
	defer stop()
	optional, stopOptional := StartOptional(ctx)
	if fill(optional); ctx.Err() != nil {
		t.Errorf("the explanation ended the command: %v", Err(ctx))
	}
	if stopOptional(); From(optional).Context() != ctx {
		t.Error("a stopped budget does not refer to the enclosing one")
	}
	fill(ctx)
}
