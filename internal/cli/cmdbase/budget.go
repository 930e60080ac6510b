package cmdbase

// This file starts the budget of a command, and reports its end.

import (
	"cmp"
	"context"
	"errors"
	"os"
	"os/signal"
	"syscall"
	"time"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/cli/exit"
	"mc/internal/cli/flagtype"
	"mc/internal/report"
	"mc/internal/report/judge"
)

// StartBudget returns a context that ends at the limits, or on SIGINT or SIGTERM.
// A second signal ends the process at once.
func StartBudget(l budget.Limits) (context.Context, context.CancelFunc) {
	signaled, stopSignals := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(signaled, stopSignals)
	ctx, stop := budget.Start(signaled, withDefaultMemory(l))
	return ctx, func() {
		stop()
		stopSignals()
	}
}

// StartTestBudget is like StartBudget, but lets a signal end the whole test binary.
func StartTestBudget(l budget.Limits) (context.Context, context.CancelFunc) {
	return budget.Start(context.Background(), withDefaultMemory(l))
}

func withDefaultMemory(l budget.Limits) budget.Limits {
	l.Memory = cmp.Or(l.Memory, explorer.DefaultMemory().Bytes)
	return l
}

// Interruptible is StartBudget for a command that has no memory limit of its own.
func Interruptible() (context.Context, context.CancelFunc) {
	return StartBudget(budget.Limits{Metered: true})
}

// LimitFlags are limits that apply to a command as a whole.
type LimitFlags struct {
	Timeout flagtype.Span `placeholder:"D" help:"Time limit, such as 60s."`
	Memory  report.Size   `placeholder:"SIZE" help:"Memory limit, such as 4GiB. Default: up to 75% of the available memory."`
}

// Search returns the limits for a load.Request.
func (f LimitFlags) Search() explorer.Options {
	return explorer.Options{Timeout: time.Duration(f.Timeout), Memory: uint64(f.Memory)}
}

// WithinLimits calls work under a budget. If work fails after the budget has ended, the error names the limit.
func (f LimitFlags) WithinLimits(work func(context.Context) error) error {
	if f.Timeout < 0 {
		return exit.Usage("--timeout must not be negative")
	}
	ctx, stop := StartBudget(budget.Limits{Time: time.Duration(f.Timeout), Memory: uint64(f.Memory)})
	defer stop()
	err := work(ctx)
	switch stopped := budget.Err(ctx); {
	case err == nil, stopped == nil, exit.IsIO(err), errors.As(err, new(exit.Status)):
		return err
	case stopped == context.Canceled:
		return exit.WithCode(errors.New("interrupted"), judge.Interrupted)
	default:
		return exit.AddHint(stopped)
	}
}
