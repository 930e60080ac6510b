package conclude

import "context"

type auxiliaryKey struct{}

// Auxiliary returns a context for searches that only serve another check, such as the search
// for a cycle in a random walk. They do not evaluate postconditions, which can have effects.
func Auxiliary(ctx context.Context) context.Context {
	return context.WithValue(ctx, auxiliaryKey{}, true)
}

// IsAuxiliary reports whether ctx derives from a result of [Auxiliary].
func IsAuxiliary(ctx context.Context) bool { return ctx.Value(auxiliaryKey{}) != nil }
