package temporal

import (
	"fmt"
	"slices"
)

// Limits on the construction of a tableau.
const (
	maxNodes      = 4096
	maxExpansions = 1 << 20
)

// Tableau is an automaton that accepts the behaviors that satisfy a formula. It assigns a
// node to each state of a behavior. It accepts if, for each eventuality, infinitely many
// of these nodes do not postpone that eventuality.
//
// The construction is that of Gerth, Peled, Vardi and Wolper (1995).
type Tableau struct {
	Nodes         []Node
	Initial       []int
	Eventualities int
}

// Node is one way of satisfying some formulas in the current state.
type Node struct {
	State     []Literal // of the current state
	Step      []Literal // of the step that leaves it
	Postponed []int     // the eventualities that are left to later states
	Next      []int     // the nodes that may follow
}

// A cover is a node under construction.
type cover struct {
	Node
	done  []*Formula
	later []*Formula // must hold from the next state on
}

type tableauBuilder struct {
	*normalizer
	tableau       Tableau
	later         [][]*Formula     // by node
	nodes         map[string]int   // by content
	expanded      map[string][]int // the nodes for a set of formulas
	eventualities map[*Formula]int
	expansions    int
}

// NewTableau returns the tableau of a conjunction.
func NewTableau(conjuncts []*Formula) (*Tableau, error) {
	b := &tableauBuilder{normalizer: newNormalizer(), nodes: map[string]int{}, expanded: map[string][]int{}, eventualities: map[*Formula]int{}}
	b.tableau.Initial = b.nodesFor([]*Formula{b.normal(New(And, conjuncts...), false)})
	for i := 0; i < len(b.later) && !b.tooLarge(); i++ {
		next := b.nodesFor(b.later[i])
		b.tableau.Nodes[i].Next = next
	}
	if b.tooLarge() {
		return nil, ErrTooComplex
	}
	b.tableau.Eventualities = len(b.eventualities)
	return &b.tableau, nil
}

func (b *tableauBuilder) tooLarge() bool {
	return len(b.later) > maxNodes || b.expansions > maxExpansions
}

func (b *tableauBuilder) keyOf(formulas []*Formula) string {
	var ids []int
	for _, f := range formulas {
		ids = append(ids, b.ids[f])
	}
	slices.Sort(ids)
	return fmt.Sprint(ids)
}

// nodesFor returns the nodes that satisfy all of the formulas.
func (b *tableauBuilder) nodesFor(formulas []*Formula) []int {
	key := b.keyOf(formulas)
	nodes, known := b.expanded[key]
	if !known {
		b.expand(formulas, cover{}, func(c cover) { nodes = append(nodes, b.number(c)) })
		slices.Sort(nodes)
		nodes = slices.Compact(nodes)
		b.expanded[key] = nodes
	}
	return nodes
}

func (b *tableauBuilder) number(c cover) int {
	byAtom := func(a, b Literal) int { return a.Atom - b.Atom }
	node := Node{
		State:     slices.SortedFunc(slices.Values(c.State), byAtom),
		Step:      slices.SortedFunc(slices.Values(c.Step), byAtom),
		Postponed: slices.Sorted(slices.Values(c.Postponed)),
	}
	key := fmt.Sprint(node, b.keyOf(c.later))
	if _, known := b.nodes[key]; !known {
		b.nodes[key] = len(b.later)
		b.tableau.Nodes, b.later = append(b.tableau.Nodes, node), append(b.later, c.later)
	}
	return b.nodes[key]
}

// with returns a longer list and leaves the original unchanged, because branches share it.
func with[T any](list []T, items ...T) []T { return append(slices.Clip(list), items...) }

// expand passes to emit each extension of c that satisfies the pending formulas.
func (b *tableauBuilder) expand(pending []*Formula, c cover, emit func(cover)) {
	if b.expansions++; b.tooLarge() {
		return
	}
	if len(pending) == 0 {
		emit(c)
		return
	}
	f, pending := pending[len(pending)-1], pending[:len(pending)-1]
	if slices.Contains(c.done, f) {
		b.expand(pending, c, emit)
		return
	}
	c.done = with(c.done, f)
	switch f.Op {
	case False:
	case True, And:
		b.expand(with(pending, f.Args...), c, emit)
	case Or:
		for _, arg := range f.Args {
			b.expand(with(pending, arg), c, emit)
		}
	case Always:
		c.later = with(c.later, f)
		b.expand(with(pending, f.Args[0]), c, emit)
	case Eventually:
		b.expand(with(pending, f.Args[0]), c, emit)
		if _, known := b.eventualities[f]; !known {
			b.eventualities[f] = len(b.eventualities)
		}
		c.later, c.Postponed = with(c.later, f), with(c.Postponed, b.eventualities[f])
		b.expand(pending, c, emit)
	case Weak, Strong:
		b.expand(with(pending, b.normal(definitionOf(f), false)), c, emit)
	default:
		if c.require(f) {
			b.expand(pending, c, emit)
		}
	}
}

// require adds a literal. It reports false if the cover has the opposite one.
func (c *cover) require(f *Formula) bool {
	list := &c.State
	literal, isState := literalOf(f, State)
	if !isState {
		list = &c.Step
	}
	*list = with(*list, literal)
	return !slices.Contains(*list, Literal{literal.Atom, !literal.Negated})
}
