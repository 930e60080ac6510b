package graph

// This file translates one case of a temporal formula into a problem for package fair.

import (
	"slices"

	"mc/explorer/internal/fair"
	"mc/model/temporal"
)

// Problem asks for a behavior that satisfies a case.
type Problem struct {
	Batches  []fair.Batch
	Approach *fair.Approach
	Region   fair.Region // the nodes in which the cycle may lie

	g       *Graph
	product *product // nil if the nodes are the states of g
	banned  []int
	used    int // the bits of the last batch that have a meaning
}

// Problem returns the problem of a case. The graph must be labelled with its atoms.
func (g *Graph) Problem(c *temporal.Case, starts []uint32) (*Problem, error) {
	p := &Problem{g: g, banned: c.Banned, Approach: &fair.Approach{Starts: starts}}
	if prefix, simple := c.Prefix(); simple {
		p.Approach.Keep = g.satisfying(prefix.Keep)
		if trigger := g.satisfying(prefix.Trigger); prefix.Later {
			p.Approach.Waits = trigger
		} else if prefix.Trigger != nil {
			p.Approach.Starts = slices.DeleteFunc(slices.Clone(starts), func(s uint32) bool { return !trigger(s) })
		}
	} else if err := p.addTableau(c.Rest); err != nil {
		return nil, err
	}
	p.addConditions(c)
	reachable, stable := g.Expanded, g.satisfying(c.Stable)
	if len(c.Rest) > 0 {
		reachable = p.Approach.Within(p.Batches[0].Graph)
	}
	p.Region = func(node uint32) bool { return reachable(node) && stable(p.State(node)) }
	return p, nil
}

// State returns the state of a node of the problem's graph.
func (p *Problem) State(node uint32) uint32 {
	if p.product == nil {
		return node
	}
	return node / p.product.size
}

// satisfying returns the expanded states that satisfy all of the literals.
func (g *Graph) satisfying(literals []temporal.Literal) fair.Region {
	member := make([]bool, 1+len(g.classes))
	for i, c := range g.classes {
		member[1+i] = g.stateAtoms.satisfies(c.met, literals...)
	}
	return func(s uint32) bool { return member[g.kind[s]] }
}

func (p *Problem) addTableau(conjuncts []*temporal.Formula) error {
	t, err := temporal.NewTableau(conjuncts)
	if err != nil {
		return err
	}
	if p.product, err = newProduct(p.g, t); err != nil {
		return err
	}
	var starts []uint32
	for _, s := range p.Approach.Starts {
		starts = p.product.pairs(starts, s, t.Initial)
	}
	p.Approach.Starts = starts

	// Package fair lets a behavior stutter anywhere. Weak fairness of all edges forbids
	// that where the tableau does.
	v, asked, bit := p.newCondition()
	asked.Weak |= bit
	for label := range v.served {
		v.served[label] |= bit
	}
	for q := range t.Nodes {
		if !p.product.canStutter(q) {
			v.byTableau[q].enabled |= bit
		}
	}
	for eventuality := range t.Eventualities {
		v, asked, bit := p.newCondition()
		asked.Visit |= bit
		for q, node := range t.Nodes {
			if !slices.Contains(node.Postponed, eventuality) {
				v.byTableau[q].met |= bit
			}
		}
	}
	return nil
}

func (p *Problem) addConditions(c *temporal.Case) {
	for i, f := range slices.Concat(c.Weak, c.Strong) {
		v, asked, bit := p.newCondition()
		if i < len(c.Weak) {
			asked.Weak |= bit
		} else {
			asked.Strong |= bit
		}
		v.markStates(temporal.Literal{Atom: f.Enabled}, conditionSets{enabled: bit})
		v.markSteps(f.Taken, bit)
	}
	for _, literal := range c.Often {
		v, asked, bit := p.newCondition()
		asked.Visit |= bit
		v.markStates(literal, conditionSets{met: bit})
	}
	for _, atom := range c.Taken {
		v, asked, bit := p.newCondition()
		asked.Take |= bit
		v.markSteps(atom, bit)
	}
	if len(p.Batches) == 0 {
		p.newBatch()
	}
}

// newCondition reserves a bit, and returns it with the graph and the demands of its batch.
func (p *Problem) newCondition() (*batchView, *fair.Demands, uint64) {
	if len(p.Batches) == 0 || p.used == 64 {
		p.newBatch()
	}
	b := &p.Batches[len(p.Batches)-1]
	p.used++
	return b.Graph.(*batchView), &b.Asked, 1 << (p.used - 1)
}

// newBatch adds a batch. Its lowest bit marks the banned steps.
func (p *Problem) newBatch() {
	v := &batchView{g: View{Graph: p.g}, product: p.product, served: make([]uint64, len(p.g.sets)), byClass: make([]conditionSets, len(p.g.classes))}
	if p.product != nil {
		v.byTableau = make([]conditionSets, p.product.size)
	}
	asked := fair.Demands{Loops: p.g.Merges()}
	for _, atom := range p.banned {
		asked.Ban = 1
		v.markSteps(atom, 1)
	}
	p.Batches, p.used = append(p.Batches, fair.Batch{Graph: v, Asked: asked}), 1
}

// conditionSets are the conditions that a node enables, and those that it meets.
type conditionSets struct{ enabled, met uint64 }

// batchView is the graph of a problem, labelled for one batch of conditions.
type batchView struct {
	g                  View
	product            *product
	served             []uint64 // by label
	byClass, byTableau []conditionSets
}

func (v *batchView) markStates(literal temporal.Literal, sets conditionSets) {
	for i, c := range v.g.classes {
		if v.g.stateAtoms.satisfies(c.met, literal) {
			v.byClass[i].enabled |= sets.enabled
			v.byClass[i].met |= sets.met
		}
	}
}

func (v *batchView) markSteps(atom int, bit uint64) {
	for label, set := range v.g.sets {
		if v.g.stepAtoms.has(set, atom) {
			v.served[label] |= bit
		}
	}
}

func (v *batchView) Len() uint32 {
	if v.product == nil {
		return v.g.n
	}
	return v.g.n * v.product.size
}

func (v *batchView) Row(node uint32) ([]uint32, []uint16) {
	if v.product == nil {
		return v.g.Row(node)
	}
	return v.product.row(node)
}

func (v *batchView) Served(label uint16) uint64 { return v.served[label] }

func (v *batchView) At(node uint32) (enabled, met uint64) {
	var own conditionSets
	if v.product != nil {
		own, node = v.byTableau[node%v.product.size], node/v.product.size
	}
	sets := v.byClass[v.g.kind[node]-1]
	return sets.enabled | own.enabled, sets.met | own.met
}
