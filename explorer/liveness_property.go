package explorer

import (
	"cmp"
	"fmt"
	"slices"

	"mc/explorer/internal/fair"
	"mc/explorer/internal/graph"
	"mc/model"
	"mc/model/transition"
)

// claim is a claim about runs while it is decided on a labelled graph.
type claim struct {
	s     *search
	g     *graph.Graph
	i     int // its place among those that the graph is labelled for
	fate  *fate
	asked fair.Demands // of a run that breaks it
	group *group
}

// decide finds a fair run that breaks the claim; or one that only waits for what
// a budget or the constraint forbids; or that there are none. A run that breaks it
// also does so if what is forbidden does not count as enabled, so that is asked
// first: mostly there is none.
func (c *claim) decide() error {
	lenient := graph.View{Graph: c.g}
	if cannot, err := c.cannot(); cannot || err != nil {
		return cmp.Or(err, c.empty())
	}
	starts, err := c.g.Starts()
	if err != nil {
		return modelError(err)
	}
	way, region := c.ways(lenient, starts)
	among := c.group.survey(c.g).Among(c.asked, region)
	may, err := c.cores(lenient, among)
	switch {
	case err != nil:
		return err
	case may.Count == 0:
		return c.empty()
	}
	strict, cores := graph.View{Graph: c.g, Strict: true}, may
	if c.g.Waits(c.asked.Weak | c.asked.Strong) {
		cores, err = c.cores(strict, func(s uint32) bool { _, is := may.Of(s); return is })
	}
	switch {
	case err != nil:
		return err
	case cores.Count > 0:
		c.fate.broken, err = c.run(strict, cores, way, true)
		return err
	}
	return c.excuse(lenient, may, way)
}

// cannot reports that no component of the graph has a run that breaks the claim.
func (c *claim) cannot() (bool, error) {
	some, known := c.group.survey(c.g).Fair(c.asked)
	if c.g.Stopped() {
		return false, graph.ErrStopped
	}
	return known && !some, nil
}

// cores are the sets of states in which runs that break the claim go on.
func (c *claim) cores(v graph.View, region fair.Region) (*fair.Cores, error) {
	cores := fair.Decide(v, c.asked, region)
	if c.g.Stopped() {
		return nil, graph.ErrStopped
	}
	return cores, nil
}

// ways says where runs that break the claim come from, and where they go on.
func (c *claim) ways(v graph.View, starts []uint32) (*fair.Approach, fair.Region) {
	way := &fair.Approach{Starts: starts}
	without := func(s uint32) bool {
		if !c.g.Expanded(s) {
			return false
		}
		_, to := c.g.In(c.i, s)
		return !to
	}
	switch c.fate.p.Kind {
	case model.Eventually:
		way.Keep = without
		return way, way.Within(v)
	case model.AlwaysEventually:
		return way, without
	case model.LeadsTo:
		way.Keep, way.Waits = without, c.waits
		return way, way.Within(v)
	}
	return way, c.g.Expanded
}

// waits reports whether a run that comes to a state begins to wait there.
func (c *claim) waits(s uint32) bool {
	if !c.g.Expanded(s) {
		return false
	}
	from, to := c.g.In(c.i, s)
	return from && !to
}

// excuse is a run that would break the claim if it did not count as enabled what a
// budget or the constraint forbids.
func (c *claim) excuse(v graph.View, cores *fair.Cores, way *fair.Approach) error {
	run, err := c.run(v, cores, way, false)
	if err != nil {
		return err
	}
	e := &Excuse[transition.State]{Sets: cores.Count, RunResult: *run}
	var by model.Budgets
	for s := range v.Len() {
		if _, is := cores.Of(s); is {
			budgets, constraint := c.g.Forbidden(s, c.asked.Weak|c.asked.Strong)
			by, e.Constraint = by|budgets, e.Constraint || constraint
		}
	}
	for k, b := range c.s.m.Budgets {
		if by.Has(k) {
			e.Budgets = append(e.Budgets, b.Constant)
		}
	}
	c.fate.excused, c.fate.excuse = e, e.String()
	return nil
}

