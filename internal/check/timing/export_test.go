package timing

import (
	"context"

	"mc/model/transition"
)

// RunAbstract is RunReduced, except that even a small search uses the abstraction.
func (s Search) RunAbstract(ctx context.Context, sys *transition.System) (Result, error) {
	return s.runReduced(ctx, sys, 0)
}
