package cli

// This file has the flags that select what mc show and mc replay print of a trace.

import (
	"context"
	"errors"
	"fmt"

	"mc/internal/check/load"
	"mc/internal/check/replay"
	"mc/internal/cli/exit"
	"mc/internal/cli/suggest"
	"mc/internal/tla"
	"mc/model/predicate"
	"mc/model/view/stateview"
	"mc/traces"
)

// watchFlag adds columns to the table of a trace.
type watchFlag struct {
	Watch []string `sep:"none" placeholder:"EXPRESSION" help:"Add a column with the value of this expression after each step. Write a term or a predicate (see mc list terms), or a TLA+ expression for a TLA+ trace. Repeatable."`
}

// watches evaluates the expressions on the named trace, and on its comparison if that is not nil.
func (w watchFlag) watches(ctx context.Context, loader *load.Loader, name string, f *traces.File, c *traces.Comparison) ([]stateview.Watch, error) {
	watches, err := replay.Watch(ctx, loader, f, c, w.Watch)
	switch {
	case errors.As(err, new(*predicate.Problem)):
		return nil, withTermsHint(fmt.Errorf("--watch: %w", err))
	case errors.As(err, new(*tla.Error)):
		return nil, withVariablesHint(err, name)
	}
	return watches, exit.Trace(name, err)
}

// withVariablesHint adds a hint to a semantic error in a watched expression, such as a term of a Go model.
// It returns any other error unchanged.
func withVariablesHint(err error, trace string) error {
	if e, ok := errors.AsType[*tla.Error](err); !ok || e.Kind != tla.SemanticError || e.File != stateview.Origin {
		return err
	}
	return fmt.Errorf("%w\nA TLA+ trace takes TLA+ expressions, not terms. List its variables: %s",
		err, suggest.Command("show", trace, "--variables"))
}

// withTermsHint makes a mistake in a term a usage error. It returns any other error unchanged.
func withTermsHint(err error) error {
	switch problem, ok := errors.AsType[*predicate.Problem](err); {
	case !ok:
		return err
	case problem.Unknown:
		return exit.Usage("%v\nList the terms: %s", err, suggest.Command("list", "terms"))
	}
	return exit.Usage("%v", err)
}

// checkWindow validates --from and --until for a trace that ends with step last. An until of 0 is always valid.
func checkWindow(from, until, last int) error {
	steps := fmt.Sprintf("steps 1 to %d", last)
	if last == 0 {
		steps = "only its initial state"
	}
	switch {
	case from < 0 || from > last:
		return exit.Usage("--from %d: the trace has %s", from, steps)
	case until < 0 || until > last:
		return exit.Usage("--until %d: the trace has %s", until, steps)
	case until > 0 && from > until:
		return exit.Usage("--from %d is after --until %d; swap them", from, until)
	}
	return nil
}
