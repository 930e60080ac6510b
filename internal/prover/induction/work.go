package induction

// This file limits the work of a bounded proof by a count, so that it ends alike on every machine.

import (
	"context"
	"errors"
	"math"
)

var errWork = errors.New("the search for further failures reached its limit on work")

// The costs of other work, in assignments of the solver.
const (
	encodingCost = 4
	variableCost = 8
)

// A meter counts the work of a single goroutine, and cancels a context at the limit. A nil meter has no limit.
type meter struct {
	spent, limit int64
	cancel       context.CancelCauseFunc
}

type meterKey struct{}

// withMeter returns a context that carries a new meter.
func withMeter(ctx context.Context, limit int64) (context.Context, *meter) {
	m := &meter{limit: limit}
	ctx, m.cancel = context.WithCancelCause(ctx)
	return context.WithValue(ctx, meterKey{}, m), m
}

func meterOf(ctx context.Context) *meter {
	m, _ := ctx.Value(meterKey{}).(*meter)
	return m
}

func (m *meter) spend(work int64) {
	if m == nil {
		return
	}
	if m.spent += work; m.spent > m.limit {
		m.cancel(errWork)
	}
}

// remaining returns a positive limit for a part that counts its own work.
func (m *meter) remaining() int64 {
	if m == nil {
		return math.MaxInt64
	}
	return max(1, m.limit-m.spent)
}
