package faircycle

// This file is the inner search, which builds the graph of the states that one state reaches at its own rank.

import (
	"bytes"
	"fmt"
	"sync/atomic"

	"mc/internal/base/budget"
	"mc/model"
	"mc/model/transition"
)

// maxNodes limits the states that a graph keeps from one inner search to the next.
const maxNodes = 1 << 10

// nodeSteps is the number of steps of the outer search that take as long as the expansion of a node.
const nodeSteps = 5

// A node is a state of an inner search.
type node struct {
	state []byte
	key   []uint64 // for the set of cleared states; empty unless the node can be added to that
	edges []edge
	next  *node // has the same hash

	// These sets of fairness conditions have an enabled step, and a step that only the bounds in blockedBy prevent.
	enabled, blocked uint64
	blockedBy        model.Budgets

	falseIn uint64 // the instances of the property that are false here
	own     stall  // the worst cycle that violates the property in this state
	reached stall  // the worst cycle among the nodes that this one reaches

	// These are the marks of enter. index is 0 until it has begun.
	index, low int32
	isOpen     bool

	visit visit
}

type edge struct {
	to        *node
	served    uint64 // fairness conditions
	forbidden bool
}

// A graph holds the inner searches of one goroutine for one property.
type graph struct {
	*property
	m          *transition.System // the model itself
	cycles     *transition.Cycles
	persistent []int                // rules
	restore    func(transition.Ptr) // nil if the examined states are those of m
	fail       func(error)          // receives a failed audit

	steps   *transition.BatchStepper
	current []byte // the part of the stepper's state that the configuration uses
	receive func(a model.Action, after transition.Ptr)
	addDebt func(a model.Action, after transition.Ptr) // a receiver that updates debts
	debts   uint64

	nodes   nodeSet
	fresh   []*node // those that the current inner search has added
	open    []*node // those whose component is unfinished
	entered int32

	cleared *clearedSet // nil if each search must visit every state that it reaches
	scratch []uint64    // has room for one state

	work     *budget.Work
	hasFound *atomic.Bool // a search of the same examiner has found a stall

	examined    []byte // the last argument of examine
	found       stall  // its result
	sinceSample int
}

// newGraph returns a graph for the states of an abstract model of m, or of m itself if a is nil.
func newGraph(m *transition.System, a *transition.Abstraction, p *property, fail func(error)) *graph {
	g := &graph{property: p, m: withWidestOf(m, a), cycles: m.Cycles(), fail: fail, nodes: newNodeSet()}
	if a != nil {
		g.restore = a.Restore
	}
	for _, name := range g.cycles.Persistent {
		if i := m.Rule(name); i >= 0 && !m.Rules[i].Absent {
			g.persistent = append(g.persistent, i)
		}
	}
	const batch = 32
	g.steps = g.m.NewBatchStepper(transition.Exact, batch, func(actions []model.Action) {
		for i, action := range actions {
			g.receive(action, g.steps.At(i))
		}
	})
	g.steps.WithArgs(true)
	g.addDebt = func(a model.Action, after transition.Ptr) {
		s := g.steps.Current()
		if served := g.conditions.Served(s, a, after); served&^g.debts != 0 && g.cycles.Rank(after) > g.cycles.Rank(s) {
			g.debts |= served
		}
	}
	g.current = m.Bytes(g.steps.Current())
	g.scratch = make([]uint64, (len(g.current)+7)/8)
	if g.m.Widest != nil {
		g.current = g.current[:len(bytes.TrimRight(m.Bytes(g.m.Widest), "\x00"))]
	}
	return g
}

// withWidestOf returns a copy of m that has room for the states of its abstract model, which may be nil.
func withWidestOf(m *transition.System, a *transition.Abstraction) *transition.System {
	m = new(*m)
	if a != nil {
		m.Widest = a.Widest
	}
	return m
}

// used returns the part of a state that the configuration uses.
func (g *graph) used(s transition.Ptr) []byte { return g.m.Bytes(s)[:len(g.current)] }

// load makes s the current state. An abstract state gets its details back.
func (g *graph) load(s transition.Ptr) {
	copy(g.current, g.used(s))
	if g.restore != nil {
		g.restore(g.steps.Current())
	}
}

// examine returns the worst cycle through s. For an abstract state, which may stand
// for a state on a cycle without lying on it, any cycle counts that it reaches at its rank.
func (g *graph) examine(s transition.Ptr) stall {
	if bytes.Equal(g.used(s), g.examined) && !g.work.IsOverdrawn() { // Each property has two invariants.
		return g.found
	}
	g.examined, g.found = append(g.examined[:0], g.used(s)...), noStall
	g.load(s)
	g.auditSample()
	isCandidate := g.concernsSteps() || g.falseIn(g.steps.Current()) != 0
	if !isCandidate || g.owed() != 0 {
		return noStall
	}
	start := g.search()
	if g.found = start.own; g.restore != nil {
		g.found = start.reached
	}
	return g.found
}

