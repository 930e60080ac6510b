package tla

// This file names the parts of variables that seem to have no bound. Bounded counters also grow at the
// last depth of a search. A walk therefore goes far beyond that depth, and prefers the steps that set a record.

import (
	"cmp"
	"fmt"
	"slices"

	"mc/internal/base/english"
	"mc/internal/tla/eval"
	"mc/internal/tla/source"
)

// A walk shorter than minWalk cannot tell a bounded counter from another.
const minWalk, maxWalk = 256, 4096

// describeGrowth returns a sentence of at most two lines, or "" if nothing keeps growing.
func (p *probe) describeGrowth() string {
	if len(p.states) == 0 {
		return ""
	}
	gs := p.newGauges()
	if eval.Catch(func() { p.walk(gs) }) != nil || gs.step < minWalk {
		return ""
	}
	growing := slices.DeleteFunc(gs.all, func(g *gauge) bool { return !g.keepsGrowing(gs.step) })
	if len(growing) == 0 {
		return ""
	}
	limits := p.comparedConstants()
	growing = slices.DeleteFunc(growing, func(g *gauge) bool { return limits[g.variable] >= g.record })
	slices.SortStableFunc(growing, func(a, b *gauge) int {
		return cmp.Or(a.indirectness()-b.indirectness(), b.rises-a.rises, len(a.path)-len(b.path))
	})
	return growthSentence(growing, gs.step)
}

// newGauges watches the variables that tell states apart.
func (p *probe) newGauges() *gauges {
	s := p.spec
	gs := &gauges{heap: s.program.Table().NewHeap(), roots: make([]*gauge, len(s.resolved.Variables))}
	for i, v := range s.resolved.Variables {
		if s.view == nil || slices.ContainsFunc(s.view, func(part viewPart) bool { return part.code == nil && part.variable == i }) {
			gs.roots[i] = gs.add(gauge{path: v.Name, variable: i})
		}
	}
	return gs
}

// walk observes the states of the search, and continues from them. It starts again if it sets no record for some time.
func (p *probe) walk(gs *gauges) {
	const patience, observationWork = 128, 8
	isOver, idle := p.beginPhase(phaseWork), 0
	observe := func(state eval.State) bool {
		before := gs.values
		rose := gs.observe(state)
		if p.extra += observationWork * (gs.values - before); rose {
			idle = 0
		}
		return rose
	}
	for _, state := range p.states {
		observe(state)
	}
	var state eval.State
	for gs.step < maxWalk && !isOver() {
		if gs.step++; state == nil || idle > patience {
			state, idle = p.chooseStart(gs), 0
		}
		idle++
		state = p.step(state, observe)
	}
}

// chooseStart usually returns the holder of a record, and more often that of a high one.
func (p *probe) chooseStart(gs *gauges) eval.State {
	start := p.states[p.random.IntN(len(p.states))]
	if gs.step%4 == 0 {
		return start
	}
	weight := 0
	for _, g := range gs.all {
		if weight += g.record; g.record > 0 && p.random.IntN(weight) < g.record {
			start = g.holder
		}
	}
	return start
}

// keepsGrowing reports whether a record rose often and far during a walk, and still rose near its end.
// A walk cannot triple a record that is already high.
func (g *gauge) keepsGrowing(steps int) bool {
	const minRises = 24
	roseFar := g.record >= 3*g.searched || g.rises >= max(minWalk, steps/8)
	return g.rises >= minRises && roseFar && 4*g.lastRise >= 3*steps
}

// indirectness puts causes before their effects. A set of messages grows with the counters that its messages copy.
func (g *gauge) indirectness() int {
	if g.isSize {
		return 1
	}
	return 2 * g.sets
}

// growthSentence names the first part of each variable, for as many variables as fit.
func growthSentence(growing []*gauge, steps int) (sentence string) {
	const maxVariables = 3
	var parts []string
	var variables []int
	for _, g := range growing {
		if slices.Contains(variables, g.variable) || len(variables) == maxVariables {
			continue
		}
		name := source.Escape(g.path)
		if g.isSize {
			name = "the size of " + name
		}
		variables = append(variables, g.variable)
		parts = append(parts, fmt.Sprintf("%s (%s to %s)", name, english.Number(uint64(g.searched)), english.Number(uint64(g.record))))
		verb, pronoun := "was", "it"
		if len(parts) > 1 {
			verb, pronoun = "were", "they"
		}
		longer := fmt.Sprintf("%s %s still growing %s beyond the search, so %s may be unbounded", english.List(parts, "and"), verb, english.Quantity(steps, "step"), pronoun)
		if sentence != "" && len(longer) > maxSentence {
			break
		}
		sentence = longer
	}
	return sentence
}
