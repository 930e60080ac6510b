package transition

// A WalkVisitor receives each walk of a simulation that no violation ends, on the goroutine
// of its worker. An error ends the simulation.
type WalkVisitor func(sys *System, walk uint64, path *Path) error
