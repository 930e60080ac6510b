package graph

import (
	"math"
	"slices"

	"mc/model/temporal"
)

// product is the product of a graph with a tableau. The pair of state s and tableau
// node q has the number s*size+q. Edges are computed on demand, and include the
// stuttering steps that change the tableau node.
type product struct {
	g        View
	tableau  *temporal.Tableau
	size     uint32
	fitsIn   []bool // by class and tableau node: the state satisfies the node
	fitsStep []bool // by label and tableau node: the step may leave the node

	to []uint32
	by []uint16
}

func newProduct(g *Graph, t *temporal.Tableau) (*product, error) {
	const perNode = perState + 2*4 + 1 // with the search for a prefix
	size := uint64(max(1, len(t.Nodes)))
	nodes, tables := uint64(g.n)*size, uint64(len(g.classes)+len(g.sets))*size
	if nodes >= math.MaxUint32/2 || g.Memory > 0 && g.Bytes()+nodes*perNode+tables > g.Memory {
		return nil, ErrMemory
	}
	p := &product{g: View{Graph: g}, tableau: t, size: uint32(size)}
	for _, c := range g.classes {
		for _, q := range t.Nodes {
			p.fitsIn = append(p.fitsIn, g.stateAtoms.satisfies(c.met, q.State...))
		}
	}
	for _, set := range g.sets {
		for _, q := range t.Nodes {
			p.fitsStep = append(p.fitsStep, g.stepAtoms.satisfies(set, q.Step...))
		}
	}
	return p, nil
}

// pairs appends the pairs of state s with those of the tableau nodes that it satisfies.
func (p *product) pairs(list []uint32, s uint32, nodes []int) []uint32 {
	if class := p.g.kind[s]; class != 0 && len(nodes) > 0 {
		fits := p.fitsIn[int(class-1)*int(p.size):]
		for _, q := range nodes {
			if fits[q] {
				list = append(list, s*p.size+uint32(q))
			}
		}
	}
	return list
}

// canStutter reports whether tableau node q can follow itself while the state repeats.
func (p *product) canStutter(q int) bool {
	return p.fitsStep[stutterLabel*int(p.size)+q] && slices.Contains(p.tableau.Nodes[q].Next, q)
}

func (p *product) row(pair uint32) ([]uint32, []uint16) {
	s, q := pair/p.size, pair%p.size
	p.to, p.by = p.to[:0], p.by[:0]
	p.add(q, s, stutterLabel)
	if i := slices.Index(p.to, pair); i >= 0 {
		p.to, p.by = slices.Delete(p.to, i, i+1), slices.Delete(p.by, i, i+1)
	}
	to, by := p.g.Row(s)
	for i, t := range to {
		p.add(q, t, by[i])
	}
	return p.to, p.by
}

func (p *product) add(q, to uint32, label uint16) {
	if p.fitsStep[int(label)*int(p.size)+int(q)] {
		for p.to = p.pairs(p.to, to, p.tableau.Nodes[q].Next); len(p.by) < len(p.to); {
			p.by = append(p.by, label)
		}
	}
}