// empty looks whether the claim says nothing: no run is fair, or none of them
// ever waits.
func (c *claim) empty() error {
	fate := c.fate
	waited := c.fate.p.Kind != model.LeadsTo
	for s := uint32(0); s < c.g.Len() && !waited; s++ {
		if c.g.Expanded(s) {
			waited, _ = c.g.In(c.i, s)
		}
	}
	fate.vacuous = !waited
	own := c.group.own[c.i]
	supposed := c.asked
	supposed.Take, supposed.Visit, supposed.Ban = supposed.Take&^own, supposed.Visit&^own, supposed.Ban&^own
	if supposed == (fair.Demands{}) {
		return nil // then every run is fair
	}
	some := c.group.someFair(c.g, supposed)
	if c.g.Stopped() {
		return graph.ErrStopped
	}
	fate.noFair = !some
	return nil
}

// survey is what there is in the components of the graph without the steps that no
// claim of the group lets go on for ever.
func (g *group) survey(of *graph.Graph) *fair.Survey {
	g.look.Do(func() { g.surveyed = fair.Look(graph.View{Graph: of}, g.banned, of.Expanded) })
	return g.surveyed
}

// someFair reports whether any run does what is supposed of runs.
func (g *group) someFair(of *graph.Graph, supposed fair.Demands) bool {
	if some, known := g.survey(of).Fair(supposed); known {
		return some
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	some, known := g.fair[supposed]
	if !known {
		some = fair.Decide(graph.View{Graph: of}, supposed, of.Expanded).Count > 0
		g.fair[supposed] = some
	}
	return some
}

// run finds a lasso with a shortest stem, as states of the model, and looks at it
// again by the definitions.
func (c *claim) run(v graph.View, cores *fair.Cores, way *fair.Approach, breaks bool) (*RunResult[transition.State], error) {
	found := cores.Shortest(v, c.asked, way)
	if c.g.Stopped() {
		return nil, graph.ErrStopped
	}
	if found == nil {
		return nil, c.contrary("the violating cycle is not reachable")
	}
	lasso, err := c.lasso(found)
	if err != nil {
		return nil, err
	}
	got, err := c.s.m.Assess(c.fate.p, c.fate.fairness, lasso)
	if err != nil {
		return nil, err
	}
	if got.Broken != breaks {
		return nil, c.contrary(got.Why)
	}
	c.fate.witness = got.Why
	return &RunResult[transition.State]{Lasso: lasso, Evidence: got.Evidence, Shortest: found.Shortest}, nil
}

// lasso takes the steps of a lasso in the model.
func (c *claim) lasso(found *fair.Lasso) (*transition.Lasso, error) {
	var states [][]uint64
	for _, number := range slices.Concat(found.Stem, found.Loop) {
		states = append(states, c.s.m.WordsOf(c.g.State(number)))
	}
	path, err := c.s.replayNormal(states)
	switch {
	case overflowed(err): // The search normalizes counters, but the counterexample does not.
		return nil, &ModelError{c.s.m.Name, fmt.Sprintf("%s is violated, but its counterexample overflows the state encoding: %s",
			c.fate.p.Name, err.(*transition.Error).Detail)}
	case err == errNoStep:
		return nil, c.contrary("one of its steps is not enabled")
	case err != nil:
		return nil, modelError(err)
	}
	if len(found.Loop) > 0 { // the last step is the one that closes it
		path.Steps = path.Steps[:len(path.Steps)-1]
	}
	return &transition.Lasso{Path: *path, Loop: len(found.Stem) - 1}, nil
}

func (c *claim) contrary(why string) error {
	return &ModelError{c.s.m.Name, fmt.Sprintf("the counterexample to %s cannot be reproduced: %s; an action, property or fairness condition "+
		"is nondeterministic (check for map iteration, clocks and global variables)", c.fate.p.Name, why)}
}
