package reference

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
)

// constants is the module that declares the model values. The reference evaluator does not read it.
const constants = `---- MODULE Constants ----
EXTENDS Integers, Sequences, FiniteSets, TLC, Functions, FiniteSetsExt, SequencesExt
CONSTANTS None, m1, m2, m3, Procs
Hues == <<"red", "green", "blue">>
Symmetric == Permutations(Procs)
====
`

// A problem is a specification with a candidate for an inductive invariant. Its root module
// defines vars, Start, the listed names, and Types, which produces the candidate states.
// Steps is the disjunction of the actions,
// and Ind is the conjunction of the lemmas.
type problem struct {
	specification
	actions, lemmas, invariants []string
	processes                   set
	symmetry                    bool // the configuration claims that the processes are symmetric
	maxInt, maxLength           int

	root    *scope
	ordered bool // see state
	values  map[[2]string]truth
	steps   map[[2]string]solutions
}

// load reads the modules.
func (p *problem) load() {
	ms := &modules{texts: p.modules, scopes: map[string]*scope{}}
	elements := []*name{{text: "S"}}
	ms.scopes["Constants"] = &scope{modules: ms, terms: map[string]*term{
		"None": literal(modelValue("None")), "m1": literal(modelValue("m1")), "m2": literal(modelValue("m2")), "m3": literal(modelValue("m3")),
		"Procs": literal(p.processes), "Nat": literal(integers(0, p.maxInt)), "Int": literal(integers(-p.maxInt, p.maxInt)),
		"Seq": bind("lambda", elements, apply("Seq", mention(elements[0]), literal(p.maxLength))),
	}}
	p.root, p.values, p.steps = ms.load(rootModule), map[[2]string]truth{}, map[[2]string]solutions{}
}

// define adds a definition to the root module, and returns its name.
func (p *problem) define(name, body string) string {
	p.modules[rootModule] = strings.TrimSuffix(p.modules[rootModule], "====\n") + name + " == " + body + "\n====\n"
	p.root.define([]syntax.Unit{parseDefinition(name, body)})
	return name
}

func parseDefinition(name, body string) *syntax.OperatorDef {
	file := source.NewFile(name, []byte("---- MODULE Line ----\n"+name+" == "+body+"\n====\n"))
	return must(syntax.Parse(file)).Units[0].(*syntax.OperatorDef)
}

func (p *problem) configuration() string {
	lines := "INIT Start NEXT Steps\n"
	if p.processes != nil {
		lines += "CONSTANTS None = None m1 = m1 m2 = m2 m3 = m3 Procs = " + text(p.processes) + "\n"
	}
	if p.symmetry {
		lines += "SYMMETRY Symmetric\n"
	}
	return lines + "INVARIANTS " + strings.Join(p.invariants, " ") + "\n"
}

// A point is a state as the value of vars, with its text.
type point struct {
	text  string
	value function
}

func pointOf(v any) point { return point{text(v), v.(function)} }

func (p *problem) state(at point) *state {
	s := &state{values: map[key]any{}, ordered: p.ordered}
	for i, v := range at.value.values {
		s.values[key{nil, p.root.declared[i]}] = v
	}
	return s
}

// attempt reports whether evaluate ends without an evaluation error.
func attempt(evaluate func()) (ok bool) {
	defer func() {
		if r := recover(); r != nil {
			if _, isError := r.(undefined); !isError {
				panic(r)
			}
		}
	}()
	evaluate()
	return true
}

type truth int

const (
	isTrue truth = iota
	isFalse
	hasError
)

func (p *problem) truth(predicate string, at point) truth {
	result, known := p.values[[2]string{predicate, at.text}]
	if !known {
		result = hasError
		attempt(func() {
			result = map[bool]truth{true: isTrue, false: isFalse}[step{now: p.state(at)}.holds(p.root.terms[predicate])]
		})
		p.values[[2]string{predicate, at.text}] = result
	}
	return result
}

// solutions lists the states that a formula produces, unless it has an error.
type solutions struct {
	points []point
	failed bool
	cut    bool // a value was chosen from an infinite set
}

// solve returns the successors of a state under an action, or the states of a predicate if from is empty.
func (p *problem) solve(formula string, from point) solutions {
	if known, ok := p.steps[[2]string{formula, from.text}]; ok {
		return known
	}
	target, found := p.state(point{}), map[string]point{}
	s := solver{step{now: target}, from.text != "", len(p.root.declared)}
	if s.primed {
		s.step = step{p.state(from), target}
	}
	add := func() bool {
		at := pointOf(step{now: target}.eval(p.root.terms["vars"]))
		found[at.text] = at
		return false
	}
	ok := attempt(func() {
		if t := p.root.terms[formula]; p.ordered {
			s.solve(t, add)
		} else {
			target.search(func() bool { return s.holds(t) && add() })
		}
	})
	result := solutions{transform(slices.Sorted(maps.Keys(found)), func(text string) point { return found[text] }), !ok, target.cut}
	p.steps[[2]string{formula, from.text}] = result
	return result
}

// facts has the expected result of each part of a proof. It omits the parts that may have either result.
type facts map[string]bool

// The names of the facts.
func breaks(action, lemma string) string { return action + " breaks " + lemma }
func fails(formula string) string        { return formula + " has an error" }
func exceeds(action string) string       { return action + " leaves the bounds" }
func disabled(action string) string      { return action + " is disabled" }

const proved, vacuous, unbounded = "proved", "vacuous", "proved without bounds"

