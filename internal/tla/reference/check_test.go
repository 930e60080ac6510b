package reference

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/tla/syntax"
)

// A graph has the states and transitions that a specification reaches within its constraints.
//
// The constraints have TLC's meaning. The invariant and the action property apply to an excluded
// state or step, but no behavior contains it. ENABLED ignores the constraints, so a behavior
// that stops because of them can be unfair.
type graph struct {
	root     *scope
	states   []*state
	initial  int // the number of initial states, which come first
	edges    []edge
	excluded []step // An excluded initial state is a step from nil.

	// enabledByEdges is a deliberate error. It makes a fair part of Next count as enabled only
	// where the constraints have left one of its steps.
	enabledByEdges bool
}

// An edge is a transition. Each state also has an edge that stutters.
type edge struct {
	from, to int
	stutters bool
}

func (g *graph) text(s *state) string {
	if s == nil {
		return ""
	}
	parts := transform(g.root.declared, func(v *name) string { return v.text + " = " + text(s.values[key{nil, v}]) })
	slices.Sort(parts)
	return strings.Join(parts, ", ")
}

func (g *graph) step(e edge) step { return step{g.states[e.from], g.states[e.to]} }

// solutions returns the states that satisfy test.
func (g *graph) solutions(test func(*state) bool) (list []*state) {
	s := &state{values: map[key]any{}}
	s.search(func() bool {
		if test(s) {
			for _, v := range g.root.declared {
				s.read(key{nil, v})
			}
			list = append(list, &state{values: maps.Clone(s.values)})
		}
		return false
	})
	return list
}

// add returns the number of a state, and adds the state if it is new.
func (g *graph) add(s *state) int {
	i := slices.IndexFunc(g.states, func(old *state) bool { return maps.EqualFunc(old.values, s.values, equal) })
	if i < 0 {
		i, g.states = len(g.states), append(g.states, s)
	}
	return i
}

func explore(spec specification) *graph {
	root := (&modules{spec.modules, map[string]*scope{}, spec.constants}).load(rootModule)
	g := &graph{root: root}
	excludes := func(s step) bool {
		return slices.Contains(spec.constraints, stateConstraint) && !(step{now: s.next}).holds(root.terms["Within"]) ||
			slices.Contains(spec.constraints, actionConstraint) && s.now != nil && !s.holds(root.terms["Allowed"])
	}
	for _, s := range g.solutions(func(s *state) bool { return step{now: s}.holds(root.terms["Init"]) }) {
		if excludes(step{nil, s}) {
			g.excluded = append(g.excluded, step{nil, s})
		} else {
			g.add(s)
		}
	}
	g.initial = len(g.states)
	for from := 0; from < len(g.states); from++ {
		now := g.states[from]
		g.edges = append(g.edges, edge{from, from, true})
		for _, next := range g.solutions(func(s *state) bool { return step{now, s}.holds(root.terms["Next"]) }) {
			if excludes(step{now, next}) {
				g.excluded = append(g.excluded, step{now, next})
			} else {
				g.edges = append(g.edges, edge{from, g.add(next), false})
			}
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
	case "IF":
		if (step{}).holds(t.args[0]) {
			return conjuncts(t.args[1])
		}
		return conjuncts(t.args[2])
	case "=>":
		return conjuncts(apply("IF", t.args[0], t.args[1], apply("TRUE")))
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
	taken = g.satisfies(action)
	if g.enabledByEdges && slices.ContainsFunc(partsOfNext, func(name string) bool { return g.root.terms[name] == fairness.args[0] }) {
		return func(e edge) bool {
			return slices.ContainsFunc(g.edges, func(other edge) bool { return other.from == e.from && taken(other) })
		}, taken
	}
	values := transform(g.states, func(s *state) bool { return step{now: s}.enabled(fairness.names, action) })
	return func(e edge) bool { return values[e.from] }, taken
}

// fairness returns the demands that a fair cycle meets.
func (g *graph) fairness() []demand {
	return transform(conjuncts(g.root.terms["Fair"]), func(f *term) demand {
		enabled, taken := g.enabledAndTaken(f)
		if f.op == "WF" {
			return demand{always, func(e edge) bool { return !enabled(e) || taken(e) }}
		}
		return demand{enabled, taken}
	})
}

// violated reports whether some fair behavior violates a conjunct of a liveness property.
func (g *graph) violated(t *term, fairness []demand) bool {
	var stays, visits edgeTest = always, always // what all edges, and some edge, of a violating cycle satisfy
	switch operand := t.args[0].unfold(); {
	case t.op == "WF" || t.op == "SF":
		enabled, taken := g.enabledAndTaken(t)
		stays, visits = func(e edge) bool { return (t.op == "SF" || enabled(e)) && !taken(e) }, enabled
	case t.op == "[]" && operand.op == "<>":
		stays = not(g.satisfies(operand.args[0]))
	case t.op == "<>" && operand.op == "[]":
		visits = not(g.satisfies(operand.args[0]))
	default:
		panic("the reference evaluator does not support the temporal operator " + t.op)
	}
	return hasCycle(slices.DeleteFunc(slices.Clone(g.edges), not(stays)), append(slices.Clip(fairness), demand{always, visits}))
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

// facts returns the facts about a specification that mc must confirm, in sorted order.
func (g *graph) facts() (facts []string) {
	violated := map[string]bool{}
	check := func(property string, s step, t *term) bool {
		holds := s.holds(t)
		violated[property] = violated[property] || !holds
		return holds
	}
	invariant := func(s *state) bool { return check("Inv", step{now: s}, g.root.terms["Inv"]) }
	addStep := func(s step) {
		facts = append(facts, stepFact(g.text(s.now), g.text(s.next), check("Step", s, g.root.terms["Step"].unfold().args[0])))
	}
	for i, s := range g.states {
		facts = append(facts, stateFact(g.text(s), i < g.initial, invariant(s)))
	}
	for _, e := range g.edges {
		if !e.stutters {
			addStep(g.step(e))
		}
	}
	for _, s := range g.excluded {
		facts = append(facts, exclusionFact(g.text(s.now), g.text(s.next), invariant(s.next)))
		if s.now != nil {
			addStep(s)
		}
	}
	fairness := g.fairness()
	for _, property := range liveness {
		violated[property] = slices.ContainsFunc(conjuncts(g.root.terms[property]), func(t *term) bool { return g.violated(t, fairness) })
	}
	for _, property := range append([]string{"Inv", "Step"}, liveness...) {
		facts = append(facts, verdictFact(property, violated[property]))
	}
	facts = append(facts, countFact(len(g.states)))
	slices.Sort(facts)
	return facts
}

func countFact(states int) string { return fmt.Sprintf("count %d", states) }

func exclusionFact(from, to string, invariant bool) string {
	return fmt.Sprintf("exclusion %s -> %s: Inv %v", from, to, invariant)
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
