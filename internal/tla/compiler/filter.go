package compiler

// This file replaces choices by filters. Most alternatives of a next-state relation are
// disabled in most states, and a few lookups can refute all of them together.

import "slices"

const (
	minFiltered = 4 // alternatives
	// maxGuardWeight limits a guard that is evaluated in advance, so that several share a group.
	maxGuardWeight = 10
	maxGroupWeight = 14
)

// An alternative is a conjunction of guards, followed by other operations.
type alternative struct {
	guards []operation
	rest   []operation
}

// addFilters returns an action with filters in place of its large choices.
func (p *Program) addFilters(op operation, done map[operation]operation) operation {
	if _, isGuard := p.guards[op]; isGuard {
		return op
	}
	if done[op] != nil {
		return done[op]
	}
	inner := func(op operation) operation { return p.addFilters(op, done) }
	result := op
	switch op := op.(type) {
	case *all:
		result = &all{transform(op.operands, inner)}
	case *branch:
		result = &branch{op.condition, inner(op.then), inner(op.otherwise)}
	case *loop:
		copied := *op
		copied.body = inner(op.body)
		result = &copied
	case *sievedLoop:
		copied := *op
		copied.body = inner(op.body)
		result = &copied
	case *choice:
		result = p.newChoice(p.alternatives(nil, nil, op), inner)
	}
	done[op] = result
	return result
}

// alternatives appends the alternatives of an action that follows some guards.
func (p *Program) alternatives(list []alternative, guards []operation, op operation) []alternative {
	const maxAlternatives = 1 << 12
	rest := []operation{op}
	if a, ok := op.(*all); ok {
		rest = a.operands
	}
	for ; len(rest) > 1 && p.isCheapGuard(rest[0]); rest = rest[1:] {
		guards = append(slices.Clip(guards), rest[0])
	}
	if len(rest) == 1 && len(list) < maxAlternatives {
		switch last := rest[0].(type) {
		case *choice:
			for _, op := range last.alternatives {
				list = p.alternatives(list, guards, op)
			}
			if len(last.alternatives) > 0 { // Otherwise no alternative would evaluate the guards, which can fail.
				return list
			}
		case *branch:
			if _, isGuard := p.guards[last]; !isGuard && p.isCheapGuard(last.condition) {
				negated := negate(last.condition)
				p.guards[negated] = p.guards[last.condition]
				list = p.alternatives(list, append(slices.Clip(guards), last.condition), last.then)
				return p.alternatives(list, append(slices.Clip(guards), negated), last.otherwise)
			}
		}
	}
	return append(list, alternative{guards, rest})
}

func (p *Program) isCheapGuard(op operation) bool {
	reads, isGuard := p.guards[op]
	return isGuard && (p.layout.weight(reads) <= maxGuardWeight || p.layout.isField(reads))
}

func (p *Program) newChoice(alternatives []alternative, inner func(operation) operation) operation {
	if len(alternatives) < minFiltered {
		return &choice{transform(alternatives, func(a alternative) operation { return a.filtered(inner).whole })}
	}
	c := new(choice)
	for some := range slices.Chunk(alternatives, 64) {
		c.alternatives = append(c.alternatives, p.newFilter(some, inner))
	}
	if len(c.alternatives) == 1 {
		return c.alternatives[0]
	}
	return &anyOp{operands: c.alternatives} // A filter restores the next state itself.
}

// newFilter returns a filter for at most 64 alternatives. It applies inner to their other operations.
func (p *Program) newFilter(alternatives []alternative, inner func(operation) operation) *filter {
	f := &filter{all: 1<<len(alternatives) - 1, alternatives: transform(alternatives, func(a alternative) filtered { return a.filtered(inner) })}
	for _, g := range p.groups(alternatives) {
		f.groups = append(f.groups, p.newLookup(g.reads, 2, g.fill))
	}
	return f
}

func (a alternative) filtered(inner func(operation) operation) filtered {
	rest := sequence(transform(a.rest, func(op operation) operation {
		if _, nested := op.(*choice); nested && len(a.rest) == 1 { // It exceeds the limit on alternatives.
			return op
		}
		return inner(op)
	})...)
	return filtered{whole: sequence(append(slices.Clip(a.guards), rest)...), rest: rest}
}

// A group has the guards that read certain bits.
type group struct {
	reads  region
	guards [][]operation // by alternative
}

// groups assigns each guard to the group that needs the fewest further bits for it.
func (p *Program) groups(alternatives []alternative) (groups []*group) {
	for i, a := range alternatives {
		for _, guard := range a.guards {
			var best *group
			least := float32(maxGroupWeight)
			for _, g := range groups {
				weight := p.layout.weight(g.reads.union(p.guards[guard]))
				if added := weight - p.layout.weight(g.reads); weight <= maxGroupWeight && added < least && (added == 0 || !p.layout.hasHandle(g.reads.union(p.guards[guard]))) {
					best, least = g, added
				}
			}
			if best == nil {
				best = &group{guards: make([][]operation, len(alternatives))}
				groups = append(groups, best)
			}
			best.reads, best.guards[i] = best.reads.union(p.guards[guard]), append(best.guards[i], guard)
		}
	}
	return groups
}

// fill finds the alternatives that a guard of g disables, and those for which one fails.
func (g *group) fill(m *Machine, result []uint64) {
	for i, guards := range g.guards {
		holds := true
		if len(guards) > 0 && !m.speculate(func() { holds = (&all{guards}).run(m) }) {
			result[1] |= 1 << i
		} else if !holds {
			result[0] |= 1 << i
		}
	}
}

func transform[A, B any](items []A, f func(A) B) []B {
	result := make([]B, len(items))
	for i, item := range items {
		result[i] = f(item)
	}
	return result
}
