package reference

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/tla/syntax"
)

// A graph has the reachable states and transitions of a specification.
type graph struct {
	variables []*name
	states    []*state
	initial   int // the number of initial states, which come first
	edges     []edge
	fairness  []*term
}

// An edge is a transition. Each state also has an edge that stutters.
type edge struct {
	from, to int
	stutters bool
}

func (g *graph) text(s *state) string {
	parts := transform(g.variables, func(v *name) string { return v.text + " = " + text(s.values[key{nil, v}]) })
	slices.Sort(parts)
	return strings.Join(parts, ", ")
}

func (g *graph) step(e edge) step { return step{g.states[e.from], g.states[e.to]} }

// solutions adds the states that satisfy test to g, and returns their numbers.
func (g *graph) solutions(test func(*state) bool) (numbers []int) {
	s := &state{values: map[key]any{}}
	s.search(func() bool {
		if test(s) {
			for _, v := range g.variables {
				s.read(key{nil, v})
			}
			i := slices.IndexFunc(g.states, func(old *state) bool { return maps.EqualFunc(old.values, s.values, equal) })
			if i < 0 {
				i, g.states = len(g.states), append(g.states, &state{values: maps.Clone(s.values)})
			}
			numbers = append(numbers, i)
		}
		return false
	})
	return numbers
}

func explore(root *scope) *graph {
	g := &graph{variables: root.declared, fairness: conjuncts(root.terms["Fair"])}
	g.initial = len(g.solutions(func(s *state) bool { return step{now: s}.holds(root.terms["Init"]) }))
	for from := 0; from < len(g.states); from++ {
		g.edges = append(g.edges, edge{from, from, true})
		for _, to := range g.solutions(func(s *state) bool { return step{g.states[from], s}.holds(root.terms["Next"]) }) {
			g.edges = append(g.edges, edge{from, to, false})
		}
	}
	return g
}

// conjuncts splits a temporal formula.
func conjuncts(t *term) (list []*term) {
	switch t = t.unfold(); t.op {
	case syntax.And:
		return slices.Concat(transform(t.args, conjuncts)...)
	case `\A`:
		return slices.Concat(transform(step{}.eval(t.args[0]).(set), func(v any) []*term { return conjuncts(t.instance(v)) })...)
	case "TRUE":
		return nil
	}
	return []*term{t}
}

type edgeTest func(edge) bool

func not(test edgeTest) edgeTest { return func(e edge) bool { return !test(e) } }

func always(edge) bool { return true }

func (g *graph) satisfies(t *term) edgeTest {
	return func(e edge) bool { return g.step(e).holds(t) }
}

// A demand requires a cycle with an edge that satisfies premise to have one that satisfies response.
type demand struct{ premise, response edgeTest }

func (g *graph) enabledAndTaken(fairness *term) (enabled, taken edgeTest) {
	action := apply("angle", fairness.args...)
	values := transform(g.states, func(s *state) bool { return step{now: s}.enabled(fairness.names, action) })
	return func(e edge) bool { return values[e.from] }, g.satisfies(action)
}

// violated reports whether some behavior of the specification violates a conjunct of a property.
func (g *graph) violated(t *term) bool {
	var demands []demand
	for _, f := range g.fairness {
		enabled, taken := g.enabledAndTaken(f)
		if demands = append(demands, demand{enabled, taken}); f.op == "WF" {
			demands[len(demands)-1] = demand{always, func(e edge) bool { return !enabled(e) || taken(e) }}
		}
	}
	var stays, visits edgeTest = always, always // what all edges, and some edge, of a violating cycle satisfy
	switch operand := t.args[0].unfold(); {
	case t.op == "WF" || t.op == "SF":
		enabled, taken := g.enabledAndTaken(t)
		stays, visits = func(e edge) bool { return (t.op == "SF" || enabled(e)) && !taken(e) }, enabled
	case t.op == "[]" && operand.op == "<>":
		stays = not(g.satisfies(operand.args[0]))
	case t.op == "<>" && operand.op == "[]":
		visits = not(g.satisfies(operand.args[0]))
	case t.op == "[]":
		return slices.ContainsFunc(g.edges, not(g.satisfies(operand)))
	default:
		panic("the reference evaluator does not support the temporal operator " + t.op)
	}
	return hasCycle(slices.DeleteFunc(slices.Clone(g.edges), not(stays)), append(demands, demand{always, visits}))
}

// hasCycle reports whether a strongly connected subset of edges meets all demands.
func hasCycle(edges []edge, demands []demand) bool {
	reaches := map[int]uint64{}
	for changed := true; changed; {
		changed = false
		for _, e := range edges {
			old := reaches[e.from]
			reaches[e.from] |= 1<<e.to | reaches[e.to]
			changed = changed || reaches[e.from] != old
		}
	}
	components := map[uint64][]edge{} // The states of a component reach the same states.
	for _, e := range edges {
		if reaches[e.to]>>e.from&1 == 1 {
			components[reaches[e.from]] = append(components[reaches[e.from]], e)
		}
	}
	for _, component := range components {
		i := slices.IndexFunc(demands, func(d demand) bool {
			return slices.ContainsFunc(component, d.premise) && !slices.ContainsFunc(component, d.response)
		})
		if i < 0 || hasCycle(slices.DeleteFunc(component, demands[i].premise), demands) {
			return true
		}
	}
	return false
}

// expected returns the facts about a specification that mc must confirm, in sorted order.
func expected(spec specification) (facts []string) {
	root := (&modules{spec.modules, map[string]*scope{}}).load(rootModule)
	g := explore(root)
	for i, s := range g.states {
		facts = append(facts, stateFact(g.text(s), i < g.initial, step{now: s}.holds(root.terms["Inv"])))
	}
	for _, e := range g.edges {
		if !e.stutters {
			facts = append(facts, stepFact(g.text(g.states[e.from]), g.text(g.states[e.to]), g.step(e).holds(root.terms["Step"].unfold().args[0])))
		}
	}
	facts = append(facts, verdictFact("Inv", g.violated(apply("[]", root.terms["Inv"]))))
	for _, property := range properties {
		facts = append(facts, verdictFact(property, slices.ContainsFunc(conjuncts(root.terms[property]), g.violated)))
	}
	slices.Sort(facts)
	return facts
}

func stateFact(state string, initial, invariant bool) string {
	return fmt.Sprintf("state %s: initial %v, Inv %v", state, initial, invariant)
}

func stepFact(from, to string, allowed bool) string {
	return fmt.Sprintf("step %s -> %s: Step %v", from, to, allowed)
}

func verdictFact(property string, violated bool) string {
	return fmt.Sprintf("verdict %s: violated %v", property, violated)
}
