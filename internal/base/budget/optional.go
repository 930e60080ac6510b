package budget

// This file limits explanations, which mc can omit without changing a verdict.

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// The time for one explanation. The minimum lets mc explain what a search found before it was stopped.
const minOptionalTime, maxOptionalTime = time.Second, 20 * time.Second

// StartOptional begins the budget of an explanation. It gets half of the time and the memory that
// ctx has left, so that the command can continue without it. It gets a minimum even if ctx has ended.
func StartOptional(ctx context.Context) (_ context.Context, stop func()) {
	l := Limits{Time: maxOptionalTime, Memory: Memory(ctx)}
	if deadline, ok := ctx.Deadline(); ok {
		l.Time = min(l.Time, (time.Until(deadline) / 2).Truncate(time.Second))
	}
	if ctx.Err() != nil || l.Time < minOptionalTime {
		ctx, l.Time = context.WithoutCancel(ctx), minOptionalTime
	}
	var heap uint64
	if l.Memory > 0 {
		used := HeapBytes()
		heap = max((used+heapWithin(l.Memory))/2, used+2*minGrowth)
	}
	return start(ctx, l, heap)
}

// Omission says why an explanation was omitted, in a clause that can follow "because".
// The error is the result of Err for the explanation's context.
func Omission(err error) string {
	switch exceeded, ok := errors.AsType[*Exceeded](err); {
	case !ok:
		return "the command was interrupted"
	case exceeded.Time > 0:
		return fmt.Sprintf("the evaluation takes more than the %v that an explanation may use", exceeded.Time)
	}
	return "the evaluation needs more memory than the memory limit leaves"
}