// owed returns some of the fairness conditions that force a persistent step from the current state,
// or 0 if none does. Such a state lies on no fair cycle.
func (g *graph) owed() uint64 {
	g.beginOwed()
	for i := 0; i < len(g.persistent) && g.debts == 0; i++ {
		g.steps.GatherRule(g.persistent[i])
		g.steps.Flush()
	}
	return g.debts
}

// allOwed is owed for all such conditions.
func (g *graph) allOwed() uint64 {
	g.beginOwed()
	for _, rule := range g.persistent {
		g.steps.GatherRule(rule)
	}
	g.steps.Flush()
	return g.debts
}

func (g *graph) beginOwed() {
	g.steps.NoteStops(false)
	g.receive, g.debts = g.addDebt, 0
}

// search returns the node of the current state, after it has classified every node
// that this one reaches. It does not continue from cleared states, or from the others that owe a persistent step.
func (g *graph) search() *node {
	if g.nodes.len > maxNodes || g.work.IsOverdrawn() {
		g.nodes.clear()
		g.entered = 0
	}
	g.fresh = g.fresh[:0]
	start := g.nodeOf(g.steps.Current())
	if start.index == 0 {
		g.enter(start)
	}
	return start
}

// enter is Tarjan's algorithm on a graph that it builds as it goes. It classifies
// each component as soon as it can, so that the same search already skips its renamings.
func (g *graph) enter(n *node) {
	first := len(g.open)
	g.entered++
	n.index, n.low, n.isOpen, g.open = g.entered, g.entered, true, append(g.open, n)
	if copy(g.current, n.state); first > 0 {
		n.enabled = g.owed()
	}
	if n.enabled == 0 && !g.isCleared(n) && !g.givesUp() {
		g.expand(n)
	}
	for _, e := range n.edges {
		if e.to.index == 0 {
			g.enter(e.to)
		}
		if e.to.isOpen {
			n.low = min(n.low, e.to.low)
		}
	}
	if n.low < n.index {
		return
	}
	g.classify(g.open[first:])
	for _, member := range g.open[first:] {
		member.isOpen = false
		if len(member.key) > 0 && member.reached == noStall && !g.work.IsOverdrawn() {
			g.cleared.add(member.key)
		}
	}
	g.open = g.open[:first]
}

// givesUp reports whether the search must end early, so that it can miss a stall. No later search uses its
// nodes. It continues once a stall is found, because the outer search examines that state again for its trace.
func (g *graph) givesUp() bool { return g.work.IsOverdrawn() && !g.hasFound.Load() }

// isCleared reports whether no stall is reachable from a node, as far as the set knows.
// Such a node gets no edges and no false instances, so classify finds no stall in it.
func (g *graph) isCleared(n *node) bool {
	if g.cleared == nil {
		return false
	}
	copy(bytesOf(g.scratch), n.state)
	if n.key = g.cleared.keyOf(n.key, g.scratch); len(n.key) == 0 || !g.cleared.has(n.key) {
		return false
	}
	n.key = n.key[:0]
	return true
}

func (g *graph) nodeOf(s transition.Ptr) *node {
	n, isNew := g.nodes.add(g.used(s))
	if isNew {
		g.fresh = append(g.fresh, n)
	}
	return n
}

// expand adds the steps from the current state, which is that of n, that keep its rank.
// The outer search finds the cycles beyond the other steps.
func (g *graph) expand(n *node) {
	s := g.steps.Current()
	g.work.Charge(nodeSteps)
	n.falseIn = g.falseIn(s)
	rank := g.cycles.Rank(s)
	g.forEachStep(func(a model.Action, after transition.Ptr) {
		served := g.conditions.Served(s, a, after)
		n.enabled |= served
		if g.keepsRank(rank, a, after) {
			n.edges = append(n.edges, edge{to: g.nodeOf(after), served: served, forbidden: g.forbids(s, a, after)})
		}
	})
	for _, stop := range g.steps.Stops() {
		if served := g.conditions.ServedBy(s, stop); served != 0 {
			n.blocked, n.blockedBy = n.blocked|served, n.blockedBy|stop.By
		}
	}
}

// forEachStep visits the steps that change the current state, and records those that a bound blocks.
func (g *graph) forEachStep(visit func(a model.Action, after transition.Ptr)) {
	g.receive = func(a model.Action, after transition.Ptr) {
		if !bytes.Equal(g.used(after), g.current) {
			visit(a, after)
		}
	}
	g.steps.NoteStops(true)
	g.steps.GatherFair(g.conditions)
	if err := g.steps.Overflow(); err != nil {
		g.fail(err)
	}
}

// keepsRank reports whether a step from a state with the given rank can lie on a cycle.
func (g *graph) keepsRank(rank uint64, a model.Action, after transition.Ptr) bool {
	next := g.cycles.Rank(after)
	if next < rank {
		g.fail(fmt.Errorf("%s: %w", g.m.Text(a), errLowersRank))
	}
	return next == rank
}