// enumerate decides each obligation by evaluating it in every state.
func (p *problem) enumerate() facts {
	result, open, certain := facts{fails("Ind"): false}, facts{}, facts{}
	note := func(fact string, value bool) { result[fact] = result[fact] || value }
	check := func(action string, list []solutions) {
		note(fails(action), false)
		for _, lemma := range p.lemmas {
			note(breaks(action, lemma), false)
		}
		for _, s := range list {
			note(fails(action), s.failed)
			for _, lemma := range p.lemmas {
				open[breaks(action, lemma)] = open[breaks(action, lemma)] || s.failed
			}
			for _, at := range s.points {
				earlier := true // all earlier lemmas hold
				for _, lemma := range p.lemmas {
					t := p.truth(lemma, at)
					note(breaks(action, lemma), !s.failed && (t == isFalse || t == hasError && earlier))
					certain[breaks(action, lemma)] = certain[breaks(action, lemma)] || !s.failed && t != isTrue && earlier
					// After a false lemma, mc may skip a state in which another order of evaluation has an error.
					open[breaks(action, lemma)] = open[breaks(action, lemma)] || t == hasError
					earlier = earlier && t == isTrue
				}
			}
		}
	}
	var inside []point
	for _, at := range p.solve("Types", point{}).points {
		t := isTrue
		for i := 0; i < len(p.lemmas) && t == isTrue; i++ {
			t = p.truth(p.lemmas[i], at)
		}
		if note(fails("Ind"), t == hasError); t == isTrue {
			inside = append(inside, at)
		}
	}
	initial := p.solve("Start", point{})
	check("Start", []solutions{initial})
	for _, action := range p.actions {
		list := transform(inside, func(at point) solutions { return p.solve(action, at) })
		if check(action, list); !result[fails(action)] {
			result[disabled(action)] = !slices.ContainsFunc(list, func(s solutions) bool { return len(s.points) > 0 })
		}
	}
	for _, invariant := range p.invariants {
		note(breaks("Ind", invariant), slices.ContainsFunc(inside, func(at point) bool { return p.truth(invariant, at) != isTrue }))
	}
	if !initial.failed {
		result[vacuous] = len(initial.points) == 0
	}
	ok := true
	for fact, value := range result {
		ok = ok && (!value || slices.ContainsFunc(p.actions, func(a string) bool { return fact == disabled(a) }))
		if open[fact] && !certain[fact] {
			delete(result, fact)
		}
	}
	if result[proved] = ok; ok {
		p.checkBounds(result, inside)
	}
	return result
}

// checkBounds adds the facts about the states beyond the bounds, given that the obligations hold inside them.
func (p *problem) checkBounds(result facts, inside region) {
	closed, cut, moves := true, false, false
	for _, action := range append([]string{"Start"}, p.actions...) {
		from, leaves, chooses := inside, false, false
		if action == "Start" {
			from = region{{}}
		}
		for _, at := range from {
			s := p.solve(action, at)
			chooses, moves = chooses || s.cut, moves || action != "Start" && len(s.points) > 0
			for _, beyond := range region(s.points).without(inside) {
				leaves = true
				for _, invariant := range p.invariants {
					if p.truth(invariant, beyond) != isTrue {
						result[breaks("Ind", invariant)], result[proved] = true, false
					}
				}
			}
		}
		if leaves || !chooses { // Another conjunct may limit a choice. See checkLargerBounds.
			result[exceeds(action)] = leaves
		}
		closed, cut = closed && !leaves, cut || chooses
	}
	switch {
	case !result[proved]:
		maps.DeleteFunc(result, func(fact string, _ bool) bool { return strings.HasSuffix(fact, exceeds("")) })
	case !moves && !closed:
		result[vacuous], result[proved] = true, false
	case !moves && cut:
		delete(result, vacuous)
		delete(result, proved)
	case !closed || !cut:
		result[unbounded] = closed
	}
}

// withLargerChoices returns the facts of a proof that also takes steps whose choices lie just
// beyond the bounds. mc may find such a step, and must then report an invariant that it violates.
func (p *problem) withLargerChoices(within facts) facts {
	larger := *p
	larger.maxInt, larger.maxLength = p.maxInt+1, p.maxLength+1
	larger.load()
	result := maps.Clone(within)
	larger.checkBounds(result, slices.DeleteFunc(slices.Clone(p.solve("Types", point{}).points), func(at point) bool { return p.truth("Ind", at) != isTrue }))
	if result[proved] {
		return within
	}
	return result
}

// checkLargerBounds returns an error if larger bounds add an initial state or a step to the executions of p.
func (p *problem) checkLargerBounds() (err error) {
	defer func() {
		if r := recover(); r != nil && r != (unspecified{}) {
			panic(r)
		}
	}()
	larger, candidates := *p, region(p.solve("Types", point{}).points)
	larger.maxInt, larger.maxLength = p.maxInt+1, p.maxLength+1
	larger.load()
	reached := slices.Clone(region(larger.solve("Start", point{}).points))
	for i := 0; i < len(reached); i++ {
		at := reached[i]
		if !candidates.has(at) || larger.truth("Ind", at) != isTrue {
			return fmt.Errorf("mc's result has no bounds, but the state %s is reachable for the reference evaluator", at.text)
		}
		for _, action := range p.actions {
			reached = append(reached, region(larger.solve(action, at).points).without(reached)...)
		}
	}
	return nil
}
