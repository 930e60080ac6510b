package core

import "context"

// A WalkVisitor receives each walk of a simulation that no violation ends, on the goroutine
// of its worker. An error ends the simulation.
type WalkVisitor func(sys *System, walk uint64, path *Path) error

type walkVisitorKey struct{}

// WithWalkVisitor returns a context under which a simulation passes its walks to visit.
// The context carries it so that the public options of a simulation need no field for it.
func WithWalkVisitor(ctx context.Context, visit WalkVisitor) context.Context {
	return context.WithValue(ctx, walkVisitorKey{}, visit)
}

// WalkVisitorOf returns the visitor of a context, or nil.
func WalkVisitorOf(ctx context.Context) WalkVisitor {
	visit, _ := ctx.Value(walkVisitorKey{}).(WalkVisitor)
	return visit
}
